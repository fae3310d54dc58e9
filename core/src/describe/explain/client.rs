//! A client of the key/value service: its reaction to a reply and to a timeout.

use super::draft::{Draft, Question};
use super::explanation::{CheckCode, Field, ReactionCode};
use crate::cluster::nodes::client::{op, reply};
use crate::cluster::nodes::{self, Output as AnyOutput};
use crate::node::{Effect, NodeId};
use crate::protocols::kv::clerk::{Output, Timer};
use crate::protocols::kv::message::Outcome;
use crate::protocols::kv::{ClerkView, Message, Note, Rule};
use crate::sim::Cause;
use alloc::string::String;
use alloc::{format, vec};

pub(super) fn explain(draft: &mut Draft<'_>, before: &ClerkView, after: &ClerkView) {
    match &draft.step.cause {
        // The view does not have the requests of a concurrent load.
        Cause::Arrival {
            from,
            body: nodes::Message::Kv(Message::Reply { session, number, outcome }),
            ..
        } if session.stream == 0 => {
            check_reply(draft, before, *from, *number, outcome);
        }
        Cause::Timeout { timer: nodes::Timer::Client(Timer::Retry), .. } => {
            let Some(pending) = &before.pending else { return };
            let event = match pending.pausing {
                true => "'s pause ends".into(),
                false => format!("'s request to {} times out", draft.name(pending.to)),
            };
            let fields = vec![
                Field::new("number", pending.sent_as),
                Field::new("operation", format!("“{}”", op(&pending.op))),
                Field::new("attempt", u64::from(pending.attempt)),
            ];
            draft.begin(event, "the timer", fields, "§8");
            draft.rules(&[Rule::RetryUntilAnswered, Rule::RetryKeepsNumber, Rule::PutWaitsForAnswer]);
        }
        _ => return,
    }
    describe_reactions(draft, before, after);
}

fn check_reply(draft: &mut Draft<'_>, client: &ClerkView, server: NodeId, number: u64, outcome: &Outcome) {
    let server = draft.name(server);
    let (result, facts) = match outcome {
        Outcome::Done(answer) => {
            (format!("“{}”", reply(answer)), format!("{server} replies “{}”", reply(answer)))
        }
        Outcome::NotLeader { leader } => {
            let named = leader.map_or_else(|| "no leader".into(), |leader| draft.name(leader));
            ("not leader".into(), format!("{server} cannot answer, and names {named}"))
        }
    };
    let fields = vec![Field::new("number", number), Field::new("result", result)];
    draft.begin(format!(" receives a reply from {server}"), "the reply", fields, "§8");
    draft.stop_at(Note::ReplyOfOtherLife);
    draft.stop_at(Note::ReplyFromStranger);

    let pending = client.pending.as_ref();
    let waits_for: String = match pending {
        Some(pending) => format!("it waits for request {}, “{}”", pending.sent_as, op(&pending.op)),
        None => "it has no open request".into(),
    };
    let question =
        Question::new(CheckCode::PendingRequest, format!("Is request {number} still open?"), waits_for)
            .value("number", number)
            .value("openNumber", pending.map_or(0, |pending| pending.sent_as));
    draft.check(question.fails_with(Note::ReplyOutlived));

    let returns = draft.step.effects.iter().any(|effect| returned(effect).is_some());
    let question =
        Question::new(CheckCode::Executed, "Does the reply have the result?", facts).fails_if(!returns);
    // The client does not follow a redirection that it no longer waits for, and its note says so.
    draft.check(if draft.has_note(Note::RedirectOutlived) { question.optional() } else { question });
}

fn describe_reactions(draft: &mut Draft<'_>, before: &ClerkView, after: &ClerkView) {
    for text in draft.step.effects.iter().filter_map(returned) {
        draft.react(ReactionCode::Return, text);
    }

    let old = before.pending.as_ref();
    for (server, message) in draft.sent() {
        let nodes::Message::Kv(Message::Request { number, op: asked, .. }) = message else { continue };
        let server = draft.name(server);
        let text = match old.is_some_and(|old| old.sent_as == *number) {
            true => format!("sends request {number} again, to {server}"),
            false => format!("sends “{}” to {server} as request {number}", op(asked)),
        };
        draft.react(ReactionCode::Send, text);
    }

    let is_pausing = after.pending.as_ref().is_some_and(|pending| pending.pausing);
    match draft.sets_timer(nodes::Timer::Client(Timer::Retry)) {
        Some(true) if is_pausing => {
            draft.react(ReactionCode::SetTimer, "pauses before its next round of requests")
        }
        Some(true) => draft.react(ReactionCode::SetTimer, "starts its retry timer"),
        Some(false) => draft.react(ReactionCode::StopTimer, "stops its retry timer"),
        None => {}
    }
}

fn returned(effect: &Effect<nodes::AnyNode>) -> Option<String> {
    let Effect::Output(AnyOutput::Client(Output::Returned { op: asked, reply: answer, .. })) = effect else {
        return None;
    };
    Some(format!("returns “{}” for “{}”", reply(answer), op(asked)))
}

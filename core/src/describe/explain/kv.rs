//! A server of the key/value service: a client's request, and what follows Raft's part of a step.

use super::draft::{Draft, Question};
use super::explanation::{CheckCode, Field, ReactionCode};
use super::raft::{self, Views, installs_snapshot, note};
use crate::base::{counted, with_commas};
use crate::cluster::nodes::Message as AnyMessage;
use crate::cluster::nodes::client::{op, reply};
use crate::cluster::nodes::phrases::entries;
use crate::describe::decisive::size_before_snapshot;
use crate::protocols::kv::message::Outcome;
use crate::protocols::kv::server::{Config, Host};
use crate::protocols::kv::{Command, Message, Note, Op, Rule, ServerView, Service, Session};
use crate::protocols::raft::{Index, Message as RaftMessage, Note as RaftNote, Role};
use crate::sim::Cause;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

/// The most entries or clients that one step lists one by one.
const MAX_LISTED: usize = 3;

pub(super) fn explain(draft: &mut Draft<'_>, before: &ServerView, after: &ServerView, config: &Config) {
    let views = Views { before: &before.raft, after: &after.raft };
    let has_sessions = config.service == Service::Sessions && config.host == Host::Service;

    match &draft.step.cause {
        Cause::Arrival { body: AnyMessage::Kv(Message::Request { session, number, op }), .. } => {
            let request = Command { session: *session, number: *number, op: op.clone() };
            check_request(draft, before, &request, has_sessions);
        }
        _ => raft::explain_input(draft, views),
    }

    draft.resume();
    raft::describe_state(draft, views);
    // With a rule off, Raft can take an entry for applied that the service has never got.
    let first = before.raft.last_applied + 1;
    let last = if config.host == Host::Service { after.last_applied } else { after.raft.last_applied };
    if first <= last && !installs_snapshot(draft.step) {
        draft.react(ReactionCode::Apply, format!("applies {}", entries(first, last)));
        if has_sessions {
            check_duplicates(draft, before, after);
        }
    }
    describe_snapshot(draft, views, config);
    raft::describe_messages(draft);
    describe_replies(draft, views);
}

fn check_request(draft: &mut Draft<'_>, server: &ServerView, request: &Command, has_sessions: bool) {
    let client = draft.name(request.session.client);
    let fields =
        vec![Field::new("number", request.number), Field::new("operation", format!("“{}”", op(&request.op)))];
    draft.begin(format!(" receives a request from {client}"), "the request", fields, "§8");

    if has_sessions {
        let last = server.sessions.get(&request.session).map(|last| last.number);
        // The table knows only what was applied, so a copy of a request that is still in the log passes too.
        let question = format!("Is request {} still to be applied?", request.number);
        let question = is_new(question, &client, request, last);
        draft.check(question.fails_with(Note::AnsweredBefore).fails_with(Note::RequestOutlived));
    }
    if matches!(request.op, Op::Get { .. }) && draft.is_off(Rule::ReadsThroughTheLog) {
        draft.rules(&[Rule::ReadsThroughTheLog]);
        draft.stop();
    }
    draft.stop_at(Note::AlreadyWaiting);

    let question = raft::is_leader(&server.raft).fails_with(note(RaftNote::ProposalWithoutLeading));
    draft.check(question.fails_with(note(RaftNote::ReadWithoutLeading)));
    draft.rules(&[Rule::AnswerAfterApply]);
}

/// `last` is the number that the session table has for the command's session.
fn is_new(question: String, client: &str, command: &Command, last: Option<u64>) -> Question {
    let facts = match last {
        Some(last) => format!("its session table has request {last} as the last one applied for {client}"),
        None => format!("its session table has no request from this session of {client}"),
    };
    Question::new(CheckCode::NewRequest, question, facts)
        .value("number", command.number)
        .value("lastNumber", last.unwrap_or(0))
        .rule(Rule::DuplicateDetection)
}

/// A client's command that a step has applied.
struct Applied<'a> {
    index: Index,
    command: &'a Command,
    /// The number that the session table had for its session just before.
    last_number: Option<u64>,
}

impl Applied<'_> {
    fn is_repeated(&self) -> bool {
        self.last_number.is_some_and(|last| last >= self.command.number)
    }
}

fn check_duplicates(draft: &mut Draft<'_>, before: &ServerView, after: &ServerView) {
    let applied = applied_commands(draft, before, after);
    let skipped = draft.step.notes().filter(|&&given| given == Note::SkippedDuplicate.into()).count();
    // A note does not name its entry. Unless the notes fit the repeated commands, they stay as they are.
    if skipped > 0 && skipped != applied.iter().filter(|entry| entry.is_repeated()).count() {
        return;
    }
    draft.describe_note(Note::SkippedDuplicate);

    let shows_new = applied.len() <= MAX_LISTED && !applied.iter().any(Applied::is_repeated);
    for entry in applied.iter().filter(|entry| shows_new || entry.is_repeated()).take(MAX_LISTED) {
        let Applied { index, command, last_number } = *entry;
        let client = draft.name(command.session.client);
        let is_skipped = skipped > 0 && entry.is_repeated();

        let question = format!("Is {client}'s request {} in entry {index} new?", command.number);
        draft.check(
            is_new(question, &client, command, last_number)
                .value("index", index)
                .fails_if(is_skipped)
                .branches(),
        );
        if is_skipped {
            draft.react(ReactionCode::Skip, format!("does not execute “{}” again", op(&command.op)));
        }
    }
    draft.rules(&[Rule::SessionsOnEveryReplica, Rule::AnswerInSession, Rule::AnswerOnlyOwnOperation]);
}

fn applied_commands<'a, 'step: 'a>(
    draft: &Draft<'step>,
    before: &'a ServerView,
    after: &'a ServerView,
) -> Vec<Applied<'a>> {
    // A snapshot in the same step can have dropped an entry. It has then just arrived, or was there before.
    let arrived = match draft.step.raft_arrival() {
        Some((_, RaftMessage::AppendEntries { entries, .. })) => Some(entries),
        _ => None,
    };
    let logs = [Some(&after.raft.log), arrived, Some(&before.raft.log)];
    let command_at = |index| logs.into_iter().flatten().find_map(|log| log.entry(index))?.command();

    let mut last_numbers: BTreeMap<Session, u64> = BTreeMap::new();
    let mut applied = Vec::new();
    for index in before.raft.last_applied + 1..=after.last_applied {
        // A command by hand has no key, and no client that could repeat it.
        let Some(command) = command_at(index).filter(|command| !command.op.key().is_empty()) else {
            continue;
        };
        let stored = before.sessions.get(&command.session).map(|last| last.number);
        let last_number = last_numbers.get(&command.session).copied().or(stored);

        let is_recorded =
            after.sessions.get(&command.session).is_some_and(|last| last.number >= command.number);
        if is_recorded {
            last_numbers.insert(command.session, command.number.max(last_number.unwrap_or(0)));
        }
        applied.push(Applied { index, command, last_number });
    }
    applied
}

fn describe_snapshot(draft: &mut Draft<'_>, views: Views<'_>, config: &Config) {
    let index = views.after.log.base_index();
    if index <= views.before.log.base_index() || installs_snapshot(draft.step) {
        return;
    }
    if let Some((size, limit)) = size_before_snapshot(draft.step).zip(config.max_raft_state) {
        let facts = format!("it has {}, and maxraftstate is {}", counted(size, "byte"), with_commas(limit));
        let question = Question::new(CheckCode::SnapshotDue, "Is its log near the limit?", facts);
        draft.check(question.value("bytes", size).value("maxraftstate", limit));
    }
    draft.rules(&[Rule::SessionsInSnapshot]);
    draft.rules(&[crate::protocols::raft::Rule::SnapshotOnlyApplied]);
    draft.react(ReactionCode::Snapshot, format!("replaces its log up to entry {index} with a snapshot"));
}

fn describe_replies(draft: &mut Draft<'_>, views: Views<'_>) {
    let as_reply = |(client, message): (_, &AnyMessage)| match message {
        AnyMessage::Kv(Message::Reply { outcome, .. }) => Some((client, outcome.clone())),
        _ => None,
    };
    let replies: Vec<_> = draft.sent().filter_map(as_reply).collect();

    let answered = replies.iter().filter(|(_, outcome)| matches!(outcome, Outcome::Done(_))).count();
    let redirected = replies.len() - answered;

    // A leader that steps down redirects the clients that wait for it.
    if redirected > 0 && draft.step.term_led_before().is_some() && views.after.role == Role::Follower {
        draft.describe_note(Note::TurnedAwayFromTerm);
        let question =
            raft::with_role(CheckCode::IsLeader, "Can it still answer its waiting clients?", views.after);
        draft.check(question.fails_if(true).optional());
    }

    if replies.len() > MAX_LISTED {
        if answered > 0 {
            draft.react(ReactionCode::Accept, format!("answers {}", counted(answered as u64, "request")));
        }
        if redirected > 0 {
            draft.react(ReactionCode::Refuse, format!("redirects {}", counted(redirected as u64, "request")));
        }
        return;
    }
    for (client, outcome) in replies {
        let client = draft.name(client);
        match outcome {
            Outcome::Done(answer) => {
                draft.react(ReactionCode::Accept, format!("replies “{}” to {client}", reply(&answer)))
            }
            Outcome::NotLeader { leader: Some(leader) } => {
                draft.react(ReactionCode::Refuse, format!("redirects {client} to {}", draft.name(leader)));
            }
            Outcome::NotLeader { leader: None } => {
                draft.react(ReactionCode::Refuse, format!("tells {client} to ask another server"));
            }
        }
    }
}

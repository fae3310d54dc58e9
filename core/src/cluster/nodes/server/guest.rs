//! Sentences for the steps of a server that runs a guest, a user's own Raft. They use only what is visible
//! from outside: the state before and after the step, and the messages sent.
//!
//! A `Turn` is one step of the server; `turn.both()` gives its state before and after, or none if nothing
//! changed. A `Call` is a request or a reply between two guests, and its `kind` says which.

use crate::cluster::nodes::phrases::{Names, Phrase as _, Sentence, Topic, entries};
use crate::cluster::nodes::turn::Turn;
use crate::node::NodeId;
use crate::protocols::kv::{self, Server};
use crate::protocols::raft::message::{Call, RpcKind};
use crate::protocols::raft::{Message, Role};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;

/// Describes a change of the role, log or delivered entries of the guest `name`; none if the step changed
/// none of them. To deliver an entry is to hand it to the service, which applies it.
fn describe_change(turn: &Turn<'_, Server>, name: &str) -> Option<Sentence> {
    let (before, after) = turn.both()?;
    let (old, new) = (&before.raft, &after.raft);
    let (term, same_term) = (new.current_term, old.current_term == new.current_term);
    let (topic, section, text) = match (&old.role, &new.role) {
        (Role::Leader { .. }, Role::Leader { .. }) if same_term => {
            match describe_delivered(old.last_applied, new.last_applied) {
                Some(what) => (Topic::Replication, "§5.3", format!("{name} committed and delivered {what}.")),
                None if new.log.last_index() > old.log.last_index() => {
                    let what = entries(old.log.last_index() + 1, new.log.last_index());
                    (Topic::Replication, "§5.3", format!("{name} took {what} into its log."))
                }
                None => return None,
            }
        }
        (_, Role::Leader { .. }) => {
            (Topic::Election, "§5.2", format!("{name} won the election: it leads term {term}."))
        }
        (Role::Leader { .. }, _) => {
            let old_term = old.current_term;
            (
                Topic::Election,
                "§5.1",
                format!("{name} no longer leads term {old_term}: it follows in term {term}."),
            )
        }
        (_, Role::Candidate { .. }) if !same_term || !matches!(old.role, Role::Candidate { .. }) => (
            Topic::Election,
            "§5.2",
            format!("{name} timed out waiting for a leader, so it asks for votes in term {term}."),
        ),
        _ => match describe_delivered(old.last_applied, new.last_applied) {
            Some(what) => (Topic::Replication, "§5.3", format!("{name} delivered {what}.")),
            None if old.log != new.log => (
                Topic::Replication,
                "§5.3",
                format!("{name}'s log now ends at index {}.", new.log.last_index()),
            ),
            None => return None,
        },
    };
    Some(Sentence::new(topic, section, text))
}

/// Names the entries that were delivered when `lastApplied` went from `before` to `after`, if any.
fn describe_delivered(before: u64, after: u64) -> Option<String> {
    (after > before).then(|| entries(before + 1, after))
}

pub(super) fn describe_wake_up(turn: &Turn<'_, Server>, names: Names<'_>) -> Sentence {
    let name = names.of(turn.node);
    describe_change(turn, &name).unwrap_or_else(|| Sentence::quiet(format!("{name}'s program woke up.")))
}

pub(super) fn describe_call(
    turn: &Turn<'_, Server>,
    names: Names<'_>,
    from: NodeId,
    call: &Rc<Call>,
) -> Sentence {
    let (name, from_name) = (names.of(turn.node), names.of(from));
    let first_sent = turn.sent.iter().find_map(|(_, message)| match message {
        kv::Message::Raft(Message::Guest(call)) => Some(call.kind),
        _ => None,
    });
    if let (RpcKind::VoteRequest, Some(vote @ (RpcKind::Vote | RpcKind::RefusedVote))) =
        (call.kind, first_sent)
    {
        let (term, did) = (call.term, if vote == RpcKind::Vote { "granted" } else { "refused" });
        let text = format!("{name} {did} {from_name} its vote for term {term}.");
        return Sentence::new(Topic::Election, "§5.2", text);
    }
    if call.kind == RpcKind::Call && call.term.0 == 0 {
        // A call without a term is no part of Raft: it is a client's request to a user's own service.
        return Sentence::new(
            Topic::Client,
            "§8",
            format!("{name} got “{}” from {from_name}.", call.describe()),
        );
    }
    describe_change(turn, &name).unwrap_or_else(|| {
        let what = Message::<kv::Command>::Guest(call.clone());
        Sentence::quiet(format!("{name} got {} from {from_name}.", kv::Message::Raft(what).phrase()))
    })
}

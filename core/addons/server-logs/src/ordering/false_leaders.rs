//! Corrects what a follower says about its leader, if that server's own log contradicts it.
//!
//! Old versions of etcd take the sender of any message with a higher term for the leader, even of a reply.

use crate::model::fact::{Fact, Kind, Message, Part, Role};
use std::collections::BTreeMap;

/// The longest election timeout, in microseconds. After a longer silence, a win may have been cut out.
const MAX_CANDIDACY: u64 = 30_000_000;

/// A server and a term.
type ServerTerm = (u32, u64);

/// What the latest lines of one server have said about others.
#[derive(Clone, Default)]
struct WriterState {
    /// The sender and the term of a reply with a higher term that the server has just received.
    reply: Option<ServerTerm>,
    /// The server that it wrongly takes for the leader.
    false_leader: Option<u32>,
}

/// Removes the leader from each fact that names a server which did not lead.
pub(super) fn drop_false_leaders(part: &mut Part) {
    let has_led = leadership_by_own_lines(part);
    let mut by_writer = vec![WriterState::default(); part.servers.len()];
    for fact in &mut part.facts {
        let state = &mut by_writer[fact.server as usize];
        match (fact.kind, fact.other.zip(fact.term)) {
            (Kind::Follows, Some(claim)) => {
                let has_only_replied = state.reply.take() == Some(claim);
                let is_false = has_led.get(&claim).map_or(has_only_replied, |has_led| !has_led);
                state.false_leader = if is_false { fact.other.take() } else { None };
                part.false_leaders += usize::from(is_false);
            }
            (Kind::Receives, _) => state.reply = reply_with_higher_term(fact),
            (Kind::NoLeader | Kind::TimesOut, _) => {
                state.reply = None;
                // The line names the leader that the server has lost.
                if fact.other.is_some() && fact.other == state.false_leader.take() {
                    fact.other = None;
                }
            }
            (Kind::Votes | Kind::Refuses, _) => state.reply = None,
            _ => {}
        }
    }
}

/// Returns the sender and the term of a received message, if it is a reply from a higher term.
fn reply_with_higher_term(fact: &Fact) -> Option<ServerTerm> {
    let is_reply = matches!(fact.message, Some(Message::AppendReply | Message::VoteReply));
    let message_term = fact.message_term.get();
    if is_reply && message_term > fact.term { fact.other.zip(message_term) } else { None }
}

/// Returns for a server and a term whether the server led it, if its own lines tell.
fn leadership_by_own_lines(part: &Part) -> BTreeMap<ServerTerm, bool> {
    let shows_wins = part.facts.iter().any(|fact| fact.kind == Kind::Leads);
    let mut has_led = BTreeMap::new();
    let mut latest_facts = vec![None::<&Fact>; part.servers.len()];

    for fact in part
        .facts
        .iter()
        .filter(|fact| fact.role.is_some() || matches!(fact.kind, Kind::Votes | Kind::LosesQuorum))
    {
        // A lost quorum shows a leadership whose win may have been cut out, so it hides the role before it.
        let previous = latest_facts[fact.server as usize].replace(fact);
        let Some(term) = fact.term else { continue };
        if fact.role == Some(Role::Leader) {
            has_led.insert((fact.server, term), true);
            continue;
        }

        // The term that the server leaves with this fact.
        let old_term =
            previous.and_then(|previous| previous.term).filter(|&old| old < term && fact.is_current);
        let supports_another = match fact.kind {
            Kind::Votes => !fact.inferred && fact.other != Some(fact.server),
            Kind::Follows => fact.other.is_some() || (shows_wins && old_term.is_some()),
            _ => false,
        };
        if supports_another {
            has_led.entry((fact.server, term)).or_insert(false);
        }

        // A candidate that moves on without logging a win has lost its election.
        let was_candidate = previous
            .is_some_and(|previous| previous.kind == Kind::Stands && fact.at - previous.at <= MAX_CANDIDACY);
        if shows_wins
            && was_candidate
            && let Some(old_term) = old_term
        {
            has_led.entry((fact.server, old_term)).or_insert(false);
        }
    }
    has_led
}

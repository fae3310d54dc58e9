//! What a Raft server did in a step, read from its change and its effects.

use super::{Views, note};
use crate::base::counted;
use crate::cluster::losses::last_kept_index;
use crate::cluster::nodes::phrases::{self, entries};
use crate::cluster::nodes::server::members::progress_of;
use crate::cluster::nodes::server::raft::role;
use crate::cluster::nodes::{self, AnyNode};
use crate::describe::decisive::entries_with_term;
use crate::describe::explain::draft::Draft;
use crate::describe::explain::explanation::ReactionCode;
use crate::node::NodeId;
use crate::protocols::kv::{self, Command};
use crate::protocols::raft::{Appended, Index, Log, Message, Note, Received, Role, Rule, Timer, Vote};
use crate::sim::{Cause, Step};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const ELECTION_TIMER: nodes::Timer = nodes::Timer::Server(Timer::Election);

/// Adds the reactions up to committing entries.
pub(in crate::describe::explain) fn describe_state(draft: &mut Draft<'_>, views: Views<'_>) {
    describe_election(draft, views);
    describe_election_timer(draft, views);
    describe_log(draft, views);
    if draft.writes() {
        draft.rules(&[Rule::TermPersisted, Rule::VotePersisted]);
        draft.react(ReactionCode::Save, "saves its state");
    }
    describe_progress(draft, views);

    let (first, last) = (views.before.commit_index + 1, views.after.commit_index);
    if views.commits() && !installs_snapshot(draft.step) {
        draft.react(ReactionCode::Commit, format!("commits {}", entries(first, last)));
    } else if last < views.before.commit_index {
        draft.react(ReactionCode::Commit, format!("lowers commitIndex to {last}"));
    }
}

fn describe_election(draft: &mut Draft<'_>, views: Views<'_>) {
    let Views { before, after } = views;
    let term = after.current_term;
    let stands = views.has_new_term() && after.voted_for == draft.step.node() && after.role != Role::Follower;
    if stands {
        draft.react(ReactionCode::NewRole, format!("becomes a candidate in term {term}"));
    } else if views.has_new_term() {
        draft.react(ReactionCode::NewTerm, format!("adopts term {term}"));
    }

    let has_new_vote = views.has_new_term() || after.voted_for != before.voted_for;
    let steps_down = before.role != Role::Follower && after.role == Role::Follower;
    if steps_down {
        draft.rules(&[Rule::VoteOutlivesStepDown]);
        draft.react(ReactionCode::NewRole, format!("steps down as {}", role(&before.role)));
    }
    let grants = |(_, message): (NodeId, &nodes::Message)| {
        matches!(message, nodes::Message::Kv(kv::Message::Raft(Message::VoteReply { granted: true, .. })))
    };
    let is_kept = after.voted_for == before.voted_for && !draft.sent().any(grants);
    match after.voted_for {
        _ if !has_new_vote => {}
        Some(_) if stands => draft.react(ReactionCode::Vote, "votes for itself"),
        Some(candidate) => {
            let change = if is_kept { "leaves votedFor at" } else { "sets votedFor to" };
            draft.react(ReactionCode::Vote, format!("{change} {}", draft.name(candidate)));
        }
        None if views.has_new_term() => {}
        None => draft.react(ReactionCode::Vote, "forgets its vote"),
    }

    match (&before.role, &after.role, draft.step.raft_arrival()) {
        (Role::Leader { .. }, Role::Leader { .. }, _) => {}
        (_, Role::Leader { .. }, _) => {
            draft.rules(&[Rule::ProgressResetAtElection]);
            draft.react(ReactionCode::NewRole, format!("becomes leader of term {term}"));
        }
        (old, Role::Candidate { votes }, Some((voter, Message::VoteReply { .. }))) if *old != after.role => {
            let answer = if votes.contains(&(voter, Vote::Granted)) { "vote" } else { "refusal" };
            draft.react(ReactionCode::CountVote, format!("counts {}'s {answer}", draft.name(voter)));
        }
        _ => {}
    }
}

fn describe_election_timer(draft: &mut Draft<'_>, views: Views<'_>) {
    match draft.sets_timer(ELECTION_TIMER) {
        Some(true) => {
            draft.rules(&[Rule::ResetTimerOnlyWhen]);
            let has_fired =
                matches!(draft.step.cause, Cause::Timeout { timer, .. } if timer == ELECTION_TIMER);
            let has_booted = matches!(draft.step.cause, Cause::Start { .. });
            let has_led = matches!(views.before.role, Role::Leader { .. });
            let verb = if has_fired || has_booted || has_led { "starts" } else { "resets" };
            draft.react(ReactionCode::SetTimer, format!("{verb} its election timer"));
        }
        Some(false) => draft.react(ReactionCode::StopTimer, "stops its election timer"),
        None => {}
    }
}

fn describe_log(draft: &mut Draft<'_>, views: Views<'_>) {
    let (old, new) = (&views.before.log, &views.after.log);
    if installs_snapshot(draft.step) {
        let index = new.base_index();
        draft.react(ReactionCode::Snapshot, format!("installs the snapshot up to entry {index}"));
        if let Some((_, lost)) = deleted_entries(draft.step, draft.applied) {
            draft.react(ReactionCode::Delete, format!("loses its {lost}"));
        }
        return;
    }
    if draft.has_note(note(Note::SnapshotAlreadyHeld)) {
        draft.react(ReactionCode::Ignore, "ignores the snapshot, whose entries it has already committed");
    }
    if let Some(receiving) = views.after.receiving.filter(|_| views.after.receiving != views.before.receiving)
    {
        draft.react(
            ReactionCode::Snapshot,
            format!("now has {} of the snapshot", counted(receiving.bytes, "byte")),
        );
    }

    let mut first_new = old.last_index() + 1;
    if let Some((first, deleted)) = deleted_entries(draft.step, draft.applied) {
        draft.react(ReactionCode::Delete, format!("deletes {deleted}"));
        first_new = first;
    }
    if first_new <= new.last_index() {
        draft.rules(&[Rule::EntriesPersisted]);
        draft.react(
            ReactionCode::Append,
            format!("appends {}", entries_with_term(new, first_new, new.last_index())),
        );
    }
}

/// Returns true if the step has replaced a server's state by the snapshot that has arrived in it.
pub(in crate::describe::explain) fn installs_snapshot(step: &Step<AnyNode>) -> bool {
    let is_snapshot = matches!(step.raft_arrival(), Some((_, Message::InstallSnapshot { done: true, .. })));
    let Some((_, before, after)) = step.raft_change() else { return false };
    // Without the rule `snapshot-monotone`, a server can return to the snapshot that it already has.
    is_snapshot && (before.snapshot != after.snapshot || after.last_applied < before.last_applied)
}

/// Returns the first index that an AppendEntries or a snapshot has made its receiver delete, and the deleted
/// entries in words. `applied` is the longest log that any server has applied.
pub(in crate::describe) fn deleted_entries(
    step: &Step<AnyNode>,
    applied: &Log<Command>,
) -> Option<(Index, String)> {
    let (_, before, after) = step.raft_change()?;
    let (old, new) = (&before.log, &after.log);

    let last_kept = match step.raft_arrival()? {
        (_, Message::AppendEntries { entries, .. }) => {
            // An entry can replace another one and go into a snapshot in the same step. Then only the request has it.
            let is_hidden = old.chain_at(new.base_index()).is_none_or(|chain| chain != new.base_chain());
            old.last_common_index(if is_hidden { entries } else { new })
        }
        _ if installs_snapshot(step) => last_kept_index(old, new, applied),
        _ => return None,
    };
    (last_kept < old.last_index())
        .then(|| (last_kept + 1, entries_with_term(old, last_kept + 1, old.last_index())))
}

/// Tells what a leader has learned from a reply. With pipelining, sending raises `nextIndex` too, which the sent
/// entries show.
fn describe_progress(draft: &mut Draft<'_>, views: Views<'_>) {
    let Some((follower, _)) = draft.step.raft_arrival() else { return };
    let Some((old, new)) = progress_of(views.before, follower).zip(progress_of(views.after, follower)) else {
        return;
    };

    let name = draft.name(follower);
    if new.match_index != old.match_index {
        draft.react(ReactionCode::Progress, format!("sets matchIndex[{name}] to {}", new.match_index));
    }
    if new.next_index < old.next_index {
        draft.react(ReactionCode::Progress, format!("lowers nextIndex[{name}] to {}", new.next_index));
    }
}

/// Adds the messages to other servers. Those that read the same are told together.
pub(in crate::describe::explain) fn describe_messages(draft: &mut Draft<'_>) {
    let mut groups: Vec<((ReactionCode, String), Vec<NodeId>)> = Vec::new();
    for (to, message) in draft.sent() {
        let nodes::Message::Kv(kv::Message::Raft(message)) = message else { continue };
        let description = describe_sent(message);
        match groups.iter_mut().find(|(other, _)| *other == description) {
            Some((_, addressees)) => addressees.push(to),
            None => groups.push((description, alloc::vec![to])),
        }
    }

    for ((code, text), mut addressees) in groups {
        addressees.dedup();
        let is_to_itself = addressees.iter().all(|&to| Some(to) == draft.step.node());
        let names = if is_to_itself { "itself".into() } else { draft.names(addressees) };
        // One move can deliver a candidate's requests of several terms.
        let term = match (code, draft.step.raft_arrival()) {
            (ReactionCode::Accept | ReactionCode::Refuse, Some((_, Message::RequestVote { term, .. }))) => {
                format!(" for term {term}")
            }
            _ => String::new(),
        };
        draft.react(code, format!("{text} to {names}{term}"));
    }
}

fn describe_sent(message: &Message<Command>) -> (ReactionCode, String) {
    use ReactionCode::{Accept, Acknowledge, Refuse, Send};
    match message {
        Message::RequestVote { .. } => (Send, "sends RequestVote".into()),
        Message::VoteReply { granted: true, .. } => (Accept, "grants its vote".into()),
        Message::VoteReply { .. } => (Refuse, "refuses its vote".into()),
        Message::AppendEntries { prev_log_index, entries: log, .. } if log.last_index() > *prev_log_index => {
            (Send, format!("sends {}", entries(prev_log_index + 1, log.last_index())))
        }
        Message::AppendReply { outcome: Appended::Match(_), .. }
        | Message::SnapshotReply { outcome: Received::Installed, .. } => (Accept, "replies success".into()),
        Message::AppendReply { .. } | Message::SnapshotReply { outcome: Received::Stale, .. } => {
            (Refuse, "replies false".into())
        }
        Message::SnapshotReply { outcome: Received::Upto(bytes), .. } => {
            (Acknowledge, format!("acknowledges {}", counted(*bytes, "byte")))
        }
        Message::InstallSnapshot { offset: 0, done: true, .. } => (Send, "sends its snapshot".into()),
        Message::InstallSnapshot { .. } => (Send, "sends a chunk of its snapshot".into()),
        Message::PreVoteReply { granted: true, .. } => (Accept, "grants its pre-vote".into()),
        Message::PreVoteReply { .. } => (Refuse, "refuses its pre-vote".into()),
        Message::TimeoutNow { .. } => (Send, "sends TimeoutNow".into()),
        _ => (Send, format!("sends {}", phrases::one(message))),
    }
}

//! Sentences that describe the steps of a Raft server. In all functions, `to` is this server's name and
//! `from` is the sender's.

use super::{guest, members};
use crate::cluster::nodes::phrases::{Names, Sentence, Topic, entries, upper};
use crate::cluster::nodes::turn::Turn;
use crate::node::NodeId;
use crate::protocols::kv::{self, Command, Server, ServerView};
pub(super) use crate::protocols::raft::Note;
use crate::protocols::raft::{Appended, Message, Received, Role, Sending, Timer, Vote};
use alloc::format;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;
use core::fmt::Display;

/// Formats a message in one line, with its fields.
pub fn describe(message: &Message<Command>) -> String {
    match message {
        Message::RequestVote { term, last_log_index, last_log_term, .. } => {
            format!("RequestVote, term {term}: my log ends at {last_log_index} with term {last_log_term}")
        }
        Message::RequestPreVote { term, last_log_index, last_log_term } => {
            format!(
                "pre-vote request, term {term}: my log ends at {last_log_index} with term {last_log_term}"
            )
        }
        Message::PreVoteReply { term, granted, .. } => {
            format!("pre-vote {}, term {term}", if *granted { "granted" } else { "refused" })
        }
        Message::TimeoutNow { term } => format!("TimeoutNow, term {term}: start an election now"),
        Message::VoteReply { term, granted } => {
            format!("vote {}, term {term}", if *granted { "granted" } else { "refused" })
        }
        Message::AppendEntries { term, prev_log_index, entries: log, leader_commit, .. } => {
            // The message holds the leader's log up to the last entry sent. Only the entries after
            // `prev_log_index` are new.
            let last = log.last_index();
            if last <= *prev_log_index {
                format!("heartbeat, term {term}: committed up to {leader_commit}")
            } else {
                let what = entries(prev_log_index + 1, last);
                format!("AppendEntries, term {term}: {what}, committed up to {leader_commit}")
            }
        }
        Message::AppendReply { term, outcome, .. } => match outcome {
            Appended::Match(index) => format!("acknowledged up to {index}, term {term}"),
            Appended::TooShort { last_index } => format!("refused, term {term}: my log ends at {last_index}"),
            Appended::Conflict { term: other, first_index } => {
                format!("refused, term {term}: conflict with term {other}, which starts at {first_index}")
            }
            Appended::Stale => format!("refused: this is term {term}"),
        },
        Message::InstallSnapshot { term, last_included_index, offset, data, done, .. } => {
            let last = if *done { ", the last" } else { "" };
            let (end, len) = (offset + data.len(), data.len());
            let part = if *offset == 0 && *done {
                format!("{len} bytes")
            } else {
                format!("bytes {offset} to {end}{last}")
            };
            format!("InstallSnapshot, term {term}: up to index {last_included_index}, {part}")
        }
        Message::Guest(call) => call.describe(),
        Message::SnapshotReply { term, last_included_index, outcome, .. } => match outcome {
            Received::Installed => format!("installed up to index {last_included_index}, term {term}"),
            Received::Upto(bytes) => {
                format!("has {bytes} bytes of the snapshot to {last_included_index}, term {term}")
            }
            Received::Stale => format!("refused: this is term {term}"),
        },
    }
}

pub(super) fn describe_timer(turn: &Turn<'_, Server>, names: Names, timer: Timer) -> Sentence {
    let name = names.of(turn.node);
    match (timer, turn.after) {
        (Timer::Election, _) if note(turn) == Some(Note::StandsNotOutside) => {
            let text = format!("{name} timed out, but it is not a member, so it does not start an election.");
            Sentence::new(Topic::Quiet, "§6", text)
        }
        (Timer::Election, _) if note(turn) == Some(Note::StandsNotYet) => {
            let text = format!(
                "{name}'s election timer fired, but it heard from the leader too recently to start an election."
            );
            Sentence::new(Topic::Election, "dissertation §6.4.1", text)
        }
        // `pre_votes` is set while the server collects pre-votes.
        (Timer::Election, Some(view)) if view.raft.pre_votes.is_some() => {
            let text = format!("{name} timed out waiting for a leader, so it starts a pre-vote.");
            Sentence::new(Topic::Election, "dissertation §9.6", text)
        }
        (Timer::Election, Some(view)) => {
            let term = view.raft.current_term;
            let text = match view.raft.role {
                Role::Leader { .. } => {
                    format!("{name} timed out and, with only its own vote, leads term {term}.")
                }
                _ => {
                    format!("{name} timed out waiting for a leader, so it asks for votes in term {term}.")
                }
            };
            Sentence::new(Topic::Election, "§5.2", text)
        }
        // Only a repeated round of pre-votes sends messages without changing the view.
        (Timer::Election, None) if !turn.sent.is_empty() => {
            let text = format!("{name} timed out again, and repeats its pre-vote.");
            Sentence::new(Topic::Election, "dissertation §9.6", text)
        }
        (Timer::Election, None) => Sentence::quiet(format!("{name}'s election timer ran out.")),
        (Timer::Quorum, Some(view)) if matches!(view.raft.role, Role::Follower) => {
            let text = format!("{name} has not heard from a majority in time, so it steps down.");
            Sentence::new(Topic::Election, "dissertation §6.2", text)
        }
        (Timer::Quorum, _) => {
            let text = format!("{name} checked that it can still reach a majority.");
            Sentence::new(Topic::Quiet, "dissertation §6.2", text)
        }
        (Timer::Transfer, _) => {
            let text = format!("No server has taken over from {name} in time, so it remains the leader.");
            Sentence::new(Topic::Election, "dissertation §3.10", text)
        }
        (Timer::Saved, _) => with_snapshot(turn, &name, describe_saved(turn, names, &name)),
        // Only a guest has this timer, which lets its program go on.
        (Timer::Wake, _) => guest::describe_wake_up(turn, names),
        (Timer::Heartbeat, _) if note(turn) == Some(Note::RemovedFromCluster) => {
            let text = format!("{name} is no longer a member. The change is committed, so it steps down.");
            Sentence::new(Topic::Election, "§6", text)
        }
        // A leader may append a membership entry on a heartbeat. Then that is described instead.
        (Timer::Heartbeat, _) => members::describe_new_members(turn, names)
            .unwrap_or_else(|| Sentence::new(Topic::Quiet, "§5.2", format!("{name} sends heartbeats."))),
    }
}

/// Describes what a server did when it learned that a write is done.
fn describe_saved(turn: &Turn<'_, Server>, names: Names, name: &str) -> Sentence {
    if let Some(commit) = describe_commit(turn, names, &format!("{name}'s own write")) {
        return commit;
    }
    let batch = turn.sent.iter().find_map(|(_, message)| match message {
        kv::Message::Raft(Message::AppendEntries { entries, .. }) => Some(("sends", entries.last_index())),
        kv::Message::Raft(Message::AppendReply { outcome: Appended::Match(index), .. }) => {
            Some(("acknowledges", *index))
        }
        _ => None,
    });
    let (topic, text) = match batch {
        Some((verb, last)) => (
            Topic::Replication,
            format!(
                "{name}'s disk is free, so it saves and {verb} the waiting entries up to {last} as one batch."
            ),
        ),
        None => (Topic::Quiet, format!("{name} learned that its write is done.")),
    };
    Sentence::new(topic, "dissertation §10.2", text)
}

/// Describes what a server did with a Raft message. Stepping down and committing matter most, so they replace
/// the usual sentence.
pub(super) fn describe_message(
    turn: &Turn<'_, Server>,
    names: Names,
    from: NodeId,
    message: &Message<Command>,
) -> Sentence {
    if let Message::Guest(call) = message {
        return guest::describe_call(turn, names, from, call);
    }
    let (from, to) = (names.of(from), names.of(turn.node));
    let sentence = match message {
        Message::RequestVote { term, .. } => describe_vote_request(turn, &from, &to, term.0),
        Message::VoteReply { granted, .. } => describe_vote_reply(turn, &from, &to, *granted),
        Message::RequestPreVote { .. } => {
            let why = match note(turn) {
                Some(Note::PreVoteRefusedLeaderHeard) => ": it has heard from a leader recently",
                Some(Note::PreVoteRefusedLogBehind) => ": that log is less up to date",
                Some(Note::PreVoteRefusedStaleTerm) => ": that term is over",
                _ => "",
            };
            let would = if why.is_empty() { "would" } else { "would not" };
            let text = format!("{to} said that it {would} vote for {from}{why}.");
            Sentence::new(Topic::Election, "dissertation §9.6", text)
        }
        Message::PreVoteReply { granted, .. } => {
            let text = match turn.after {
                Some(view) if matches!(view.raft.role, Role::Candidate { .. }) && *granted => {
                    let term = view.raft.current_term;
                    format!("A majority would vote for {to}, so it asks for votes in term {term}.")
                }
                _ if *granted => format!("{to} learned that {from} would vote for it."),
                _ => format!("{to} learned that {from} would not vote for it."),
            };
            Sentence::new(Topic::Election, "dissertation §9.6", text)
        }
        // A guest's message was handled above and never gets here.
        Message::TimeoutNow { .. } | Message::Guest(_) => {
            let text = match turn.after {
                Some(view) => {
                    let term = view.raft.current_term;
                    format!("{to} takes over at {from}'s request: it starts an election for term {term}.")
                }
                None => format!("{to} did not take over from {from}: the request is out of date."),
            };
            Sentence::new(Topic::Election, "dissertation §3.10", text)
        }
        Message::AppendEntries { .. } => describe_append_entries(turn, &from, &to),
        Message::AppendReply { outcome, .. } => describe_append_reply(turn, &from, &to, outcome),
        Message::InstallSnapshot { last_included_index, .. } => {
            describe_install_snapshot(turn, &from, &to, *last_included_index)
        }
        Message::SnapshotReply { last_included_index, outcome, .. } => {
            describe_snapshot_reply(turn, &from, &to, *last_included_index, *outcome)
        }
    };
    let sentence = describe_step_down(turn, &from, &to)
        .or_else(|| describe_commit(turn, names, &from))
        .unwrap_or(sentence);
    // A snapshot that came from the leader is already described, and must not be shown as the server's own.
    if matches!(message, Message::InstallSnapshot { .. }) {
        sentence
    } else {
        with_snapshot(turn, &to, sentence)
    }
}

/// Extends `sentence` if the server also took a snapshot in this step.
fn with_snapshot(turn: &Turn<'_, Server>, name: &str, sentence: Sentence) -> Sentence {
    // True if a new snapshot replaced entries at the start of the log.
    let compacted = |(before, after): &(&ServerView, &ServerView)| {
        after.raft.log.base_index() > before.raft.log.base_index()
    };
    match turn.both().filter(compacted) {
        Some((_, after)) => {
            let upto = after.raft.log.base_index();
            let text =
                format!("{} {name} saved a snapshot and dropped its entries up to {upto}.", sentence.text);
            Sentence::new(Topic::Replication, "§7", text)
        }
        None => sentence,
    }
}

fn describe_vote_request(turn: &Turn<'_, Server>, from: &str, to: &str, term: u64) -> Sentence {
    let granted = turn
        .sent
        .iter()
        .any(|(_, message)| matches!(message, kv::Message::Raft(Message::VoteReply { granted: true, .. })));
    if granted {
        let text = format!("{to} granted its vote to {from} for term {term}.");
        return Sentence::new(Topic::Election, "§5.2", text);
    }
    let (why, section) = match note(turn) {
        Some(Note::VoteRefusedLogBehind) => (format!("{from}'s log is less up to date"), "§5.4.1"),
        Some(Note::VoteRefusedLogEqual) => ("their logs are equal".into(), "§5.4.1"),
        Some(Note::VoteRefusedAlreadyVoted) => ("it has already voted in this term".into(), "§5.2"),
        Some(Note::VoteRefusedLeaderHeard) => ("it has heard from a leader recently".into(), "§6"),
        Some(Note::VoteRefusedStaleTerm) => (format!("term {term} is over"), "§5.1"),
        _ => ("the request is not valid".into(), "§5.2"),
    };
    Sentence::new(Topic::Election, section, format!("{to} refused to vote for {from} in term {term}: {why}."))
}

fn describe_vote_reply(turn: &Turn<'_, Server>, from: &str, to: &str, granted: bool) -> Sentence {
    if note(turn) == Some(Note::VoteReplyOfOtherTerm) {
        let text = format!("{from}'s answer belongs to an earlier election, so {to} does not count it.");
        return Sentence::new(Topic::Quiet, "§5.1", text);
    }
    let text = match (turn.after, granted) {
        (Some(view), true) => match &view.raft.role {
            Role::Leader { progress } => {
                let followers = progress.iter().filter(|&&(peer, _)| peer != turn.node).count();
                let majority = members::majority(view, followers + 1);
                let text = format!("{to} has {majority}: it leads term {}.", view.raft.current_term);
                match view.raft.log.link(view.raft.log.last_index()) {
                    Some(last)
                        if last.entry.term == view.raft.current_term
                            && last.entry.content == crate::protocols::raft::Content::NoOp =>
                    {
                        format!("{text} It appends a no-op as entry {}.", last.index)
                    }
                    _ => text,
                }
            }
            Role::Candidate { votes } => {
                let count = votes.iter().filter(|(_, vote)| *vote == Vote::Granted).count();
                let all = votes.len();
                let missing = (all / 2 + 1).saturating_sub(count);
                let more =
                    if missing == 1 { "One more makes".into() } else { format!("{missing} more make") };
                format!("{to} has {from}'s vote, {count} of {all}. {more} a majority.")
            }
            Role::Follower => format!("{to} received {from}'s vote."),
        },
        // The reply changed nothing, here and in the next arm.
        (_, true) => {
            return Sentence::new(
                Topic::Quiet,
                "§5.2",
                format!("{from}'s vote reached {to} after the election."),
            );
        }
        (None, false) => {
            let text = format!("{from}'s refusal reached {to} after the election.");
            return Sentence::new(Topic::Quiet, "§5.2", text);
        }
        (Some(_), false) => format!("{to} did not get {from}'s vote."),
    };
    Sentence::new(Topic::Election, "§5.2", text)
}

fn describe_append_entries(turn: &Turn<'_, Server>, from: &str, to: &str) -> Sentence {
    let refused = match note(turn) {
        Some(Note::EntriesRefusedTooShort) => Some(("its log is too short", "§5.3")),
        Some(Note::EntriesRefusedConflict) => Some(("the preceding entry does not match", "§5.3")),
        Some(Note::EntriesRefusedStaleTerm) => Some(("the sender's term is out of date", "§5.1")),
        _ => None,
    };
    if let Some((why, section)) = refused {
        return Sentence::new(
            Topic::Replication,
            section,
            format!("{to} rejected {from}'s AppendEntries: {why}."),
        );
    }
    if note(turn) == Some(Note::EntriesFromSecondLeader) {
        let text = format!("{to} ignored {from}'s AppendEntries: both are leaders of this term.");
        return Sentence::new(Topic::Election, "§5.2", text);
    }
    // The sentence for a message that changes neither the log, nor what is applied, nor the leader.
    let heartbeat = || Sentence::new(Topic::Quiet, "§5.2", format!("{to} heard from {from}, its leader."));
    let Some((before, after)) = turn.both() else { return heartbeat() };
    let (old, new) = (&before.raft, &after.raft);
    let mut clauses = Vec::new();
    if old.log != new.log {
        let (last, common) = (new.log.last_index(), last_common_index(before, after));
        if common < old.log.last_index() {
            // Entries are dropped without replacement only if a rule is off.
            let dropped = entries(common + 1, old.log.last_index());
            clauses.push(match common < last {
                true => format!("dropped conflicting {dropped}"),
                false => format!("dropped {dropped}, though nothing conflicted"),
            });
        }
        if common < last {
            clauses.push(format!("appended {} from {from}", entries(common + 1, last)));
        }
    }
    if new.last_applied > old.last_applied {
        clauses.push(format!("applied {}", entries(old.last_applied + 1, new.last_applied)));
    }
    if clauses.is_empty() {
        let text = format!("{to} now follows {from}, the leader of term {}.", new.current_term);
        return if old.leader == new.leader {
            heartbeat()
        } else {
            Sentence::new(Topic::Election, "§5.2", text)
        };
    }
    Sentence::new(Topic::Replication, "§5.3", format!("{to} {}.", clauses.join(" and ")))
}

/// Describes what a server did with an InstallSnapshot that covers the log up to `index`.
fn describe_install_snapshot(turn: &Turn<'_, Server>, from: &str, to: &str, index: u64) -> Sentence {
    if let Some((before, after)) = turn.both() {
        // The server installed a snapshot that is older than its own state, which correct Raft never does.
        if after.raft.last_applied < before.raft.last_applied {
            let text = format!("{to} rolled its state back to {from}'s snapshot at index {index}.");
            return Sentence::new(Topic::Replication, "§7", text);
        }
        if after.raft.log.base_index() > before.raft.log.base_index() {
            let text = format!("{to} installed {from}'s snapshot, which replaces all entries up to {index}.");
            return Sentence::new(Topic::Replication, "§7", text);
        }
        // `receiving` is set while a snapshot arrives in chunks and is not complete.
        if let Some(receiving) = after.raft.receiving
            && note(turn) != Some(Note::ChunkOutOfPlace)
        {
            let bytes = receiving.bytes;
            let text = format!("{to} has {bytes} bytes of {from}'s snapshot up to {index}.");
            return Sentence::new(Topic::Replication, "§7", text);
        }
    }
    let (text, section) = match note(turn) {
        Some(Note::SnapshotRefusedStaleTerm) => {
            (format!("{to} refused {from}'s snapshot: the term is over."), "§5.1")
        }
        Some(Note::ChunkOutOfPlace) => {
            (format!("{to} rejected a chunk of {from}'s snapshot: its offset does not match."), "§7")
        }
        _ => (format!("{to} already has everything in {from}'s snapshot up to {index}."), "§7"),
    };
    Sentence::new(Topic::Replication, section, text)
}

/// Describes what a leader learned from the reply to its InstallSnapshot, which covers the log up to `index`.
fn describe_snapshot_reply(
    turn: &Turn<'_, Server>,
    from: &str,
    to: &str,
    index: u64,
    outcome: Received,
) -> Sentence {
    // A note in this step means that the leader ignored the reply.
    if note(turn).is_some() {
        return describe_ignored_reply(from, to);
    }
    let text = match outcome {
        Received::Installed => format!("{to} knows that {from} holds everything up to {index}."),
        Received::Upto(bytes) => {
            format!("{to} knows that {from} has {bytes} bytes of the snapshot up to {index}.")
        }
        Received::Stale => format!("{to} learned from {from} that its term is over."),
    };
    Sentence::new(Topic::Quiet, "§7", text)
}

/// Returns the sentence for a reply that the server ignored. The step's note gives the reason.
fn describe_ignored_reply(from: &str, to: &str) -> Sentence {
    Sentence::new(Topic::Quiet, "§5.1", format!("{to} ignored {from}'s reply."))
}

fn describe_append_reply(turn: &Turn<'_, Server>, from: &str, to: &str, outcome: &Appended) -> Sentence {
    match note(turn) {
        Some(Note::RefusalSettled) => {
            let text = format!("{to} ignored {from}'s rejection, which looks out of date.");
            return Sentence::new(Topic::Quiet, "§5.3", text);
        }
        Some(Note::SnapshotStillMissing) => {
            let text = format!("{to} learned that {from} does not have the snapshot yet.");
            return Sentence::new(Topic::Quiet, "§7", text);
        }
        Some(
            Note::AppendReplyOfOtherTerm
            | Note::AppendReplyAfterLeading
            | Note::AppendReplyFromStranger
            | Note::MatchBeyondLog,
        ) => return describe_ignored_reply(from, to),
        _ => {}
    }
    let (topic, text) = match outcome {
        Appended::Match(index) => {
            (Topic::Quiet, format!("{to} knows that {from} holds everything up to {index}."))
        }
        // This needs no fault: a heartbeat can overtake the entry that was sent just before it.
        Appended::TooShort { last_index } if sends_again(turn, last_index + 1) => (
            Topic::Replication,
            format!(
                "Entry {} was delayed or lost on its way to {from}, so {to} sends it again.",
                last_index + 1
            ),
        ),
        Appended::TooShort { last_index } => (
            Topic::Replication,
            format!("{to} learned that {from}'s log ends at {last_index}, and backs up."),
        ),
        Appended::Conflict { term, first_index } => (
            Topic::Replication,
            format!(
                "{to} learned that {from} has conflicting entries from term {term}, starting at {first_index}, and backs up."
            ),
        ),
        Appended::Stale => (Topic::Quiet, format!("{to} learned from {from} that its term is over.")),
    };
    Sentence::new(topic, "§5.3", text)
}

/// Returns true if the leader answers a rejection by sending the entry at `index`, which it has sent to that
/// follower before without an acknowledgement.
fn sends_again(turn: &Turn<'_, Server>, index: u64) -> bool {
    let (Some(before), [(follower, kv::Message::Raft(sent))]) = (turn.before, &turn.sent[..]) else {
        return false;
    };
    let Role::Leader { progress } = &before.raft.role else { return false };
    let Some((_, known)) = progress.iter().find(|(peer, _)| peer == follower) else { return false };

    // For entries of earlier terms, `next_index` is only a guess.
    before.raft.log.term_at(index) == Some(before.raft.current_term)
        && known.sending == Sending::Replicating
        && (known.match_index + 1..known.next_index).contains(&index)
        && matches!(sent, Message::AppendEntries { prev_log_index, .. } if prev_log_index + 1 == index)
}

/// Describes the entries that a leader committed in this step, after a message of `from`; none if it
/// committed nothing or does not lead.
fn describe_commit(turn: &Turn<'_, Server>, names: Names, from: &str) -> Option<Sentence> {
    let (before, after) = turn.both()?;
    let (first, last) = (before.raft.commit_index + 1, after.raft.commit_index);
    if first > last {
        return None;
    }
    // A clause such as `with S2, 3 of 5 servers hold`; none if this server does not lead.
    let holders = members::holders(turn, before, last, from)?;
    let what = entries(first, last);
    if let Some(new_members) = members::committed_members(&before.raft.log, first, last, names) {
        let (are, them) = if first == last { ("is", "it") } else { ("are", "them") };
        let text = format!(
            "{} {are} committed, and {new_members} are now the members: {holders} {them}.",
            upper(&what)
        );
        return Some(Sentence::new(Topic::Election, "§6", text));
    }
    // A single entry is named by its contents. `link` finds the entry at an index.
    let (what, them) = match before.raft.log.link(last) {
        Some(link) if first == last => (format!("{} is", members::entry(&link.entry, names)), &*what),
        _ => (format!("{} are", upper(&what)), "them"),
    };
    Some(Sentence::new(Topic::Replication, "§5.3", format!("{what} committed: {holders} {them}.")))
}

/// Describes why a leader or candidate became a follower in this step; none if the server did not step down.
fn describe_step_down(turn: &Turn<'_, Server>, from: &str, to: &str) -> Option<Sentence> {
    let (before, after) = turn.both()?;
    let became_follower =
        !matches!(before.raft.role, Role::Follower) && matches!(after.raft.role, Role::Follower);
    if !became_follower {
        return None;
    }
    let was = if matches!(before.raft.role, Role::Leader { .. }) { "leader" } else { "candidate" };
    let (old, new) = (before.raft.current_term, after.raft.current_term);
    // Only without the rule `send-only-as-leader` does a server send entries of its new term here.
    let still_sends = turn.sent.iter().any(
        |(_, sent)| matches!(sent, kv::Message::Raft(Message::AppendEntries { term, .. }) if *term == new),
    );
    let text = if still_sends {
        format!(
            "{to} learned of term {new} from {from}, and sends its entries with that term as it steps down."
        )
    } else if new > old {
        format!("{to} learned of term {new} from {from}, so it steps down as {was} of term {old}.")
    } else {
        format!("{to} found that {from} leads term {new}, so it steps down as {was}.")
    };
    Some(Sentence::new(Topic::Election, "§5.1", text))
}

/// Returns the last index up to which the logs before and after a step are equal. Entries in a snapshot count
/// as equal.
fn last_common_index(before: &ServerView, after: &ServerView) -> u64 {
    let (old, new) = (&before.raft.log, &after.raft.log);
    old.last_common_index(new).max(old.base_index()).max(new.base_index())
}

/// Lists the fields of Figure 2 that changed, each like `currentTerm 1 → 2`.
pub(super) fn changes(before: &ServerView, after: &ServerView, names: Names) -> Vec<String> {
    let (old, new) = (&before.raft, &after.raft);
    let mut changes = Vec::new();
    // Adds a line for the field `what` if its old value `from` differs from its new value `to`.
    let mut changed = |what: &str, from: &dyn Display, to: &dyn Display| {
        if from.to_string() != to.to_string() {
            changes.push(format!("{what} {from} → {to}"));
        }
    };
    changed("role", &role(&old.role), &role(&new.role));
    changed("currentTerm", &old.current_term, &new.current_term);
    changed("votedFor", &names.maybe(old.voted_for), &names.maybe(new.voted_for));
    changed("snapshot to", &old.log.base_index(), &new.log.base_index());
    changed("last log index", &old.log.last_index(), &new.log.last_index());
    changed("commitIndex", &old.commit_index, &new.commit_index);
    changed("lastApplied", &old.last_applied, &new.last_applied);
    if let (Role::Leader { progress: was }, Role::Leader { progress: is }) = (&old.role, &new.role) {
        for (peer, was) in was.iter() {
            // A change of the members adds and removes followers, so their places in the list can move.
            let Some((_, is)) = is.iter().find(|(other, _)| other == peer) else { continue };
            let peer = names.of(*peer);
            changed(&format!("nextIndex[{peer}]"), &was.next_index, &is.next_index);
            changed(&format!("matchIndex[{peer}]"), &was.match_index, &is.match_index);
        }
    }
    changes
}

/// Returns a role's name.
pub fn role(role: &Role) -> &'static str {
    match role {
        Role::Follower => "follower",
        Role::Candidate { .. } => "candidate",
        Role::Leader { .. } => "leader",
    }
}

/// Returns the first note that Raft left in this step: its reason for refusing or ignoring the input.
pub(super) fn note(turn: &Turn<'_, Server>) -> Option<Note> {
    turn.notes.iter().find_map(|note| if let kv::Note::Raft(note) = note { Some(*note) } else { None })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::Time;
    use crate::cluster::roster::{leader, server};
    use crate::cluster::{Config, Monitor};
    use crate::sim::timeline::Timeline;
    use alloc::rc::Rc;

    #[test]
    fn a_removed_follower_is_no_change_of_the_progress_of_the_others() {
        let mut run = Timeline::<Monitor>::open(Config::default()).unwrap();
        while leader(run.world()).is_none() {
            assert!(run.step(Time(10_000_000)));
        }
        let mut before = server(run.world(), leader(run.world()).unwrap()).unwrap().clone();
        let Role::Leader { progress } = &mut before.raft.role else { panic!("it leads") };
        Rc::make_mut(progress)[0].1.next_index += 7;
        let mut after = before.clone();
        let Role::Leader { progress } = &mut after.raft.role else { panic!("it leads") };
        Rc::make_mut(progress).remove(0);
        assert_eq!(changes(&before, &after, Names(&|node| node.to_string())), Vec::<String>::new());
    }
}

//! What each sentence about a decisive moment claims, judged by its step.

use super::states::Gaps;
use super::steps::Event;
use splitbrain::cluster::nodes::{Message, Note, View};
use splitbrain::protocols::kv::{self, Command};
use splitbrain::protocols::raft;
use splitbrain::sim::{Cause, Fate, Found, WorldEvent};

/// The hint that must explain the sentence, and whether the sentence is true.
type Judgement = (&'static str, fn(&Event<'_>, &Gaps<'_>) -> bool);

fn noted(event: &Event<'_>, note: kv::Note) -> bool {
    event.step.notes().any(|given| *given == Note::Kv(note))
}

/// Returns the messages that left in the step, with their receivers and fates.
fn departed<'a>(
    event: &'a Event<'_>,
) -> impl Iterator<Item = (splitbrain::node::NodeId, &'a kv::Message, Fate)> {
    event.step.events.iter().filter_map(|event| match event {
        WorldEvent::Departed { to, body: Message::Kv(body), fate, .. } => Some((*to, body, *fate)),
        _ => None,
    })
}

/// Returns true if the step applied a command of the client that is this often in the log up to there.
fn is_repeated(event: &Event<'_>, gaps: &Gaps<'_>, times: u64) -> bool {
    let log = event.now.monitor.applied_log();
    let commands = |upto| log.range(0, upto).into_iter().filter_map(|link| link.entry.command());
    let is_told = |command: &Command, upto| {
        Some(command.session.client) == gaps.node(event.now, 0)
            && commands(upto).filter(|other| *other == command).count() as u64 == times
    };
    let mut applied = event.was().unwrap().last_applied + 1..=event.is().unwrap().last_applied;
    noted(event, kv::Note::SkippedDuplicate)
        && applied.any(|index| {
            log.entry(index).and_then(|entry| entry.command()).is_some_and(|one| is_told(one, index))
        })
}

/// Names the entries that a server has lost by installing a snapshot in this step; none if it has lost none.
pub(crate) fn lost_to_snapshot(event: &Event<'_>) -> Option<String> {
    let Cause::Arrival {
        body: Message::Kv(kv::Message::Raft(raft::Message::InstallSnapshot { .. })), ..
    } = event.step.cause
    else {
        return None;
    };
    let (old, new) = (&event.was()?.log, &event.is()?.log);
    let kept = |index| {
        if index <= new.base_index() { event.now.monitor.applied_entry(index) } else { new.entry(index) }
    };
    let first = (old.base_index() + 1..=old.last_index()).find(|&index| kept(index) != old.entry(index))?;
    let last = old.last_index();
    Some(if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") })
}

const REMEMBERS: &str = "Each server remembers the last request of each client, so it skips entry {index}.";

const LOG_WINS: &str =
    "{leader} leads term {term}, and its log wins. Only committed entries are safe from this.";

/// Returns true if the step has replaced the entries of its server from `first` to `last`, and that server is
/// among those in the last gap.
fn overwrites(event: &Event<'_>, gaps: &Gaps<'_>, first: u64, last: u64) -> bool {
    let (old, new) = (&event.was().unwrap().log, &event.is().unwrap().log);
    let is_named = gaps.nodes(event.now, gaps.0.len() - 1).contains(&event.step.node().unwrap());
    is_named
        && old.last_index() == last
        && new.last_index() >= first
        && new.entry(first) != old.entry(first)
        && new.chain_at(first - 1).is_none_or(|chain| old.chain_at(first - 1) == Some(chain))
}

pub(crate) const HEADLINES: &[(&str, Judgement)] = &[
    (
        "Entry {index} of term {term} is overwritten on {servers}.",
        (LOG_WINS, |event, gaps| overwrites(event, gaps, gaps.number(0), gaps.number(0))),
    ),
    (
        "Entries {first} to {last} are overwritten on {servers}.",
        (LOG_WINS, |event, gaps| {
            let last = gaps.0[1].split(' ').next().unwrap().parse().unwrap();
            overwrites(event, gaps, gaps.number(0), last)
        }),
    ),
    (
        "{client}'s {verb} is in the log twice, and takes effect once.",
        (REMEMBERS, |event, gaps| is_repeated(event, gaps, 2)),
    ),
    (
        "{client}'s {verb} is in the log {count} times, and takes effect once.",
        (REMEMBERS, |event, gaps| is_repeated(event, gaps, gaps.number(2))),
    ),
    (
        "{server} has already executed {client}'s {verb}, so it just repeats the reply.",
        ("Each server remembers the last request of each client, and the reply.", |event, gaps| {
            event.at(gaps) && event.heard(gaps, 1) && noted(event, kv::Note::AnsweredBefore)
        }),
    ),
    (
        "{server}'s answer to {client}'s “{operation}” is lost.",
        ("{client} cannot tell a lost reply from a lost request.", |event, gaps| {
            let client = gaps.node(event.now, 1);
            matches!(event.step.cause, Cause::Missed { to, .. } if Some(to) == client)
                || matches!(event.step.found, Some(Found::Message { to, .. }) if Some(to) == client)
                || departed(event)
                    .any(|(to, _, fate)| Some(to) == client && matches!(fate, Fate::Cut | Fate::Lost))
        }),
    ),
    (
        "{client}'s “{operation}” timed out: {server} did not answer.",
        ("It may have taken effect already, so the servers must recognise a retry.", |event, gaps| {
            let Some(View::Client(before)) = event.step.change.as_ref().unwrap().views().0 else {
                return false;
            };
            let asked = before.pending.as_ref().filter(|pending| !pending.pausing).map(|pending| pending.to);
            event.is_timeout() && event.at(gaps) && asked == gaps.node(event.now, 2)
        }),
    ),
    (
        "{server} took a snapshot, and dropped its log up to entry {index}.",
        (
            "The snapshot holds the result of applying these entries, so the log no longer needs them.",
            |event, gaps| {
                let (was, is) = (event.was().unwrap().log.base_index(), event.is().unwrap().log.base_index());
                event.at(gaps) && was < is && is == gaps.number(1)
            },
        ),
    ),
    (
        "{server} took a snapshot up to entry {index}: its log had {size} bytes, and maxraftstate is {limit}.",
        (
            "When its log nears maxraftstate, a server saves its store as a snapshot and drops the applied entries.",
            |event, gaps| {
                let (was, is) = (event.was().unwrap(), event.is().unwrap());
                let (size, limit) = (gaps.number(2), gaps.number(3));
                let has_same_entries = was.log.chain() == is.log.chain();
                event.at(gaps)
                    && is.log.base_index() == gaps.number(1)
                    && size >= limit - limit / 8
                    && (!has_same_entries || size == was.state_size())
            },
        ),
    ),
    (
        "{server} ignores the snapshot: it has applied entry {applied}, and the snapshot ends at {index}.",
        ("A stale snapshot has nothing new, and a server's state must never go backwards.", |event, gaps| {
            let is_ignored = noted(event, kv::Note::Raft(raft::Note::SnapshotAlreadyHeld));
            event.at(gaps) && is_ignored && gaps.number(1) >= gaps.number(2)
        }),
    ),
    (
        "{server} answered “not the leader”, so {client} sends “{operation}” to {leader}.",
        (
            "A client asks one server after another until it finds the leader, and then remembers it.",
            |event, gaps| {
                event.heard(gaps, 0) && departed(event).any(|(to, ..)| Some(to) == gaps.node(event.now, 3))
            },
        ),
    ),
    (
        "{leader} sends its snapshot to {follower}, which has fallen behind.",
        ("The entries that {follower} lacks are no longer in {leader}'s log.", |event, gaps| {
            let is_snapshot =
                |body: &_| matches!(body, kv::Message::Raft(raft::Message::InstallSnapshot { .. }));
            event.at(gaps)
                && departed(event)
                    .any(|(to, body, _)| Some(to) == gaps.node(event.now, 1) && is_snapshot(body))
        }),
    ),
    (
        "{server} installed {leader}'s snapshot up to entry {index}.",
        ("It gets the whole state at once, instead of the entries it missed.", |event, gaps| {
            event.at(gaps) && event.heard(gaps, 1) && event.is().unwrap().log.base_index() == gaps.number(2)
        }),
    ),
];

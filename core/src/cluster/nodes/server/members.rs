//! Sentences about the members of a Raft cluster, their majorities, and membership changes (§6).
//!
//! A `Turn` is one step of a server; `turn.both()` gives its state before and after, or none if nothing
//! changed. During a joint change, `voters` are the old members and `next` the new ones. A log names no
//! members until the first change.

use crate::cluster::nodes::phrases::{Names, Sentence, Topic};
use crate::cluster::nodes::turn::Turn;
use crate::node::NodeId;
use crate::protocols::kv::{Command, Server, ServerView};
use crate::protocols::raft::members::Members;
use crate::protocols::raft::{Content, Entry, Index, Log, Progress, Role, View};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Formats a list of servers: `S1 S2 S3`.
pub(super) fn list(servers: &[NodeId], names: Names<'_>) -> String {
    servers.iter().map(|&server| names.of(server)).collect::<Vec<_>>().join(" ")
}

/// Formats the members: `members S1 S2 S3`, and during a joint change `members S1 S2 S3 → S3 S4 S5`.
pub fn short(members: &Members, names: Names<'_>) -> String {
    let next = members.next.as_ref().map_or_else(String::new, |next| format!(" → {}", list(next, names)));
    format!("members {}{next}", list(&members.voters, names))
}

/// Describes the membership entry that a leader appended to its log in this step; none if the log has no new
/// last entry of that kind.
pub(super) fn describe_new_members(turn: &Turn<'_, Server>, names: Names<'_>) -> Option<Sentence> {
    let (before, after) = turn.both()?;
    let (old, new) = (&before.raft.log, &after.raft.log);
    let Entry { content: Content::Members(members), .. } = new.entry(new.last_index())? else { return None };
    if new.last_index() == old.last_index() {
        return None;
    }
    let (name, old) = (names.of(turn.node), old.members().map(|old| &**old));
    let text = match &members.next {
        Some(next) => format!(
            "{name} starts changing the membership from {} to {}. Until this is committed, it needs a majority of both.",
            list(&members.voters, names),
            list(next, names)
        ),
        None if members.voters.len() == 1 => {
            format!("{name} writes to its log that {} is the only member.", list(&members.voters, names))
        }
        // The second entry of a joint change, which drops the old members.
        None if old.is_some_and(|old| old.next.is_some()) => {
            format!("{name} makes {} the only members.", list(&members.voters, names))
        }
        // The members may be unchanged: a leader must commit an entry of its own term before it changes them.
        None => format!("{name} writes to its log that {} are the members.", list(&members.voters, names)),
    };
    Some(Sentence::new(Topic::Election, "§6", text))
}

/// Names the new members, if committing the entries `first` to `last` completes a membership change.
pub(super) fn committed_members(
    log: &Log<Command>,
    first: u64,
    last: u64,
    names: Names<'_>,
) -> Option<String> {
    // `members_at` gives the members as of an index. A change is complete if they are not joint and differ
    // from those before `first`.
    let members = log
        .members_at(last)
        .filter(|members| members.next.is_none() && log.members_at(first - 1) != Some(members))?;
    Some(list(&members.voters, names))
}

/// Describes the votes that win an election: `3 of 5 votes, a majority`.
/// `initial_voters` is the number of voters if the log names no members.
pub(super) fn majority(view: &ServerView, initial_voters: usize) -> String {
    match view.raft.log.members().map(|members| (members.voters.len(), &members.next)) {
        Some((_, Some(_))) => "the votes of a majority of the old members and of the new ones".into(),
        logged => {
            let voters = logged.map_or(initial_voters, |(voters, _)| voters);
            format!("{} of {voters} votes, a majority", voters / 2 + 1)
        }
    }
}

/// Returns what a leader knows of a follower; none if the server does not lead.
pub(crate) fn progress_of(view: &View<Command>, follower: NodeId) -> Option<Progress> {
    let Role::Leader { progress } = &view.role else { return None };
    progress.iter().find(|(server, _)| *server == follower).map(|&(_, known)| known)
}

/// Returns the servers that a leader knows to hold its entry at `index`. It counts itself at once, unless it
/// has a `match_index` of its own.
pub(crate) fn known_holders(view: &View<Command>, leader: NodeId, index: Index) -> Vec<NodeId> {
    let Role::Leader { progress } = &view.role else { return Vec::new() };
    let matched = progress.iter().filter(|(_, known)| known.match_index >= index).map(|&(server, _)| server);
    matched.chain(progress_of(view, leader).is_none().then_some(leader)).collect()
}

/// Says how many members hold the entry `index` after the reply of `from`: `with S2, 3 of 5 servers hold`.
/// Returns none if the node does not lead, or the step did not change its view.
pub(super) fn holders(
    turn: &Turn<'_, Server>,
    before: &ServerView,
    index: u64,
    from: &str,
) -> Option<String> {
    let leader = &turn.after?.raft;
    let Role::Leader { progress } = &leader.role else { return None };
    let holders = known_holders(leader, turn.node, index);
    let count = |servers: &[NodeId]| servers.iter().filter(|server| holders.contains(server)).count();
    Some(match before.raft.log.members().map(|members| (&members.voters, &members.next)) {
        Some((old, Some(new))) => {
            format!(
                "{} of {} old members and {} of {} new ones hold",
                count(old),
                old.len(),
                count(new),
                new.len()
            )
        }
        Some((voters, None)) => format!("with {from}, {} of {} servers hold", count(voters), voters.len()),
        None => {
            // The log names no members, so the leader and the followers that it sends to are counted.
            let all: Vec<NodeId> = progress
                .iter()
                .map(|&(peer, _)| peer)
                .filter(|&peer| peer != turn.node)
                .chain([turn.node])
                .collect();
            match (count(&all), all.len()) {
                // `all` includes new servers that receive the log but are not members yet, so it would
                // mislead.
                (holding, all) if 2 * holding <= all => format!("with {from}, {holding} servers hold"),
                (holding, all) => format!("with {from}, {holding} of {all} servers hold"),
            }
        }
    })
}

/// Formats the contents of a log entry in quotation marks: `“put x 1”`.
pub(super) fn entry(entry: &Entry<Command>, names: Names<'_>) -> String {
    match &entry.content {
        Content::Command(command) => format!("“{}”", crate::cluster::nodes::client::op(&command.op)),
        Content::Members(members) => format!("“{}”", short(members, names)),
        Content::NoOp => "“no-op”".into(),
    }
}

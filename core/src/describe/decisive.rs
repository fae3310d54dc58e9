//! The headlines of decisive moments, each with the hint that explains it.

use super::explain::deleted_entries;
use super::state::ClusterState;
use crate::base::{counted, with_commas};
use crate::check::{Property, Violation};
use crate::cluster::headline_events::{Decisive, MAX_EVENT_TIME};
use crate::cluster::losses::{Loss, last_kept_index};
use crate::cluster::monitor::Highlight;
use crate::cluster::nodes::AnyNode;
use crate::cluster::nodes::client::{op, reply};
use crate::cluster::nodes::coordinator::Coordinator;
use crate::cluster::nodes::phrases::{entries, upper};
use crate::cluster::operations::Traced;
use crate::cluster::overload::Overload;
use crate::cluster::roster::max_raft_state;
use crate::cluster::service::events::PathEventKind;
use crate::cluster::service::replicas::StaleSnapshot;
use crate::node::NodeId;
use crate::protocols::kv::{self, Op, Service};
use crate::protocols::mapreduce::{Phase, TaskId};
use crate::protocols::raft::{Index, Log, Message as RaftMessage};
use crate::sim::{Cause, Step};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A decisive moment in words.
pub(super) struct DecisiveText {
    pub(super) text: String,
    pub(super) hint: String,
    pub(super) section: &'static str,
}

/// Describes the decisive moment of a step; none if the step's own sentence must do.
pub(super) fn describe(
    now: &ClusterState<'_>,
    step: &Step<AnyNode>,
    decisive: &Decisive,
) -> Option<DecisiveText> {
    match decisive {
        Decisive::OfRequest { what, event, traced } => describe_request(now, *what, event.node, traced),
        Decisive::OfNode { what: Highlight::TaskTimedOut, .. } => describe_task_timeout(now, step),
        Decisive::OfNode { what, node } => {
            let (name, index) = (now.name(*node), step.raft_change()?.2.log.base_index());
            let loss = describe_lost_entries(now, step);
            let (text, hint) = match step.raft_arrival().filter(|_| *what == Highlight::SnapshotInstalled) {
                Some((leader, _)) => (
                    format!("{name} installed {}'s snapshot up to entry {index}.", now.name(leader)),
                    loss.as_deref()
                        .unwrap_or("It gets the whole state at once, instead of the entries it missed."),
                ),
                None if let Some((size, limit)) =
                    size_before_snapshot(step).zip(max_raft_state(now.world)) =>
                {
                    (
                        format!(
                            "{name} took a snapshot up to entry {index}: its log had {}, and maxraftstate is {}.",
                            counted(size, "byte"),
                            with_commas(limit)
                        ),
                        "When its log nears maxraftstate, a server saves its store as a snapshot and drops the applied entries.",
                    )
                }
                None => (
                    format!("{name} took a snapshot, and dropped its log up to entry {index}."),
                    "The snapshot holds the result of applying these entries, so the log no longer needs them.",
                ),
            };
            Some(DecisiveText { text, hint: hint.into(), section: "§7" })
        }
        Decisive::Overwritten(server) => describe_overwriting(now, step, *server),
        Decisive::SnapshotSent { leader, follower } => {
            let (leader, follower) = (now.name(*leader), now.name(*follower));
            Some(DecisiveText {
                text: format!("{leader} sends its snapshot to {follower}, which has fallen behind."),
                hint: format!("The entries that {follower} lacks are no longer in {leader}'s log."),
                section: "§7",
            })
        }
        Decisive::SnapshotIgnored(StaleSnapshot { server, index, applied, .. }) => Some(DecisiveText {
            text: format!(
                "{} ignores the snapshot: it has applied entry {applied}, and the snapshot ends at {index}.",
                now.name(*server)
            ),
            hint: "A stale snapshot has nothing new, and a server's state must never go backwards.".into(),
            section: "§7",
        }),
        Decisive::Redirected { server, client, request } => {
            let [server, client, leader] = [*server, *client, request.to].map(|node| now.name(node));
            Some(DecisiveText {
                text: format!(
                    "{server} answered “not the leader”, so {client} sends “{}” to {leader}.",
                    op(&request.op)
                ),
                hint:
                    "A client asks one server after another until it finds the leader, and then remembers it."
                        .into(),
                section: "§8",
            })
        }
        Decisive::Overloaded(Overload { follower, leader, writes }) => {
            let (follower, leader) = (now.name(*follower), now.name(*leader));
            Some(DecisiveText {
                text: format!(
                    "{follower} timed out: {leader}'s heartbeats are stuck behind {}.",
                    counted(*writes, "disk write")
                ),
                hint: "A message leaves only after its sender's earlier writes.".into(),
                section: "dissertation §10.2",
            })
        }
        Decisive::ReadBlocked { leader, client, get } => {
            let (leader, client) = (now.name(*leader), now.name(*client));
            Some(DecisiveText {
                text: format!("{leader} cannot answer {client}'s “{}”: it cannot reach a majority.", op(get)),
                hint: "Another leader may have newer values. So a leader answers a read only if a majority still follows it."
                    .into(),
                section: "§8",
            })
        }
    }
}

/// Says which entries a leader has overwritten, and where; none if it has only deleted them.
fn describe_overwriting(
    now: &ClusterState<'_>,
    step: &Step<AnyNode>,
    server: NodeId,
) -> Option<DecisiveText> {
    let (leader, _) = step.raft_arrival()?;
    let (_, before, after) = step.raft_change()?;
    let (first, _) = deleted_entries(step, now.monitor.applied_log())?;
    if after.log.last_index() < first {
        return None;
    }

    // An old leader and the followers on its side lose the same entries at almost the same time.
    let has_same_loss = |loss: &Loss| {
        loss.leader == Some(leader)
            && loss.log.chain() == before.log.chain()
            && step.at.since(loss.moment.at) < MAX_EVENT_TIME
    };
    let has_lost_them =
        |&node: &NodeId| node == server || now.monitor.losses().of(node).is_some_and(has_same_loss);
    let servers: Vec<NodeId> = now.roster.servers().filter(has_lost_them).collect();

    let lost = upper(&last_entries(now, &before.log, first));
    let verb = if first == before.log.last_index() { "is" } else { "are" };
    Some(DecisiveText {
        text: format!("{lost} {verb} overwritten on {}.", now.names(&servers)),
        hint: format!(
            "{} leads term {}, and its log wins. Only committed entries are safe from this.",
            now.name(leader),
            after.current_term
        ),
        section: "§5.3",
    })
}

/// Says which entries a server has lost by installing a snapshot; none if it has lost none.
fn describe_lost_entries(now: &ClusterState<'_>, step: &Step<AnyNode>) -> Option<String> {
    let (_, before, after) = step.raft_change()?;
    let first = last_kept_index(&before.log, &after.log, now.monitor.applied_log()) + 1;
    (first <= before.log.last_index()).then(|| {
        format!("It loses {}, which the snapshot does not include.", last_entries(now, &before.log, first))
    })
}

/// Names the entries of a log from `first` on, and a single one with its client's command.
fn last_entries(now: &ClusterState<'_>, log: &Log<kv::Command>, first: Index) -> String {
    let last = log.last_index();
    let mut words = entries_with_term(log, first, last);
    if let Some(command) = log.entry(last).and_then(|entry| entry.command())
        && first == last
        && now.roster.clients().any(|client| client == command.session.client)
    {
        words += &format!(" ({}'s “{}”)", now.name(command.session.client), op(&command.op));
    }
    words
}

/// Names entries, with their term if they share one: `entry 2 of term 1`.
pub(super) fn entries_with_term(log: &Log<kv::Command>, first: Index, last: Index) -> String {
    match log.term_at(first).filter(|&term| log.term_at(last) == Some(term)) {
        Some(term) => format!("{} of term {term}", entries(first, last)),
        None => entries(first, last),
    }
}

/// Returns the size of a server's Raft state just before the snapshot of this step. Returns none if the
/// snapshot had another reason, or if the server runs a user's own Raft.
pub(super) fn size_before_snapshot(step: &Step<AnyNode>) -> Option<u64> {
    let (_, before, after) = step.raft_change()?;
    if matches!(step.cause, Cause::Action(_)) || after.delivered.is_some() {
        return None;
    }

    let base = after.log.base_index();
    let dropped = match step.raft_arrival() {
        _ if before.log.chain_at(base) == Some(after.log.base_chain()) => before.log.bytes_upto(base),
        // An entry can arrive and be dropped in the same step, so neither view has all dropped entries.
        Some((_, RaftMessage::AppendEntries { entries, .. })) => {
            let common = before.log.last_common_index(entries);
            before.log.bytes_upto(common)
                + entries.bytes_upto(base).checked_sub(entries.bytes_upto(common))?
        }
        _ => return None,
    };
    Some(after.state_size() + dropped)
}

fn describe_request(
    now: &ClusterState<'_>,
    what: Highlight,
    server: NodeId,
    traced: &Traced,
) -> Option<DecisiveText> {
    let Traced { operation, path, .. } = traced;
    let (client, server, verb) = (now.name(operation.session.client), now.name(server), verb(&operation.op));
    let (text, hint) = match what {
        Highlight::DuplicateSkipped => {
            let mut entries = path.iter().filter(|event| event.kind == PathEventKind::Committed);
            let times = match entries.clone().count() {
                // The middle of a long path is left out.
                0 | 1 => "again".into(),
                2 => "twice".into(),
                count => format!("{count} times"),
            };
            let index = entries.next_back()?.index?;
            (
                format!("{client}'s {verb} is in the log {times}, and takes effect once."),
                format!("Each server remembers the last request of each client, so it skips entry {index}."),
            )
        }
        Highlight::RetryRemembered => (
            format!("{server} has already executed {client}'s {verb}, so it just repeats the reply."),
            "Each server remembers the last request of each client, and the reply.".into(),
        ),
        Highlight::ReplyLost => (
            format!("{server}'s answer to {client}'s “{}” is lost.", op(&operation.op)),
            format!("{client} cannot tell a lost reply from a lost request."),
        ),
        Highlight::RequestTimedOut => (
            format!("{client}'s “{}” timed out: {server} did not answer.", op(&operation.op)),
            match now.monitor.service() {
                _ if operation.op.is_read() => "A get changes nothing, so it is safe to send it again.",
                Service::Sessions => {
                    "It may have taken effect already, so the servers must recognise a retry."
                }
                Service::Versions => "It may have taken effect already. Then its version makes a retry fail.",
            }
            .into(),
        ),
        _ => return None,
    };
    Some(DecisiveText { text, hint, section: "§8" })
}

fn describe_task_timeout(now: &ClusterState<'_>, step: &Step<AnyNode>) -> Option<DecisiveText> {
    let (task, worker) = timed_out_task(step)?;
    Some(DecisiveText {
        text: upper(&format!(
            "{task} timed out on {}, so the coordinator gives up on that attempt.",
            now.name(worker)
        )),
        hint: "The coordinator cannot tell a crashed worker from a slow one, so it can reassign the task."
            .into(),
        section: "MapReduce §3.3",
    })
}

/// Returns the task of an attempt that the coordinator gave up in this step, and its worker.
pub(super) fn timed_out_task(step: &Step<AnyNode>) -> Option<(TaskId, NodeId)> {
    let (_, before, after) = step.change_of::<Coordinator>()?;
    let (before, after) = (before.job.as_ref()?, after.job.as_ref()?);
    let mut tasks = [Phase::Map, Phase::Reduce].into_iter().flat_map(|phase| {
        before.tasks(phase).iter().map(move |(&number, &task)| (TaskId { phase, number }, task))
    });
    tasks.find_map(|(id, task)| {
        let goes_on = |run: &_| after.task(id).is_some_and(|task| task.runs().any(|other| other == *run));
        Some((id, task.runs().find(|run| !goes_on(run))?.worker))
    })
}

/// Returns a short headline for a violation of Fresh Reads. After another violation a read may return what
/// was never written, which is not stale.
pub(super) fn stale_read(
    now: &ClusterState<'_>,
    step: &Step<AnyNode>,
    violation: &Violation,
) -> Option<String> {
    if violation.property != Property::FreshReads || now.monitor.verdicts().violations().len() > 1 {
        return None;
    }
    let (client, _, after) = step.change_of::<kv::Clerk>()?;
    let read = after.history.last()?;
    let (client, get, value) = (now.name(client), op(&read.op), reply(&read.reply));
    Some(format!("A stale read: {client}'s “{get}” returned {value}, which was already out of date."))
}

fn verb(op: &Op) -> &'static str {
    match op {
        Op::Get { .. } => "get",
        Op::Put { .. } | Op::PutAt { .. } => "put",
        Op::Append { .. } => "append",
        Op::Cas { .. } => "compare-and-set",
        Op::Delete { .. } => "delete",
    }
}

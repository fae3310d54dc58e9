//! A section of every server's log. The entries of all servers are aligned by index.

use crate::kv::command::Command;
use crate::raft::server::{abbreviate, durable_state};
use crate::run::Run;
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::cluster::losses::last_kept_index;
use splitbrain::cluster::nodes::client::op;
use splitbrain::cluster::nodes::phrases::Names;
use splitbrain::cluster::nodes::server::members::short;
use splitbrain::cluster::nodes::{AnyNode, View};
use splitbrain::cluster::service::replicas::ApplyResult;
use splitbrain::cluster::{Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv;
use splitbrain::protocols::raft::{Content, HardState, Link, Log};
use splitbrain::sim::World;
use tsify::Tsify;

/// The largest number of entries of a log that are shown at once.
const MAX_ENTRIES: u64 = 1_000;

/// The section of one server's log. If the server is down, this is the log on its disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct LogRow {
    /// The server.
    pub server: NodeId,
    /// The index of the first entry that the log contains, or of the next entry if the log is empty. Earlier
    /// entries were replaced by a snapshot.
    pub first: u64,
    /// The index of its last entry.
    pub last_index: u64,
    /// The highest index that the server knows to be committed.
    pub commit_index: u64,
    /// The highest index that the server has applied.
    pub last_applied: u64,
    /// The highest index up to which the server's disk has the same log.
    pub durable_index: u64,
    /// The entries in this section.
    pub entries: Vec<Entry>,
    /// The entries that the log lost last; none if it has lost nothing, or has all of them again.
    pub lost: Option<LostEntries>,
}

/// Entries that a server's log no longer has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct LostEntries {
    /// The time at which the log lost them.
    pub at: Micros,
    /// The step in which it lost them.
    pub step: u64,
    /// The leader that replaced them with its own entries or its snapshot; none if the server crashed before they
    /// were on its disk.
    pub leader: Option<NodeId>,
    /// The lost entries of this section.
    pub entries: Vec<Entry>,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Entry {
    /// Its index.
    pub index: u64,
    /// Its term.
    pub term: u64,
    /// The command as users type it, for example `put x 1`.
    pub text: String,
    /// The command as data; null for an entry of given logs, which has only a term.
    pub command: Option<Command>,
    /// The client that sent the command.
    pub client: Option<NodeId>,
    /// The number of the command in its client's session.
    pub number: Option<u64>,
    /// The incarnation of that client, from 1.
    pub incarnation: Option<u64>,
    /// The key of the command, cut like the keys of a store.
    pub key: Option<String>,
    /// What applying the command did on this server; null if the server has not applied it.
    #[tsify(type = "\"executed\" | \"skipped\" | \"refused\" | null")]
    pub outcome: Option<ApplyResult>,
}

/// How much room the logs of a run have needed so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct LogExtent {
    /// The highest index that a log has had.
    pub longest: u64,
    /// Whether a server has a snapshot.
    pub has_snapshots: bool,
}

/// Returns how much room the logs of a run have needed so far.
pub(crate) fn extent(world: &World<AnyNode>, monitor: &Monitor) -> LogExtent {
    let (checker, ..) = monitor.checkers();
    let mut extent = LogExtent { longest: checker.highest_appended(), has_snapshots: false };
    // The checker has no record of the logs of a user's own Raft.
    for state in monitor.roster().servers().filter_map(|server| durable_state(world, server)) {
        extent.longest = extent.longest.max(state.log.last_index());
        extent.has_snapshots |= state.log.base_index() > 0;
    }
    extent
}

/// Returns the highest index that has been committed, whether or not a running server knows it.
pub(crate) fn highest_committed(world: &World<AnyNode>, monitor: &Monitor) -> u64 {
    let (checker, ..) = monitor.checkers();
    // The checker has not seen the commits of a user's own Raft, nor those before given logs.
    let known = monitor.roster().servers().filter_map(|server| match world.view(server) {
        Some(View::Server(view)) => Some(view.raft.commit_index),
        _ => None,
    });
    known.fold(checker.highest_committed(), u64::max)
}

/// Returns up to `count` entries of each server's log, starting with index `from`. `count` is limited to
/// `MAX_ENTRIES`.
pub(crate) fn logs(run: &Run, from: u64, count: u64) -> Vec<LogRow> {
    let (world, roster) = (run.timeline().world(), run.timeline().system().roster());
    // The section has the entries whose index is above `after` and at most `upto`.
    let after = from.saturating_sub(1);
    let upto = after.saturating_add(count.min(MAX_ENTRIES));
    let losses = run.timeline().system().losses();
    let replicas = run.timeline().system().replicas();
    let empty_log = Log::new();
    let config = run.timeline().config();
    // Builds one server's row: from its memory if it is up, otherwise from its disk. A guest is a user's own
    // Raft program. Only it can read what it has saved, so its whole log is shown as durable.
    let row = |server: NodeId| {
        let state = durable_state(world, server);
        let (disk, is_guest) =
            (state.map_or(&empty_log, |state| &state.log), state.is_some_and(HardState::is_saved_by_guest));
        let (log, commit_index, last_applied) = match world.view(server) {
            Some(View::Server(view)) => (&view.raft.log, view.raft.commit_index, view.last_applied),
            _ => (disk, 0, 0),
        };
        let outcome = |link: &Link<kv::Command>| {
            (link.index <= last_applied).then(|| replicas.result(server, link.index))
        };
        LogRow {
            server,
            first: log.base_index() + 1,
            last_index: log.last_index(),
            commit_index,
            last_applied,
            durable_index: if is_guest { log.last_index() } else { log.last_common_index(disk) },
            entries: log
                .range(after, upto)
                .into_iter()
                .map(|link| entry(link, outcome(link), config))
                .collect(),
            // `loss.log` is the whole log before its last loss. The entries that the log has now are left out
            // of it.
            lost: losses.of(server).and_then(|loss| {
                let last_kept = last_kept_index(&loss.log, log, run.timeline().system().applied_log());
                let lost_entries = loss.log.range(last_kept.max(after), upto);
                (!lost_entries.is_empty()).then(|| LostEntries {
                    at: loss.moment.at.0,
                    step: loss.moment.step,
                    leader: loss.leader,
                    entries: lost_entries.into_iter().map(|link| entry(link, None, config)).collect(),
                })
            }),
        }
    };
    roster.servers().map(row).collect()
}

/// Converts a log entry. `link` is the entry with its index.
pub(crate) fn entry(link: &Link<kv::Command>, outcome: Option<ApplyResult>, config: &Config) -> Entry {
    let name = |node| config.roster().name(node);
    let names = Names(&name);
    let named =
        |servers: &[NodeId]| -> Vec<String> { servers.iter().map(|&server| names.of(server)).collect() };
    let (text, command) = match &link.entry.content {
        Content::Command(request) => {
            let command = Command::from(&request.op);
            let text = if let Command::Opaque { value } = &command { value.clone() } else { op(&request.op) };
            (text, Some(command))
        }
        Content::Members(members) => {
            let voters = named(&members.voters);
            let next = members.next.as_deref().map(named);
            (short(members, names), Some(Command::Members { voters, next }))
        }
        Content::NoOp if config.no_op => ("no-op".into(), Some(Command::NoOp)),
        // This is an entry of given logs, which has only a term.
        Content::NoOp => (String::new(), None),
        other => (format!("{other:?}"), None),
    };

    let request = link.entry.command();
    Entry {
        index: link.index,
        term: link.entry.term.0,
        text,
        command,
        client: request.map(|request| request.session.client),
        number: request.map(|request| request.number),
        incarnation: request.map(|request| request.session.incarnation),
        key: request.map(|request| abbreviate(request.op.key().as_str())),
        outcome,
    }
}

//! The state machine of every server: its snapshot, some keys of its store, and its session table.

use crate::raft::server::{Session, abbreviate, durable_state, is_client_key, key_count, sessions};
use crate::run::Run;
use crate::run::moment::Micros;
use serde::{Deserialize, Serialize};
use splitbrain::cluster::Monitor;
use splitbrain::cluster::roster::server as running_server;
use splitbrain::cluster::service::replicas::ApplyResult;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Store, Text, state_machine};
use tsify::Tsify;

/// The largest number of keys of a store that are returned.
const MAX_KEYS: usize = 200;

/// The number of a server's last applied entries in which its recently written keys are looked for.
pub(crate) const MAX_RECENT_ENTRIES: u16 = 64;

/// Says which keys of each store are wanted.
#[derive(Clone, Debug, Default, Deserialize, Tsify)]
#[serde(deny_unknown_fields)]
pub struct MachineQuery {
    /// The number of keys, at most 200.
    pub keys: u32,
    /// A key that comes first, if the store has it.
    #[tsify(optional)]
    pub key: Option<String>,
    /// The text with which all other keys must begin.
    #[tsify(optional)]
    pub prefix: Option<String>,
    /// True to get long keys and values in full.
    #[serde(default)]
    #[tsify(optional)]
    pub whole: bool,
}

/// The state machine of a server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct StateMachine {
    /// The server.
    pub server: NodeId,
    /// True if the server is down. The state is then that of the snapshot on its disk, and empty if there is
    /// none.
    pub on_disk: bool,
    /// The index of the last entry that the state includes.
    pub applied: u64,
    /// The server's snapshot.
    pub snapshot: Option<ServerSnapshot>,
    /// The number of keys in the whole store.
    pub key_count: u64,
    /// The named key, then the recently written keys, newest first, then others in their order.
    pub keys: Vec<StoredKey>,
    /// True if further keys match.
    pub more: bool,
    /// The last command in the latest session of each client.
    pub sessions: Vec<Session>,
}

/// The snapshot of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ServerSnapshot {
    /// The index of the last entry that it replaces.
    pub index: u64,
    /// The term of that entry.
    pub term: u64,
    /// Its size.
    pub bytes: u64,
    /// The leader that sent it; null if the server took it itself.
    pub from: Option<NodeId>,
    /// The time at which the server took or installed it.
    pub at: Micros,
    /// The step in which it did.
    pub step: u64,
}

/// A key of a store. Long texts are cut and end in "…", unless the query has `whole`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct StoredKey {
    /// The key.
    pub key: String,
    /// Its value.
    pub value: String,
    /// Its version; 0 in a service without versions.
    pub version: u64,
    /// The index of the entry that wrote it last, if that is among the last 64.
    pub written: Option<u64>,
}

pub(crate) fn state_machines(run: &Run, query: &MachineQuery) -> Vec<StateMachine> {
    let (world, monitor) = (run.timeline().world(), run.timeline().system());
    let empty = state_machine::StateMachine::default();
    let machine = |server| {
        let view = running_server(world, server);
        let snapshot = match view {
            Some(view) => view.raft.snapshot.as_ref(),
            None => durable_state(world, server).and_then(|state| state.snapshot.as_ref()),
        };
        let record = snapshot.and_then(|snapshot| monitor.replicas().snapshot(server, snapshot.index));
        let (store, table, applied) = match (view, record) {
            (Some(view), _) => (&view.store, &view.sessions, view.last_applied),
            (None, Some(record)) => (&record.state().store, &record.state().sessions, record.snapshot.index),
            (None, None) => (&empty.store, &empty.sessions, 0),
        };
        let (keys, more) = keys(store, &recent_writes(monitor, server, applied), query);
        StateMachine {
            server,
            on_disk: view.is_none(),
            applied,
            snapshot: record.map(|record| ServerSnapshot {
                index: record.snapshot.index,
                term: record.snapshot.term.0,
                bytes: record.snapshot.data.len(),
                from: record.from,
                at: record.moment.at.0,
                step: record.moment.step,
            }),
            key_count: key_count(store),
            keys,
            more,
            sessions: sessions(table),
        }
    };
    monitor.roster().servers().map(machine).collect()
}

/// Returns the keys that the last entries up to `applied` wrote, with their indexes, newest first. They are
/// read from the longest applied log, so that a snapshot does not change which keys are shown.
fn recent_writes(monitor: &Monitor, server: NodeId, applied: u64) -> Vec<(&Text, u64)> {
    let recent = (1..=applied).rev().take(MAX_RECENT_ENTRIES.into());
    let executed = recent.filter(|&index| monitor.replicas().result(server, index) == ApplyResult::Executed);
    let commands = executed.filter_map(|index| Some((&monitor.applied_entry(index)?.command()?.op, index)));
    commands.filter(|(op, _)| !op.is_read()).map(|(op, index)| (op.key(), index)).collect()
}

/// Returns the keys that `query` asks for, and true if further ones match.
fn keys(store: &Store, recent: &[(&Text, u64)], query: &MachineQuery) -> (Vec<StoredKey>, bool) {
    let named = query.key.as_deref().map(Text::from);
    let prefix = Text::from(query.prefix.as_deref().unwrap_or_default());
    let written = recent.iter().map(|&(key, _)| key).filter(|key| key.as_str().starts_with(prefix.as_str()));
    let text: fn(&str) -> String = if query.whole { str::to_owned } else { abbreviate };
    let mut chosen: Vec<&Text> = Vec::new();
    let mut keys = Vec::new();
    for key in named.iter().chain(written).chain(store.with_prefix(&prefix).map(|(key, _)| key)) {
        let Some(value) = store.get(key).filter(|_| is_client_key(key) && !chosen.contains(&key)) else {
            continue;
        };
        if keys.len() == MAX_KEYS.min(query.keys as usize) {
            return (keys, true);
        }
        chosen.push(key);
        keys.push(StoredKey {
            key: text(key.as_str()),
            value: text(value.as_str()),
            version: store.version(key),
            written: recent.iter().find(|(written, _)| *written == key).map(|&(_, index)| index),
        });
    }
    (keys, false)
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::base::time::Time;
    use splitbrain::cluster::{Act, Config};
    use splitbrain::sim::Fault;

    const SERVER: NodeId = NodeId(0);

    fn put(run: &mut Run, keys: &[&str]) {
        for &key in keys {
            run.act(Act::Put { client: NodeId(1), key: key.into(), value: "1".into() }).unwrap();
        }
        run.run_until(Time(run.now().at + 2_000_000), || true).unwrap();
    }

    fn keys(run: &Run, keys: u32, key: Option<&str>, prefix: Option<&str>) -> (Vec<String>, bool) {
        let query =
            MachineQuery { keys, key: key.map(String::from), prefix: prefix.map(String::from), whole: false };
        let machine = state_machines(run, &query).remove(0);
        (machine.keys.into_iter().map(|stored| stored.key).collect(), machine.more)
    }

    #[test]
    fn a_command_by_hand_is_no_key() {
        let mut run = Run::open(Config { servers: 1, clients: 1, workers: 0, ..Config::default() }).unwrap();
        put(&mut run, &["x"]);
        run.act(Fault::ByHand { on: true }.into()).unwrap();
        run.act(Act::Start { node: SERVER, command: "a".into() }).unwrap();

        let machine = state_machines(&run, &MachineQuery::default()).remove(0);
        assert_eq!((machine.applied, machine.key_count), (2, 1));
        assert_eq!(keys(&run, 5, Some(""), None), (vec!["x".into()], false));
        let server = crate::frame::frame(&run, None).nodes.remove(0).server.unwrap();
        assert_eq!((server.store_size, server.store.len()), (1, 1));
    }

    #[test]
    fn the_named_key_and_the_latest_come_first_and_a_crashed_server_shows_its_snapshot() {
        let mut run = Run::open(Config { servers: 1, clients: 1, workers: 0, ..Config::default() }).unwrap();
        put(&mut run, &["ab", "b", "aa", "c"]);
        run.act(Act::TakeSnapshot { node: SERVER }).unwrap();
        put(&mut run, &["d"]);
        assert_eq!(keys(&run, 3, Some("b"), None), (["b", "d", "c"].map(String::from).into(), true));
        assert_eq!(keys(&run, 2, Some("none"), Some("a")), (["aa", "ab"].map(String::from).into(), false));
        let server = crate::frame::frame(&run, None).nodes.remove(0).server.unwrap();
        assert_eq!(server.sessions[0].reply.as_deref(), Some("ok"));
        let latest = crate::kv::operations::operations(&run, 1).remove(0);
        assert_eq!(latest.returned.unwrap().reply, "ok");
        run.act(Fault::Crash { node: SERVER }.into()).unwrap();
        let machine = state_machines(&run, &MachineQuery::default()).remove(0);
        assert_eq!((machine.on_disk, machine.applied, machine.key_count), (true, 4, 4));
        assert_eq!((machine.sessions[0].number, machine.snapshot.map(|one| one.from)), (4, Some(None)));
        assert_eq!(machine.sessions[0].reply.as_deref(), Some("ok"));
        let marks = crate::run::marks::marks(&run, 0);
        assert_eq!(marks.iter().find(|mark| mark.kind == "snapshot").unwrap().action, Some("take-snapshot"));
    }
}

//! Estimates the memory that a checkpoint of a cluster keeps alive.
//!
//! Checkpoints share whatever has not changed between them. So a log that only grows costs nothing, however
//! long it is, and a checkpoint pays only for what the run has since replaced. The sizes are round figures
//! for WebAssembly. They decide which checkpoints stay, and never affect a step.
//!
//! Only the servers and clients of the key/value service are looked into. Other nodes have a flat size.

use crate::cluster::nodes::{AnyNode, View};
use crate::protocols::kv::{ClerkView, ServerView};
use crate::sim::World;

/// A node with its timers, links and view.
const NODE_BYTES: u64 = 2_000;

/// A message in flight, with its event.
const MESSAGE_BYTES: u64 = 200;

/// A write that is not durable yet, with its event and the messages that wait for it.
const WRITE_BYTES: u64 = 500;

/// A log entry, a key or a session. Their texts are not counted, because the puts of a load share them.
const ENTRY_BYTES: u64 = 120;

/// One server's share of what the checkers keep for an applied entry, until they forget it.
const CHECKED_BYTES: u64 = 60;

/// The usual number of entries in snapshots that the checkers have not forgotten yet.
const UNFORGOTTEN_ENTRIES: u64 = 600;

/// An open request: its stream in the client, and the writes and replies that wait for it in the servers.
const REQUEST_BYTES: u64 = 1_400;

/// An operation in the records of a client, and the number of operations that these keep.
const OPERATION_BYTES: u64 = 200;
const MAX_OPERATIONS: u64 = 2_048;

/// Estimates the bytes that a checkpoint of `world` keeps alive and a checkpoint of `later` does not.
pub(super) fn unshared_bytes(world: &World<AnyNode>, later: &World<AnyNode>) -> u64 {
    let mut bytes = u64::from(world.len()) * NODE_BYTES + world.flights().count() as u64 * MESSAGE_BYTES;
    for node in world.ids() {
        bytes += world.disk(node).map_or(0, |disk| disk.pending.len() as u64) * WRITE_BYTES;
        bytes += match (world.view(node), later.view(node)) {
            (Some(View::Server(server)), Some(View::Server(later))) => server_bytes(server, later),
            (Some(View::Client(client)), Some(View::Client(later))) => client_bytes(client, later),
            _ => 0,
        };
    }
    bytes
}

fn server_bytes(server: &ServerView, later: &ServerView) -> u64 {
    // Each command replaces at most one key and one session.
    let commands = later.last_applied.abs_diff(server.last_applied);
    let replaced = commands.min(server.store.len()) + commands.min(server.sessions.len());
    let log = &server.raft.log;
    if log.base_index() == later.raft.log.base_index() {
        return replaced * ENTRY_BYTES;
    }

    // A newer snapshot has replaced both the log and its snapshot.
    let entries = log.last_index() - log.base_index();
    let snapshot_bytes = server.raft.snapshot.as_ref().map_or(0, |snapshot| snapshot.data.len());
    let checked = commands.min(entries + UNFORGOTTEN_ENTRIES);
    (replaced + entries) * ENTRY_BYTES + checked * CHECKED_BYTES + snapshot_bytes
}

fn client_bytes(client: &ClerkView, later: &ClerkView) -> u64 {
    match client.open_requests() {
        0 => later.next_number.abs_diff(client.next_number).min(MAX_OPERATIONS) * OPERATION_BYTES,
        // Only a sample of a concurrent load is recorded.
        requests => u64::from(requests) * REQUEST_BYTES,
    }
}

#[cfg(test)]
mod tests {
    use crate::base::time::Time;
    use crate::cluster::{Act, Config, Monitor};
    use crate::node::NodeId;
    use crate::sim::timeline::{System, Timeline};

    /// Returns the estimate for a checkpoint of three servers that keep writing ten values of 10 KB.
    fn estimate(max_raft_state: Option<u64>) -> u64 {
        let config = Config { servers: 3, clients: 1, workers: 0, max_raft_state, ..Config::default() };
        let mut run = Timeline::<Monitor>::open(config).unwrap();
        let load = Act::Concurrent { client: NodeId(3), requests: 10, writes: 1_000, value_bytes: 10_000 };
        run.act(load).unwrap();
        let [world, later] = [2_000_000, 3_000_000].map(|at| {
            while run.step(Time(at)) {}
            run.world().clone()
        });
        Monitor::unshared_bytes(&world, &later)
    }

    #[test]
    fn a_checkpoint_pays_for_replaced_snapshots_but_not_for_a_log_that_only_grows() {
        assert!(estimate(None) < 50_000);
        assert!(estimate(Some(500_000)) > 300_000);
    }
}

//! The entries that logs have lost: those that a leader has replaced with its own or with its snapshot, and
//! those that were not on the disk when the server crashed.
//!
//! Only the last loss of each server is kept, as the log before it. Logs are shared, so that costs no copy.
//! The timeline keeps the losses with its checkpoints, so they are right after a seek and on every branch.

use crate::check::StepTime;
use crate::cluster::nodes::{AnyNode, View};
use crate::cluster::quorum::durable;
use crate::node::NodeId;
use crate::protocols::kv::Command;
use crate::protocols::raft::{Index, Log};
use crate::sim::{Cause, World};
use alloc::collections::BTreeMap;

/// The last loss of each server.
#[derive(Clone, Debug, Default)]
pub struct Losses(BTreeMap<NodeId, Loss>);

/// A step in which a log lost entries.
#[derive(Clone, Debug)]
pub struct Loss {
    /// The log before that step.
    pub log: Log<Command>,
    /// The step.
    pub moment: StepTime,
    /// The leader whose entries took their place; none if the server crashed.
    pub leader: Option<NodeId>,
}

impl Losses {
    /// Returns the last step in which this server's log lost entries; none if it has never lost any.
    pub fn of(&self, server: NodeId) -> Option<&Loss> {
        self.0.get(&server)
    }

    /// Records the loss if a log lost entries in the step just taken.
    /// Entries that a snapshot does not include are lost too. `applied` is the longest log that any server has
    /// applied.
    pub(crate) fn observe(&mut self, world: &World<AnyNode>, applied: &Log<Command>) {
        let step = world.last_step();
        let Some(change) = &step.change else { return };
        let (Some(View::Server(before)), after) = change.views() else { return };
        let log = &before.raft.log;
        let remaining = match after {
            Some(View::Server(after)) => &after.raft.log,
            // The server crashed, so only the log on its disk is left.
            _ => durable(world, change.node).log,
        };
        if last_kept_index(log, remaining, applied) < log.last_index() {
            let moment = StepTime { step: step.number, at: step.at };
            let leader = match step.cause {
                Cause::Arrival { from, .. } => Some(from),
                _ => None,
            };
            self.0.insert(change.node, Loss { log: log.clone(), moment, leader });
        }
    }
}

/// Returns the last index up to which `log` has the entries of `earlier`, or a snapshot that includes them.
///
/// A snapshot does not show its entries, so they are looked up in `applied`, the longest log that any server has
/// applied. Those that `applied` no longer has count as kept.
#[doc(hidden)]
pub fn last_kept_index(earlier: &Log<Command>, log: &Log<Command>, applied: &Log<Command>) -> Index {
    let base = log.base_index();
    let ends_in_snapshot = |other: &Log<Command>| other.chain_at(base) == Some(log.base_chain());
    if base <= earlier.base_index() || ends_in_snapshot(earlier) {
        return earlier.last_common_index(log);
    }

    // `earlier` does not have the last entry of the snapshot, and so none of the later ones either.
    let limit = earlier.last_index().min(base - 1);
    if ends_in_snapshot(applied) { limit.min(earlier.last_common_index(applied)) } else { limit }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::Time;
    use crate::cluster::roster::{leader, server};
    use crate::cluster::{Act, Config, Monitor};
    use crate::sim::Fault;
    use crate::sim::timeline::{Target, Timeline};

    /// Three servers whose leader is the only one that has the second of two entries. Returns the leader.
    fn ahead() -> (Timeline<Monitor>, NodeId) {
        let config = Config { servers: 3, clients: 1, workers: 0, seed: 5, ..Config::default() };
        let mut timeline = Timeline::open(config).unwrap();
        while timeline.step(Time(2_000_000)) {}
        let put = |key: &str| Act::Put { client: NodeId(3), key: key.into(), value: "1".into() };
        timeline.act(put("x")).unwrap();
        while timeline.step(Time(2_500_000)) {}
        timeline.act(put("y")).unwrap();
        let old = leader(timeline.world()).unwrap();
        while server(timeline.world(), old).unwrap().raft.log.last_index() < 2 {
            assert!(timeline.step(Time(3_000_000)));
        }
        (timeline, old)
    }

    #[test]
    fn an_entry_that_another_leader_replaced_is_known_with_that_leader_until_time_is_turned_back() {
        let (mut timeline, old) = ahead();
        timeline.act(Fault::Isolate { node: old }).unwrap();
        while timeline.step(Time(6_000_000)) {}
        let before = timeline.world().now();
        assert!(timeline.system().losses().of(old).is_none());
        timeline.act(Fault::Heal).unwrap();
        while timeline.step(Time(8_000_000)) {}
        let new = leader(timeline.world()).unwrap();
        let loss = timeline.system().losses().of(old).unwrap();
        assert_eq!((loss.leader, loss.log.last_index()), (Some(new), 2));
        assert!(timeline.system().losses().of(new).is_none());
        timeline.seek(Target { at: before, step: None }, &mut || true);
        assert!(timeline.system().losses().of(old).is_none());
    }

    #[test]
    fn a_crash_takes_the_entries_that_are_not_on_the_disk() {
        let (mut timeline, old) = ahead();
        timeline.act(Fault::Crash { node: old }).unwrap();
        let loss = timeline.system().losses().of(old).unwrap();
        assert_eq!((loss.leader, loss.log.last_index()), (None, 2));
        assert_eq!(durable(timeline.world(), old).log.last_index(), 1);
    }
}

//! Random tests with many seeds. The network loses, repeats and reorders messages, and servers crash. A
//! simple observer checks the safety properties of Figure 3 after each step; the simulator and its checkers
//! do this more thoroughly. In half of the runs the servers take snapshots. Some runs also use pre-votes,
//! quorum checks and leases.

use super::cluster::{Cluster, cluster, spares};
use super::*;
use crate::base::cases::scaled;
use crate::base::rng::KeyedRng;
use alloc::collections::BTreeMap;
use alloc::format;

/// An observer that checks the safety properties. It remembers what it has seen of all servers.
#[derive(Default)]
struct Observer {
    leaders: BTreeMap<Term, NodeId>,
    applied: BTreeMap<Index, Entry<u64>>,
    /// The highest commit index of any server so far.
    committed: Index,
    without_snapshots: bool,
    /// The value of `committed` at the time of each read request.
    asked: BTreeMap<u64, Index>,
    /// The number of reads that were allowed.
    read: u32,
}

impl Observer {
    fn look(&mut self, servers: &Cluster) {
        for server in &servers.servers {
            let view = server.raft.view();
            if server.leads() {
                let leader = *self.leaders.entry(view.current_term).or_insert(server.raft.config.id);
                assert_eq!(leader, server.raft.config.id, "two leaders in term {}", view.current_term);
            }
            self.committed = self.committed.max(view.commit_index);
            for output in server.handed_out() {
                match output {
                    Output::Read { read, index } => {
                        assert!(index >= self.asked[&read], "a stale read");
                        self.read += 1;
                    }
                    Output::Snapshot { index, data, .. } => {
                        assert_eq!(data.text(), format!("all up to {index}"), "another snapshot");
                    }
                    _ => {}
                }
            }
            for index in view.log.base_index() + 1..=view.last_applied {
                let entry = view.log.entry(index).expect("an applied entry is in the log");
                assert_eq!(
                    self.applied.entry(index).or_insert_with(|| entry.clone()),
                    entry,
                    "applied at {index}"
                );
            }
            assert!(view.last_applied <= view.commit_index && view.commit_index <= view.log.last_index());
            for other in &servers.servers {
                let other = &other.raft.persistent.log;
                let both = other.last_index().min(view.log.last_index());
                let terms = (other.term_at(both), view.log.term_at(both));
                if terms.0 == terms.1 && terms.0.is_some() {
                    assert_eq!(other.chain_at(both), view.log.chain_at(both), "logs differ before {both}");
                }
            }
        }
    }
}

/// Causes one random event in the cluster, drawn from `now`.
fn weather(servers: &mut Cluster, observer: &mut Observer, now: KeyedRng, n: u64) {
    let passed = u64::from(now.key(5).below(20));
    servers.servers.iter_mut().for_each(|server| _ = server.waits(passed));
    let someone = NodeId(now.key(1).below(servers.servers.len() as u32) as u16);
    match now.below(100) {
        0 => servers.times_out(someone),
        1..=7 => servers.heartbeat(someone),
        8..=17 => servers.propose(someone, n),
        18 => {
            observer.asked.insert(n, observer.committed);
            servers.give_input(someone, Input::Call { request: Request::Read { read: n }, key: 0 });
        }
        19 => match now.key(6).below(8) {
            0 => {
                let to = NodeId(now.key(7).below(servers.servers.len() as u32) as u16);
                servers.give_input(someone, Input::Call { request: Request::Transfer { to }, key: 0 });
            }
            1 => servers.give_input(someone, Input::Timer(Timer::Transfer)),
            2 => servers.give_input(someone, Input::Timer(Timer::Quorum)),
            _ if observer.without_snapshots => {}
            _ => {
                let index = servers.at(someone).host;
                let data = format!("all up to {index}").as_str().into();
                servers
                    .give_input(someone, Input::Call { request: Request::Snapshot { index, data }, key: 0 });
            }
        },
        20 => drop(servers.at(someone).crashes_and_restarts()),
        21 => servers.cut = if now.key(2).below(2) == 0 { Vec::new() } else { [someone].into() },
        _ if servers.flights.is_empty() => {}
        kind => {
            // Usually the oldest message is delivered, otherwise a random one, so that messages overtake each
            // other.
            let any = now.key(3).below(servers.flights.len() as u32) as usize;
            let which = if kind < 60 { 0 } else { any };
            let Some(flight) = servers.flights.remove(which) else { return };
            match now.key(4).below(10) {
                0 => {}
                1 => {
                    servers.flights.push_back(flight.clone());
                    servers.deliver(flight);
                }
                _ => servers.deliver(flight),
            }
        }
    }
}

#[test]
fn in_any_weather_there_is_one_leader_a_term_and_nobody_applies_anything_else() {
    let (mut applied, mut leaders, mut reads, mut installed) = (0, 0, 0, 0);
    for seed in 0..150 {
        let of = if seed % 3 == 0 { 5 } else { 3 };
        let mut servers = cluster(&[[].as_slice(); 5][..of]);
        let mut observer = Observer { without_snapshots: seed % 2 == 0, ..Observer::default() };
        let drawn = KeyedRng::new(seed).key(u64::MAX);
        for server in &mut servers.servers {
            server.told(|config| {
                config.pre_vote = drawn.key(1).below(4) == 0;
                config.check_quorum = drawn.key(2).below(4) == 0;
                config.lease_drift = (drawn.key(3).below(4) == 0).then_some(0);
                config.snapshot_chunk = (drawn.key(4).below(2) == 0).then_some(5);
            });
        }
        for n in 0..1_000 {
            weather(&mut servers, &mut observer, KeyedRng::new(seed).key(n), n);
            observer.look(&servers);
            let snapshots = |server: &Server| {
                server.handed_out().iter().filter(|output| matches!(output, Output::Snapshot { .. })).count()
            };
            installed += servers.servers.iter().map(snapshots).sum::<usize>();
            servers.servers.iter_mut().for_each(|server| server.did.clear());
        }
        reads += observer.read;
        applied += observer.applied.len();
        leaders += observer.leaders.len();
        // Once the faults stop, a leader is elected and all servers end up with its log.
        servers.cut.clear();
        for id in (0..of as u16).map(NodeId) {
            servers.heartbeat(id);
        }
        servers.settle();
        let leadership = (0..of as u16).map(NodeId).cycle().take(40).find(|&id| {
            servers.servers.iter_mut().for_each(|server| _ = server.waits(1_000));
            servers.times_out(id);
            servers.settle();
            servers.at(id).leads()
        });
        let leader = leadership.expect("somebody wins");
        servers.propose(leader, 9_999);
        for _ in 0..3 {
            servers.heartbeat(leader);
            servers.settle();
        }
        observer.look(&servers);
        let view = servers.at(leader).raft.view();
        for server in &servers.servers {
            assert_eq!(server.raft.persistent.log.chain(), view.log.chain());
            assert_eq!(server.committed(), view.log.last_index());
        }
    }
    assert!(
        applied > 150 * 10 && leaders > 150 * 2 && reads > 150 && installed > 5,
        "{applied} applied, {leaders} leaders, {reads} reads, {installed} installed: too calm to prove much"
    );
}

#[test]
fn in_any_weather_the_members_can_change() {
    let (mut changed, mut applied, mut leaders) = (0, 0, 0);
    let seeds = scaled(0..300);
    let runs = seeds.clone().count();
    for seed in seeds {
        let mut servers = spares(6, 3);
        let mut observer = Observer::default();
        for n in 0..1_500 {
            let now = KeyedRng::new(seed).key(n);
            if now.key(8).below(20) == 0 {
                let some = |id: &NodeId| now.key(9).key(u64::from(id.0)).below(2) == 0;
                let voters = (0..6).map(NodeId).filter(some).collect();
                let (someone, joint) = (NodeId(now.key(10).below(6) as u16), now.key(11).below(2) == 0);
                servers
                    .give_input(someone, Input::Call { request: Request::Change { voters, joint }, key: 0 });
            }
            weather(&mut servers, &mut observer, now, n);
            observer.look(&servers);
            let members = |server: &Server| {
                server.handed_out().iter().filter(|output| matches!(output, Output::Members { .. })).count()
            };
            changed += servers.servers.iter().map(members).sum::<usize>();
            servers.servers.iter_mut().for_each(|server| server.did.clear());
        }
        applied += observer.applied.len();
        leaders += observer.leaders.len();
    }
    assert!(
        changed > runs && applied > runs * 10 && leaders > runs * 2,
        "{changed} changes, {applied} applied, {leaders} leaders"
    );
}

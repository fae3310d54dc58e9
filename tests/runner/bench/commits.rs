//! Benchmark of Raft without a simulator: one command after the other, each message delivered at once and in
//! order, nothing batched.
//!
//! A round ends when every server has applied the command. Our leader reports its commit index with its next
//! message, so it gets a heartbeat at the end of each round. The crate `raft` sends a message for it by
//! itself.
//!
//! In the last row one of three servers is replaced by a new one, with an empty log, again and again.

use crate::measure::{Row, cpu_seconds};
use crate::median;
use splitbrain::base::time::Time;
use splitbrain::node::{Effect, FileOp, Files, Input, Node, NodeId};
use splitbrain::protocols::raft::{Config, HardState, Message, Output, Raft, Request, Timer};
use std::collections::VecDeque;

pub(crate) const COMMANDS: u64 = 100_000;
const SAMPLES: usize = 5;

/// How many commands are committed from one replacement of a server to the next.
pub(crate) const COMMANDS_PER_REPLACEMENT: u64 = COMMANDS / 20;

/// Servers whose messages arrive at once.
struct Cluster {
    servers: Vec<Raft<u64>>,
    /// The durable state of each server. A write takes no time.
    saved: Vec<HardState<u64>>,
    applied: Vec<u64>,
    flights: VecDeque<(NodeId, NodeId, Message<u64>)>,
    effects: Vec<Effect<Raft<u64>>>,
}

const LEADER: NodeId = NodeId(0);

impl Cluster {
    /// Creates a cluster of these servers, with some more that are no members.
    fn new(members: u16, spares: u16) -> Cluster {
        let ids: Vec<NodeId> = (0..members + spares).map(NodeId).collect();
        let mut cluster = Cluster {
            servers: ids.iter().map(|&id| boot(id, members)).collect(),
            saved: vec![HardState::default(); ids.len()],
            applied: vec![0; ids.len()],
            flights: VecDeque::new(),
            effects: Vec::new(),
        };
        ids.iter().for_each(|&id| cluster.handle(id, Input::Start));
        cluster.handle(LEADER, Input::Timer(Timer::Election));
        cluster.deliver();
        cluster
    }

    fn commit(&mut self, command: u64) {
        self.handle(LEADER, Input::Call { request: Request::Propose(command), key: 0 });
        self.deliver();
        self.handle(LEADER, Input::Timer(Timer::Heartbeat));
        self.deliver();
    }

    /// A server with an empty log takes the place of a member, while commands are committed.
    fn replace(&mut self, old: NodeId, new: NodeId, members: u16) {
        self.servers[new.index()] = boot(new, members);
        (self.saved[new.index()], self.applied[new.index()]) = (HardState::default(), 0);
        self.handle(new, Input::Start);
        let voters = (0..=members).map(NodeId).filter(|&id| id != old).collect();
        self.handle(LEADER, Input::Call { request: Request::Change { voters, joint: true }, key: 0 });
        self.deliver();
    }

    fn deliver(&mut self) {
        while let Some((from, to, body)) = self.flights.pop_front() {
            self.handle(to, Input::Message { from, body });
        }
    }

    fn handle(&mut self, id: NodeId, input: Input<Raft<u64>>) {
        self.servers[id.index()].handle(Time::ZERO, input, &mut self.effects);
        for effect in self.effects.drain(..) {
            match effect {
                Effect::Send { to, body } => self.flights.push_back((id, to, body)),
                Effect::Write(batch) => {
                    for op in batch {
                        if let FileOp::Put(_, state) = op {
                            self.saved[id.index()] = state;
                        }
                    }
                }
                Effect::Output(Output::Apply { .. }) => self.applied[id.index()] += 1,
                _ => {}
            }
        }
    }
}

fn boot(id: NodeId, members: u16) -> Raft<u64> {
    Raft::boot(&Config::new(id, (0..members).map(NodeId).collect()), &Files::<Raft<u64>>::new())
}

/// Returns the number of commands that a cluster commits in a CPU second while servers are replaced.
fn ours_while_replacing() -> f64 {
    median(SAMPLES, || {
        let mut cluster = Cluster::new(3, 1);
        let (seconds, ()) = cpu_seconds(|| {
            for command in 1..=COMMANDS {
                if command % COMMANDS_PER_REPLACEMENT == 0 {
                    let (old, new) =
                        if command / COMMANDS_PER_REPLACEMENT % 2 == 1 { (2, 3) } else { (3, 2) };
                    cluster.replace(NodeId(old), NodeId(new), 3);
                }
                cluster.commit(command);
            }
            // The last change ends.
            (1..=4).for_each(|more| cluster.commit(COMMANDS + more));
        });
        let last = cluster.saved[2].log.members().expect("they have changed");
        assert_eq!((&*last.voters, &last.next), (&[NodeId(0), NodeId(1), NodeId(2)][..], &None));
        assert_eq!(cluster.applied[..3], [COMMANDS + 4; 3], "the new server has everything");
        COMMANDS as f64 / seconds
    })
}

/// Returns the number of commands that all servers commit and apply in a CPU second.
fn ours(servers: u16) -> f64 {
    median(SAMPLES, || {
        let mut cluster = Cluster::new(servers, 0);
        let (seconds, ()) = cpu_seconds(|| (1..=COMMANDS).for_each(|command| cluster.commit(command)));
        assert!(cluster.applied.iter().all(|&applied| applied == COMMANDS), "a round leaves nothing behind");
        assert!(cluster.saved.iter().all(|saved| saved.log.last_index() == COMMANDS));
        COMMANDS as f64 / seconds
    })
}

#[cfg(feature = "comparisons")]
fn theirs(servers: u16, replacing: bool) -> Option<f64> {
    use crate::raft_rs::{commits, commits_while_replacing};
    Some(median(SAMPLES, || if replacing { commits_while_replacing() } else { commits(servers) }))
}

#[cfg(not(feature = "comparisons"))]
fn theirs(_: u16, _: bool) -> Option<f64> {
    None
}

pub(crate) fn rows() -> Vec<Row> {
    let row = |name, servers, replacing| {
        let row = Row::new(name, if replacing { ours_while_replacing() } else { ours(servers) }, "/s");
        match theirs(servers, replacing) {
            Some(theirs) => row.aim("theirs").peers(format!("the crate raft in this run {theirs:.0}")),
            None => row,
        }
    };
    vec![
        row("entries committed by 3 servers, one by one, no simulator", 3, false),
        row("entries committed by 5 servers, one by one, no simulator", 5, false),
        row("entries committed by 3 servers, one of which is replaced every 5,000 entries", 3, true),
    ]
}

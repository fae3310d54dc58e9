//! A small cluster whose servers exchange real messages. The test decides which messages are delivered.

use super::*;
use alloc::collections::VecDeque;

pub(super) struct Cluster {
    pub(super) servers: Vec<Server>,
    pub(super) flights: VecDeque<(NodeId, NodeId, Message<u64>)>,
    /// Servers that are cut off: messages to and from them are lost.
    pub(super) cut: Vec<NodeId>,
    pub(super) delivered: u32,
}

impl Cluster {
    pub(super) fn of(servers: Vec<Server>) -> Cluster {
        Cluster { servers, flights: VecDeque::new(), cut: Vec::new(), delivered: 0 }
    }

    pub(super) fn at(&mut self, id: NodeId) -> &mut Server {
        &mut self.servers[id.index()]
    }

    /// Gives one server an input and puts the messages that it sends on their way.
    pub(super) fn give_input(&mut self, id: NodeId, input: Input<Raft<u64>>) {
        self.at(id).input(input);
        let sent = self.at(id).sent();
        self.flights.extend(sent.into_iter().map(|(to, body)| (id, to, body)));
    }

    pub(super) fn times_out(&mut self, id: NodeId) {
        self.give_input(id, Input::Timer(Timer::Election));
    }

    pub(super) fn heartbeat(&mut self, id: NodeId) {
        self.give_input(id, Input::Timer(Timer::Heartbeat));
    }

    pub(super) fn propose(&mut self, id: NodeId, command: u64) {
        self.give_input(id, Input::Call { request: Request::Propose(command), key: 0 });
    }

    pub(super) fn deliver(&mut self, (from, to, body): (NodeId, NodeId, Message<u64>)) {
        if !self.cut.contains(&from) && !self.cut.contains(&to) {
            self.delivered += 1;
            self.give_input(to, Input::Message { from, body });
        }
    }

    /// Delivers all messages in order, including the answers, until none is left.
    pub(super) fn settle(&mut self) {
        for _ in 0..100_000 {
            let Some(flight) = self.flights.pop_front() else { return };
            self.deliver(flight);
        }
        panic!("the servers never stop talking");
    }

    pub(super) fn elect(&mut self, id: NodeId) {
        self.times_out(id);
        self.settle();
        assert!(self.at(id).leads(), "{id} did not win");
    }

    pub(super) fn log_terms(&mut self, id: NodeId) -> Vec<u64> {
        self.at(id).log_terms()
    }
}

/// Returns new servers of which only the first `members` are members.
pub(super) fn spares(of: u16, members: u16) -> Cluster {
    let server = |id| {
        let config = Config::new(id, (0..members).map(NodeId).collect());
        let disk = Files::<Raft<u64>>::new();
        let mut server =
            Server { raft: Raft::boot(&config, &disk), now: Time::ZERO, disk, host: 0, did: Vec::new() };
        server.input(Input::Start);
        server
    };
    Cluster::of((0..of).map(|id| server(NodeId(id))).collect())
}

/// Returns a cluster whose servers have logs with these terms. All servers start in the highest of these
/// terms.
pub(super) fn cluster(logs: &[&[u64]]) -> Cluster {
    let of = logs.len() as u16;
    let term = logs.iter().flat_map(|log| log.iter()).copied().max().unwrap_or(0);
    Cluster::of((0..).zip(logs).map(|(id, log)| follower(NodeId(id), of, saved(term, log))).collect())
}

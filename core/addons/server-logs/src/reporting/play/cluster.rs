//! Writes the actions of a story, and keeps track of the state in which they leave our servers.
//!
//! No timer runs out by itself, a message takes 10 ms and a write 1 ms. So it is known when each message is
//! on its way. After each method here, only the messages that it has held are still on their way.

use super::election::{Election, Server};
use std::collections::BTreeSet;

const SETTINGS: &str = "clients 0
latency 10 ms to 10 ms
disk 1 ms to 1 ms
election-timeout 59 s to 60 s
heartbeat 60 s
check-quorum on
";

/// The cluster of a story, and the story's text so far.
pub(super) struct Cluster {
    pub(super) text: String,
    servers: Vec<State>,
}

#[derive(Clone, Default)]
struct State {
    term: u64,
    is_down: bool,
    /// On a leader, the servers that have answered its heartbeats.
    followers: Option<BTreeSet<Server>>,
}

/// The messages of an election that wait until the story ends, each as its sender and its receiver.
#[derive(Default)]
pub(super) struct Held {
    pub(super) requests: Vec<(Server, Server)>,
    pub(super) votes: Vec<(Server, Server)>,
}

/// Returns a server's name in the story.
pub(super) fn name(server: Server) -> String {
    format!("S{}", server + 1)
}

impl Cluster {
    pub(super) fn new(title: &str, size: usize) -> Cluster {
        Cluster {
            text: format!("title {title}\nservers {size}\n{SETTINGS}"),
            servers: vec![State::default(); size],
        }
    }

    pub(super) fn size(&self) -> usize {
        self.servers.len()
    }

    pub(super) fn is_down(&self, server: Server) -> bool {
        self.servers[server].is_down
    }

    pub(super) fn term(&self, server: Server) -> u64 {
        self.servers[server].term
    }

    pub(super) fn write(&mut self, line: &str) {
        self.text.push_str(line);
        self.text.push('\n');
    }

    pub(super) fn crash(&mut self, servers: &[Server]) {
        for &server in servers {
            self.write(&format!("crash {}", name(server)));
            self.servers[server] = State { term: self.term(server), is_down: true, followers: None };
        }
        self.write("wait 20 ms");
    }

    /// Restarts servers. If the latest term has a leader, they hear from it.
    pub(super) fn restart(&mut self, servers: &[Server]) {
        for &server in servers {
            self.write(&format!("restart {}", name(server)));
            self.servers[server].is_down = false;
        }
        self.write("wait 10 ms");
        let latest = self.servers.iter().map(|state| state.term).max();
        if let Some(leader) =
            self.servers.iter().position(|state| state.followers.is_some() && Some(state.term) == latest)
        {
            self.write(&format!("fire {} heartbeat", name(leader)));
            self.await_heartbeats(leader);
        }
    }

    /// Plays an election in our `term`, which is higher than that of any server. All who vote in it must be
    /// running.
    pub(super) fn elect(&mut self, election: &Election, term: u64, held: &Held) {
        let candidates = election.candidates();
        for &candidate in &candidates {
            self.step_down(candidate);
            self.raise_term(candidate, term - 1);
        }
        for &candidate in &candidates {
            self.write(&format!("fire {} election", name(candidate)));
        }
        self.write("wait 5 ms");
        for &candidate in &candidates {
            self.route_requests(election, candidate, held);
        }
        self.write("wait 10 ms");
        for &candidate in &candidates {
            self.route_votes(election, candidate, held);
        }
        for &voter in election.votes.keys() {
            self.servers[voter] = State { term, ..State::default() };
        }
        match election.leader {
            Some(leader) => {
                self.write(&format!("until {0} leads and term of {0} is {term} within 20 ms", name(leader)));
                self.await_heartbeats(leader);
            }
            None => self.write("wait 20 ms"),
        }
    }

    /// Lets only those requests of a candidate arrive that are answered with a vote.
    fn route_requests(&mut self, election: &Election, candidate: Server, held: &Held) {
        for server in self.running_beside(candidate) {
            if election.votes.get(&server) != Some(&candidate) {
                let action = if held.requests.contains(&(candidate, server)) { "hold" } else { "drop" };
                self.write(&format!(
                    "{action} the last vote request from {} to {}",
                    name(candidate),
                    name(server)
                ));
            }
        }
    }

    /// Lets the votes for a candidate arrive, unless they would elect a server that the log does not name as
    /// the leader.
    fn route_votes(&mut self, election: &Election, candidate: Server, held: &Held) {
        let must_not_win =
            election.leader != Some(candidate) && election.has_majority(candidate, self.size());
        for voter in election.voters(candidate) {
            let action = if held.votes.contains(&(voter, candidate)) {
                Some("hold")
            } else {
                must_not_win.then_some("drop")
            };
            if let Some(action) = action {
                self.write(&format!("{action} the last vote from {} to {}", name(voter), name(candidate)));
            }
        }
    }

    /// Waits until all running servers have answered the heartbeats that `leader` has just sent.
    fn await_heartbeats(&mut self, leader: Server) {
        self.write("wait 30 ms");
        let (term, followers) = (self.term(leader), self.running_beside(leader));
        for &follower in &followers {
            self.servers[follower] = State { term, ..State::default() };
        }
        self.servers[leader].followers.get_or_insert_default().extend(followers);
    }

    /// Makes a leader step down, because it has no election timer. It does so when no majority has answered
    /// since it last looked.
    fn step_down(&mut self, server: Server) {
        let Some(followers) = self.servers[server].followers.take() else { return };
        let has_majority = followers.len() + 1 > self.size() / 2;
        for _ in 0..=usize::from(has_majority) {
            self.write(&format!("fire {} quorum", name(server)));
        }
    }

    /// Brings a server to `term` by elections of which no other server hears.
    fn raise_term(&mut self, server: Server, term: u64) {
        let (missing, server) = (term - self.term(server), name(server));
        if missing > 0 {
            self.write(&format!("cut {server} -> others"));
            (0..missing).for_each(|_| self.write(&format!("fire {server} election")));
            self.write(&format!("wait {} ms\nopen {server} -> others", missing + 12));
        }
    }

    fn running_beside(&self, server: Server) -> Vec<Server> {
        (0..self.size()).filter(|&other| other != server && !self.is_down(other)).collect()
    }
}

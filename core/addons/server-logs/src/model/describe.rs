//! A fact in a plain sentence.

use super::fact::{Detail, Fact, Kind, Message, Part, Role};

impl Part {
    /// Returns the name of a server.
    pub fn server(&self, index: u32) -> &str {
        &self.servers[index as usize]
    }

    pub(crate) fn fact(&self, index: u32) -> &Fact {
        &self.facts[index as usize]
    }

    /// Returns the microseconds from one fact to another, or 0 if that one is earlier.
    pub(crate) fn between(&self, from: u32, to: u32) -> u64 {
        self.fact(to).at.saturating_sub(self.fact(from).at)
    }

    /// Returns the name of the other server in a fact.
    pub(crate) fn peer(&self, fact: &Fact) -> Option<&str> {
        let unknown_peer = fact.unknown_peer.map(|index| self.unknown_peers[usize::from(index)].as_str());
        fact.other.map(|other| self.server(other)).or(unknown_peer)
    }

    /// Describes a fact in one sentence. Returns an empty text if there is no such fact.
    pub fn describe(&self, fact: usize) -> String {
        let Some(fact) = self.facts.get(fact) else { return String::new() };
        let other = if fact.other == Some(fact.server) { Some("itself") } else { self.peer(fact) };
        // A pre-vote can be for a term that never comes.
        let term =
            if matches!(fact.kind, Kind::Probes | Kind::ProbeFails) { String::new() } else { in_term(fact) };
        format!("{} {}{term}.", self.server(fact.server), fact.action(other))
    }

    /// Returns the most frequent of the errors that some lines about unreachable peers name.
    pub(crate) fn connection_error(&self, facts: &[u32]) -> Option<&'static str> {
        let errors = [
            (Detail::TimedOut, "timed out"),
            (Detail::NoRoute, "no route to host"),
            (Detail::Refused, "connection refused"),
            (Detail::Dns, "DNS lookup failed"),
            (Detail::Certificate, "certificate error"),
        ];
        let lines = |detail| facts.iter().filter(|&&index| self.fact(index).detail == Some(detail)).count();
        let counted = errors.into_iter().map(|(detail, words)| (lines(detail), words));
        counted.filter(|&(lines, _)| lines > 0).max_by_key(|&(lines, _)| lines).map(|(_, words)| words)
    }
}

impl Fact {
    /// Returns what the writer did, such as `voted for s2`.
    pub(crate) fn action(&self, other: Option<&str>) -> String {
        let (other_name, message) = (other.unwrap_or("a server"), message(self));
        match self.kind {
            Kind::Starts => "started".into(),
            Kind::Stops => "stopped".into(),
            Kind::Follows => other.map_or("became a follower".into(), |leader| format!("followed {leader}")),
            Kind::Stands => "stood for election".into(),
            Kind::Leads => "became leader".into(),
            Kind::Votes => format!("voted for {other_name}"),
            Kind::Counts if self.other == Some(self.server) => "counted its own vote".into(),
            Kind::Counts => format!("counted the vote of {other_name}"),
            Kind::Sends => format!("sent {message} to {other_name}"),
            Kind::Receives => format!("received {message} from {other_name}"),
            Kind::Commits => self.commit.get().map_or("had committed nothing".into(), |commit| {
                format!("had committed up to index {commit}")
            }),
            Kind::Applies => self
                .index
                .get()
                .map_or("applied an entry".into(), |index| format!("applied the entry at index {index}")),
            Kind::Probes => "asked for pre-votes".into(),
            Kind::Refuses => format!("refused {other_name} its vote"),
            Kind::LosesQuorum => "gave up leading for lack of a quorum".into(),
            Kind::TimesOut => "heard from no leader in time".into(),
            Kind::NoLeader => "knew no leader".into(),
            Kind::SlowDisk => "warned of a slow disk".into(),
            Kind::Overloaded => "warned of late heartbeats or slow processing".into(),
            Kind::Unreachable => format!("could not reach {other_name}"),
            Kind::Transfers => other.map_or("logged a leadership transfer".into(), |target| {
                format!("began a leadership transfer to {target}")
            }),
            Kind::Stopping => "was shutting down".into(),
            Kind::Leaves => "left the cluster".into(),
            Kind::ProbeFails => "got too few pre-votes".into(),
            Kind::Recovers => "was recovered with a forced membership".into(),
            Kind::Restores => "was restored from a backup".into(),
            Kind::WrongCluster => "logged a cluster id mismatch".into(),
            Kind::State => match self.role {
                Some(Role::Leader) => "was the leader".into(),
                Some(Role::Candidate) => "was a candidate".into(),
                Some(Role::Follower) => "was a follower".into(),
                None => "was up".into(),
            },
        }
    }
}

fn message(fact: &Fact) -> String {
    let name = Message::LABELS[fact.message.unwrap_or(Message::Other) as usize].0;
    let article = if name.starts_with('a') {
        "an "
    } else if fact.message == Some(Message::Append) {
        ""
    } else {
        "a "
    };
    let term = fact
        .message_term
        .get()
        .filter(|&term| Some(term) != fact.term)
        .map(|term| format!(" of term {term}"));
    format!("{article}{name}{}", term.unwrap_or_default())
}

pub(crate) fn in_term(fact: &Fact) -> String {
    match fact.term {
        Some(term) if fact.inferred => format!(", probably in term {term} (the line does not say)"),
        Some(term) => format!(" in term {term}"),
        None => String::new(),
    }
}

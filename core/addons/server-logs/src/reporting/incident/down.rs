//! The servers that are down when the logs end. A killed server logs nothing, so the evidence is in the logs of its peers.

use super::SECOND;
use super::timeline::Timeline;
use crate::model::fact::Kind;
use crate::model::prose::list;

#[derive(Default)]
pub(super) struct Down {
    pub(super) servers: Vec<u32>,
    /// The lines about their shutdowns, and those in which others cannot reach them.
    pub(super) facts: Vec<u32>,
}

impl Down {
    /// Finds the servers that have stopped, and those whose log ends before the fact `noticed` and that a peer cannot reach afterwards.
    /// `running` are known to be up.
    pub(super) fn of(timeline: &Timeline, noticed: u32, running: &[u32]) -> Down {
        let (part, mut down) = (timeline.part, Down::default());
        for &server in timeline.writers.iter().filter(|server| part.has_clock && !running.contains(server)) {
            let known = down.facts.len();
            let last = timeline
                .own(server, 0..u32::MAX)
                .iter()
                .rfind(|&&index| !part.fact(index).kind.is_circumstance());
            if let Some(&stop) = last.filter(|&&last| part.fact(last).kind == Kind::Stops) {
                down.facts.push(stop);
            } else if let Some(end) =
                timeline.end_of_log(server).filter(|&end| end <= part.fact(noticed).at + SECOND)
            {
                let later =
                    part.facts.partition_point(|fact| fact.at + SECOND < end) as u32..part.facts.len() as u32;
                down.facts.extend(later.filter(|&index| {
                    let fact = part.fact(index);
                    // NATS does not name the peer, and an address is not always matched with its server.
                    fact.kind == Kind::Unreachable
                        && running.contains(&fact.server)
                        && fact.other.is_none_or(|peer| peer == server)
                }));
            }
            down.servers.extend((down.facts.len() > known).then_some(server));
        }
        down.facts.sort_unstable();
        down
    }

    /// Returns true if the other servers are too few to elect a leader.
    pub(super) fn prevents_quorum(&self, timeline: &Timeline) -> bool {
        timeline.size() - self.servers.len() < timeline.majority()
    }

    pub(super) fn describe(&self, timeline: &Timeline) -> String {
        let part = timeline.part;
        let state = if self.facts.iter().all(|&index| part.fact(index).kind == Kind::Stops) {
            "were shut down".into()
        } else {
            let error = part.connection_error(&self.facts).map(|error| format!(" ({error})"));
            format!("have stopped logging and cannot be reached{}", error.unwrap_or_default())
        };
        let names = list(self.servers.iter().map(|&server| part.server(server)));
        format!("{names}, {} of {} servers, {state}", self.servers.len(), timeline.size())
    }
}

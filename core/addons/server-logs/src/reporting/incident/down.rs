//! The servers that are down when the logs end. A killed server logs nothing, so the evidence is in the logs
//! of its peers.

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
    /// Finds the servers that have stopped, and those whose log ends before the fact `noticed` and that a
    /// peer cannot reach afterwards. The servers in `running` are known to be up.
    pub(super) fn of(timeline: &Timeline, noticed: u32, running: &[u32]) -> Down {
        let mut down = Down::default();
        if !timeline.part.has_clock {
            return down;
        }
        for &server in timeline.voters.named.iter().filter(|server| !running.contains(server)) {
            let evidence = match final_shutdown(timeline, server) {
                Some(shutdown) => vec![shutdown],
                None => failures_to_reach(timeline, server, noticed, running),
            };
            if !evidence.is_empty() {
                down.servers.push(server);
                down.facts.extend(evidence);
            }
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
        let (were, have) = if self.servers.len() == 1 { ("was", "has") } else { ("were", "have") };
        let state = if self.facts.iter().all(|&index| part.fact(index).kind == Kind::Stops) {
            format!("{were} shut down")
        } else {
            let error = part.connection_error(&self.facts).map(|error| format!(" ({error})"));
            format!("{have} stopped logging and cannot be reached{}", error.unwrap_or_default())
        };
        let names = list(self.servers.iter().map(|&server| part.server(server)));
        format!("{names}, {} of {} servers, {state}", self.servers.len(), timeline.size())
    }
}

/// Returns the fact in which a server stops, if that is the last thing that it does.
fn final_shutdown(timeline: &Timeline, server: u32) -> Option<u32> {
    let part = timeline.part;
    let written = timeline.facts_of(server, 0..u32::MAX);
    let &last = written.iter().rfind(|&&index| !part.fact(index).kind.is_diagnostic())?;
    (part.fact(last).kind == Kind::Stops).then_some(last)
}

/// Returns the facts in which a running peer cannot reach a server after that server's log has ended. There
/// are none if the log goes on after the fact `noticed`. Both comparisons allow for one second.
fn failures_to_reach(timeline: &Timeline, server: u32, noticed: u32, running: &[u32]) -> Vec<u32> {
    let part = timeline.part;
    let Some(end_of_log) = timeline.end_of_log(server) else { return Vec::new() };
    if end_of_log > part.fact(noticed).at + SECOND {
        return Vec::new();
    }

    let is_failure_to_reach = |&index: &u32| {
        let fact = part.fact(index);
        // NATS does not name the peer, and an address is not always matched with its server.
        let may_be_about_server = fact.other.is_none_or(|peer| peer == server);
        fact.kind == Kind::Unreachable && running.contains(&fact.server) && may_be_about_server
    };
    let first_later = part.facts.partition_point(|fact| fact.at + SECOND < end_of_log);
    (first_later as u32..part.facts.len() as u32).filter(is_failure_to_reach).collect()
}

//! Which servers count towards a majority. What the lines say outranks the default, which is that all vote.

use super::leader_evidence::{leader_in, wins_alone};
use crate::model::fact::{Detail, Kind, Part};

/// The minimum size of a fault-tolerant cluster. It is assumed because an excerpt may name no peer.
const DEFAULT_CLUSTER_SIZE: usize = 3;

pub(super) struct Voters {
    /// For each server, the time from which it votes, if it ever does.
    since: Vec<Option<u64>>,
    /// The servers of the part that vote at some time.
    pub(super) named: Vec<u32>,
    /// The number of voters that the cluster is taken to have.
    pub(super) count: usize,
}

impl Voters {
    pub(super) fn of(part: &Part) -> Voters {
        let servers = 0..part.servers.len() as u32;
        // Only the leader logs a promotion. If a non-voter leads, such lines are missing.
        let is_outdated = part.facts.iter().any(|fact| {
            let promotion = leader_in(fact).and_then(|leader| part.non_voters.get(&leader));
            promotion.is_some_and(|promotion| promotion.is_none_or(|at| fact.at < at))
        });
        let promotion = |server| part.non_voters.get(&server).copied().filter(|_| !is_outdated);
        let listed = |server| promotion(server).unwrap_or(Some(0));
        let mut since: Vec<Option<u64>> = servers.clone().map(listed).collect();
        let mut has_campaigned = vec![false; since.len()];
        for fact in &part.facts {
            let server = fact.server as usize;
            // A server that has not received the list yet campaigns although it is a non-voter.
            if promotion(fact.server).is_none() {
                has_campaigned[server] |= matches!(fact.kind, Kind::Stands | Kind::Probes);
                if has_campaigned[server] {
                    since[server].get_or_insert(fact.at);
                } else if fact.detail == Some(Detail::NotVoter) {
                    since[server] = None;
                }
            }
            if let Some(leader) = leader_in(fact) {
                since[leader as usize].get_or_insert(fact.at);
            }
        }

        let named: Vec<u32> = servers.filter(|&server| since[server as usize].is_some()).collect();
        let count = match part.listed_voters.or_else(|| has_one_voter(part).then_some(1)) {
            Some(listed) if !is_outdated && named.len() + part.unknown_peers.len() <= listed => listed,
            // If the lines name more servers than the list, it may be out of date.
            listed => named.len().max(listed.unwrap_or(0)).max(DEFAULT_CLUSTER_SIZE),
        };
        Voters { since, named, count }
    }

    pub(super) fn includes(&self, server: u32, at: u64) -> bool {
        self.since[server as usize].is_some_and(|since| since <= at)
    }
}

/// Returns true if each election is won with one vote, and no line shows that the cluster has grown since.
fn has_one_voter(part: &Part) -> bool {
    let count = |kind| part.facts.iter().filter(|fact| fact.kind == kind).count();
    let lone_wins = part.facts.iter().filter(|fact| wins_alone(part, fact)).count();
    let elections = count(Kind::Leads).max(count(Kind::Stands));
    let has_peers =
        [Kind::LosesQuorum, Kind::ProbeFails, Kind::Unreachable].into_iter().any(|kind| count(kind) > 0);
    lone_wins > 0 && lone_wins >= elections && !has_peers
}

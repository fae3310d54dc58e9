//! The situation of a cluster: how its servers differ from each other, such as who leads, who is behind and
//! whose entries conflict.

use super::focus::Focus;
use crate::base::fingerprint::Fingerprint;
use crate::cluster::roster::server;
use crate::cluster::{AnyNode, Config};
use crate::protocols::raft::Role;
use crate::protocols::raft::log::Term;
use crate::sim::{LinkState, World};
use alloc::vec::Vec;

/// Returns a hash of how the servers' Raft states differ. It ignores the order of the servers, and uses only
/// the ranks of terms. The search treats moments with the same hash as alike, and keeps only one run for
/// them. Each `focus` adds details of its own.
pub(super) fn situation(world: &World<AnyNode>, config: &Config, focus: &[Focus]) -> u64 {
    let rafts: Vec<_> =
        config.roster().servers().map(|node| Some((node, &server(world, node)?.raft))).collect();
    // Returns the Raft states of the servers that are not down.
    let running = || rafts.iter().flatten().map(|(_, raft)| raft);
    let lowest_commit = running().map(|raft| raft.commit_index).min().unwrap_or(0);
    // Returns the indexes after a log's snapshot, which ends at `base`, that are not yet committed on all
    // running servers.
    let uncommitted = |base| lowest_commit.max(base) + 1..;
    let mut options: Vec<Term> = running()
        .flat_map(|raft| {
            let entries = uncommitted(raft.log.base_index()).map_while(|index| raft.log.term_at(index));
            entries.chain([raft.log.last_term(), raft.current_term])
        })
        .collect();
    options.sort_unstable();
    options.dedup();
    // Returns a term's position among all terms that occur, so that their actual numbers do not matter.
    let rank = |term| options.binary_search(&term).unwrap_or(0) as u64;
    let mut server_hashes: Vec<u64> = (rafts.iter())
        .map(|server| {
            let mut hash = Fingerprint::default();
            let Some((server, raft)) = server else { return 0 };
            let role = match raft.role {
                Role::Follower => 0,
                Role::Candidate { .. } => 1,
                Role::Leader { .. } => 2,
            };
            let others = config.roster().servers().filter(|other| other != server);
            // An open gate means that the link from `other` is neither cut nor holding messages.
            let reachable_peers =
                others.filter(|&other| world.link_state(other, *server) == LinkState::Open).count();
            let hears_majority = 2 * reachable_peers + 1 >= usize::from(config.servers);
            // The lead is capped at 2, and only three uncommitted entries count below, so that the number of
            // situations stays small.
            let commit_lead = (raft.commit_index - lowest_commit).min(2);
            let has_newer_snapshot = raft.log.base_index() > lowest_commit;
            hash.word(role);
            hash.word(u64::from(hears_majority));
            hash.word(commit_lead);
            hash.word(u64::from(has_newer_snapshot));
            let entries =
                uncommitted(raft.log.base_index()).map_while(|index| raft.log.term_at(index)).take(3);
            entries.for_each(|term| hash.word(rank(term)));
            hash.word(rank(raft.log.last_term()));
            hash.word(u64::from(raft.lease.is_some_and(|until| until > world.now())));
            focus.iter().for_each(|focus| hash.word(focus.details(world, config, *server, raft)));
            hash.value()
        })
        .collect();
    // It does not matter which server is which.
    server_hashes.sort_unstable();
    let mut all = Fingerprint::default();
    server_hashes.into_iter().for_each(|hash| all.word(hash));
    all.value()
}

//! The work of the loaded ending: a load that the network can carry, and a server that joins under it.

use super::faults::large_value;
use splitbrain::base::time::Span;
use splitbrain::cluster::quorum::Quorum;
use splitbrain::cluster::roster::{leader, server};
use splitbrain::cluster::{Act, Config};
use splitbrain::describe::headline;
use splitbrain::node::NodeId;
use splitbrain::protocols::raft::{Index, Term};
use splitbrain::swarm::play::Play;

/// The bytes that a small entry needs on its way to one follower, with headers.
const ENTRY_BYTES: u64 = 200;

/// A new server has to catch up with what the load has added meanwhile. That counts as progress this many times.
const MAX_ROUNDS: u32 = 10;

/// Returns the actions that start the load.
pub(super) fn acts(config: &Config) -> Vec<Act> {
    let every = pause(config);
    let load = |client| Act::Load {
        client,
        every,
        keys: 5,
        writes: 800,
        hot: 0,
        cas: 0,
        deletes: 0,
        locks: 0,
        readable: false,
    };
    let mut acts: Vec<Act> = config.roster().clients().map(load).collect();

    // A follower would chase one snapshot after another if its leader compacted faster than it can send.
    if config.snapshot_chunk.is_some() || large_value(config).is_some() {
        acts.push(Act::MaxRaftState { bytes: None });
    }
    acts
}

/// Returns the pause of each client, with which the load takes at most a quarter of what the slowest follower can
/// receive and save.
fn pause(config: &Config) -> Span {
    let servers = u64::from(config.servers + config.spares);
    let write = config.disk_latency.1.0;
    let uplink = config.topology.as_ref().and_then(|topology| topology.bandwidth);
    let bandwidth = config.bandwidth.into_iter().chain(uplink).min().unwrap_or(u64::MAX);
    let transmission = servers * ENTRY_BYTES * Span::secs(1).0 / bandwidth;
    // A follower that is behind gets one message in each round trip.
    let round_trip = 2 * config.longest_latency().0 + write;
    let catching_up = config.entries_per_message.map_or(0, |entries| round_trip / u64::from(entries));

    let per_entry = write.max(transmission).max(catching_up);
    // The second bound keeps a run on a fast network small.
    Span((4 * u64::from(config.clients) * per_entry).max(config.heartbeat.0 / 5))
}

/// A server that must become a member.
pub(super) struct Join {
    pub(super) server: NodeId,
    /// The term whose leader was asked last.
    asked_in: Option<Term>,
    rounds_left: u32,
}

impl Join {
    /// Chooses the last server that is no member; none if all are members.
    pub(super) fn choose(play: &Play) -> Option<Join> {
        let roster = play.monitor.roster();
        let quorum = Quorum::of(&play.world, roster);
        let server = roster.servers().filter(|&server| !quorum.members().contains(server)).last()?;
        Some(Join { server, asked_in: None, rounds_left: MAX_ROUNDS })
    }

    /// Returns the request to add the server, unless the leader is busy with an earlier change. Like a user, this
    /// asks again only if the headline says that the request was lost.
    pub(super) fn request(&mut self, play: &Play) -> Option<Act> {
        let (node, term, mut voters) = settled_members(play)?;
        if self.asked_in == Some(term) || voters.contains(&self.server) {
            return None;
        }
        if self.asked_in.is_some()
            && !headline(&play.world, &play.monitor).hint.starts_with("The change was lost")
        {
            return None;
        }
        self.asked_in = Some(term);
        voters.push(self.server);
        Some(Act::Members { node, voters, single: play.plan.seed.is_multiple_of(2) })
    }

    /// Returns true if the server has reached `goal`, and may be given a further one.
    pub(super) fn ends_round(&mut self, play: &Play, goal: Index) -> bool {
        let has_reached = server(&play.world, self.server).is_some_and(|view| view.raft.commit_index >= goal);
        let ends_round = has_reached && self.rounds_left > 0;
        self.rounds_left -= u32::from(ends_round);
        ends_round
    }

    pub(super) fn is_done(&self, play: &Play) -> bool {
        settled_members(play).is_some_and(|(.., voters)| voters.contains(&self.server))
    }
}

/// Returns the leader, its term and its members; none while a change of them is under way.
fn settled_members(play: &Play) -> Option<(NodeId, Term, Vec<NodeId>)> {
    let node = leader(&play.world)?;
    let raft = &server(&play.world, node)?.raft;
    let first = play.monitor.roster().first_members();
    let members = raft.log.members().map_or(&first, |members| members);
    let is_settled = members.next.is_none() && raft.log.members() == raft.log.members_at(raft.commit_index);
    is_settled.then(|| (node, raft.current_term, members.voters.to_vec()))
}

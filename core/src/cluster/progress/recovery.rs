//! Finds out whether faults have stopped. A sweep knows that from its plan; in any other run it must be read
//! off the world.

use crate::base::time::Time;
use crate::cluster::quorum::{Quorum, durable};
use crate::cluster::{AnyNode, Config};
use crate::node::NodeId;
use crate::sim::{LinkState, Quality, Status, World};
use alloc::vec::Vec;

/// Returns true if nothing is late: every server, disk, clock and link is as quick as at the beginning, no
/// link loses or reorders messages, and no message takes longer than usual. Servers may be down, and links
/// may be cut.
pub(super) fn is_timely(config: &Config, world: &World<AnyNode>) -> bool {
    let servers = config.roster().servers();
    let is_reliable = |from, to| {
        let Quality { latency, loss, reordering, replies, .. } = world.quality(from, to);
        latency.1 <= config.latency.1
            && (loss.of, reordering.of) == (0, 0)
            && replies.is_none()
            && world.link_state(from, to) != LinkState::Hold
    };
    let is_quick = |server: NodeId| {
        world.status(server) != Status::Paused
            && (world.slowness(server).0, world.drift(server)) == (0, 0)
            && world.disk(server).is_some_and(|disk| !disk.stalled && disk.latency == config.disk_latency)
            && servers.clone().all(|to| is_reliable(server, to))
    };
    // A held message has no time of arrival. To release it is a new fault.
    servers.clone().all(is_quick)
        && !world.is_by_hand()
        && world
            .flights()
            .all(|flight| world.latency_of(flight).is_none_or(|latency| latency <= config.latency.1))
}

/// Returns the servers of which progress is expected: those that are up, if they are a majority and all hear
/// each other. Returns none otherwise. Where the members can change, all servers must be up, because those
/// that are may disagree about who is a majority.
pub(super) fn present(config: &Config, world: &World<AnyNode>) -> Option<Vec<NodeId>> {
    let roster = config.roster();
    let quorum = Quorum::of(world, roster);
    let up: Vec<NodeId> = roster.servers().filter(|&server| quorum.works(server)).collect();
    let are_connected = up
        .iter()
        .all(|&from| up.iter().all(|&to| from == to || world.link_state(from, to) == LinkState::Open));
    let has_first_members = roster.servers().all(|server| durable(world, server).log.members().is_none());
    let are_enough = up.len() == roster.servers().count()
        || has_first_members && quorum.members().is_majority(&mut up.iter().copied());
    (are_connected && are_enough).then_some(up)
}

/// Returns the time when the after-effects of faults are over: a timer that was postponed runs out no later
/// than one that is set now, and disks have completed the writes that they got while they were slow or
/// stalled.
pub(crate) fn after_effects_end(config: &Config, world: &World<AnyNode>) -> Time {
    let longest = config.election_timeout.1;
    // Returns when the after-effects at this server are over; none if it has no timer and no write with a
    // known end.
    let ends_at = |server: NodeId| {
        let timers = world.timers(server).map(|(_, armed)| Time(armed.due.0.saturating_sub(longest.0)));
        let writes = world.disk(server).and_then(|disk| disk.pending.back()).and_then(|write| write.done_at);
        timers.chain(writes).max()
    };
    config.roster().servers().filter_map(ends_at).fold(world.now(), Time::max)
}

//! The actions that end all faults, and the loads that ran with them.

use super::faults::{Direction, cut_one_way};
use super::{bad_links, load};
use splitbrain::base::time::Span;
use splitbrain::cluster::{Act, Kind};
use splitbrain::node::NodeId;
use splitbrain::sim::{Fault, FlightAction, Status};
use splitbrain::swarm::play::Play;
use splitbrain::swarm::rng::Rng;

/// The purposes of this module's random draws. They differ from all purposes of a plan.
const RNG_KEY: u64 = 103;
const RNG_KEY_OF_CUTS: u64 = 104;

/// The state in which the cluster is left to itself.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    Healed,
    /// A minority of the servers stay down. All workers but one stay down too, or cut off in one direction.
    Degraded,
    /// Everything is healed, the clients keep sending, and a server is to be added.
    Loaded,
    /// All nodes are up, but the links of some workers stay cut or slow, and a job is submitted.
    BadlyConnected,
}

/// Returns the actions that bring about an ending. Some are not possible, such as the crash of a node that
/// is down.
pub(super) fn acts(play: &Play, ending: Ending) -> Vec<Act> {
    let Play { plan, world, monitor, .. } = play;
    let absent = if ending == Ending::Degraded { draw_absent(play) } else { Vec::new() };
    let rng = &mut Rng::new(plan.seed, RNG_KEY_OF_CUTS);
    let none = Some(0);
    let latency = Some(plan.config.latency);
    let quality =
        Fault::Quality { from: None, to: None, latency, loss: none, duplication: none, reordering: none };

    let mut faults = vec![Fault::Heal, quality, Fault::Flush];
    let held = world.flights().filter(|flight| flight.arrives_at.is_none());
    faults.extend(held.map(|flight| Fault::Flight { flight: flight.id, fate: FlightAction::Release }));
    for node in world.ids() {
        faults.push(Fault::Unstall { node });
        faults.push(Fault::Disk { node, latency: plan.config.disk_latency });
        faults.push(Fault::Slow { node, by: Span::ZERO });
        faults.push(Fault::Drift { node, ppm: 0 });
        let is_absent = absent.contains(&node);
        let is_cut_off = is_absent && monitor.roster().kind(node) == Some(Kind::Worker) && rng.happens(500);
        if is_cut_off {
            faults.extend(draw_cut(play, node, rng));
        }
        match world.status(node) {
            _ if is_absent && !is_cut_off => faults.push(Fault::Crash { node }),
            Status::Down => faults.push(Fault::Restart { node }),
            Status::Paused => faults.push(Fault::Resume { node }),
            Status::Up => {}
        }
    }

    let speeds = monitor.roster().workers().map(|node| Act::Speed { node, percent: 100 });
    let loads = monitor.roster().clients().map(|client| Act::Quiet { client });
    let last = match ending {
        Ending::Loaded => load::acts(&plan.config),
        Ending::BadlyConnected => bad_links::acts(plan),
        Ending::Healed | Ending::Degraded => Vec::new(),
    };
    faults.into_iter().map(Act::from).chain(speeds).chain(loads).chain(last).collect()
}

/// Cuts a worker off in one direction, from the coordinators or from all nodes.
fn draw_cut(play: &Play, worker: NodeId, rng: &mut Rng) -> Vec<Fault> {
    let lost = if rng.happens(500) { Direction::Inward } else { Direction::Outward };
    if rng.happens(500) {
        cut_one_way(worker, play.monitor.roster().coordinators(), lost)
    } else {
        cut_one_way(worker, play.world.ids(), lost)
    }
}

/// Draws all workers but one, and as many servers as leave a majority of all members that were ever asked for.
fn draw_absent(play: &Play) -> Vec<NodeId> {
    let rng = &mut Rng::new(play.plan.seed, RNG_KEY);
    let roster = play.monitor.roster();
    let mut memberships = vec![roster.first_members().voters.to_vec()];
    for recorded in &play.acts {
        if let Act::Members { voters, .. } = &recorded.act {
            memberships.push(voters.clone());
        }
    }

    let mut absent: Vec<NodeId> = roster.workers().collect();
    let survivor = rng.pick(&absent);
    absent.retain(|&worker| Some(worker) != survivor);

    let mut servers: Vec<NodeId> = roster.servers().collect();
    while !servers.is_empty() {
        absent.push(servers.swap_remove(rng.below(servers.len() as u32) as usize));
        let count_absent = |voters: &[NodeId]| voters.iter().filter(|voter| absent.contains(voter)).count();
        if memberships.iter().any(|voters| 2 * count_absent(voters) >= voters.len()) {
            absent.pop();
        }
    }
    absent
}

//! Draws the random actions with which the guided search extends a run.

use crate::base::time::Span;
use crate::cluster::AnyNode;
use crate::cluster::act::Act;
use crate::cluster::roster::{leaders, members_of};
use crate::node::{Message as _, NodeId};
use crate::protocols::kv::{Op, Service, Text};
use crate::sim::{Fault, FlightAction, Status, World};
use crate::swarm::play::Play;
use crate::swarm::rng::Rng;
use alloc::string::ToString as _;
use alloc::vec::Vec;

/// Draws a random action. Returns none if the caller should let the adversary (`Play::inject`) choose a fault
/// instead: at random, or because the drawn action has no target. `actor` is the node of the last event, and
/// `number` makes a written value unique.
pub(super) fn draw(play: &Play, rng: &mut Rng, actor: Option<NodeId>, number: u32) -> Option<Act> {
    let (config, world) = (&play.plan.config, &play.world);
    let roster = config.roster();
    // Returns the servers that have this status.
    let servers = |status| roster.servers().filter(move |&server| world.status(server) == status);
    // Picks a random client; none if the cluster has no clients.
    let client = |rng: &mut Rng| rng.pick(&roster.clients().collect::<Vec<_>>());
    // Spares are the servers that a change of members can add.
    if config.spares > 0 && rng.happens(150) {
        return draw_member_change(play, rng);
    }
    // The width of each range is the weight of that kind of action.
    Some(match rng.below(34) {
        0..=6 if config.service == Service::Versions => {
            draw_versioned_request(client(rng)?, Span(config.longest_latency().0 * 4), rng, number)
        }
        0..=5 => {
            let (client, key) = (client(rng)?, Text::from("x"));
            let value = Text::from(number.to_string().as_str());
            Act::ask(client, if rng.happens(300) { Op::Get { key } } else { Op::Put { key, value } })
        }
        6 => {
            let (client, every) = (client(rng)?, Span(config.longest_latency().0 * 4));
            // The shares are in thousandths: 70% of the operations write, and of those 30% are
            // compare-and-sets and 10% deletes.
            Act::Load {
                client,
                every,
                keys: 2,
                writes: 700,
                hot: 0,
                cas: 300,
                deletes: 100,
                locks: 0,
                readable: false,
            }
        }
        7..=10 => {
            let up: Vec<NodeId> = servers(Status::Up).collect();
            let node = actor.filter(|actor| up.contains(actor) && rng.happens(500));
            Fault::Crash { node: node.or_else(|| rng.pick(&up))? }.into()
        }
        11..=14 => {
            let down: Vec<NodeId> = servers(Status::Down).collect();
            Fault::Restart { node: rng.pick(&down)? }.into()
        }
        15..=18 => {
            let mut groups = [Vec::new(), Vec::new()];
            // Some servers keep their links to both sides.
            let bridge_per_mille = if rng.happens(300) { 150 } else { 0 };
            for node in roster.servers().chain(roster.clients()) {
                if !rng.happens(bridge_per_mille) {
                    groups[rng.below(2) as usize].push(node);
                }
            }
            Fault::Partition { groups: groups.into() }.into()
        }
        19 | 20 => Fault::Heal.into(),
        21 | 22 => {
            let to: Vec<NodeId> = servers(Status::Up).collect();
            // Asks `node` to hand leadership to `to`.
            Act::Transfer { node: actor.or_else(|| rng.pick(&to))?, to: rng.pick(&to)? }
        }
        23..=26 => draw_message_fault(world, rng, config.election_timeout.1)?,
        _ => return None,
    })
}

/// Draws a client's action for the service with versions: a get, a put of `number`, a lock, an unlock, or a
/// load with pauses of `every`.
fn draw_versioned_request(client: NodeId, every: Span, rng: &mut Rng, number: u32) -> Act {
    let key = Text::from("x");
    match rng.below(8) {
        0 => Act::Get { client, key },
        // The shares are in thousandths: `locks` is that of the operations that take or release a lock.
        6 | 7 => Act::Load {
            client,
            every,
            keys: 1,
            writes: 500,
            hot: 0,
            cas: 0,
            deletes: 0,
            locks: 700,
            readable: false,
        },
        // A version that the key can have by now.
        1 | 2 => Act::PutAt { client, key, value: number.to_string().into(), version: rng.below(4).into() },
        3 | 4 => Act::Lock { client, key: "lock".into() },
        _ => Act::Unlock { client, key: "lock".into() },
    }
}

/// Draws a request to a leader to change the members, by one server or to a random set; none if there is no
/// leader or the set is empty.
fn draw_member_change(play: &Play, rng: &mut Rng) -> Option<Act> {
    let (world, roster) = (&play.world, play.plan.config.roster());
    let (_, node) = rng.pick(&leaders(world).collect::<Vec<_>>())?;
    let one = rng.pick(&roster.servers().collect::<Vec<_>>())?;
    // A single change adds or removes the server `one`. Any other change goes to a random set, by joint
    // consensus.
    let single = rng.happens(700);
    let mut voters = members_of(world, roster, node);
    if !single {
        voters = roster.servers().filter(|_| rng.happens(500)).collect();
    } else if voters.contains(&one) {
        voters.retain(|&voter| voter != one);
    } else {
        voters.push(one);
    }
    (!voters.is_empty()).then_some(Act::Members { node, voters, single })
}

/// Draws a fault for a message in flight; none if no message is in flight. Each kind of message is equally
/// likely. `election` is the election timeout, which sets the length of a delay.
fn draw_message_fault(world: &World<AnyNode>, rng: &mut Rng, election: Span) -> Option<Act> {
    let mut kinds: Vec<&'static str> = world.flights().map(|flight| flight.body.kind().name).collect();
    kinds.sort_unstable();
    kinds.dedup();
    let kind = rng.pick(&kinds)?;
    let of_that_kind: Vec<_> =
        world.flights().filter(|one| one.body.kind().name == kind).map(|one| one.id).collect();
    let fate = match rng.below(4) {
        0 => FlightAction::Drop,
        1 => FlightAction::Duplicate,
        _ => FlightAction::Delay(rng.within(Span(election.0 / 4), Span(election.0 * 4))),
    };
    Some(Fault::Flight { flight: rng.pick(&of_that_kind)?, fate }.into())
}

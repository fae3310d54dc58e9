//! Faults that last until another action ends them, as a user causes them, and the work that they interrupt.

use splitbrain::base::time::Span;
use splitbrain::cluster::roster::{in_charge, leader};
use splitbrain::cluster::{Act, Config, Kind};
use splitbrain::node::NodeId;
use splitbrain::sim::{Fault, LinkState, Status};
use splitbrain::swarm::Plan;
use splitbrain::swarm::play::Play;
use splitbrain::swarm::rng::Rng;

/// The purpose of this module's random draws. It differs from all purposes of a plan.
const RNG_KEY: u64 = 102;

/// The most large values that a client is given at once.
const MAX_PUTS: u32 = 80;

pub(super) struct LastingFaults {
    rng: Rng,
    /// The nodes that fail in this run. They are few, so that one is often hit twice.
    targets: Vec<NodeId>,
    longest_pause: Span,
    jobs: u32,
    puts: u32,
}

impl LastingFaults {
    pub(super) fn new(plan: &Plan) -> LastingFaults {
        let mut rng = Rng::new(plan.seed, RNG_KEY);
        let roster = plan.config.roster();
        let all: Vec<NodeId> = (0..roster.len()).map(NodeId).collect();
        let mut groups = vec![all];
        for kind in [Kind::Server, Kind::Coordinator, Kind::Worker] {
            groups.push(roster.all(kind).collect());
        }
        groups.retain(|group| !group.is_empty());

        let targets = groups.swap_remove(rng.below(groups.len() as u32) as usize);
        LastingFaults { rng, targets, longest_pause: Span(plan.end.0 / 2), jobs: 0, puts: 0 }
    }

    /// Draws the time until the next action. Pauses within an election are as likely as those that outlast a
    /// take-over.
    pub(super) fn pause(&mut self) -> Span {
        let longest = Span(self.longest_pause.0 >> self.rng.below(8));
        self.rng.within(Span(longest.0 / 2), longest)
    }

    /// Draws the next fault, repair or piece of work.
    pub(super) fn next(&mut self, play: &Play) -> Vec<Act> {
        let node = self.rng.pick(&self.targets).expect("there are targets");
        if self.rng.happens(300) {
            return self.work(&play.plan);
        }

        let is_worker = play.monitor.roster().kind(node) == Some(Kind::Worker);
        let faults = match (play.world.status(node), self.rng.below(12)) {
            (Status::Down, _) => vec![Fault::Restart { node }],
            (Status::Paused, _) => vec![Fault::Resume { node }],
            (_, 0..=3) if is_worker => {
                vec![Fault::Lie { node }, Fault::Crash { node }, Fault::Restart { node }]
            }
            (_, 4) if is_worker => vec![Fault::Wipe { node }],
            (_, 0 | 1 | 5) => vec![Fault::Crash { node }],
            (_, 2 | 3 | 6) => vec![Fault::Isolate { node }],
            (_, 7) => vec![Fault::Pause { node }],
            (_, 8) => vec![Fault::Stall { node }],
            (_, 9) => cut_one_way(node, play.world.ids(), Direction::Inward),
            (_, 10) => cut_one_way(node, play.world.ids(), Direction::Outward),
            _ => vec![Fault::Heal, Fault::Unstall { node }],
        };
        faults.into_iter().map(Act::from).collect()
    }

    /// Crashes or cuts off the coordinator in charge if it has a standby, and otherwise the leader.
    pub(super) fn force_failover(&mut self, play: &Play) -> Option<Act> {
        let roster = play.monitor.roster();
        let has_standby = roster.coordinators().count() > 1;
        let node = if has_standby { in_charge(&play.world, roster) } else { leader(&play.world) }?;
        let fault = if self.rng.happens(500) { Fault::Crash { node } } else { Fault::Isolate { node } };
        Some(fault.into())
    }

    /// Submits a job, and gives a client large values if the network can tell them from small ones.
    pub(super) fn work(&mut self, plan: &Plan) -> Vec<Act> {
        let mut acts = Vec::new();
        if plan.config.workers > 0 {
            self.jobs += 1;
            acts.push(Act::Submit { job: plan.job(self.jobs) });
        }

        let clients: Vec<NodeId> = plan.config.roster().clients().collect();
        if let Some((client, bytes)) = self.rng.pick(&clients).zip(large_value(&plan.config)) {
            acts.extend(self.large_requests(client, bytes));
        }
        acts
    }

    /// Gives a client values of this size: one after another, or many at once until the repair.
    fn large_requests(&mut self, client: NodeId, bytes: usize) -> Vec<Act> {
        let count = self.rng.between(1, MAX_PUTS);
        if self.rng.happens(300) {
            let writes = 500 * self.rng.between(1, 2);
            return vec![Act::Concurrent {
                client,
                requests: count as u16,
                writes,
                value_bytes: bytes as u32,
            }];
        }

        let mut puts = Vec::new();
        for _ in 0..count {
            self.puts += 1;
            // These are the keys of a concurrent load too, which bounds the size of a snapshot.
            let key = format!("k{}", self.puts % MAX_PUTS).into();
            puts.push(Act::Put { client, key, value: ".".repeat(bytes).into() });
        }
        puts
    }
}

#[derive(Clone, Copy)]
pub(super) enum Direction {
    Inward,
    Outward,
}

/// Returns the faults after which a node hears nothing from the others, or they hear nothing from it.
pub(super) fn cut_one_way(node: NodeId, others: impl Iterator<Item = NodeId>, lost: Direction) -> Vec<Fault> {
    let cut = |other| match lost {
        Direction::Inward => Fault::Link { from: other, to: node, state: LinkState::Cut },
        Direction::Outward => Fault::Link { from: node, to: other, state: LinkState::Cut },
    };
    others.filter(|&other| other != node).map(cut).collect()
}

/// Returns the size of a value of which a leader can send one of each client to every follower in half an
/// election timeout, within a limit that keeps the run small. Returns none on a fast network.
pub(super) fn large_value(config: &Config) -> Option<usize> {
    let uplink = config.topology.as_ref().and_then(|topology| topology.bandwidth);
    let bandwidth = config.bandwidth.into_iter().chain(uplink).min()?;
    let (shortest, _) = config.election_timeout;
    let copies = u64::from(config.servers + config.spares) * u64::from(config.clients.max(1));
    let bytes = bandwidth * (shortest.0 / 2) / Span::secs(1).0 / copies;
    (bytes <= 100_000).then_some(bytes.min(12_000).min(largest_value_for_disk(config)) as usize)
}

/// Returns the size at which a snapshot of all large values takes a second to write. A vote waits for the
/// snapshot before it, so no election succeeds while the disks write much larger ones (§5.6).
fn largest_value_for_disk(config: &Config) -> u64 {
    match (config.max_raft_state, config.disk_bandwidth) {
        (Some(_), Some(bandwidth)) => bandwidth / u64::from(MAX_PUTS),
        _ => u64::MAX,
    }
}

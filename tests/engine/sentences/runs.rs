//! Random runs under faults, at whose moments the headline is read.

use super::reading::Committed;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::roster::leader;
use splitbrain::cluster::{Act, AnyNode, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::Program;
use splitbrain::protocols::mapreduce::job::{Input, Job};
use splitbrain::sim::timeline::Timeline;
use splitbrain::sim::{Fault, LinkState, Status, Step, World};
use splitbrain::swarm::rng::Rng;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A run of this number: its cluster has other sizes and settings each time.
pub(crate) fn open(seed: u64) -> Timeline<Monitor> {
    let of = |n: u64| seed.is_multiple_of(n);
    let rules = ["majority-to-win", "majority-to-commit", "election-restriction", "vote-persisted"];
    let two_phase_commit = of(25);
    let config = Config {
        servers: if two_phase_commit { 0 } else { [5, 5, 3, 5, 4, 5, 2, 1][(seed % 8) as usize] },
        spares: if of(6) && !two_phase_commit { 2 } else { 0 },
        clients: if two_phase_commit || of(31) { 0 } else { 2 },
        workers: if of(7) { 3 } else { 0 },
        others: if two_phase_commit { [("participant".into(), 3)].into() } else { [].into() },
        pre_vote: of(3),
        check_quorum: of(5),
        no_op: of(9),
        max_raft_state: of(11).then_some(300),
        without: if of(10) { vec![rules[(seed / 10 % 4) as usize].into()] } else { Vec::new() },
        seed,
        ..Config::default()
    };
    Timeline::open(config).expect("the configuration is sound")
}

/// Something to do to the cluster. It may be impossible at this moment.
pub(crate) fn random_action(rng: &mut Rng, run: &Timeline<Monitor>) -> Act {
    let roster = run.system().roster();
    let servers: Vec<NodeId> = roster.servers().collect();
    let nodes: Vec<NodeId> = if servers.is_empty() { run.world().ids().collect() } else { servers };
    let node = rng.pick(&nodes).unwrap_or(NodeId(0));
    let other = nodes.iter().copied().find(|&other| other != node && rng.below(2) == 0).unwrap_or(nodes[0]);
    let client = rng.pick(&roster.clients().collect::<Vec<_>>());
    match rng.below(30) {
        0..=3 => Fault::Crash { node }.into(),
        4..=8 => Fault::Restart { node }.into(),
        9 | 10 => Fault::Isolate { node }.into(),
        11 => {
            let cut = 1 + rng.below(nodes.len().max(2) as u32 - 1) as usize;
            let (one, two) = nodes.split_at(cut.min(nodes.len()));
            Fault::Partition { groups: vec![one.to_vec(), two.to_vec()] }.into()
        }
        12 | 13 => {
            if node == other {
                return Fault::Heal.into();
            }
            let state = rng
                .pick(&[LinkState::Cut, LinkState::Cut, LinkState::Hold, LinkState::Open])
                .unwrap_or_default();
            Fault::Link { from: node, to: other, state }.into()
        }
        14 => Fault::Pause { node }.into(),
        15 => Fault::Resume { node }.into(),
        16 => Fault::Stall { node }.into(),
        17 => Fault::Unstall { node }.into(),
        18 | 19 => Fault::Heal.into(),
        20 | 21 => Fault::Fire { node, timer: "election".into() }.into(),
        22 if roster.workers().next().is_some() => {
            let words = if run.config().seed.is_multiple_of(2) { 2_000 } else { 10_000 };
            let inputs = (0..4).map(|i| Input::new(&format!("text-{i}"), &"some words ".repeat(words)));
            Act::Submit { job: Job::new(Program::WordCount, 2, inputs) }
        }
        23 if !roster.servers().eq(nodes.iter().copied()) => {
            Act::Ask { node: roster.len().checked_sub(4).map_or(node, NodeId), what: "begin".into() }
        }
        24 | 27 | 28 if nodes.len() > 5 => {
            let node = leader(run.world()).unwrap_or(node);
            Act::Members { node, voters: nodes[rng.below(4) as usize..][..3].to_vec(), single: false }
        }
        25 => Act::Transfer { node, to: other },
        26 => match run.world().flights().last() {
            Some(flight) => {
                Fault::Flight { flight: flight.id, fate: splitbrain::sim::FlightAction::Hold }.into()
            }
            None => Fault::Heal.into(),
        },
        _ => match client {
            Some(client) => Act::Put { client, key: "x".into(), value: "1".into() },
            None => Fault::Heal.into(),
        },
    }
}

/// A moment of a run, with what is remembered of the steps before.
pub(crate) struct Moment<'a> {
    pub(crate) run: &'a Timeline<Monitor>,
    pub(crate) committed: Committed,
    /// The acts that left every link and every disk as it was.
    pub(crate) idle: &'a BTreeSet<u64>,
    pub(crate) steps: &'a [Rc<Step<AnyNode>>],
}

impl Moment<'_> {
    pub(crate) fn step(&self, number: u64) -> &Step<AnyNode> {
        &self.steps[number as usize - 1]
    }
}

/// Plays random runs, and looks at their moments: after every act, and some times after it.
pub(crate) fn play(seeds: impl Iterator<Item = u64>, look: &mut dyn FnMut(u64, &Moment<'_>)) {
    for seed in seeds {
        let (mut run, mut rng) = (open(seed), Rng::new(seed, 7));
        let (mut committed, mut idle, mut steps) = (Committed::default(), BTreeSet::new(), Vec::new());
        while run.world().now() < Time(4_000_000) {
            for _ in 0..1 + rng.below(3) {
                let (act, before) = (random_action(&mut rng, &run), links_and_disks(run.world()));
                let may_be_idle = matches!(&act, Act::Fault(fault) if !matches!(fault, Fault::Flight { .. } | Fault::Fire { .. }));
                // Some acts are not possible at this moment, such as the crash of a server that is down.
                if run.act(act).is_ok() {
                    steps.push(run.world().last_step().clone());
                    if may_be_idle && before == links_and_disks(run.world()) {
                        idle.insert(run.world().steps());
                    }
                }
                look(seed, &Moment { run: &run, committed, idle: &idle, steps: &steps });
            }
            for _ in 0..6 {
                let until = run.world().now() + rng.within(Span::millis(1), Span::millis(100));
                while run.step(until) {
                    committed.read(run.world().last_step());
                    steps.push(run.world().last_step().clone());
                }
                look(seed, &Moment { run: &run, committed, idle: &idle, steps: &steps });
            }
        }
    }
}

/// What network faults and disk faults change, and whether each node runs.
fn links_and_disks(world: &World<AnyNode>) -> (Vec<LinkState>, Vec<(Status, bool)>) {
    let link_states = world.ids().flat_map(|from| world.ids().map(move |to| world.link_state(from, to)));
    let disks =
        world.ids().map(|node| (world.status(node), world.disk(node).is_some_and(|disk| disk.stalled)));
    (link_states.collect(), disks.collect())
}

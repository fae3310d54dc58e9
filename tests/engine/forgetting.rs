//! Checkers that forget old entries give the same results as checkers that keep all of them.

use crate::scaled;
use crate::stories::{name, scenarios};
use splitbrain::base::rng::KeyedRng;
use splitbrain::base::time::{Span, Time};
use splitbrain::check::Property;
use splitbrain::cluster::monitor::Mark;
use splitbrain::cluster::nodes::{AnyNode, View};
use splitbrain::cluster::quorum::durable;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::describe::headline;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::Server;
use splitbrain::scenario::{SecondRun, Session};
use splitbrain::search::random::StartState;
use splitbrain::sim::timeline::{SavedRun, System, Target, Timeline};
use splitbrain::sim::{Fault, LinkState, World};
use splitbrain::swarm::{Plan, Run, profile};
use splitbrain_tests::stories::parse;
use std::collections::BTreeSet;

fn load(client: NodeId) -> Act {
    Act::Load {
        client,
        every: Span::ZERO,
        keys: 2,
        writes: 700,
        hot: 0,
        cas: 0,
        deletes: 0,
        locks: 0,
        readable: true,
    }
}
const SERVERS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];

/// Forgets as much and as often as possible.
fn eager(monitor: Monitor) -> Monitor {
    monitor.forgetting(0)
}

/// The same run twice, compared after every step.
struct Pair {
    keeping: Timeline<Monitor>,
    forgetting: Timeline<Monitor>,
    /// The number of steps in which a forgotten entry was needed.
    replays: u32,
}

impl Pair {
    fn replay(saved: &SavedRun<Monitor>) -> Pair {
        let keeping = Timeline::from_saved_run(saved.clone()).unwrap();
        let forgetting = Timeline::from_saved_run_with(saved.clone(), eager).unwrap();
        let mut pair = Pair { keeping, forgetting, replays: 0 };
        pair.run_until(saved.saved.at);
        pair
    }

    /// Returns three servers that have taken many snapshots under load.
    fn busy(seed: u64, prepare: fn(Monitor) -> Monitor) -> Pair {
        let config = Config {
            servers: 3,
            clients: 2,
            workers: 0,
            seed,
            max_raft_state: Some(400),
            ..Config::default()
        };
        let keeping = Timeline::open(config.clone()).unwrap();
        let forgetting = Timeline::open_with(config, prepare).unwrap();
        let mut pair = Pair { keeping, forgetting, replays: 0 };
        for node in [NodeId(3), NodeId(4)] {
            pair.act(load(node)).unwrap();
        }
        pair.wait(3_000);
        pair
    }

    fn act(&mut self, act: impl Into<Act>) -> Result<(), String> {
        let act = act.into();
        self.keeping.act(act.clone())?;
        self.forgetting.act(act).unwrap();
        self.compare();
        Ok(())
    }

    fn wait(&mut self, millis: u64) {
        self.run_until(self.keeping.now().at + Span::millis(millis));
    }

    fn run_until(&mut self, at: Time) {
        let mut stepped = true;
        while stepped {
            // The timeline hides its replays, so a copy of the checkers sees the step too.
            let mut copy = self.forgetting.system().clone();
            stepped = self.forgetting.step_observed(at, &mut |world| copy.observe(world, &mut Vec::new()));
            self.replays += u32::from(copy.needs_replay());
            assert_eq!(self.keeping.step(at), stepped);
            assert_eq!(self.forgetting.system().verdicts(), self.keeping.system().verdicts());
        }
        self.compare();
    }

    fn seek(&mut self, at: Time) {
        for run in [&mut self.keeping, &mut self.forgetting] {
            run.seek(Target { at, step: None }, &mut || true);
        }
        self.compare();
    }

    fn compare(&self) {
        let [expected, actual] = [&self.keeping, &self.forgetting].map(|run| {
            let (world, monitor) = (run.world(), run.system());
            let marks: Vec<&Mark> = run.marks().collect();
            let entries: Vec<_> = indexes_of_servers(world, monitor)
                .into_iter()
                .map(|index| monitor.applied_entry(index))
                .collect();
            let has_record =
                |node| monitor.replicas().snapshot(node, durable(world, node).log.base_index()).is_some();
            let history = monitor.linearization().map(|history| history.verdict());
            let shown = (headline(world, monitor), marks, entries, SERVERS.map(has_record), history);
            (run.now(), world.fingerprint(), run.mismatch(), monitor.verdicts(), shown)
        });
        assert_eq!(actual, expected);
    }

    /// Returns the numbers of applied entries that are kept and that are forgotten.
    fn kept_and_forgotten(&self) -> (u64, u64) {
        // A question about a forgotten entry spoils the checkers that are asked.
        let monitor = self.forgetting.system().clone();
        let applied = monitor.applied_log().last_index();
        let kept = (1..=applied).filter(|&index| monitor.applied_entry(index).is_some()).count() as u64;
        (kept, applied - kept)
    }

    fn has_forgotten(&self) -> bool {
        self.kept_and_forgotten().1 > 0
    }

    fn violated(&self) -> impl Iterator<Item = Property> {
        self.forgetting.system().verdicts().violations().iter().map(|violation| violation.property)
    }
}

fn indexes_of_servers(world: &World<AnyNode>, monitor: &Monitor) -> Vec<u64> {
    let logs = monitor.roster().servers().map(|node| match world.view(node) {
        Some(View::Server(view)) => &view.raft.log,
        _ => durable(world, node).log,
    });
    let applied = world.ids().filter_map(|node| Some(world.view(node)?.of::<Server>()?.last_applied));
    logs.flat_map(|log| log.base_index()..=log.last_index()).chain(applied).collect()
}

#[test]
fn the_story_of_each_rule_has_the_same_violations() {
    let mut archiving = 0;
    for path in scenarios() {
        let text = std::fs::read_to_string(&path).unwrap();
        if SecondRun::parse(&text).unwrap().is_some() {
            println!("{}", name(&path));
            let pair = Pair::replay(&parse(&text).unwrap().run().unwrap().timeline.saved_run());
            archiving += u32::from(pair.forgetting.system().applied_log().base_index() > 0);
        }
    }
    // Most stories are too short for a snapshot, so the next test switches each rule off in a longer run.
    assert!(archiving > 0 || std::env::var_os("STORY").is_some());
}

#[test]
fn random_runs_without_a_rule_have_the_same_violations() {
    let mut violated = BTreeSet::new();
    let rules = AnyRule::all().filter(|rule| matches!(rule, AnyRule::Raft(_) | AnyRule::Kv(_)));
    for (rule, first_seed) in rules.zip((0..).step_by(100)) {
        for seed in first_seed..first_seed + scaled(4) {
            let mut plan = Plan::draw(seed, &profile::SNAPSHOTS, 2);
            plan.config.without.push(rule.name().into());
            plan.config.max_raft_state = Some(256);
            let pair = Pair::replay(&Run::new(plan).saved_run());
            if pair.has_forgotten() {
                violated.extend(pair.violated());
            }
        }
    }
    assert!(violated.len() >= 15, "{violated:?}");
}

#[test]
fn wipes_lying_disks_and_held_messages_have_the_same_violations_also_after_seeks_and_forks() {
    let mut violated = BTreeSet::new();
    let mut replays = 0;
    for seed in 0..scaled(100) {
        let mut pair = Pair::busy(seed, eager);
        assert!(pair.has_forgotten());
        for round in 0..30 {
            let rng = KeyedRng::new(seed).key(round);
            let [node, to] = [0, 1].map(|key| SERVERS[rng.key(key).below(3) as usize]);
            let faults = match rng.key(2).below(10) {
                0 => vec![Fault::Wipe { node }, Fault::Restart { node }],
                1 => vec![Fault::Wipe { node }, Fault::Wipe { node: to }],
                2 => vec![Fault::Lie { node }],
                3 => vec![Fault::Crash { node }],
                4 => vec![Fault::Link { from: node, to, state: LinkState::Hold }],
                5 => vec![Fault::Isolate { node }],
                6 => vec![Fault::Heal, Fault::Flush],
                7 => {
                    pair.seek(Time(pair.keeping.now().at.0 / 10 * 9));
                    continue;
                }
                _ => SERVERS.map(|node| Fault::Restart { node }).into(),
            };
            for fault in faults {
                // A fault that is not possible now is left out.
                _ = pair.act(fault);
            }
            pair.wait(rng.key(3).below(1_500).into());
        }
        violated.extend(pair.violated());
        replays += pair.replays;
    }
    assert!(replays > 0 && violated.contains(&Property::StateMachineSafety), "{replays}, {violated:?}");
}

#[test]
fn a_long_outage_neither_stops_the_forgetting_nor_needs_a_replay() {
    for node in SERVERS {
        for (fault, repair) in [
            (Fault::Crash { node }, Fault::Restart { node }),
            (Fault::Wipe { node }, Fault::Restart { node }),
            (Fault::Isolate { node }, Fault::Heal),
        ] {
            let mut pair = Pair::busy(1, eager);
            pair.act(fault.clone()).unwrap();
            pair.wait(20_000);
            let (kept, forgotten) = pair.kept_and_forgotten();
            assert!(kept < 80 && forgotten > 300, "{fault:?}: {kept}, {forgotten}");

            pair.act(repair).unwrap();
            pair.wait(2_000);
            assert_eq!(pair.replays, 0, "{fault:?}");
        }
    }
}

#[test]
fn a_deposed_leader_that_keeps_appending_needs_no_replay() {
    let mut pair = Pair::busy(1, eager);
    let leader = StartState::at(&pair.keeping).leader().unwrap();
    let majority = SERVERS.into_iter().filter(|&node| node != leader).chain([NodeId(4)]).collect();
    pair.act(Fault::Partition { groups: vec![vec![leader, NodeId(3)], majority] }).unwrap();
    let last_index = |pair: &Pair| durable(pair.keeping.world(), leader).log.last_index();
    let before = last_index(&pair);
    pair.wait(10_000);
    pair.act(Act::Concurrent { client: NodeId(3), requests: 50, writes: 1_000, value_bytes: 8 }).unwrap();
    pair.wait(10_000);
    assert!(last_index(&pair) > before + 15);
    assert_eq!(pair.replays, 0);
}

#[test]
fn faults_that_raft_survives_need_no_replay() {
    for seed in 0..scaled(16) {
        for profile in [&profile::SNAPSHOTS, &profile::LATE_SNAPSHOTS, &profile::SWARM, &profile::MEMBERS] {
            let mut plan = Plan::draw(seed, profile, 3);
            plan.config.max_raft_state = Some(256);
            assert_eq!(Pair::replay(&Run::new(plan).saved_run()).replays, 0, "{} {seed}", profile.name);
        }
    }
}

#[test]
fn the_margin_before_the_snapshot_of_a_crashed_server_is_kept() {
    let mut pair = Pair::busy(1, |monitor| monitor.forgetting(4));
    pair.wait(10_000);
    pair.act(Fault::Crash { node: SERVERS[0] }).unwrap();
    pair.wait(10_000);
    let base = durable(pair.keeping.world(), SERVERS[0]).log.base_index();
    assert!((base - 4..=base).all(|index| pair.forgetting.system().applied_entry(index).is_some()));
    assert!(pair.has_forgotten());
}

/// Returns a cluster whose servers were all wiped just now, so that they will use forgotten indexes again.
fn wiped() -> Pair {
    let mut pair = Pair::busy(1, eager);
    for node in SERVERS {
        pair.act(Fault::Wipe { node }).unwrap();
        pair.act(Fault::Restart { node }).unwrap();
    }
    pair
}

#[test]
fn playing_no_further_than_the_look_ahead_passes_a_replay() {
    let mut pair = wiped();
    let end = Time(8_000_000);
    for _ in 0..10 {
        let (until, _) = pair.forgetting.look_ahead(end, &mut || true);
        pair.seek(until);
    }
    assert_eq!(pair.forgetting.now().at, end);
}

#[test]
fn a_replay_keeps_the_budget_of_its_seek() {
    let mut pair = wiped();
    let target = Target { at: Time(8_000_000), step: None };
    let mut positions = vec![pair.forgetting.now().step];
    while !pair.forgetting.seek(target, &mut || false) {
        positions.push(pair.forgetting.now().step);
    }
    assert!(!positions.is_sorted(), "the seek has not started over");
    assert!(positions.windows(2).all(|calls| calls[1] <= calls[0] + 40));

    pair.keeping.seek(target, &mut || true);
    pair.compare();
}

#[test]
fn a_violation_does_not_take_an_entry_in_a_snapshot_for_a_missing_one() {
    let story = "title A\nservers 3\nclients 2\nsnapshot-near 1500 bytes\n\
                 load C1 every 20 ms over 3 keys\nwait 5 s";
    let mut run = parse(story).unwrap().run().unwrap().timeline;
    let rest = "wipe S1 S2 S3\nrestart S1 S2 S3\nwait 3 s\ncrash leader\nwait 3 s";
    Session::default().play(&mut run, rest).unwrap();
    let verdicts = run.system().verdicts();
    for property in [Property::LogMatching, Property::LeaderCompleteness] {
        let why = &verdicts.of(property).unwrap_or_else(|| panic!("{property:?} holds")).why;
        assert!(!why.contains("nothing") && !why.contains("term 0"), "{why}");
    }
}

#[test]
fn a_swarm_has_the_same_outcome_with_forgetting() {
    for (seed, without) in
        (0..scaled(24)).zip(["entries-persisted", "snapshot-monotone", "fast-backup"].iter().cycle())
    {
        let mut plan = Plan::draw(seed, &profile::SNAPSHOTS, 2);
        plan.config.without.push((*without).into());
        assert_eq!(Run::new(plan.clone()).forgetting(0).to_the_end(), Run::new(plan).to_the_end());
    }
}

#[test]
fn a_cluster_that_begins_again_is_replayed_only_at_the_first_visit() {
    let mut pair = wiped();
    let end = Time(8_000_000);
    let (until, marks) = pair.forgetting.look_ahead(end, &mut || true);
    assert!(until < end && pair.keeping.look_ahead(end, &mut || true).1.starts_with(&marks));

    pair.run_until(end);
    assert!(std::mem::take(&mut pair.replays) > 0);
    pair.seek(Time(1_000_000));
    pair.run_until(end);
    assert_eq!(pair.replays, 0);
}

#[test]
fn the_log_of_an_old_term_is_freed() {
    let mut pair = Pair::busy(1, eager);
    let leader = StartState::at(&pair.keeping).leader().unwrap();
    let client = NodeId(3);
    pair.act(Act::Quiet { client }).unwrap();
    pair.wait(200);
    pair.act(Act::Quiet { client: NodeId(4) }).unwrap();
    pair.act(Act::Put { client, key: "x".into(), value: "last of its term".into() }).unwrap();
    pair.wait(500);
    pair.act(Fault::Crash { node: leader }).unwrap();
    pair.act(Fault::Restart { node: leader }).unwrap();
    pair.act(load(client)).unwrap();
    pair.wait(10_000);

    let has_entry =
        |run: &Timeline<Monitor>| format!("{:?}", run.system().checkers().0).contains("last of its term");
    assert!(has_entry(&pair.keeping) && !has_entry(&pair.forgetting));
}

#[test]
fn a_search_starts_with_checkers_that_have_forgotten_nothing() {
    let pair = Pair::busy(1, eager);
    assert!(pair.has_forgotten());
    let whole = format!("{:?}", pair.keeping.system().checkers().0);
    assert!(format!("{:?}", StartState::at(&pair.forgetting)).contains(&whole));
}

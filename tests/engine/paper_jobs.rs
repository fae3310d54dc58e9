//! How long jobs take and where their tasks run: long polling, and MapReduce as in the paper.

use splitbrain::base::time::Span;
use splitbrain::cluster::attempts::{Attempt, End};
use splitbrain::cluster::config::{Coordination, MapReduce};
use splitbrain::cluster::nodes::{self, View};
use splitbrain::cluster::rules::AnyRule;
use splitbrain::cluster::topology::Topology;
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::{
    Call, FileRequest, Input, Job, JobView, Message, Note, Phase, Program, Stage,
};
use splitbrain::sim::timeline::Timeline;
use splitbrain::sim::{Cause, Fault};
use splitbrain::swarm::mutation::MutationTest;
use splitbrain::swarm::{Plan, Run, profile};
use std::collections::BTreeSet;

fn lab(workers: u16) -> Config {
    Config { servers: 0, clients: 0, workers, long_poll: true, ..Config::default() }
}

fn paper(workers: u16) -> Config {
    Config { map_reduce: MapReduce::Paper, long_poll: false, ..lab(workers) }
}

fn without(rule: &str, config: Config) -> Config {
    Config { without: vec![rule.into()], ..config }
}

/// Returns a word count of equal splits, whose words spread evenly over the reduce tasks.
fn job(maps: u32, split_bytes: usize, reduces: u32) -> Job {
    let words = ('a'..='z').flat_map(|one| ('a'..='z').map(move |other| format!("{other}whale{one} ")));
    let text: String = words.cycle().take(split_bytes / 8).collect();
    Job::new(Program::WordCount, reduces, (0..maps).map(|map| Input::new(&format!("text-{map}"), &text)))
}

#[derive(Clone)]
struct Cluster {
    run: Timeline<Monitor>,
    notes: Vec<nodes::Note>,
    /// The sender and the number of each request to read or write a piece that has arrived.
    pieces: Vec<(NodeId, Call)>,
}

impl Cluster {
    /// Returns a cluster that was idle, and has just accepted a job.
    fn with(config: Config, job: Job) -> Cluster {
        let mut cluster =
            Cluster { run: Timeline::open(config).unwrap(), notes: Vec::new(), pieces: Vec::new() };
        cluster.play(Span::secs(3));
        cluster.act(Act::Submit { job });
        cluster.until(|cluster| cluster.run.system().known_job(None).is_some());
        cluster
    }

    fn act(&mut self, act: impl Into<Act>) {
        self.run.act(act.into()).unwrap();
    }

    fn kill(&mut self, node: NodeId) {
        for fault in [Fault::Crash { node }, Fault::Wipe { node }, Fault::Restart { node }] {
            self.act(fault);
        }
    }

    fn play(&mut self, span: Span) {
        let end = self.run.world().now() + span;
        self.until(|cluster| cluster.run.world().now() >= end);
    }

    fn until(&mut self, is_so: impl Fn(&Cluster) -> bool) {
        let latest = self.run.world().now() + Span::secs(600);
        while !is_so(self) {
            assert!(self.run.step(latest), "the job is stuck: {:?}", self.job());
            let step = self.run.world().last_step();
            self.notes.extend(step.notes().cloned());
            if let Cause::Arrival {
                from,
                body: nodes::Message::MapReduce(Message::File { call, request }),
                ..
            } = &step.cause
                && matches!(request, FileRequest::Read { .. } | FileRequest::Append { .. })
            {
                self.pieces.push((*from, *call));
            }
        }
    }

    /// Runs the job to its end, checks its output, and returns how long it took.
    fn finish(&mut self) -> Span {
        self.until(|cluster| cluster.job().stage == Stage::Done);
        assert_eq!(self.run.system().verdicts().violations(), []);
        assert_eq!(self.run.system().output_is_equal(self.job().id), Some(true));
        self.job().done_at.unwrap().since(self.job().submitted_at)
    }

    fn job(&self) -> &JobView {
        self.run.system().known_job(None).unwrap()
    }

    fn node(&self, name: &str) -> NodeId {
        self.run.system().roster().named(name).unwrap()
    }

    fn attempts(&self, phase: Phase) -> impl Iterator<Item = &Attempt> {
        self.run.system().attempts().iter().filter(move |attempt| attempt.task.phase == phase)
    }

    fn maps_of(&self, worker: NodeId) -> usize {
        self.attempts(Phase::Map).filter(|map| map.worker == worker && map.end == End::Committed).count()
    }

    fn noted(&self, note: Note) -> usize {
        self.notes.iter().filter(|&&one| one == note.into()).count()
    }
}

#[test]
fn eight_workers_are_at_least_six_times_as_fast_as_one() {
    for (name, config) in [("lab", lab as fn(u16) -> Config), ("paper", paper)] {
        for bytes in [800, 64_000] {
            let [one, eight] =
                [1, 8].map(|workers| Cluster::with(config(workers), job(64, bytes, 8)).finish());
            println!("{name}, splits of {bytes} bytes: {one} on one worker, {eight} on eight");
            assert!(one.0 >= 6 * eight.0);
        }
    }
}

#[test]
fn the_reduce_tasks_of_a_small_job_run_side_by_side() {
    let always_overlap = |config: Config| {
        (1..=20).all(|seed| {
            let mut cluster = Cluster::with(Config { seed, ..config.clone() }, job(3, 80, 2));
            cluster.finish();
            let reduces: Vec<_> = cluster.attempts(Phase::Reduce).collect();
            reduces[1].from.since(reduces[0].from) < Span::millis(50)
        })
    };
    for config in [lab(4), paper(4)] {
        assert!(always_overlap(Config {
            servers: 3,
            coordinator: Coordination::Replicated,
            ..config.clone()
        }));
        assert!(always_overlap(config));
    }
    assert!(!always_overlap(Config { long_poll: false, ..lab(4) }));
}

#[test]
fn a_worker_that_crashed_while_it_waited_gets_no_task() {
    let mut cluster = Cluster::with(lab(3), job(3, 80, 3));
    cluster.act(Fault::Crash { node: cluster.node("W1") });
    assert!(cluster.finish() < Span::secs(1));
}

#[test]
fn all_maps_of_a_failed_worker_are_reset_in_one_step() {
    for (note, within) in [(Note::WorkerDead, Span::millis(2_600)), (Note::WorkerRestarted, Span::millis(30))]
    {
        let mut cluster = Cluster::with(paper(4), job(24, 800, 4));
        let node = cluster.node("W2");
        cluster.until(|cluster| cluster.maps_of(node) == 3);
        let failed_at = cluster.run.world().now();
        match note {
            Note::WorkerDead => cluster.act(Fault::Crash { node }),
            _ => cluster.kill(node),
        }
        cluster.until(|cluster| cluster.job().lost > 0);
        assert_eq!((cluster.job().lost, cluster.noted(note)), (3, 1));
        assert!(cluster.run.world().now().since(failed_at) < within);
        cluster.finish();
        assert_eq!(
            cluster.attempts(Phase::Reduce).count(),
            5,
            "only the failed worker's reduce starts again"
        );
    }
}

#[test]
fn a_job_soon_ends_on_its_last_worker_whenever_another_fails() {
    for workers in [1, 2] {
        let mut cluster = Cluster::with(paper(workers), job(3, 80, 3));
        let node = cluster.node("W1");
        while cluster.job().is_running() {
            let mut copy = cluster.clone();
            match workers {
                1 => copy.kill(node),
                _ => copy.act(Fault::Crash { node }),
            }
            assert!(copy.finish() < Span::secs(5), "{workers} workers, {:?}", cluster.run.now());
            cluster.play(Span(1));
        }
    }
}

#[test]
fn a_paused_worker_is_marked_as_failed_and_then_works_again() {
    let mut cluster = Cluster::with(paper(2), job(40, 80, 2));
    let node = cluster.node("W1");
    cluster.until(|cluster| cluster.maps_of(node) == 2);
    cluster.act(Fault::Pause { node });
    cluster.until(|cluster| cluster.maps_of(node) == 0);
    cluster.act(Fault::Resume { node });
    cluster.finish();
    assert!(cluster.maps_of(node) > 2 && cluster.noted(Note::WorkerDead) == 1);
}

#[test]
fn reduce_tasks_fetch_while_maps_run_and_compute_after_the_last() {
    for workers in [1, 4] {
        let mut early = Cluster::with(paper(workers), job(32, 800, workers.into()));
        let mut late = Cluster::with(without("early-shuffle", paper(workers)), job(32, 800, workers.into()));
        early.until(|cluster| cluster.job().stage == Stage::Reduce);
        assert!(early.noted(Note::AwaitsMaps) > 0);
        assert!(early.attempts(Phase::Reduce).all(|reduce| reduce.fetched_at.is_none()));
        late.until(|cluster| cluster.job().stage == Stage::Reduce);
        assert_eq!(late.attempts(Phase::Reduce).count(), 0);
        let [early, late] = [early, late].map(|mut cluster| {
            let last_map = cluster.run.world().now();
            cluster.finish();
            cluster.attempts(Phase::Reduce).map(|reduce| reduce.fetched_at.unwrap().since(last_map)).max()
        });
        assert!(early < late, "{early:?} and {late:?}");
    }
}

#[test]
fn a_reduce_function_that_does_not_wait_gives_a_wrong_output() {
    let mut cluster = Cluster::with(without("reduce-after-all-maps", paper(2)), job(8, 80, 2));
    cluster.until(|cluster| !cluster.job().is_running());
    assert_eq!(cluster.run.system().output_is_equal(cluster.job().id), Some(false));
}

#[test]
fn a_reduce_task_stops_waiting_when_its_job_has_died() {
    let mut cluster = Cluster::with(paper(1), job(8, 80, 1));
    cluster.until(|cluster| cluster.noted(Note::AwaitsMaps) > 0);
    let node = cluster.node("coordinator");
    cluster.act(Fault::Crash { node });
    cluster.act(Fault::Restart { node });
    cluster.play(Span::secs(2));
    assert!(
        matches!(cluster.run.world().view(cluster.node("W1")), Some(View::Worker(view)) if view.attempt.is_none())
    );
}

#[test]
fn backups_beat_a_straggler_but_spare_a_reduce_task_that_waits() {
    let [mut plain, mut backed] = [None, Some(Span::millis(500))].map(|backup_after| {
        let mut cluster = Cluster::with(Config { backup_after, ..paper(4) }, job(32, 800, 2));
        cluster.act(Act::Speed { node: cluster.node("W1"), percent: 1 });
        cluster
    });
    assert!(backed.finish() < plain.finish());
    let slow_reduces = backed.attempts(Phase::Reduce).filter(|one| one.worker == backed.node("W1")).count();
    assert_eq!(backed.job().backups as usize, 1 + slow_reduces);
}

#[test]
fn maps_near_their_input_spare_the_network() {
    let config = Config { topology: Some(Topology::racks(4)), bandwidth: Some(10_000), ..paper(12) };
    let grep =
        Job::new(Program::Grep { pattern: "ship".into() }, 1, job(48, 8_000, 1).spec().inputs.to_vec());
    let [near, anywhere] = [config.clone(), without("maps-near-input", config)].map(|config| {
        let mut cluster = Cluster::with(config, grep.clone());
        let (time, sites) = (cluster.finish(), cluster.run.config().sites());
        let mut reads = [0; 3];
        for map in cluster.attempts(Phase::Map) {
            let from = map.read_from.unwrap();
            reads[usize::from(from != map.worker)
                + usize::from(sites[from.index()] != sites[map.worker.index()])] += 1;
        }
        assert_eq!(reads, [Note::MapLocal, Note::MapInRack, Note::MapRemote].map(|note| cluster.noted(note)));
        (time, reads)
    });
    assert!(near.0 < anywhere.0 && near.1[0] >= 40 && anywhere.1[0] < 24, "{near:?} and {anywhere:?}");
}

#[test]
fn a_map_whose_replicas_are_all_gone_reads_from_the_store() {
    let mut cluster = Cluster::with(paper(3), job(1, 40_000, 1));
    cluster.play(Span::millis(30));
    cluster.kill(cluster.node("W1"));
    cluster.kill(cluster.node("W2"));
    cluster.act(Fault::Crash { node: cluster.node("W3") });
    cluster.finish();
    assert_eq!(cluster.noted(Note::ReplicaUnread), 2);
    assert_eq!(cluster.attempts(Phase::Map).last().unwrap().read_from, Some(cluster.node("store")));
}

#[test]
fn slow_links_and_disks_cause_no_second_transfer_and_no_second_attempt() {
    for config in [lab(4), paper(4)] {
        for (bandwidth, disk_bandwidth) in [(Some(5_000), None), (None, Some(5_000))] {
            let mut config = Config { bandwidth, disk_bandwidth, ..config.clone() };
            config.task_timeout = config.task_timeout_for(&[20_000; 8], 2);
            let mut cluster = Cluster::with(config, job(8, 20_000, 2));
            cluster.finish();
            assert_eq!(cluster.run.system().attempts().iter().count(), 10);
            assert_eq!(cluster.pieces.len(), cluster.pieces.iter().collect::<BTreeSet<_>>().len());
        }
    }
}

#[test]
fn jobs_under_random_faults_end_as_they_should() {
    for profile in [&profile::LONG_POLLS, &profile::PAPER, &profile::PAPER_STANDBYS] {
        for seed in 1..=crate::scaled(15) {
            let outcome = Run::new(Plan::draw(seed, profile, 20)).to_the_end();
            assert_eq!(outcome.violations, [], "{}, seed {seed}", profile.name);
        }
    }
}

#[test]
fn random_runs_notice_each_rule_of_the_paper_that_is_off() {
    for rule in ["reset-dead-workers", "maps-near-input", "early-shuffle"] {
        let test = MutationTest::of(AnyRule::named(rule).unwrap());
        let seed = (1..=40).find(|&seed| test.without(seed).1.is_some()).expect(rule);
        test.with(seed).expect(rule);
    }
}

#[test]
fn only_a_backup_task_replaces_a_stuck_worker_that_answers_pings() {
    for backup_after in [None, Some(Span::secs(1))] {
        let mut cluster = Cluster::with(Config { backup_after, ..paper(4) }, job(8, 800, 2));
        cluster.until(|cluster| cluster.attempts(Phase::Map).next().is_some());
        let node = cluster.attempts(Phase::Map).next().unwrap().worker;
        cluster.act(Fault::Stall { node });
        cluster.play(Span::secs(60));
        assert_eq!(cluster.job().is_running(), backup_after.is_none());
    }
}

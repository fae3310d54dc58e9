//! Jobs whose coordinators crash: where their state is kept in the key/value service, nothing that is
//! finished is lost.

use crate::base::rng::KeyedRng;
use crate::base::time::{Span, Time};
use crate::cluster::act::Act;
use crate::cluster::attempts::End;
use crate::cluster::config::{Config, Coordination};
use crate::cluster::monitor::Monitor;
use crate::cluster::nodes::{AnyNode, View};
use crate::cluster::roster::{coordinator, in_charge};
use crate::node::NodeId;
use crate::protocols::mapreduce::tests::{TEXT, job};
use crate::protocols::mapreduce::{
    Activity, CoordinatorRole, CoordinatorView, Input, Job, JobId, JobView, Program, Stage,
};
use crate::sim::timeline::System;
use crate::sim::{Fault, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

struct Run {
    world: World<AnyNode>,
    monitor: Monitor,
}

impl Run {
    fn open(seed: u64, without: &[&str]) -> Run {
        let config = Config {
            seed,
            servers: 3,
            clients: 0,
            workers: 5,
            coordinator: Coordination::Replicated,
            task_timeout: Span::secs(3),
            without: without.iter().map(|&rule| String::from(rule)).collect(),
            ..Config::default()
        };
        let (monitor, world) = Monitor::open(&config).unwrap();
        Run { world, monitor }
    }

    fn act(&mut self, act: &Act) {
        for action in self.monitor.translate(act, &self.world).unwrap() {
            self.world.act(action).unwrap();
            self.monitor.observe(&self.world, &mut Vec::new());
        }
    }

    /// Runs until the condition holds. Returns false if the time runs out first.
    fn run_to(&mut self, within: Span, mut so: impl FnMut(&Run) -> bool) -> bool {
        let end = self.world.now() + within;
        while !so(self) {
            if self.world.step_until(end).is_none() {
                return false;
            }
            self.monitor.observe(&self.world, &mut Vec::new());
        }
        true
    }

    fn run_for(&mut self, span: Span) {
        self.run_to(span, |_| false);
    }

    fn in_charge(&self) -> Option<(NodeId, &CoordinatorView)> {
        let node = in_charge(&self.world, self.monitor.roster())?;
        match self.world.view(node)? {
            View::Coordinator(view) => Some((node, view)),
            _ => None,
        }
    }

    fn job(&self) -> Option<&JobView> {
        self.in_charge()?.1.job.as_ref()
    }

    fn is_done(&self) -> bool {
        self.job().is_some_and(|job| job.stage == Stage::Done)
    }

    /// Submits as soon as a coordinator is in charge.
    fn submit(&mut self) {
        assert!(self.run_to(Span::secs(20), |run| run.in_charge().is_some_and(|(_, view)| view.epoch > 0)));
        // Many small tasks, so that something is always about to be kept.
        let texts = TEXT.iter().cycle().take(24).enumerate();
        let inputs = texts.map(|(n, text)| Input::new(&format!("p{n}"), text));
        self.act(&Act::Submit { job: Job::new(Program::WordCount, 4, inputs) });
        let running = |run: &Run| run.job().is_some_and(|job| job.stage == Stage::Map);
        assert!(self.run_to(Span::secs(20), running), "the job is accepted and loaded");
    }

    fn completed(&self) -> u32 {
        self.job().map_or(0, |job| job.maps_completed + job.reduces_completed)
    }
}

#[test]
fn a_standby_takes_over_and_knows_what_is_finished() {
    let mut run = Run::open(1, &[]);
    run.submit();
    assert!(run.run_to(Span::secs(20), |run| run.completed() >= 3));
    let finished = run.completed();
    let submitted_at = run.job().unwrap().submitted_at;
    let (first, _) = run.in_charge().unwrap();
    run.act(&Fault::Crash { node: first }.into());
    assert!(run.run_to(Span::secs(10), |run| {
        run.in_charge().is_some_and(|(node, view)| node != first && view.epoch == 2)
    }));
    assert!(run.completed() >= finished, "no finished task is lost");
    assert_eq!(run.job().unwrap().submitted_at, submitted_at, "nor when it was submitted");
    run.act(&Fault::Restart { node: first }.into());
    assert!(run.run_to(Span::secs(60), Run::is_done));
    assert_eq!(run.monitor.output_is_equal(JobId(1)), Some(true));
    assert!(run.monitor.verdicts().all_hold(), "{:?}", run.monitor.verdicts().violations());
}

#[test]
fn a_standby_that_learns_late_of_its_take_over_has_forgotten_no_task() {
    let mut late_take_overs = 0;
    for delay in (0..300).step_by(15) {
        let mut run = Run::open(1, &[]);
        run.submit();
        assert!(run.run_to(Span::secs(20), |run| run.completed() >= 3));
        let (first, _) = run.in_charge().unwrap();
        let standby = run.monitor.roster().coordinators().find(|&node| node != first).unwrap();
        let standby_view = |run: &Run| coordinator(&run.world, standby).unwrap().clone();

        run.act(&Fault::Crash { node: first }.into());
        assert!(run.run_to(Span::secs(10), |run| standby_view(run).role == CoordinatorRole::TakingOver));
        run.run_for(Span::millis(delay));
        run.act(&Fault::Pause { node: standby }.into());
        run.act(&Fault::Restart { node: first }.into());
        assert!(run.run_to(Span::secs(60), |run| run.completed() >= 20));

        let had_job = standby_view(&run).job.is_some();
        run.act(&Fault::Resume { node: standby }.into());
        let gets_job = run.run_to(Span::millis(1), |run| standby_view(run).job.is_some());
        late_take_overs += u32::from(gets_job && !had_job);
        assert!(run.monitor.verdicts().all_hold(), "{delay} ms: {:?}", run.monitor.verdicts().violations());
    }
    assert!(late_take_overs > 0);
}

/// Crashes, partitions and restarts of both coordinators. Returns true if the job is done in the end.
fn stormy(seed: u64, without: &[&str]) -> (Run, bool, u32) {
    let mut run = Run::open(seed, without);
    run.submit();
    let rng = KeyedRng::new(seed).key(99);
    let coordinators: Vec<NodeId> = run.monitor.roster().coordinators().collect();
    for fault in 0..6 {
        let rng = rng.key(fault);
        run.run_for(rng.key(1).within((Span::ZERO, Span::millis(600))));
        let node = coordinators[rng.key(2).below(2) as usize];
        let length = rng.key(3).within((Span::millis(10), Span::secs(5)));
        match rng.key(4).below(3) {
            0 => {
                run.act(&Fault::Isolate { node }.into());
                run.run_for(length);
                run.act(&Fault::Heal.into());
            }
            _ => {
                run.act(&Fault::Crash { node }.into());
                run.run_for(length);
                run.act(&Fault::Restart { node }.into());
            }
        }
    }
    let done = run.run_to(Span::secs(60), Run::is_done);
    let epochs = run.in_charge().map_or(0, |(_, view)| view.epoch);
    (run, done, epochs)
}

#[test]
fn whatever_happens_to_coordinators_the_job_finishes_and_nothing_is_counted_twice() {
    let mut epochs = 0;
    for seed in 0..40 {
        let (run, done, reached) = stormy(seed, &[]);
        assert!(run.monitor.verdicts().all_hold(), "seed {seed}: {}", run.monitor.verdicts().violations()[0]);
        assert!(done, "seed {seed}: the job does not finish");
        epochs += reached;
    }
    assert!(epochs > 80, "too few changes of hands: {epochs}");
}

#[test]
fn a_task_that_counts_before_it_is_kept_is_forgotten_and_that_is_noticed() {
    let noticed = (0..40).any(|seed| {
        let (run, ..) = stormy(seed, &["kept-before-counted"]);
        run.monitor.verdicts().of(crate::check::Property::NoTaskForgotten).is_some()
    });
    assert!(noticed);
}

#[test]
fn a_job_whose_inputs_are_still_being_loaded_dies_with_its_coordinator() {
    let mut run = Run::open(3, &[]);
    run.run_to(Span::secs(20), |run| run.in_charge().is_some_and(|(_, view)| view.epoch > 0));
    run.act(&Act::Submit { job: job(Program::WordCount, 4) });
    assert!(run.run_to(Span::secs(5), |run| run.job().is_some_and(|job| job.stage == Stage::Loading)));
    let (first, _) = run.in_charge().unwrap();
    run.act(&Fault::Crash { node: first }.into());
    assert!(run.run_to(Span::secs(20), |run| run.in_charge().is_some_and(|(_, view)| view.epoch == 2)));
    let (_, view) = run.in_charge().unwrap();
    assert_eq!((view.job.as_ref().map(|job| job.id), view.died), (None, Some(JobId(1))));
    assert!(run.world.now() > Time::ZERO);
}

#[test]
fn a_job_that_is_submitted_while_nobody_is_in_charge_is_run_by_whoever_takes_over() {
    let mut run = Run::open(4, &[]);
    // At first no coordinator is in charge yet. Later the one in charge is down.
    for crashes in [false, true] {
        let first = run.monitor.roster().coordinators().next().unwrap();
        if crashes {
            run.act(&Fault::Crash { node: first }.into());
        }
        run.act(&Act::Submit { job: job(Program::WordCount, 4) });
        let id = JobId(1 + u32::from(crashes));
        let done = |run: &Run| run.is_done() && run.job().is_some_and(|job| job.id == id);
        assert!(run.run_to(Span::secs(60), done) && run.monitor.verdicts().all_hold());
        assert_eq!(run.monitor.output_is_equal(id), Some(true));
        assert_eq!(run.in_charge().map(|(node, _)| node != first), Some(crashes));
    }
}

#[test]
fn an_attempt_whose_report_arrives_after_its_workers_crash_has_been_committed() {
    let mut run = Run::open(6, &[]);
    run.submit();
    let reports = |run: &Run| {
        let activity = |node| match run.world.view(node) {
            Some(View::Worker(view)) if view.activity == Activity::Reporting => {
                view.attempt.as_ref().map(|run| run.task)
            }
            _ => None,
        };
        let mut workers = run.monitor.roster().workers();
        workers.find_map(|node| Some((node, activity(node)?)))
    };
    assert!(run.run_to(Span::secs(20), |run| reports(run).is_some()));
    let (worker, task) = reports(&run).unwrap();
    // The report is on its way.
    run.run_for(Span::millis(1));
    run.act(&Fault::Crash { node: worker }.into());
    let completed =
        |run: &Run| run.job().and_then(|job| job.task(task)).is_some_and(|task| task.is_completed());
    assert!(run.run_to(Span::secs(20), completed));
    let mut ends =
        run.monitor.attempts().iter().filter(|attempt| (attempt.task, attempt.worker) == (task, worker));
    assert_eq!(ends.next().map(|attempt| attempt.end), Some(End::Committed));
}

#[test]
fn a_job_that_failed_has_failed_for_whoever_takes_over() {
    let mut run = Run::open(5, &[]);
    assert!(run.run_to(Span::secs(20), |run| run.in_charge().is_some_and(|(_, view)| view.epoch > 0)));
    let input = Input::new("bad", "to see\n\u{fffd} is no text");
    run.act(&Act::Submit { job: Job::new(Program::WordCount, 2, [input]) });
    let failed = |run: &Run| run.job().is_some_and(|job| job.stage == Stage::Failed);
    assert!(run.run_to(Span::secs(60), failed));
    let over = run.job().unwrap().done_at;
    let (first, _) = run.in_charge().unwrap();
    run.act(&Fault::Crash { node: first }.into());
    assert!(run.run_to(Span::secs(20), |run| run.in_charge().is_some_and(|(_, view)| view.epoch == 2)));
    assert!(failed(&run) && run.job().unwrap().done_at == over);
    assert!(run.monitor.verdicts().all_hold(), "{:?}", run.monitor.verdicts().violations());
    // It does not say that the job died with it: what was kept outlives it.
    run.act(&Fault::Restart { node: first }.into());
    let died = |run: &Run| match run.world.view(first) {
        Some(View::Coordinator(view)) => view.died,
        _ => None,
    };
    run.run_for(Span::secs(1));
    assert_eq!(died(&run), None);
}

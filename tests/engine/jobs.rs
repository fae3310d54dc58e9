//! Tests of jobs with chosen faults: a crash after every single write, and attempts that finish after their
//! task was given to another worker.

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::nodes::{Message, View};
use splitbrain::cluster::{Act, AnyNode, Config, Monitor};
use splitbrain::node::{Effect, NodeId};
use splitbrain::protocols::mapreduce::{
    Activity, Input, Job, JobId, JobView, MapOutput, Program, Records, Spec, Stage, TaskId,
};
use splitbrain::sim::timeline::System;
use splitbrain::sim::{Cause, Fault, World};

/// A lab with two workers and a job.
#[derive(Clone)]
struct Ground {
    config: Config,
    world: World<AnyNode>,
    monitor: Monitor,
}

fn job() -> Job {
    let texts = ["the sea and the whale", "the whale, the ship", "a ship at sea"];
    let inputs = texts.iter().enumerate().map(|(n, text)| Input::new(&format!("moby-{n}"), text));
    let spec = Job::new(Program::WordCount, 2, inputs).spec().clone();
    Job::from(Spec { records: Records::Lines, combine: true, ..spec })
}

impl Ground {
    fn new(map_output: MapOutput) -> Ground {
        let config = Config {
            servers: 1,
            clients: 0,
            workers: 2,
            task_timeout: Span::millis(600),
            intermediate: map_output,
            ..Config::default()
        };
        let (monitor, world) = Monitor::open(&config).expect("a lab of two workers");
        let mut ground = Ground { config, world, monitor };
        ground.until(|ground| ground.coordinator_is_up());
        ground.act(&Act::Submit { job: job() });
        ground
    }

    fn coordinator_is_up(&self) -> bool {
        self.config.roster().coordinators().next().is_some_and(|node| self.world.view(node).is_some())
    }

    fn act(&mut self, act: &Act) {
        let actions = self.monitor.translate(act, &self.world).expect("it can be done");
        for action in actions {
            self.world.act(action).expect("it can be done now");
            self.monitor.observe(&self.world, &mut Vec::new());
        }
    }

    fn step(&mut self, latest: Time) -> bool {
        let stepped = self.world.step_until(latest).is_some();
        if stepped {
            self.monitor.observe(&self.world, &mut Vec::new());
        }
        stepped
    }

    fn sleep(&mut self, span: Span) {
        let latest = self.world.now() + span;
        while self.step(latest) {}
    }

    fn until(&mut self, is_so: impl Fn(&Ground) -> bool) {
        let latest = self.world.now() + Span::secs(30);
        while !is_so(self) {
            assert!(self.step(latest), "it is not so after half a minute");
        }
    }

    fn job(&self) -> &JobView {
        let node = self.config.roster().coordinators().next().expect("there is one");
        match self.world.view(node) {
            Some(View::Coordinator(view)) => view.job.as_ref().expect("a job was submitted"),
            _ => panic!("the coordinator is up"),
        }
    }

    fn worker(&self, place: usize) -> NodeId {
        self.config.roster().workers().nth(place).expect("there are two")
    }

    /// Returns what a worker does, and at which attempt at which task.
    fn activity(&self, worker: NodeId) -> Option<(Activity, Option<(TaskId, u32)>)> {
        let Some(View::Worker(view)) = self.world.view(worker) else { return None };
        Some((view.activity, view.attempt.as_ref().map(|attempt| (attempt.task, attempt.attempt))))
    }

    fn works_on(&self, worker: NodeId, task: TaskId) -> bool {
        matches!(self.activity(worker), Some((Activity::Working { .. }, Some((on, _)))) if on == task)
    }

    /// Runs the job to its end, lets slow workers finish, and asserts that the result is correct.
    fn ends_well(&mut self, after: &str) {
        self.until(|ground| ground.job().stage == Stage::Done);
        self.sleep(Span::secs(3));
        let violations = self.monitor.verdicts().violations();
        assert!(violations.is_empty(), "{after}: {}", violations[0]);
        assert_eq!(self.monitor.output_is_equal(JobId(1)), Some(true), "{after}");
        let job = self.job();
        assert_eq!((job.maps_completed, job.reduces_completed), (3, 2), "{after}");
    }

    /// Returns the node that wrote files in the last step, and the node that asked for it.
    fn wrote(&self) -> Option<(NodeId, NodeId)> {
        let step = self.world.last_step();
        let writes = step.effects.iter().any(|effect| matches!(effect, Effect::Write(_)));
        match &step.cause {
            Cause::Arrival { from, to, body: Message::MapReduce(_), .. } if writes => Some((*to, *from)),
            _ => None,
        }
    }
}

/// Crashes the two nodes that are involved in a write, after every write of a whole job.
#[test]
fn whoever_crashes_right_after_whichever_write_the_output_is_the_same() {
    for map_output in [MapOutput::Shared, MapOutput::Local] {
        let mut ground = Ground::new(map_output);
        let coordinator = ground.config.roster().coordinators().next();
        let mut crashes = 0;
        while ground.job().stage != Stage::Done {
            assert!(ground.step(Time::ZERO + Span::secs(60)), "the job ends");
            let Some((keeper, writer)) = ground.wrote() else { continue };
            let mut victims = vec![keeper, writer];
            victims.dedup();
            for node in victims.into_iter().filter(|&node| Some(node) != coordinator) {
                // A crash at once loses the write. A crash when the write is done may lose the answer.
                for wait in [Span::ZERO, Span::millis(5)] {
                    let mut other = ground.clone();
                    other.sleep(wait);
                    other.act(&Fault::Crash { node }.into());
                    other.sleep(Span::millis(100));
                    other.act(&Fault::Restart { node }.into());
                    let (name, step) = (ground.config.roster().name(node), ground.world.steps());
                    other.ends_well(&format!("{name} crashed {wait} after step {step}, {map_output:?}"));
                    crashes += 1;
                }
            }
        }
        ground.ends_well("nobody crashed");
        assert!(crashes > 40, "{crashes} crashes, {map_output:?}");
    }
}

/// A worker takes so long for a task that the other worker gets it too. Both finish, in either order.
#[test]
fn a_slow_attempt_that_finishes_after_its_task_was_given_to_another_is_counted_once() {
    for task in [TaskId::map(0), TaskId::reduce(0)] {
        for slow_is_first in [true, false] {
            let mut ground = Ground::new(MapOutput::Shared);
            let (one, other) = (ground.worker(0), ground.worker(1));
            ground.until(|ground| ground.works_on(one, task) || ground.works_on(other, task));
            let (slow, quick) = if ground.works_on(one, task) { (one, other) } else { (other, one) };
            let work = |node| (node, String::from("work"));
            let ((node, timer), by) = (work(slow), Span::secs(20));
            ground.act(&Fault::Postpone { node, timer, by }.into());
            ground.until(|ground| ground.works_on(quick, task));
            assert_eq!(ground.job().reissued, 1, "{task} was given to another");
            let (first, second) = if slow_is_first { (slow, quick) } else { (quick, slow) };
            if slow_is_first {
                let (node, timer) = work(quick);
                ground.act(&Fault::Postpone { node, timer, by: Span::millis(300) }.into());
            }
            let (node, timer) = work(first);
            ground.act(&Fault::Fire { node, timer }.into());
            ground.until(|ground| ground.job().task(task).is_some_and(|task| task.is_completed()));
            if second == slow {
                // If this was the last task, the coordinator first has the temporary files removed.
                ground.sleep(Span::millis(100));
                let (node, timer) = work(slow);
                ground.act(&Fault::Fire { node, timer }.into());
            }
            ground.ends_well(&format!("{task} was finished by {first:?} and then by {second:?}"));
            assert!(ground.job().late_reports == 1, "{task}: {} late", ground.job().late_reports);
        }
    }
}

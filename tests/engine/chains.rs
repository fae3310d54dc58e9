//! A chain of jobs ends with the output of a local run, whichever node fails at whichever moment.

use splitbrain::base::time::Span;
use splitbrain::check::mapreduce::sequential;
use splitbrain::cluster::config::{Coordination, MapReduce};
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::roster::{coordinator, in_charge};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::describe::headline;
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::{
    Engine, File, Input, Job, JobId, JobView, MapOutput, Module, Records, Spec, Stage, StoreView, local,
};
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::Timeline;
use splitbrain_script::QuickJs;
use std::rc::Rc;

/// Two rounds on the previous output, and then a step on the first input.
const CODE: &str = r#"
const map = (_, line, emit) => line.split("\t").forEach((word) => emit(word, previous.lines.join(" ").length));
const reduce = (word, sizes) => `${sizes}:${previous.lines.length}`;
export const steps = [{ map, reduce, rounds: 2 }, { map, reduce, input: "original" }];"#;

fn job() -> Job {
    let job =
        Job::new(Module::new(CODE.into()).into(), 2, [Input::new("x", "a\tb\nc"), Input::new("y", "b\td")]);
    Spec { records: Records::Lines, ..job.spec().clone() }.into()
}

#[derive(Clone)]
struct Chain(Timeline<Monitor>);

impl Chain {
    /// Returns a run whose first job has its input.
    fn begun(coordinator: Coordination, intermediate: MapOutput) -> Chain {
        Chain::begun_in(Config { coordinator, intermediate, ..Config::default() })
    }

    fn begun_in(config: Config) -> Chain {
        let servers = u16::from(config.coordinator == Coordination::Replicated);
        let config =
            Config { servers, clients: 0, workers: 2, engine: Engine::new(Rc::new(QuickJs)), ..config };
        let mut chain = Chain(Timeline::open(config).unwrap());
        chain.play(3_000);
        chain.0.act(Act::Submit { job: job() }).unwrap();
        chain.reach(Stage::Map);
        chain
    }

    fn job(&self) -> Option<&JobView> {
        self.0.system().known_job(None)
    }

    fn play(&mut self, millis: u64) {
        let until = self.0.world().now() + Span::millis(millis);
        while self.0.step(until) {}
    }

    fn reach(&mut self, stage: Stage) {
        let until = self.0.world().now() + Span::secs(120);
        while self.job().is_none_or(|job| job.stage != stage) {
            assert!(self.0.step(until), "the chain does not reach {stage:?}: {:?}", self.job());
        }
    }

    fn coordinator(&self) -> NodeId {
        in_charge(self.0.world(), self.0.system().roster()).unwrap()
    }

    fn store(&self) -> &StoreView {
        let Some(View::Store(store)) = self.0.world().view(self.0.system().roster().store().unwrap()) else {
            panic!("the store is down")
        };
        store
    }

    /// Calls `disturb` on a copy of the run after every `stride` steps, and checks how that copy ends.
    fn at_every_moment(mut self, stride: u32, disturb: impl Fn(&mut Chain)) {
        let expected = local::run(&job(), &self.0.config().engine).unwrap().outputs;
        while self.job().unwrap().stage != Stage::Done {
            let mut copy = self.clone();
            disturb(&mut copy);
            copy.reach(Stage::Done);
            copy.play(2_000);
            let outputs: Vec<_> =
                copy.store().outputs(JobId(3)).map(|(_, file)| file.text().as_str().into()).collect();
            assert_eq!(expected, outputs, "at {:?}", self.0.now());
            assert!(
                copy.0.system().verdicts().all_hold(),
                "at {:?}: {:?}",
                self.0.now(),
                copy.0.system().verdicts()
            );
            (0..stride).for_each(|_| assert!(self.0.step(self.0.world().now() + Span::secs(9))));
        }
    }
}

#[test]
fn a_standby_continues_a_chain() {
    Chain::begun(Coordination::Replicated, MapOutput::Shared).at_every_moment(2, |chain| {
        chain.0.act(Fault::Crash { node: chain.coordinator() }).unwrap();
    });
}

#[test]
fn a_chain_as_in_the_paper_survives_its_coordinator_and_a_worker() {
    let config =
        Config { map_reduce: MapReduce::Paper, coordinator: Coordination::Replicated, ..Config::default() };
    Chain::begun_in(config).at_every_moment(7, |chain| {
        let worker = chain.0.system().roster().workers().next().unwrap();
        for node in [chain.coordinator(), worker] {
            chain.0.act(Fault::Crash { node }).unwrap();
        }
    });
}

#[test]
fn a_deposed_coordinator_does_not_disturb_a_chain() {
    Chain::begun(Coordination::Replicated, MapOutput::Shared).at_every_moment(3, |chain| {
        let node = chain.coordinator();
        chain.0.act(Fault::Pause { node }).unwrap();
        chain.play(4_500);
        chain.0.act(Fault::Resume { node }).unwrap();
    });
}

#[test]
fn an_attempt_that_wakes_after_its_round_changes_no_output() {
    for disks in [MapOutput::Shared, MapOutput::Local] {
        Chain::begun(Coordination::Plain, disks).at_every_moment(2, |chain| {
            let node = chain.0.system().roster().workers().next().unwrap();
            chain.0.act(Fault::Pause { node }).unwrap();
            chain.reach(Stage::Done);
            chain.0.act(Fault::Resume { node }).unwrap();
        });
    }
}

#[test]
fn a_chain_survives_a_restart_of_the_store() {
    Chain::begun(Coordination::Plain, MapOutput::Shared).at_every_moment(2, |chain| {
        let node = chain.0.system().roster().store().unwrap();
        chain.0.act(Fault::Crash { node }).unwrap();
        chain.play(500);
        chain.0.act(Fault::Restart { node }).unwrap();
    });
}

#[test]
fn only_the_last_job_keeps_its_intermediate_files() {
    let mut chain = Chain::begun(Coordination::Plain, MapOutput::Shared);
    chain.reach(Stage::Done);
    let kept = chain.store().files.iter().filter(|(name, _)| matches!(name.file, File::Intermediate { .. }));
    assert_eq!(kept.map(|(name, _)| name.job).collect::<Vec<_>>(), [JobId(3); 4]);
}

#[test]
fn between_two_steps_a_chain_takes_no_other_job_and_dies_with_a_single_coordinator() {
    let mut chain = Chain::begun(Coordination::Plain, MapOutput::Shared);
    chain.reach(Stage::StepDone);
    let node = chain.coordinator();
    let narration = |chain: &Chain| headline(chain.0.world(), chain.0.system()).text;
    assert_eq!(narration(&chain), "This step is done, and its output goes to the next one.");
    let _ = chain.0.act(Act::Submit { job: job() });
    assert_eq!(chain.job().unwrap().id, JobId(1));
    chain.0.act(Fault::Crash { node }).unwrap();
    chain.0.act(Fault::Restart { node }).unwrap();
    assert_eq!(coordinator(chain.0.world(), node).unwrap().died, Some(JobId(1)));
    assert_eq!(narration(&chain), "The job was lost when its coordinator crashed.");
}

#[test]
fn the_sequential_run_allows_as_much_output_as_all_reduce_tasks() {
    let code = "const map = (name, _, emit) => emit(name, 1), reduce = () => 'x'.repeat(25e6)";
    let job = Job::new(Module::new(code.into()).into(), 2, [Input::new("a", ""), Input::new("b", "")]);
    assert_eq!(sequential::run(&job, &Engine::new(Rc::new(QuickJs))).unwrap().lines.len(), 2);
}

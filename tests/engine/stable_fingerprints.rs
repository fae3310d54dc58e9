//! A run's fingerprint leaves out the texts and lines of the errors in users' code.

use splitbrain::addons::workshop::scripted::interpreter::{Answer, Task};
use splitbrain::addons::workshop::scripted::{Interpreter, Protocol, ProtocolError, Runtime};
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::config::Coordination;
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::script::{self, Failure, FailureKind};
use splitbrain::protocols::mapreduce::{Engine, Input, Job, Program};
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain_script::Protocols;
use std::rc::Rc;

fn wait(run: &mut Timeline<Monitor>, seconds: u64) {
    run.seek(Target { at: run.now().at + Span::secs(seconds), step: None }, &mut || true);
}

/// An interpreter in which every handler and every map fails, with this text and line.
#[derive(Clone, Copy)]
struct Failing(&'static str, u32);

/// The same error, as two releases might report it.
const WORDINGS: [Failing; 2] = [Failing("x is not defined", 1), Failing("there is no variable x", 22)];

impl Interpreter for Failing {
    fn run(&self, code: &str, nodes: u16, task: &Task) -> Result<Answer, ProtocolError> {
        match task {
            Task::Handle(_) => Err(ProtocolError::new(Some(self.1), self.0)),
            _ => Protocols::default().run(code, nodes, task),
        }
    }
}

impl script::Interpreter for Failing {
    fn run(&self, _: &str, call: &script::Call<'_>) -> Result<script::Answer, Failure> {
        let place = Some(self.1);
        match call {
            script::Call::Check => Ok(script::Answer::default()),
            _ => Err(Failure { line: place, column: place, ..Failure::new(FailureKind::Thrown, self.0) }),
        }
    }
}

#[test]
fn a_stable_fingerprint_does_not_depend_on_the_wording_of_a_handlers_error() {
    for stable_fingerprint in [false, true] {
        let [one, other] = WORDINGS.map(|failing| {
            let config =
                Config::of_protocol(Protocol::new("start(() => x);", 1), &Runtime::new(Rc::new(failing)));
            let mut run = Timeline::<Monitor>::open(Config { stable_fingerprint, ..config }).unwrap();
            run.seek(Target { at: Time(1_000), step: None }, &mut || true);
            assert_eq!(run.system().claims().unwrap().failure().unwrap().message, failing.0);
            run.world().fingerprint()
        });
        assert_eq!(one == other, stable_fingerprint);
    }
}

/// Returns a run in which a job has failed.
fn failed_job(failing: Failing, config: Config) -> Timeline<Monitor> {
    let engine = Engine::new(Rc::new(failing));
    let mut run = Timeline::open(Config { servers: 1, clients: 0, workers: 1, engine, ..config }).unwrap();
    wait(&mut run, 5);
    let job = Job::new(Program::Script { code: "x".into() }, 1, [Input::new("a.txt", "text")]);
    run.act(Act::Submit { job }).unwrap();
    wait(&mut run, 10);
    run
}

/// Returns the node that shows a failed job, and the text of that failure.
fn shown_failure(run: &Timeline<Monitor>) -> (NodeId, String) {
    let shown = |node| match run.world().view(node)? {
        View::Coordinator(view) => Some((node, view.job.as_ref()?.failure.as_ref()?.failure.message.clone())),
        _ => None,
    };
    run.world().ids().find_map(shown).expect("the job has failed")
}

#[test]
fn a_stable_fingerprint_does_not_depend_on_the_wording_of_a_jobs_failure() {
    for coordinator in [Coordination::Plain, Coordination::Replicated] {
        for stable_fingerprint in [false, true] {
            let [one, other] = WORDINGS.map(|failing| {
                let run =
                    failed_job(failing, Config { coordinator, stable_fingerprint, ..Config::default() });
                assert_eq!(shown_failure(&run).1, failing.0);
                run.world().fingerprint()
            });
            assert_eq!(one == other, stable_fingerprint, "{coordinator:?}");
        }
    }
}

#[test]
fn a_standby_that_takes_over_a_failed_job_says_how_to_see_the_error() {
    let config =
        Config { coordinator: Coordination::Replicated, stable_fingerprint: true, ..Config::default() };
    let mut run = failed_job(WORDINGS[0], config);
    run.act(Fault::Crash { node: shown_failure(&run).0 }).unwrap();
    wait(&mut run, 10);
    assert!(shown_failure(&run).1.contains("run it again"));
}

//! A user's tests of a service and of a job, with the calls of `Simulation`.

use splitbrain::cluster::{Watch, attempts::End};
use splitbrain::scenario::{PlayErrorKind, Scenario};
use splitbrain::sim::timeline::Timeline;
use splitbrain::simulation::{
    Config, Error, Input, Job, JobId, JobOutput, Op, Program, Reply, RustJob, Simulation, Span,
};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    service()?;
    jobs()?;
    Ok(())
}

fn get(run: &mut Simulation) -> Result<Reply, Error> {
    run.call("C1", Op::Get { key: "ship".into() })
}

fn service() -> Result<(), Error> {
    let mut run = Simulation::open(Config { seed: 7, servers: 3, workers: 0, ..Config::default() })?;
    run.call("C1", Op::Put { key: "ship".into(), value: "Pequod".into() })?;
    let first: String = run.until_leader()?;
    let before = run.now();

    run.play("partition leader | others")?;
    assert_eq!(get(&mut run)?, Reply::Value(Some("Pequod".into())));
    assert_ne!(run.until_leader()?, first);
    run.play("heal")?;
    let deposed = run.node(&first)?;
    run.until(|run| run.server(deposed).is_some_and(|server| server.raft.commit_index >= 2))?;
    run.run_for(Span::secs(1))?;
    assert!(run.verdicts().all_hold());
    assert!(Scenario::parse(&run.story("A new leader")?).is_ok());
    let timeline: &Timeline<Watch> = run.timeline()?;
    assert!(timeline.saved_run().to_json().is_ok());

    run.seek(before)?;
    run.play("crash S1 S2")?;
    run.set_timeout(Span::secs(2));
    match get(&mut run) {
        Err(Error::Timeout { at, .. }) => assert!(at > before.at),
        other => panic!("a minority has answered: {other:?}"),
    }
    assert!(matches!(run.node("S9"), Err(Error::InvalidArgument(_))));
    assert!(matches!(run.call("S3", Op::Get { key: "ship".into() }), Err(Error::Refused(_))));
    let typo = run.play("wait 1 ms\ncrsh S3");
    assert!(matches!(typo, Err(Error::Line(error)) if error.kind == PlayErrorKind::Syntax && error.line == 2));
    Ok(())
}

fn words(_name: &str, text: &str) -> Vec<(String, String)> {
    text.split(' ').map(|word| (word.into(), "1".into())).collect()
}

fn jobs() -> Result<(), Error> {
    let mut run = Simulation::open(Config { servers: 0, clients: 0, workers: 3, ..Config::default() })?;
    let inputs = || [Input::new("a", "to be or"), Input::new("b", "not to be")];
    let unit = String::from("x");
    let count = move |_word: &str, ones: &[&str]| format!("{}{unit}", ones.len());

    let job: JobId = run.submit(RustJob::new(words, count, 1, inputs()))?;
    run.play("until a worker is busy\nname VICTIM a busy worker\ncrash VICTIM")?;
    let JobOutput { files, equal, .. } = run.until_output(job)?;
    assert_eq!(files, ["be 2x\nnot 1x\nor 1x\nto 2x\n"]);
    assert!(equal && run.attempts().iter().any(|attempt| attempt.end == End::Crashed));

    let built_in = run.run_job(Job::new(Program::WordCount, 1, inputs()))?;
    assert_eq!(built_in.files, ["be 2\nnot 1\nor 1\nto 2\n"]);
    Ok(())
}

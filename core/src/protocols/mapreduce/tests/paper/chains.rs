//! Tests of chains of jobs (§3.1): what each step reads, and how a coordinator gets from one step to the
//! next.

use super::*;
use crate::protocols::mapreduce::script::{self, Failure, FailureKind, Interpreter};
use crate::protocols::mapreduce::tests::simulator::{Simulator, Weather};
use crate::protocols::mapreduce::user_program::{Details, Position};

/// A program of three steps, whose result depends on every input that a step can have:
///
/// 0. counts the words of the inputs, except the one in the side file `stop`;
/// 1. reads that output, keeps the words that occur more than once, and counts them as `frequent`;
/// 2. reads the original inputs again, and lists for each word of the previous output its inputs, its count
///    and that counter.
///
/// It throws when it is asked what follows the step that its parameter `fail-after` names.
struct FrequentWords;

impl Interpreter for FrequentWords {
    fn run(&self, _: &str, _: &script::Call<'_>) -> Result<script::Answer, Failure> {
        unreachable!("the program is a module")
    }

    fn run_module(
        &self,
        module: &Module,
        call: &script::Call<'_>,
    ) -> Result<(script::Answer, Details), Failure> {
        let position = module.position.clone().unwrap_or_default();
        let mut answer = script::Answer::default();
        let mut details = Details::default();

        match call {
            script::Call::Check if position.is_done => details.next = next_step(module, position)?,
            script::Call::Map { records, .. } => {
                answer.pairs =
                    records.iter().flat_map(|(name, text)| map(module, &position, name, text)).collect();
                if position.step == 1 {
                    answer.counters.push(("frequent".into(), answer.pairs.len() as u64));
                }
            }
            script::Call::Reduce { groups, .. } => {
                answer.texts = groups.iter().map(|(word, values)| reduce(&position, word, values)).collect();
            }
            _ => {}
        }
        Ok((answer, details))
    }
}

fn next_step(module: &Module, done: Position) -> Result<Option<Position>, Failure> {
    if module.params.get("fail-after") == Some(&format!("{}", done.step)) {
        return Err(Failure::new(FailureKind::Thrown, "no next step"));
    }
    let step = done.step + 1;
    Ok((step < 3).then_some(Position { step, reads_original: step == 2, is_done: false, ..done }))
}

fn map(module: &Module, position: &Position, name: &str, text: &str) -> Vec<(String, String)> {
    let stop = module.files["stop"].text();
    let words = text.split(' ').filter(|word| **word != *stop);
    let pairs: Vec<(&str, &str)> = match position.step {
        0 => words.map(|word| (word, "1")).collect(),
        1 => text.split_once(' ').filter(|(_, count)| *count != "1").into_iter().collect(),
        _ => words.filter(|word| previous_line(position, word).is_some()).map(|word| (word, name)).collect(),
    };
    pairs.into_iter().map(|(key, value)| (key.into(), value.into())).collect()
}

fn reduce(position: &Position, word: &str, values: &[&str]) -> String {
    let values = values.join("+");
    match previous_line(position, word) {
        Some(line) => format!("{line} in {values}, one of {}\n", position.counters.get("frequent")),
        None => format!("{word} {values}\n"),
    }
}

fn previous_line(position: &Position, word: &str) -> Option<String> {
    position.output.text().lines().find(|line| line.split(' ').next() == Some(word)).map(String::from)
}

/// The output of the last step. The two words belong to different reduce tasks.
const RESULT: [&str; 2] = ["sea 1+1 in a+b, one of 2", "ship 1+1+1 in b+c+c, one of 2"];

/// The number of tasks of the first step: three maps and two reduces.
const FIRST_TASKS: u32 = 5;

fn chained() -> Config {
    Config { engine: Engine::new(Rc::new(FrequentWords)), ..config() }
}

fn chained_as_in_the_paper() -> Config {
    Config { engine: chained().engine, ..paper() }
}

fn position(program: &Program) -> Position {
    program.module().and_then(|module| module.position.clone()).expect("it is a later step")
}

/// Returns an attempt at a task of job 2, whose step reads the original input and the previous output.
fn reading_original(task: TaskId) -> Assignment {
    let position = Position { reads_original: true, ..Position::default() };
    let module = Module { position: Some(position), ..Module::default() };
    Assignment { job: JobId(2), recipe: Job::new(module.into(), 2, []).recipe().clone(), ..assignment(task) }
}

fn chain_with(params: &[(&str, &str)]) -> Job {
    let mut module = Module::new("frequent words".into());
    module.files.insert("stop".into(), "the".into());
    module.params = params.iter().map(|&(name, value)| (name.into(), value.into())).collect();
    let inputs = [("a", "the whale the sea"), ("b", "sea ship"), ("c", "ship the ship")];
    Job::new(module.into(), 2, inputs.map(|(name, text)| JobInput::new(name, text)))
}

fn chain() -> Job {
    chain_with(&[])
}

/// Returns a coordinator that has just heard of the last task of the first step.
fn between_steps(job: &Job) -> Harness<Coordinator> {
    let mut coordinator = Harness::loaded(job, &chained());
    coordinator.completes_tasks(W1, FIRST_TASKS);
    coordinator
}

#[test]
fn a_chain_that_runs_in_one_place_gives_the_result_of_its_last_step() {
    let local = local::run(&chain(), &chained().engine).unwrap();
    let outputs: Vec<String> = local.outputs.iter().map(|file| file.text().trim_end().into()).collect();
    assert_eq!(outputs, RESULT);
}

#[test]
fn workers_give_the_same_result_on_a_bad_network_and_only_the_last_step_is_announced() {
    let configs =
        [chained(), Config { map_output: MapOutput::Local, ..chained() }, chained_as_in_the_paper()];
    for (seed, config) in (0..9).zip(configs.into_iter().cycle()) {
        let mut sim = Simulator::new(seed, 3, &Config { chunk: 8, ..config });
        sim.weather = Weather::ROUGH;
        sim.submit(&chain());
        assert!(sim.run_to(|sim| sim.is_done(3)).is_some(), "seed {seed}");
        assert_eq!(sim.lines(3), RESULT, "seed {seed}");
        assert!(!sim.is_done(1) && !sim.is_done(2), "seed {seed}");
        let counters = position(&sim.job().unwrap().job.spec().app).counters;
        assert_eq!(
            counters.iter().collect::<Vec<_>>(),
            [("frequent", 2)],
            "only the program's own are passed on"
        );
    }
}

#[test]
fn between_two_steps_the_chain_still_runs() {
    let mut coordinator = between_steps(&chain());
    assert_eq!((coordinator.job().stage, coordinator.outputs()), (Stage::StepDone, [].into()));
    assert!(coordinator.node.view().is_running());
    assert_eq!(coordinator.restarted(&chained()).node.view().died, Some(JobId(1)));
    coordinator.submit(&single_split());
    assert_eq!(coordinator.outputs(), [Output::Refused(Refused::Running { job: JobId(1) })]);
}

#[test]
fn the_next_step_loads_nothing_and_removes_only_the_intermediate_files_of_the_step_before() {
    let mut stores = Stores::new();
    let name = |job, file| FileName { job: JobId(job), file };
    let intermediate = File::Intermediate { map: 0, reduce: 0 };
    let kept = [SPLIT, name(1, File::Output(0)), name(2, intermediate)];
    let files = kept.into_iter().chain([name(1, intermediate)]).collect();
    let request = FileRequest::Create { files, truncate: false };
    stores.files.hear(W1, Message::File { call: Call::default(), request });

    let mut coordinator = between_steps(&chain());
    stores.serve(&mut coordinator);
    let job = coordinator.job();
    assert_eq!((job.id, job.stage, job.job.map_tasks()), (JobId(2), Stage::Map, 2));
    assert_eq!(stores.files.node.view().files.iter().map(|(&name, _)| name).collect::<Vec<_>>(), kept);
}

#[test]
fn a_program_that_fails_to_name_its_next_step_fails_the_job() {
    let mut coordinator = between_steps(&chain_with(&[("fail-after", "0")]));
    Stores::new().serve(&mut coordinator);
    assert_eq!(coordinator.outputs(), [Output::JobFailed { job: JobId(1) }]);
}

#[test]
fn a_later_step_cannot_be_submitted() {
    let mut coordinator = between_steps(&chain());
    Stores::new().serve(&mut coordinator);
    let second_step = Job::new(coordinator.job().job.spec().app.clone(), 1, [JobInput::new("a", "sea 2")]);
    assert!(matches!(second_step.check(&chained().engine), Err(JobError::Program(_))));
}

#[test]
fn a_successor_runs_the_next_step_once_wherever_its_predecessor_crashed() {
    let config = replicated(chained());
    // The predecessor records the last task, cleans up, stores the next job, claims its number, and removes
    // what is old.
    for answers in 1..=6 {
        let mut stores = Stores::new();
        let mut first = stores.start(&chain(), &config);
        stores.complete_tasks(&mut first, W1, FIRST_TASKS - 1);
        first.completes_a_task(W1);
        stores.serve_at_most(answers, &mut first);

        stores.elect(&config);
        let run = stores.elect(&config).hands_out(W1);
        let position = position(&run.recipe.program);
        assert_eq!((run.job, position.step), (JobId(2), 1), "after {answers} answers");
        assert_eq!(position.counters.get("tasks"), u64::from(FIRST_TASKS), "after {answers} answers");
    }
}

#[test]
fn a_late_reduce_whose_input_was_removed_does_not_replace_the_output_of_its_step() {
    let mut worker = Harness::<Worker>::new(&chained());
    let reduce = Assignment { recipe: chain().recipe().clone(), ..assignment(TaskId::reduce(0)) };
    worker.told(Answer::Run(reduce));
    worker.file_reply(STORE, FileOutcome::Missing);
    assert!(worker.noted(Note::GivenUp));
}

#[test]
fn a_reduce_that_misses_the_previous_output_gives_up_and_blames_no_map() {
    let sources = [Some(Source { worker: W2, attempt: 1 })].into();
    let run = Assignment { sources, ..reading_original(TaskId::reduce(0)) };
    let mut worker = Harness::<Worker>::new(&chained());
    worker.told(Answer::Run(run));
    worker.file_reply(STORE, FileOutcome::Missing);
    assert!(worker.noted(Note::GivenUp) && worker.is_silent());
}

#[test]
fn a_map_that_turns_to_another_replica_goes_on_reading_the_previous_output() {
    let mut worker = Harness::<Worker>::new(&Config { id: W1, ..chained_as_in_the_paper() });
    worker.told(Answer::Run(reading_original(TaskId::map(0))));
    let (holder, ..) = worker.requested()[0];
    worker.file_reply(holder, FileOutcome::Missing);
    worker.ring(Timer::Retry);
    worker.ring(Timer::Retry);
    assert_eq!(worker.requested()[..2], [(STORE, File::Output(0), 0), (STORE, File::Output(1), 0)]);
}

#[test]
fn no_worker_is_near_the_output_of_the_previous_step() {
    let mut coordinator = Harness::loaded(&chain(), &chained_as_in_the_paper());
    coordinator.completes_tasks(W1, 3);
    coordinator.completes_reduce_tasks(W1, 2);
    Stores::new().serve(&mut coordinator);
    coordinator.hands_out(W1);
    assert!(coordinator.noted(Note::MapRemote));
}

#[test]
fn a_step_that_fails_ends_its_chain() {
    let mut coordinator = Harness::loaded(&chain(), &Config { max_failures: 1, ..chained() });
    let run = coordinator.hands_out(W1);
    coordinator.hears_of(W1, &run, thrown());
    Stores::new().serve(&mut coordinator);
    assert_eq!(coordinator.outputs(), [Output::JobFailed { job: JobId(1) }]);
}

#[test]
fn a_later_step_has_the_settings_and_parameters_of_the_first() {
    let first =
        Spec { combine: true, skip_bad_records: true, ..chain_with(&[("sea", "calm")]).spec().clone() };
    let mut coordinator = between_steps(&first.into());
    Stores::new().serve(&mut coordinator);
    let JobView { id, job, .. } = coordinator.job();
    assert!(id == JobId(2) && job.spec().combine && job.spec().skip_bad_records);
    assert_eq!(job.spec().app.module().unwrap().params["sea"], "calm");
}

#[test]
fn a_coordinator_that_is_deposed_between_two_steps_refuses_no_job() {
    let config = replicated(chained());
    let mut stores = Stores::new();
    let mut first = stores.start(&chain(), &config);
    stores.complete_tasks(&mut first, W1, FIRST_TASKS - 1);
    first.completes_a_task(W1);
    // The last task is recorded, the files are cleaned up, and the number of the next job is claimed.
    stores.serve_at_most(2, &mut first);
    for answer in [KvReply::Done, KvReply::NotEqual] {
        first.feed(Input::Call { request: Request::Kept(answer), key: 0 });
    }
    assert!(first.noted(Note::Deposed) && first.outputs().is_empty());
}

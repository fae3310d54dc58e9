//! Tests of what a task gives its program and what it does with the answers: skipped records (§4.6), the
//! program's own partition (§4.1), its combiner (§4.3) and its counters (§4.9).

use super::*;
use crate::protocols::mapreduce::script::{self, Failure, FailureKind, Interpreter};

/// A program that counts equal lines. It sends the lines that begin with `s` to reduce task 1, and throws for
/// a line or a key `bad`.
struct LineCount;

impl Interpreter for LineCount {
    fn run(&self, _: &str, call: &script::Call<'_>) -> Result<script::Answer, Failure> {
        let mut answer = script::Answer::default();
        match call {
            script::Call::Check => {
                answer.combine = true;
                answer.partition = true;
            }
            script::Call::Map { records, .. } => {
                throw_at_bad(records.iter().map(|(_, line)| *line))?;
                answer.pairs = records.iter().map(|&(_, line)| (line.into(), "1".into())).collect();
                answer.counters.push(("calls".into(), records.len() as u64));
            }
            script::Call::Partition { keys, .. } => {
                answer.numbers = keys.iter().map(|key| u32::from(key.starts_with('s'))).collect();
            }
            script::Call::Combine { groups } | script::Call::Reduce { groups, .. } => {
                throw_at_bad(groups.iter().map(|(key, _)| *key))?;
                answer.texts = groups.iter().map(|(_, values)| values.join("+")).collect();
                answer.counters.push(("calls".into(), groups.len() as u64));
            }
        }
        Ok(answer)
    }
}

fn throw_at_bad<'a>(records: impl Iterator<Item = &'a str>) -> Result<(), Failure> {
    match (0..).zip(records).find(|&(_, record)| record == "bad") {
        Some((index, _)) => Err(Failure { record: Some(index), ..Failure::new(FailureKind::Thrown, "bad") }),
        None => Ok(()),
    }
}

/// Lets a worker make an attempt whose only input is this text. Returns its report, and the files that it has
/// left.
fn attempt(task: TaskId, input: &str, skip: &[u32], combine: bool) -> (AttemptOutcome, Vec<String>) {
    let program = Program::Script { code: "line count".into() };
    let recipe = Rc::new(Recipe { program, records: Records::Lines, combine });
    let mut worker = Harness::<Worker>::new(&Config { engine: Engine::new(Rc::new(LineCount)), ..config() });
    let mut store = Harness::<Store>::new(&config());
    worker.told(Answer::Run(Assignment { recipe, skip: skip.into(), ..assignment(task) }));
    worker.reads(STORE, input, 1);
    worker.ring(Timer::Work);
    served(&mut worker, &mut store);

    let files = store.node.view().files.iter().map(|(_, file)| file.text()).collect();
    (worker.reported().expect("the attempt is reported"), files)
}

fn counters(ending: &AttemptOutcome) -> Vec<(&str, u64)> {
    let AttemptOutcome::Completed(counters) = ending else { panic!("expected a completion, not {ending:?}") };
    counters.iter().collect()
}

#[test]
fn a_failure_names_its_record_among_all_of_the_task_and_leaves_no_file() {
    let map = (TaskId::map(0), String::from("ahab\nbad\nsea\n"));
    let reduce = (TaskId::reduce(0), pairs(&[("sea", "1"), ("ahab", "1"), ("bad", "1")]));
    for (task, input) in [map, reduce] {
        let (ending, files) = attempt(task, &input, &[0], false);
        assert!(
            matches!(&ending, AttemptOutcome::Failed(failure) if failure.record == Some(1)),
            "{ending:?}"
        );
        assert!(files.is_empty());
    }
}

#[test]
fn a_map_leaves_out_its_skipped_lines_and_partitions_as_its_program_says() {
    let (ending, files) = attempt(TaskId::map(0), "whale\nbad\nsea\nship\nbad\nahab\n", &[4, 1], false);
    assert_eq!(files, [pairs(&[("whale", "1"), ("ahab", "1")]), pairs(&[("sea", "1"), ("ship", "1")])]);
    assert_eq!(
        counters(&ending),
        [("calls", 4), (Counters::MAP_RECORDS, 4), (Counters::MAP_PAIRS, 4), (Counters::SKIPPED, 2)]
    );
}

#[test]
fn a_reduce_leaves_out_its_skipped_keys_by_their_place_in_sorted_order() {
    let input = pairs(&[("bad", "1"), ("sea", "1"), ("ahab", "1"), ("sea", "2")]);
    let (ending, files) = attempt(TaskId::reduce(0), &input, &[1], false);
    assert_eq!(files, ["ahab 1\nsea 1+2\n"]);
    assert_eq!(
        counters(&ending),
        [("calls", 2), (Counters::REDUCE_GROUPS, 2), (Counters::REDUCE_PAIRS, 4), (Counters::SKIPPED, 1)]
    );
}

#[test]
fn a_combiner_writes_one_pair_for_each_key_and_its_own_counts_are_ignored() {
    let (ending, files) = attempt(TaskId::map(0), "sea\nwhale\nship\nsea\n", &[], true);
    assert_eq!(files, [pairs(&[("whale", "1")]), pairs(&[("sea", "1+1"), ("ship", "1")])]);
    assert_eq!(counters(&ending)[..2], [("calls", 4), (Counters::COMBINED_PAIRS, 3)]);
}

#[test]
fn a_built_in_program_names_the_line_that_it_cannot_read() {
    let job = Job::new(Program::WordCount, 1, [JobInput::new("p0", "sea\nship\n\u{fffd}")]);
    let by_lines = Spec { records: Records::Lines, ..job.spec().clone() };
    assert_eq!(local::run(&by_lines.into(), &Engine::default()).unwrap_err().record, Some(2));
}

#[test]
fn combining_changes_the_output_of_no_built_in_program_whether_it_has_a_combiner_or_not() {
    for program in Program::PLAIN {
        let inputs =
            ["a", "b"].map(|name| JobInput::new(name, "sea https://example.org/ sea https://example.org/"));
        let job = Job::new(program.clone(), 2, inputs);
        let outputs = |combine| {
            let job = Spec { combine, ..job.spec().clone() }.into();
            local::run(&job, &Engine::default()).unwrap().outputs
        };
        assert_eq!(outputs(true), outputs(false), "{program}");
    }
}

#[test]
fn the_records_of_a_split_have_the_name_and_the_line_numbers_of_its_file() {
    let split = JobInput::split("p0", 7.try_into().unwrap(), "");
    assert_eq!(Records::Lines.of(&split, "sea\nship"), [("p0:7".into(), "sea"), ("p0:8".into(), "ship")]);
    assert_eq!(Records::Whole.of(&split, "sea"), [("p0".into(), "sea")]);
}

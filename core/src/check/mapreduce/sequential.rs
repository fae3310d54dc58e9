//! A sequential run of a job, without MapReduce's tasks, partitions and files (§4.7). The checker compares a
//! job's output with it. It shares the program and the division into records with the workers, and nothing
//! else: it groups the pairs in its own way.

use super::gathered::Gathered;
use crate::protocols::mapreduce::job::{Input, TaskId};
use crate::protocols::mapreduce::program::Sink;
use crate::protocols::mapreduce::script::{Call, Failure, FailureKind};
use crate::protocols::mapreduce::{Bytes, Counters, Engine, Job, Packed, Spec, chain, keys};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// The result of a sequential run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sequential {
    /// The lines of output, sorted.
    pub lines: Vec<String>,
    /// The counters.
    pub counters: Counters,
}

/// Runs a job: collects all values under their keys, and calls reduce once for each key. If the program fails
/// for a record, the record is skipped or the run fails, as the job says.
pub fn run(job: &Job, engine: &Engine) -> Result<Sequential, Failure> {
    run_with(Calls::Fewest, Randomness::Ignored, job, engine).map(|(result, _)| result)
}

/// Runs a job whose combiner or reducer is randomised; returns none for any other job. Each task has its
/// own numbers, so only the same calls can give the same output (§3.3).
pub(super) fn run_if_random(job: &Job, engine: &Engine) -> Option<Sequential> {
    if !job.spec().app.module()?.has_random_numbers() {
        return None;
    }
    let (result, randomness) = run_with(Calls::OfTasks, Randomness::NotFound, job, engine).ok()?;
    let is_usual_run_random =
        || matches!(run_with(Calls::Fewest, Randomness::NotFound, job, engine), Ok((_, Randomness::Found)));
    (randomness == Randomness::Found || is_usual_run_random()).then_some(result)
}

/// Whether other random numbers change an answer of the combiner or the reducer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Randomness {
    /// The run does not make the further calls that would tell.
    Ignored,
    NotFound,
    Found,
}

/// How a run calls the combiner and the reducer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Calls {
    /// It does not combine, and reduces all keys together if it can.
    Fewest,
    /// It combines each input if the job does, and reduces the keys of each task apart.
    OfTasks,
}

/// Returns the result, and whether it depends on random numbers. Pass `Ignored` to save the calls that test this.
fn run_with(
    calls: Calls,
    randomness: Randomness,
    job: &Job,
    engine: &Engine,
) -> Result<(Sequential, Randomness), Failure> {
    let job = &*chain::with_stated_reduce_tasks(job, engine);
    let mut run = Run {
        job,
        spec: job.spec(),
        engine,
        calls,
        randomness,
        counters: Counters::new(),
        gathered: Gathered::default(),
        output: String::new(),
    };
    for (map, input) in (0..).zip(run.spec.inputs.iter()) {
        let text = input.text.as_ref().map(Bytes::text).unwrap_or_default();
        run.map(map, input, &text)?;
    }
    if !job.is_map_only() {
        run.reduce()?;
    }

    let mut lines: Vec<String> = run.output.lines().map(String::from).collect();
    lines.sort_unstable();
    Ok((Sequential { lines, counters: run.counters }, run.randomness))
}

struct Run<'a> {
    job: &'a Job,
    spec: &'a Spec,
    engine: &'a Engine,
    calls: Calls,
    randomness: Randomness,
    counters: Counters,
    gathered: Gathered,
    output: String,
}

impl Sink for Run<'_> {
    fn emit(&mut self, key: &str, value: &str) {
        self.gathered.add(key, value);
    }

    fn counters(&mut self) -> &mut Counters {
        &mut self.counters
    }
}

impl Run<'_> {
    /// Runs map on each record of `input`, whose contents are `text`. Gathers the emitted
    /// values under their keys, and updates the counters. Fails if the program fails, unless the job skips
    /// that record.
    fn map(&mut self, map: u32, input: &Input, text: &str) -> Result<(), Failure> {
        // Splits the file into records, in the way that the job specifies.
        let records = self.spec.records.of(input, text);
        let spec = self.spec;
        let mut pairs_before_combining = None;
        let skipped = match &spec.app {
            program if program.code().is_some() => {
                let records: Vec<(&str, &str)> =
                    records.iter().map(|(key, value)| (&**key, *value)).collect();
                let answer = run_script(self.job, TaskId::map(map), self.engine, |skipping| Call::Map {
                    records: &records,
                    skipping,
                })?;
                if self.calls == Calls::OfTasks && self.combines()? {
                    pairs_before_combining = Some(self.gather_combined(map, &answer)?);
                } else {
                    answer.pairs().for_each(|(key, value)| self.gathered.add(key, value));
                }
                answer.rest.counters.iter().for_each(|(name, count)| self.counters.add(name, *count));
                if self.job.is_map_only() {
                    self.output.push_str(&answer.rest.texts.concat());
                }
                answer.rest.skipped.len() as u64
            }
            program => {
                let mut skipped = 0;
                for (key, value) in &records {
                    match program.map(key, value, self) {
                        Ok(()) => {}
                        Err(_) if self.spec.skip_bad_records => skipped += 1,
                        Err(why) => return Err(thrown_failure(why)),
                    }
                }
                skipped
            }
        };
        let (tally, records) = (self.gathered.end_input(), records.len() as u64);
        self.counters.add(Counters::MAP_RECORDS, records - skipped);
        self.counters.add(Counters::SKIPPED, skipped);
        self.counters.add(Counters::MAP_PAIRS, pairs_before_combining.unwrap_or(tally.pairs));
        if self.job.is_map_only() {
            return Ok(());
        }

        // A combiner leaves one pair for each key.
        let pairs_for_reduce = if self.combines()? { tally.keys } else { tally.pairs };
        self.counters.add(Counters::REDUCE_PAIRS, pairs_for_reduce);
        if self.combines()? {
            self.counters.add(Counters::COMBINED_PAIRS, pairs_for_reduce);
        }
        Ok(())
    }

    fn look_for_randomness(&mut self, task: TaskId, call: &Call<'_>) {
        if self.randomness == Randomness::NotFound
            && self.engine.depends_on_randomness(&self.job.program_for(task), call)
        {
            self.randomness = Randomness::Found;
        }
    }

    /// Gathers what the combiner makes of a map's pairs, and returns the number of those pairs.
    fn gather_combined(&mut self, map: u32, mapped: &Packed) -> Result<u64, Failure> {
        let mut of_map = Gathered::default();
        mapped.pairs().for_each(|(key, value)| of_map.add(key, value));
        let pairs = of_map.end_input().pairs;

        let groups: Vec<_> = of_map.sorted_keys().into_iter().map(|key| (key, of_map.values(key))).collect();
        let combined =
            run_script(self.job, TaskId::map(map), self.engine, |_| Call::Combine { groups: &groups })?;
        self.look_for_randomness(TaskId::map(map), &Call::Combine { groups: &groups });
        for ((key, _), value) in groups.iter().zip(&combined.rest.texts) {
            self.gathered.add(key, value);
        }
        Ok(pairs)
    }

    /// Returns true if the job asks for a combiner and its program has one. Fails if the user's program fails
    /// when it is asked about that.
    fn combines(&self) -> Result<bool, Failure> {
        Ok(self.spec.combine
            && match &self.spec.app {
                // `Check` asks which functions the user's program defines.
                program if program.code().is_some() => {
                    self.engine.ask_packed(program, &Call::Check)?.rest.combine
                }
                // A built-in program without a combiner returns none, whatever the values are.
                program => program.combine(&[]).is_some(),
            })
    }

    /// Reduces the gathered values of each key.
    fn reduce(&mut self) -> Result<(), Failure> {
        let gathered = core::mem::take(&mut self.gathered);
        let mut keys = gathered.sorted_keys();
        keys::sort(&mut keys, |key| key);

        // A step that states its number of reduce tasks may rely on it, as for the top ten of each task.
        let states_several =
            chain::stated_reduce_tasks(&self.spec.app, self.engine).is_some_and(|tasks| tasks > 1);
        if states_several || self.calls == Calls::OfTasks {
            return self.reduce_by_partition(&gathered, &keys);
        }
        match self.reduce_keys(0, &gathered, &keys) {
            // The limits are those of one task, so all keys together can exceed them in a correct job.
            Err(Failure { kind: FailureKind::Fuel | FailureKind::Output | FailureKind::Memory, .. })
                if self.spec.app.module().is_some() =>
            {
                self.reduce_by_partition(&gathered, &keys)
            }
            done => done,
        }
    }

    /// Reduces the keys of each of a module's reduce tasks in a call of their own.
    fn reduce_by_partition(&mut self, gathered: &Gathered, keys: &[&str]) -> Result<(), Failure> {
        let Spec { app, reduce_tasks, .. } = self.spec;
        let ask = |call| self.engine.ask_program(app, &call);
        let tasks = match ask(Call::Check)?.partition {
            true => ask(Call::Partition { keys, reduces: *reduce_tasks })?.numbers.clone(),
            false => keys.iter().map(|key| app.partition(key, *reduce_tasks)).collect(),
        };
        for task in 0..*reduce_tasks {
            let of_task = keys.iter().zip(&tasks).filter(|(_, of)| **of == task);
            let keys: Vec<_> = of_task.map(|(key, _)| *key).collect();
            self.reduce_keys(task, gathered, &keys)?;
        }
        Ok(())
    }

    /// Appends the output for these keys. Fails if the program fails, unless the job skips that key.
    fn reduce_keys(&mut self, task: u32, gathered: &Gathered, keys: &[&str]) -> Result<(), Failure> {
        let (texts, skipped) = match &self.spec.app {
            program if program.code().is_some() => {
                let groups: Vec<_> = keys.iter().map(|&key| (key, gathered.values(key))).collect();
                let reduced = run_script(self.job, TaskId::reduce(task), self.engine, |skipping| {
                    Call::Reduce { groups: &groups, skipping }
                })?;
                let skipping = !reduced.rest.skipped.is_empty();
                self.look_for_randomness(TaskId::reduce(task), &Call::Reduce { groups: &groups, skipping });
                let answer = &reduced.rest;
                answer.counters.iter().for_each(|(name, count)| self.counters.add(name, *count));
                (answer.texts.clone(), answer.skipped.clone())
            }
            program => {
                let (mut texts, mut skipped) = (Vec::new(), Vec::new());
                for (index, key) in (0..).zip(keys) {
                    match program.reduce(key, &gathered.values(key)) {
                        Ok(text) => texts.push(text),
                        Err(_) if self.spec.skip_bad_records => skipped.push(index),
                        Err(why) => return Err(thrown_failure(why)),
                    }
                }
                (texts, skipped)
            }
        };
        // `texts` has one result for each key that was not skipped.
        let reduced = (0u32..).zip(keys).filter(|(index, _)| !skipped.contains(index));
        for ((_, key), text) in reduced.zip(&texts) {
            self.spec.app.write_output(key, text, &mut self.output);
        }
        self.counters.add(Counters::REDUCE_GROUPS, texts.len() as u64);
        self.counters.add(Counters::SKIPPED, skipped.len() as u64);
        Ok(())
    }
}

/// Runs the user's program exactly as tasks do, so that their cached answers are reused. `call` builds the
/// request; its argument says whether to skip bad records. That is false at first, and true in a second
/// attempt if a record fails and the job allows skipping.
pub(super) fn run_script<'a>(
    job: &Job,
    task: TaskId,
    engine: &Engine,
    call: impl Fn(bool) -> Call<'a>,
) -> Result<Rc<Packed>, Failure> {
    let program = job.program_for(task);
    match engine.ask_job(job.recipe(), &program, &call(false)) {
        Err(failure) if job.spec().skip_bad_records && failure.kind.is_of_a_record() => {
            engine.ask_job(job.recipe(), &program, &call(true))
        }
        answer => answer,
    }
}

/// Wraps the error of a built-in program as a failure, as if a user's program had thrown it.
fn thrown_failure(why: &str) -> Failure {
    Failure::new(FailureKind::Thrown, why)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols::mapreduce::{Input, Program, Records};

    fn lines(program: Program, inputs: &[(&str, &str)]) -> Vec<String> {
        let inputs = inputs.iter().map(|(name, text)| Input::new(name, text));
        run(&Job::new(program, 1, inputs), &Engine::default()).unwrap().lines
    }

    #[test]
    fn it_is_what_one_would_write_by_hand() {
        let inputs = [("b", "sea whale sea"), ("a", "Sea whale")];
        assert_eq!(lines(Program::WordCount, &inputs), ["Sea 1", "sea 2", "whale 2"]);
        assert_eq!(lines(Program::InvertedIndex, &inputs), ["Sea 1 a", "sea 1 b", "whale 2 a,b"]);
        assert!(lines(Program::WordCount, &[("empty", "")]).is_empty());
    }

    #[test]
    fn bad_records_are_left_out_or_fail_the_run() {
        let spec = |skip_bad_records| {
            let job = Job::new(Program::WordCount, 1, [Input::new("a", "sea\n\u{fffd}\nsea sea")]);
            Job::from(Spec { records: Records::Lines, combine: true, skip_bad_records, ..job.spec().clone() })
        };
        let done = run(&spec(true), &Engine::default()).unwrap();
        assert_eq!(done.lines, ["sea 3"]);
        let counted: Vec<_> = done.counters.iter().collect();
        let expected = [
            (Counters::COMBINED_PAIRS, 1),
            (Counters::MAP_RECORDS, 2),
            (Counters::MAP_PAIRS, 3),
            (Counters::REDUCE_GROUPS, 1),
            (Counters::REDUCE_PAIRS, 1),
            (Counters::SKIPPED, 1),
        ];
        assert_eq!(counted, expected);
        assert!(run(&spec(false), &Engine::default()).is_err());
    }
}

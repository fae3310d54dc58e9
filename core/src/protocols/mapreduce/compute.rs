//! The computation of one task: a map turns a text into intermediate files, a reduce turns intermediate files
//! into output. Messages, timers and disks are left to the worker.

use super::counters::Counters;
use super::groups::{Group, Groups};
use super::interpreter_cache::{Engine, Packed};
use super::job::{Input, Phase, Recipe};
use super::program::{Program, RecordError, Sink};
use super::rules::{Rule, Rules};
use super::script::{Call, Failure, FailureKind};
use super::{intermediate, keys};
use crate::base::bytes::Bytes;
use crate::base::time::Span;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

/// What a worker needs to compute a task: the job's recipe, an engine for user programs, and the records to
/// skip.
#[derive(Clone, Copy, Debug)]
pub(super) struct Compute<'a> {
    pub(super) recipe: &'a Recipe,
    pub(super) engine: &'a Engine,
    pub(super) rules: Rules,
    /// The records to leave out, by their index in the task.
    pub(super) skip: &'a [u32],
}

/// The result of a task's computation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Computed {
    /// The contents of the task's files: R files for a map, one file for a reduce.
    pub(super) files: Rc<[Bytes]>,
    pub(super) counters: Counters,
    /// How many records (map) or keys (reduce) were processed.
    pub(super) records: u64,
    /// Extra computing time, besides what the size of the data costs: at least and at most.
    pub(super) sleep: (Span, Span),
    /// True if every file that was read is valid to its end.
    pub(super) is_intact: bool,
}

/// Collects the pairs that a map emits. Each pair goes into the file of its reduce task, or first into a
/// group if pairs are to be combined.
struct PairCollector<'a> {
    program: &'a Program,
    rules: Rules,
    /// The reduce task numbers that the user's `partition` function returned, by key.
    user_partitions: Vec<(&'a str, u32)>,
    emitted: u32,
    files: Vec<Vec<u8>>,
    /// The pairs to combine, for each reduce task.
    groups: Option<Vec<Groups>>,
    counters: Counters,
}

impl PairCollector<'_> {
    /// Counts an emitted pair, and returns the number of the reduce task that gets it.
    fn partition(&mut self, key: &str) -> usize {
        let reduces = self.files.len() as u32;
        // A user can switch this rule off to see what breaks. Pairs are then dealt out in turn, so a key
        // reaches several reduce tasks.
        let number = if self.rules.obeys(Rule::PartitionByHash) {
            let found = self.user_partitions.binary_search_by(|(known, _)| (*known).cmp(key));
            found.map_or_else(|_| self.program.partition(key, reduces), |index| self.user_partitions[index].1)
        } else {
            self.emitted % reduces
        };
        self.emitted = self.emitted.wrapping_add(1);
        number as usize
    }
}

impl Sink for PairCollector<'_> {
    /// Adds a pair to the file of its reduce task, or keeps it in memory if a combiner runs first.
    fn emit(&mut self, key: &str, value: &str) {
        let partition = self.partition(key);
        match &mut self.groups {
            None => {
                if let Some(file) = self.files.get_mut(partition) {
                    intermediate::write(key, value, file);
                }
            }
            Some(groups) => {
                if let Some(groups) = groups.get_mut(partition) {
                    groups.add(key, value);
                }
            }
        }
    }

    fn counters(&mut self) -> &mut Counters {
        &mut self.counters
    }
}

impl Compute<'_> {
    /// Runs the map function over the records of an input, and distributes its pairs over the
    /// contents of `reduces` intermediate files (§3.1). Fails if the program fails.
    pub(super) fn map(&self, input: &Input, contents: &str, reduces: u32) -> Result<Computed, Failure> {
        let records = self.recipe.records.of(input, contents);
        let record_indexes: Vec<u32> =
            (0..records.len() as u32).filter(|index| !self.skip.contains(index)).collect();
        // The key and the value of the record with this index.
        let record = |&index: &u32| records.get(index as usize).map(|(key, value)| (&**key, *value));
        let answer = match self.recipe.program.code() {
            Some(_) => {
                let records: Vec<(&str, &str)> = record_indexes.iter().filter_map(record).collect();
                // `skipping: false` makes the call fail if the code throws for a record. Only the records in
                // `self.skip` are left out.
                let call = Call::Map { records: &records, skipping: false };
                Some(self.call_user_code(&call, &record_indexes)?)
            }
            None => None,
        };

        if self.recipe.is_map_only(reduces)
            && let Some(answer) = &answer
        {
            return Ok(output_of_map(answer, record_indexes.len() as u64, records.len() as u64));
        }

        let mut collector = self.new_collector(answer.as_deref(), reduces)?;
        let mut sleep = (Span::ZERO, Span::ZERO);
        match answer.as_deref() {
            Some(answer) => {
                answer.pairs().for_each(|(key, value)| collector.emit(key, value));
                answer.rest.counters.iter().for_each(|(name, count)| collector.counters.add(name, *count));
            }
            None => {
                for index in &record_indexes {
                    let Some((key, value)) = record(index) else { continue };
                    let program = &self.recipe.program;
                    program.map(key, value, &mut collector).map_err(|why| failure_at(why, *index))?;
                    // Only the programs of MIT's timing tests take extra time.
                    sleep = add_ranges(sleep, program.sleep(Phase::Map, key));
                }
            }
        }

        collector.counters.add(Counters::MAP_RECORDS, record_indexes.len() as u64);
        collector.counters.add(Counters::MAP_PAIRS, u64::from(collector.emitted));
        collector.counters.add(Counters::SKIPPED, (records.len() - record_indexes.len()) as u64);
        self.combine(&mut collector)?;

        let files = collector.files.into_iter().map(|file| Bytes::new(&file)).collect();
        let records = record_indexes.len() as u64;
        Ok(Computed { files, counters: collector.counters, records, sleep, is_intact: true })
    }

    /// Creates the collector of a map's pairs, for `reduces` reduce tasks. For a user's program, `answer` has
    /// the pairs that its map emitted, and the program's own `partition`, if there is one, is called for
    /// their keys. Fails if the user's program fails.
    fn new_collector<'b>(
        &'b self,
        answer: Option<&'b Packed>,
        reduces: u32,
    ) -> Result<PairCollector<'b>, Failure> {
        let program = &self.recipe.program;
        let reduces = reduces.max(1);

        // `combine` returns none if the built-in program has no combiner, so a call without values tests for
        // one.
        let mut combines = self.recipe.combine && program.combine(&[]).is_some();
        let mut user_partitions = Vec::new();
        if let Some(answer) = answer {
            // `Check` asks which of the optional functions the user's code defines.
            let defined_functions = &self.call_user_code(&Call::Check, &[])?.rest;
            combines = self.recipe.combine && defined_functions.combine;
            if defined_functions.partition {
                let mut keys: Vec<&str> = answer.pairs().map(|(key, _)| key).collect();
                keys.sort_unstable();
                keys.dedup();
                let numbers = self.call_user_code(&Call::Partition { keys: &keys, reduces }, &[])?;
                user_partitions = keys.into_iter().zip(numbers.rest.numbers.iter().copied()).collect();
            }
        }

        let groups = combines.then(|| (0..reduces).map(|_| Groups::default()).collect());
        let files = vec![Vec::new(); reduces as usize];
        Ok(PairCollector {
            program,
            rules: self.rules,
            user_partitions,
            emitted: 0,
            files,
            groups,
            counters: Counters::new(),
        })
    }

    /// Combines the values of each key and writes the results into the files (§4.3). Counts made by the
    /// combiner itself are ignored, because they depend on how the input was split. Does nothing if no
    /// combiner is used.
    fn combine(&self, collector: &mut PairCollector<'_>) -> Result<(), Failure> {
        let Some(groups_by_partition) = collector.groups.take() else { return Ok(()) };
        let mut groups: Vec<Group<'_>> = Vec::new();
        let mut partitions = Vec::new();
        for (partition, of_partition) in groups_by_partition.iter().enumerate() {
            groups.append(&mut of_partition.list());
            partitions.resize(groups.len(), partition);
        }

        let texts = match self.recipe.program.code() {
            Some(_) => self.call_user_code(&Call::Combine { groups: &groups }, &[])?.rest.texts.clone(),
            None => {
                let combine = |(_, values): &Group<'_>| self.recipe.program.combine(values);
                let texts: Result<_, _> = groups.iter().filter_map(combine).collect();
                // A combiner's failure belongs to no single record, so it is reported for the first one.
                texts.map_err(|why| failure_at(why, 0))?
            }
        };

        collector.counters.add(Counters::COMBINED_PAIRS, texts.len() as u64);
        for ((partition, (key, _)), text) in partitions.iter().zip(&groups).zip(&texts) {
            if let Some(file) = collector.files.get_mut(*partition) {
                intermediate::write(key, text, file);
            }
        }
        Ok(())
    }

    /// Runs the reduce function over the pairs in these intermediate files, key by key in increasing order
    /// (§3.1). Like the lab's decoding loop, it stops reading a file at the first invalid pair and uses the
    /// pairs before that.
    pub(super) fn reduce(&self, files: &[Vec<u8>]) -> Result<Computed, Failure> {
        // A user can switch this rule off to see what breaks: a key then forms several groups.
        let add = if self.rules.obeys(Rule::SortByKey) { Groups::add } else { Groups::add_to_last };
        let mut gathered = Groups::default();
        let mut pairs = 0;
        let mut is_intact = true;
        for file in files {
            is_intact &= intermediate::read(file, &mut |key, value| {
                add(&mut gathered, key, value);
                pairs += 1;
            });
        }

        let mut groups: Vec<Group<'_>> = Vec::new();
        let mut record_indexes: Vec<u32> = Vec::new();
        let mut skipped = 0;
        let mut sorted = gathered.list();
        if self.rules.obeys(Rule::SortByKey) {
            keys::sort(&mut sorted, |(key, _)| key);
        }
        for (index, group) in (0..).zip(sorted) {
            if self.skip.contains(&index) {
                skipped += 1;
            } else {
                record_indexes.push(index);
                groups.push(group);
            }
        }

        let mut counters = Counters::new();
        let mut sleep = (Span::ZERO, Span::ZERO);
        let texts = match self.recipe.program.code() {
            Some(_) => {
                // `skipping: false` makes the call fail if the code throws for a key. Only the keys in
                // `self.skip` are left out.
                let answer =
                    self.call_user_code(&Call::Reduce { groups: &groups, skipping: false }, &record_indexes)?;
                answer.rest.counters.iter().for_each(|(name, count)| counters.add(name, *count));
                let texts = answer.rest.texts.clone();
                match self.recipe.program.module().and(answer.details.as_ref()) {
                    // A module's texts are whole lines, so they need not stay beside their keys.
                    Some(details) => details.in_output_order(texts),
                    None => texts,
                }
            }
            None => {
                let mut texts = Vec::with_capacity(groups.len());
                for (&index, (key, values)) in record_indexes.iter().zip(&groups) {
                    let program = &self.recipe.program;
                    texts.push(program.reduce(key, values).map_err(|why| failure_at(why, index))?);
                    sleep = add_ranges(sleep, program.sleep(Phase::Reduce, key));
                }
                texts
            }
        };

        counters.add(Counters::REDUCE_PAIRS, pairs);
        counters.add(Counters::REDUCE_GROUPS, groups.len() as u64);
        counters.add(Counters::SKIPPED, skipped);

        let mut output = String::new();
        for ((key, _), text) in groups.iter().zip(&texts) {
            self.recipe.program.write_output(key, text, &mut output);
        }
        let files = [Bytes::from(output.as_str())].into();
        Ok(Computed { files, counters, records: groups.len() as u64, sleep, is_intact })
    }

    /// Calls the user's program. The call has only the records that are not skipped, and `record_indexes` has
    /// each one's index in the task, so that a failure names its record by that index.
    fn call_user_code(&self, call: &Call<'_>, record_indexes: &[u32]) -> Result<Rc<Packed>, Failure> {
        self.engine.ask_job(self.recipe, &self.recipe.program, call).map_err(|mut failure| {
            failure.record = failure.record.and_then(|index| record_indexes.get(index as usize).copied());
            failure
        })
    }
}

/// Returns the result of a map in a job without reduce tasks: one output file, with the lines in the order
/// of emitting. The map has processed `records` of `all_records`, and skipped the others.
fn output_of_map(answer: &Packed, records: u64, all_records: u64) -> Computed {
    let mut counters = Counters::new();
    answer.rest.counters.iter().for_each(|(name, count)| counters.add(name, *count));
    counters.add(Counters::MAP_RECORDS, records);
    counters.add(Counters::MAP_PAIRS, answer.pairs().count() as u64);
    counters.add(Counters::SKIPPED, all_records - records);

    let files = [Bytes::from(answer.rest.texts.concat().as_str())].into();
    Computed { files, counters, records, sleep: (Span::ZERO, Span::ZERO), is_intact: true }
}

/// Returns the sum of two ranges of time, each given as its shortest and its longest time.
fn add_ranges(one: (Span, Span), other: (Span, Span)) -> (Span, Span) {
    (one.0 + other.0, one.1 + other.1)
}

/// Converts a built-in program's error message into a failure at the record with the index `record`.
fn failure_at(why: RecordError, record: u32) -> Failure {
    Failure { record: Some(record), ..Failure::new(FailureKind::Thrown, why) }
}

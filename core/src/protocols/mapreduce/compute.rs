//! The computation of one task: a map turns a text into intermediate files, a reduce turns intermediate files into output.
//! Messages, timers and disks are left to the worker.
//!
//! A *record* is the input of one call of map, or a key with its values for reduce. The *recipe* has the job's program, which is built in
//! or is a user's `code`; the `Engine` runs such code.

use super::counters::Counters;
use super::engine::Engine;
use super::job::{Phase, Recipe};
use super::program::{Complaint, Program, Sink};
use super::rules::{Rule, Rules};
use super::script::{Answer, Call, Failure, FailureKind};
use crate::base::bytes::Bytes;
use crate::base::time::Span;
use alloc::borrow::Cow;
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// What a worker needs to compute a task: the job's recipe, an engine for user programs, and the records to skip.
#[derive(Clone, Copy, Debug)]
pub(super) struct Compute<'a> {
    pub(super) recipe: &'a Recipe,
    pub(super) engine: &'a Engine,
    pub(super) rules: Rules,
    /// The records to leave out, by their index in the task.
    pub(super) skip: &'a [u32],
}

/// The result of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Computed {
    /// The contents of its files: R files for a map, one file for a reduce.
    pub(super) files: Rc<[Bytes]>,
    pub(super) counters: Counters,
    /// How many records (map) or keys (reduce) were processed.
    pub(super) records: u64,
    /// Extra computing time, besides what the size of the data costs: at least and at most.
    pub(super) sleep: (Span, Span),
    /// True if every file that was read is valid to its end.
    pub(super) whole: bool,
}

/// A pair in an intermediate file, in the format of MIT's `enc.Encode(&kv)`: one JSON object per line.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Pair<'a> {
    #[serde(rename = "Key", borrow)]
    key: Cow<'a, str>,
    #[serde(rename = "Value", borrow)]
    value: Cow<'a, str>,
}

impl Pair<'_> {
    /// Appends a pair to a file, as a line of JSON.
    fn write(key: &str, value: &str, file: &mut Vec<u8>) {
        let pair = Pair { key: Cow::Borrowed(key), value: Cow::Borrowed(value) };
        // Two strings always make a JSON object.
        if let Ok(line) = serde_json::to_vec(&pair) {
            file.extend_from_slice(&line);
            file.push(b'\n');
        }
    }
}

/// Collects the pairs that a map emits. Each pair goes into the file of its reduce task, or first into a group if pairs are to
/// be combined.
struct Dealer<'a> {
    program: &'a Program,
    rules: Rules,
    /// The reduce task numbers that the user's `partition` function returned, by key.
    given: Vec<(&'a str, u32)>,
    emitted: u32,
    files: Vec<Vec<u8>>,
    /// The pairs to combine, for each reduce task.
    pairs: Option<Vec<Vec<Pair<'static>>>>,
    counters: Counters,
}

impl Dealer<'_> {
    /// Counts an emitted pair, and returns the number of the reduce task that gets it.
    fn partition(&mut self, key: &str) -> usize {
        let reduces = self.files.len() as u32;
        let number = if self.rules.has(Rule::PartitionByHash) {
            let given = self.given.binary_search_by(|(known, _)| (*known).cmp(key));
            given.map_or_else(|_| self.program.partition(key, reduces), |place| self.given[place].1)
        } else {
            self.emitted % reduces
        };
        self.emitted = self.emitted.wrapping_add(1);
        number as usize
    }
}

impl Sink for Dealer<'_> {
    /// Adds a pair to the file of its reduce task, or keeps it in memory if a combiner runs first.
    fn emit(&mut self, key: &str, value: &str) {
        let partition = self.partition(key);
        match &mut self.pairs {
            None => {
                if let Some(file) = self.files.get_mut(partition) {
                    Pair::write(key, value, file);
                }
            }
            Some(pairs) => {
                if let Some(pairs) = pairs.get_mut(partition) {
                    let (key, value) = (Cow::Owned(key.to_string()), Cow::Owned(value.to_string()));
                    pairs.push(Pair { key, value });
                }
            }
        }
    }

    /// Returns the counters to which the map function may add.
    fn counters(&mut self) -> &mut Counters {
        &mut self.counters
    }
}

impl Compute<'_> {
    /// Runs the map function over the records of the input `name`, and distributes its pairs over the contents of `reduces` intermediate
    /// files (§3.1). Fails if the program fails.
    pub(super) fn map(&self, name: &str, contents: &str, reduces: u32) -> Result<Computed, Failure> {
        let records = self.recipe.records.of(name, contents);
        let taken: Vec<u32> = (0..records.len() as u32).filter(|place| !self.skip.contains(place)).collect();
        // The key and the value of the record with this index.
        let record = |&place: &u32| records.get(place as usize).map(|(key, value)| (&**key, *value));
        let answer = match self.recipe.program.code() {
            Some(code) => {
                let records: Vec<(&str, &str)> = taken.iter().filter_map(record).collect();
                let call = Call::Map { records: &records, skipping: false };
                Some(self.ask(code, &call, &taken)?)
            }
            None => None,
        };
        let mut dealer = self.dealer(answer.as_deref(), reduces)?;
        let mut sleep = (Span::ZERO, Span::ZERO);
        match answer.as_deref() {
            Some(answer) => {
                answer.pairs.iter().for_each(|(key, value)| dealer.emit(key, value));
                answer.counters.iter().for_each(|(name, count)| dealer.counters.add(name, *count));
            }
            None => {
                for place in &taken {
                    let Some((key, value)) = record(place) else { continue };
                    let program = &self.recipe.program;
                    program.map(key, value, &mut dealer).map_err(|why| complaint(why, *place))?;
                    sleep = longer(sleep, program.sleep(Phase::Map, key));
                }
            }
        }
        dealer.counters.add(Counters::MAP_RECORDS, taken.len() as u64);
        dealer.counters.add(Counters::MAP_PAIRS, u64::from(dealer.emitted));
        dealer.counters.add(Counters::SKIPPED, (records.len() - taken.len()) as u64);
        self.combine(&mut dealer)?;
        let files = dealer.files.iter().map(|file| Bytes::new(file)).collect();
        let records = taken.len() as u64;
        Ok(Computed { files, counters: dealer.counters, records, sleep, whole: true })
    }

    /// Creates the collector of a map's pairs, for `reduces` reduce tasks. For a user's program, `answer` has the pairs that its map
    /// emitted, and the program's own `partition`, if there is one, is called for their keys. Fails if the user's program fails.
    fn dealer<'b>(&'b self, answer: Option<&'b Answer>, reduces: u32) -> Result<Dealer<'b>, Failure> {
        let (program, reduces) = (&self.recipe.program, reduces.max(1));
        let mut combines = self.recipe.combine && program.combine(&[]).is_some();
        let mut given = Vec::new();
        if let (Some(code), Some(answer)) = (program.code(), answer) {
            let has = self.ask(code, &Call::Check, &[])?;
            combines = self.recipe.combine && has.combine;
            if has.partition {
                let mut keys: Vec<&str> = answer.pairs.iter().map(|(key, _)| &**key).collect();
                keys.sort_unstable();
                keys.dedup();
                let numbers = self.ask(code, &Call::Partition { keys: &keys, reduces }, &[])?;
                given = keys.into_iter().zip(numbers.numbers.iter().copied()).collect();
            }
        }
        let pairs = combines.then(|| (0..reduces).map(|_| Vec::new()).collect());
        let files = vec![Vec::new(); reduces as usize];
        Ok(Dealer { program, rules: self.rules, given, emitted: 0, files, pairs, counters: Counters::new() })
    }

    /// Combines the values of each key and writes the results into the files (§4.3). Counts made by the combiner itself are ignored,
    /// because they depend on how the input was split. Does nothing if no combiner is used.
    fn combine(&self, dealer: &mut Dealer<'_>) -> Result<(), Failure> {
        let Some(mut gathered) = dealer.pairs.take() else { return Ok(()) };
        let mut groups: Vec<(&str, Vec<&str>)> = Vec::new();
        let mut parts = Vec::new();
        for (part, pairs) in gathered.iter_mut().enumerate() {
            sort(pairs);
            for (key, values) in grouped(pairs) {
                groups.push((key, values));
                parts.push(part);
            }
        }
        let texts = match self.recipe.program.code() {
            Some(code) => self.ask(code, &Call::Combine { groups: &groups }, &[])?.texts.clone(),
            None => {
                let combine = |(_, values): &(&str, Vec<&str>)| self.recipe.program.combine(values);
                let texts: Result<_, _> = groups.iter().filter_map(combine).collect();
                texts.map_err(|why| complaint(why, 0))?
            }
        };
        dealer.counters.add(Counters::COMBINED_PAIRS, texts.len() as u64);
        for ((part, (key, _)), text) in parts.iter().zip(&groups).zip(&texts) {
            if let Some(file) = dealer.files.get_mut(*part) {
                Pair::write(key, text, file);
            }
        }
        Ok(())
    }

    /// Runs the reduce function over the pairs in these intermediate files, key by key in increasing order (§3.1). Like the
    /// lab's decoding loop, it stops reading a file at the first invalid pair and uses the pairs before that.
    pub(super) fn reduce(&self, files: &[Vec<u8>]) -> Result<Computed, Failure> {
        let mut whole = true;
        let mut pairs = Vec::new();
        for file in files {
            for pair in serde_json::Deserializer::from_slice(file).into_iter::<Pair<'_>>() {
                match pair {
                    Ok(pair) => pairs.push(pair),
                    Err(_) => {
                        whole = false;
                        break;
                    }
                }
            }
        }
        if self.rules.has(Rule::SortByKey) {
            sort(&mut pairs);
        }
        let mut groups: Vec<(&str, Vec<&str>)> = Vec::new();
        let mut taken: Vec<u32> = Vec::new();
        let mut skipped = 0;
        for (place, group) in (0..).zip(grouped(&pairs)) {
            if self.skip.contains(&place) {
                skipped += 1;
            } else {
                taken.push(place);
                groups.push(group);
            }
        }
        let mut counters = Counters::new();
        let mut sleep = (Span::ZERO, Span::ZERO);
        let texts = match self.recipe.program.code() {
            Some(code) => {
                let answer = self.ask(code, &Call::Reduce { groups: &groups, skipping: false }, &taken)?;
                answer.counters.iter().for_each(|(name, count)| counters.add(name, *count));
                answer.texts.clone()
            }
            None => {
                let mut texts = Vec::with_capacity(groups.len());
                for (&place, (key, values)) in taken.iter().zip(&groups) {
                    let program = &self.recipe.program;
                    texts.push(program.reduce(key, values).map_err(|why| complaint(why, place))?);
                    sleep = longer(sleep, program.sleep(Phase::Reduce, key));
                }
                texts
            }
        };
        counters.add(Counters::REDUCE_PAIRS, pairs.len() as u64);
        counters.add(Counters::REDUCE_GROUPS, groups.len() as u64);
        counters.add(Counters::SKIPPED, skipped);
        let mut output = String::new();
        for ((key, _), text) in groups.iter().zip(&texts) {
            output.extend([key, " ", text, "\n"]);
        }
        let (files, records) = ([Bytes::from(output.as_str())].into(), groups.len() as u64);
        Ok(Computed { files, counters, records, sleep, whole })
    }

    /// Calls the user's program. The call has only the records that are not skipped, and `taken` has each one's index in the task, so that
    /// a failure names its record by that index.
    fn ask(&self, code: &Bytes, call: &Call<'_>, taken: &[u32]) -> Result<Rc<Answer>, Failure> {
        self.engine.ask(code, call).map_err(|mut failure| {
            failure.record = failure.record.and_then(|place| taken.get(place as usize).copied());
            failure
        })
    }
}

/// Sorts pairs by key. The values of a key keep their order.
fn sort(pairs: &mut [Pair<'_>]) {
    pairs.sort_by(|one, other| one.key.cmp(&other.key));
}

/// Groups neighbouring pairs that have the same key: each key with all its values.
fn grouped<'a>(pairs: &'a [Pair<'_>]) -> impl Iterator<Item = (&'a str, Vec<&'a str>)> {
    pairs.chunk_by(|one, other| one.key == other.key).filter_map(|group| {
        let key = &*group.first()?.key;
        Some((key, group.iter().map(|pair| &*pair.value).collect()))
    })
}

/// Returns the sum of two ranges of time, each given as its shortest and its longest time.
fn longer(one: (Span, Span), other: (Span, Span)) -> (Span, Span) {
    (one.0 + other.0, one.1 + other.1)
}

/// Converts a built-in program's error message into a failure at the record with the index `record`.
fn complaint(why: Complaint, record: u32) -> Failure {
    Failure { record: Some(record), ..Failure::new(FailureKind::Thrown, why) }
}

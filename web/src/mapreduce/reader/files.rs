//! Reads the formats of a job's files: pairs, groups and output lines, and turns values into texts for
//! people.

use super::snapshot::Snapshot;
use serde::Deserialize;
use splitbrain::protocols::mapreduce::script::{Answer, Call, Failure};
use splitbrain::protocols::mapreduce::user_program::{Details, Language};
use splitbrain::protocols::mapreduce::{
    Bytes, Engine, File, Input, Job, Program, Rule, Rules, StoredFile, TaskId, inspect, keys,
};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The most characters of a value or a line that are shown.
const SHOWN: usize = 2_000;

/// A key and a value, as an intermediate file holds them.
pub(super) type RawPair<'a> = (Cow<'a, str>, Cow<'a, str>);

/// A key with its values.
pub(super) type RawGroup<'a> = (Cow<'a, str>, Vec<Cow<'a, str>>);

/// Returns the pairs of an intermediate file. Like a reduce task, it stops at the first line that is no pair.
pub(super) fn pairs(file: &str) -> impl Iterator<Item = RawPair<'_>> {
    file.lines().map_while(pair)
}

fn pair(line: &str) -> Option<RawPair<'_>> {
    #[derive(Deserialize)]
    #[serde(rename_all = "PascalCase")]
    struct Escaped {
        key: String,
        value: String,
    }
    if line.contains('\\') {
        return serde_json::from_str(line).ok().map(|Escaped { key, value }| (key.into(), value.into()));
    }
    // Without escapes the first quote ends the key, which is several times faster than a JSON parser.
    let (key, rest) = line.strip_prefix("{\"Key\":\"")?.split_once('"')?;
    Some((key.into(), rest.strip_prefix(",\"Value\":\"")?.strip_suffix("\"}")?.into()))
}

/// Returns the size of a pair in an intermediate file.
pub(super) fn pair_bytes(key: &str, value: &str) -> u64 {
    let quoted = |text: &str| match text.bytes().any(|byte| byte < b' ' || byte == b'"' || byte == b'\\') {
        true => serde_json::to_string(text).map_or(0, |json| json.len()),
        false => text.len() + 2,
    };
    ("{\"Key\":,\"Value\":}\n".len() + quoted(key) + quoted(value)) as u64
}

/// Returns the values of one key in an intermediate file, without reading the other pairs.
pub(super) fn values_of<'a>(file: &'a str, key: &str) -> Vec<Cow<'a, str>> {
    // Quotes inside keys and values are escaped, so this text occurs only at the start of a line.
    let start = format!("{{\"Key\":{},", serde_json::to_string(key).unwrap_or_default());
    let lines = file.match_indices(&start).filter_map(|(at, _)| file[at..].lines().next());
    lines.filter_map(pair).map(|(_, value)| value).collect()
}

/// Groups the pairs of intermediate files as a reduce task does: by key if it `sorts`, and otherwise only
/// neighbours.
pub(super) fn groups(files: &[String], sorts: bool) -> Vec<RawGroup<'_>> {
    let all = files.iter().flat_map(|file| pairs(file));
    if sorts {
        let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
        all.for_each(|(key, value)| groups.entry(key).or_default().push(value));
        let mut groups: Vec<RawGroup<'_>> = groups.into_iter().collect();
        keys::sort(&mut groups, |(key, _)| key);
        return groups;
    }
    let mut groups: Vec<RawGroup<'_>> = Vec::new();
    for (key, value) in all {
        match groups.last_mut() {
            Some((last, values)) if *last == key => values.push(value),
            _ => groups.push((key, vec![value])),
        }
    }
    groups
}

/// Returns a value of an intermediate file as its author would read it. The interpreter quotes a text that
/// looks like another value.
pub(super) fn decoded<'a>(program: &Program, value: &'a str) -> Cow<'a, str> {
    if program.module().is_some()
        && value.contains("1e999")
        && value.starts_with(['[', '{', '-', '1'])
        && !value.contains('\\')
    {
        // Every second part is outside of quotes.
        let parts = value
            .split('"')
            .enumerate()
            .map(|(i, part)| if i % 2 == 0 { part.replace("1e999", "Infinity") } else { part.into() });
        return parts.collect::<Vec<_>>().join("\"").into();
    }
    let is_quoted = program.code().is_some() && value.starts_with('"');
    let unquoted = is_quoted.then(|| serde_json::from_str::<String>(value).ok()).flatten();
    unquoted.map_or(value.into(), Cow::Owned)
}

/// Cuts a long text, and marks the cut.
pub(super) fn cut(text: &str) -> String {
    cut_to(text, SHOWN)
}

pub(super) fn cut_to(text: &str, length: usize) -> String {
    text.char_indices().nth(length).map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

/// Decodes and cuts a value.
pub(super) fn shown(program: &Program, value: &str) -> String {
    cut(&decoded(program, value))
}

/// Returns the number that a value of an intermediate file looks like; none unless the value is a text.
pub(super) fn number_in_text(program: &Program, value: &str) -> Option<f64> {
    program.code()?;
    // JavaScript's interpreter quotes only a text that begins like JSON. In Python's files, quotes are the
    // only sign of a type.
    let is_bare_text = !is_python(program) && value.starts_with([' ', '\t', '+', '.']);
    if !value.starts_with('"') && !is_bare_text {
        return None;
    }
    decoded(program, value).trim().parse().ok().filter(|number: &f64| number.is_finite())
}

/// Like `shown`, with quotes around a text that looks like a number.
pub(super) fn quoted(program: &Program, value: &str) -> String {
    quoted_if_needed(program, value).unwrap_or_else(|| shown(program, value))
}

/// Returns a text that looks like a number in quotes; none for any other value.
pub(super) fn quoted_if_needed(program: &Program, value: &str) -> Option<String> {
    number_in_text(program, value).map(|_| format!("\"{}\"", shown(program, value)))
}

/// Returns each value as `quoted` does; none if no value needs quotes.
pub(super) fn all_quoted_if_needed(program: &Program, values: &[impl AsRef<str>]) -> Option<Vec<String>> {
    let values = || values.iter().map(AsRef::as_ref);
    let needs_quotes = values().any(|value| number_in_text(program, value).is_some());
    needs_quotes.then(|| values().map(|value| quoted(program, value)).collect())
}

pub(super) fn is_python(program: &Program) -> bool {
    program.module().is_some_and(|module| module.language == Some(Language::Python))
}

/// Returns the first `limit` items, or all if there are fewer.
pub(super) fn first<T>(items: &[T], limit: usize) -> &[T] {
    &items[..limit.min(items.len())]
}

pub(super) fn text_of(input: &Input) -> Cow<'_, str> {
    input.text.as_ref().map(Bytes::text).unwrap_or_default()
}

/// Borrows records in the form that a call of the map function takes.
pub(super) fn borrowed<'a>(records: &'a [(Cow<'a, str>, &'a str)]) -> Vec<(&'a str, &'a str)> {
    records.iter().map(|(key, value)| (&**key, *value)).collect()
}

/// Runs the map function over a split again, and gives `emit` each pair. Returns the indexes of the records
/// that the job skips.
pub(super) fn emitted(
    job: &Job,
    map: u32,
    engine: &Engine,
    emit: &mut dyn FnMut(&str, &str),
) -> Result<Vec<u32>, Failure> {
    let (spec, Some(input)) = (job.spec(), job.input(map)) else { return Ok(Vec::new()) };
    let text = text_of(input);
    let records = spec.records.of(input, &text);
    let program = job.program_for(TaskId::map(map));
    inspect::map_records(&program, &borrowed(&records), spec.skip_bad_records, engine, emit)
}

/// Returns the indexes of the records of a split that the job skips.
pub(super) fn skipped_records(job: &Job, map: u32, engine: &Engine) -> Result<Vec<u32>, Failure> {
    if job.spec().skip_bad_records { emitted(job, map, engine, &mut |_, _| {}) } else { Ok(Vec::new()) }
}

/// Runs a map task again, and returns its file for each reduce task; none if it fails.
pub(super) fn written_by(job: &Job, map: u32, engine: &Engine) -> Vec<String> {
    let result = skipped_records(job, map, engine)
        .and_then(|skip| inspect::map_task(job, map, &skip, engine, Rules::ALL));
    result.iter().flat_map(|result| result.files.iter()).map(|file| file.text().into_owned()).collect()
}

/// Borrows groups in the form that a call of the reduce function takes.
pub(super) fn borrowed_groups<'a>(groups: &'a [RawGroup<'_>]) -> Vec<(&'a str, Vec<&'a str>)> {
    groups.iter().map(|(key, values)| (&**key, values.iter().map(|value| &**value).collect())).collect()
}

/// A record that the reduce of a module writes, or its map if there are no reduce tasks.
pub(super) struct Reduced {
    /// The key of the call, as an intermediate file holds it.
    pub(super) group: String,
    /// With its line break.
    text: String,
    /// False for a single result, which follows the key of the call and a space.
    is_emitted: bool,
}

/// Runs a reduce task of a module again, and returns its records in the order of its output file.
pub(super) fn reduced(
    job: &Job,
    reduce: u32,
    groups: &[RawGroup<'_>],
    engine: &Engine,
) -> Option<Vec<Reduced>> {
    let (answer, details) = reduce_answer(job, reduce, groups, engine)?;
    let mut texts = answer.texts.iter();
    let mut by_group = Vec::new();
    for (index, ((group, _), &emitted)) in (0..).zip(groups.iter().zip(&details.emitted)) {
        let is_skipped = answer.skipped.binary_search(&index).is_ok();
        let text = if is_skipped { "" } else { texts.next()? };
        let is_emitted = emitted > 0;
        let records = text.split_inclusive(move |end| is_emitted && end == '\n');
        by_group.push(records.map(move |text| Reduced {
            group: group.to_string(),
            text: text.into(),
            is_emitted,
        }));
    }
    Some(details.in_output_order(by_group).into_iter().flatten().collect())
}

/// Returns the interpreter's answer for a reduce task, which is usually in the cache.
pub(super) fn reduce_answer(
    job: &Job,
    reduce: u32,
    groups: &[RawGroup<'_>],
    engine: &Engine,
) -> Option<(Rc<Answer>, Rc<Details>)> {
    let program = job.program_for(TaskId::reduce(reduce));
    let call = Call::Reduce { groups: &borrowed_groups(groups), skipping: job.spec().skip_bad_records };
    Some((engine.ask_program(&program, &call).ok()?, engine.details(&program, &call).ok()?))
}

/// Runs a map of a job without reduce tasks again, and returns the records of its output file.
pub(super) fn map_output(job: &Job, map: u32, engine: &Engine) -> Option<Vec<Reduced>> {
    let answer = ask_map(job, map, |program, call| engine.ask_program(program, call))?;
    let lines = answer.pairs.iter().zip(&answer.texts);
    let records =
        lines.map(|((key, _), text)| Reduced { group: key.clone(), text: text.clone(), is_emitted: true });
    Some(records.collect())
}

/// Returns the details of a module's map task; none if it fails.
pub(super) fn map_details(job: &Job, map: u32, engine: &Engine) -> Option<Rc<Details>> {
    ask_map(job, map, |program, call| engine.details(program, call))
}

/// Returns the values that a map task emits for each key; none if it fails.
pub(super) fn emitted_by_key(job: &Job, map: u32, engine: &Engine) -> Option<BTreeMap<String, Vec<String>>> {
    let mut gathered: BTreeMap<String, Vec<String>> = BTreeMap::new();
    emitted(job, map, engine, &mut |key, value| {
        gathered.entry(key.to_owned()).or_default().push(value.to_owned())
    })
    .ok()?;
    Some(gathered)
}

/// Gives `ask` the call that a map task has made, so that the answer comes from the cache.
fn ask_map<T>(job: &Job, map: u32, ask: impl Fn(&Program, &Call<'_>) -> Result<T, Failure>) -> Option<T> {
    let input = job.input(map)?;
    let text = text_of(input);
    let records = job.spec().records.of(input, &text);
    let records = &borrowed(&records);
    let program = job.program_for(TaskId::map(map));
    match ask(&program, &Call::Map { records, skipping: false }) {
        Err(_) if job.spec().skip_bad_records => ask(&program, &Call::Map { records, skipping: true }).ok(),
        answer => answer.ok(),
    }
}

/// A record of an output file.
pub(super) struct OutputRecord<'a> {
    pub(super) key: &'a str,
    pub(super) value: &'a str,
    /// If reduce has emitted it: the key of that call.
    pub(super) group: Option<String>,
    /// The line on which it begins, from 1.
    pub(super) line: u64,
}

impl Snapshot {
    /// Runs a map task again, without the records that the job skips.
    pub(super) fn repeat_map(&self, map: u32) -> Result<inspect::TaskResult, Failure> {
        let skip = skipped_records(&self.view.job, map, self.engine())?;
        inspect::map_task(&self.view.job, map, &skip, self.engine(), self.rules())
    }

    /// Returns what a map wrote for a reduce task. A file that is gone is computed again, because a reduce
    /// task may have fetched it before.
    pub(super) fn written(&self, map: u32, reduce: u32) -> String {
        if let Some(file) = self.file(File::Intermediate { map, reduce }) {
            return file.text();
        }
        // Only a broken rule lets a reduce task run without a map's file.
        let is_off = |rule| !self.rules().obeys(rule);
        let barrier = [Rule::ReduceAfterAllMaps, Rule::FirstCompletionWins, Rule::ReportsMatched];
        if is_off(Rule::ReportAfterRename) || (!self.has_mapped(map) && barrier.into_iter().any(is_off)) {
            return String::new();
        }
        let repeated = self.repeat_map(map).ok();
        repeated
            .and_then(|result| Some(result.files.get(reduce as usize)?.text().into_owned()))
            .unwrap_or_default()
    }

    /// Returns the files that a reduce task has fetched; none before it has begun.
    pub(super) fn fetched_files(&self, reduce: u32) -> Option<Vec<String>> {
        Some(self.fetched_by(reduce)?.into_iter().map(|map| self.written(map, reduce)).collect())
    }

    pub(super) fn groups<'a>(&self, files: &'a [String]) -> Vec<RawGroup<'a>> {
        groups(files, self.rules().obeys(Rule::SortByKey))
    }

    /// Returns a temporary file, wherever it is.
    pub(super) fn temporary(&self, name: File) -> Option<&StoredFile> {
        self.disks.keys().find_map(|&node| self.file_at(node, name))
    }

    /// Divides the output `text` of a reduce task into keys and values. Both may contain spaces, so the
    /// task's keys are needed for that.
    pub(super) fn output_records<'a>(&self, reduce: u32, text: &'a str) -> Vec<OutputRecord<'a>> {
        let program = self.program();
        if matches!(
            program,
            Program::WordCount | Program::InvertedIndex | Program::UrlFrequency | Program::ReverseLinks
        ) {
            return records_by_line(text, |line| line.find(' '));
        }
        if *program == Program::Sort {
            return records_by_line(text, |line| line.rfind(' '));
        }
        let fetch = || (0..self.maps()).map(|map| self.written(map, reduce)).collect::<Vec<_>>();
        if program.module().is_some() {
            let job = &self.view.job;
            let records = if job.is_map_only() {
                map_output(job, reduce, self.engine())
            } else {
                reduced(job, reduce, &self.groups(&fetch()), self.engine())
            };
            let guessed = || records_by_line(text, |line| line.find('\t').or_else(|| line.find(' ')));
            return records.and_then(|records| records_of_calls(text, &records)).unwrap_or_else(guessed);
        }
        let files = fetch();
        // `collect` would first copy the key of every pair into a vector.
        let mut keys = BTreeSet::new();
        for (key, _) in files.iter().flat_map(|file| pairs(file)) {
            keys.insert(key);
        }
        records_of_keys(text, &keys).unwrap_or_else(|| {
            // Keys were skipped, or the file is not complete.
            let longest_key = |line: &str| {
                line.rmatch_indices(' ').map(|(at, _)| at).find(|&at| keys.contains(&line[..at]))
            };
            records_by_line(text, |line| longest_key(line).or_else(|| line.find(' ')))
        })
    }
}

/// Makes a record of each line. `key_end` finds the space after the key.
fn records_by_line(text: &str, key_end: impl Fn(&str) -> Option<usize>) -> Vec<OutputRecord<'_>> {
    let records = (1..).zip(text.split_terminator('\n')).map(|(line, text)| {
        let (key, value) = key_end(text).map_or((text, ""), |end| (&text[..end], &text[end + 1..]));
        OutputRecord { key, value, group: None, line }
    });
    records.collect()
}

/// Reads an output file that has exactly these records; none if it has not.
fn records_of_calls<'a>(mut rest: &'a str, expected: &[Reduced]) -> Option<Vec<OutputRecord<'a>>> {
    let (mut records, mut line) = (Vec::new(), 1);
    for Reduced { group, text, is_emitted } in expected {
        let record = rest.get(..text.len()).filter(|record| record == text)?.strip_suffix('\n')?;
        let end = if *is_emitted { record.find('\t').unwrap_or(record.len()) } else { group.len() };
        let (key, value) = (record.get(..end)?, record.get(end + 1..).unwrap_or_default());
        records.push(OutputRecord { key, value, group: is_emitted.then(|| keys::text(group).into()), line });
        line += text.matches('\n').count() as u64;
        rest = &rest[text.len()..];
    }
    rest.is_empty().then_some(records)
}

/// Reads an output file that has exactly these keys in order; none if it has not. A value may have several
/// lines.
fn records_of_keys<'a>(text: &'a str, keys: &BTreeSet<Cow<'_, str>>) -> Option<Vec<OutputRecord<'a>>> {
    let starts_record =
        |text: &str, key: &str| text.strip_prefix(key).is_some_and(|rest| rest.starts_with(' '));
    let (mut records, mut rest, mut line) = (Vec::new(), text, 1);
    let mut keys = keys.iter().peekable();
    while let Some(key) = keys.next() {
        let after_key = rest.strip_prefix(&**key)?.strip_prefix(' ')?;
        let mut ends = after_key.match_indices('\n').map(|(at, _)| at);
        let end = match keys.peek() {
            Some(next) => ends.find(|&end| starts_record(&after_key[end + 1..], next))?,
            None => after_key.strip_suffix('\n')?.len(),
        };
        let value = &after_key[..end];
        records.push(OutputRecord { key: &rest[..key.len()], value, group: None, line });
        line += 1 + value.matches('\n').count() as u64;
        rest = &after_key[end + 1..];
    }
    rest.is_empty().then_some(records)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pair_is_read_as_a_json_parser_reads_it() {
        for (key, value) in
            [("sea", "1"), ("", ""), ("a\"b\\", "\",\"Value\":\"\n"), ("é\t", "{\"Key\":\"sea\",")]
        {
            let line = format!("{}\n", serde_json::json!({ "Key": key, "Value": value }));
            assert_eq!(pairs(&line).collect::<Vec<_>>(), [(key.into(), value.into())]);
            assert_eq!(values_of(&line, key), [value]);
            assert_eq!(values_of(&line, "sea").len(), usize::from(key == "sea"));
            assert_eq!(pair_bytes(key, value), line.len() as u64);
            assert!(
                (0..line.len() - 1).filter_map(|end| line.get(..end)).all(|torn| pairs(torn).count() == 0)
            );
        }
    }

    #[test]
    fn keys_and_values_of_an_output_may_have_spaces_and_values_several_lines() {
        let keys = ["New", "New York", "Oslo"].map(Cow::from).into();
        let records = records_of_keys("New York 1\nNew York 2\n3\nOslo 4 5\n", &keys).unwrap();
        let records: Vec<_> = records.iter().map(|record| (record.key, record.value, record.line)).collect();
        assert_eq!(records, [("New", "York 1", 1), ("New York", "2\n3", 2), ("Oslo", "4 5", 4)]);
        assert!(records_of_keys("New 1\nOslo 2\n", &keys).is_none());
    }
}

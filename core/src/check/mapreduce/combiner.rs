//! Checks the combiner of a module (§4.3): reduce must give the same output for combined parts of a group as
//! for the group itself.

use super::harmless::{Harmless, LineComparer, Record};
use super::sequential::run_script;
use crate::base::in_quotes;
use crate::protocols::mapreduce::job::TaskId;
use crate::protocols::mapreduce::script::Call;
use crate::protocols::mapreduce::{Bytes, Engine, Job, Packed, keys};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::LazyCell;

/// The most characters of a result that a message quotes.
const QUOTED: usize = 100;

/// Keys in the order of reduce, each with its values in parts.
type Groups<'a> = Vec<(&'a str, Vec<Vec<&'a str>>)>;

/// A key whose output the combiner changes.
pub(super) struct Difference {
    /// Names the key and both results.
    pub(super) text: String,
    /// None if the results are different records.
    pub(super) cause: Option<Harmless>,
}

/// Explains an output that differs from the sequential run's; none unless combining each input gives exactly
/// these sorted `lines`.
pub(super) fn explain(job: &Job, lines: &[&str], engine: &Engine) -> Option<Difference> {
    let maps: Vec<_> = (0..job.map_tasks()).map(|number| map(job, number, engine)).collect::<Option<_>>()?;
    let (output, difference) = compare(job, &by_input(&maps), engine)?;
    difference.filter(|_| sorted_lines(&output) == lines)
}

fn map(job: &Job, number: u32, engine: &Engine) -> Option<Rc<Packed>> {
    let input = job.input(number)?;
    let text = input.text.as_ref().map(Bytes::text)?;
    let records = job.spec().records.of(input, &text);
    let records: Vec<_> = records.iter().map(|(key, value)| (&**key, *value)).collect();
    run_script(job, TaskId::map(number), engine, |skipping| Call::Map { records: &records, skipping }).ok()
}

fn by_input(maps: &[Rc<Packed>]) -> Groups<'_> {
    let mut groups: BTreeMap<&str, Vec<Vec<&str>>> = BTreeMap::new();
    for map in maps {
        let mut parts: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        map.pairs().for_each(|(key, value)| parts.entry(key).or_default().push(value));
        parts.into_iter().for_each(|(key, part)| groups.entry(key).or_default().push(part));
    }
    let mut groups: Groups<'_> = groups.into_iter().collect();
    keys::sort(&mut groups, |(key, _)| key);
    groups
}

/// Returns the output that combining each part gives, with the first real difference that this makes, or else
/// a harmless one.
fn compare(job: &Job, groups: &Groups<'_>, engine: &Engine) -> Option<(String, Option<Difference>)> {
    let reducer = job.program_for(TaskId::reduce(0));
    let combiner = job.program_for(TaskId::map(0));
    let reduce = |groups: &[(&str, Vec<&str>)]| {
        let answer = engine.ask_program(&reducer, &Call::Reduce { groups, skipping: true }).ok()?;
        let mut texts = answer.texts.clone();
        answer.skipped.iter().for_each(|&index| texts.insert(index as usize, String::new()));
        Some(texts)
    };
    let parts: Vec<_> =
        groups.iter().flat_map(|(key, parts)| parts.iter().map(|part| (*key, part.clone()))).collect();
    let answer = engine.ask_program(&combiner, &Call::Combine { groups: &parts }).ok()?;
    let mut values = answer.texts.iter().map(String::as_str);
    let combined: Vec<_> =
        groups.iter().map(|(key, parts)| (*key, values.by_ref().take(parts.len()).collect())).collect();
    let whole: Vec<_> = groups.iter().map(|(key, parts)| (*key, parts.concat())).collect();
    let (with, without) = (reduce(&combined)?, reduce(&whole)?);

    let keyed = whole
        .iter()
        .zip(&without)
        .flat_map(|((key, _), text)| text.lines().map(|line| (keys::text(key), line)));
    let mut comparer = LineComparer::new(keyed);
    let follows_value_order = LazyCell::new(|| items_follow_value_order(&whole, &without, reduce));

    let mut found: Option<Difference> = None;
    for (((key, values), (_, parts)), texts) in whole.iter().zip(&combined).zip(without.iter().zip(&with)) {
        let key = keys::text(key);
        let [usual, varied] = [texts.0, texts.1].map(|text| sorted_lines(text));
        let lines = (0..usual.len().max(varied.len())).map(|line| (usual.get(line), varied.get(line)));
        for (usual, varied) in lines.filter(|(usual, varied)| usual != varied) {
            let cause = usual.zip(varied).and_then(|(usual, varied)| {
                comparer
                    .cause(&Record { text: usual, key, values }, &Record { text: varied, key, values: parts })
            });
            let cause = cause.filter(|&cause| cause != Harmless::ItemOrder || *follows_value_order);
            if cause.is_some() && found.as_ref().is_some_and(|found| found.cause >= cause) {
                continue;
            }
            let text = format!(
                "the key {} gives {} with the combiner and {} without it",
                in_quotes(key),
                quote(key, varied),
                quote(key, usual)
            );
            if cause.is_none() {
                return Some((with.concat(), Some(Difference { text, cause })));
            }
            found = Some(Difference { text, cause });
        }
    }
    Some((with.concat(), found))
}

/// Returns true if another order of the values reorders the items of some line in `usual`, the output of each
/// group. If not, those items have fixed places, as a sum and a count do, and a combiner must keep them.
fn items_follow_value_order(
    groups: &[(&str, Vec<&str>)],
    usual: &[String],
    reduce: impl Fn(&[(&str, Vec<&str>)]) -> Option<Vec<String>>,
) -> bool {
    let mut groups = groups.to_vec();
    // Values such as x, y, x read the same backwards, so they are also sorted both ways.
    let changes: [fn(&mut [&str]); 3] = [|all| all.reverse(), |all| all.sort_unstable(), |all| all.reverse()];
    changes.into_iter().any(|change| {
        for (_, values) in &mut groups {
            change(values);
        }
        let varied = reduce(&groups).unwrap_or_default();
        let mut comparer = LineComparer::new(core::iter::empty());
        groups.iter().zip(usual.iter().zip(&varied)).any(|((key, values), (usual, varied))| {
            let record = |text| Record { text, key: keys::text(key), values };
            let mut lines = sorted_lines(usual).into_iter().zip(sorted_lines(varied));
            lines.any(|(one, other)| {
                one != other && comparer.cause(&record(one), &record(other)) == Some(Harmless::ItemOrder)
            })
        })
    })
}

fn sorted_lines(text: &str) -> Vec<&str> {
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_unstable();
    lines
}

fn quote(key: &str, line: Option<&&str>) -> String {
    let Some(line) = line else { return "no line".into() };
    let value = line.strip_prefix(key).and_then(|rest| rest.strip_prefix([' ', '\t'])).unwrap_or(line);
    value.char_indices().nth(QUOTED).map_or(value.into(), |(end, _)| format!("{}…", &value[..end]))
}

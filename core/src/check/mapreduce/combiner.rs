//! Checks the combiner of a module (§4.3): reduce must give the same output for combined parts of a group as
//! for the group itself.

use super::sequential::run_script;
use crate::protocols::mapreduce::job::TaskId;
use crate::protocols::mapreduce::script::Call;
use crate::protocols::mapreduce::{Bytes, Engine, Job, Packed, keys};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// The trial of uneven parts maps inputs until it has this many pairs.
const TRIAL_PAIRS: usize = 50_000;

/// The most characters of a result that a message quotes.
const QUOTED: usize = 100;

/// Keys in the order of reduce, each with its values in parts.
type Groups<'a> = Vec<(&'a str, Vec<Vec<&'a str>>)>;

/// A key whose output the combiner changes.
pub(super) struct Difference {
    /// Names the key and both results.
    pub(super) text: String,
    pub(super) is_rounding: bool,
}

/// Explains an output that differs from the sequential run's; none unless combining each input gives exactly
/// these sorted `lines`.
pub(super) fn explain(job: &Job, lines: &[&str], engine: &Engine) -> Option<Difference> {
    let maps: Vec<_> = (0..job.map_tasks()).map(|number| map(job, number, engine)).collect::<Option<_>>()?;
    let (output, difference) = compare(job, &by_input(&maps), engine)?;
    difference.filter(|_| sorted_lines(&output) == lines)
}

/// Combines one value of each group apart from the others. Returns a sentence if that changes a result by
/// more than rounding. This finds a mean of means even if the job's own splits do not.
///
/// The page and the command use the wider trial of the binding in place of this function.
pub fn try_uneven_parts(job: &Job, engine: &Engine) -> Option<String> {
    let (mut maps, mut pairs) = (Vec::new(), 0);
    for number in 0..job.map_tasks() {
        if pairs < TRIAL_PAIRS {
            let answer = map(job, number, engine)?;
            pairs += answer.pairs().count();
            maps.push(answer);
        }
    }
    let mut groups = by_input(&maps);
    // The first value can happen to equal the mean of the others.
    [true, false].into_iter().find_map(|is_first_apart| {
        for (_, parts) in &mut groups {
            let all = parts.concat();
            let (left, right) = all.split_at(if is_first_apart { 1 } else { all.len() - 1 });
            *parts = [left, right].into_iter().filter(|part| !part.is_empty()).map(Vec::from).collect();
        }
        let Difference { text, .. } = compare(job, &groups, engine)?.1.filter(|found| !found.is_rounding)?;
        Some(format!("combine can change the result. If the input is split differently, {text}."))
    })
}

fn map(job: &Job, number: u32, engine: &Engine) -> Option<Rc<Packed>> {
    let input = job.input(number)?;
    let text = input.text.as_ref().map(Bytes::text)?;
    let records = job.spec().records.of(&input.name, &text);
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
/// the first of rounding.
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
    let differences =
        whole.iter().zip(with.iter().zip(&without)).filter_map(|((key, values), (with, without))| {
            let (key, [with, without]) = (keys::text(key), [with, without].map(|text| sorted_lines(text)));
            let lines = (0..with.len().max(without.len())).map(|line| (with.get(line), without.get(line)));
            let changed = lines.filter(|(one, other)| one != other).map(|(one, other)| Difference {
                is_rounding: one.zip(other).is_some_and(|(one, other)| is_rounding(one, other, values)),
                text: format!(
                    "the key “{key}” gives {} with the combiner and {} without it",
                    quote(key, one),
                    quote(key, other)
                ),
            });
            changed.min_by_key(|found| found.is_rounding)
        });
    Some((with.concat(), differences.min_by_key(|found| found.is_rounding)))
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

fn is_separator(character: char) -> bool {
    !character.is_ascii_digit() && !matches!(character, '.' | 'e' | '+' | '-')
}

/// Returns true if two lines differ only in numbers, and by no more than adding `values` in another order can
/// explain.
#[expect(
    clippy::float_arithmetic,
    reason = "these operations are exact in IEEE 754, and no run depends on them"
)]
fn is_rounding(one: &str, other: &str, values: &[&str]) -> bool {
    let is_exact = |number: f64| number.abs() < 9e15 && number as i64 as f64 == number;
    // Where values cancel, the error is relative to them and not to the result.
    let numbers =
        values.iter().flat_map(|value| value.split(is_separator)).filter_map(|word| word.parse::<f64>().ok());
    let scale =
        numbers.filter(|&number| number.is_finite() && !is_exact(number)).map(f64::abs).fold(0.0, f64::max);
    let tolerance = 8.0 * values.len() as f64 * f64::EPSILON;
    let is_close = |(one, other): (f64, f64)| {
        let error = (one - other).abs();
        !(is_exact(one) && is_exact(other)) && error.is_finite() && error <= tolerance * one.abs().max(scale)
    };
    let mut words = one.split(is_separator).zip(other.split(is_separator));
    one.matches(is_separator).eq(other.matches(is_separator))
        && words.all(|(one, other)| {
            one == other || one.parse().ok().zip(other.parse().ok()).is_some_and(is_close)
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_last_digits_of_fractions_are_rounding() {
        let values = ["[0.1,1]", "[0.2,1]", "[-0.3,1]"];
        for (one, other, expected) in [
            ("pier 0.20000000000000004", "pier 0.19999999999999998", true),
            ("a\t{\"sum\":5.551115123125783e-17}", "a\t{\"sum\":0}", true),
            ("pier 0.2000000001", "pier 0.2", false),
            ("a 8000000000000001", "a 8000000000000002", false),
            ("a 0.5 km", "a 0.5 mi", false),
            ("a [1e999]", "a [0.5]", false),
        ] {
            assert_eq!(is_rounding(one, other, &values), expected, "{one}");
        }
        assert!(!is_rounding("a 2e-20", "a 3e-20", &["1e-20", "5e-20"]));
    }
}

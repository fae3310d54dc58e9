//! Finds the input lines from which a map task got a key.

use super::files::{borrowed, cut, text_of};
use super::snapshot::Snapshot;
use serde::Serialize;
use splitbrain::protocols::mapreduce::script::Call;
use splitbrain::protocols::mapreduce::{Engine, Input, Module, Program, Records, TaskId, inspect};
use tsify::Tsify;

/// The most lines of one map that are quoted.
const LINES_SHOWN: usize = 20;

/// The characters of a long line that are shown before the key.
const CONTEXT: usize = 200;

/// How the lines of a key were found, from the most to the least certain way.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
pub(super) enum LinesBy {
    /// Each line was a call of `map`.
    Record,
    /// `map` got whole files. It was run again on each line alone, and emitted the key at least as often.
    LineAlone,
    /// That did not work, so the lines merely contain the key.
    TextSearch,
}

/// A line from which a key came.
#[derive(Serialize, Tsify)]
pub(super) struct InputLine {
    /// Its number in its file.
    line: u64,
    /// A long line is cut around the key.
    text: String,
    /// Where the key stands in `text`, in UTF-16 units. A program may emit a key that stands nowhere.
    ranges: Vec<(u32, u32)>,
    /// The number of pairs with the key that the line gave; 0 after a text search.
    pairs: u32,
}

/// The lines of one map.
pub(super) struct Found {
    pub(super) by: LinesBy,
    pub(super) first: Vec<InputLine>,
    pub(super) count: u64,
}

/// Finds the lines of an input that gave `key`. The map task has emitted it `emitted` times.
pub(super) fn find(job: &Snapshot, map: u32, input: &Input, key: &str, emitted: u64) -> Found {
    let text = text_of(input);
    let (by, records) = match job.view.job.spec().records {
        Records::Lines => (LinesBy::Record, Records::Lines.of(input, &text)),
        Records::Whole => {
            (LinesBy::LineAlone, text.lines().map(|line| ((*input.name).into(), line)).collect())
        }
    };
    let explains_all = |pairs: &Vec<u32>| pairs.iter().map(|&pairs| u64::from(pairs)).sum::<u64>() >= emitted;
    let program = job.view.job.program_for(TaskId::map(map));
    let pairs = pairs_by_record(&program, &borrowed(&records), &|emitted| emitted == key, job.engine())
        .filter(explains_all);
    let lines = (u64::from(input.first_line.get())..).zip(text.lines()).enumerate();
    let mut found = lines.filter_map(|(index, (line, text))| match &pairs {
        Some(pairs) => pairs.get(index).filter(|&&pairs| pairs > 0).map(|&pairs| (line, text, pairs)),
        None => (!places(text, key).is_empty()).then_some((line, text, 0)),
    });
    let first: Vec<InputLine> =
        found.by_ref().take(LINES_SHOWN).map(|(line, text, pairs)| quote(line, text, key, pairs)).collect();
    let by = if pairs.is_some() { by } else { LinesBy::TextSearch };
    Found { by, count: (first.len() + found.count()) as u64, first }
}

/// Returns how many wanted keys the map function emits for each record. A record on which it fails gives
/// none.
pub(super) fn pairs_by_record(
    program: &Program,
    records: &[(&str, &str)],
    is_wanted: &dyn Fn(&str) -> bool,
    engine: &Engine,
) -> Option<Vec<u32>> {
    let Some(code) = program.code() else {
        let count = |record: &(&str, &str)| {
            let mut pairs = 0;
            let mut emit = |key: &str, _: &str| pairs += u32::from(is_wanted(key));
            inspect::map_records(program, &[*record], true, engine, &mut emit).ok().map(|_| pairs)
        };
        return records.iter().map(count).collect();
    };
    // Only the answer of a module says where the pairs of one record end.
    let module = program.module().cloned().unwrap_or_else(|| {
        // A script is from a saved run, and has the built-in functions of revision 0.
        let mut module = Module::new(code.clone());
        module.revision = None;
        module
    });
    let program = &module.into();
    let mut pairs = Vec::new();
    let skipped = inspect::map_records(program, records, true, engine, &mut |key, _| {
        pairs.push(u32::from(is_wanted(key)))
    })
    .ok()?;
    let details = engine.details(program, &Call::Map { records, skipping: !skipped.is_empty() }).ok()?;
    let mut pairs = pairs.into_iter();
    Some(details.emitted.iter().map(|&emitted| pairs.by_ref().take(emitted as usize).sum()).collect())
}

fn quote(line: u64, text: &str, key: &str, pairs: u32) -> InputLine {
    let mut shown = cut(text);
    let mut found = places(&shown, key);
    if found.is_empty()
        && let Some(&(start, _)) = places(text, key).first()
        && let Some((from, _)) = text[..start].char_indices().nth_back(CONTEXT)
    {
        shown = format!("…{}", cut(&text[from..]));
        found = places(&shown, key);
    }
    let units = |end: usize| shown[..end].encode_utf16().count() as u32;
    let ranges = found.into_iter().map(|(start, end)| (units(start), units(end))).collect();
    InputLine { line, ranges, pairs, text: shown }
}

/// Returns the byte ranges at which a key stands in a line. Whole words are preferred to parts of words, and
/// the key's own case to another.
fn places(line: &str, key: &str) -> Vec<(usize, usize)> {
    if key.is_empty() {
        return Vec::new();
    }
    let exact: Vec<_> = line.match_indices(key).map(|(start, _)| (start, start + key.len())).collect();
    let lower_key = key.to_lowercase();
    let any_case = || {
        let starts = line.char_indices().map(|(start, _)| (start, start + key.len()));
        let is_key = |part: &str| part.chars().flat_map(char::to_lowercase).eq(lower_key.chars());
        starts.filter(|&(start, end)| line.get(start..end).is_some_and(is_key)).collect::<Vec<_>>()
    };
    let is_letter = |letter: Option<char>| letter.is_some_and(char::is_alphabetic);
    let words = |ranges: &[(usize, usize)]| {
        let is_word = |&(start, end): &(usize, usize)| {
            !is_letter(line[..start].chars().next_back()) && !is_letter(line[end..].chars().next())
        };
        Some(ranges.iter().copied().filter(is_word).collect::<Vec<_>>()).filter(|words| !words.is_empty())
    };
    words(&exact).or_else(|| words(&any_case())).unwrap_or(exact)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_marked_as_a_whole_word_if_it_is_one() {
        assert_eq!(places("the other, the", "the"), [(0, 3), (11, 14)]);
        assert_eq!(places("The other", "the"), [(0, 3)]);
        assert_eq!(places("other", "the"), [(1, 4)]);
        assert_eq!(quote(1, "🐳 é whale", "whale", 1).ranges, [(5, 10)]);
        let far = quote(1, &format!("{} whale", "sea ".repeat(1_000)), "whale", 1);
        assert_eq!((far.text.chars().count(), far.ranges), (207, vec![(202, 207)]));
    }
}

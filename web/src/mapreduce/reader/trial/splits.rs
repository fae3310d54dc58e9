//! Varies the place where a file is split. Hadoop, Spark and mrjob all split even a small file.

use super::compare::{Difference, without};
use super::report::{Counterexample, Diagnosis, FindingKind, shortened};
use super::step::{Line, Mapped, Step};
use super::subject::{CannotTell, Outcome, Subject, Tried};
use crate::mapreduce::reader::files::{decoded, text_of};
use splitbrain::base::in_quotes;
use splitbrain::protocols::mapreduce::script::Failure;
use splitbrain::protocols::mapreduce::{Input, Job, Records, keys};
use std::num::NonZeroU32;

const MAX_FILES: usize = 4;
/// Files of up to this size in all are tried whole.
const MAX_WHOLE_BYTES: usize = 128 << 10;
/// Of larger files, the beginnings are tried up to this size in all.
const MAX_PART_BYTES: usize = 32 << 10;

const CONDITIONS: [&str; 2] = ["With each file in one split", "With each file in two splits"];
const LINE_NUMBERS: &str = "On Hadoop and Spark, line numbers start again in each split.";

pub(super) fn vary(subject: &Subject) -> Tried {
    let step = &subject.step;
    let files = tried_files(&step.job);
    if files.iter().all(|file| halves(file, 0).len() == 1) {
        return Ok(Outcome::NotApplicable);
    }
    let whole = step.map(&files).map_err(|_| CannotTell)?;

    // If a record has several lines, one of two neighbouring cuts divides it.
    for lines_past_middle in [0, 1] {
        let halves: Vec<Vec<Input>> = files.iter().map(|file| halves(file, lines_past_middle)).collect();
        let mapped = map_as_on_a_cluster(subject, halves);
        if mapped.as_ref().is_ok_and(|mapped| mapped.pairs == whole.pairs) {
            continue;
        }

        // Other pairs are no mistake yet: a mapper may add up its own pairs, as a combiner does.
        let usual = step.finish(&whole);
        let varied = mapped.as_ref().map_err(Clone::clone).and_then(|mapped| step.finish(mapped));
        if usual.is_ok()
            && let Some(difference) = subject.difference(&usual, &varied, CONDITIONS)?
        {
            return subject
                .found(diagnosis(subject), Counterexample::new(&difference.in_context(&usual), CONDITIONS));
        }
        if let Some(example) = mapped.ok().and_then(|mapped| lost_pairs(step, &whole, &mapped)) {
            return subject.found(diagnosis(subject), example);
        }
        usual.map_err(|_| CannotTell)?;
    }
    Ok(Outcome::Passed)
}

/// Maps the splits of each file with their lines counted from 1, as `splitbrain stream` does. If that changes
/// only line numbers in values, as in an index, it makes a note and keeps the file's own numbers.
fn map_as_on_a_cluster(subject: &Subject, mut files: Vec<Vec<Input>>) -> Result<Mapped, Failure> {
    let continued = subject.step.map(&files.concat())?;
    // Python sees no line numbers, and the offset that it does see is derived from them.
    if subject.step.is_python() {
        return Ok(continued);
    }

    let mut shifts = Vec::new();
    for split in files.iter_mut().flat_map(|splits| splits.iter_mut().skip(1)) {
        shifts.push(split.first_line.get() - 1);
        split.first_line = NonZeroU32::MIN;
    }
    let restarted = subject.step.map(&files.concat())?;
    let mut pairs = continued.pairs.iter().zip(&restarted.pairs);
    let is_renumbered = continued.pairs.len() == restarted.pairs.len()
        && pairs.clone().all(|(one, other)| {
            one.0 == other.0 && are_equal_up_to_line_numbers([&one.1, &other.1], &shifts)
        });
    if !is_renumbered {
        return Ok(restarted);
    }

    let changed = pairs.find(|(one, other)| one != other);
    if let Some(((key, _), _)) = changed {
        let mut example =
            format!("That changes a value of the key {}.", in_quotes(&shortened(keys::text(key))));
        if !subject.step.is_python() {
            example += " For the file's name alone, call fileName().";
        }
        subject.remarks.borrow_mut().entry(LINE_NUMBERS).or_insert(example);
    }
    Ok(continued)
}

/// Returns true if the second value differs only in line numbers, which are lower by one of the `shifts`.
fn are_equal_up_to_line_numbers(values: [&str; 2], shifts: &[u32]) -> bool {
    let is_text = |character: char| !character.is_ascii_digit();
    let shift_between = |one: &str, other: &str| {
        let restarted: NonZeroU32 = other.parse().ok()?;
        one.parse::<u32>().ok()?.checked_sub(restarted.get())
    };
    let [one, other] = values;
    let mut numbers = one.split(is_text).zip(other.split(is_text));
    one.matches(is_text).eq(other.matches(is_text))
        && numbers.all(|(one, other)| {
            one == other || shift_between(one, other).is_some_and(|shift| shifts.contains(&shift))
        })
}

/// Returns the pairs that a split has only removed. An output such as a maximum can stay the same by luck.
fn lost_pairs(step: &Step, whole: &Mapped, split: &Mapped) -> Option<Counterexample> {
    let line_of = |pair: &(String, String)| {
        Line::of_pair(pair, format!("{}\t{}", keys::text(&pair.0), decoded(&step.job.spec().app, &pair.1)))
    };
    let [whole, split] = [whole, split].map(|mapped| mapped.pairs.iter().map(line_of).collect::<Vec<_>>());
    let lost = without(&whole, &split);
    if lost.is_empty() || whole.len() != split.len() + lost.len() {
        return None;
    }
    let conditions = ["With one split, among the pairs of map that differ", "With two splits"];
    Some(Counterexample::new(&Difference::of_lines(lost, Vec::new()), conditions))
}

fn diagnosis(subject: &Subject) -> Diagnosis {
    // A map that is wrong and still emits is a script that does not read its input.
    let remedy = if subject.has_wrong_map {
        "The mapper starts again for each split, and never reads it. Take the records from sys.stdin."
    } else if subject.step.is_python() {
        "Hadoop, Spark and mrjob split even a small file, and start the mapper again for each split. Recognise \
         a header by its text, or skip it only if mapreduce_map_input_start is 0. Keep each record on one line, \
         and leave totals to the reducer."
    } else {
        "A cluster splits even a small file. For each split, it starts the program again and counts the lines \
         from 1. Recognise a header by its text, keep each record on one line, and leave totals to reduce."
    };
    Diagnosis { kind: FindingKind::Split, title: "The output depends on where a file is split", remedy }
}

/// Returns some of a job's files, or their beginnings, each as one split. A record that is a whole file is
/// never split.
pub(super) fn tried_files(job: &Job) -> Vec<Input> {
    if job.spec().records == Records::Whole {
        return Vec::new();
    }
    let all: Vec<&[Input]> = by_file(job).filter(|splits| bytes_of(splits) > 0).collect();
    let files: Vec<&[Input]> = all.iter().copied().step_by(all.len().div_ceil(MAX_FILES).max(1)).collect();
    if files.iter().copied().map(bytes_of).sum::<usize>() <= MAX_WHOLE_BYTES {
        return files.into_iter().map(joined).collect();
    }

    let beginning = |splits: &&[Input]| {
        let text = text_of(&splits[0]);
        splits[0].with_text(&text[..line_end(&text, MAX_PART_BYTES / files.len())])
    };
    files.iter().map(beginning).collect()
}

/// Returns the splits of each file.
pub(super) fn by_file(job: &Job) -> impl Iterator<Item = &[Input]> {
    job.spec().inputs.chunk_by(|one, next| one.name == next.name && one.first_line < next.first_line)
}

pub(super) fn bytes_of(splits: &[Input]) -> usize {
    splits.iter().filter_map(|split| split.text.as_ref()).map(|text| text.as_slice().len()).sum()
}

/// Returns one split with the lines of all, under the name of the first.
pub(super) fn joined(splits: &[Input]) -> Input {
    let mut text = String::new();
    for split in splits {
        if !text.is_empty() && !text.ends_with('\n') {
            text.push('\n');
        }
        text.push_str(&text_of(split));
    }
    splits[0].with_text(&text)
}

/// Returns the offset after the line that has the byte at `offset`.
pub(super) fn line_end(text: &str, offset: usize) -> usize {
    let line_break = text.bytes().skip(offset).position(|byte| byte == b'\n');
    line_break.map_or(text.len(), |distance| offset + distance + 1)
}

pub(super) fn halves(file: &Input, lines_past_middle: usize) -> Vec<Input> {
    let text = text_of(file);
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    let cut = lines.len() / 2 + lines_past_middle;
    if cut == 0 || cut >= lines.len() {
        return vec![file.clone()];
    }
    let second_start = file.first_line.saturating_add(cut as u32);
    vec![
        file.with_text(&lines[..cut].concat()),
        Input::split(&file.name, second_start, &lines[cut..].concat()),
    ]
}

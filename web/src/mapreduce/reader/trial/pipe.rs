//! Compares a mapper in Python with the pipe for which it was written. There it gets whole files, so many
//! skip a header or keep state between lines.

use super::splits::{by_file, bytes_of, halves, joined, line_end, tried_files};
use super::step::Step;
use crate::mapreduce::reader::files::text_of;
use splitbrain::protocols::mapreduce::{Engine, Input, Job, Records, Spec};

/// Up to this size, the mapper is tried on all of the splits. Above it, on as much from around their ends.
const MAX_BYTES: usize = 256 << 10;
/// The page and the command split no smaller file in any case.
const MIN_SPLIT_BYTES: usize = 16 << 10;

const NOT_SPLIT: &str = "Each file is one map task, because the mapper may need the whole file.";
const NOT_JOINED: &str = "The mapper starts again for each file, as on Hadoop. With all files in one pipe, as \
                          after “cat *”, its output would be different.";

/// Returns true unless the mapper is seen to emit the same for the job's splits as for whole files.
pub(in crate::mapreduce::reader) fn needs_whole_files(job: &Job, engine: &Engine) -> bool {
    let split_files: Vec<&[Input]> = by_file(job).filter(|splits| splits.len() > 1).collect();
    let splits: usize = split_files.iter().map(|splits| splits.len()).sum();
    let Some(bytes_of_a_split) = MAX_BYTES.checked_div(splits) else { return false };
    let Some(mut step) = Step::of(job, engine) else { return false };
    // mrjob splits files itself, so a job for it cannot rely on whole ones.
    if step.is_mrjob() {
        return false;
    }
    // A script sees the same lines either way, and reads one large record faster than many small ones.
    if step.is_python() {
        step.job = Job::from(Spec { records: Records::Whole, skip_bad_records: false, ..job.spec().clone() });
    }

    split_files.into_iter().any(|splits| {
        let parts: Vec<Input> = splits.iter().map(|split| without_middle(split, bytes_of_a_split)).collect();
        let Ok(whole) = step.map(&[joined(&parts)]) else { return true };
        // A mapper that emits nothing may be waiting for a line that was left out.
        let is_unknown = whole.pairs.is_empty() && parts != splits;
        is_unknown || !step.map(&parts).is_ok_and(|split| split.pairs == whole.pairs)
    })
}

/// Shortens a split to its first and last lines, of about this many bytes together.
fn without_middle(split: &Input, bytes: usize) -> Input {
    let text = text_of(split);
    let middle_start = line_end(&text, bytes / 2);
    let middle_end = line_end(&text, text.len().saturating_sub(bytes / 2)).max(middle_start);
    split.with_text(&[&text[..middle_start], &text[middle_end..]].concat())
}

/// Returns how the first step's mapper is run otherwise than its author may expect.
pub(super) fn notes(step: &Step) -> Vec<String> {
    let files = tried_files(&step.job);
    if !step.is_python() || step.index() > 0 || files.is_empty() {
        return Vec::new();
    }
    let pairs_of = |splits: &[Input]| step.map(splits).map(|mapped| mapped.pairs).ok();
    step.has_drawn.set(false);
    let usual = pairs_of(&files);
    let mut notes = Vec::new();

    let is_unsplit = by_file(&step.job).all(|splits| splits.len() == 1);
    if is_unsplit && by_file(&step.job).any(|splits| bytes_of(splits) > MIN_SPLIT_BYTES) {
        let halves: Vec<Input> = files.iter().flat_map(|file| halves(file, 0)).collect();
        if usual.is_none() || pairs_of(&halves) != usual {
            notes.push(NOT_SPLIT.into());
        }
    }

    // mrjob runs a mapper for each file too.
    if step.details.streaming && !step.has_drawn.get() && pairs_of(&[joined(&files)]) != usual {
        notes.push(NOT_JOINED.into());
    }
    notes
}

//! Notes on the order of a job's output. Its records are right, but their order may not be the one that
//! its author expects.

use super::report::shortened;
use super::step::{Group, Line};
use super::subject::Subject;
use splitbrain::base::in_quotes;
use splitbrain::protocols::mapreduce::{Counters, File, keys};

const NOT_SORTED: &str = "Without reduce tasks, each map task writes one unsorted file, as in mrjob. For one \
                          sorted file, set mapreduce.job.reduces=1.";

pub(super) fn notes(subject: &Subject, counters: &Counters) -> Vec<String> {
    let Subject { step, later, .. } = subject;
    if later.is_empty() && step.is_mrjob() && step.stated_reduce_tasks() == Some(0) {
        return vec![NOT_SORTED.into()];
    }
    match &subject.usual {
        Ok(lines) if later.is_empty() && is_sort(subject, lines, counters) => {
            [within_files(subject), as_text(subject, lines)].into_iter().flatten().collect()
        }
        _ => Vec::new(),
    }
}

/// Returns true if the job writes a line for most records without counting them, or if a later step has made
/// numbers its keys.
fn is_sort(Subject { step, sample, .. }: &Subject, lines: &[Line], counters: &Counters) -> bool {
    let values = || sample.groups.iter().flat_map(|group| group.values.iter());
    let keeps_most = 2 * counters.get(Counters::MAP_PAIRS) > counters.get(Counters::MAP_RECORDS);
    let counts = values().all(|value| &**value == "1");
    let passes_through = keeps_most && !counts && values().count() == lines.len();
    let ranks = step.index() > 0 && sample.groups.iter().all(|group| number_of(group).is_some());
    sample.groups.len() > 1 && (passes_through || ranks)
}

fn within_files(Subject { step, sample, .. }: &Subject) -> Option<String> {
    let tasks = step.job.reduce_tasks();
    if tasks == 1 {
        let note = "The output is sorted because there is one reduce task. With more, as mrjob's own runners \
                    start, it is sorted only within each file.";
        return (step.is_mrjob() && step.stated_reduce_tasks().is_none()).then(|| note.into());
    }
    // The author of a function `partition` has thought about the files.
    if step.has_partitioner && !step.is_python() {
        return None;
    }

    let files = step.partition(&sample.groups, tasks).ok()?;
    let index = files.windows(2).position(|pair| pair[0] > pair[1])?;
    let [earlier, later] = [index, index + 1].map(|index| {
        let key = shortened(keys::text(&sample.groups[index].key));
        format!("{} is in {}", in_quotes(&key), File::Output(files[index]))
    });
    Some(format!(
        "The output is sorted only within each file: the key {earlier}, and {later}. For one sorted list, use \
         one reduce task, or give each task a range of keys."
    ))
}

/// JavaScript's interpreter has a note of its own on this.
fn as_text(Subject { step, .. }: &Subject, lines: &[Line]) -> Option<String> {
    let is_in_text_order = lines.is_sorted_by_key(|line| &line.group.key);
    if !step.is_python() || !is_in_text_order {
        return None;
    }
    let numbers: Vec<f64> = lines.iter().map(|line| number_of(&line.group)).collect::<Option<_>>()?;
    let pair = numbers.windows(2).find(|pair| pair[0] > pair[1])?;
    Some(format!(
        "Keys are sorted as text, so {} comes before {}. Pad them with zeros, or use the \
         KeyFieldBasedComparator with the option -n.",
        pair[0], pair[1]
    ))
}

/// Returns the number that a group's key is, or begins with as an array.
fn number_of(group: &Group) -> Option<f64> {
    let first = keys::text(&group.key).split([',', '\t']).next()?;
    first.trim_matches(['[', ']', '"', ' ']).parse().ok()
}

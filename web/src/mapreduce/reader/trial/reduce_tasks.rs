//! Varies the number of reduce tasks.

use super::compare::Difference;
use super::report::{Counterexample, Diagnosis, FindingKind};
use super::step::{Group, MAX_REDUCE_TASKS, Step, first_field};
use super::subject::{CannotTell, Outcome, Subject, Tried};

const USUAL_TASKS: u32 = 3;

const NO_TAB: Diagnosis = Diagnosis {
    kind: FindingKind::NoTab,
    title: "The mapper's lines have no tab",
    remedy: "Hadoop takes each whole line for a key, so lines that belong together go to different reduce \
             tasks. Print a tab between the key and the value.",
};

pub(super) fn vary(subject: &Subject) -> Tried {
    let Subject { step, sample, .. } = subject;
    // After a gap in the sample, a reducer that rightly carries a total over would use that of another key.
    let groups = if sample.leading > 1 { &sample.groups[..sample.leading] } else { &sample.groups[..] };
    // A job may rely on the number that it asks for, but not on how a hash spreads its keys over several tasks.
    let is_as_asked = step.stated_reduce_tasks().is_some_and(|tasks| tasks == 1 || step.has_partitioner);
    if is_as_asked || (sample.is_whole && groups.len() < 2) {
        return Ok(Outcome::NotApplicable);
    }
    if groups.len() < sample.last.len().min(2) {
        return Err(CannotTell);
    }
    let (in_one, _) = step.reduce_task(groups, 0, 1).map_err(|_| CannotTell)?;
    let in_one = Ok(in_one);

    let own_tasks = Some(step.job.reduce_tasks()).filter(|tasks| (2..=MAX_REDUCE_TASKS).contains(tasks));
    let tasks = own_tasks.unwrap_or(USUAL_TASKS);
    let (other_tasks, other_partitions) = if step.has_partitioner {
        (tasks + 1, step.partition(groups, tasks + 1))
    } else {
        // Another hash function can separate any two keys, and neighbours are the most likely to be related.
        (2, Ok([0, 1].into_iter().cycle().take(groups.len()).collect()))
    };

    for (tasks, partitions) in [(tasks, step.partition(groups, tasks)), (other_tasks, other_partitions)] {
        let in_several = partitions.and_then(|partitions| step.reduce_in(groups, &partitions, tasks));
        let conditions = ["With one reduce task", &format!("With {tasks} reduce tasks")];
        let Some(difference) = subject.difference(&in_one, &in_several, conditions)? else { continue };

        let is_for_tabs = step.details.streaming && is_caused_by_missing_tabs(&difference, groups);
        let failed = in_several.err().and_then(|failure| groups.get(failure.record? as usize));
        let example = match failed {
            Some(group) => Counterexample::of_group(group, difference, conditions),
            None => Counterexample::new(&difference.in_context(&in_one), conditions),
        };
        return subject.found(if is_for_tabs { NO_TAB } else { diagnosis(step) }, example);
    }
    Ok(Outcome::Passed)
}

/// Returns true if most lines have several fields but no tab, and the result for a first field has changed. A
/// top ten for each task only adds lines.
fn is_caused_by_missing_tabs(difference: &Difference, groups: &[Group]) -> bool {
    let lacks_tab = |Group { key, values }: &&Group| {
        !key.contains('\t') && first_field(key) != &**key && values[0].is_empty()
    };
    let without_tab: Vec<&Group> = groups.iter().filter(lacks_tab).collect();
    let Some(changed) = difference.usual.iter().flatten().next() else { return false };
    2 * without_tab.len() > groups.len()
        && without_tab.iter().any(|group| changed.text.contains(first_field(&group.key)))
}

fn diagnosis(step: &Step) -> Diagnosis {
    let remedy = if step.is_python() {
        "Each reduce task sees only its own keys. Give records that belong together one key, or use the \
         KeyFieldBasedPartitioner. If the job needs a single task, set mapreduce.job.reduces=1."
    } else {
        "Each reduce task sees only its own keys. Give records that belong together one key, or keep their keys \
         together with a function partition. If the job needs a single task, set mapreduce.job.reduces=1."
    };
    Diagnosis {
        kind: FindingKind::ReduceTasks,
        title: "The output depends on the number of reduce tasks",
        remedy,
    }
}

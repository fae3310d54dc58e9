//! Remembers the results of tasks, so that a replay does not compute them again.
//!
//! A timeline spaces its checkpoints by steps, but the step that computes a large task costs as much as
//! thousands of others. With this cache it does so only the first time. The cache is no part of the protocol: a
//! worker cannot tell whether a result came from it.

use super::output::Output;
use crate::base::bytes::Bytes;
use crate::base::fingerprint::Fingerprint;
use crate::base::tree::Tree;
use crate::protocols::mapreduce::config::Config;
use crate::protocols::mapreduce::job::{Input, JobId, Recipe, TaskId};
use crate::protocols::mapreduce::message::Assignment;
use crate::protocols::mapreduce::rules::Rules;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// The limit for the results of all jobs but the latest, whose chunks the disks hold anyway. A job with more
/// takes so many steps to move its files that it has checkpoints of its own.
const MAX_EARLIER_BYTES: u64 = 16 << 20;

/// The approximate size of an output file without its contents.
const FILE_OVERHEAD: u64 = 100;

/// The last result of each task.
#[derive(Default)]
pub(in crate::protocols::mapreduce) struct ResultCache {
    /// The job that has got a result most recently is last.
    jobs: Vec<JobResults>,
}

struct JobResults {
    job: JobId,
    tasks: Tree<TaskId, (Arguments, Output)>,
    bytes: u64,
}

/// Everything on which the result of a task depends.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Arguments {
    job: JobId,
    task: TaskId,
    recipe: Rc<Recipe>,
    input: Option<Rc<Input>>,
    maps: u32,
    reduces: u32,
    skip: Rc<[u32]>,
    rules: Rules,
    chunk_size: u32,
    /// The fingerprint of the chunks that the attempt has read.
    chunks: u64,
}

impl Arguments {
    pub(super) fn of(
        assignment: &Assignment,
        chunks: &Tree<(u32, u32), Bytes>,
        config: &Config,
    ) -> Arguments {
        // The pattern names every field, so that a new one is not forgotten.
        let Assignment { job, task, recipe, input, maps, reduces, skip, attempt: _, sources: _, backup: _ } =
            assignment.clone();
        let mut hash = Fingerprint::default();
        chunks.iter().for_each(|chunk| hash.absorb(&chunk));

        let (rules, chunk_size) = (config.rules, config.chunk);
        Arguments { job, task, recipe, input, maps, reduces, skip, rules, chunk_size, chunks: hash.value() }
    }
}

impl ResultCache {
    pub(super) fn get(&self, arguments: &Arguments) -> Option<Output> {
        let results = self.jobs.iter().rfind(|results| results.job == arguments.job)?;
        let (known, output) = results.tasks.get(&arguments.task)?;
        (known == arguments).then(|| output.clone())
    }

    /// Stores a result in place of the task's earlier one, and drops the oldest jobs beyond the limit.
    pub(super) fn insert(&mut self, arguments: Arguments, output: Output) {
        let job = arguments.job;
        let mut results = match self.jobs.iter().rposition(|results| results.job == job) {
            Some(position) => self.jobs.remove(position),
            None => JobResults { job, tasks: Tree::new(), bytes: 0 },
        };
        results.bytes -= results.tasks.get(&arguments.task).map_or(0, |(_, replaced)| size(replaced));
        results.bytes += size(&output);
        results.tasks.insert(arguments.task, (arguments, output));

        while self.jobs.iter().map(|earlier| earlier.bytes).sum::<u64>() > MAX_EARLIER_BYTES {
            self.jobs.remove(0);
        }
        self.jobs.push(results);
    }
}

fn size(output: &Output) -> u64 {
    output.files.iter().map(|file| file.len + FILE_OVERHEAD).sum()
}

#[cfg(test)]
mod tests {
    use super::super::output::OutputFile;
    use super::*;
    use crate::protocols::mapreduce::{Program, Records};

    fn arguments(job: u32, chunks: u64) -> Arguments {
        Arguments {
            job: JobId(job),
            task: TaskId::map(0),
            recipe: Rc::new(Recipe { program: Program::WordCount, records: Records::Whole, combine: false }),
            input: None,
            maps: 1,
            reduces: 1,
            skip: Rc::default(),
            rules: Rules::default(),
            chunk_size: 1,
            chunks,
        }
    }

    fn output(len: u64) -> Output {
        let files = [OutputFile { len, chunks: Vec::new() }].into();
        Output { files, counters: Rc::default(), records: 0, sleep: Default::default(), is_intact: true }
    }

    #[test]
    fn a_task_has_only_the_result_of_its_last_arguments() {
        let mut cache = ResultCache::default();
        cache.insert(arguments(1, 7), output(1));
        assert_eq!(cache.get(&arguments(1, 8)), None);

        cache.insert(arguments(1, 8), output(2));
        assert_eq!(cache.get(&arguments(1, 7)), None);
        assert_eq!(cache.get(&arguments(1, 8)), Some(output(2)));
    }

    #[test]
    fn only_the_latest_job_may_exceed_the_limit() {
        let mut cache = ResultCache::default();
        let kept = |cache: &ResultCache| cache.jobs.iter().map(|results| results.job.0).collect::<Vec<_>>();
        for job in 1..=5 {
            cache.insert(arguments(job, 0), output(MAX_EARLIER_BYTES / 3));
        }
        cache.insert(arguments(6, 0), output(9 * MAX_EARLIER_BYTES));
        assert_eq!(kept(&cache), [4, 5, 6]);

        cache.insert(arguments(7, 0), output(1));
        assert_eq!(kept(&cache), [7]);
    }
}

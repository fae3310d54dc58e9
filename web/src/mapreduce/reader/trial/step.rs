//! Calls the functions of one job of a chain on data that the trial chooses.

use crate::mapreduce::reader::files::{borrowed, text_of};
use splitbrain::check::mapreduce::harmless::Record;
use splitbrain::protocols::mapreduce::script::{Answer, Call, Failure};
use splitbrain::protocols::mapreduce::user_program::{Details, Language, Module, Task};
use splitbrain::protocols::mapreduce::{Bytes, Engine, Input, Job, Program, Spec, TaskId, inspect, keys};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Each task of a program in Python is a process, so the trial runs no more reduce tasks than this.
pub(super) const MAX_REDUCE_TASKS: u32 = 12;

/// A key with its values, as intermediate files hold them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Group {
    pub(super) key: Rc<str>,
    pub(super) values: Rc<[Rc<str>]>,
}

/// A line of output, with the group that it came from. For a script, the interpreter infers that group.
#[derive(Clone, Debug)]
pub(super) struct Line {
    pub(super) text: String,
    pub(super) group: Group,
}

pub(super) type Output = Result<Vec<Line>, Failure>;

/// What some map tasks have emitted.
#[derive(Default)]
pub(super) struct Mapped {
    pub(super) pairs: Vec<(String, String)>,
    /// The line of each pair, in a job without reduce tasks.
    lines: Vec<String>,
}

/// One job of a chain, with what its program says about itself.
#[derive(Clone)]
pub(super) struct Step {
    pub(super) job: Job,
    pub(super) engine: Engine,
    pub(super) details: Rc<Details>,
    pub(super) has_combiner: bool,
    pub(super) has_partitioner: bool,
    /// Is set when a call draws random numbers. The clones of a step share it.
    pub(super) has_drawn: Rc<Cell<bool>>,
    /// While it is set, each call is tried with other random numbers. The first whose answer changes clears it.
    seeks_randomness: Rc<Cell<bool>>,
    /// Python's hash seeds in the tasks with even and with odd numbers.
    hash_seeds: [u32; 2],
    module: Module,
    /// What all calls of combine and reduce have in common.
    base_task: Task,
}

impl Group {
    pub(super) fn with_key(&self, key: &str) -> Group {
        Group { key: key.into(), values: self.values.clone() }
    }

    pub(super) fn with_values(&self, values: impl Into<Rc<[Rc<str>]>>) -> Group {
        Group { key: self.key.clone(), values: values.into() }
    }
}

/// Returns a key up to the first character that commonly separates fields.
pub(super) fn first_field(key: &str) -> &str {
    key.split(['\t', ' ', ',', ';', ':', '|', '^']).next().unwrap_or(key)
}

impl Line {
    pub(super) fn record(&self) -> Record<'_, Rc<str>> {
        Record { text: &self.text, key: keys::text(&self.group.key), values: &self.group.values }
    }

    pub(super) fn of_pair((key, value): &(String, String), text: String) -> Line {
        Line { text, group: Group { key: key.as_str().into(), values: [value.as_str().into()].into() } }
    }
}

impl Step {
    /// Returns none if the job's program is no module, or cannot be loaded.
    pub(super) fn of(job: &Job, engine: &Engine) -> Option<Step> {
        let program = &job.spec().app;
        let module = program.module()?.clone();
        let defined = engine.ask_program(program, &Call::Check).ok()?;
        let details = engine.details(program, &Call::Check).ok()?;
        Some(Step {
            job: job.clone(),
            engine: engine.clone(),
            has_combiner: defined.combine,
            has_partitioner: defined.partition && !details.hashes_keys,
            details,
            has_drawn: Rc::default(),
            seeks_randomness: Rc::default(),
            hash_seeds: [0, 0],
            module,
            base_task: Task::default(),
        })
    }

    pub(super) fn index(&self) -> usize {
        self.module.position.as_ref().map_or(0, |position| position.step as usize)
    }

    /// Returns the step's name; none if it is the program's only step.
    pub(super) fn name(&self) -> Option<String> {
        let steps = &self.details.steps;
        steps.get(self.index()).filter(|_| steps.len() > 1).map(|step| step.name.clone())
    }

    pub(super) fn is_mrjob(&self) -> bool {
        self.is_python() && !self.details.streaming
    }

    pub(super) fn is_python(&self) -> bool {
        self.details.streaming || self.module.language == Some(Language::Python)
    }

    /// Returns the number of reduce tasks that the program or its settings ask for.
    pub(super) fn stated_reduce_tasks(&self) -> Option<u32> {
        self.details.steps.get(self.index())?.reduce_tasks
    }

    /// Returns the step with scripts that get their values in the given order, and not sorted as in a pipe.
    pub(super) fn unsorted(&self) -> Step {
        let mut step = self.clone();
        step.base_task.unsorted = true;
        step
    }

    /// Returns the step with scripts that get a tab after every key.
    pub(super) fn separating_all(&self) -> Step {
        let mut step = self.clone();
        step.base_task.separates_all = true;
        step
    }

    /// Returns true if other random numbers change the answer to one of the calls.
    pub(super) fn depends_on_randomness<T>(&self, make_calls: impl FnOnce() -> T) -> bool {
        self.seeks_randomness.set(true);
        make_calls();
        !self.seeks_randomness.replace(false)
    }

    pub(super) fn with_hash_seeds(&self, hash_seeds: [u32; 2]) -> Step {
        Step { hash_seeds, ..self.clone() }
    }

    /// Returns the step as it would be after a job with this output, if it maps the chain's first input.
    pub(super) fn with_previous_output(&self, output: &str) -> Step {
        let mut step = self.clone();
        step.module.position.get_or_insert_default().output = Bytes::from(output);
        step
    }

    /// Runs a map task on each split.
    pub(super) fn map(&self, splits: &[Input]) -> Result<Mapped, Failure> {
        let mut mapped = Mapped::default();
        let app = self.module.clone().into();
        let job = Job::from(Spec { app, inputs: splits.into(), ..self.job.spec().clone() });
        for (number, split) in (0..).zip(splits) {
            let text = text_of(split);
            let records = self.job.spec().records.of(split, &text);
            let call = Call::Map { records: &borrowed(&records), skipping: self.job.spec().skip_bad_records };
            let task = job.program_for(TaskId::map(number)).module().and_then(|module| module.task);
            let (answer, _) = self.ask(task, &call)?;
            let Answer { pairs, texts, .. } = Rc::unwrap_or_clone(answer);
            mapped.pairs.extend(pairs);
            mapped.lines.extend(texts);
        }
        Ok(mapped)
    }

    /// Returns the output that the job makes of these pairs, without a combiner.
    pub(super) fn finish(&self, Mapped { pairs, lines }: &Mapped) -> Output {
        if self.job.is_map_only() {
            let line = |(pair, text): (_, &String)| Line::of_pair(pair, text.trim_end_matches('\n').into());
            return Ok(pairs.iter().zip(lines).map(line).collect());
        }

        let mut values_by_key: BTreeMap<&str, Vec<Rc<str>>> = BTreeMap::new();
        for (key, value) in pairs {
            values_by_key.entry(key).or_default().push(value.as_str().into());
        }
        let group = |(key, values): (&str, Vec<_>)| Group { key: key.into(), values: values.into() };
        let mut groups: Vec<_> = values_by_key.into_iter().map(group).collect();
        keys::sort(&mut groups, |group| &group.key);
        self.reduce(&groups)
    }

    /// Replaces the values of each group by what the combiner makes of them. An empty group stays empty.
    pub(super) fn combine(&self, groups: &[Group]) -> Result<Vec<Group>, Failure> {
        let mut filled = borrowed_groups(groups);
        filled.retain(|(_, values)| !values.is_empty());
        let task = self.task(0, self.job.reduce_tasks());
        let (answer, _) = self.ask(Some(task), &Call::Combine { groups: &filled })?;

        let mut texts = answer.texts.iter().map(|text| Rc::from(text.as_str()));
        let combined = |group: &Group| {
            let value = if group.values.is_empty() { None } else { texts.next() };
            group.with_values(Vec::from_iter(value))
        };
        Ok(groups.iter().map(combined).collect())
    }

    /// Reduces groups in as many tasks as the program asks for, or else in one.
    pub(super) fn reduce(&self, groups: &[Group]) -> Output {
        match self.stated_reduce_tasks() {
            Some(tasks @ 2..=MAX_REDUCE_TASKS) => {
                self.reduce_in(groups, &self.partition(groups, tasks)?, tasks)
            }
            _ => Ok(self.reduce_task(groups, 0, 1)?.0),
        }
    }

    /// Returns the number of each group's reduce task.
    pub(super) fn partition(&self, groups: &[Group], tasks: u32) -> Result<Vec<u32>, Failure> {
        let keys: Vec<&str> = groups.iter().map(|group| &*group.key).collect();
        inspect::partitions(&self.job.spec().app, &keys, tasks, &self.engine)
    }

    /// Reduces each group in the task whose number it has in `partitions`. A failure has the index of its group in `groups`.
    pub(super) fn reduce_in(&self, groups: &[Group], partitions: &[u32], tasks: u32) -> Output {
        let mut lines = Vec::new();
        for number in 0..tasks {
            let is_of_task = |index: &usize| partitions.get(*index) == Some(&number);
            let indexes: Vec<usize> = (0..groups.len()).filter(is_of_task).collect();
            let of_task: Vec<Group> = indexes.iter().map(|&index| groups[index].clone()).collect();
            let among_all = |failure: Failure| {
                let index = failure.record.and_then(|record| indexes.get(record as usize));
                Failure { record: index.map(|&index| index as u32), ..failure }
            };
            lines.extend(self.reduce_task(&of_task, number, tasks).map_err(among_all)?.0);
        }
        Ok(lines)
    }

    /// Runs the reduce task `number` of `tasks`, and returns its lines with the interpreter's details.
    pub(super) fn reduce_task(
        &self,
        groups: &[Group],
        number: u32,
        tasks: u32,
    ) -> Result<(Vec<Line>, Rc<Details>), Failure> {
        let call =
            Call::Reduce { groups: &borrowed_groups(groups), skipping: self.job.spec().skip_bad_records };
        let (answer, details) = self.ask(Some(self.task(number, tasks)), &call)?;

        let mut texts: Vec<&str> = answer.texts.iter().map(String::as_str).collect();
        for &index in &answer.skipped {
            texts.insert(texts.len().min(index as usize), "");
        }

        let mut lines = Vec::new();
        for (group, text) in details.in_output_order(groups.iter().zip(texts).collect()) {
            lines.extend(text.lines().map(|line| Line { text: line.into(), group: group.clone() }));
        }
        Ok((lines, details))
    }

    fn task(&self, number: u32, reduces: u32) -> Task {
        let mut task = self.base_task;
        task.number = number;
        task.reduces = reduces;
        task
    }

    fn ask(&self, task: Option<Task>, call: &Call<'_>) -> Result<(Rc<Answer>, Rc<Details>), Failure> {
        let mut module = self.module.clone();
        module.task = task;
        module.hash_seed = task.map_or(0, |task| self.hash_seeds[task.number as usize % 2]);
        let program = Program::from(module);

        let answer = self.engine.ask_program(&program, call)?;
        let details = self.engine.details(&program, call)?;
        if details.is_random {
            self.has_drawn.set(true);
        }
        if self.seeks_randomness.get() && self.engine.depends_on_randomness(&program, call) {
            self.seeks_randomness.set(false);
        }
        Ok((answer, details))
    }
}

fn borrowed_groups(groups: &[Group]) -> Vec<(&str, Vec<&str>)> {
    groups.iter().map(|group| (&*group.key, group.values.iter().map(|value| &**value).collect())).collect()
}

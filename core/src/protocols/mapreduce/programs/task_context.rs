//! Tells a module which task calls it, as Hadoop does through environment variables.
//!
//! The task is part of the key under which an answer is cached. So workers, the sequential run and the page
//! all take their program from here, and each split is mapped only once.

use super::program::Program;
use super::user_program::{Language, Module, Task};
use crate::base::bytes::Bytes;
use crate::protocols::mapreduce::job::{Job, Phase, Recipe, Spec, TaskId};
use alloc::borrow::Cow;
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::vec::Vec;

impl Job {
    /// Returns the program as this task calls it. A module in Python, or without reduce tasks, has its
    /// `task` set.
    #[inline]
    pub fn program_for(&self, id: TaskId) -> Cow<'_, Program> {
        match self.module_with_tasks() {
            Some(module) => Cow::Owned(Module { task: Some(self.task(id)), ..module.clone() }.into()),
            None => Cow::Borrowed(&self.spec().app),
        }
    }

    /// Returns what a worker needs to compute this task.
    #[inline]
    pub(in crate::protocols::mapreduce) fn recipe_for(&self, id: TaskId) -> Rc<Recipe> {
        match self.program_for(id) {
            Cow::Owned(program) => Rc::new(Recipe { program, ..**self.recipe() }),
            Cow::Borrowed(_) => Rc::clone(self.recipe()),
        }
    }

    /// Returns the job with a record of where its splits start, if its tasks need that. The offsets are then
    /// known without the texts.
    #[inline]
    pub(in crate::protocols::mapreduce) fn with_split_starts(&self) -> Cow<'_, Job> {
        let Some(mut module) = self.module_with_tasks().cloned() else { return Cow::Borrowed(self) };
        if module.link.is_none() {
            module.layout.split_starts = self.split_starts();
        }
        Cow::Owned(Spec { app: module.into(), ..self.spec().clone() }.into())
    }

    /// Returns the job's module if its calls name their task. Those of a job from release 1.1 must not.
    #[inline]
    fn module_with_tasks(&self) -> Option<&Module> {
        let module = self.spec().app.module()?;
        (module.language == Some(Language::Python) || self.is_map_only()).then_some(module)
    }

    fn task(&self, id: TaskId) -> Task {
        let mut task = Task { number: id.number, reduces: self.reduce_tasks(), ..Task::default() };
        let Some(input) = self.input(id.number).filter(|_| id.phase == Phase::Map) else { return task };

        task.length = input.text.as_ref().map_or(0, Bytes::len);
        if input.first_line.get() > 1 {
            task.start = self.split_starts().get(id.number as usize).copied().unwrap_or(0);
        }
        task
    }

    /// Returns the offset of each split in its file.
    fn split_starts(&self) -> Vec<u64> {
        let Spec { app, inputs, .. } = self.spec();
        let mut ends: BTreeMap<&str, u64> = BTreeMap::new();
        let mut starts = Vec::new();
        for input in inputs.iter() {
            let Some(text) = &input.text else {
                return app.module().map(|module| module.layout.split_starts.clone()).unwrap_or_default();
            };

            // The job may lack earlier lines, such as a header. Each of them has at least its line break.
            let earlier_lines = u64::from(input.first_line.get().saturating_sub(1));
            let end = ends.entry(&*input.name).or_default();
            let start = if earlier_lines == 0 { 0 } else { earlier_lines.max(*end) };
            *end = start + text.len();
            starts.push(start);
        }
        starts
    }
}

impl Recipe {
    /// Returns a map's recipe with the length of the split that its worker has read; none if the program is
    /// not told about its task. A coordinator does not know the length in a chain, or after a take-over.
    #[inline]
    pub(in crate::protocols::mapreduce) fn with_split_length(&self, length: u64) -> Option<Recipe> {
        let module = self.program.module()?;
        let task = Some(Task { length, ..module.task? });
        Some(Recipe { program: Module { task, ..module.clone() }.into(), ..*self })
    }
}

//! The data flow of a MapReduce job: its tasks and files, their records, and the way of one key through them.
//!
//! All of it is computed on demand from the world at the present moment, so a run that nobody looks at pays
//! nothing. What no file holds, such as the pairs before the combiner, is found by running the program again.

mod snapshot;
mod files;
mod progress;
mod flow;
mod tasks;
mod records;
mod table;
mod listing;
mod overview;
mod lineage;
mod lines;
mod near;
mod chain;
mod origins;
mod problems;
mod left_out;
mod advice;
pub mod program_checks;
mod preview;
mod preview_reduce;
mod trial;
mod notes;

use crate::Playground;
use crate::javascript::clock::Deadline;
use crate::javascript::convert::{budget, from_js, text, to_js};
use flow::{FlowSender, SplitSizes};
use lineage::{LineageProgress, LineageSearch};
use snapshot::{DownDisks, Snapshot};
use table::Tables;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

type Answer = Result<JsValue, JsError>;

/// Answers questions about the latest job of a run, at the run's present moment. It holds only caches, so it
/// never changes the run.
#[wasm_bindgen]
#[derive(Default)]
pub struct JobReader {
    down_disks: DownDisks,
    split_sizes: SplitSizes,
    sender: FlowSender,
    tables: Tables,
    search: Option<LineageSearch>,
    trial: Option<trial::Trial>,
}

#[wasm_bindgen]
impl JobReader {
    /// Creates a reader with empty caches.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> JobReader {
        JobReader::default()
    }

    /// Returns how many of the job's tasks are done; null if there is no job.
    #[cfg(feature = "page")]
    #[wasm_bindgen(unchecked_return_type = "JobProgress | null")]
    pub fn progress(&self, run: &Playground) -> Answer {
        to_js(&progress::of_job(run.run()))
    }

    /// Returns the workers that have a task.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = busyWorkers, unchecked_return_type = "BusyWorker[]")]
    pub fn busy_workers(&self, run: &Playground) -> Answer {
        to_js(&progress::busy_workers(run.run()))
    }

    /// Returns the job's tasks, attempts and file sizes, and the nodes that run it; null if the run has no
    /// workers.
    #[wasm_bindgen(unchecked_return_type = "Flow | null")]
    pub fn flow(&mut self, run: &Playground) -> Answer {
        to_js(&flow::flow(run, self.snapshot(run).as_ref(), &mut self.split_sizes))
    }

    /// Like `flow`, but leaves out what the caller has from the update with the number `serial`.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = flowSince, unchecked_return_type = "FlowUpdate | null")]
    pub fn flow_since(&mut self, run: &Playground, serial: u32) -> Answer {
        let flow = flow::flow(run, self.snapshot(run).as_ref(), &mut self.split_sizes);
        to_js(&flow.map(|flow| self.sender.update(flow, serial)))
    }

    /// Returns some records of a file, or some groups of a reduce task; null if there is no job.
    #[wasm_bindgen(unchecked_return_type = "RecordPage | null")]
    pub fn records(
        &mut self,
        run: &Playground,
        #[wasm_bindgen(unchecked_param_type = "RecordQuery")] query: &JsValue,
    ) -> Answer {
        let query = from_js("a query of records", query)?;
        to_js(&self.snapshot(run).map(|job| self.tables.page(&job, &query)))
    }

    /// Lists the job's files on the disk of Storage or of a worker; null if there is no job.
    #[cfg(feature = "page")]
    #[wasm_bindgen(unchecked_return_type = "FileListing | null")]
    pub fn files(
        &mut self,
        run: &Playground,
        #[wasm_bindgen(unchecked_param_type = "FileQuery")] query: &JsValue,
    ) -> Answer {
        let query = from_js("a query of files", query)?;
        to_js(&self.snapshot(run).map(|job| listing::listing(&job, &query)))
    }

    /// Returns a slice of a file as it is stored; null if there is no such file.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = fileText, unchecked_return_type = "FileText | null")]
    pub fn file_text(
        &mut self,
        run: &Playground,
        #[wasm_bindgen(unchecked_param_type = "FileTextQuery")] query: &JsValue,
    ) -> Answer {
        let query = from_js("a query of a file's text", query)?;
        to_js(&self.snapshot(run).and_then(|job| listing::text(&job, &query)))
    }

    /// Returns every record of a small job; null if there is no job, or if it has more than `limit` input
    /// lines or pairs.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = allRecords, unchecked_return_type = "AllRecords | null")]
    pub fn all_records(&mut self, run: &Playground, limit: u32) -> Answer {
        to_js(&self.snapshot(run).and_then(|job| overview::all_records(&job, limit as usize)))
    }

    /// Returns the keys with the most pairs in the intermediate files of a reduce task; null if there is no
    /// job.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = heaviestKeys, unchecked_return_type = "HeavyKeys | null")]
    pub fn heaviest_keys(&mut self, run: &Playground, reduce: u32, limit: u32) -> Answer {
        to_js(&self.snapshot(run).map(|job| overview::heaviest_keys(&job, reduce, limit as usize)))
    }

    /// Follows a key through the job to its end, or for about `milliseconds` of real time; null if there is
    /// no job. Call it again until the answer has a lineage, which describes the moment of the first call.
    /// Another key, or `afresh`, ends a search that is under way.
    #[wasm_bindgen(unchecked_return_type = "LineageProgress | null")]
    pub fn lineage(
        &mut self,
        run: &Playground,
        #[wasm_bindgen(unchecked_param_type = "string")] key: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] milliseconds: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "boolean | null")] afresh: Option<bool>,
    ) -> Answer {
        let (key, deadline) = (text("a key", key)?, Deadline::after(budget(milliseconds)?));
        let resumed = self.search.take().filter(|search| search.key() == key && afresh != Some(true));
        let Some(mut search) = resumed.or_else(|| Some(LineageSearch::new(self.snapshot(run)?, key))) else {
            return Ok(JsValue::NULL);
        };
        while search.advance() {
            if !deadline.has_time_left() {
                let fraction = search.fraction();
                self.search = Some(search);
                return to_js(&LineageProgress { fraction, lineage: None });
            }
        }
        to_js(&LineageProgress { fraction: 1.0, lineage: Some(search.finish(&mut self.tables)) })
    }

    /// Returns why the job failed and which records it skipped, with the records quoted; null if there is no
    /// job.
    #[cfg(feature = "page")]
    #[wasm_bindgen(unchecked_return_type = "JobProblems | null")]
    pub fn problems(&mut self, run: &Playground) -> Answer {
        to_js(&self.snapshot(run).map(|job| problems::of_job(&job)))
    }

    /// Returns what a completed task has counted and skipped; null if there is no job.
    #[cfg(feature = "page")]
    #[wasm_bindgen(unchecked_return_type = "TaskReport | null")]
    pub fn task(
        &mut self,
        run: &Playground,
        #[wasm_bindgen(unchecked_param_type = "TaskRef")] task: &JsValue,
    ) -> Answer {
        let task: tasks::TaskRef = from_js("a task", task)?;
        to_js(&self.snapshot(run).map(|job| problems::of_task(&job, task.into())))
    }

    fn snapshot(&mut self, run: &Playground) -> Option<Snapshot> {
        Snapshot::of(run, &mut self.down_disks)
    }
}

/// Returns the bytes that the latest job has read, shuffled and written so far; null if there is no job.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = jobBytes, unchecked_return_type = "JobBytes | null")]
pub fn job_bytes(run: &Playground) -> Answer {
    to_js(&Snapshot::of(run, &mut DownDisks::default()).map(|job| tasks::Tasks::of(&job).bytes))
}

//! How a worker runs one attempt at a task (§3.1): it reads the input, computes, writes the output, renames
//! the files and reports.

use super::disk::forward_disk_effect;
use super::output::Output;
use super::progress::map_read_by;
use super::result_cache::Arguments;
use super::scheduling::note_if_awaiting_maps;
use super::{State, Worker};
use crate::base::bytes::{Bytes, text_of};
use crate::base::time::{Span, Time};
use crate::base::tree::Tree;
use crate::node::{ForwardingOutbox, NodeId, Outbox};
use crate::protocols::mapreduce::calls::Rpc;
use crate::protocols::mapreduce::chain;
use crate::protocols::mapreduce::compute::{Compute, Computed};
use crate::protocols::mapreduce::config::{Config, MapOutput, Timer};
use crate::protocols::mapreduce::counters::Counters;
use crate::protocols::mapreduce::job::{File, FileName, Phase, Recipe};
use crate::protocols::mapreduce::message::{
    Assignment, AttemptOutcome, Call, FileOutcome, FileRequest, Move,
};
use crate::protocols::mapreduce::note::Note;
use crate::protocols::mapreduce::rules::Rule;
use crate::protocols::mapreduce::script::Failure;
use crate::protocols::mapreduce::view::Activity;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::ops::Range;

/// One execution of a task on this worker. A task has several attempts if it runs again or gets a backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Attempt {
    pub(super) assignment: Assignment,
    pub(super) since: Time,
    pub(super) stage: Stage,
    /// The node from which a map reads its split, if splits have replicas.
    pub(super) read_from: Option<NodeId>,
}

/// The step that an attempt has reached. In `Working` the result is already computed, and the simulated
/// computing time passes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Reading(Reading),
    Working { bytes: u64, outcome: Result<Output, Rc<Failure>> },
    Writing(Writing),
    Renaming(Rc<Counters>),
    Reporting,
}

/// The input of an attempt: one split for a map, one intermediate file of every map for a reduce.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Reading {
    /// The chunks that have arrived, by file number and chunk number.
    pub(super) chunks: Tree<(u32, u32), Bytes>,
    /// The size of those chunks in bytes.
    pub(super) bytes: u64,
    received_chunks: u32,
    /// The number of chunks that are known to exist. A file counts as one chunk until its first chunk has
    /// arrived.
    known_chunks: u32,
    /// The number of files that have not been read completely.
    pub(super) unfinished: u32,
    /// The maps whose files cannot be requested yet.
    pub(super) awaited: Vec<u32>,
    /// True once a map whose output was lost has been added at the end of `awaited`, which is sorted until then.
    pub(super) has_awaited_again: bool,
}

/// The output of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Writing {
    pub(super) output: Output,
    /// The number of files that are written completely.
    complete: u32,
    /// True if the files are written directly under their final names.
    in_place: bool,
}

/// The steps of an attempt, from reading to reporting.
impl Worker {
    /// Starts an attempt: removes the files of earlier jobs from this worker's disk, and asks for the first
    /// chunk of each input.
    pub(super) fn begin_attempt(&mut self, at: Time, assignment: Assignment, out: &mut impl Outbox<Worker>) {
        let job = assignment.job;
        if job > self.job_on_disk {
            self.job_on_disk = job;
            // The worker's disk is a `Store` of its own. `ForwardingOutbox` passes that store's writes on as effects
            // of this worker.
            self.disk
                .remove_other_jobs(job, &mut ForwardingOutbox(|effect| forward_disk_effect(effect, out)));
        }

        let inputs = assignment.side_inputs().end;
        let reading = Reading { known_chunks: inputs, unfinished: inputs, ..Reading::default() };
        let stage = Stage::Reading(reading);
        let attempt = Attempt { assignment: assignment.clone(), since: at, stage, read_from: None };
        self.state = State::Attempting(attempt);

        self.locate_inputs(assignment.task.phase, out);
        for source in 0..inputs {
            self.request_chunk(assignment.input_file(source), 0, out);
        }
    }

    /// Handles the answer `outcome` to the file request `request`, whose identifier is `call`: takes the
    /// attempt's next step, or deals with a missing file.
    pub(super) fn handle_file_reply(
        &mut self,
        call: Call,
        request: FileRequest,
        outcome: FileOutcome,
        out: &mut impl Outbox<Worker>,
    ) {
        let is_chunk = matches!(outcome, FileOutcome::Chunk { .. });
        let is_read = matches!(request, FileRequest::Read { .. });
        // A read is answered by a chunk and any other request by `Done`, unless the file is missing.
        if is_read != is_chunk && outcome != FileOutcome::Missing {
            out.note(Note::NotForMe);
            return;
        }
        // The worker that had a map's output has restarted. The coordinator is about to say so, and until
        // then the request stays open.
        if self.calls.for_reduce && !is_chunk && self.calls.get(call).and_then(map_read_by).is_some() {
            return;
        }
        if is_read && !is_chunk && self.try_next_replica(&request, out) {
            return;
        }

        self.calls.close(call, &self.config, out);
        let State::Attempting(Attempt { assignment, stage, .. }) = &self.state else { return };
        match (stage, &request, outcome) {
            (Stage::Reading(_), &FileRequest::Read { file, chunk }, FileOutcome::Chunk { bytes, of }) => {
                self.receive_chunk(file, chunk, bytes, of, out);
            }
            (
                Stage::Reading(_),
                FileRequest::Read { file: FileName { file: File::Output(_), .. }, .. },
                _,
            ) => self.abandon_attempt(out),
            // A map's output is missing on the worker that should have it.
            (Stage::Reading(_), FileRequest::Read { .. }, _) if !assignment.sources.is_empty() => {
                self.report_unread_output(&request, Vec::new(), out);
            }
            // A chain deletes the intermediate files of a finished job. A late attempt must not replace that
            // job's output.
            (Stage::Reading(_), FileRequest::Read { .. }, _)
                if assignment.recipe.program.module().is_some() && self.obeys(Rule::ReduceAfterAllMaps) =>
            {
                self.abandon_attempt(out)
            }
            // A map's output is missing in the store. The reduce goes on as if that file were empty.
            (Stage::Reading(_), FileRequest::Read { .. }, _) if assignment.task.phase == Phase::Reduce => {
                out.note(Note::IntermediateMissing);
                self.finish_input_file(out);
            }
            // The output files exist now, so the writing of each begins.
            (Stage::Writing(_), FileRequest::Create { files, .. }, FileOutcome::Done) => {
                files.iter().for_each(|&file| self.write_chunk(file, 0, out));
            }
            (Stage::Writing(_), &FileRequest::Append { file, chunk, .. }, FileOutcome::Done) => {
                self.write_chunk(file, chunk.saturating_add(1), out);
            }
            (Stage::Renaming(counters), FileRequest::Rename { .. }, FileOutcome::Done) => {
                let ending = AttemptOutcome::Completed(Rc::clone(counters));
                self.report(ending, out);
            }
            // A map's input or one of this attempt's own files is missing.
            (Stage::Reading(_), FileRequest::Read { .. }, _)
            | (Stage::Writing(_), FileRequest::Create { .. } | FileRequest::Append { .. }, _)
            | (Stage::Renaming(_), FileRequest::Rename { .. }, _) => self.abandon_attempt(out),
            // This is the answer to a rename that the worker did not wait for, because the rule
            // `report-after-rename` is off.
            _ => {}
        }
    }

    /// Stores the chunk number `chunk` of an input file, and asks for the next one or finishes the file.
    /// `chunk_count` is the file's number of chunks.
    fn receive_chunk(
        &mut self,
        file: FileName,
        chunk: u32,
        bytes: Bytes,
        chunk_count: u32,
        out: &mut impl Outbox<Worker>,
    ) {
        let State::Attempting(Attempt { assignment, stage: Stage::Reading(reading), .. }) = &mut self.state
        else {
            return;
        };

        // Until now the file was counted as one chunk.
        if chunk == 0 {
            reading.known_chunks = reading.known_chunks.saturating_add(chunk_count.saturating_sub(1));
        }
        reading.received_chunks = reading.received_chunks.saturating_add(1);
        reading.bytes = reading.bytes.saturating_add(bytes.len());
        reading.chunks.insert((assignment.input_number(file.file), chunk), bytes);

        match chunk.checked_add(1).filter(|&next| next < chunk_count) {
            Some(chunk) => self.request_chunk(file, chunk, out),
            None => self.finish_input_file(out),
        }
    }

    /// Counts one input file as completely read. After the last file, runs the map or reduce function and
    /// sets the timer `Work` for the simulated computing time.
    fn finish_input_file(&mut self, out: &mut impl Outbox<Worker>) {
        let Some(Stage::Reading(reading)) = self.stage() else { return };
        reading.unfinished = reading.unfinished.saturating_sub(1);
        if reading.unfinished > 0 {
            note_if_awaiting_maps(reading, out);
            return;
        }

        let reading = core::mem::take(reading);
        let State::Attempting(Attempt { assignment, .. }) = &self.state else { return };
        let outcome = output_of(assignment, &reading, &self.config);
        // `sleep` is the shortest and the longest extra time that the program itself asks for.
        let (records, sleep) = match &outcome {
            Ok(output) => (output.records, output.sleep),
            Err(_) => (0, (Span::ZERO, Span::ZERO)),
        };
        // `is_intact` is false if an input file was not valid to its end, so that only its beginning was
        // used.
        if outcome.as_ref().is_ok_and(|output| !output.is_intact) {
            out.note(Note::IntermediateTorn);
        }

        let within = computing_time(&self.config, reading.bytes, records, sleep);
        let outcome = outcome.map_err(Rc::new);
        self.set_stage(Stage::Working { bytes: reading.bytes, outcome });
        out.set_timer(self.calls.timer(Timer::Work), within);
    }

    /// Handles the end of the computing time: creates the output files, or reports the program's failure.
    pub(super) fn create_output_files(&mut self, out: &mut impl Outbox<Worker>) {
        let State::Attempting(Attempt { assignment, stage: Stage::Working { outcome, .. }, .. }) =
            &self.state
        else {
            return;
        };
        let output = match outcome {
            Ok(output) => output.clone(),
            Err(failure) => {
                let ending = AttemptOutcome::Failed(failure.clone());
                return self.report(ending, out);
            }
        };

        // Without atomic renaming, all attempts at a task write the same files, so each must first empty
        // them.
        let in_place = !self.obeys(Rule::AtomicRename);
        let names = (0..assignment.outputs()).map(|part| match in_place {
            true => assignment.final_name(part),
            false => assignment.temporary_name(part),
        });
        let request = FileRequest::Create { files: names.collect(), truncate: in_place };
        self.set_stage(Stage::Writing(Writing { output, complete: 0, in_place }));
        self.send_write_request(request, out);
    }

    /// Sends the chunk number `chunk` of an output file; the chunks before it are written already. If there
    /// is no such chunk, the file is complete. After the last file, asks for the renaming, or reports at once
    /// if the files were written under their final names.
    fn write_chunk(&mut self, file: FileName, chunk: u32, out: &mut impl Outbox<Worker>) {
        let Some(Stage::Writing(writing)) = self.stage() else { return };
        let contents = writing.output.files.get(output_number(file.file) as usize);
        if let Some(bytes) = contents.and_then(|contents| contents.chunks.get(chunk as usize).cloned()) {
            self.send_write_request(FileRequest::Append { file, chunk, bytes }, out);
            return;
        }

        writing.complete += 1;
        if writing.complete as usize == writing.output.files.len() {
            if writing.in_place {
                let ending = AttemptOutcome::Completed(Rc::clone(&writing.output.counters));
                self.report(ending, out);
            } else {
                self.rename_output_files(out);
            }
        }
    }

    /// Commits the attempt by an atomic rename (§3.3): asks `Store::rename` to give all output files, which
    /// are complete, their final names at one instant. With the rule `report-after-rename` off, also reports
    /// the completion without waiting for the answer.
    fn rename_output_files(&mut self, out: &mut impl Outbox<Worker>) {
        let State::Attempting(Attempt { assignment, stage: Stage::Writing(writing), .. }) = &self.state
        else {
            return;
        };

        let moves = (0..).zip(writing.output.files.iter()).map(|(part, contents)| Move {
            from: assignment.temporary_name(part),
            to: assignment.final_name(part),
            len: contents.len,
        });
        let request = FileRequest::Rename { moves: moves.collect() };
        let counters = Rc::clone(&writing.output.counters);

        self.set_stage(Stage::Renaming(Rc::clone(&counters)));
        self.send_write_request(request, out);
        if !self.obeys(Rule::ReportAfterRename) {
            self.report(AttemptOutcome::Completed(counters), out);
        }
    }

    /// Tells the coordinator how the attempt has ended. The report is repeated until it is acknowledged.
    fn report(&mut self, ending: AttemptOutcome, out: &mut impl Outbox<Worker>) {
        let State::Attempting(Attempt { assignment, .. }) = &self.state else { return };
        let &Assignment { job, task, attempt, .. } = assignment;
        self.set_stage(Stage::Reporting);
        self.calls.send(Rpc::Report { job, task, attempt, ending }, &self.config, out);
    }

    /// Ends the attempt, because the read `request` for a map's output on another worker has failed or timed
    /// out (§3.3). Drops all open requests, and tells the coordinator which output is missing, and which workers
    /// are `silent`.
    pub(super) fn report_unread_output(
        &mut self,
        request: &FileRequest,
        silent: Vec<NodeId>,
        out: &mut impl Outbox<Worker>,
    ) {
        if self.try_next_replica(request, out) {
            return;
        }

        let State::Attempting(Attempt { assignment, stage: Stage::Reading(_), .. }) = &self.state else {
            return;
        };
        let FileRequest::Read { file: FileName { file: File::Intermediate { map, .. }, .. }, .. } = *request
        else {
            return;
        };
        let Some(source) = assignment.sources.get(map as usize).copied().flatten() else { return };

        out.note(Note::SourceSilent);
        self.calls.clear();
        self.report(AttemptOutcome::Unread { map, attempt: source.attempt, silent }, out);
    }

    /// Abandons the attempt without a report, because a file that it needs is gone. The worker asks for a new
    /// task later.
    pub(super) fn abandon_attempt(&mut self, out: &mut impl Outbox<Worker>) {
        out.note(Note::GivenUp);
        self.calls.clear();
        self.wait(State::Waiting, out);
    }

    /// Asks for a chunk of an input file, from the store or from the worker that has it. If a map is not
    /// completed, as far as the assignment says, its file is awaited in the early shuffle, and otherwise
    /// treated as empty.
    pub(super) fn request_chunk(&mut self, file: FileName, chunk: u32, out: &mut impl Outbox<Worker>) {
        // A replica on this worker's own disk is read whole, without a message (§3.4).
        if chunk == 0
            && let Some(bytes) = self.local_replica(file)
        {
            return self.receive_chunk(file, 0, bytes.clone(), 1, out);
        }

        let State::Attempting(Attempt { assignment, read_from, .. }) = &self.state else { return };
        let from = match (file.file, assignment.sources.is_empty()) {
            (File::Intermediate { map, .. }, false) => {
                assignment.sources.get(map as usize).copied().flatten().map(|source| source.worker)
            }
            (File::Split(_), _) => read_from.or(Some(self.config.store)),
            _ => Some(self.config.store),
        };

        match from {
            Some(from) => {
                let rpc = Rpc::File(from, FileRequest::Read { file, chunk });
                self.calls.send(rpc, &self.config, out);
            }
            None if self.calls.for_reduce && self.obeys(Rule::ReduceAfterAllMaps) => {
                let map = assignment.input_number(file.file);
                if let Some(Stage::Reading(reading)) = self.stage() {
                    reading.awaited.push(map);
                }
            }
            None => {
                out.note(Note::IntermediateMissing);
                self.finish_input_file(out);
            }
        }
    }

    fn send_write_request(&mut self, request: FileRequest, out: &mut impl Outbox<Worker>) {
        let State::Attempting(Attempt { assignment, .. }) = &self.state else { return };
        let to = self.output_node(assignment);
        self.calls.send(Rpc::File(to, request), &self.config, out);
    }

    /// Returns the node that keeps an attempt's output: the store, or this worker itself for a map whose output
    /// stays on its own disk.
    pub(super) fn output_node(&self, assignment: &Assignment) -> NodeId {
        match (self.config.map_output, assignment.task.phase) {
            (MapOutput::Local, Phase::Map) if !assignment.is_map_only() => self.config.id,
            _ => self.config.store,
        }
    }

    /// Returns the stage of the current attempt, such as reading or writing; none if the worker has no task.
    fn stage(&mut self) -> Option<&mut Stage> {
        match &mut self.state {
            State::Attempting(attempt) => Some(&mut attempt.stage),
            _ => None,
        }
    }

    /// Moves the current attempt to `stage`. Does nothing if the worker has no task.
    fn set_stage(&mut self, stage: Stage) {
        if let State::Attempting(attempt) = &mut self.state {
            attempt.stage = stage;
        }
    }
}

impl State {
    pub(super) fn attempt(&self) -> Option<&Attempt> {
        match self {
            State::Attempting(attempt) => Some(attempt),
            _ => None,
        }
    }

    /// Returns the current activity, for the worker's view.
    pub(super) fn activity(&self) -> Activity {
        match self {
            State::Asking => Activity::Asking,
            State::Waiting => Activity::Waiting,
            State::WaitingForJob => Activity::WaitingForJob,
            State::Gone => Activity::Gone,
            State::Attempting(Attempt { stage, .. }) => match stage {
                Stage::Reading(reading) => {
                    Activity::Reading { got: reading.received_chunks, of: reading.known_chunks }
                }
                Stage::Working { bytes, outcome } => {
                    let records = outcome.as_ref().map_or(0, |output| output.records);
                    Activity::Working { bytes: *bytes, records }
                }
                Stage::Writing(writing) => {
                    let of = u32::try_from(writing.output.files.len()).unwrap_or(u32::MAX);
                    Activity::Writing { complete: writing.complete, of }
                }
                Stage::Renaming(_) => Activity::Renaming,
                Stage::Reporting => Activity::Reporting,
            },
        }
    }
}

/// Returns the output of a task for the input that was read. It is computed only if it is not cached. A failure
/// is never cached, because it may depend on the machine.
fn output_of(assignment: &Assignment, reading: &Reading, config: &Config) -> Result<Output, Failure> {
    let compute_output = || compute(assignment, reading, config).map(|done| Output::new(done, config.chunk));
    let Some(cache) = config.engine.results_of(&assignment.recipe) else { return compute_output() };

    let arguments = Arguments::of(assignment, &reading.chunks, config);
    if let Some(output) = cache.borrow().get(&arguments) {
        return Ok(output);
    }
    let output = compute_output()?;
    cache.borrow_mut().insert(arguments, output.clone());
    Ok(output)
}

/// Runs the map or the reduce function of a task on the input that was read, and returns the output files or
/// the program's failure.
fn compute(assignment: &Assignment, reading: &Reading, config: &Config) -> Result<Computed, Failure> {
    let Config { engine, rules, .. } = config;
    let with_output = chain::reads_original(&assignment.recipe.program).then(|| {
        let files: Vec<_> = assignment.side_inputs().map(|source| reading.contents(source)).collect();
        Recipe { program: chain::with_output(&assignment.recipe.program, &files), ..*assignment.recipe }
    });
    let compute = Compute {
        recipe: with_output.as_ref().unwrap_or(&assignment.recipe),
        engine,
        rules: *rules,
        skip: &assignment.skip,
    };

    match assignment.task.phase {
        Phase::Map => {
            // A map has one input file, number 0.
            let contents = reading.contents(0);
            let input = assignment.input.clone().unwrap_or_default();
            let with_length = compute.recipe.with_split_length(contents.len() as u64);
            let recipe = with_length.as_ref().unwrap_or(compute.recipe);
            Compute { recipe, ..compute }.map(&input, &text_of(&contents), assignment.reduces)
        }
        Phase::Reduce => {
            let files: Vec<_> = (0..assignment.maps).map(|map| reading.contents(map)).collect();
            compute.reduce(&files)
        }
    }
}

/// Returns the shortest and the longest simulated time that this worker needs to compute a task with this
/// many bytes and records of input. `sleep` is the shortest and the longest delay that the program adds.
fn computing_time(config: &Config, bytes: u64, records: u64, sleep: (Span, Span)) -> (Span, Span) {
    // `work_per_kib` is the time for 1,024 bytes, `work_per_thousand` for 1,000 records, and `work_base` the
    // fixed time of a task.
    let for_bytes = Span(config.work_per_kib.0.saturating_mul(bytes) / 1024);
    let for_records = Span(config.work_per_thousand.0.saturating_mul(records) / 1000);
    let speed_percent = u64::from(config.speed.max(1));
    let total_with = |sleep: Span| {
        let work = config.work_base + for_bytes + for_records + sleep;
        Span(work.0.saturating_mul(100) / speed_percent)
    };
    (total_with(sleep.0), total_with(sleep.1))
}

impl Reading {
    /// Joins the chunks of the input file number `source`; empty if the file does not exist.
    fn contents(&self, source: u32) -> Vec<u8> {
        let chunks = self.chunks.range((source, 0)..=(source, u32::MAX));
        chunks.map(|(_, bytes)| bytes.as_slice()).collect::<Vec<_>>().concat()
    }
}

impl Assignment {
    /// Returns the numbers of the inputs that follow the task's own: the previous job's output files, if the
    /// program reads them.
    fn side_inputs(&self) -> Range<u32> {
        let own_inputs = if self.task.phase == Phase::Map { 1 } else { self.maps };
        let program = &self.recipe.program;
        let side_inputs =
            if chain::reads_original(program) { chain::previous_outputs(program, self.reduces) } else { 0 };
        own_inputs..own_inputs + side_inputs
    }

    /// Returns the file that the task reads as its input number `source`.
    pub(super) fn input_file(&self, source: u32) -> FileName {
        let job = self.job;
        let side_inputs = self.side_inputs();
        if side_inputs.contains(&source) {
            return chain::previous_output(job, source - side_inputs.start);
        }

        match self.task.phase {
            Phase::Map => chain::split(&self.recipe.program, job, self.task.number),
            Phase::Reduce => {
                FileName { job, file: File::Intermediate { map: source, reduce: self.task.number } }
            }
        }
    }

    /// Returns the number of an input file among the task's inputs. This is the reverse of `input_file`.
    fn input_number(&self, file: File) -> u32 {
        match file {
            File::Intermediate { map, .. } => map,
            File::Output(reduce) => self.side_inputs().nth(reduce as usize).unwrap_or(0),
            File::Split(_) | File::Temporary { .. } => 0,
        }
    }

    /// Returns the name that output file number `part` gets once it is complete.
    fn final_name(&self, part: u32) -> FileName {
        let file =
            if self.is_map_only() { File::Output(self.task.number) } else { File::of(self.task, part) };
        FileName { job: self.job, file }
    }

    /// Returns the name, unique to this attempt, under which output file number `part` is written.
    fn temporary_name(&self, part: u32) -> FileName {
        let file = File::Temporary { task: self.task, attempt: self.attempt, part };
        FileName { job: self.job, file }
    }
}

/// Returns a file's number among the outputs of a task: for a map the reduce task that will read it, and for
/// a reduce 0.
fn output_number(file: File) -> u32 {
    match file {
        File::Intermediate { reduce: part, .. } | File::Temporary { part, .. } => part,
        File::Split(_) | File::Output(_) => 0,
    }
}

//! How a coordinator accepts a job, and loads its inputs into the shared file system as splits (§3.1).

use super::events::Event;
use super::task_table::TaskTable;
use super::{Coordinator, Journal};
use crate::base::time::Time;
use crate::node::Outbox;
use crate::protocols::mapreduce::calls::Rpc;
use crate::protocols::mapreduce::chain;
use crate::protocols::mapreduce::config::{Output, Refused};
use crate::protocols::mapreduce::job::{File, FileName, Job, JobId};
use crate::protocols::mapreduce::message::{Call, FileOutcome, FileRequest};
use crate::protocols::mapreduce::note::Note;
use crate::protocols::mapreduce::view::{CoordinatorRole, Stage};
use alloc::rc::Rc;

impl Coordinator {
    /// Handles a submitted job: refuses it if another job runs or if it is invalid, holds it while this
    /// coordinator is not in charge, and otherwise accepts it.
    pub(super) fn submit(&mut self, at: Time, job: Job, out: &mut impl Outbox<Coordinator>) {
        if let Some(unfinished) = self.unfinished_job() {
            out.note(Note::JobRunning);
            out.output(Output::Refused(Refused::Running { job: unfinished }));
            return;
        }
        if let Err(why) = job.check(&self.config.engine).and_then(|()| self.check_stored_size(&job)) {
            out.note(Note::JobUnfit);
            out.output(Output::Refused(Refused::InvalidJob(why)));
            return;
        }

        let job = chain::with_stated_reduce_tasks(&job, &self.config.engine).into_owned();
        if self.replication.is_in_charge() {
            self.propose(at, Event::Submitted(job), out);
        } else {
            self.hold_job(job, out);
        }
    }

    /// Returns the job that keeps another one from starting: it runs, its chain goes on, or it waits to be
    /// recorded for the standbys.
    fn unfinished_job(&self) -> Option<JobId> {
        match &self.job {
            Some(job) if job.view.is_running() || job.next_job.is_some() => Some(job.view.id),
            _ => self.replication.unconfirmed_job(),
        }
    }

    /// Starts an accepted job: gives it its number, saves the journal, tells the host and begins to load the
    /// inputs.
    pub(super) fn start_job(&mut self, at: Time, job: Job, out: &mut impl Outbox<Coordinator>) {
        let (id, submitted_at) = self.accepted_job_id_and_time(at);

        // With replicated coordinators the job survives a crash, so the journal must not report it as lost.
        let running = (self.replication.role == CoordinatorRole::Alone).then_some(id);
        self.journal = Journal { jobs: id.0, running, died: None, ..self.journal };
        self.save_journal(out);
        out.output(Output::Accepted { job: id });

        // Requests that are still open belong to the previous job.
        self.calls.clear();

        let splits = job.map_tasks();
        let continues_chain = chain::first_job(&job.spec().app).is_some();
        let earlier_attempts = 0;
        let table = self.job.insert(TaskTable::new(id, job, earlier_attempts, submitted_at));

        if continues_chain {
            // The inputs are in the shared file system already.
            table.view.loaded = splits;
            table.view.stage = Stage::Map;
            self.send_file_request(FileRequest::RemoveIntermediate { job: JobId(id.0 - 1) }, out);
        } else {
            self.place_replicas(out);
            for split in 0..splits {
                self.create_split(FileName { job: id, file: File::Split(split) }, out);
            }
        }
    }

    /// Asks the shared file system to create the file of an input.
    fn create_split(&mut self, file: FileName, out: &mut impl Outbox<Coordinator>) {
        // Without `truncate`, a late copy of this request cannot empty a file that is being loaded.
        self.send_file_request(FileRequest::Create { files: Rc::from([file]), truncate: false }, out);
    }

    /// Handles the shared file system's answer to the request `call`: sends the next chunk of the input that
    /// is being loaded, or starts the next job of a chain after the clean-up of the previous one.
    pub(super) fn handle_file_reply(
        &mut self,
        at: Time,
        call: Call,
        outcome: &FileOutcome,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let Some(Rpc::File(_, request)) = self.calls.get(call).cloned() else {
            out.note(Note::AnswerStale);
            return;
        };
        self.calls.close(call, &self.config, out);

        match (request, outcome) {
            (FileRequest::Create { files, .. }, FileOutcome::Done) => {
                files.iter().for_each(|&file| self.load_next_chunk(at, file, 0, out));
            }
            (FileRequest::Append { file, chunk, .. }, FileOutcome::Done) => {
                self.load_next_chunk(at, file, chunk + 1, out);
            }
            // The store no longer has the chunks that it acknowledged, because its disk was wiped: load the
            // file from its start.
            (FileRequest::Append { file, .. }, _) => self.create_split(file, out),
            (FileRequest::RemoveTemporary { .. }, _) => self.continue_chain(at, out),
            _ => {}
        }
    }

    /// Sends the chunk number `chunk` of a split to the store, which already has the chunks before it. If
    /// there is no such chunk, the split is loaded. After the last split, the map tasks may begin.
    fn load_next_chunk(&mut self, at: Time, file: FileName, chunk: u32, out: &mut impl Outbox<Coordinator>) {
        let Some(job) = self.job.as_mut().filter(|job| job.view.id == file.job) else { return };
        let File::Split(split) = file.file else { return };

        let text = job.view.job.input(split).and_then(|input| input.text.as_ref());
        if let Some(bytes) = text.and_then(|text| text.piece(chunk, self.config.chunk)) {
            self.send_file_request(FileRequest::Append { file, chunk, bytes }, out);
            return;
        }

        job.view.loaded += 1;
        if job.view.loaded == job.view.job.map_tasks() && job.view.stage == Stage::Loading {
            self.propose(at, Event::Loaded, out);
        }
    }

    /// Sends a request to the shared file system, and repeats it until it is answered.
    pub(super) fn send_file_request(&mut self, request: FileRequest, out: &mut impl Outbox<Coordinator>) {
        self.calls.send(Rpc::File(self.config.store, request), &self.config, out);
    }
}

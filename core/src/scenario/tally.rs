//! Counts the events and the notes in the steps of a run, for the facts that ask about them.

use super::event::{Event, Scope, Selection};
use crate::cluster::losses::last_kept_index;
use crate::cluster::monitor::{Monitor, views};
use crate::cluster::nodes::coordinator::Coordinator;
use crate::cluster::nodes::{AnyNode, Note, Output, View};
use crate::cluster::service::events::{self as requests, PathEvent, PathEventKind, RequestId};
use crate::node::NodeId;
use crate::protocols::kv::{self, Command};
use crate::protocols::mapreduce::{
    self, JobId, JobView, Phase, Stage, TaskId, TaskState, Worker, WorkerView,
};
use crate::protocols::raft::{self, Index, Log, Role, Term};
use crate::sim::{Cause, Step, WorldEvent};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec;
use alloc::vec::Vec;

/// The counts since the last [`Tally::restart`].
#[derive(Clone, Default)]
pub(super) struct Tally {
    pub(super) notes: BTreeMap<(NodeId, Note), u64>,
    events: BTreeMap<(Event, Scope, NodeId), u64>,
    /// The highest index that was committed so far. A new leader may commit such an entry once more.
    committed: Index,
    /// What `that entry` and the like stand for.
    followed: BTreeSet<Subject>,
}

/// An event in a step.
struct Occurrence {
    event: Event,
    node: NodeId,
    about: Option<Subject>,
}

/// What an event is about.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    /// An index and a term identify an entry (§5.3).
    Entry {
        index: Index,
        term: Term,
        is_write: bool,
    },
    Candidate(NodeId),
    Request(RequestId),
    Task(JobId, TaskId),
}

impl Tally {
    /// Creates the tally of a run that has taken steps which it has not seen.
    pub(super) fn after(monitor: &Monitor) -> Tally {
        Tally { committed: monitor.applied_log().last_index(), ..Tally::default() }
    }

    pub(super) fn restart(&mut self) {
        self.notes.clear();
        self.events.clear();
    }

    pub(super) fn count_of(&self, Selection { event, scope, node }: Selection) -> u64 {
        let (first, last) = node.map_or((NodeId(0), NodeId(u16::MAX)), |node| (node, node));
        self.events.range((event, scope, first)..=(event, scope, last)).map(|(_, count)| count).sum()
    }

    /// Counts what happened in a step, which `monitor` has seen. It follows what the events in `followed` are about.
    pub(super) fn add(&mut self, step: &Step<AnyNode>, monitor: &Monitor, followed: &[Selection]) {
        let mut found = Found(Vec::new());
        if let Some(node) = step.node() {
            for &note in step.notes() {
                *self.notes.entry((node, note)).or_default() += 1;
                found.read_note(node, note, step);
            }
        }
        found.read_crash(step);
        found.read_election(step);
        found.read_log(step, monitor, &mut self.committed);
        found.read_requests(step);
        found.read_worker(step, monitor);
        found.read_coordinator(step, monitor);

        for occurrence in found.0 {
            self.add_occurrence(&occurrence, followed);
        }
    }

    fn add_occurrence(&mut self, &Occurrence { event, node, about }: &Occurrence, followed: &[Selection]) {
        let mut scopes = vec![Scope::Any];
        if about.is_some_and(|subject| self.followed.contains(&subject)) {
            scopes.push(Scope::Followed);
        }
        if let Some(Subject::Entry { index, is_write, .. }) = about {
            scopes.extend(is_write.then_some(Scope::Write));
            // A count for each appended entry would grow with the run.
            scopes.extend((event == Event::EntryOverwritten).then_some(Scope::Index(index)));
        }

        for &scope in &scopes {
            *self.events.entry((event, scope, node)).or_default() += 1;
        }
        let selects = |one: &Selection| {
            one.event == event && scopes.contains(&one.scope) && one.node.is_none_or(|wanted| wanted == node)
        };
        self.followed.extend(about.filter(|_| followed.iter().any(selects)));
    }
}

/// The events of one step.
struct Found(Vec<Occurrence>);

impl Found {
    fn add(&mut self, event: Event, node: NodeId) {
        self.0.push(Occurrence { event, node, about: None });
    }

    fn add_about(&mut self, event: Event, node: NodeId, subject: Subject) {
        self.0.push(Occurrence { event, node, about: Some(subject) });
    }

    /// Adds an event for each entry after the index `after`, up to `last`. One of `logs` must have it.
    fn add_entries(&mut self, event: Event, node: NodeId, logs: &[&Log<Command>], after: Index, last: Index) {
        for index in after + 1..=last {
            let about = logs.iter().find_map(|log| log.entry(index)).map(|entry| Subject::Entry {
                index,
                term: entry.term,
                is_write: entry.command().is_some_and(|command| !command.op.is_read()),
            });
            self.0.push(Occurrence { event, node, about });
        }
    }

    fn read_note(&mut self, node: NodeId, note: Note, step: &Step<AnyNode>) {
        match note {
            Note::Kv(kv::Note::Raft(
                raft::Note::VoteRefusedStaleTerm
                | raft::Note::VoteRefusedAlreadyVoted
                | raft::Note::VoteRefusedLogBehind
                | raft::Note::VoteRefusedLogEqual
                | raft::Note::VoteRefusedLeaderHeard,
            )) if let Some((candidate, _)) = step.raft_arrival() => {
                self.add_about(Event::VoteRefused, node, Subject::Candidate(candidate));
            }
            Note::Kv(kv::Note::SkippedDuplicate) => self.add(Event::DuplicateSkipped, node),
            Note::MapReduce(mapreduce::Note::Overdue) => self.add(Event::TaskTimedOut, node),
            _ => {}
        }
    }

    fn read_crash(&mut self, step: &Step<AnyNode>) {
        let Some(change) = &step.change else { return };
        match change.views() {
            (Some(View::Server(_)), None) => self.add(Event::ServerCrashed, change.node),
            (Some(View::Worker(_)), None) => self.add(Event::WorkerCrashed, change.node),
            _ => {}
        }
    }

    fn read_election(&mut self, step: &Step<AnyNode>) {
        let Some((node, before, after)) = step.raft_change() else { return };
        if (before.current_term, before.voted_for) != (after.current_term, after.voted_for)
            && let Some(candidate) = after.voted_for
        {
            let event = if candidate == node { Event::ElectionStarted } else { Event::VoteGranted };
            self.add_about(event, node, Subject::Candidate(candidate));
        }
        match (leads(before), leads(after)) {
            (false, true) => self.add_about(Event::LeaderElected, node, Subject::Candidate(node)),
            (true, false) => self.add(Event::LeaderSteppedDown, node),
            _ => {}
        }
    }

    fn read_log(&mut self, step: &Step<AnyNode>, monitor: &Monitor, committed: &mut Index) {
        let Some((node, before, after)) = step.raft_change() else { return };
        let (old, new) = (&before.log, &after.log);
        // The server may have replaced the entries with a snapshot in the same step.
        let logs = [new, old, monitor.applied_log()];
        if leads(after) {
            self.add_entries(Event::EntryAppended, node, &logs, old.last_index(), new.last_index());
        }
        // A leader that commits its own removal steps down at once.
        if leads(before) || leads(after) {
            let known = before.commit_index.max(*committed);
            self.add_entries(Event::EntryCommitted, node, &logs, known, after.commit_index);
        }
        *committed = after.commit_index.max(*committed);

        let arrival = step.raft_arrival().map(|(_, message)| message);
        if arrival.is_some() {
            let kept = last_kept_index(old, new, monitor.applied_log()).max(old.base_index());
            self.add_entries(Event::EntryOverwritten, node, &[old], kept, old.last_index());
        }
        if new.base_index() != old.base_index() {
            let is_sent = matches!(arrival, Some(raft::Message::InstallSnapshot { .. }));
            self.add(if is_sent { Event::SnapshotInstalled } else { Event::SnapshotTaken }, node);
        }
    }

    fn read_requests(&mut self, step: &Step<AnyNode>) {
        for (request, PathEvent { kind, node, .. }) in requests::read(step, &[]) {
            let (event, node) = match kind {
                PathEventKind::TimedOut => (Event::RequestRetried, request.0.client),
                PathEventKind::Sent if is_resent_by_hand(step) => (Event::RequestRetried, request.0.client),
                PathEventKind::ReplyLost => (Event::ReplyLost, node),
                PathEventKind::Remembered => (Event::ReplyRepeated, node),
                _ => continue,
            };
            self.add_about(event, node, Subject::Request(request));
        }
        for event in &step.events {
            if let WorldEvent::Handed { node, output: Output::Client(output) } = event
                && let kv::clerk::Output::Returned { session, number, .. } = *output
            {
                self.add_about(Event::RequestAnswered, *node, Subject::Request((session, number)));
            }
        }
    }

    fn read_worker(&mut self, step: &Step<AnyNode>, monitor: &Monitor) {
        let Some(change) = &step.change else { return };
        let Some((before, after)) = views::<Worker>(change) else { return };
        let attempts = |view: Option<&WorkerView>| {
            [Phase::Map, Phase::Reduce].map(|phase| {
                let (run, _) = view?.attempt_in(phase)?;
                Some((run.job, run.task, run.attempt, run.backup))
            })
        };
        let earlier = attempts(before);
        if after.is_none()
            && let Some(&(job, task, ..)) = earlier.iter().flatten().next()
        {
            self.add_about(Event::WorkerCrashedInTask, change.node, Subject::Task(job, task));
        }

        let begun = attempts(after).into_iter().filter(|attempt| !earlier.contains(attempt));
        for (job, task, number, is_backup) in begun.flatten() {
            // The number alone does not tell, because an earlier assignment may have been lost.
            let was_begun =
                || monitor.attempts().iter().any(|other| other.task == task && other.attempt < number);
            if number > 1 && !is_backup && was_begun() {
                self.add_about(Event::TaskRanAgain, change.node, Subject::Task(job, task));
            }
        }
    }

    fn read_coordinator(&mut self, step: &Step<AnyNode>, monitor: &Monitor) {
        let Some((node, before, after)) = step.change_of::<Coordinator>() else { return };
        let jobs = before.job.as_ref().zip(after.job.as_ref());
        let Some((before, after)) = jobs.filter(|(before, after)| before.id == after.id) else { return };
        if before.stage != Stage::Done && after.stage == Stage::Done {
            self.add(Event::JobFinished, node);
        }

        let completed = |job: &JobView| job.maps_completed + job.reduces_completed;
        if after.backups == 0 || completed(after) <= completed(before) {
            return;
        }
        for backup in monitor.attempts().iter().filter(|attempt| attempt.backup) {
            let won = TaskState::Completed { worker: backup.worker, attempt: backup.attempt };
            let has_won = |job: &JobView| job.task(backup.task).is_some_and(|task| task.state == won);
            if has_won(after) && !has_won(before) {
                self.add_about(Event::BackupWon, backup.worker, Subject::Task(after.id, backup.task));
            }
        }
    }
}

/// Returns true if an action has made a client send the request for which it was waiting already.
fn is_resent_by_hand(step: &Step<AnyNode>) -> bool {
    let Some((_, before, after)) = step.change_of::<kv::Clerk>() else { return false };
    let requests = before.pending.as_ref().zip(after.pending.as_ref());
    let is_repeated =
        requests.is_some_and(|(old, new)| old.number == new.number && old.attempt < new.attempt);
    is_repeated && matches!(step.cause, Cause::Action(_))
}

fn leads(view: &raft::View<Command>) -> bool {
    matches!(view.role, Role::Leader { .. })
}

//! The records that only the page and the library need. No verdict depends on them.

use super::checkers::Checkers;
use super::highlight::{self, Highlighted};
use super::marks::{self, Mark, MarkKind};
use crate::base::time::{Span, Time};
use crate::check::Violation;
use crate::cluster::achievements::Achievements;
use crate::cluster::attempts::Attempts;
use crate::cluster::backlogs::Backlogs;
use crate::cluster::config::Config;
use crate::cluster::headline_events::News;
use crate::cluster::losses::Losses;
use crate::cluster::lost_requests::LostRequests;
use crate::cluster::nodes::{AnyNode, Message};
use crate::cluster::operations::{Operations, has_concurrent_requests};
use crate::cluster::requests::Requests;
use crate::cluster::service::linearization::Linearization;
use crate::cluster::service::replicas::Replicas;
use crate::cluster::service::{events, replicas};
use crate::protocols::raft::log::Index;
use crate::protocols::{kv, raft};
use crate::sim::{Cause, Step, World, WorldEvent};
use alloc::rc::Rc;
use alloc::vec::Vec;

/// The shortest time between two marks of commits under a concurrent load, which can have thousands in a
/// second.
const MIN_MARK_GAP: Span = Span::millis(20);

#[derive(Clone, Debug, Default)]
pub(super) struct Records {
    pub(super) operations: Operations,
    pub(super) requests: Requests,
    pub(super) replicas: Replicas,
    pub(super) linearization: Option<Linearization>,
    /// The highest index that any server has applied.
    applied: Index,
    pub(super) losses: Losses,
    pub(super) attempts: Attempts,
    pub(super) news: News,
    pub(super) backlogs: Backlogs,
    pub(super) lost_requests: LostRequests,
    pub(super) achievements: Achievements,
    /// The earliest time of the next mark of a commit; none until a client has a concurrent load.
    next_commit_mark: Option<Time>,
    is_stopped: bool,
}

impl Records {
    pub(super) fn new(config: &Config) -> Records {
        let linearization = Linearization::applies_to(config).then(Linearization::default);
        Records { linearization, ..Records::default() }
    }

    /// Returns records that ignore all further steps, except for requested operations and a change of the members.
    pub(super) fn stopped(self) -> Records {
        // A search copies its `Monitor` often, and the operations are the largest part.
        Records {
            is_stopped: true,
            operations: Operations::default(),
            linearization: None,
            backlogs: Backlogs::default(),
            ..self
        }
    }

    /// Records the world's last step, which has caused `violations`, and appends its marks. `checkers` have
    /// seen the step.
    pub(super) fn observe(
        &mut self,
        config: &Config,
        checkers: &Checkers,
        world: &World<AnyNode>,
        violations: &[Rc<Violation>],
        marks: &mut Vec<Mark>,
    ) {
        let roster = checkers.roster;
        // The test of recovery asks for a change again only if the headline says that it was lost.
        self.lost_requests.observe_change(world, roster);
        self.requests.observe(world.last_step());
        if self.is_stopped {
            return;
        }
        self.lost_requests.observe_job(world);
        let first = marks.len();
        let answered = self.operations.observe(world, &self.requests);
        let highlights = match is_raft_only(world.last_step()) {
            true => Vec::new(),
            false => self.observe_service(config, world, checkers),
        };
        self.attempts.observe(world);
        self.backlogs.observe(world.last_step());
        marks::append(world.last_step(), roster, violations, marks);
        // The marks of violations come last. Side effects of a more serious violation are no news.
        let is_news = violations.is_empty() || checkers.verdicts.serious_in(world.steps()).is_some();
        let news = first..marks.len() - if is_news { 0 } else { violations.len() };
        self.news.count_rivals(&marks[first..], violations);
        let mut is_notable = answered;
        if let Some(assumptions) = &checkers.assumptions {
            for mark in highlight::breach_marks(world.last_step(), &assumptions.breaches) {
                is_notable = true;
                marks.push(mark);
            }
        }
        self.news.observe(world, roster, &marks[news], is_notable, &highlights, &self.operations);
        // The log of a guest is not known, and what a user's program does is no achievement of the user.
        if config.program.is_none() && config.protocol.is_none() {
            self.losses.observe(world, checkers.applied_log(config));
            self.news.observe_loss(world.last_step(), &self.losses);
            self.achievements.observe(world, roster, &self.operations, marks, first);
        }
        self.thin_commit_marks(world, marks, first);
        marks.extend(highlights.iter().map(|highlight| highlight.mark(world.last_step())));
    }

    /// Removes this step's mark of a commit if it comes too soon. The step's marks begin at `first`.
    fn thin_commit_marks(&mut self, world: &World<AnyNode>, marks: &mut Vec<Mark>, first: usize) {
        if let Some(due) = &mut self.next_commit_mark
            && let Some(Mark { kind: MarkKind::Commit(_), .. }) = marks.get(first)
        {
            if world.now() < *due {
                marks.remove(first);
            } else if has_concurrent_requests(world) {
                *due = world.now() + MIN_MARK_GAP;
            }
        }
    }

    /// Updates the records of the key/value service, and returns the step's highlights.
    fn observe_service(
        &mut self,
        config: &Config,
        world: &World<AnyNode>,
        checkers: &Checkers,
    ) -> Vec<Highlighted> {
        let (step, applied_log) = (world.last_step(), checkers.applied_log(config));
        let applied = match self.replicas.defer(step, config.service, self.applied) {
            true => Vec::new(),
            false => replicas::applied(step, config.service, |index| checkers.applied_log_at(config, index)),
        };
        if step.change_of::<kv::Clerk>().is_some_and(|(.., after)| after.open_requests() > 0) {
            self.next_commit_mark.get_or_insert(Time::ZERO);
        }
        let snapshot = self.replicas.observe(world, &applied);
        let committed = &applied[applied.partition_point(|one| one.index <= self.applied)..];
        self.applied = committed.last().map_or(self.applied, |last| last.index);
        let mut events = events::read(step, committed);
        // A user's own `Clerk` has its own messages, and uses the retry timer for all its waiting.
        if config.seating.service {
            events.clear();
        }
        events.retain(|&(request, event)| self.operations.extend_path(request, event));
        if let Some(linearization) = &mut self.linearization {
            let is_wrong = checkers.service.wrong_answer_in == step.number;
            let wrong_call = is_wrong.then_some(self.operations.last_answered_call);
            linearization.observe(config, step, applied_log, &events, wrong_call);
        }
        highlight::find(step, &events, snapshot.as_deref())
    }
}

/// Returns true if a step is certain to have nothing for the records of the service and no highlight. Most
/// steps are such.
fn is_raft_only(step: &Step<AnyNode>) -> bool {
    let is_of_raft = |body: &Message| matches!(body, Message::Kv(kv::Message::Raft(_)));
    let has_plain_cause = match &step.cause {
        _ if matches!(step.raft_arrival(), Some((_, raft::Message::InstallSnapshot { .. }))) => false,
        Cause::Arrival { body, .. } => is_of_raft(body),
        Cause::Missed { .. } | Cause::Action(_) | Cause::Timeout { .. } => false,
        _ => true,
    };
    let applies_nothing = || match step.change_of::<kv::Server>() {
        Some((_, before, after)) => {
            before.last_applied == after.last_applied
                && before.raft.snapshot.as_ref().map(|one| one.index)
                    == after.raft.snapshot.as_ref().map(|one| one.index)
        }
        None => step.change.is_none(),
    };
    let is_plain = |event: &WorldEvent<AnyNode>| match event {
        WorldEvent::Departed { body, .. } => is_of_raft(body),
        WorldEvent::Handed { .. } => false,
        _ => true,
    };
    has_plain_cause && applies_nothing() && step.events.iter().all(is_plain)
}

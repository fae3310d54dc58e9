//! Gives each operation of a client a linearization point: a moment between its call and its return at which
//! it took effect.
//!
//! One plain store executes the committed commands in the order of the log, each once. A write takes effect
//! when that store executes it. An operation that changes nothing, such as a get, takes effect at a moment
//! when the store would have given its answer. As long as every answer has such a moment, the points prove
//! that the history is linearizable. An answer without one proves nothing yet, because another order than the
//! log's may explain it. Only from then on is there a search.
//!
//! Of a concurrent load only a sample is kept. The checker of the service compares all other answers with the
//! same order.

mod ring;

use super::events::{PathEvent, PathEventKind, RequestId};
use super::refutation::{answer, refutes};
use crate::base::fingerprint::fingerprint;
use crate::base::sort;
use crate::base::time::Time;
use crate::base::tree::Tree;
use crate::check::StepTime;
use crate::cluster::config::{Config, Coordination};
use crate::cluster::nodes::{AnyNode, Kind, Output, View};
use crate::cluster::operations::{is_followed, was_asked};
use crate::protocols::kv::server::Host;
use crate::protocols::kv::session::Caller;
use crate::protocols::kv::{Command, Op, Reply, Service, Session, Store, Text, clerk};
use crate::protocols::raft::log::{Index, Log};
use crate::sim::{Step, WorldEvent};
use alloc::rc::Rc;
use alloc::vec::Vec;
use ring::Ring;

/// The number of operations that are kept of each client.
const KEPT: usize = 2_048;

/// The number of timeouts that are kept of each operation.
const MAX_RETRIES: usize = 8;

/// The number of searches in one run. With some rules off, a run has unexplained answers without end.
const MAX_SEARCHES: u32 = 64;

/// An operation with the times of its call, its effect and its return.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Interval {
    /// The session of its client.
    pub session: Session,
    /// Its number in that session.
    pub number: u64,
    /// The operation.
    pub op: Op,
    /// True if an action asked for it; false if it is a part of the client's load.
    pub asked: bool,
    /// The moment of its call.
    pub called: StepTime,
    /// The times of its first timeouts.
    pub retries: Vec<Time>,
    /// The reply that the client accepted, and when.
    pub returned: Option<(Reply, StepTime)>,
    /// The moment at which its client crashed while it waited.
    pub abandoned: Option<StepTime>,
    /// Its linearization point; none if it has not taken effect, or if its answer is unexplained.
    pub point: Option<Point>,
    /// True if its answer does not fit the order of the log.
    pub unexplained: bool,
}

/// A linearization point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Point {
    /// The step.
    pub moment: StepTime,
    /// A number that orders all points, also those of one step.
    pub order: u64,
}

/// Whether the history of the clients is linearizable so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Linearizability {
    /// The points give a valid order.
    #[default]
    Holds,
    /// This answer does not fit the order of the log, but no search has shown that it fits no other order.
    Unknown(Rc<Interval>),
    /// No order explains the answers up to this one.
    Violated(Rc<Interval>),
}

/// The latest operations of all clients, with their linearization points.
#[derive(Clone, Debug, Default)]
pub struct Linearization {
    clients: Tree<Caller, Client>,
    store: Store,
    /// The number of the last command that the store has executed of each session.
    executed: Tree<Session, u64>,
    applied: Index,
    last_order: u64,
    /// The time from the first call to the latest call or return of the operations that are not kept, because
    /// they are not followed.
    sampled: Option<(Time, Time)>,
    /// The keys that those operations write.
    sampled_keys: Tree<Text, ()>,
    searches: u32,
    verdict: Linearizability,
}

#[derive(Clone, Debug, Default)]
struct Client {
    /// Its latest operations, in the order of their calls.
    intervals: Ring<Interval, KEPT>,
    /// True if its first operations are no longer kept.
    is_truncated: bool,
    /// True if one of those is a write without a clear answer. It may take effect at any time, so no search
    /// can do without it.
    lacks_open_write: bool,
    /// The points at which its pending operation may have taken effect without changing the store, by the
    /// fingerprint of the reply.
    candidates: Tree<u64, (Basis, Point)>,
}

/// The reason for a possible point. Each gives a valid order, and a later one is easier to understand in the
/// picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Basis {
    KeyHadValue,
    ServerAnswered,
    EntryApplied,
}

impl Interval {
    fn new((session, number): RequestId, op: &Op, asked: bool, called: StepTime) -> Interval {
        Interval {
            session,
            number,
            op: op.clone(),
            asked,
            called,
            retries: Vec::new(),
            returned: None,
            abandoned: None,
            point: None,
            unexplained: false,
        }
    }

    /// Returns the moment from which its client no longer waits for it.
    pub fn end(&self) -> Option<StepTime> {
        self.returned.as_ref().map(|(_, moment)| *moment).or(self.abandoned)
    }
}

impl Linearization {
    /// Returns true if such a cluster has clients whose commands can be read in the log of our service.
    pub(crate) fn applies_to(config: &Config) -> bool {
        config.clients > 0
            && config.servers > 0
            && config.host == Host::Service
            && !config.seating.service
            && config.roster().all(Kind::Replica).next().is_none()
    }

    /// Returns the verdict so far.
    pub fn verdict(&self) -> &Linearizability {
        &self.verdict
    }

    /// Returns the operations that overlap the time from `from` to `to`, in the order of their calls, and
    /// true if these are all. Of more than `limit`, it returns those that are pending or ended last.
    pub fn between(&self, from: Time, to: Time, limit: usize) -> (Vec<&Interval>, bool) {
        let mut found: Vec<&Interval> = Vec::new();
        let mut is_complete = self.sampled.is_none_or(|(first, last)| to < first || last < from);
        for (_, client) in self.clients.iter() {
            let called = client.intervals.iter().rev().skip_while(|interval| interval.called.at > to);
            let overlapping = called.take_while(|interval| interval.end().is_none_or(|end| end.at >= from));
            found.extend(overlapping.take(limit.saturating_add(1)));
            is_complete &= client.complete_from().is_none_or(|first| first.at <= from);
        }

        sort::by_key(&mut found, |interval| interval.end().map_or(u64::MAX, |end| end.step));
        let excess = found.len().saturating_sub(limit);
        found.drain(..excess);
        sort::by_key(&mut found, |interval| interval.called.step);
        (found, is_complete && excess == 0)
    }

    /// Returns the operation that returned in this step, if it is kept.
    pub(crate) fn returned_in(&self, step: u64) -> Option<&Interval> {
        let is_it = |one: &&Interval| one.returned.as_ref().is_some_and(|(_, moment)| moment.step == step);
        self.clients.iter().find_map(|(_, client)| client.intervals.iter().find(is_it))
    }

    /// Records a step with its `events`. `log` is the longest log that any server has applied. If the checker
    /// of the service has found a wrong answer in this step, `wrong_call` is the moment of its call.
    pub(crate) fn observe(
        &mut self,
        config: &Config,
        step: &Step<AnyNode>,
        log: &Log<Command>,
        events: &[(RequestId, PathEvent)],
        wrong_call: Option<StepTime>,
    ) {
        let now = StepTime { step: step.number, at: step.at };
        while let Some(entry) = log.entry(self.applied + 1) {
            self.applied += 1;
            if let Some(command) = entry.command() {
                self.execute(command, config.service, now);
            }
        }
        for ((session, _), event) in events {
            match event.kind {
                PathEventKind::Read => self.offer_read(session.caller(), Basis::ServerAnswered, now),
                PathEventKind::TimedOut => {
                    let pending = self.clients.get_mut(&session.caller()).and_then(Client::pending_mut);
                    if let Some(pending) = pending.filter(|pending| pending.retries.len() < MAX_RETRIES) {
                        pending.retries.push(now.at);
                    }
                }
                _ => {}
            }
        }
        for event in &step.events {
            let WorldEvent::Handed { output: Output::Client(output), .. } = event else { continue };
            match output {
                clerk::Output::Called { session, op, .. } | clerk::Output::Returned { session, op, .. }
                    if !is_followed(*session) =>
                {
                    self.sampled = Some((self.sampled.map_or(now.at, |(first, _)| first), now.at));
                    if !op.is_read() && !self.sampled_keys.contains_key(op.key()) {
                        self.sampled_keys.insert(op.key().clone(), ());
                    }
                }
                clerk::Output::Called { session, number, op } => {
                    let asked = session.stream == 0 && step.change.as_ref().is_some_and(was_asked);
                    self.call((*session, *number), op, asked, now);
                }
                clerk::Output::Returned { session, reply, .. } => {
                    self.finish(config, session.caller(), reply, now);
                }
            }
            if let (Some(called), clerk::Output::Returned { session, number, op, reply }) =
                (wrong_call, output)
                && self.sampled.is_some()
                && self.verdict == Linearizability::Holds
            {
                let mut wrong = Interval::new((*session, *number), op, false, called);
                (wrong.returned, wrong.unexplained) = (Some((reply.clone(), now)), true);
                self.verdict = Linearizability::Unknown(Rc::new(wrong));
            }
        }
        if let Some(change) = &step.change
            && let (Some(View::Client(_)), None) = change.views()
        {
            for caller in [(change.node, 0), (change.node, 1)] {
                if let Some(pending) = self.clients.get_mut(&caller).and_then(Client::pending_mut) {
                    pending.abandoned = Some(now);
                }
            }
        }
    }

    fn call(&mut self, (session, number): RequestId, op: &Op, asked: bool, now: StepTime) {
        let interval = Interval::new((session, number), op, asked, now);
        if !self.clients.contains_key(&session.caller()) {
            self.clients.insert(session.caller(), Client::default());
        }
        if let Some(client) = self.clients.get_mut(&session.caller()) {
            client.begin(interval);
        }
        self.offer_read(session.caller(), Basis::KeyHadValue, now);
    }

    /// Executes a committed command. With versions a repeated command is executed again, and its version
    /// makes the store refuse it.
    fn execute(&mut self, command: &Command, service: Service, now: StepTime) {
        let Command { session, ref op, .. } = *command;
        let client = self.clients.get(&session.caller());
        let owner = client.and_then(|client| client.owner_of(command));
        // Its operation is no longer kept, and may have been refused long ago. So the command must not
        // explain any answer.
        if client.is_some() && owner.is_none() {
            return;
        }
        let number = owner.map_or(command.number, |(_, owner)| owner.number);
        let owner = owner.map(|(position, owner)| (position, owner.end().is_none()));
        if service == Service::Sessions {
            if self.executed.get(&session).is_some_and(|&last| number <= last) {
                return;
            }
            self.executed.insert(session, number);
        }
        let reply = self.store.apply(op);
        if op.is_read() || reply != Reply::Done {
            if let Some((_, true)) = owner {
                self.offer(session.caller(), &reply, Basis::EntryApplied, now);
            }
            return;
        }
        let point = self.new_point(now);
        if let Some((position, _)) = owner
            && let Some(client) = self.clients.get_mut(&session.caller())
        {
            let interval = client.intervals.at_mut(position);
            match interval.returned {
                // “Maybe” leaves open whether and when a put takes effect.
                None | Some((Reply::Maybe, _)) => interval.point = Some(point),
                Some(_) if self.verdict == Linearizability::Holds => {
                    interval.unexplained = true;
                    self.verdict = Linearizability::Unknown(Rc::new(interval.clone()));
                }
                Some(_) => {}
            }
        }
        let waits_for_key = |client: &Client| client.pending().is_some_and(|one| one.op.key() == op.key());
        let readers: Vec<Caller> =
            self.clients.iter().filter(|(_, client)| waits_for_key(client)).map(|(&node, _)| node).collect();
        for reader in readers {
            self.offer_read(reader, Basis::KeyHadValue, now);
        }
    }

    /// Notes that a client's pending operation may take effect now, if it is a get.
    fn offer_read(&mut self, client: Caller, basis: Basis, now: StepTime) {
        if let Some(Interval { op: Op::Get { key }, .. }) =
            self.clients.get(&client).and_then(Client::pending)
        {
            let reply = self.store.read(key);
            self.offer(client, &reply, basis, now);
        }
    }

    /// Notes that a client's pending operation may take effect now, with this reply.
    fn offer(&mut self, client: Caller, reply: &Reply, basis: Basis, now: StepTime) {
        let (point, reply) = (self.new_point(now), fingerprint(reply));
        if let Some(client) = self.clients.get_mut(&client)
            && client.candidates.get(&reply).is_none_or(|&(known, _)| known < basis)
        {
            client.candidates.insert(reply, (basis, point));
        }
    }

    fn new_point(&mut self, moment: StepTime) -> Point {
        self.last_order += 1;
        Point { moment, order: self.last_order }
    }

    /// Gives a client's pending operation its answer, and the point that explains it.
    fn finish(&mut self, config: &Config, client: Caller, reply: &Reply, now: StepTime) {
        let Some(client) = self.clients.get_mut(&client) else { return };
        let candidate = client.candidates.get(&fingerprint(reply)).map(|&(_, point)| point);
        let Some(pending) = client.pending_mut() else { return };
        pending.returned = Some((reply.clone(), now));
        pending.point = match reply {
            Reply::Maybe => return,
            Reply::Done => pending.point,
            _ => candidate.filter(|_| pending.point.is_none()),
        };
        pending.unexplained = pending.point.is_none();

        // A get that fits the log may still miss a write that returned before it was in the log. The
        // operations of a load are left out, because they would use up the searches.
        let is_key_in_doubt = matches!(&self.verdict, Linearizability::Unknown(earlier) if earlier.op.key() == pending.op.key());
        if pending.unexplained || is_key_in_doubt && pending.asked {
            let suspect = Rc::new(pending.clone());
            self.search(config, suspect);
        }
    }

    /// Updates the verdict after an answer that may fit no order.
    fn search(&mut self, config: &Config, suspect: Rc<Interval>) {
        // The writes of replicated coordinators are not in this history. A put that is done fits at the end
        // of any order.
        let is_worth_it = (config.workers == 0 || config.coordinator == Coordination::Plain)
            && !matches!(
                (&suspect.op, &suspect.returned),
                (Op::Put { .. } | Op::Append { .. }, Some((Reply::Done, _)))
            )
            && !matches!(self.verdict, Linearizability::Violated(_))
            && !self.clients.iter().any(|(_, client)| client.lacks_open_write)
            // Nor are most writes of a concurrent load.
            && !self.sampled_keys.contains_key(suspect.op.key())
            && self.searches < MAX_SEARCHES;
        if is_worth_it {
            self.searches += 1;
            let (mut history, _) = self.between(Time::ZERO, Time(u64::MAX), usize::MAX);
            history.retain(|interval| interval.op.key() == suspect.op.key());
            let complete_from =
                self.clients.iter().filter_map(|(_, client)| Some(client.complete_from()?.step)).max();
            if refutes(&history, complete_from) {
                self.verdict = Linearizability::Violated(suspect);
                return;
            }
        }
        if self.verdict == Linearizability::Holds {
            self.verdict = Linearizability::Unknown(suspect);
        }
    }
}

impl Client {
    fn begin(&mut self, interval: Interval) {
        self.candidates.clear();
        if let Some(oldest) = self.intervals.next_to_drop() {
            self.lacks_open_write |= !oldest.op.is_read() && answer(oldest).is_none();
            self.is_truncated = true;
        }
        self.intervals.push(interval);
    }

    /// Returns the call of its oldest operation that is kept; none if all are kept.
    fn complete_from(&self) -> Option<StepTime> {
        self.intervals.iter().next().filter(|_| self.is_truncated).map(|oldest| oldest.called)
    }

    fn pending(&self) -> Option<&Interval> {
        self.intervals.last().filter(|latest| latest.end().is_none())
    }

    fn pending_mut(&mut self) -> Option<&mut Interval> {
        self.intervals.last_mut().filter(|latest| latest.end().is_none())
    }

    /// Returns the operation for which a command was sent, with its position. With the rule
    /// `retry-keeps-number` off, a retry has a higher number.
    fn owner_of(&self, command: &Command) -> Option<(usize, &Interval)> {
        self.intervals.iter().enumerate().rfind(|(_, one)| {
            one.session == command.session && one.number <= command.number && one.op == command.op
        })
    }
}

#[cfg(test)]
mod tests;

//! Follows each operation of a client through the cluster: its requests, log entries, commit, execution and
//! answers.
//!
//! All of this is read from steps and views, as the checkers do: a message that leaves, an entry that is new
//! in a log, an index that has risen. Only the latest operations are kept, so the cost of a step is bounded.
//! Of a concurrent load only the first stream is followed, as a sample; the statistics count every answer.
//!
//! One case is left out: an entry that a follower takes in, applies and puts into a snapshot within one step
//! is in its log neither before nor after, so that server's part in it is not seen.

use super::periods::Periods;
use super::requests::Requests;
use super::service::events::{PathEvent, PathEventKind, RequestId};
use crate::base::tree::Tree;
use crate::check::StepTime;
use crate::check::linearizable::{self, Call};
use crate::cluster::nodes::{AnyNode, Message, Output, View};
use crate::node::NodeId;
use crate::protocols::kv::message::Outcome;
use crate::protocols::kv::session::Caller;
use crate::protocols::kv::{self, Command, Op, Reply, ServerView, Session, clerk};
use crate::protocols::raft::log::{Index, Link, Log, Term};
use crate::protocols::raft::{self, message::RpcKind};
use crate::sim::{Change, Fate, World, WorldEvent};
use alloc::collections::VecDeque;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::ops::Range;

/// The number of operations that a run remembers.
pub const KEPT: usize = 256;

/// The number of operations that are kept longer, because an action asked for them.
const KEPT_ASKED: usize = 64;

/// The limit for each list of an operation. If a client retries for hours, only its first attempts are kept.
const MAX_LIST_LENGTH: usize = 64;

/// The operations called last, in the order of their calls.
///
/// A list of pointers: a message is nearly always about one of the last few, so a search from the end finds
/// it at once, and a copy of the list costs little.
#[derive(Clone, Debug)]
pub struct Operations {
    kept: usize,
    recent: VecDeque<Rc<Traced>>,
    /// Earlier operations that an action asked for. A load must not push these out of a user's console.
    earlier_asked: VecDeque<Rc<Traced>>,
    periods: Periods,
    /// The moment of each caller's latest call. Its operation may have left `recent` when it returns.
    calls: Tree<Caller, StepTime>,
    /// The moment of the call of the operation that returned last.
    pub(in crate::cluster) last_answered_call: StepTime,
}

/// Returns true if the operations of this session are followed one by one: it is a client's own, or the first
/// stream of a concurrent load.
#[doc(hidden)]
pub const fn is_followed(session: Session) -> bool {
    session.stream <= 1
}

/// Returns true if some client has open requests of a concurrent load.
#[doc(hidden)]
pub fn has_concurrent_requests(world: &World<AnyNode>) -> bool {
    world.ids().any(|node| matches!(world.view(node), Some(View::Client(view)) if view.open_requests() > 0))
}

/// An operation with its path.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Traced {
    /// The operation.
    pub operation: Operation,
    /// Its events, oldest first. After many retries, those in the middle are left out.
    pub path: Vec<PathEvent>,
    /// True if its client is a user of a sharded service. Then only its call and its return are known.
    pub is_sharded: bool,
}

/// An operation of a client, with all that has happened to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The session of its client.
    pub session: Session,
    /// Its number in that session.
    pub number: u64,
    /// The operation.
    pub op: Op,
    /// True if an action asked for it; false if it is a part of the client's load.
    pub asked: bool,
    /// The moment at which the client began it.
    pub called: StepTime,
    /// The receiver of each request for it.
    pub attempts: Vec<Hop>,
    /// Its entries in the logs of servers.
    pub logged: Vec<Logged>,
    /// The first server that knew it to be committed.
    pub committed: Option<Hop>,
    /// The servers that applied it, each the first time that it did.
    pub applied: Vec<Hop>,
    /// The answers that servers sent.
    pub answers: Vec<Answer>,
    /// The reply that the client accepted, and when.
    pub returned: Option<(Reply, StepTime)>,
}

/// A node that handled an operation at some moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hop {
    /// The node.
    pub node: NodeId,
    /// The moment.
    pub moment: StepTime,
}

/// An operation's entry in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Logged {
    /// The server that has the log.
    pub server: NodeId,
    /// Its index.
    pub index: Index,
    /// Its term.
    pub term: Term,
    /// The moment at which it was appended.
    pub moment: StepTime,
}

/// A server's answer to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The server that sent it.
    pub server: NodeId,
    /// True if it says that the operation is done; false if it sends the client to another server.
    pub done: bool,
    /// The moment at which it was sent.
    pub moment: StepTime,
}

impl Default for Operations {
    fn default() -> Operations {
        Operations::keeping(KEPT)
    }
}

impl Operations {
    /// Creates an empty list that keeps the last `kept` operations.
    pub(crate) fn keeping(kept: usize) -> Operations {
        Operations {
            kept,
            recent: VecDeque::new(),
            earlier_asked: VecDeque::new(),
            periods: Periods::default(),
            calls: Tree::new(),
            last_answered_call: StepTime::default(),
        }
    }

    /// Returns the operations in the order of their calls.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Operation> {
        self.recent.iter().filter(|traced| !traced.is_sharded).map(|traced| &traced.operation)
    }

    /// Returns the operations with their paths, the latest first. Unlike [`Operations::latest`], this has
    /// those of a sharded service, and some earlier ones that an action asked for.
    pub fn traced(&self) -> impl Iterator<Item = &Traced> {
        self.earlier_asked.iter().chain(&self.recent).rev().map(|traced| &**traced)
    }

    /// Returns the operation of a request, if it is still kept.
    pub(in crate::cluster) fn of_request(&self, (session, number): RequestId) -> Option<&Rc<Traced>> {
        if !is_followed(session) {
            return None;
        }
        let mut latest = self.earlier_asked.iter().chain(&self.recent).rev();
        latest.find(|traced| (traced.operation.session, traced.operation.number) == (session, number))
    }

    /// Returns the operations, the latest first.
    pub fn latest(&self) -> impl Iterator<Item = &Operation> {
        self.iter().rev()
    }

    /// Returns the number of answers and the waiting times for each period of the run.
    pub const fn periods(&self) -> &Periods {
        &self.periods
    }

    /// Updates the operations from the world's last step. Returns true if the step has news about an
    /// operation that an action asked for: the operation was committed, or its client got a reply other than
    /// `Done`.
    pub(crate) fn observe(&mut self, world: &World<AnyNode>, requests: &Requests) -> bool {
        let step = world.last_step();
        let mut news = false;
        let now = StepTime { step: step.number, at: step.at };
        for event in &step.events {
            match event {
                // A client reports that it began or finished an operation.
                WorldEvent::Handed { output: Output::Client(output), .. } => {
                    let asked = step.change.as_ref().is_some_and(was_asked);
                    self.measure(now, output);
                    news |= self.record_client_output(now, output, asked, false);
                }
                WorldEvent::Handed { output: Output::User(output), .. } => {
                    let asked = matches!(**output, clerk::Output::Called { session, number, .. }
                        if requests.is_pending(session, number));
                    self.record_client_output(now, output, asked, true);
                }
                // A copy that the network made is no new attempt.
                WorldEvent::Departed { fate: Fate::Copy(_), .. } => {}
                WorldEvent::Departed { from, to, body: Message::Kv(message), .. } => {
                    self.record_message(now, *from, *to, message);
                }
                _ => {}
            }
        }
        if let Some((server, before, after)) = step.change_of::<kv::Server>() {
            news |= self.record_server_step(now, server, before, after);
        }
        news
    }

    /// Adds an event to the path of the operation with this request. Returns false if the event is no part of
    /// that path.
    pub(in crate::cluster) fn extend_path(&mut self, (session, number): RequestId, event: PathEvent) -> bool {
        let Some(Traced { operation, path, .. }) = self.find_traced(session, number) else { return false };
        let is_part = match event.kind {
            PathEventKind::Read => {
                // An answer that follows the server's entry or its table is no event of its own.
                let mut here = path.iter().rev().filter(|earlier| earlier.node == event.node);
                let is_plain = here.next().is_some_and(|last| last.kind == PathEventKind::Sent);
                operation.op.is_read() && operation.returned.is_none() && is_plain
            }
            // An entry of an earlier attempt can be committed after the client has its answer.
            _ => operation.returned.is_none() || event.index.is_some(),
        };
        if is_part {
            push_event(path, event);
        }
        is_part
    }

    /// Updates the statistics of answers and latencies.
    fn measure(&mut self, now: StepTime, output: &clerk::Output) {
        match output {
            clerk::Output::Called { session, .. } => self.calls.insert(session.caller(), now),
            clerk::Output::Returned { session, .. } => {
                if let Some(&called) = self.calls.get(&session.caller()) {
                    self.periods.add(now.at, now.at.since(called.at));
                    self.last_answered_call = called;
                }
            }
        }
    }

    /// Records that a client began or finished an operation. `asked` is true if an action asked for the
    /// operation that begins. Returns true if an operation that an action asked for has finished with a reply
    /// other than `Done`.
    fn record_client_output(
        &mut self,
        now: StepTime,
        output: &clerk::Output,
        asked: bool,
        is_sharded: bool,
    ) -> bool {
        match output {
            clerk::Output::Called { session, .. } if !is_followed(*session) => false,
            clerk::Output::Called { session, number, op } => {
                if self.recent.len() == self.kept {
                    self.earlier_asked
                        .extend(self.recent.pop_front().filter(|oldest| oldest.operation.asked));
                    if self.earlier_asked.len() > KEPT_ASKED {
                        self.earlier_asked.pop_front();
                    }
                }
                let operation = Operation {
                    session: *session,
                    number: *number,
                    op: op.clone(),
                    asked: asked && session.stream == 0,
                    called: now,
                    attempts: Vec::new(),
                    logged: Vec::new(),
                    committed: None,
                    applied: Vec::new(),
                    answers: Vec::new(),
                    returned: None,
                };
                // Room for the events of an operation that meets no fault.
                let path = Vec::with_capacity(5);
                self.recent.push_back(Rc::new(Traced { operation, path, is_sharded }));
                false
            }
            clerk::Output::Returned { session, number, reply, .. } => {
                let Some(Traced { operation, path, .. }) = self.find_traced(*session, *number) else {
                    return false;
                };
                let (kind, node) = (PathEventKind::Returned, session.client);
                push_event(path, PathEvent { kind, node, index: None, moment: now });
                operation.returned = Some((reply.clone(), now));
                operation.asked && *reply != Reply::Done
            }
        }
    }

    fn record_message(&mut self, now: StepTime, from: NodeId, to: NodeId, message: &kv::Message) {
        match message {
            kv::Message::Request { session, number, .. } => {
                if let Some(operation) = self.find(*session, *number) {
                    push_capped(&mut operation.attempts, Hop { node: to, moment: now });
                }
            }
            kv::Message::Reply { session, number, outcome } => {
                if let Some(operation) = self.find(*session, *number) {
                    let done = matches!(outcome, Outcome::Done(_));
                    push_capped(&mut operation.answers, Answer { server: from, done, moment: now });
                }
            }
            // A user's own `Clerk` has its own messages. Each of its calls is for the operation that it waits
            // for.
            kv::Message::Raft(raft::Message::Guest(call)) if call.kind == RpcKind::Call => {
                if let Some(traced) =
                    self.recent.iter_mut().rev().find(|one| one.operation.session.client == from)
                {
                    push_capped(&mut Rc::make_mut(traced).operation.attempts, Hop { node: to, moment: now });
                }
            }
            kv::Message::Raft(_) => {}
        }
    }

    /// Records the entries that a server appended, committed and applied. Returns true if one that an action
    /// asked for was committed.
    fn record_server_step(
        &mut self,
        now: StepTime,
        server: NodeId,
        before: &ServerView,
        after: &ServerView,
    ) -> bool {
        let here = Hop { node: server, moment: now };
        let mut news = false;
        let (old_log, new_log) = (&before.raft.log, &after.raft.log);
        if old_log.chain() != new_log.chain() {
            let (common, last) = (old_log.last_common_index(new_log), new_log.last_index());
            // Only a leader's entries can be new to every log.
            let is_leader = matches!(after.raft.role, raft::Role::Leader { .. });
            let indexes = if is_leader { Indexes::all(common, last) } else { self.indexes(common, last) };
            for index in indexes.iter() {
                if let Some(link) = new_log.link(index)
                    && let Some(operation) = self.operation_in(link)
                {
                    let term = link.entry.term;
                    push_capped(&mut operation.logged, Logged { server, index, term, moment: now });
                }
            }
        }
        let committed = self.indexes(before.raft.commit_index, after.raft.commit_index);
        for link in entries_at(old_log, new_log, &committed) {
            if let Some(operation) = self.operation_in(link)
                && operation.committed.is_none()
            {
                operation.committed = Some(here);
                news |= operation.asked;
            }
        }
        let applied = self.indexes(before.last_applied, after.last_applied);
        for link in entries_at(old_log, new_log, &applied) {
            if let Some(operation) = self.operation_in(link)
                // A server that comes back executes its log again.
                && !operation.applied.iter().any(|hop| hop.node == server)
            {
                push_capped(&mut operation.applied, here);
            }
        }
        news
    }

    /// Returns the indexes after `from` and up to `upto` at which a kept operation may be. A server that comes back
    /// goes through its whole log, of which only a few entries still matter here.
    fn indexes(&self, from: Index, upto: Index) -> Indexes {
        let is_short = upto.saturating_sub(from) <= self.kept as Index;
        if is_short || self.traced().any(|traced| traced.operation.logged.len() == MAX_LIST_LENGTH) {
            return Indexes::all(from, upto);
        }
        let logged = self.traced().flat_map(|traced| &traced.operation.logged).map(|logged| logged.index);
        let mut listed: Vec<Index> = logged.filter(|&index| from < index && index <= upto).collect();
        listed.sort_unstable();
        listed.dedup();
        Indexes { range: 0..0, listed }
    }

    /// Returns the operation that a log entry holds, if it is still kept.
    fn operation_in(&mut self, link: &Link<Command>) -> Option<&mut Operation> {
        let command = link.entry.command()?;
        self.find(command.session, command.number)
    }

    fn find(&mut self, session: Session, number: u64) -> Option<&mut Operation> {
        self.find_traced(session, number).map(|traced| &mut traced.operation)
    }

    /// Returns the session's latest operation with this number, or else the one with the next lower number;
    /// none if there is neither. With the rule `retry-keeps-number` off, a client retries under new numbers,
    /// and those belong to the operation before them.
    fn find_traced(&mut self, session: Session, number: u64) -> Option<&mut Traced> {
        if !is_followed(session) {
            return None;
        }
        let mut found: Option<&mut Rc<Traced>> = None;
        for traced in self.recent.iter_mut().rev().filter(|traced| traced.operation.session == session) {
            let own = traced.operation.number;
            if own == number {
                return Some(Rc::make_mut(traced));
            }
            if own < number && found.as_ref().is_none_or(|found| found.operation.number < own) {
                found = Some(traced);
            }
        }
        // The operations between those in `earlier_asked` are gone, so a lower number means nothing there.
        let mut earlier = self.earlier_asked.iter_mut();
        let found =
            earlier.rfind(|one| (one.operation.session, one.operation.number) == (session, number)).or(found);
        found.map(Rc::make_mut)
    }
}

impl Operation {
    /// Converts the operation for the linearizability checker; none if the store refused it as too long. The
    /// times are twice the step's number, plus 1 for a call, so that an answer comes before the next call in
    /// the same step.
    pub fn seen(&self) -> Option<linearizable::Operation> {
        seen_in_run(self.session, &self.op, self.called, self.returned.as_ref())
    }
}

/// Like [`Operation::seen`], for an operation that is not followed.
#[doc(hidden)]
pub fn seen_in_run(
    session: Session,
    op: &Op,
    called: StepTime,
    returned: Option<&(Reply, StepTime)>,
) -> Option<linearizable::Operation> {
    // A restarted client never finishes its earlier operation, so it counts as another process. The low 16
    // bits of the process are the client's id, the next 24 count its restarts, and the higher ones are the
    // stream.
    let restarts = session.incarnation.saturating_sub(1);
    let process = u64::from(session.client.0) | restarts << 16 | u64::from(session.stream) << 40;
    seen(process, op, called.step * 2 + 1, returned.map(|(reply, moment)| (reply, moment.step * 2)))
}

/// Converts a client's operation for the linearizability checker. `called` and the number in `returned` are
/// the times of the call and the reply. Returns none for an operation that the store refused as too long,
/// because it had no effect.
pub fn seen(
    process: u64,
    op: &Op,
    called: u64,
    returned: Option<(&Reply, u64)>,
) -> Option<linearizable::Operation> {
    let call = match op {
        Op::Get { .. } => Call::Read,
        Op::Put { value, .. } => Call::Write(Some(value.clone())),
        Op::Append { value, .. } => Call::Append(value.clone()),
        Op::Cas { expected, value, .. } => Call::CompareAndSet(expected.clone(), Some(value.clone())),
        Op::Delete { .. } => Call::Delete,
        Op::PutAt { value, version, .. } => Call::Put(Some(value.clone()), *version),
    };
    let returned = match returned {
        None => None,
        Some((Reply::TooLong, _)) => return None,
        Some((Reply::Done, at)) => Some((at, linearizable::Reply::Done)),
        // A compare-and-set found another value, or a put found another version.
        Some((Reply::NotEqual, at)) => Some((at, linearizable::Reply::Refused)),
        Some((Reply::Value(read), at)) => Some((at, linearizable::Reply::Value(read.clone()))),
        Some((Reply::Versioned(read, version), at)) => {
            Some((at, linearizable::Reply::Versioned(read.clone(), *version)))
        }
        Some((Reply::Maybe, at)) => Some((at, linearizable::Reply::Maybe)),
    };
    Some(linearizable::Operation { process, key: Some(op.key().clone()), call, called, returned })
}

/// Returns true if an action, not the client's load, asked for the operation that the client began in this
/// change. The sign is that the load has not advanced.
pub(in crate::cluster) fn was_asked(change: &Change<AnyNode>) -> bool {
    // The position of the client's load, which changes whenever the load begins an operation; none without a
    // load.
    let load_position = |view: Option<&View>| match view {
        Some(View::Client(view)) => view.load.map(|load| (load.key, load.begun)),
        _ => None,
    };
    let (before, after) = change.views();
    load_position(before) == load_position(after)
}

/// Log indexes in increasing order. A range needs no allocation, and nearly every step has one.
struct Indexes {
    range: Range<Index>,
    listed: Vec<Index>,
}

impl Indexes {
    /// Returns all indexes after `from`, up to and including `upto`.
    fn all(from: Index, upto: Index) -> Indexes {
        Indexes { range: from + 1..upto + 1, listed: Vec::new() }
    }

    fn iter(&self) -> impl Iterator<Item = Index> {
        self.range.clone().chain(self.listed.iter().copied())
    }
}

/// Returns the log entries at these indexes. `before` and `after` are the log around a step: an entry that a
/// snapshot replaced in that step is taken from the earlier log.
fn entries_at<'a>(
    before: &'a Log<Command>,
    after: &'a Log<Command>,
    indexes: &Indexes,
) -> impl Iterator<Item = &'a Link<Command>> {
    indexes.iter().filter_map(|index| after.link(index).or_else(|| before.link(index)))
}

/// Appends an event to a path. A full path loses one from its middle, because its beginning and its end say
/// most.
fn push_event(path: &mut Vec<PathEvent>, event: PathEvent) {
    if path.len() == MAX_LIST_LENGTH {
        path.remove(MAX_LIST_LENGTH / 2);
    }
    path.push(event);
}

fn push_capped<T>(list: &mut Vec<T>, item: T) {
    if list.is_empty() {
        // Room for the servers of a usual cluster, so that the list need not grow.
        list.reserve_exact(5);
    }
    if list.len() < MAX_LIST_LENGTH {
        list.push(item);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::Time;
    use crate::cluster::{Act, Config, Monitor};
    use crate::sim::Fault;
    use crate::sim::timeline::Timeline;

    const CLIENT: NodeId = NodeId(3);

    /// Three servers and a client, two seconds old: there is a leader.
    fn led() -> Timeline<Monitor> {
        let config = Config { servers: 3, clients: 1, workers: 0, seed: 5, ..Config::default() };
        let mut timeline = Timeline::open(config).unwrap();
        run(&mut timeline, 2_000_000);
        timeline
    }

    fn run(timeline: &mut Timeline<Monitor>, until: u64) {
        while timeline.step(Time(until)) {}
    }

    fn leader(timeline: &Timeline<Monitor>) -> NodeId {
        let leads = |&node: &NodeId| match timeline.world().view(node) {
            Some(View::Server(view)) => matches!(view.raft.role, crate::protocols::raft::Role::Leader { .. }),
            _ => false,
        };
        timeline.world().ids().find(leads).unwrap()
    }

    fn put(key: &str, value: &str) -> Act {
        Act::Put { client: CLIENT, key: key.into(), value: value.into() }
    }

    fn all(timeline: &Timeline<Monitor>) -> Vec<Operation> {
        timeline.system().operations().iter().cloned().collect()
    }

    #[test]
    fn of_a_long_log_only_the_entries_of_kept_operations_are_visited() {
        let mut timeline = led();
        let late = (0..3).map(NodeId).find(|&node| node != leader(&timeline)).unwrap();
        timeline.act(Fault::Crash { node: late }).unwrap();
        for round in 0..1_000 {
            timeline.act(put("x", "1")).unwrap();
            run(&mut timeline, 3_000_000 + round * 200_000);
        }
        assert_eq!(timeline.system().applied_log().last_index(), 1_000);
        assert_eq!(timeline.system().operations().indexes(0, 1_000).iter().count(), KEPT + KEPT_ASKED);

        timeline.act(Fault::Restart { node: late }).unwrap();
        run(&mut timeline, 210_000_000);
        for Traced { operation, .. } in timeline.system().operations().traced() {
            assert!(operation.logged.iter().any(|logged| logged.server == late));
            assert!(operation.applied.iter().any(|hop| hop.node == late));
        }
    }

    #[test]
    fn a_put_goes_from_its_client_through_every_log_to_its_answer() {
        let mut timeline = led();
        timeline.act(put("x", "1")).unwrap();
        run(&mut timeline, 3_000_000);
        let leader = leader(&timeline);
        let operations = all(&timeline);
        let [operation] = &operations[..] else { panic!("{operations:?}") };
        assert_eq!(operation.op, Op::Put { key: "x".into(), value: "1".into() });
        let asked: Vec<NodeId> = operation.attempts.iter().map(|hop| hop.node).collect();
        assert_eq!(asked.last(), Some(&leader));
        // A server that does not lead has sent the client on.
        let answered: Vec<(NodeId, bool)> =
            operation.answers.iter().map(|answer| (answer.server, answer.done)).collect();
        assert_eq!(answered, asked.iter().map(|&server| (server, server == leader)).collect::<Vec<_>>());
        assert_eq!(operation.logged.len(), 3);
        assert_eq!(operation.logged[0].server, leader);
        assert!(operation.logged.iter().all(|place| place.index == operation.logged[0].index));
        let committed = operation.committed.unwrap();
        assert_eq!(committed.node, leader);
        assert_eq!(operation.applied.len(), 3);
        assert_eq!(operation.applied[0].node, leader);
        let (reply, returned) = operation.returned.clone().unwrap();
        assert_eq!(reply, Reply::Done);
        let way = [
            operation.called,
            operation.attempts[0].moment,
            operation.logged[0].moment,
            operation.logged[1].moment,
            committed.moment,
            operation.applied[0].moment,
            operation.answers.last().unwrap().moment,
            returned,
        ];
        assert!(way.is_sorted(), "{way:?}");
    }

    #[test]
    fn a_retry_is_another_attempt_of_one_operation_and_may_be_logged_again() {
        let mut timeline = led();
        let old = leader(&timeline);
        timeline.act(put("x", "1")).unwrap();
        run(&mut timeline, 2_500_000);
        timeline.act(put("x", "2")).unwrap();
        // It is in the old leader's log when that is cut off, and never comes further.
        while all(&timeline)[1].logged.is_empty() {
            assert!(timeline.step(Time(3_000_000)));
        }
        timeline.act(Fault::Isolate { node: old }).unwrap();
        run(&mut timeline, 10_000_000);
        let operation = all(&timeline).pop().unwrap();
        assert!(operation.attempts.len() > 1);
        let committed = operation.committed.unwrap();
        assert_ne!(committed.node, old);
        let places: Vec<(Index, Term)> =
            operation.logged.iter().map(|place| (place.index, place.term)).collect();
        assert!(places.iter().any(|place| *place != places[0]), "{places:?}");
        assert_eq!(operation.returned.map(|(reply, _)| reply), Some(Reply::Done));
    }

    #[test]
    fn a_retry_under_another_number_is_still_an_attempt_of_its_operation() {
        let mut timeline = led();
        timeline.act(Act::Rule { rule: "retry-keeps-number".into(), on: false }).unwrap();
        let old = leader(&timeline);
        timeline.act(put("x", "1")).unwrap();
        run(&mut timeline, 2_500_000);
        timeline.act(Fault::Isolate { node: old }).unwrap();
        timeline.act(put("x", "2")).unwrap();
        run(&mut timeline, 10_000_000);
        let operation = all(&timeline).pop().unwrap();
        assert!(operation.attempts.len() > 1 && operation.logged.len() > 1);
        assert_eq!(operation.returned.map(|(reply, _)| reply), Some(Reply::Done));
    }

    #[test]
    fn each_life_of_a_client_is_a_process_of_its_own_in_a_history_that_others_read() {
        use crate::addons::histories::jepsen;
        use crate::check::linearizable::Model;
        let mut timeline = led();
        timeline.act(put("x", "1")).unwrap();
        timeline.act(Fault::Crash { node: CLIENT }).unwrap();
        timeline.act(Fault::Restart { node: CLIENT }).unwrap();
        run(&mut timeline, 2_500_000);
        timeline.act(put("x", "2")).unwrap();
        run(&mut timeline, 4_000_000);
        let seen: Vec<_> = all(&timeline).iter().filter_map(Operation::seen).collect();
        assert_eq!(seen.iter().map(|one| one.process).collect::<Vec<_>>(), [3, 3 | 1 << 16]);
        let read = jepsen::read(&jepsen::write(&seen), Model::KeyValue).unwrap();
        assert_eq!(read.operations.len(), 2);
    }

    #[test]
    fn only_the_last_are_kept_and_time_turned_back_brings_back_what_was_known_then() {
        let mut timeline = led();
        for number in 0..40 {
            timeline.act(put("x", &alloc::format!("{number}"))).unwrap();
        }
        let mut three = Operations::keeping(3);
        while timeline.step(Time(8_000_000)) {
            three.observe(timeline.world(), timeline.system().requests());
        }
        let every = all(&timeline);
        assert_eq!(every.len(), 40);
        assert_eq!(three.iter().collect::<Vec<_>>(), every[37..].iter().collect::<Vec<_>>());
        assert_eq!(three.latest().next(), every.last());
        let moment = every[20].called;
        timeline.seek(crate::sim::timeline::Target { at: moment.at, step: Some(moment.step) }, &mut || true);
        let then = all(&timeline);
        assert_eq!(then.len(), 21);
        assert_eq!((then[0].clone(), then[20].returned.clone()), (every[0].clone(), None));
    }

    #[test]
    fn what_clients_saw_of_a_run_is_linearizable_and_in_the_order_of_its_steps() {
        let mut timeline = led();
        for number in 0..5 {
            timeline.act(put("x", &alloc::format!("{number}"))).unwrap();
            timeline.act(Act::Get { client: CLIENT, key: "x".into() }).unwrap();
        }
        run(&mut timeline, 5_000_000);
        let seen: Vec<linearizable::Operation> = all(&timeline).iter().filter_map(Operation::seen).collect();
        assert_eq!(seen.len(), 10);
        // One client's operations follow one another, though the next begins as soon as the last has
        // returned.
        assert!(seen.windows(2).all(|two| two[0].returned_at() < two[1].called));
        let checker = linearizable::check(&seen, linearizable::Model::KeyValue, 10_000);
        assert_eq!(checker.is_linearizable(), Some(true));
    }
}

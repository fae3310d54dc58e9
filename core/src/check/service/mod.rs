//! The checker of the key/value service. It compares the replicas with one plain store that executes each
//! command once.
//!
//! As soon as any server has applied an entry, the checker applies it to its own `Model`: in the order of the
//! log, and each command only the first time it appears. At every index a replica must hold what the model
//! held there (Exactly Once), and what every other replica held there, including the table of sessions (Same
//! State). If a client is told that its command was executed, the model must have executed it. A read must
//! return what the model held at some moment between the read's call and its answer (Fresh Reads).
//!
//! Clients can build a lock on a service with versions. Then no two of them may hold it at once (One Lock
//! Holder).
//!
//! So the order of the log proves that the history is linearizable, without a search. A write takes effect
//! when its command is first applied: after its call, and before its return, because the answer is known only
//! then. A read takes effect at a moment when its value was there. Each answer is checked at once, at a cost
//! that does not grow with the run.

mod model;
mod reads;

use super::archive::{Archive, Indexes};
use super::{Property, Server, Verdicts};
use crate::base::fingerprint::{Fingerprint, fingerprint};
use crate::base::tree::Tree;
use crate::node::NodeId;
use crate::protocols::kv::session::{Caller, Command, Session};
use crate::protocols::kv::snapshot;
use crate::protocols::kv::store::{Reply, Service};
use crate::protocols::kv::text::Text;
use crate::protocols::kv::view::{ClerkView, Pending, ServerView};
use crate::protocols::raft::log::{Index, Log};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use model::Model;
use reads::Reads;
use rpds::Vector;

/// The checker for the servers and clients of one service. Start it at the beginning of a run. It is cheap to
/// clone at any time.
#[derive(Clone, Debug)]
pub struct Checker {
    model: Model,
    /// The state at each applied index, from the end of the archive.
    seen: Vector<Seen>,
    archive: Archive<Vector<Seen>>,
    reads: Reads,
    /// The locks that clients hold.
    locks: Tree<NodeId, Vec<Text>>,
    /// The last step in which a client got a wrong answer; 0 if there is none.
    pub(crate) wrong_answer_in: u64,
}

/// The state at one applied index.
#[derive(Clone, Copy, Debug)]
struct Seen {
    /// The fingerprint of the model's store.
    model: u64,
    /// The first replica that reached this index, and the fingerprint of its whole state.
    replica: Option<(NodeId, u64)>,
    /// The hash of a snapshot that was found to be equal to the state at this index.
    snapshot: Option<u64>,
}

impl Default for Checker {
    fn default() -> Self {
        Checker::new(Service::default())
    }
}

impl Checker {
    /// Creates a checker that has seen no step.
    pub fn new(service: Service) -> Checker {
        let model = Model::new(service);
        let mut seen = Vector::new();
        seen.push_back_mut(Seen { model: fingerprint(model.store()), replica: None, snapshot: None });
        Checker {
            model,
            seen,
            archive: Archive::new(),
            reads: Reads::new(),
            locks: Tree::new(),
            wrong_answer_in: 0,
        }
    }

    /// Brings the model up to `applied`, and checks a server's new state and new snapshot against it and
    /// against the other replicas. `before` and `after` are the server's views, none while it is down.
    /// `applied` is the longest log that any server has applied, this step included:
    /// [`super::raft::Checker::applied_log`].
    pub(crate) fn observe_server(
        &mut self,
        server: NodeId,
        before: Option<&ServerView>,
        after: Option<&ServerView>,
        applied: &Log<Command>,
        verdicts: &mut Verdicts,
    ) {
        self.apply_to_model(applied);
        let Some(after) = after else {
            return;
        };
        // True if the step left the replica's state as it was, so that it needs no new check.
        let same = |before: &ServerView| {
            before.last_applied == after.last_applied
                && before.store == after.store
                && before.sessions == after.sessions
        };
        if !before.is_some_and(same) {
            self.check_state(server, after, applied, verdicts);
        }
        self.check_snapshot(server, before, after, verdicts);
    }

    /// Checks that a replica's state equals that of other replicas at the same index, and that its store
    /// equals the model's there.
    fn check_state(
        &mut self,
        server: NodeId,
        after: &ServerView,
        applied: &Log<Command>,
        verdicts: &mut Verdicts,
    ) {
        let index = after.last_applied;
        let Some(seen) = self.seen(index).copied() else {
            return; // No log is applied up to this index, so there is nothing to compare with.
        };
        self.compare_replicas(server, after, seen, verdicts);
        // A replica that has applied other commands violates State Machine Safety, which another checker
        // reports. Its store is not checked here.
        // A user's own Raft program has a separate log of the entries that it has `delivered` to the service.
        let own_log = after.raft.delivered.as_ref().unwrap_or(&after.raft.log);
        let same_commands = own_log.chain_at(index) == applied.chain_at(index);
        if same_commands && fingerprint(&after.store) != seen.model {
            verdicts.broken(Property::ExactlyOnce, &[server], || self.describe_wrong_store(server, index));
        }
    }

    /// Checks the locks of a client (a `Clerk` in the code) and any answer that it got in this step. Records
    /// a read that it began, and a retry under a new number. `before` and `after` are its views, none while
    /// it is down.
    pub(crate) fn observe_clerk(
        &mut self,
        clerk: NodeId,
        before: Option<&ClerkView>,
        after: Option<&ClerkView>,
        verdicts: &mut Verdicts,
    ) {
        self.check_locks(clerk, after, verdicts);
        let Some(after) = after else {
            return self.reads.forget(clerk);
        };
        let (before, after) = match before.map(|before| ClerkView::of_changed_session(before, after)) {
            Some((before, after)) => (Some(before), after),
            None => (None, after),
        };
        // If the rule `retry-keeps-number` is off, a retry has a new number. For the model it is still the
        // same command.
        if let Some(pending) = &after.pending
            && pending.sent_as != pending.number
        {
            self.model.renames(after.session, pending.number, pending.sent_as);
        }
        // Identifies the operation that the client waits for, by session and number.
        let pending_id =
            |view: &ClerkView| view.pending.as_ref().map(|pending| (view.session, pending.number));
        let began = pending_id(after).is_some() && before.and_then(pending_id) != pending_id(after);
        if let Some(before) = before
            && let Some(pending) = before.pending.as_ref()
            // The client no longer waits for that operation, so it may have got the answer.
            && pending_id(before) != pending_id(after)
        {
            self.check_answer(clerk, before, pending, after, verdicts);
            if pending.op.is_read() {
                self.reads.returned((clerk, before.session.stream), pending.op.key());
            }
        }
        if began
            && let Some(pending) = &after.pending
            && pending.op.is_read()
        {
            self.reads.called((clerk, after.session.stream), pending.op.key(), self.model.store());
        }
    }

    /// Returns a hash of all that later checks depend on, besides the commands that servers have applied. Two
    /// checkers with the same hash and the same commands will check alike.
    pub fn memory(&self) -> u64 {
        let mut memory = Fingerprint::default();
        self.seen
            .iter()
            .for_each(|seen| memory.absorb(&(seen.replica.map(|(_, state)| state), seen.snapshot)));
        self.model.renamed().for_each(|renamed| memory.absorb(&renamed));
        self.reads.all().for_each(|read| memory.absorb(&read));
        self.locks.iter().for_each(|lock| memory.absorb(&lock));
        memory.value()
    }

    /// Moves the states before the index `end` to the archive.
    pub(crate) fn archive(&mut self, end: Index) {
        let mut remaining = Vector::new();
        for seen in (end..).map_while(|index| self.seen(index)) {
            remaining.push_back_mut(*seen);
        }
        let part = core::mem::replace(&mut self.seen, remaining);
        self.archive.push(part, end);
    }

    /// Forgets the archived parts without a `needed` index.
    pub(crate) fn forget(&mut self, needed: &[Indexes]) {
        self.archive.retain(needed);
    }

    /// Forgets the values that a client's last read could return, unless the client still waits for it.
    pub(crate) fn forget_finished_read(&mut self, clerk: NodeId, view: &ClerkView) {
        if !view.pending.as_ref().is_some_and(|pending| pending.op.is_read()) {
            self.reads.forget_finished(clerk);
        }
    }

    /// Returns the highest forgotten index that was asked about. If there is one, the verdicts are invalid.
    pub(crate) fn missed(&self) -> Option<Index> {
        self.archive.missed()
    }

    /// Returns the state at an index; none if it is not applied, or is forgotten, which the archive records.
    fn seen(&self, index: Index) -> Option<&Seen> {
        let (first, part) = match self.archive.end() {
            end if end <= index => (end, &self.seen),
            _ => self.archive.get(index).map(|(indexes, part)| (indexes.start, part))?,
        };
        part.get(usize::try_from(index - first).ok()?)
    }

    fn seen_mut(&mut self, index: Index) -> Option<&mut Seen> {
        let (first, part) = match self.archive.end() {
            end if end <= index => (end, &mut self.seen),
            _ => self.archive.get_mut(index).map(|(indexes, part)| (indexes.start, part))?,
        };
        part.get_mut(usize::try_from(index - first).ok()?)
    }

    /// Records the locks that a client holds, and checks that no other client holds one of them.
    /// A client that is down (`after` is none) holds no locks, although others still find them taken.
    fn check_locks(&mut self, clerk: NodeId, after: Option<&ClerkView>, verdicts: &mut Verdicts) {
        let locks = after.map_or(&[][..], |view| &view.locks[..]);
        if locks.is_empty() && self.locks.get(&clerk).is_none() {
            return;
        }
        let held: Vec<Text> =
            locks.iter().filter(|lock| lock.is_held()).map(|lock| lock.key.clone()).collect();
        for (&other, taken) in self.locks.iter().filter(|(other, _)| **other != clerk) {
            if let Some(lock) = held.iter().find(|lock| taken.contains(lock)) {
                verdicts.broken(Property::OneLockHolder, &[clerk, other], || {
                    format!("a client took the lock {:?} while another one held it.", shorten(lock.as_str()))
                });
            }
        }
        if held.is_empty() {
            self.locks.remove(&clerk);
        } else {
            self.locks.insert(clerk, held);
        }
    }

    /// Executes the newly applied commands on the model. Records the model's state at each index in `seen`,
    /// and new values for pending reads.
    pub(crate) fn apply_to_model(&mut self, applied: &Log<Command>) {
        while let Some(link) = applied.link(self.model.applied() + 1) {
            match link.entry.command() {
                Some(command) => {
                    self.model.apply(command);
                    self.reads.applied(&command.op, self.model.store());
                }
                // An entry without a command, such as a change of members, only advances the model's index.
                None => self.model.pass(),
            }
            let model = fingerprint(self.model.store());
            self.seen.push_back_mut(Seen { model, replica: None, snapshot: None });
        }
    }

    /// Checks a new snapshot: it must contain what the model held at exactly its index, and the sessions that
    /// replicas held there.
    fn check_snapshot(
        &mut self,
        server: NodeId,
        before: Option<&ServerView>,
        after: &ServerView,
        verdicts: &mut Verdicts,
    ) {
        let Some(new) = &after.raft.snapshot else { return };
        let old = before.and_then(|before| before.raft.snapshot.as_ref());
        if old.is_some_and(|old| Rc::ptr_eq(old, new)) {
            return;
        }
        let Some(seen) = self.seen_mut(new.index) else {
            return; // No log is applied up to this index, so there is nothing to compare with.
        };
        let hash = new.data.hash().0;
        if seen.snapshot == Some(hash) {
            return;
        }
        let is_state = snapshot::decode(&new.data).is_some_and(|state| {
            let whole = fingerprint(&(&state.store, &state.sessions));
            fingerprint(&state.store) == seen.model
                && seen.replica.is_none_or(|(_, replica)| replica == whole)
        });
        if is_state {
            seen.snapshot = Some(hash);
        } else {
            verdicts.broken(Property::TrueSnapshots, &[server], || {
                format!(
                    "{} has a snapshot up to index {}, but it does not hold the state as it was there.",
                    Server(server),
                    new.index
                )
            });
        }
    }

    /// Compares a replica's state with that of the first replica that reached the same index. If this is the
    /// first one, its state is recorded.
    fn compare_replicas(&mut self, server: NodeId, after: &ServerView, seen: Seen, verdicts: &mut Verdicts) {
        let index = after.last_applied;
        let state = fingerprint(&(&after.store, &after.sessions));
        match seen.replica {
            None => {
                if let Some(entry) = self.seen_mut(index) {
                    entry.replica = Some((server, state));
                }
            }
            Some((_, first)) if first == state => {}
            Some((other, _)) if other == server => {
                verdicts.broken(Property::SameState, &[server], || {
                    format!(
                        "{} has a different state at index {index} than it had there before.",
                        Server(server)
                    )
                });
            }
            Some((other, _)) => verdicts.broken(Property::SameState, &[server, other], || {
                format!(
                    "{} and {} have both applied the log up to index {index}, but not with the same result.",
                    Server(server),
                    Server(other)
                )
            }),
        }
    }

    /// Checks the answer that a client got to `pending` in this step. A write's answer must agree with the
    /// model's, and a read must return a value that the key had during the read. Does nothing if the client's
    /// history has no new answer.
    fn check_answer(
        &mut self,
        clerk: NodeId,
        before: &ClerkView,
        pending: &Pending,
        after: &ClerkView,
        verdicts: &mut Verdicts,
    ) {
        if after.history.count() <= before.history.count() {
            return;
        }
        let Some(returned) = after.history.last() else { return };
        // `Maybe` says that a put was sent again and refused, so an earlier copy may have been done.
        // `attempt` counts the requests sent.
        if returned.reply == Reply::Maybe && pending.attempt <= 1 {
            verdicts.broken(Property::ExactlyOnce, &[clerk], || {
                format!(
                    "the client says “maybe” of {}, but it sent that only once, so the answer was certain.",
                    pending.op.describe(shorten)
                )
            });
        } else if !pending.op.is_read() {
            self.check_write(clerk, before.session, pending, &returned.reply, verdicts);
        } else if !self.may_read((clerk, before.session.stream), pending.op.key(), &returned.reply) {
            self.wrong_answer_in = verdicts.now().step;
            // After a repeated write the servers may well hold the value that was read, so it would be wrong
            // to say that the key never had it.
            let follows_repeat =
                self.model.last_repeat().is_some() && verdicts.of(Property::ExactlyOnce).is_some();
            verdicts.broken(Property::FreshReads, &[clerk], || {
                let but = match follows_repeat {
                    true => "a store that executes each write once has",
                    false => {
                        "the key never had that value between the call and the answer; at the end it was"
                    }
                };
                format!(
                    "{} returned {}, but {but} {}.",
                    pending.op.describe(shorten),
                    describe_reply(&returned.reply),
                    quoted(self.model.store().get(pending.op.key()))
                )
            });
        }
    }

    /// Checks the `reply` that a client got to the write `pending`: the model must have executed that write,
    /// with a matching reply.
    fn check_write(
        &mut self,
        clerk: NodeId,
        session: Session,
        pending: &Pending,
        reply: &Reply,
        verdicts: &mut Verdicts,
    ) {
        // The model keeps only each session's last command. If a later one has replaced this write, its reply
        // cannot be compared.
        let executed = self.model.last(session, pending.number);
        if let Some(executed) = executed.filter(|executed| executed.op == pending.op) {
            if !is_allowed_reply(&executed.reply, reply) {
                self.wrong_answer_in = verdicts.now().step;
                verdicts.broken(Property::ExactlyOnce, &[clerk], || {
                    format!(
                        "the client was told that {} returned “{}”, but its real result was “{}”.",
                        pending.op.describe(shorten),
                        describe_reply(reply),
                        describe_reply(&executed.reply)
                    )
                });
            }
        } else if executed.is_some() || !self.model.has_executed(session, pending.number) {
            // Either the model has executed another operation under this number, or none yet.
            self.wrong_answer_in = verdicts.now().step;
            verdicts.broken(Property::ExactlyOnce, &[clerk], || {
                format!(
                    "the client was told that {} is done, but no server had executed it.",
                    pending.op.describe(shorten)
                )
            });
        }
    }

    /// Returns true if the key had the value in `reply` at some moment since the client's last read began.
    /// `TooLong` always passes, because it is about the key and not about its value.
    fn may_read(&self, reader: Caller, key: &Text, reply: &Reply) -> bool {
        match reply {
            // In a service without versions, every key has version 0.
            Reply::Value(value) => self.reads.is_fresh(reader, key, value.as_ref().map(|value| (value, 0))),
            Reply::Versioned(value, version) => self.reads.is_fresh(reader, key, Some((value, *version))),
            Reply::TooLong => true,
            Reply::Done | Reply::NotEqual | Reply::Maybe => false,
        }
    }

    /// Builds the message that a replica's store is wrong at `index`. It names a retry as the probable cause
    /// if there was one.
    fn describe_wrong_store(&self, server: NodeId, index: Index) -> String {
        let cause = match self.model.last_repeat() {
            Some(repeat) if repeat <= index => {
                format!("; the command at index {repeat} was a retry of one that had been executed")
            }
            _ => String::new(),
        };
        format!(
            "up to index {index} the store of {} differs from the result of executing each command once{cause}.",
            Server(server)
        )
    }
}

/// Returns true if the reply `received`, which a client got, is allowed for a write whose execution gave the
/// reply `executed`.
fn is_allowed_reply(executed: &Reply, received: &Reply) -> bool {
    // “Maybe” promises nothing. A put is refused with `Value(None)` if the key is missing, and with
    // `NotEqual` if it has another version. A put that is in the log twice can get both refusals, so they
    // count as the same.
    let refused = |reply: &Reply| matches!(reply, Reply::NotEqual | Reply::Value(None));
    *received == Reply::Maybe || executed == received || refused(executed) && refused(received)
}

/// Describes an answer, with its value in quotation marks.
fn describe_reply(reply: &Reply) -> String {
    match reply {
        Reply::TooLong => "too long".into(),
        Reply::Versioned(value, version) => format!("{} of version {version}", quoted(Some(value))),
        Reply::Value(value) => quoted(value.as_ref()),
        _ => reply.describe(shorten),
    }
}

/// Returns a value in quotation marks, or `nothing` without them if there is none.
fn quoted(value: Option<&Text>) -> String {
    value.map_or("nothing".into(), |value| format!("{:?}", shorten(value.as_str())))
}

/// Returns the first 60 characters of a text, with an ellipsis if the text is longer.
fn shorten(text: &str) -> String {
    match text.char_indices().nth(60) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into(),
    }
}

#[cfg(test)]
mod tests;

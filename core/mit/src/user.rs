//! A user of the key/value service. It runs in parallel with a test and does its work through one client,
//! with pauses in between.

use super::appender::Appender;
use super::harness::TestResult;
use super::locker::Locker;
use super::service::ServiceTester;
use super::versioned_writer::VersionedWriter;
use alloc::format;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::Act;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::Text;

#[derive(Clone, Debug)]
pub(super) struct User {
    /// The user's number, from 0. Every text that it writes contains this number.
    pub(super) me: u32,
    /// The client node through which it uses the service.
    pub(super) clerk: NodeId,
    behaviour: Behaviour,
    /// When it does its next work; `None` while it waits for its client.
    pub(super) due: Option<Time>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Work {
    /// Appends to its own key or reads it, and checks the value that it reads.
    OwnKey,
    /// Appends to one of this number of keys, replaces its value or reads it.
    AnyKey(u32),
    /// Like `AnyKey` with the one key `k`, and with texts that name their client for a reader: `[C2#17]`.
    OneKey,
    /// Appends this number of times to a single key.
    Append(u32),
    /// Puts one of this number of keys at its version, and reads it.
    Put(u32),
    /// Takes a lock that all users share, does something that only its holder may do, and gives it back.
    Lock,
}

#[derive(Clone, Debug)]
enum Behaviour {
    Appends(Appender),
    Puts(VersionedWriter),
    Locks(Locker),
}

pub(super) enum NextStep {
    /// It asks its client for something.
    Ask(Act),
    /// It pauses.
    Pause(Span),
    /// It waits until an operation of its client returns.
    Wait,
    /// It has finished.
    End,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct WriteCounts {
    /// How many writes took effect for certain.
    pub(super) done: u32,
    /// How many may have.
    pub(super) maybe: u32,
}

impl WriteCounts {
    /// Adds another user's counts of writes that were done, and of writes that may have been done.
    pub(super) fn add(&mut self, other: &WriteCounts) {
        self.done += other.done;
        self.maybe += other.maybe;
    }
}

impl User {
    /// Creates the user with the number `me`, which does `work` through the client node `clerk`, beginning at
    /// `now`.
    pub(super) fn new(me: u32, clerk: NodeId, work: Work, now: Time) -> User {
        let behaviour = match work {
            Work::OwnKey | Work::AnyKey(_) | Work::OneKey | Work::Append(_) => {
                Behaviour::Appends(Appender::new(me, work))
            }
            Work::Put(keys) => Behaviour::Puts(VersionedWriter::new(me, keys)),
            Work::Lock => Behaviour::Locks(Locker::new(me)),
        };
        User { me, clerk, behaviour, due: Some(now) }
    }

    /// Lets the user take its next step: a request to its client, or a pause. Returns false if the user has
    /// finished.
    pub(super) fn poll(&mut self, tester: &mut ServiceTester) -> TestResult<bool> {
        self.due = None;
        let next = match &mut self.behaviour {
            Behaviour::Appends(appender) => appender.next(tester, self.clerk)?,
            Behaviour::Puts(writer) => writer.next(tester, self.clerk)?,
            Behaviour::Locks(locker) => locker.next(tester, self.clerk)?,
        };
        match next {
            NextStep::Ask(act) => tester.act(act)?,
            NextStep::Pause(span) => self.due = Some(tester.now() + span),
            NextStep::Wait => {}
            NextStep::End => return Ok(false),
        }
        Ok(true)
    }

    /// Returns how many of this user's writes were done, and how many may have been done.
    pub(super) fn written(&self) -> WriteCounts {
        match &self.behaviour {
            Behaviour::Appends(appender) => WriteCounts { done: appender.written, maybe: 0 },
            Behaviour::Puts(writer) => writer.written,
            Behaviour::Locks(locker) => WriteCounts { done: locker.held, maybe: 0 },
        }
    }
}

/// Returns how long a user pauses: 1 to 5 ms for each user of the test. MIT's clients do not pause, because
/// the speed of the service limits them. Here the simulated service would not limit them.
pub(super) fn think_time(tester: &mut ServiceTester) -> Span {
    // A user's own service takes about a hundred times as much real time for an operation as ours.
    let users = tester.users() * if tester.has_own_service() { 5 } else { 1 };
    tester.next_rng().within((Span::millis(users), Span::millis(5 * users)))
}

/// Returns the key with this number, named as in MIT's tests.
pub(super) fn key(number: u32) -> Text {
    format!("{number}").into()
}

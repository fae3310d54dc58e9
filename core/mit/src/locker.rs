//! A user of locks: it takes two of them, and then again and again one that all users share. While it holds
//! that one, it changes a key that must be empty while the lock is free.

use super::harness::TestResult;
use super::service::ServiceTester;
use super::user::NextStep;
use alloc::format;
use splitbrain::base::time::Span;
use splitbrain::cluster::Act;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Op, Reply};

/// The locks, and the key that only the first one's holder may change.
const LOCKS: [&str; 2] = ["l1", "l2"];
const GUARDED: &str = "l0";

/// How long a user holds the lock, besides its operations.
const HOLD_TIME: Span = Span::millis(10);

#[derive(Clone, Debug)]
pub(super) struct Locker {
    me: u32,
    /// The step that it has begun last.
    step: Step,
    /// The version of the guarded key.
    version: u64,
    /// How often it has held the lock.
    pub(super) held: u32,
}

/// The steps of a user, in order. After `EmptyGuarded` it releases the first lock and returns to `Idle`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Start,
    LockFirst,
    LockSecond,
    UnlockFirst,
    UnlockSecond,
    /// Between two rounds. Before the first round, the user tries to create the guarded key here.
    Idle,
    LockForRound,
    ReadGuarded,
    WriteGuarded,
    Hold,
    EmptyGuarded,
}

impl Locker {
    pub(super) fn new(me: u32) -> Locker {
        Locker { me, step: Step::Start, version: 0, held: 0 }
    }

    /// Returns what the user does next: waits if a lock is not taken or given back yet, or else takes the
    /// next step of its program.
    pub(super) fn next(&mut self, tester: &ServiceTester, client: NodeId) -> TestResult<NextStep> {
        if self.waits_for_lock(tester, client) {
            return Ok(NextStep::Wait);
        }
        let lock = |key: &str| NextStep::Ask(Act::Lock { client, key: key.into() });
        let unlock = |key: &str| NextStep::Ask(Act::Unlock { client, key: key.into() });
        let put = |value: &str, version| {
            NextStep::Ask(Act::ask(client, Op::PutAt { key: GUARDED.into(), value: value.into(), version }))
        };
        // `self.step` has just finished. Each arm gives the following step, and the action that begins it.
        let (step, next) = match self.step {
            Step::Start => (Step::LockFirst, lock(LOCKS[0])),
            Step::LockFirst => (Step::LockSecond, lock(LOCKS[1])),
            Step::LockSecond => (Step::UnlockFirst, unlock(LOCKS[0])),
            Step::UnlockFirst => (Step::UnlockSecond, unlock(LOCKS[1])),
            // A put at version 0 creates the guarded key. It is refused if another user has created the key
            // first.
            Step::UnlockSecond => (Step::Idle, put("", 0)),
            // Unlike in MIT's tests, every user must have had the lock.
            Step::Idle if tester.clients_stop && self.held > 0 => return Ok(NextStep::End),
            Step::Idle => (Step::LockForRound, lock(LOCKS[0])),
            Step::LockForRound => {
                (Step::ReadGuarded, NextStep::Ask(Act::Get { client, key: GUARDED.into() }))
            }
            Step::ReadGuarded => {
                self.version = self.version_of_empty_key(tester, client)?;
                (Step::WriteGuarded, put(&format!("{}", self.me), self.version))
            }
            Step::WriteGuarded => {
                self.check_put(tester, client)?;
                (Step::Hold, NextStep::Pause(HOLD_TIME))
            }
            Step::Hold => (Step::EmptyGuarded, put("", self.version + 1)),
            Step::EmptyGuarded => {
                self.check_put(tester, client)?;
                self.held += 1;
                (Step::Idle, unlock(LOCKS[0]))
            }
        };
        self.step = step;
        Ok(next)
    }

    /// Returns true while the client is still taking or releasing a lock, which may need several operations.
    fn waits_for_lock(&self, tester: &ServiceTester, client: NodeId) -> bool {
        // `has_lock` is `Some(false)` while the client takes or releases the lock, and none once it neither
        // has nor wants it.
        let is_held = |key: &str| tester.has_lock(client, key) == Some(true);
        let is_released = |key: &str| tester.has_lock(client, key).is_none();
        match self.step {
            Step::LockFirst | Step::LockForRound => !is_held(LOCKS[0]),
            Step::LockSecond => !is_held(LOCKS[1]),
            Step::UnlockFirst => !is_released(LOCKS[0]),
            Step::UnlockSecond => !is_released(LOCKS[1]),
            Step::Idle => self.held > 0 && !is_released(LOCKS[0]),
            _ => false,
        }
    }

    /// Returns the version of the guarded key that the client has just read. Fails the test unless the key is
    /// empty.
    fn version_of_empty_key(&self, tester: &ServiceTester, client: NodeId) -> TestResult<u64> {
        match tester.answer(client) {
            Some(Reply::Versioned(value, version)) if value.is_empty() => Ok(*version),
            other => {
                tester.fail(|| format!("client {} has the lock, and so has another: {other:?}", self.me))
            }
        }
    }

    /// Checks that no other client wrote the guarded key while this one held the lock.
    fn check_put(&self, tester: &ServiceTester, client: NodeId) -> TestResult<()> {
        let reply = tester.answer(client);
        // `Maybe` is allowed: the client has resent the put, and its first copy may have been done.
        tester.expect(matches!(reply, Some(Reply::Done | Reply::Maybe)), || {
            format!("client {} has the lock, but its put was refused: {reply:?}", self.me)
        })
    }
}

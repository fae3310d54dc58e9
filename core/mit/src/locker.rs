//! A user of locks: it takes two of them, and then again and again one that all users share. While it holds that one, it
//! changes a key that must be empty while the lock is free.
//!
//! A *user* is a loop that runs in parallel with the test and calls operations through one client of the service.

use super::service::ServiceTester;
use super::stage::Try;
use super::user::Next;
use alloc::format;
use splitbrain::base::time::Span;
use splitbrain::cluster::Act;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Op, Reply};

/// The locks, and the key that only the first one's holder may change.
const LOCKS: [&str; 2] = ["l1", "l2"];
const GUARDED: &str = "l0";

/// How long a user holds the lock, besides its operations.
const HOLDS: Span = Span::millis(10);

/// A user of locks.
#[derive(Clone, Debug)]
pub(super) struct Locker {
    me: u32,
    /// The place in its program.
    place: usize,
    /// The version of the guarded key.
    version: u64,
    /// How often it has held the lock.
    pub(super) held: u32,
}

/// Where the part of the program begins that a user repeats.
const AGAIN: usize = 5;

impl Locker {
    /// Creates the user with the number `me`, at the first step of its program.
    pub(super) fn new(me: u32) -> Locker {
        Locker { me, place: 0, version: 0, held: 0 }
    }

    /// Returns what the user does next: waits if a lock is not taken or given back yet, or else takes the next step of its
    /// program.
    pub(super) fn next(&mut self, tester: &ServiceTester, client: NodeId) -> Try<Next> {
        let lock = |key: &str| Act::Lock { client, key: key.into() };
        let unlock = |key: &str| Act::Unlock { client, key: key.into() };
        let put = |value: &str, version| {
            Act::ask(client, Op::PutAt { key: GUARDED.into(), value: value.into(), version })
        };
        // What the client was asked for before may take more than one operation.
        let is_locked = |key: &str| tester.has_lock(client, key);
        let waits = match self.place {
            1 | 6 => is_locked(LOCKS[0]) != Some(true),
            2 => is_locked(LOCKS[1]) != Some(true),
            3 => is_locked(LOCKS[0]).is_some(),
            4 => is_locked(LOCKS[1]).is_some(),
            AGAIN => self.held > 0 && is_locked(LOCKS[0]).is_some(),
            _ => false,
        };
        if waits {
            return Ok(Next::Wait);
        }
        // Unlike in MIT's tests, every user must have had the lock.
        if self.place == AGAIN && tester.clients_stop && self.held > 0 {
            return Ok(Next::End);
        }
        self.place += 1;
        Ok(match self.place {
            1 => Next::Ask(lock(LOCKS[0])),
            2 => Next::Ask(lock(LOCKS[1])),
            3 => Next::Ask(unlock(LOCKS[0])),
            4 => Next::Ask(unlock(LOCKS[1])),
            5 => Next::Ask(put("", 0)),
            6 => Next::Ask(lock(LOCKS[0])),
            7 => Next::Ask(Act::Get { client, key: GUARDED.into() }),
            8 => {
                self.version = self.guarded(tester, client)?;
                Next::Ask(put(&format!("{}", self.me), self.version))
            }
            9 => {
                self.has_put(tester, client)?;
                Next::Pause(HOLDS)
            }
            10 => Next::Ask(put("", self.version + 1)),
            _ => {
                self.has_put(tester, client)?;
                self.held += 1;
                self.place = AGAIN;
                Next::Ask(unlock(LOCKS[0]))
            }
        })
    }

    /// Returns the version of the guarded key, which must be empty.
    fn guarded(&self, tester: &ServiceTester, client: NodeId) -> Try<u64> {
        match tester.answer(client) {
            Some(Reply::Versioned(value, version)) if value.is_empty() => Ok(*version),
            other => {
                tester.fail(|| format!("client {} has the lock, and so has another: {other:?}", self.me))
            }
        }
    }

    /// Checks that no other client wrote the guarded key while this one held the lock.
    fn has_put(&self, tester: &ServiceTester, client: NodeId) -> Try<()> {
        let reply = tester.answer(client);
        tester.expect(matches!(reply, Some(Reply::Done | Reply::Maybe)), || {
            format!("client {} has the lock, but its put was refused: {reply:?}", self.me)
        })
    }
}

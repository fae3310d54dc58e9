//! A client's locks. A [lock](crate::protocols::kv::lock) is a key whose value names the session that holds
//! it; the client takes and releases it with gets and puts, which go before its other operations.

use super::{Clerk, Timer};
use crate::base::time::Time;
use crate::node::Outbox;
use crate::protocols::kv::lock::{Lock, LockState};
use crate::protocols::kv::{Note, Op, Reply, Text};
use alloc::format;

impl Clerk {
    /// Records that the client wants this lock. The requests are sent later.
    pub(super) fn want_lock(&mut self, key: Text) {
        // A lock that the client has given back is gone from the list by now.
        if self.find_lock(&key).is_none() {
            self.locks.push(Lock::new(key));
        }
        self.forget_released_locks();
    }

    /// Records that the client no longer wants this lock. The request is sent later.
    pub(super) fn release_lock(&mut self, key: &Text, out: &mut impl Outbox<Self>) {
        match self.find_lock(key) {
            Some(lock) => lock.wanted = false,
            None => out.note(Note::NoSuchLock),
        }
        self.forget_released_locks();
    }

    /// Handles the lock timer: reads those locks again that other clients held, to see if they are free now.
    pub(super) fn handle_lock_timer(&mut self, at: Time, out: &mut impl Outbox<Self>) {
        // A lock about which the client knows `Nothing` is read by the next operation.
        for lock in self.locks.iter_mut().filter(|lock| lock.known == LockState::Taken) {
            lock.known = LockState::Nothing;
        }
        self.begin_work_now(at, out);
    }

    /// Returns this client's record of the lock named `key`, if it has one.
    fn find_lock(&mut self, key: &Text) -> Option<&mut Lock> {
        self.locks.iter_mut().find(|lock| lock.key == *key)
    }

    /// Returns the next get or put that is needed to take or release a lock, with that lock's index in
    /// `locks`; none if no lock needs one.
    pub(super) fn next_lock_operation(&self) -> Option<(usize, Op)> {
        for (index, lock) in self.locks.iter().enumerate() {
            if let Some(op) = lock.next_operation(&self.holder_name()) {
                return Some((index, op));
            }
        }
        None
    }

    /// Returns the name under which this client holds locks.
    fn holder_name(&self) -> Text {
        format!("{}", self.session).into()
    }

    /// Records what the reply to `op` says about the lock that `op` was sent for, and forgets locks that are
    /// released. If another client holds a wanted lock, sets a timer to try again.
    pub(super) fn update_lock(&mut self, op: &Op, reply: &Reply, out: &mut impl Outbox<Self>) {
        let me = self.holder_name();
        let Some(lock) = self.locks.iter_mut().find(|lock| lock.asked) else { return };
        lock.record_reply(op, reply, &me, self.config.rules);
        if lock.wanted && lock.known == LockState::Taken {
            out.set_timer(Timer::Lock, (self.config.pause, self.config.pause + self.config.pause));
        }
        self.forget_released_locks();
    }

    /// Lets the load use its one lock, named `lock`, if its next random draw says so: the client then wants
    /// that lock, or releases it if it holds it. This only changes `locks`; the requests are sent later.
    pub(super) fn toggle_load_lock(&mut self) {
        let Some(load) = self.load.as_mut().filter(|load| load.toggles_lock()) else { return };
        load.begun = load.begun.saturating_add(1);
        let key = Text::from("lock");
        match self.find_lock(&key) {
            None => self.locks.push(Lock::new(key)),
            Some(lock) if lock.is_held() => lock.wanted = false,
            // The client waits for the lock, or gives it back already.
            Some(_) => {}
        }
    }

    /// Forgets the locks that the client neither holds nor wants.
    fn forget_released_locks(&mut self) {
        self.locks.retain(|lock| !lock.can_be_forgotten());
    }
}

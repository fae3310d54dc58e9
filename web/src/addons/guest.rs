//! Holds the guest, a user's own Raft program, for the runs whose config names one. This crate cannot run a
//! guest. The extras module can: it includes this crate, and sets the guest here.

use splitbrain::protocols::kv::Guests;
use std::cell::RefCell;

thread_local! {
    static GUEST: RefCell<Option<Guests>> = const { RefCell::new(None) };
}

/// Sets the runner of the user's Raft program for the runs that are opened from now on; none removes it.
pub fn set_guest(guests: Option<Guests>) {
    GUEST.set(guests);
}

/// Returns the runner of the user's Raft program that was set last; none if no program is set.
pub(crate) fn current_guest() -> Option<Guests> {
    GUEST.with_borrow(Option::clone)
}

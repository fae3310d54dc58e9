//! Holds the guest, a user's own Raft program, for the runs whose config names one. This crate cannot run a guest. The extras module
//! can: it includes this crate, and sets the guest here.

use splitbrain::protocols::kv::Guests;
use std::cell::RefCell;

thread_local! {
    static SEATED: RefCell<Option<Guests>> = const { RefCell::new(None) };
}

/// Sets the guest for the runs that are opened from now on.
pub fn seat(guests: Option<Guests>) {
    SEATED.set(guests);
}

/// Returns the guest that was set last.
pub(crate) fn seated() -> Option<Guests> {
    SEATED.with_borrow(Option::clone)
}

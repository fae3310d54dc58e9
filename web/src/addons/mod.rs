//! What a run needs of two add-ons: a user's Raft in Go, and a user's protocol in JavaScript. The extras have
//! their tests and searches.

pub mod guest;
#[cfg(feature = "page")]
pub mod guest_state;
pub mod protocol;
pub mod workshop;

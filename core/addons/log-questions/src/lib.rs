//! Answers three questions about a drawing of Raft logs: who can win, which entries are safe, and whether the
//! state can arise.
//!
//! The reasoning is about terms, voters and prefixes of logs, and knows no messages. Each "can" becomes a
//! story, which the engine runs before it is handed out. Each "cannot" is an argument.

mod drawing;
mod parse;
mod of_run;
mod invariants;
mod election;
mod safety;
mod reachability;
mod search;
mod story;
mod exercise;

pub use drawing::Drawing;
pub use election::{Candidacy, PredictedVote};
pub use invariants::Contradiction;
pub use reachability::Reachability;
pub use safety::{EntryVerdict, Safety};

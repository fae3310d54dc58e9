//! Answers three questions about a drawing of Raft logs: who can win, which entries are safe, and whether the state can arise.
//!
//! The reasoning is about terms, voters and prefixes of logs, and knows no messages. Each "can" becomes a story, which the engine runs before it
//! is handed out. Each "cannot" is an argument.

mod drawing;
mod parse;
mod moment;
mod invariants;
mod election;
mod safety;
mod history;
mod search;
mod story;
mod practice;

pub use drawing::Drawing;
pub use election::{Candidacy, PredictedVote};
pub use history::Reachability;
pub use invariants::Contradiction;
pub use safety::{EntryVerdict, Safety};

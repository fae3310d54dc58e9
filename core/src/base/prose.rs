//! Formatting that sentences in several modules and crates share.

use alloc::format;
use alloc::string::String;

/// Joins words as in a sentence: `S1, S2 and S3`.
pub fn join_with_and(words: &[String]) -> String {
    match words {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        words => words.concat(),
    }
}

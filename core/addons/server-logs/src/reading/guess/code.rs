//! Finds the names of threads, classes and source files in a sentence. `[n1-LeaderElection3]` says who logs,
//! and not what happened.

use crate::model::report::Piece;

const LEVELS: [&str; 6] = ["TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR"];
const THREAD_WORDS: [&str; 4] = ["thread", "executor", "worker", "pool"];
const SOURCE_ENDS: [&str; 7] = [".go:", ".rs:", ".cc:", ".cpp:", ".cxx:", ".java:", ".py:"];

/// A sentence without such names.
pub(super) struct Prose {
    /// The text, with blanks for the names and the slots.
    pub(super) text: String,
    /// For each piece, true if it begins in the name of a thread.
    pub(super) in_thread: Vec<bool>,
    pub(super) has_code: bool,
}

pub(super) fn prose(pieces: &[Piece]) -> Prose {
    let whole: String = pieces.iter().map(|piece| piece.text.as_str()).collect();
    let runs: Vec<&str> = whole.split_inclusive([' ', '\t']).collect();
    let has_level = runs.iter().any(|run| LEVELS.contains(&run.trim_matches([' ', '\t', '[', ']'])));
    // For each byte: whether it is in a thread's name, and whether it is in any name of code.
    let mut marks = Vec::new();
    for run in runs {
        let is_thread = is_thread(run.trim(), has_level);
        marks.resize(marks.len() + run.len(), (is_thread, is_thread || is_qualified(run)));
    }
    let has_code = marks.iter().any(|(_, is_code)| *is_code);
    let (mut prose, mut at) = (Prose { text: String::new(), in_thread: Vec::new(), has_code }, 0);
    for piece in pieces {
        prose.in_thread.push(marks[at].0);
        let kept =
            |(index, letter): (usize, char)| if piece.slot || marks[at + index].1 { ' ' } else { letter };
        prose.text.extend(piece.text.char_indices().map(kept));
        at += piece.text.len();
    }
    prose
}

fn is_thread(run: &str, has_level: bool) -> bool {
    let is_erlang_process = run.starts_with("<0.") && run.ends_with('>');
    let inside =
        run.strip_prefix(['[', '(']).and_then(|run| run.trim_end_matches(':').strip_suffix([']', ')']));
    is_erlang_process
        || inside.filter(|name| !name.contains(['>', '=', '['])).is_some_and(|name| {
            (has_level && name.contains(['-', '@', '#']))
                || THREAD_WORDS.iter().any(|word| name.to_ascii_lowercase().contains(word))
        })
}

/// Returns true for `impl.LeaderElection`, `raft.server.timeout`, `n1@group-FollowerState` and
/// `leader_election.cc:215`.
fn is_qualified(run: &str) -> bool {
    let dots = || run.as_bytes().windows(3).filter(|three| three[0].is_ascii_lowercase() && three[1] == b'.');
    let is_path = dots().filter(|three| three[2].is_ascii_alphabetic()).count() > 1
        || dots().any(|three| three[2].is_ascii_uppercase());
    !run.contains('=') && (is_path || run.contains('@') || SOURCE_ENDS.iter().any(|end| run.contains(end)))
}

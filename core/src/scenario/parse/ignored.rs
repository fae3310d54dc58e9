//! Finds the words and lines that the parser accepts and then ignores.

use super::blanks::plain_line;
use super::statement::faults;
use super::tokens::split;
use super::{head, homework, program};
use crate::scenario::{Scenario, Warning};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The lines of the head that add to earlier ones with the same first word. All others replace them.
const REPEATABLE: [&str; 6] = ["without", "judge", "log", "change", "round-trip", "place"];

/// The lines after the head of which only the last one in a run counts.
const ONCE_IN_A_RUN: [&str; 3] = ["take", "allow", "within"];

/// Returns a warning for each line that has unused words, or that a later line replaces.
pub(in crate::scenario) fn ignored_text(text: &str) -> Vec<Warning> {
    let mut standalone = alloc::vec!["answered", "solution"];
    standalone.extend(faults().filter(|(_, fault)| fault.node().is_none()).map(|(word, _)| word));
    let of_head = head::words();

    let mut warnings = Vec::new();
    let mut replaceable: Vec<(u32, String)> = Vec::new();
    for (number, line) in plain_lines(text) {
        let (word, rest) = split(line.strip_prefix("try ").unwrap_or(&line));
        if standalone.contains(&word) && !rest.is_empty() && line != homework::WITHHELD {
            let text =
                format!("`{rest}` is ignored: `{word}` stands alone on its line, and takes effect at once");
            warnings.push(Warning { line: number, text });
        }
        if word == "again" {
            replaceable.clear();
        }

        let is_setting = of_head.iter().any(|known| known == word) && !head::is_statement(word, rest);
        if is_setting && !REPEATABLE.contains(&word) || ONCE_IN_A_RUN.contains(&word) {
            for (earlier, _) in replaceable.extract_if(.., |(_, earlier)| replaces(&line, earlier)) {
                let text = format!("this line is ignored, because `{word}` on line {number} replaces it");
                warnings.push(Warning { line: earlier, text });
            }
            replaceable.push((number, line));
        }
    }
    warnings
}

/// Returns the number and the other words of each line that has this first word.
pub(in crate::scenario) fn lines_beginning_with(word: &str, text: &str) -> Vec<(u32, String)> {
    let lines = program::lines(text).unwrap_or_default();
    let found = lines.iter().filter(|line| split(line.text).0 == word);
    found.map(|line| (line.number, split(line.text).1.into())).collect()
}

/// Returns no lines if a block has no end, which the parser reports.
fn plain_lines(text: &str) -> Vec<(u32, String)> {
    let lines = program::lines(text).unwrap_or_default();
    lines.iter().map(|line| (line.number, plain_line(line.text, false))).collect()
}

fn replaces(later: &str, earlier: &str) -> bool {
    let config_after = |lines: [&str; 2]| {
        let mut scenario = Scenario::default();
        for (word, rest) in lines.map(split) {
            drop(head::apply_setting(word, rest, &mut scenario));
        }
        scenario.config
    };
    let word = split(later).0;
    // A preset overwrites several settings: those for which the order of the two lines matters.
    word == split(earlier).0
        || word == "preset" && config_after([earlier, later]) != config_after([later, earlier])
}

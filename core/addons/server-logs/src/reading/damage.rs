//! Keeps count of a file's lines that are cut off, and of whether they could change an answer.

use super::line::Line;
use super::slots::relevance;
use crate::model::fact::Fact;
use crate::model::prose::count;

/// A message is not about Raft if this many of its bytes contain no word of Raft.
const MIN_CONCLUSIVE_BYTES: usize = 100;

#[derive(Default)]
pub(crate) struct Damage {
    lines: usize,
    first: Option<u32>,
    is_by_pager: bool,
    /// True if a lost end may have told of a term, a vote or a leader.
    pub(crate) hides_facts: bool,
}

impl Damage {
    /// Counts a cut line, with what could still be read of it. A cut in a file's last line only makes the log
    /// end earlier.
    pub(crate) fn add(&mut self, number: u32, raw: &str, line: &Line, fact: Option<Fact>, is_last: bool) {
        self.lines += 1;
        self.first = Some(self.first.map_or(number, |first| first.min(number)));
        self.is_by_pager |= raw.trim_end().ends_with('>');
        let has_whole_message = line.intact == Some(line.text.len()) && !line.text.is_empty();
        let is_loss = match fact {
            Some(fact) => fact.term.is_none() && !fact.kind.is_diagnostic(),
            None => {
                relevance(&line.text) > 0 || (line.text.len() < MIN_CONCLUSIVE_BYTES && !has_whole_message)
            }
        };
        self.hides_facts |= is_loss && (fact.is_some() || !is_last);
    }

    pub(crate) fn remark(&self, file: &str) -> Option<String> {
        let (lines, first) = (count(self.lines, "line"), self.first?);
        let (what, advice) = if self.is_by_pager {
            (
                format!("A pager cut {lines} of {file} and marked the cut with `>`"),
                "as with `journalctl --no-pager`",
            )
        } else {
            (format!("{file} has {lines} with a part cut off"), "straight into a file")
        };
        Some(format!(
            "{what}, first line {first}. A number or name at a cut is not used. Save the whole lines, {advice}."
        ))
    }
}

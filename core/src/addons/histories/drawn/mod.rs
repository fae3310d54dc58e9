//! Histories as lectures and exams draw them: each operation is a bar, and the columns are time.
//!
//! ```text
//! C1: |--Wx1--|  |--Wx2--|
//! C2:      |-----Rx?-----|
//! ```
//!
//! In reading order: `line` finds the bars of one line, `parse` makes a [`Drawing`] of all lines, and `remarks`
//! decides which other text may be left out. `words`, `label` and `written` read what a bar says, and
//! `question` makes operations of the bars. `outcomes` and `conflict` get the [`Answers`] by asking the checker
//! of linearizability about variants of that history.

mod line;
mod parse;
mod remarks;
mod words;
mod label;
mod written;
mod question;
mod candidates;
mod outcomes;
mod conflict;
mod answers;
mod format;
mod exercise;

pub use answers::Answers;
pub use conflict::Conflict;
pub use outcomes::Outcome;
pub use parse::is_drawing;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// With these limits, the answers can be computed at every keystroke.
const MAX_BARS: usize = 30;
const MAX_COLUMNS: u32 = 1000;

/// A drawn history.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "DrawnHistory"))]
pub struct Drawing {
    /// The name of each row.
    pub clients: Vec<String>,
    /// The operations. [`Drawing::parse`] sorts them by their starts.
    #[cfg_attr(feature = "typescript", tsify(type = "DrawnBar[]"))]
    pub bars: Vec<Bar>,
    /// What every key holds at first, if the text says so.
    pub initial: Option<String>,
    /// The pieces of the text that are no part of the history, each with its line.
    #[serde(skip)]
    left_out: Vec<(u32, String)>,
    /// The first empty line, rule or comment between two rows.
    #[serde(skip)]
    gap: Option<u32>,
}

/// An operation of a drawing.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "DrawnBar"))]
pub struct Bar {
    /// An index into [`Drawing::clients`].
    pub client: u32,
    /// The operation as it is written, such as `Wx1` or `get(x) → ?`.
    pub label: String,
    /// The column of the call, counted from the end of the clients' names.
    pub start: u32,
    /// The column of the answer; none if the client got no answer.
    pub end: Option<u32>,
    #[serde(skip)]
    line: u32,
}

impl Bar {
    fn precedes(&self, other: &Bar) -> bool {
        self.end.is_some_and(|end| end < other.start)
    }

    fn error(&self, problem: &str) -> String {
        format!("line {}: “{}” {problem}", self.line, self.label)
    }
}

impl Drawing {
    /// Fails unless the bars can be drawn with one row for each client.
    fn check_layout(&self) -> Result<(), String> {
        if self.bars.len() > MAX_BARS {
            return Err(format!(
                "a drawing can have at most {MAX_BARS} operations. Write a longer history as lines of JSON"
            ));
        }

        for (index, bar) in self.bars.iter().enumerate() {
            let Some(client) = self.clients.get(bar.client as usize) else {
                return Err(format!("“{}” belongs to no client", bar.label));
            };
            if bar.end.is_some_and(|end| end <= bar.start) {
                return Err(format!("“{}” must end after it begins", bar.label));
            }
            if bar.end.unwrap_or(bar.start) > MAX_COLUMNS {
                return Err(too_wide());
            }

            let mut of_client = self.bars[..index].iter().filter(|other| other.client == bar.client);
            if let Some(other) = of_client.find(|other| !other.precedes(bar) && !bar.precedes(other)) {
                return Err(format!(
                    "“{}” and “{}” of {client} overlap, but a client has one operation at a time. \
                     Move one, or give it to another client",
                    other.label, bar.label
                ));
            }
        }
        Ok(())
    }

    /// Returns a bar's label, and its client or position too if other bars have the same label.
    ///
    /// # Panics
    /// If there is no such bar.
    pub fn name_of(&self, index: u32) -> String {
        let bar = &self.bars[index as usize];
        let client = &self.clients[bar.client as usize];
        let of_client = self.bars.iter().filter(|other| other.client == bar.client);
        let has_label = |other: &&Bar| other.label == bar.label;

        if self.bars.iter().filter(has_label).count() == 1 {
            bar.label.clone()
        } else if of_client.clone().filter(has_label).count() == 1 {
            format!("{} ({client})", bar.label)
        } else {
            let number = of_client.filter(|other| other.start <= bar.start).count();
            format!("{} (bar {number} of {client})", bar.label)
        }
    }

    fn names_of(&self, indexes: &[u32]) -> Vec<String> {
        indexes.iter().map(|&index| self.name_of(index)).collect()
    }
}

fn too_wide() -> String {
    format!("a drawing can be at most {MAX_COLUMNS} columns wide")
}

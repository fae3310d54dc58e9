//! Warnings about lines that are valid, but unlikely to do what their author wants.

use super::{Beat, Line, NodeName, Scenario, Statement};
use crate::cluster::Roster;
use crate::cluster::names::{OTHERS, WrittenGroup, partition_warning};
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// A warning for the author of a scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Warning {
    /// The line, from 1.
    pub line: u32,
    /// A message that says what the line does and how to correct it.
    pub text: String,
}

impl Scenario {
    /// Returns the warnings about the lines of the story and of its solution. It runs nothing.
    pub fn warnings(&self) -> Vec<Warning> {
        let roster = self.config.roster();
        let solution = self.goal.iter().flat_map(|goal| &goal.solution);
        self.lines.iter().chain(solution).filter_map(|line| line.warning(roster)).collect()
    }
}

impl Line {
    /// Returns the warning about this line. `try` and `act` get none, because they repeat what a search or a
    /// saved run has done.
    pub(super) fn warning(&self, roster: Roster) -> Option<Warning> {
        let Beat::Do(Statement::Partition(groups)) = &self.beat else { return None };
        let groups: Vec<WrittenGroup> = groups.iter().map(|words| written_group(words)).collect();
        let text = partition_warning(&groups, roster)?;
        Some(Warning { line: self.number, text: text.into() })
    }
}

fn written_group(words: &[NodeName]) -> WrittenGroup {
    let named = words.iter().filter(|word| word.0 != OTHERS).count();
    WrittenGroup { named: named as u64, has_others: named < words.len() }
}

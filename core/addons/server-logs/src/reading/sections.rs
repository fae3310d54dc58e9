//! Finds the logs of single servers in a file that was joined from them, as by `cat`.
//!
//! Many lines, such as that of a shutdown, do not name their server. In a joined file, the time steps back
//! where the next log begins, and the named lines between two such steps are all by one server.

use super::names::Name;
use super::raw_fact::RawFact;
use super::stamp::SECOND;
use std::collections::BTreeSet;

/// Concurrent threads write their lines out of order by less than this time.
pub(crate) const MIN_STEP_BACK: i64 = SECOND;

/// A range of lines after which the time steps back.
pub(crate) struct Section {
    /// The number of the line with the earlier time.
    pub(crate) next_line: u32,
    /// The time of the last line before it.
    pub(crate) end: i64,
}

/// Returns the index of the section that has this line. The lines after all sections have one more.
pub(crate) fn index_of(sections: &[Section], line: u32) -> usize {
    sections.partition_point(|section| section.next_line <= line)
}

/// Returns the server that each section names as its writer, if any. Returns no entries unless the file is
/// joined from the logs of several servers.
pub(crate) fn writers(sections: &[Section], facts: impl Iterator<Item = RawFact>) -> Vec<Option<Name>> {
    if sections.is_empty() {
        return Vec::new();
    }

    let mut writers = vec![None; sections.len() + 1];
    for raw in facts {
        let writer = &mut writers[index_of(sections, raw.fact.place.line)];
        let is_mixed = raw.who.is_some_and(|who| *writer.get_or_insert(who) != who);
        // The label of an export says who wrote a line.
        if is_mixed || raw.host.is_some() {
            return Vec::new();
        }
    }

    let servers: BTreeSet<&Name> = writers.iter().flatten().collect();
    if servers.len() > 1 { writers } else { Vec::new() }
}

//! Counters of a job (§4.9): those of MapReduce itself, and those that programs define.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// Named counters, sorted by name. There are only a few, so a vector is enough. A counter that is zero is not
/// stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Counters(Vec<(String, u64)>);

impl Counters {
    /// Records that were given to map.
    pub const MAP_RECORDS: &'static str = "map-input-records";
    /// Pairs that map emitted.
    pub const MAP_PAIRS: &'static str = "map-output-pairs";
    /// Pairs that were left after combining.
    pub const COMBINED_PAIRS: &'static str = "combine-output-pairs";
    /// Pairs that reduce tasks read.
    pub(crate) const REDUCE_PAIRS: &'static str = "reduce-input-pairs";
    /// Keys that were given to reduce.
    pub const REDUCE_GROUPS: &'static str = "reduce-input-groups";
    /// Records and keys that were left out because the program fails on them (§4.6).
    pub const SKIPPED: &'static str = "skipped-records";
    pub(crate) const BUILT_IN: [&'static str; 6] = [
        Self::MAP_RECORDS,
        Self::MAP_PAIRS,
        Self::COMBINED_PAIRS,
        Self::REDUCE_PAIRS,
        Self::REDUCE_GROUPS,
        Self::SKIPPED,
    ];

    /// Returns counters that are all zero.
    pub fn new() -> Counters {
        Counters::default()
    }

    /// Returns the value of a counter, or zero if nothing was counted under this name.
    pub fn get(&self, name: &str) -> u64 {
        self.search(name).map_or(0, |index| self.0[index].1)
    }

    /// Returns all counters with their values, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&str, u64)> {
        self.0.iter().map(|(name, count)| (&**name, *count))
    }

    /// Adds `by` to a counter.
    pub fn add(&mut self, name: &str, by: u64) {
        match self.search(name) {
            Ok(index) => self.0[index].1 = self.0[index].1.saturating_add(by),
            Err(index) if by > 0 => self.0.insert(index, (name.to_string(), by)),
            Err(_) => {}
        }
    }

    /// Adds all counters of `other` to these.
    pub(crate) fn merge(&mut self, other: &Counters) {
        other.iter().for_each(|(name, count)| self.add(name, count));
    }

    /// Returns the counters without those of MapReduce itself.
    #[must_use]
    pub fn of_program(&self) -> Counters {
        Counters(self.0.iter().filter(|(name, _)| !Self::BUILT_IN.contains(&&**name)).cloned().collect())
    }

    /// Returns the index of a counter, or as an error the index at which it belongs.
    fn search(&self, name: &str) -> Result<usize, usize> {
        self.0.binary_search_by(|(known, _)| (**known).cmp(name))
    }
}

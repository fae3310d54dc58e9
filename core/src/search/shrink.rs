//! Makes a run that breaks a property as small as it can: with fewer acts, a smaller cluster, plainer settings and less time.
//!
//! Every candidate is the best run so far with one thing left out or made plainer. It replaces that run if it breaks the same property
//! at the same cause. Acts are left out in halves first, then in smaller parts, then one by one (Zeller and Hildebrandt, "Simplifying
//! and Isolating Failure-Inducing Input", 2002). What a run does after a change also depends on chance, so a candidate that fails
//! is tried again with other seeds.

mod case;
mod edits;
mod nodes;
mod story;
#[cfg(test)]
mod tests;

use crate::check::Property;
use crate::cluster::Watch;
use crate::cluster::scenario::{Said, write_test};
use crate::sim::timeline::Script;
use alloc::string::String;
use alloc::vec::Vec;
use case::{Broken, Case};
use edits::Edit;

/// In each round every edit is tried with so many other seeds.
const SEEDS: [u64; 4] = [0, 3, 12, 40];

/// The search for the smallest run. It stands between two candidates.
#[derive(Clone, Debug)]
pub struct Shrink {
    property: Property,
    best: Broken,
    /// The edit that is tried next, at which place, and with which other seed; 0 is the seed of the best run.
    edit: usize,
    place: usize,
    seed: u64,
    round: usize,
    /// Whether this round has made the run smaller.
    improved: bool,
    tried: u32,
}

impl Shrink {
    /// Begins to shrink the run in `script`, which must break `property` before its end.
    ///
    /// # Errors
    /// If the property holds in that run.
    pub fn new(script: &Script<Watch>, property: Property) -> Result<Shrink, String> {
        let best = Case::read(script)?.attempt(property, None).ok_or_else(|| {
            alloc::format!("`{property}` holds in this run: choose a property that is broken")
        })?;
        Ok(Shrink { property, best, edit: 0, place: 0, seed: 0, round: 0, improved: false, tried: 0 })
    }

    /// Tries one candidate. Returns false if there is none left.
    pub fn advance(&mut self) -> bool {
        let Some(candidate) = self.next() else { return false };
        self.tried += 1;
        match candidate.attempt(self.property, Some(&self.best)) {
            Some(found) => {
                (self.best, self.seed, self.improved) = (found, 0, true);
            }
            None if self.seed < Edit::ALL[self.edit].seeds(SEEDS[self.round]) => self.seed += 1,
            None => (self.seed, self.place) = (0, self.place + 1),
        }
        true
    }

    /// The next candidate that differs from the best run.
    fn next(&mut self) -> Option<Case> {
        loop {
            let Some(edit) = Edit::ALL.get(self.edit) else {
                // Another round may do better after an improvement, or with more seeds.
                if !self.improved {
                    self.round += 1;
                }
                if self.round == SEEDS.len() {
                    self.round -= 1;
                    return None;
                }
                (self.edit, self.place, self.seed, self.improved) = (0, 0, 0, false);
                continue;
            };
            match edit.apply(&self.best, self.place) {
                None => (self.edit, self.place, self.seed) = (self.edit + 1, 0, 0),
                Some(mut case) if case != self.best.case => {
                    if self.seed > 0 {
                        case.config.seed = self.seed;
                    }
                    return Some(case);
                }
                Some(_) => (self.place, self.seed) = (self.place + 1, 0),
            }
        }
    }

    /// The property that the run breaks.
    pub fn property(&self) -> Property {
        self.property
    }

    /// The number of acts in the smallest run so far.
    pub fn acts(&self) -> usize {
        self.best.case.acts.len()
    }

    /// The number of candidates so far.
    pub fn tried(&self) -> u32 {
        self.tried
    }

    /// The smallest run so far. It ends with the step that breaks the property.
    pub fn script(&self) -> Script<Watch> {
        self.best.script()
    }

    /// Describes the smallest run so far in sentences. The last sentences say why the property is broken.
    ///
    /// # Errors
    /// If the run cannot be replayed, which would be a mistake of the engine.
    pub fn story(&self) -> Result<Vec<Said>, String> {
        story::story(&self.script(), self.property)
    }

    /// The smallest run so far as a scenario, which is a test that fails if the property holds.
    ///
    /// # Errors
    /// If the run has no words in the language of scenarios.
    pub fn test(&self) -> Result<String, String> {
        let without = match self.best.case.config.without.join(" and ") {
            rules if rules.is_empty() => rules,
            rules => alloc::format!(" without {rules}"),
        };
        let title = alloc::format!("{} is broken{without}", self.property);
        write_test(&self.script(), &title, &self.story()?, self.property)
    }
}

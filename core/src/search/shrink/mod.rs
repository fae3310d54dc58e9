//! Shrinks a counterexample: to fewer actions, a smaller cluster, plainer settings and less time.
//!
//! Every candidate is the best run so far with one thing left out or made plainer. It replaces that run if it
//! violates the same property at the same cause. Actions are left out in halves first, then in smaller parts,
//! then one by one (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002). A
//! change also shifts random draws, so a candidate that fails is tried with other seeds.

mod case;
mod edits;
mod cluster;
mod nodes;
mod story;
#[cfg(test)]
mod tests;

use super::searchable::Searchable;
use crate::addons::workshop::breaches::Breaches;
use crate::check::{Property, Violation};
use crate::cluster::Monitor;
use crate::scenario::{Narration, write_named_test, write_regression_test};
use crate::sim::timeline::SavedRun;
use alloc::string::String;
use alloc::vec::Vec;
use case::{Broken, Case};
use edits::Edit;

/// For each round, the number of other seeds with which a candidate is tried.
const SEEDS: &[u64] = &[0, 3, 12, 40];

/// The numbers of other seeds for a protocol in JavaScript, whose steps take about ten times as long.
const FEWER_SEEDS: &[u64] = &[0, 2, 6];

/// Repeats a saved run's actions, at the same times, in the cluster `config`, and returns the new saved run.
/// An action on a message is done to the message of the same kind on the same link. The number tells how many
/// actions are left out, because they are not possible there.
///
/// # Errors
/// If one of the two configurations is not valid.
pub fn rerun<S: Searchable>(saved: &SavedRun<S>, config: S::Config) -> Result<(SavedRun<S>, u32), String> {
    Case { config, ..Case::read(saved)? }.play()
}

/// The state of the search for the smallest run, between two candidates.
#[derive(Clone, Debug)]
pub struct Shrink<S: Searchable = Monitor> {
    /// The name of the property.
    name: &'static str,
    best: Broken<S>,
    edits: Vec<Edit<S>>,
    seeds: &'static [u64],
    /// The edit that is tried next, at which place, and with which other seed; 0 is the seed of the best run.
    edit: usize,
    index: usize,
    seed: u64,
    round: usize,
    /// Whether this round has made the run smaller.
    improved: bool,
    tried: u32,
}

impl<S: Searchable> Shrink<S> {
    /// Begins to shrink a run of any cluster, which must break the property with this name before its end.
    ///
    /// # Errors
    /// If the property holds in that run.
    pub fn of(saved: &SavedRun<S>, name: &str) -> Result<Shrink<S>, String> {
        // The error for a run in which there is nothing to shrink.
        let holds = || alloc::format!("`{name}` holds in this run: choose a property that is violated");
        // `attempt` runs the saved run's actions until the property breaks, and gives none if it never does.
        let best = Case::read(saved)?.attempt(name, None).ok_or_else(holds)?;
        let name = best.system().verdicts().named(name).ok_or_else(holds)?.name();
        let edits = Edit::fewer_acts().into_iter().chain([Edit::new(edits::halve_pause)]).collect();
        Ok(Shrink {
            name,
            best,
            edits,
            seeds: SEEDS,
            edit: 0,
            index: 0,
            seed: 0,
            round: 0,
            improved: false,
            tried: 0,
        })
    }

    /// Runs the next candidate, and makes it the best run if it still breaks the property. Returns false if
    /// no candidate is left.
    pub fn advance(&mut self) -> bool {
        let Some(candidate) = self.next_candidate() else { return false };
        self.tried += 1;
        match candidate.attempt(self.name, Some(&self.best)) {
            Some(found) => {
                (self.best, self.seed, self.improved) = (found, 0, true);
            }
            // The same candidate is tried with the next seed, until this round's seeds are used up.
            None if self.seed < self.edits[self.edit].more_seeds + self.seeds[self.round] => self.seed += 1,
            None => (self.seed, self.index) = (0, self.index + 1),
        }
        true
    }

    /// Moves on through places, edits and rounds to the next candidate that differs from the best run; none
    /// after the last round.
    fn next_candidate(&mut self) -> Option<Case<S>> {
        loop {
            let Some(edit) = self.edits.get(self.edit) else {
                // Another round may do better after an improvement, or with more seeds.
                if !self.improved {
                    self.round += 1;
                }
                if self.round == self.seeds.len() {
                    // The round stays in range, so that a further call also ends here.
                    self.round -= 1;
                    return None;
                }
                (self.edit, self.index, self.seed, self.improved) = (0, 0, 0, false);
                continue;
            };
            match (edit.apply)(&self.best, self.index) {
                // This edit has no more places.
                None => (self.edit, self.index, self.seed) = (self.edit + 1, 0, 0),
                Some(mut case) if case != self.best.case => {
                    if self.seed > 0 {
                        *S::seed(&mut case.config) = self.seed;
                    }
                    return Some(case);
                }
                // The edit changes nothing at this place.
                Some(_) => (self.index, self.seed) = (self.index + 1, 0),
            }
        }
    }

    /// The property that the run breaks.
    pub fn property(&self) -> Property {
        self.violation().property
    }

    /// The violation with which the smallest run so far ends.
    pub fn violation(&self) -> &Violation {
        self.best.system().verdicts().named(self.name).expect("the best run breaks the property")
    }

    /// The number of actions in the smallest run so far.
    pub fn acts(&self) -> usize {
        self.best.case.acts.len()
    }

    /// The number of candidates so far.
    pub fn tried(&self) -> u32 {
        self.tried
    }

    /// The smallest run so far. It ends with the step that breaks the property.
    pub fn saved_run(&self) -> SavedRun<S> {
        self.best.saved_run()
    }
}

impl Shrink {
    /// Begins to shrink a run of the playground's cluster, which must break `property` before its end.
    ///
    /// # Errors
    /// If the property holds in that run.
    pub fn new(saved: &SavedRun<Monitor>, property: Property) -> Result<Shrink, String> {
        Shrink::named(saved, property.name())
    }

    /// The same as [`Shrink::new`], for the property with this name.
    ///
    /// # Errors
    /// If it holds in that run.
    pub fn named(saved: &SavedRun<Monitor>, name: &str) -> Result<Shrink, String> {
        let seeds = if saved.config.protocol.is_some() { FEWER_SEEDS } else { SEEDS };
        Ok(Shrink { edits: cluster::edits(&saved.config, name), seeds, ..Shrink::of(saved, name)? })
    }

    /// Returns where the smallest run so far goes outside its protocol's assumptions. Shrinking never breaks
    /// a further one.
    pub fn breaches(&self) -> &Breaches {
        self.best.system().breaches()
    }

    /// Describes the smallest run so far in sentences. The last sentences say why the property is broken.
    ///
    /// # Errors
    /// If the run cannot be replayed, which would be an error of the engine.
    pub fn story(&self) -> Result<Vec<Narration>, String> {
        story::story(&self.saved_run(), self.name, self.best.system())
    }

    /// Writes the smallest run so far as the text of a scenario file: a test that fails if the property
    /// holds.
    ///
    /// # Errors
    /// If the language of scenarios cannot express the run.
    pub fn test(&self) -> Result<String, String> {
        let without = match self.best.case.config.without.join(" and ") {
            rules if rules.is_empty() => rules,
            rules => alloc::format!(" without {rules}"),
        };
        let title = match self.violation().claim {
            Some(claim) => alloc::format!("The property “{claim}” is violated"),
            None => alloc::format!("{} is violated{without}", self.name),
        };
        write_named_test(&self.saved_run(), &title, &self.story()?, self.name)
    }

    /// Writes the smallest run so far as a story with `protocol given`, which fails while the bug is there
    /// and passes after the fix.
    ///
    /// # Errors
    /// If the nodes run no protocol, or the language of scenarios cannot express the run.
    pub fn regression_test(&self) -> Result<String, String> {
        write_regression_test(&self.saved_run(), &self.story()?, self.name)
    }
}

//! The model of etcd, for the files `operations.json` of its robustness tests.
//!
//! All keys share one revision, so they cannot be judged one by one. But each answer names its revision, which leaves the search
//! hardly a choice. Only requests without an answer can be in many places, and what other answers tell about each revision
//! (`facts`) rules out most of them.
//!
//! A *place* is an index into `history`. `places` selects the operations that are judged together.
//! An *order* is a linearization: a sequence of the operations that respects their times and explains their answers.

mod messages;
mod store;
mod facts;

pub use messages::{Request, Response};
pub(super) use store::Store;

use super::blame;
use super::operation::Operation;
use super::search::{Advance, Found, Search};
use alloc::vec::Vec;

/// Once the verdict is certain, a search for the answer to blame is given up after so many steps, and ten more for each operation.
const PATIENCE: u64 = 300_000;

/// The search of a history of etcd. A wrong fact stops the search at the revision that it is about, which may be long before
/// the answer that told it. So after a failure, shorter parts of the history are searched to find that answer.
pub(super) struct Check<'a> {
    history: &'a [Operation],
    places: Vec<u32>,
    /// The times of the answers, sorted and without repetitions.
    times: Vec<u64>,
    /// The length of the longest prefix of `times` whose answers are explained, and the order that explains them.
    explained: (usize, Vec<u32>),
    /// The lengths of the shortest and of the longest prefix of `times` whose search was given up.
    unclear: usize,
    given_up: usize,
    /// The steps that are left for the current search.
    patience: u64,
    /// The length of the shortest prefix of `times` whose answers are known not to be linearizable.
    failed: Option<usize>,
    /// The length of the prefix of `times` that the current search is about.
    tried: usize,
    search: Search<'a, Store>,
}

impl<'a> Check<'a> {
    /// Prepares the check of the operations at `places`. If an answer's revision goes backwards, only earlier answers are searched.
    pub(super) fn new(history: &'a [Operation], places: &[u32]) -> Check<'a> {
        let times = blame::times(history, places);
        let failed = turns_back(history, places).map(|time| times.partition_point(|&other| other <= time));
        // An earlier answer has the higher revision, so there is a time before the one that failed.
        let tried = failed.map_or(times.len(), |failed| failed - 1);
        let search = search(history, places, times[..tried].last().copied().unwrap_or(0));
        Check {
            history,
            places: places.to_vec(),
            times,
            explained: (0, Vec::new()),
            unclear: usize::MAX,
            given_up: 0,
            patience: patience(places),
            failed,
            tried,
            search,
        }
    }
}

/// Returns the number of steps after which one search for the answer to blame is given up.
fn patience(places: &[u32]) -> u64 {
    PATIENCE + 10 * places.len() as u64
}

/// Finds the first answer at which the revision goes backwards, and returns its time; none if there is no such answer.
/// The revision goes backwards if it is lower than one that a client had received before this operation was called.
fn turns_back(history: &[Operation], places: &[u32]) -> Option<u64> {
    let operations = places.iter().map(|&place| &history[place as usize]);
    let mut answers: Vec<(u64, u64, i64)> = operations
        .filter_map(|one| Some((one.returned_at(), one.called, store::revision_of(one)?)))
        .collect();
    answers.sort_unstable();
    let mut highest = alloc::vec![i64::MIN];
    for (n, &(returned, called, revision)) in answers.iter().enumerate() {
        if revision < highest[answers[..n].partition_point(|earlier| earlier.0 < called)] {
            return Some(returned);
        }
        highest.push(revision.max(highest[n]));
    }
    None
}

/// Creates a search that explains the answers up to the time `until`, with the operations that were called by then.
/// `places` must be sorted by the time of the call.
fn search<'a>(history: &'a [Operation], places: &[u32], until: u64) -> Search<'a, Store> {
    let called = &places[..places.partition_point(|&place| history[place as usize].called <= until)];
    let store = Store::new(called.iter().map(|&place| &history[place as usize]), until);
    Search::new(history, called.to_vec(), store).until(until)
}

impl Advance for Check<'_> {
    /// Continues the search for an order. If there is none, searches shorter parts of the history to find the answer to blame.
    /// Subtracts its steps from `budget`. Returns `NotYet` when that is used up, or when the search holds more than `room` bytes.
    fn advance(&mut self, budget: &mut u64, room: usize) -> Found {
        loop {
            let is_first = self.failed.is_none();
            let before = *budget;
            let found = self.search.advance(budget, room);
            self.patience = self.patience.saturating_sub(before - *budget);
            let (failed, explained) = match (found, self.failed) {
                (Found::NotYet, Some(failed)) if self.patience == 0 => {
                    (self.unclear, self.given_up) =
                        (self.unclear.min(self.tried), self.given_up.max(self.tried));
                    (failed, (0, Vec::new()))
                }
                (Found::Order(order), Some(failed)) => (failed, (self.tried, order)),
                (Found::None(mut failure), _) => {
                    let time = self.history[failure.blamed as usize].returned_at();
                    (
                        self.tried,
                        (self.times.partition_point(|&other| other < time), failure.partial.swap_remove(0)),
                    )
                }
                (found, _) => return found,
            };
            self.failed = Some(failed);
            if explained.0 > self.explained.0 {
                self.explained = explained;
            }
            let next = self.explained.0.max(self.given_up) + 1;
            let (explained, unclear) = (self.explained.0, self.unclear);
            self.tried = match next < failed {
                true if is_first => next,
                true => next.midpoint(failed),
                // The blame is settled. What is left is to find how much of the history has an order.
                false if explained + 1 < unclear.min(failed) => explained.midpoint(unclear.min(failed)),
                false => {
                    let order = core::mem::take(&mut self.explained.1);
                    return Found::None(blame::failure(
                        self.history,
                        &self.places,
                        self.times[failed - 1],
                        order,
                    ));
                }
            };
            self.patience = patience(&self.places);
            self.search = search(self.history, &self.places, self.times[self.tried - 1]);
        }
    }

    /// Estimates the memory that the current search holds, in bytes.
    fn bytes(&self) -> usize {
        self.search.bytes()
    }

    /// Frees the search's cache of tried states. The verdict stays the same, but may take more steps.
    fn forget(&mut self) {
        self.search.forget();
    }
}

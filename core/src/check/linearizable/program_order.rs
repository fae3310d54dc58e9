//! The order of one client's operations where their times do not show it: one is answered at the time at
//! which the next is called.
//!
//! Operations of two clients overlap in that case. No numbering of the events can express both, so the search
//! takes this order as a constraint of its own. The checks without a search know only times, so their
//! linearizations are verified.

use super::operation::Operation;
use super::search::{Advance, Found};
use alloc::boxed::Box;
use alloc::vec::Vec;

/// Returns for each of `indexes`, which are sorted by call, the position in `indexes` of the operation that
/// precedes it in this way. The list is empty if there is no such operation.
pub(super) fn predecessors(history: &[Operation], indexes: &[u32]) -> Vec<Option<u32>> {
    let operation = |position: u32| &history[indexes[position as usize] as usize];
    let mut by_client: Vec<u32> = (0..indexes.len() as u32).collect();
    by_client.sort_by_key(|&position| operation(position).process);

    let mut found = Vec::new();
    let mut pairs = Vec::new();
    for own in by_client.chunk_by(|&a, &b| operation(a).process == operation(b).process) {
        // Each operation of this client is paired with the last answered one before it.
        pairs.clear();
        let mut last_answered = None;
        for &position in own {
            if let Some(earlier) = last_answered {
                pairs.push((earlier, position));
            }
            if operation(position).reply().is_some() {
                last_answered = Some(position);
            }
        }

        // A client with several open calls need not have waited for any answer.
        if pairs.iter().any(|&(a, b)| operation(a).returned_at() > operation(b).called) {
            continue;
        }

        for &(a, b) in &pairs {
            let (earlier, later) = (operation(a), operation(b));
            // Of two calls at one time, one without an answer may have been the first.
            let is_listed_first = indexes[a as usize] < indexes[b as usize];
            let is_order_known = is_listed_first || later.returned.is_some() || earlier.called < later.called;
            if earlier.returned_at() == later.called && is_order_known {
                found.resize(indexes.len(), None);
                found[b as usize] = Some(a);
            }
        }
    }
    found
}

/// A check that knows only times, and gives way to a search if its linearization breaks the order of a
/// client.
pub(super) struct Verified<'a> {
    pub(super) check: Box<dyn Advance + 'a>,
    /// Returns the search, if a linearization needs one.
    pub(super) verify: Option<Verify<'a>>,
}

type Verify<'a> = Box<dyn FnOnce(&[u32]) -> Option<Box<dyn Advance + 'a>> + 'a>;

/// Returns true if `order`, a linearization of the operations at `indexes`, has each after its predecessor.
pub(super) fn is_kept(history: &[Operation], indexes: &[u32], order: &[u32]) -> bool {
    let predecessors = predecessors(history, indexes);
    if predecessors.is_empty() {
        return true;
    }

    // The ranks in `order` are sorted by their operation, so that the rank of an operation can be looked up.
    let index_at = |rank: u32| order[rank as usize];
    let mut ranks: Vec<u32> = (0..order.len() as u32).collect();
    ranks.sort_by_key(|&rank| index_at(rank));
    let rank_of = |index| match ranks.binary_search_by_key(&index, |&rank| index_at(rank)) {
        Ok(at) => ranks[at],
        Err(_) => u32::MAX,
    };

    predecessors.iter().zip(indexes).all(|(predecessor, &index)| match *predecessor {
        Some(position) => rank_of(indexes[position as usize]) < rank_of(index),
        None => true,
    })
}

impl Advance for Verified<'_> {
    fn advance(&mut self, budget: &mut u64, max_bytes: usize) -> Found {
        let found = self.check.advance(budget, max_bytes);
        let Found::Order(order) = &found else { return found };
        let Some(search) = self.verify.take().and_then(|verify| verify(order)) else { return found };
        self.check = search;
        Found::NotYet
    }

    fn bytes(&self) -> usize {
        self.check.bytes()
    }

    fn forget(&mut self) {
        self.check.forget();
    }
}

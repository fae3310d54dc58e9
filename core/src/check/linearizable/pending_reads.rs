//! The texts that the operations on one key read or compare with, and how many of these operations remain.
//!
//! If no remaining operation asks for a text that begins with the current value, then no operation will see
//! that value, not even after appends. The search need not tell such values apart.

use super::operation::{Call, Operation, Reply};
use crate::protocols::kv::text::Text;
use alloc::vec;
use alloc::vec::Vec;

/// The texts that the operations on one key ask for.
pub(super) struct PendingReads {
    /// The texts, sorted, so that texts with the same beginning are next to each other.
    texts: Vec<Text>,
    /// The number of remaining operations that ask for each text, as sums over ranges (Fenwick, 1994).
    counts: Vec<u32>,
    /// For each operation, the index in `texts` of the text that it asks for.
    text_index: Vec<Option<u32>>,
    /// True if only reads ask for a text, so that no operation depends on a value that it does not see.
    only_reads: bool,
    /// For each operation, true if it appends something that is in none of the texts.
    is_unread_append: Vec<bool>,
}

#[derive(Clone, Copy)]
enum Change {
    Increment,
    Decrement,
}

impl PendingReads {
    /// Collects the texts that the operations read or compare with, and counts every operation as remaining.
    pub(super) fn new(history: &[&Operation]) -> PendingReads {
        let mut texts: Vec<Text> = history.iter().filter_map(|operation| asked_text(operation)).collect();
        texts.sort_unstable();
        texts.dedup();
        // The index of a text in `texts`.
        let index_of = |text: &Text| texts.binary_search(text).ok().map(|index| index as u32);
        let text_index: Vec<Option<u32>> =
            history.iter().map(|operation| asked_text(operation).and_then(|text| index_of(&text))).collect();
        // A text that is the beginning of another need not be searched: the longer text contains it.
        let longest =
            texts.windows(2).filter(|two| !two[1].as_str().starts_with(two[0].as_str())).map(|two| &two[0]);
        let longest: Vec<&Text> = longest.chain(texts.last()).collect();
        // True for an append whose text is part of no text that is asked for.
        let is_unread_append = |operation: &&Operation| match &operation.call {
            Call::Append(more) => !longest.iter().any(|text| text.as_str().contains(more.as_str())),
            _ => false,
        };
        let mut pending_reads = PendingReads {
            counts: vec![0; texts.len() + 1],
            is_unread_append: history.iter().map(is_unread_append).collect(),
            only_reads: !history.iter().any(|operation| matches!(operation.call, Call::CompareAndSet(..))),
            text_index: Vec::new(),
            texts,
        };
        text_index.iter().flatten().for_each(|&index| pending_reads.change_count(index, Change::Increment));
        pending_reads.text_index = text_index;
        pending_reads
    }

    /// Records that the operation with this index was executed (`done` is true) or undone (`done` is false).
    pub(super) fn executed(&mut self, operation: u32, done: bool) {
        if let Some(index) = self.text_index[operation as usize] {
            self.change_count(index, if done { Change::Decrement } else { Change::Increment });
        }
    }

    /// Returns true if a remaining operation asks for a text with this beginning.
    pub(super) fn are_left(&self, beginning: &Text) -> bool {
        let from = self.texts.partition_point(|text| text < beginning);
        let rest = &self.texts[from..];
        let to = from + rest.partition_point(|text| text.as_str().starts_with(beginning.as_str()));
        self.count_below(to) > self.count_below(from)
    }

    /// Returns true if the operation with this index is an append whose text occurs in no text that any
    /// operation asks for.
    pub(super) fn never_show(&self, operation: u32) -> bool {
        self.is_unread_append[operation as usize]
    }

    /// Returns true if the history has no compare-and-set, so that only reads depend on the value.
    pub(super) fn only_read(&self) -> bool {
        self.only_reads
    }

    /// Changes the number of remaining operations that ask for `texts[index]` by one. This is the update of a
    /// Fenwick tree.
    fn change_count(&mut self, index: u32, change: Change) {
        // The nodes of the tree are numbered from 1.
        let mut node = index as usize + 1;
        while node < self.counts.len() {
            let count = &mut self.counts[node];
            *count = match change {
                Change::Increment => *count + 1,
                Change::Decrement => *count - 1,
            };
            node += lowest_bit(node);
        }
    }

    /// Returns how many remaining operations ask for a text whose index is below `end`. This is the prefix
    /// sum of a Fenwick tree.
    fn count_below(&self, end: usize) -> u32 {
        let (mut sum, mut node) = (0, end);
        while node > 0 {
            sum += self.counts[node];
            node -= lowest_bit(node);
        }
        sum
    }
}

/// Returns the value of the lowest bit that is set: 4 for 12.
fn lowest_bit(number: usize) -> usize {
    number & number.wrapping_neg()
}

/// Returns the text that an operation's answer returned, or that a compare-and-set expects; none if there is
/// no such text.
fn asked_text(operation: &Operation) -> Option<Text> {
    match (&operation.call, operation.reply()) {
        (Call::CompareAndSet(Some(old), _), _) => Some(old.clone()),
        (_, Some(Reply::Value(Some(read)))) => Some(read.clone()),
        _ => None,
    }
}

//! The texts that the operations on one key read or compare with, and how many of these operations remain.
//!
//! If no remaining operation asks for a text that begins with the current value, then no operation will see that value,
//! not even after appends. The search need not tell such values apart.
//!
//! An operation *asks for* the text that it reads or compares with. It *remains* until the search executes it.

use super::operation::{Call, Operation, Reply};
use crate::protocols::kv::text::Text;
use alloc::vec;
use alloc::vec::Vec;

/// The texts that the operations on one key ask for.
pub(super) struct Questions {
    /// The texts, sorted, so that texts with the same beginning are next to each other.
    texts: Vec<Text>,
    /// The number of remaining operations that ask for each text, as sums over ranges (Fenwick, 1994).
    left: Vec<u32>,
    /// For each operation, the place of the text that it asks for.
    asks: Vec<Option<u32>>,
    /// True if only reads ask for a text, so that no operation depends on a value that it does not see.
    only_reads: bool,
    /// For each operation, true if it appends something that is in none of the texts.
    in_vain: Vec<bool>,
}

impl Questions {
    /// Collects the texts that the operations read or compare with, and counts every operation as remaining.
    pub(super) fn new(history: &[&Operation]) -> Questions {
        let mut texts: Vec<Text> = history.iter().filter_map(|operation| asked(operation)).collect();
        texts.sort_unstable();
        texts.dedup();
        // The index of a text in `texts`.
        let place = |text: &Text| texts.binary_search(text).ok().map(|place| place as u32);
        let asks: Vec<Option<u32>> =
            history.iter().map(|operation| asked(operation).and_then(|text| place(&text))).collect();
        // A text that is the beginning of another need not be searched: the longer text contains it.
        let whole =
            texts.windows(2).filter(|two| !two[1].as_str().starts_with(two[0].as_str())).map(|two| &two[0]);
        let whole: Vec<&Text> = whole.chain(texts.last()).collect();
        // True for an append whose text is part of no text that is asked for.
        let in_vain = |operation: &&Operation| match &operation.call {
            Call::Append(more) => !whole.iter().any(|text| text.as_str().contains(more.as_str())),
            _ => false,
        };
        let mut questions = Questions {
            left: vec![0; texts.len() + 1],
            in_vain: history.iter().map(in_vain).collect(),
            only_reads: !history.iter().any(|operation| matches!(operation.call, Call::CompareAndSet(..))),
            asks: Vec::new(),
            texts,
        };
        asks.iter().flatten().for_each(|&place| questions.add(place, true));
        questions.asks = asks;
        questions
    }

    /// Records that the operation with this index was executed (`done` is true) or undone (`done` is false).
    pub(super) fn executed(&mut self, operation: u32, done: bool) {
        if let Some(place) = self.asks[operation as usize] {
            self.add(place, !done);
        }
    }

    /// Returns true if a remaining operation asks for a text with this beginning.
    pub(super) fn are_left(&self, beginning: &Text) -> bool {
        let from = self.texts.partition_point(|text| text < beginning);
        let rest = &self.texts[from..];
        let to = from + rest.partition_point(|text| text.as_str().starts_with(beginning.as_str()));
        self.sum(to) > self.sum(from)
    }

    /// Returns true if the operation with this index is an append whose text occurs in no text that any operation asks for.
    pub(super) fn never_show(&self, operation: u32) -> bool {
        self.in_vain[operation as usize]
    }

    /// Returns true if the history has no compare-and-set, so that only reads depend on the value.
    pub(super) fn only_read(&self) -> bool {
        self.only_reads
    }

    /// Changes the count of remaining operations that ask for `texts[place]`: by +1 if `more` is true, otherwise by -1.
    fn add(&mut self, place: u32, more: bool) {
        let mut place = place as usize + 1;
        while place < self.left.len() {
            let left = &mut self.left[place];
            *left = if more { *left + 1 } else { *left - 1 };
            place += place & place.wrapping_neg();
        }
    }

    /// Returns how many remaining operations ask for a text whose index is below `first`.
    fn sum(&self, mut first: usize) -> u32 {
        let mut sum = 0;
        while first > 0 {
            sum += self.left[first];
            first -= first & first.wrapping_neg();
        }
        sum
    }
}

/// Returns the text that an operation's answer returned, or that a compare-and-set expects; none if there is no such text.
fn asked(operation: &Operation) -> Option<Text> {
    match (&operation.call, operation.reply()) {
        (Call::CompareAndSet(Some(old), _), _) => Some(old.clone()),
        (_, Some(Reply::Value(Some(read)))) => Some(read.clone()),
        _ => None,
    }
}

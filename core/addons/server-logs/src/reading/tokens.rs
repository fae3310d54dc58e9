//! The words of a message, and the quick tests by which it is tried against only a few of the patterns.

use super::slots::{is_letter, is_separator, run_end};
use std::ops::Range;

/// A message, prepared for matching.
#[derive(Default)]
pub(crate) struct Tokens {
    /// Where each word, number and symbol begins.
    pub(crate) starts: Vec<usize>,
    pub(crate) filter: WordFilter,
}

/// A Bloom filter of words, with 256 bits and one hash function. It rules out nearly every example that a
/// message does not match.
#[derive(Default, PartialEq)]
pub(crate) struct WordFilter([u64; 4]);

/// Finds examples by their rarest word.
#[derive(Default)]
pub(crate) struct WordIndex(Vec<Block>);

/// Up to 64 examples.
struct Block {
    keys: WordFilter,
    /// For each bit of a filter, the examples whose key it is.
    examples: Vec<u64>,
    numbers: Vec<usize>,
}

/// Returns the places of the words, numbers and symbols of a text.
pub(crate) fn tokens(bytes: &[u8]) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = run_end(bytes, end, is_separator);
        end = token_end(bytes, start)?;
        Some(start..end)
    })
}

#[inline(always)]
fn token_end(bytes: &[u8], start: usize) -> Option<usize> {
    Some(match *bytes.get(start)? {
        byte if is_letter(byte) => run_end(bytes, start, is_letter),
        b'0'..=b'9' => run_end(bytes, start, |byte| byte.is_ascii_digit()),
        _ => start + 1,
    })
}

impl Tokens {
    pub(crate) fn read(&mut self, text: &str) {
        self.starts.clear();
        self.filter = WordFilter::default();
        let bytes = text.as_bytes();
        let mut start = run_end(bytes, 0, is_separator);
        while let Some(end) = token_end(bytes, start) {
            self.starts.push(start);
            self.filter.add(&bytes[start..end]);
            start = run_end(bytes, end, is_separator);
        }
    }
}

impl WordFilter {
    #[inline(always)]
    pub(crate) fn add(&mut self, word: &[u8]) {
        if !word[0].is_ascii_digit() {
            let sample =
                u32::from_le_bytes([word[0], word[word.len() / 2], word[word.len() - 1], word.len() as u8]);
            self.set(((sample | 0x20_2020).wrapping_mul(0x9e37_79b1) >> 24) as usize);
        }
    }

    pub(crate) fn has_all_of(&self, other: &WordFilter) -> bool {
        let ([a, b, c, d], [e, f, g, h]) = (self.0, other.0);
        (e & !a) | (f & !b) | (g & !c) | (h & !d) == 0
    }

    fn set(&mut self, bit: usize) {
        self.0[bit / 64] |= 1 << (bit % 64);
    }

    fn bits(&self) -> impl Iterator<Item = usize> {
        self.0.iter().enumerate().flat_map(|(index, &word)| set_bits(word).map(move |bit| index * 64 + bit))
    }
}

impl WordIndex {
    /// Takes the number and the filter of each example.
    pub(crate) fn of(examples: &[(usize, &WordFilter)]) -> WordIndex {
        let mut uses = [0; 256];
        examples.iter().flat_map(|(_, filter)| filter.bits()).for_each(|bit| uses[bit] += 1);
        let block = |examples: &[(usize, &WordFilter)]| {
            let mut block =
                Block { keys: WordFilter::default(), examples: vec![0; 256], numbers: Vec::new() };
            for (index, (number, filter)) in examples.iter().enumerate() {
                let key = filter.bits().min_by_key(|&bit| uses[bit]).expect("an example has a word");
                block.keys.set(key);
                block.examples[key] |= 1 << index;
                block.numbers.push(*number);
            }
            block
        };
        WordIndex(examples.chunks(64).map(block).collect())
    }

    /// Calls `attempt` with the number of each example that may fit, in their order, until it succeeds.
    #[inline]
    pub(crate) fn find<T>(&self, tokens: &Tokens, mut attempt: impl FnMut(usize) -> Option<T>) -> Option<T> {
        for block in &self.0 {
            let mut likely = 0;
            for index in 0..4 {
                for bit in set_bits(block.keys.0[index] & tokens.filter.0[index]) {
                    likely |= block.examples[index * 64 + bit];
                }
            }
            for index in set_bits(likely) {
                if let Some(found) = attempt(block.numbers[index]) {
                    return Some(found);
                }
            }
        }
        None
    }
}

fn set_bits(mut word: u64) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let bit = (word != 0).then(|| word.trailing_zeros() as usize)?;
        word &= word - 1;
        Some(bit)
    })
}

//! Random draws, one after the other, from a keyed source.

use crate::base::rng::{KeyedRng, Ratio};
use crate::base::time::Span;

/// A source of random numbers that numbers its draws.
#[derive(Clone, Debug)]
pub struct Rng {
    keyed: KeyedRng,
    drawn: u64,
}

impl Rng {
    /// Creates a sequence of draws from `seed`. Each value of `purpose` gives a separate sequence, so one use
    /// does not affect another.
    pub fn new(seed: u64, purpose: u64) -> Rng {
        Rng { keyed: KeyedRng::new(seed).key(purpose), drawn: 0 }
    }

    /// Counts one more draw and returns its random source, which depends only on the seed, the purpose and
    /// the draw's number.
    fn next(&mut self) -> KeyedRng {
        self.drawn += 1;
        self.keyed.key(self.drawn)
    }

    /// Returns a uniform number from `0..n`.
    pub fn below(&mut self, n: u32) -> u32 {
        self.next().below(n)
    }

    /// Returns a uniform number from `from..=to`.
    pub fn between(&mut self, from: u32, to: u32) -> u32 {
        from + self.below(to.saturating_sub(from) + 1)
    }

    /// Returns a uniform span between two spans, both included.
    pub fn within(&mut self, from: Span, to: Span) -> Span {
        self.next().within((from, to))
    }

    /// Returns true `per_mille` times in a thousand.
    pub fn happens(&mut self, per_mille: u32) -> bool {
        self.next().happens(Ratio::per_mille(per_mille))
    }

    /// Returns an item of `from`, each with equal probability; none if `from` is empty.
    pub fn pick<T: Copy>(&mut self, from: &[T]) -> Option<T> {
        from.get(self.below(from.len() as u32) as usize).copied()
    }

    /// Returns an item of `from`, with a probability in proportion to the weight beside it; none if all
    /// weights are zero.
    pub fn weighted<T: Copy>(&mut self, from: &[(T, u32)]) -> Option<T> {
        let mut left = self.below(from.iter().map(|&(_, weight)| weight).sum());
        from.iter().find_map(|&(one, weight)| {
            if left < weight {
                return Some(one);
            }
            left -= weight;
            None
        })
    }

    /// Draws a duration from one of the three ranges in `spans`: short or medium in 4 of 10 cases each, long
    /// in the other 2.
    pub fn span(&mut self, spans: &Spans) -> Span {
        let range =
            self.weighted(&[(spans.short, 4), (spans.medium, 4), (spans.long, 2)]).unwrap_or(spans.medium);
        self.within(range.0, range.1)
    }
}

/// Three ranges of spans: short, medium and long.
#[derive(Clone, Copy, Debug)]
pub struct Spans {
    /// As long as a few messages.
    pub short: (Span, Span),
    /// About as long as an election.
    pub medium: (Span, Span),
    /// As long as many elections.
    pub long: (Span, Span),
}

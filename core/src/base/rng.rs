//! Random numbers without a hidden state: each draw is a pure function of the seed and of a key that says
//! what the draw is for.
//!
//! The fate of the third vote request from S1 to S2 is
//! `KeyedRng::new(seed).key(S1).key(S2).key(VOTE).key(3)`, whatever else happened in the run. So cutting one
//! link does not change the draws for another link, and two runs that differ in one action can be compared.
//! The mixing is SplitMix64's finaliser (Steele, Lea and Flood, 2014) over a multiply-and-rotate fold of the
//! key.

use crate::base::time::Span;
use serde::{Deserialize, Serialize};

/// A source of random numbers for one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct KeyedRng(u64);

/// A probability as a ratio of integers: `of` out of `out_of`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ratio {
    /// The numerator.
    pub of: u32,
    /// The denominator. If it is zero, the event never happens.
    pub out_of: u32,
}

impl Ratio {
    /// The probability zero.
    pub const NEVER: Ratio = Ratio::per_mille(0);

    /// Returns the probability of `n` in a thousand.
    pub const fn per_mille(n: u32) -> Ratio {
        Ratio { of: n, out_of: 1_000 }
    }
}

impl KeyedRng {
    /// Creates the source for a whole run from its seed.
    pub const fn new(seed: u64) -> KeyedRng {
        KeyedRng(seed ^ 0x5851_f42d_4c95_7f2d)
    }

    /// Derives a separate source of random numbers by adding `word` to the key. The same words always give
    /// the same source.
    #[must_use]
    pub const fn key(self, word: u64) -> KeyedRng {
        KeyedRng(
            (self.0.rotate_left(23) ^ word)
                .wrapping_mul(0x9e37_79b9_7f4a_7c15)
                .wrapping_add(0x2545_f491_4f6c_dd1d),
        )
    }

    /// Returns 64 uniformly distributed bits.
    pub const fn draw(self) -> u64 {
        let z = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// Returns a uniform number from `0..n`, or zero if `n` is zero. The bias is at most n / 2^32, far too
    /// small to be seen in a run.
    pub const fn below(self, n: u32) -> u32 {
        (((self.draw() >> 32) * n as u64) >> 32) as u32
    }

    /// Returns a uniform span between two spans, both included, or the first one if the second is not longer.
    /// Ranges longer than an hour are drawn in whole milliseconds.
    pub const fn within(self, range: (Span, Span)) -> Span {
        let (from, to) = (range.0.0, range.1.0);
        if to <= from {
            return Span(from);
        }
        let width = to - from;
        if width < u32::MAX as u64 {
            Span(from + self.below(width as u32 + 1) as u64)
        } else {
            let steps = if width / 1_000 < u32::MAX as u64 { (width / 1_000) as u32 } else { u32::MAX };
            Span(from + self.below(steps) as u64 * 1_000)
        }
    }

    /// Returns true if an event with this probability happens.
    pub const fn happens(self, ratio: Ratio) -> bool {
        ratio.out_of > 0 && self.below(ratio.out_of) < ratio.of
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_draw_depends_on_every_word_of_its_key_and_on_nothing_else() {
        let rng = KeyedRng::new(7).key(1).key(2);
        assert_eq!(rng.draw(), KeyedRng::new(7).key(1).key(2).draw());
        for other in [
            KeyedRng::new(8).key(1).key(2),
            KeyedRng::new(7).key(2).key(1),
            KeyedRng::new(7).key(1).key(3),
            KeyedRng::new(7).key(1),
        ] {
            assert_ne!(rng.draw(), other.draw());
        }
    }

    #[test]
    fn draws_are_even_over_consecutive_counters() {
        let mut counts = [0u32; 10];
        for n in 0..100_000 {
            counts[KeyedRng::new(3).key(n).below(10) as usize] += 1;
        }
        assert!(counts.iter().all(|&count| (9_500..10_500).contains(&count)), "{counts:?}");
    }

    #[test]
    fn a_range_includes_both_of_its_ends_and_an_empty_one_gives_its_start() {
        let range = (Span(3), Span(5));
        let seen =
            (0..200).map(|n| KeyedRng::new(1).key(n).within(range)).fold([false; 3], |mut seen, span| {
                seen[(span.0 - 3) as usize] = true;
                seen
            });
        assert_eq!(seen, [true; 3]);
        assert_eq!(KeyedRng::new(1).within((Span(9), Span(2))), Span(9));
    }

    #[test]
    fn what_never_happens_never_does_and_what_always_happens_always_does() {
        assert!((0..1_000).all(|n| !KeyedRng::new(n).happens(Ratio::NEVER)));
        assert!((0..1_000).all(|n| KeyedRng::new(n).happens(Ratio::per_mille(1_000))));
        assert!(!KeyedRng::new(1).happens(Ratio { of: 1, out_of: 0 }));
    }
}

//! Estimates the probability of an outcome from a sample of random runs.

use serde::Serialize;

/// A share of all random runs, estimated from some of them. All numbers are in thousandths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Share {
    /// The share among the random runs that were run.
    pub seen: u32,
    /// The share among all random runs is at least this, in 95 of 100 searches.
    pub least: u32,
    /// And at most this.
    pub most: u32,
}

/// Estimates, in thousandths, the probability of an outcome that was seen in `hits` out of `of` runs.
/// The bounds are Wilson's score interval, which also suits rare outcomes and few runs.
pub fn share(hits: u32, of: u32) -> Share {
    if of == 0 {
        return Share { seen: 0, least: 0, most: 1_000 };
    }
    let (k, n) = (u128::from(hits.min(of)), u128::from(of));
    // (k + z²/2 ± z·√(k(n−k)/n + z²/4)) / (n + z²) with z = 1.96. All of it is multiplied by 10,000, so that
    // the numbers are whole.
    const Z_SQUARED: u128 = 38_416;
    let half_width = (10_000 * Z_SQUARED * k * (n - k) / n + Z_SQUARED * Z_SQUARED / 4).isqrt();
    let (middle, denominator) = (10_000 * k + Z_SQUARED / 2, 10_000 * n + Z_SQUARED);
    Share {
        seen: (1_000 * k / n) as u32,
        least: (1_000 * middle.saturating_sub(half_width) / denominator) as u32,
        most: (1_000 * (middle + half_width)).div_ceil(denominator).min(1_000) as u32,
    }
}

//! How many cases the costly unit tests take. They are compiled without optimisation, so only `make proofs`
//! takes all.

use core::ops::Range;

/// True under `make proofs`. The crate has no `std`, so the variable is read when the tests are compiled.
pub(crate) const IS_PROOF: bool = option_env!("PROOFS").is_some();

/// Returns all of these seeds under `make proofs`, and otherwise the first tenth.
pub(crate) fn scaled(seeds: Range<u64>) -> Range<u64> {
    if IS_PROOF { seeds } else { seeds.start..seeds.start + (seeds.end - seeds.start) / 10 }
}

//! An optional number that takes no more memory than the number. Logs can have a million facts, with several
//! such fields each.

use std::num::{NonZeroU32, NonZeroU64};

/// Like `Option<u64>`, but the two largest numbers are not told apart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Compact64(Option<NonZeroU64>);

/// Like `Option<u32>`, but the two largest numbers are not told apart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Compact32(Option<NonZeroU32>);

impl Compact64 {
    /// Returns the number, if there is one.
    pub fn get(self) -> Option<u64> {
        self.0.map(|stored| stored.get() - 1)
    }
}

impl Compact32 {
    /// Returns the number, if there is one.
    pub fn get(self) -> Option<u32> {
        self.0.map(|stored| stored.get() - 1)
    }
}

impl From<Option<u64>> for Compact64 {
    fn from(number: Option<u64>) -> Compact64 {
        Compact64(number.map(|number| NonZeroU64::MIN.saturating_add(number)))
    }
}

impl From<Option<u32>> for Compact32 {
    fn from(number: Option<u32>) -> Compact32 {
        Compact32(number.map(|number| NonZeroU32::MIN.saturating_add(number)))
    }
}

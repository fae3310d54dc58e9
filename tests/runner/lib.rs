//! What the tests of `splitbrain` and the runner share: the texts for lab 1, and the reading of stories.

pub mod chapters;
#[cfg(not(target_arch = "wasm32"))]
pub mod stories;

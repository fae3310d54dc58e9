//! What the tests of `splitbrain` and the runner share: the texts for lab 1, and the reading of stories.

#[cfg(not(splitbrain_unstable))]
compile_error!(
    "this crate needs `--cfg splitbrain_unstable`: RUSTFLAGS replaces the flags in .cargo/config.toml, so add it there"
);

pub mod chapters;
#[cfg(not(target_arch = "wasm32"))]
pub mod stories;

//! What the tests of `splitbrain` and the runner share: the reading of stories.

#[cfg(not(splitbrain_unstable))]
compile_error!(
    "this crate needs `--cfg splitbrain_unstable`: RUSTFLAGS replaces the flags in .cargo/config.toml, so add it there"
);

#[cfg(not(target_arch = "wasm32"))]
pub mod stories;

//! The TypeScript types that are not derived from a Rust type.
//!
//! Each Rust type that crosses the boundary derives `Tsify`; in the core, under the feature `typescript`. What
//! is a table in Rust is written from that table here. The `.d.ts` files have what only TypeScript can say.

// Only a WebAssembly module has a section for types.
#[cfg(any(target_arch = "wasm32", test))]
mod config;
mod source;
#[cfg(test)]
mod tests;

pub use source::Source;

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const WRITTEN: &str = include_str!("written.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const KINDS: &str = include_str!("kinds.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const PRESETS: &str = Source::one_of("PresetName", &splitbrain::cluster::Config::PRESETS).as_str();

#[wasm_bindgen(typescript_custom_section)]
const PICTURES: &str = Source::one_of("StoryPicture", &splitbrain::scenario::PICTURES).as_str();

/// A key, a value or a command.
#[tsify::declare]
pub type Text = String;

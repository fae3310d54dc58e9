//! The memory allocator of the WebAssembly module. Rust's default allocator for WebAssembly is larger and
//! slower.
#![cfg(all(target_arch = "wasm32", not(target_feature = "atomics")))]

use splitbrain_allocator::{FreeLists, GrowAhead};
use talc::wasm::{WasmDynamicTalc, new_wasm_dynamic_allocator};

#[global_allocator]
static MEMORY: FreeLists<GrowAhead<WasmDynamicTalc>> =
    FreeLists::new(GrowAhead(new_wasm_dynamic_allocator()));

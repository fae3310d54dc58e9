//! The memory allocator of the WebAssembly module. Rust's default allocator for WebAssembly is larger and slower.

#[cfg(all(target_family = "wasm", not(target_feature = "atomics")))]
#[global_allocator]
static MEMORY: splitbrain_allocator::FreeLists<talc::wasm::WasmDynamicTalc> =
    splitbrain_allocator::FreeLists::new(talc::wasm::new_wasm_dynamic_allocator());

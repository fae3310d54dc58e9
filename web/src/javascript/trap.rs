//! The report of a failure of the engine: one line on the console, with the place in the Rust sources.

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// Writes a line to the browser's console as an error.
    #[wasm_bindgen(js_namespace = console, js_name = error)]
    fn report(line: &str);
}

/// Installs a panic hook that writes the panic's message and place to the console. This runs once, when the
/// module is loaded.
#[wasm_bindgen(start, private)]
fn say_where_it_failed() {
    std::panic::set_hook(Box::new(|panic| report(&format!("Splitbrain's engine failed: {panic}"))));
}

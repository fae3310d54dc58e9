//! The imports from `boundary.js`.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(module = "/src/javascript/boundary.js")]
extern "C" {
    /// Only exports the class, which `typescript/written.d.ts` declares. It is imported as a function, because wasm-bindgen
    /// would declare an imported type as `unknown`.
    #[wasm_bindgen(reexport, skip_typescript, js_name = EngineError)]
    fn engine_error_class();

    /// Changes the class of an `Error` to `EngineError`.
    #[wasm_bindgen(catch, js_name = makeEngineError)]
    pub(super) fn make_engine_error(error: &JsValue) -> Result<(), JsValue>;

    /// Makes a deep copy. Fails if the value is not data, or if one of its getters throws.
    #[wasm_bindgen(catch, js_name = copyAsPlainData)]
    pub(super) fn copy_as_plain_data(value: &JsValue) -> Result<JsValue, JsValue>;
}

//! The exports of the WebAssembly module, and the only function that the engine needs from its host.
#![allow(unsafe_code)] // C finds a function by its name: it must be `no_mangle`.

use splitbrain::addons::workshop::scripted::Interpreter as _;
use splitbrain_allocator::{FreeLists, GrowAhead};
use std::alloc::System;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

#[global_allocator]
static MEMORY: FreeLists<GrowAhead<System>> = FreeLists::new(GrowAhead(System));

/// Runs one call of a user's MapReduce program, such as to map a list of records. The request has the code
/// and the call; both it and the answer are JSON.
#[wasm_bindgen]
pub fn run(request: &str) -> String {
    crate::answer(request)
}

/// Does one task of a user's protocol, such as to call a handler. The request (code, number of nodes, task)
/// and the answer are postcard bytes. Pass this function to `setProtocolInterpreter` in `splitbrain`;
/// both modules must be of the same release.
#[wasm_bindgen(js_name = runProtocol)]
pub fn run_protocol(request: &[u8]) -> Result<Vec<u8>, JsError> {
    thread_local! {
        static PROTOCOLS: crate::Protocols = crate::Protocols::default();
    }
    let (code, nodes, task) = postcard::from_bytes(request)
        .map_err(|_| JsError::new("the request is not a valid protocol task"))?;
    let answer = PROTOCOLS.with(|protocols| postcard::to_allocvec(&protocols.run(code, nodes, &task)));
    answer.map_err(|_| JsError::new("the answer cannot be written"))
}

/// Returns the time for the engine. Programs have no clock here, so it is always zero.
#[unsafe(no_mangle)]
extern "C" fn __rquickjs_host_now_us() -> f64 {
    0.0
}

/// A user's model of an object, for `History.open` in `splitbrain/extras`. States and operations are JSON.
#[wasm_bindgen]
pub struct Model(crate::Model);

#[wasm_bindgen]
impl Model {
    /// Loads a model: JavaScript that says how an object such as a queue behaves, by defining `initial` and
    /// `step(state, operation)`.
    #[wasm_bindgen(constructor)]
    pub fn new(code: &str) -> Result<Model, JsError> {
        to_js_error(crate::Model::new(code).map(Model))
    }

    /// Returns the state before the first operation.
    pub fn initial(&self) -> Result<String, JsError> {
        to_js_error(self.0.initial())
    }

    /// Returns the state after an operation; nothing if its answer is impossible.
    pub fn step(&self, state: &str, operation: &str) -> Result<Option<String>, JsError> {
        to_js_error(self.0.step(state, operation))
    }

    /// Returns true if the model says that an operation changes no state.
    pub fn reads(&self, operation: &str) -> Result<bool, JsError> {
        to_js_error(self.0.reads(operation))
    }
}

fn to_js_error<T>(result: Result<T, String>) -> Result<T, JsError> {
    result.map_err(|why| JsError::new(&why))
}

//! The interpreter of user code. It is another WebAssembly module, which the page loads only if there is user code. The page
//! passes it to this module as a function from a request to an answer, both in JSON.

use crate::error::Code;
use js_sys::Function;
use serde::{Deserialize, Serialize};
use splitbrain::base::json;
use splitbrain::protocols::mapreduce::Engine;
use splitbrain::protocols::mapreduce::script::{Answer, Call, Failure, FailureKind, Interpreter};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsError, JsValue, throw_val};

thread_local! {
    /// The function that the page has passed.
    static INTERPRETER: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Creates the engine through which a run calls users' MapReduce programs. It uses the page's interpreter, and has its own cache of
/// answers.
#[must_use]
pub fn engine() -> Engine {
    Engine::new(Rc::new(JsInterpreter))
}

/// Sets the interpreter for user code in all runs: a function that takes a request as JSON and returns the answer as JSON.
#[wasm_bindgen(js_name = setInterpreter)]
pub fn set_interpreter(
    #[wasm_bindgen(unchecked_param_type = "(request: string) => string")] run: JsValue,
) -> Result<(), JsError> {
    let run: Function =
        run.dyn_into().map_err(|_| Code::InvalidArgument.error("an interpreter must be a function"))?;
    INTERPRETER.set(Some(run));
    Ok(())
}

/// Forwards each call to the JavaScript function that [`set_interpreter`] set last.
struct JsInterpreter;

#[derive(Serialize)]
struct Request<'a> {
    code: &'a str,
    call: &'a Call<'a>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Response {
    Ok(Answer),
    Failed(Failure),
}

impl Interpreter for JsInterpreter {
    /// Sends the call to the page's interpreter as JSON, and parses its answer. Fails as `Unavailable` if no interpreter is set or it gives
    /// no valid answer. A trap of the interpreter is thrown on to JavaScript.
    fn run(&self, code: &str, call: &Call<'_>) -> Result<Answer, Failure> {
        let request = serde_json::to_string(&Request { code, call })
            .map_err(|error| unavailable(&error.to_string()))?;
        let run = INTERPRETER.with_borrow(Option::clone).ok_or_else(|| unavailable("it is not loaded"))?;
        let answer = match run.call1(&JsValue::NULL, &JsValue::from_str(&request)) {
            Err(error) if is_trap(&error) => throw_val(error),
            answer => answer.ok().and_then(|answer| answer.as_string()),
        };
        let answer = answer.ok_or_else(|| unavailable("it did not answer"))?;
        match json::read(&answer).map_err(|error| unavailable(&error.to_string()))? {
            Response::Ok(answer) => Ok(answer),
            Response::Failed(failure) => Err(failure),
        }
    }
}

/// Returns true if the interpreter's module has trapped or has used up the host's stack, which Firefox reports as an
/// `InternalError`. The module's memory and stack pointer are then in an undefined state, so its later answers cannot be
/// trusted. The error is therefore handled like a trap of this module: it is thrown without releasing what is borrowed here,
/// and the caller discards both modules.
fn is_trap(error: &JsValue) -> bool {
    let error: Option<&js_sys::Error> = error.dyn_ref();
    error.is_some_and(|error| {
        ["RuntimeError", "RangeError", "InternalError"].iter().any(|name| error.name() == *name)
    })
}

/// Returns the failure for an interpreter that is missing or does not answer properly.
fn unavailable(why: &str) -> Failure {
    Failure::new(FailureKind::Unavailable, format!("the interpreter cannot be used: {why}"))
}

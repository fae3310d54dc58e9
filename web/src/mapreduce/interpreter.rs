//! The interpreter of user code. It is another WebAssembly module, which the page loads only if there is user
//! code. The page passes it to this module as a function from a request to an answer, both in JSON.

use crate::javascript::error::Code;
use crate::mapreduce::pairs::take_pairs;
use js_sys::Function;
use serde::{Deserialize, Serialize};
use splitbrain::base::json;
use splitbrain::protocols::mapreduce::script::{Answer, Call, Failure, FailureKind, Interpreter, Printed};
use splitbrain::protocols::mapreduce::user_program::{Details, Language, Module};
use splitbrain::protocols::mapreduce::{Bytes, Engine, Program};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsError, JsValue, throw_val};

thread_local! {
    /// The function that the page has passed.
    static INTERPRETER: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Creates the engine through which a run calls users' MapReduce programs. It uses the page's interpreter,
/// and has its own cache of answers.
#[must_use]
pub fn engine() -> Engine {
    Engine::new(Rc::new(JsInterpreter))
}

/// Sets the interpreter for user code in all runs: a function that takes a request as JSON and returns the
/// answer as JSON.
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
    #[serde(skip_serializing_if = "Option::is_none")]
    module: Option<&'a Module>,
    call: &'a Call<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    errors: Option<&'static str>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    console: bool,
}

#[derive(Deserialize)]
struct Response {
    ok: Option<Answer>,
    failed: Option<Failure>,
    details: Option<Details>,
    printed: Option<Printed>,
}

impl Interpreter for JsInterpreter {
    fn run(&self, code: &str, call: &Call<'_>) -> Result<Answer, Failure> {
        call_interpreter(&Request { code, module: None, call, errors: None, console: false }).0
    }

    fn run_module(&self, module: &Module, call: &Call<'_>) -> Result<(Answer, Details), Failure> {
        let request =
            Request { code: &module.code.text(), module: Some(module), call, errors: None, console: false };
        let (answer, details, _) = call_interpreter(&request);
        Ok((answer?, details))
    }

    /// Sends `{"languageOf": code}`. Only an interpreter of several languages answers `{"language": …}`.
    fn guess_language(&self, code: &str) -> Option<Language> {
        #[derive(Deserialize)]
        struct Guess {
            language: Language,
        }
        let response = send_request(&serde_json::json!({ "languageOf": code })).ok()?;
        json::read(&response).ok().map(|Guess { language }| language)
    }
}

/// Makes one call of a user's program, past the cache of any run. Also returns its details, and what it
/// printed even if it failed. Unlike the failure of a task, its failure names the cause if that is known.
pub fn run_with_console(program: &Program, call: &Call<'_>) -> (Result<Answer, Failure>, Details, Printed) {
    let code = &program.code().map(Bytes::text).unwrap_or_default();
    call_interpreter(&Request {
        code,
        module: program.module(),
        call,
        errors: Some("explained"),
        console: true,
    })
}

fn call_interpreter(request: &Request<'_>) -> (Result<Answer, Failure>, Details, Printed) {
    let read = send_request(request).and_then(|response| {
        let (pairs, rest) = take_pairs(&response).unzip();
        // This text can enter a fingerprint, so it has the format that never changes.
        let response =
            json::read(&rest.unwrap_or(response)).map_err(|error| unavailable(&format!("{error:#}")))?;
        Ok((response, pairs))
    });
    match read {
        Ok((Response { ok, failed, details, printed }, pairs)) => {
            let answer = ok.map(|answer| Answer { pairs: pairs.unwrap_or(answer.pairs), ..answer });
            let answer = answer.ok_or_else(|| failed.unwrap_or_else(|| unavailable("it did not answer")));
            (answer, details.unwrap_or_default(), printed.unwrap_or_default())
        }
        Err(failure) => (Err(failure), Details::default(), Printed::default()),
    }
}

/// Sends a request to the page's interpreter as JSON, and returns its response. Fails as `Unavailable` if no
/// interpreter is set or it gives no text. A trap of the interpreter is thrown on to JavaScript.
fn send_request(request: &impl Serialize) -> Result<String, Failure> {
    let request = serde_json::to_string(request).map_err(|error| unavailable(&error.to_string()))?;
    let run = INTERPRETER
        .with_borrow(Option::clone)
        .ok_or_else(|| unavailable("pass `run` of splitbrain/script to `setInterpreter` first"))?;
    let response = match run.call1(&JsValue::NULL, &JsValue::from_str(&request)) {
        Err(error) if is_trap(&error) => throw_val(error),
        response => response.ok().and_then(|response| response.as_string()),
    };
    response.ok_or_else(|| unavailable("it did not answer"))
}

/// Returns true if the interpreter's module has trapped or has used up the host's stack, which Firefox
/// reports as an `InternalError`. The module's memory and stack pointer are then in an undefined state, so
/// its later answers cannot be trusted. The error is therefore handled like a trap of this module: it is
/// thrown without releasing what is borrowed here, and the caller discards both modules.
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

//! Helpers for the tests of the binding: they convert values to and from JavaScript.

use serde::de::DeserializeOwned;
use splitbrain_web::Playground;
use wasm_bindgen::{JsCast, JsError, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Creates a JavaScript value from JSON.
pub(crate) fn js(json: &str) -> JsValue {
    js_sys::JSON::parse(json).expect("the test's own JSON")
}

/// Reads an answer as a Rust value.
pub(crate) fn read<T: DeserializeOwned>(answer: Result<JsValue, JsError>) -> T {
    let value = ok(answer);
    let text = js_sys::JSON::stringify(&value).expect("a plain object");
    serde_json::from_str(&String::from(text)).expect("what the test looks for")
}

/// Reads an answer as JSON.
pub(crate) fn look(answer: Result<JsValue, JsError>) -> serde_json::Value {
    read(answer)
}

/// Returns the result of a call that must succeed.
pub(crate) fn ok<T>(answer: Result<T, JsError>) -> T {
    answer.unwrap_or_else(|error| panic!("{}", message(error)))
}

/// Returns the error message of a call that must be refused.
pub(crate) fn refusal<T>(answer: Result<T, JsError>) -> String {
    match answer {
        Ok(_) => panic!("this should have been refused"),
        Err(error) => message(error),
    }
}

fn message(error: JsError) -> String {
    let error: JsValue = error.into();
    let error: js_sys::Error = error.dyn_into().expect("an Error");
    String::from(error.message())
}

/// Opens a cluster of three servers, one client and two workers.
pub(crate) fn small() -> Playground {
    ok(Playground::open(&js(r#"{"servers":3,"clients":1,"workers":2,"seed":7}"#)))
}

/// Opens the same cluster and runs it until there is a leader.
pub(crate) fn led() -> Playground {
    let mut playground = small();
    run(&mut playground, 2_000_000);
    assert!(look(playground.frame())["leader"].is_number());
    playground
}

/// Runs until a time, in as many calls as it takes.
pub(crate) fn run(playground: &mut Playground, at: u64) {
    while look(playground.run_until(&JsValue::from(at as f64), &JsValue::from(1_000)))["done"] != true {}
}

/// Seeks to a moment, in as many calls as it takes.
pub(crate) fn seek(playground: &mut Playground, at: u64, step: u64) {
    let (at, step) = (JsValue::from(at as f64), JsValue::from(step as f64));
    while look(playground.seek(&at, &step, &JsValue::from(1_000)))["done"] != true {}
}

/// Does an act, which is written as JSON.
pub(crate) fn act(playground: &mut Playground, json: &str) -> serde_json::Value {
    look(playground.act(&js(json)))
}

/// Lets the browser answer its driver, which gives up after half a minute of silence.
pub(crate) async fn breathe() {
    let later = js_sys::Function::new_no_args("return new Promise((done) => setTimeout(done))");
    let promise = later.call0(&JsValue::NULL).expect("it throws nothing");
    JsFuture::from(js_sys::Promise::from(promise)).await.expect("it rejects nothing");
}

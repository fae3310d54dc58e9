//! A user's model in JavaScript, as the history checker calls it.

use splitbrain::check::linearizable::{Call, Operation, Reply, Specification};
use splitbrain_web::raft::server::abbreviate;
use std::cell::RefCell;
use std::collections::BTreeMap;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

#[wasm_bindgen]
extern "C" {
    /// A user's model.
    #[wasm_bindgen(typescript_type = "OwnModel")]
    pub type OwnModel;
    /// Returns the model's state before the first operation, as text.
    #[wasm_bindgen(method, catch)]
    fn initial(this: &OwnModel) -> Result<String, JsValue>;
    /// Returns the state after `operation`, which is given as JSON; none if its answer is impossible in
    /// `state`.
    #[wasm_bindgen(method, catch)]
    fn step(this: &OwnModel, state: &str, operation: &str) -> Result<Option<String>, JsValue>;
    /// Returns true if `operation`, which is given as JSON, never changes the state.
    #[wasm_bindgen(method, catch)]
    fn reads(this: &OwnModel, operation: &str) -> Result<bool, JsValue>;
}

/// The cache of answers is cleared when it grows past this many bytes.
const CACHE: usize = 8 << 20;

/// The bytes that an entry of the cache counts for besides its texts.
const ENTRY_OVERHEAD: usize = 64;

/// A model with its first error. After an error, no verdict counts.
pub(crate) struct Scripted {
    model: OwnModel,
    error: RefCell<Option<JsValue>>,
    cache: RefCell<Cache>,
}

/// A search asks the same again and again, and a call of the interpreter costs much more than a look-up.
#[derive(Default)]
struct Cache {
    answers: BTreeMap<String, Option<String>>,
    bytes: usize,
}

impl Scripted {
    pub(crate) fn new(model: OwnModel) -> Scripted {
        Scripted { model, error: RefCell::default(), cache: RefCell::default() }
    }

    /// Fails with the exception that the user's model has thrown; succeeds if it has thrown none.
    pub(crate) fn check(&self) -> Result<(), JsValue> {
        self.error.borrow().clone().map_or(Ok(()), Err)
    }

    /// Asks the user's model about `operation` in `state`, through a cache: `call_model` makes the real call,
    /// with the operation as JSON. If the model throws, the exception is stored for `check`, and this call
    /// and all later ones return none. Also returns none for an operation that belongs to a built-in model.
    fn ask_cached(
        &self,
        state: &str,
        operation: &Operation,
        call_model: &dyn Fn(&str) -> Result<Option<String>, JsValue>,
    ) -> Option<String> {
        self.check().ok()?;
        let json = operation_json(operation)?;
        let (cache_key, mut cache) = ([state, "\n", &json].concat(), self.cache.borrow_mut());
        if let Some(answer) = cache.answers.get(&cache_key) {
            return answer.clone();
        }
        let answer = call_model(&json).unwrap_or_else(|thrown| {
            if let Some(error) = thrown.dyn_ref::<js_sys::Error>() {
                error.set_message(&format!(
                    "{} (at `{}`)",
                    String::from(error.message()),
                    abbreviate(&operation.to_string())
                ));
            }
            self.error.replace(Some(thrown));
            None
        });
        if cache.bytes > CACHE {
            *cache = Cache::default();
        }
        cache.bytes += ENTRY_OVERHEAD + cache_key.len() + answer.as_ref().map_or(0, String::len);
        cache.answers.insert(cache_key, answer.clone());
        answer
    }
}

impl Specification for Scripted {
    type State = String;

    /// Returns the model's initial state. If the model throws, stores the exception and returns an empty
    /// text.
    fn initial(&self) -> String {
        self.model.initial().map_err(|error| self.error.replace(Some(error))).unwrap_or_default()
    }

    /// Returns the state after `operation`; none if the user's model rejects its answer or throws.
    fn step(&self, state: &String, operation: &Operation) -> Option<String> {
        self.ask_cached(state, operation, &|json| self.model.step(state, json))
    }

    /// Returns true if the user's model says that `operation` changes no state.
    fn reads(&self, operation: &Operation) -> bool {
        // The cache holds optional texts, so true is stored as an empty text and false as none.
        // The answer depends on no state, so the cache key has an empty text in its place.
        self.ask_cached("", operation, &|json| Ok(self.model.reads(json)?.then(String::new))).is_some()
    }

    /// Returns the state's text, shortened for display.
    fn describe(&self, state: &String) -> String {
        abbreviate(state)
    }

    /// Returns the bytes that a state has allocated, for the search's memory limit.
    fn bytes(&self, state: &String) -> usize {
        state.capacity()
    }
}

/// Formats an operation as the JSON object that a user's model receives; none for a call of a built-in model.
fn operation_json(operation: &Operation) -> Option<String> {
    let Operation { call: Call::Own(name, input), process, key, .. } = operation else { return None };
    let (name, key) = (serde_json::to_string(name).ok()?, serde_json::to_string(key).ok()?);
    // `input` and `output` are JSON already. An operation without a reply is pending.
    let end = match operation.reply() {
        Some(Reply::Own(output)) => format!(r#""output":{output},"pending":false"#),
        _ => r#""pending":true"#.into(),
    };
    Some(format!(r#"{{"f":{name},"input":{input},{end},"process":{process},"key":{key}}}"#))
}

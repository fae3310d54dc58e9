//! Protocols that users write in JavaScript. Their interpreter is another WebAssembly module, which is passed
//! to this one as a function.

use crate::addons::protocol::{ProtocolMistake, runtime, set_runtime};
use crate::javascript::convert::to_js;
use crate::javascript::error::Code;
use crate::saved_run::read;
use js_sys::Function;
use serde::Serialize;
use splitbrain::addons::workshop::scripted::interpreter::{Answer, Task};
use splitbrain::addons::workshop::scripted::{Interpreter, Protocol, ProtocolError, Runtime};
use splitbrain::cluster::Config;
use splitbrain::node::NodeId;
use splitbrain::search::protocol::trial;
use splitbrain::search::shrink::rerun;
use std::rc::Rc;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast as _, JsError, JsValue};

#[wasm_bindgen]
extern "C" {
    /// The function `runProtocol` of `splitbrain/script`. If it throws, its module has trapped, and the
    /// caller must discard both modules.
    type RunProtocol;

    /// JavaScript's `Function.prototype.call`: runs the interpreter on an encoded request, and returns its
    /// encoded answer.
    #[wasm_bindgen(method)]
    fn call(function: &RunProtocol, this: &JsValue, request: &[u8]) -> Vec<u8>;
}

impl Interpreter for RunProtocol {
    /// Request and answer cross as postcard bytes. An answer that cannot be decoded means that the two modules
    /// are of different releases.
    fn run(&self, code: &str, nodes: u16, task: &Task) -> Result<Answer, ProtocolError> {
        let request = postcard::to_allocvec(&(code, nodes, task));
        let answer = request.and_then(|request| postcard::from_bytes(&self.call(&JsValue::NULL, &request)));
        answer.unwrap_or_else(|_| {
            Err(ProtocolError::new(None, "the interpreter is of another release than the engine"))
        })
    }
}

/// Sets the interpreter for runs whose nodes are a protocol in JavaScript: the function `runProtocol` of
/// `splitbrain/script`.
///
/// # Errors
/// If it is no function.
#[wasm_bindgen(js_name = setProtocolInterpreter)]
pub fn set_protocol_interpreter(
    #[wasm_bindgen(unchecked_param_type = "(request: Uint8Array) => Uint8Array")] run: JsValue,
) -> Result<(), JsError> {
    let run: Function =
        run.dyn_into().map_err(|_| Code::InvalidArgument.error("an interpreter must be a function"))?;
    set_runtime(Runtime::new(Rc::new(run.unchecked_into::<RunProtocol>())));
    Ok(())
}

/// What a few short runs have shown of a protocol.
#[derive(Serialize, Tsify)]
struct ProtocolTrial {
    /// False if the protocol cannot run: it does not load, or it keeps state where the engine cannot see it.
    runs: bool,
    /// Why it cannot run, or else the first error of a handler or a property in those runs.
    mistake: Option<ProtocolMistake>,
    /// The fields of a node, such as `acceptor.promised`.
    fields: Vec<String>,
    /// The time of the last request that it plans, in microseconds.
    planned: u64,
    /// What it states with `assume(…)`.
    assumptions: Vec<StatedAssumption>,
    /// The names of the properties that it declares.
    properties: Vec<String>,
    /// The names of its nodes, without the client.
    names: Vec<String>,
}

/// An assumption of a protocol.
#[derive(Serialize, Tsify)]
struct StatedAssumption {
    /// Its stable name, such as `links` or `own-1`.
    id: String,
    /// What it says, for people.
    title: String,
    /// The line of its `assume`.
    line: u32,
}

/// Returns the number of nodes that a protocol states with `cluster(…)`; nothing if it states none, or fails
/// before it does. This runs the code outside of its handlers.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = protocolNodes)]
#[must_use]
pub fn protocol_nodes(code: &str) -> Option<u16> {
    runtime().declared_nodes(code)
}

/// Loads the protocol `code` for so many nodes, and tries it in a few short runs. Returns whether it can run,
/// its first error and its fields. Do this before you open a run with it.
///
/// # Errors
/// None that a caller could cause.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = tryProtocol, unchecked_return_type = "ProtocolTrial")]
pub fn try_protocol(code: &str, nodes: u16) -> Result<JsValue, JsError> {
    let config = Config::of_protocol(Protocol::new(code, nodes), &runtime());
    let (runs, mistake) = match trial(&config) {
        Ok(first_mistake) => (true, first_mistake),
        Err(why_it_cannot_run) => (false, Some(why_it_cannot_run)),
    };
    // The outline lists what the protocol declares. Its plan has the requests of clients, with times in
    // milliseconds.
    let program = runs.then(|| config.loaded().ok().flatten()).flatten();
    let outline = program.as_ref().map(|program| program.outline().clone()).unwrap_or_default();
    let assumptions = program.iter().flat_map(|program| program.assumptions().list());
    let names = program.iter().flat_map(|program| (0..nodes).map(|node| program.node_name(NodeId(node))));
    to_js(&ProtocolTrial {
        assumptions: assumptions
            .map(|one| StatedAssumption { id: one.id.to_string(), title: one.title.clone(), line: one.line })
            .collect(),
        properties: outline.claims.into_iter().map(|property| property.name).collect(),
        names: names.collect(),
        runs,
        mistake: mistake.map(ProtocolMistake::from),
        fields: outline.fields.into_iter().map(|field| field.name).collect(),
        planned: outline.plan.last().map_or(0, |last| u64::from(last.at) * 1_000),
    })
}

/// A run with another protocol.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Rerun {
    /// The run, saved at the same time as the one before.
    script: String,
    /// The number of actions that are left out, because the message, the timer or the node that they need is
    /// not there.
    left_out: u32,
}

/// Repeats the saved run `script` with the protocol `code` on so many nodes, to show what an edit changes.
/// The seed is the same, and so are the actions (faults and requests) and their times.
///
/// # Errors
/// If the text is not the saved run of a protocol, or the new protocol does not load.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = withProtocol, unchecked_return_type = "Rerun")]
pub fn with_protocol(script: &str, code: &str, nodes: u16) -> Result<JsValue, JsError> {
    // No input texts of jobs are passed, and `true` allows the user's code to run.
    let script = read(script, &[], true)?;
    // With `quiet`, a run leaves out the requests that the protocol plans. The new run keeps this setting.
    let quiet = script
        .config
        .protocol
        .as_ref()
        .ok_or_else(|| Code::InvalidSavedRun.error("this run has no protocol"))?
        .quiet;
    let config =
        Config { protocol: Some(Protocol { quiet, ..Protocol::new(code, nodes) }), ..script.config.clone() };
    let (script, left_out) = rerun(&script, config).map_err(|why| Code::InvalidArgument.error(why))?;
    to_js(&Rerun { script: script.to_json()?, left_out })
}

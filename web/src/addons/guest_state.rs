//! What can be seen inside the program of a user that runs as a server.

use crate::Playground;
use crate::javascript::convert::to_js;
use serde::Serialize;
use splitbrain::addons::go::goroutines::{self, Goroutine};
use splitbrain::cluster::evidence::guest;
use splitbrain::node::NodeId;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// What a server's program says of itself.
#[derive(Serialize, Tsify)]
struct GuestState<'a> {
    /// Its state: the fields of the program's own struct, as Go prints them.
    state: &'a str,
    /// Where each goroutine stands in the source code, as Go prints it.
    goroutines: &'a str,
    /// The goroutines in the user's own code: what each waits for, and its functions from the innermost on.
    #[tsify(type = "{ waits: string; frames: { name: string; place: string }[] }[]")]
    stacks: Vec<Goroutine<'a>>,
}

/// What a server's program printed in one step. If it ended there, this has the whole trace.
#[derive(Serialize, Tsify)]
struct Printed<'a> {
    at: u64,
    step: u64,
    text: &'a str,
}

/// Returns the state and the goroutine stacks of the user's program on the server `node`; null if it is down
/// or runs our Raft. The run does not change.
///
/// # Errors
/// None that a caller could cause.
#[wasm_bindgen(js_name = guestState, unchecked_return_type = "GuestState | null")]
pub fn guest_state(run: &Playground, node: u16) -> Result<JsValue, JsError> {
    let world = run.run().timeline().world();
    // A guest is the user's program on a server. `tell` returns two texts: its state and its goroutines'
    // stacks.
    let dump = guest(world, NodeId(node)).map(|guest| guest.dump(world.now()));
    to_js(&dump.as_ref().map(|[state, goroutines]| GuestState {
        state,
        goroutines,
        stacks: goroutines::read(goroutines),
    }))
}

/// Returns the latest texts that the user's program on the server `node` has printed up to this moment,
/// oldest first, also if the server is down.
///
/// # Errors
/// None that a caller could cause.
#[wasm_bindgen(unchecked_return_type = "Printed[]")]
pub fn printed(run: &Playground, node: u16) -> Result<JsValue, JsError> {
    // The run's checkers (`subject`) keep the printed texts, so the texts outlast a crash of the server.
    let texts = run.run().timeline().system().evidence().printed(NodeId(node));
    to_js(
        &texts
            .map(|printed| Printed {
                at: printed.moment.at.0,
                step: printed.moment.step,
                text: &printed.text,
            })
            .collect::<Vec<_>>(),
    )
}

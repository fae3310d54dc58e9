//! Holds the runtime of protocols that users write, and converts what only such a run has for the page. This crate cannot reach an
//! interpreter for them. The extras module can: it includes this crate, and sets the runtime here.

use crate::moment::Micros;
use serde::Serialize;
use splitbrain::cluster::protocol::handler_line;
use splitbrain::cluster::{Member, Watch};
use splitbrain::protocols::scripted::{self, Runtime};
use splitbrain::sim::World;
use std::cell::RefCell;
use tsify::Tsify;

thread_local! {
    static RUNTIME: RefCell<Runtime> = RefCell::default();
}

/// Sets the runtime, which gives a run the interpreter of users' protocols, for the runs that are opened from now on.
pub fn set_runtime(runtime: Runtime) {
    RUNTIME.set(runtime);
}

/// Returns the runtime that was set last; before that, one without an interpreter.
#[must_use]
pub fn runtime() -> Runtime {
    RUNTIME.with_borrow(Runtime::clone)
}

/// What a frame says of a user's protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct ProtocolFrame {
    /// The line of the handler that the last step called; null if it called none.
    pub line: Option<u32>,
    /// The first error with which a node has crashed so far.
    pub failure: Option<ProtocolMistake>,
    /// The names of the fields that a node keeps on its disk. The other fields of `Shown` are in its memory.
    pub on_disk: Vec<String>,
    /// The number of messages that nodes have sent to other nodes so far.
    pub messages: u64,
    /// The time within which half of the answered requests were answered; null if none was.
    pub median: Option<Micros>,
}

/// An error in a user's protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ProtocolMistake {
    /// The line, from 1; null if no line is to blame.
    pub line: Option<u32>,
    /// What is wrong and how to correct it.
    pub message: String,
}

impl From<scripted::ProtocolError> for ProtocolMistake {
    fn from(scripted::ProtocolError { line, message, .. }: scripted::ProtocolError) -> ProtocolMistake {
        ProtocolMistake { line, message }
    }
}

/// Returns what the page shows of a user's protocol at this moment; none if the nodes run none. `watch.claims()` is the checker that
/// follows such a protocol.
pub(crate) fn frame(world: &World<Member>, watch: &Watch) -> Option<ProtocolFrame> {
    let claims = watch.claims()?;
    let on_disk = claims.program().outline().fields.iter().filter(|field| field.is_on_disk);
    // `asked` has every request that the run's client has made, with its answer if one has come.
    let answers = claims.client().asked.iter().filter_map(|(_, asked)| asked.answer.as_ref());
    let mut waits: Vec<Micros> = answers.map(|answer| answer.waited.0).collect();
    waits.sort_unstable();
    Some(ProtocolFrame {
        messages: claims.messages(),
        median: waits.get(waits.len() / 2).copied(),
        line: handler_line(claims.program(), world.last_step()),
        failure: claims.failure().cloned().map(ProtocolMistake::from),
        on_disk: on_disk.map(|field| field.name.clone()).collect(),
    })
}

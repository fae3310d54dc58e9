//! The space-time diagram of a run for the page. The events cross as columns of numbers: there can be two
//! hundred thousand of them.

use crate::javascript::convert::to_js;
use crate::run::Run;
use js_sys::{Float64Array, Uint8Array, Uint16Array, Uint32Array};
use serde::Serialize;
use serde_wasm_bindgen::preserve;
use splitbrain::base::time::Time;
use splitbrain::describe::diagram::{Counts, Diagram as CoreDiagram, Event, EventKind, Window};
use splitbrain::node::NodeId;
use splitbrain::sim::timeline::Target;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// The largest number of steps of one call. They take less than a tenth of a second.
const STEPS_PER_CALL: u64 = 16_000;

/// The diagram of a run up to some moment.
#[wasm_bindgen]
pub struct Diagram {
    diagram: CoreDiagram,
}

/// Events in the order of time, as columns. `none` is 65535 in 16 bits, 255 in 8 bits, and -1 in the others.
#[derive(Serialize, Tsify)]
struct DiagramEvents {
    /// The step in which it happened, or in which the message was sent that did not arrive.
    #[serde(with = "preserve")]
    step: Float64Array,
    /// In microseconds, like all times.
    #[serde(with = "preserve")]
    at: Float64Array,
    /// The step that caused it.
    #[serde(with = "preserve")]
    cause: Float64Array,
    /// The place of what happened in `DiagramWords.events`.
    #[serde(with = "preserve")]
    what: Uint8Array,
    /// Where it happened. A message that did not arrive belongs to its sender.
    #[serde(with = "preserve")]
    node: Uint16Array,
    /// The node at the other end of the message.
    #[serde(with = "preserve")]
    other: Uint16Array,
    /// When the message was sent.
    #[serde(with = "preserve")]
    sent: Float64Array,
    /// When it arrives, or would arrive if it were not lost.
    #[serde(with = "preserve")]
    due: Float64Array,
    /// The place of the message's kind in `DiagramWords.kinds`.
    #[serde(with = "preserve")]
    kind: Uint8Array,
    /// The sender's term.
    #[serde(with = "preserve")]
    term: Float64Array,
}

/// The number of events of each node in periods of equal length, from the beginning of the run.
#[derive(Serialize, Tsify)]
struct DiagramCounts {
    /// The length of a period.
    length: u64,
    nodes: u32,
    /// The counts of all nodes in the first period, then those in the second, and so on.
    #[serde(with = "preserve")]
    counts: Uint32Array,
}

/// What the numbers in `DiagramEvents` mean.
#[derive(Serialize, Tsify)]
struct DiagramWords {
    #[tsify(
        type = r#"("start" | "receive" | "miss" | "timeout" | "write" | "configure" | "ask" | "fault" | "crash" | "lose" | "fly")[]"#
    )]
    events: &'static [&'static str],
    kinds: Vec<DiagramKind>,
}

/// A kind of message.
#[derive(Serialize, Tsify)]
struct DiagramKind {
    name: &'static str,
    letter: &'static str,
    reply: bool,
}

/// A time in which a node was down; `to` is null while it is.
#[derive(Serialize, Tsify)]
struct DiagramOutage {
    node: u16,
    from: f64,
    to: Option<f64>,
}

#[wasm_bindgen]
impl Diagram {
    /// Opens the diagram of a run from its saved run, with no events yet: `advance` adds them. `texts` are the
    /// job inputs that the saved run names by their hashes. Programs that users have written run only if
    /// `programs` is true.
    ///
    /// # Errors
    /// If the text is not a saved run.
    pub fn open(script: &str, texts: Vec<String>, programs: bool) -> Result<Diagram, JsError> {
        let run = Run::from_saved_run(script, texts, programs)?.into_timeline();
        Ok(Diagram { diagram: CoreDiagram::new(run) })
    }

    /// Switches to the changed run in `script`.
    /// The events are kept if the runs differ only after the diagram's end; otherwise it starts again.
    /// `texts` and `programs` are as in `open`.
    ///
    /// # Errors
    /// If the text is not a saved run.
    pub fn follow(&mut self, script: &str, texts: Vec<String>, programs: bool) -> Result<(), JsError> {
        self.diagram.follow(Run::from_saved_run(script, texts, programs)?.into_timeline());
        Ok(())
    }

    /// Extends the diagram towards the time `at` (microseconds) and the step numbered `step`, by about 16,000
    /// steps at most. Returns true when it has reached them.
    pub fn advance(&mut self, at: f64, step: f64) -> bool {
        let to = Target { at: Time(at as u64), step: Some(step as u64) };
        self.diagram.advance(to, STEPS_PER_CALL)
    }

    /// Returns the virtual time at which the diagram ends so far, in microseconds.
    pub fn until(&self) -> f64 {
        self.diagram.now().at.0 as f64
    }

    /// Returns the events and the messages in flight between two virtual times (microseconds), or only counts
    /// if there are too many.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "DiagramEvents | DiagramCounts")]
    pub fn between(&self, from: f64, to: f64) -> Result<JsValue, JsError> {
        match self.diagram.between(Time(from as u64), Time(to as u64)) {
            Window::Events(events) => to_js(&columns(&events)),
            Window::Counts(Counts { length, nodes, counts }) => to_js(&DiagramCounts {
                length: length.0,
                nodes: nodes.into(),
                counts: counts.as_slice().into(),
            }),
        }
    }

    /// Returns the times in which nodes were down.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "DiagramOutage[]")]
    pub fn outages(&self) -> Result<JsValue, JsError> {
        let outages = self.diagram.outages().iter().map(|outage| DiagramOutage {
            node: outage.node.0,
            from: outage.from.0 as f64,
            to: outage.to.map(|to| to.0 as f64),
        });
        to_js(&outages.collect::<Vec<_>>())
    }

    /// Describes the step numbered `step`; null if there is none. With `to`, describes the step's message to
    /// that node that did not arrive.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "DiagramDescription | null")]
    pub fn describe(&self, step: f64, to: Option<u16>) -> Result<JsValue, JsError> {
        to_js(&self.diagram.describe(step as u64, to.map(NodeId)))
    }

    /// Returns what led to the violation of a protocol's property; null if the property has held as far as
    /// the diagram goes.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(js_name = causalChain, unchecked_return_type = "CausalChain | null")]
    pub fn causal_chain(&self, property: &str) -> Result<JsValue, JsError> {
        to_js(&self.diagram.causal_chain(property))
    }

    /// Returns the names for the numbers in the columns `what` and `kind` of `DiagramEvents`.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "DiagramWords")]
    pub fn words() -> Result<JsValue, JsError> {
        names_for_page(CoreDiagram::kinds())
    }

    /// Like `words`, but the kinds of message also include those of this run's protocol, if a user has
    /// written it.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(js_name = protocolWords, unchecked_return_type = "DiagramWords")]
    pub fn protocol_words(&self) -> Result<JsValue, JsError> {
        names_for_page(self.diagram.own_kinds())
    }
}

/// Builds the `DiagramWords` for the page: the names of all kinds of event, and of these kinds of message.
fn names_for_page(kinds: Vec<&'static splitbrain::node::Kind>) -> Result<JsValue, JsError> {
    let kinds = kinds.into_iter().map(|kind| DiagramKind {
        name: kind.name,
        letter: kind.letter,
        reply: kind.is_reply,
    });
    to_js(&DiagramWords { events: EventKind::NAMES, kinds: kinds.collect() })
}

/// Converts events to one typed array for each field.
fn columns(events: &[Event]) -> DiagramEvents {
    // Returns the event's message, with its other end and its times; none if the event has no message.
    let message = |event: &Event| event.message;
    // Each of these three builds one column, from a function that picks the value of an event.
    let float_column = |value: &dyn Fn(&Event) -> Option<u64>| {
        let column: Vec<f64> =
            events.iter().map(|event| value(event).map_or(-1.0, |number| number as f64)).collect();
        Float64Array::from(column.as_slice())
    };
    let node_column = |value: &dyn Fn(&Event) -> Option<NodeId>| {
        let column: Vec<u16> =
            events.iter().map(|event| value(event).map_or(u16::MAX, |node| node.0)).collect();
        Uint16Array::from(column.as_slice())
    };
    let byte_column = |value: &dyn Fn(&Event) -> u8| {
        let column: Vec<u8> = events.iter().map(value).collect();
        Uint8Array::from(column.as_slice())
    };
    DiagramEvents {
        step: float_column(&|event| Some(event.step)),
        at: float_column(&|event| Some(event.at.0)),
        cause: float_column(&|event| event.cause),
        what: byte_column(&|event| event.what as u8),
        node: node_column(&|event| event.node),
        other: node_column(&|event| message(event).map(|message| message.other)),
        sent: float_column(&|event| message(event).map(|message| message.sent.0)),
        due: float_column(&|event| message(event)?.due.map(|at| at.0)),
        kind: byte_column(&|event| message(event).map_or(u8::MAX, |message| message.kind)),
        term: float_column(&|event| message(event)?.term),
    }
}

//! Histories of operations, read from a file or taken from a run. They can be checked for linearizability and written in
//! several formats.

use crate::give;
use crate::record::drawn_record;
use js_sys::Function;
use serde::Serialize;
use splitbrain::check::history::record::{self, Record};
use splitbrain::check::history::{self, jepsen, lines, porcupine};
use splitbrain::check::linearizable::{Judge, Model, Operation, Value, Verdict};
use splitbrain::protocols::kv::Session;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** What a history is one of. */
export type HistoryModel = "register" | "kv" | "queue" | "versions";

/** An operation of a history. */
export interface HistoryOperation {
    /** Who called. */
    process: number;
    key: string | null;
    /** In words: `x: read → 1`. */
    text: string;
    /** Whether it leaves the object as it is. */
    reads: boolean;
    /** In the file's own unit; in microseconds in the history of a run, and of a test if its record is timed. */
    called: number;
    /** null if nobody learned what came of it. */
    returned: number | null;
    /** The line of the file, from 1; null in the history of a run or of a test. */
    line: number | null;
    /** In the history of a run: which operation it is, and the steps of its call and its return. */
    origin: { client: number; life: number; number: number; calledStep: number; returnedStep: number | null } | null;
}

/** What is said of the operations of one key. */
export interface JudgedKey {
    key: string | null;
    /** How many there are. */
    operations: number;
    verdict: "yes" | "no" | "undecided";
    /** Places of operations: the one linearization, or the longest partial ones, longest first. */
    orders: number[][];
    /** The operation that nothing explains. */
    blamed: number | null;
    /** It, and what cannot be placed before it either. */
    unplaced: number[];
    /** What the key holds after the longest partial linearization. */
    held: string | null;
}

/** A history that was judged, as far as the steps allowed. */
export interface JudgedHistory {
    verdict: "yes" | "no" | "undecided";
    steps: number;
    keys: JudgedKey[];
}

/** Called now and then: steps taken, keys decided, keys in all. */
export type HistoryProgress = (steps: number, decided: number, of: number) => void;
"#;

/// The number of steps between two reports of progress.
const SLICE: u64 = 50_000;

/// The largest number of characters that are shown of a text.
const SHOWN: usize = 120;

/// A history of operations.
#[wasm_bindgen]
pub struct History {
    pub(crate) model: Model,
    pub(crate) operations: Vec<Operation>,
    pub(crate) source: Source,
}

/// The origin of a history.
pub(crate) enum Source {
    /// A file, with the line of each operation.
    File(Vec<u32>),
    /// A run, with the origin of each operation.
    Run(Vec<Origin>),
    /// The record of a test that the course's tester wrote.
    Record(Box<Record>),
}

/// The identity of an operation in a run, and when it was called and returned.
pub(crate) struct Origin {
    pub(crate) session: Session,
    pub(crate) number: u64,
    pub(crate) called: splitbrain::check::Moment,
    pub(crate) returned: Option<splitbrain::check::Moment>,
}

#[derive(Serialize)]
pub(crate) struct Drawn {
    pub(crate) process: u64,
    pub(crate) key: Option<String>,
    pub(crate) text: String,
    pub(crate) reads: bool,
    pub(crate) called: u64,
    pub(crate) returned: Option<u64>,
    pub(crate) line: Option<u32>,
    pub(crate) origin: Option<DrawnOrigin>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct DrawnOrigin {
    client: u16,
    life: u64,
    number: u64,
    called_step: u64,
    returned_step: Option<u64>,
}

#[derive(Serialize)]
struct Judged {
    verdict: &'static str,
    steps: u64,
    keys: Vec<JudgedKey>,
}

#[derive(Serialize)]
struct JudgedKey {
    key: Option<String>,
    operations: u32,
    verdict: &'static str,
    orders: Vec<Vec<u32>>,
    blamed: Option<u32>,
    unplaced: Vec<u32>,
    held: Option<String>,
}

#[wasm_bindgen]
impl History {
    /// Reads a history in Jepsen's EDN format, as lines of JSON with one operation each, or from the page that the course's
    /// tester writes. Such a page tells its model itself.
    ///
    /// # Errors
    /// If the text is not a history. The error gives line, column, what was expected and what was found.
    pub fn read(
        text: &str,
        #[wasm_bindgen(unchecked_param_type = "HistoryModel")] model: &str,
    ) -> Result<History, JsError> {
        let model = model_named(model)?;
        if record::is_one(text) {
            let mut record = record::read(text).map_err(|error| JsError::new(&error.to_string()))?;
            let (model, operations) = match &mut record.history {
                Ok((model, operations)) => (*model, core::mem::take(operations)),
                Err(_) => (model, Vec::new()),
            };
            return Ok(History { model, operations, source: Source::Record(Box::new(record)) });
        }
        let history::History { operations, lines } =
            history::read(text, model).map_err(|error| JsError::new(&error.to_string()))?;
        Ok(History { model, operations, source: Source::File(lines) })
    }

    /// Returns the operations in the order of their calls.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "HistoryOperation[]")]
    pub fn operations(&self) -> Result<JsValue, JsError> {
        if let Source::Record(record) = &self.source {
            return give(&crate::record::operations(record, &self.operations));
        }
        let drawn = |(place, operation): (usize, &Operation)| self.drawn(place, operation);
        give(&self.operations.iter().enumerate().map(drawn).collect::<Vec<_>>())
    }

    /// Returns what the record of a test tells besides its operations; null for any other history.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "TestRecord | null")]
    pub fn record(&self) -> Result<JsValue, JsError> {
        let Source::Record(record) = &self.source else { return Ok(JsValue::NULL) };
        give(&drawn_record(record, self.model))
    }

    /// Checks if the history is linearizable, in at most `steps` steps.
    ///
    /// # Errors
    /// If an operation of a test is not understood, or any exception that `progress` throws.
    #[wasm_bindgen(unchecked_return_type = "JudgedHistory")]
    pub fn judge(
        &self,
        steps: f64,
        #[wasm_bindgen(unchecked_param_type = "HistoryProgress")] progress: &Function,
    ) -> Result<JsValue, JsValue> {
        let judge = self.judged(steps, progress)?;
        let answer = Judged {
            verdict: verdict(&judge),
            steps: judge.steps(),
            keys: judge.parts().iter().map(|part| key(&judge, part)).collect(),
        };
        Ok(give(&answer)?)
    }

    /// Returns the history as Jepsen's EDN, as lines of JSON, or as the data for Porcupine's visualization. The last form
    /// includes the result of a check in at most `steps` steps.
    ///
    /// # Errors
    /// If the format does not exist, or any exception that `progress` throws.
    pub fn write(
        &self,
        #[wasm_bindgen(unchecked_param_type = "\"edn\" | \"lines\" | \"porcupine\"")] form: &str,
        steps: f64,
        #[wasm_bindgen(unchecked_param_type = "HistoryProgress")] progress: &Function,
    ) -> Result<String, JsValue> {
        match form {
            "edn" => Ok(jepsen::write(&self.operations)),
            "lines" => Ok(lines::write(&self.operations)),
            "porcupine" => Ok(porcupine::write(&self.operations, &self.judged(steps, progress)?)),
            _ => Err(JsError::new("a history is written as edn, lines or porcupine").into()),
        }
    }
}

impl History {
    fn judged(&self, steps: f64, progress: &Function) -> Result<Judge<'_>, JsValue> {
        if let Source::Record(record) = &self.source
            && let Err(unclear) = &record.history
        {
            return Err(JsError::new(&unclear.to_string()).into());
        }
        let mut judge = Judge::new(&self.operations, self.model);
        advance(&mut judge, steps, progress)?;
        Ok(judge)
    }

    fn drawn(&self, place: usize, operation: &Operation) -> Drawn {
        let mut drawn = Drawn {
            process: operation.process,
            key: operation.key.as_ref().map(|key| cut(key.as_str())),
            text: cut(&operation.to_string()),
            reads: operation.call.is_read(),
            called: operation.called,
            returned: operation.returned.as_ref().map(|&(at, _)| at),
            line: None,
            origin: None,
        };
        match &self.source {
            Source::File(lines) => drawn.line = lines.get(place).copied(),
            Source::Record(_) => {}
            Source::Run(origins) => {
                if let Some(Origin { session, number, called, returned }) = origins.get(place) {
                    (drawn.called, drawn.returned) = (called.at.0, returned.map(|moment| moment.at.0));
                    drawn.origin = Some(DrawnOrigin {
                        client: session.client.0,
                        life: session.incarnation,
                        number: *number,
                        called_step: called.step,
                        returned_step: returned.map(|moment| moment.step),
                    });
                }
            }
        }
        drawn
    }
}

pub(crate) fn model_named(name: &str) -> Result<Model, JsError> {
    let unknown =
        || JsError::new(&format!("there is no model `{name}`: there are register, kv, queue and versions"));
    history::model_named(name).ok_or_else(unknown)
}

/// Checks the history in slices and reports progress after each. To stop the check early, the page terminates the worker
/// that runs it.
pub(crate) fn advance(judge: &mut Judge<'_>, steps: f64, progress: &Function) -> Result<(), JsValue> {
    // A value that is not a number becomes zero, and a value that is too large becomes the largest possible number.
    let most = steps as u64;
    while !judge.advance(SLICE.min(most.saturating_sub(judge.steps()))) && judge.steps() < most {
        let of = judge.parts().len();
        let decided = judge.parts().iter().filter(|part| part.verdict != Verdict::Undecided).count();
        let [steps, decided, of] = [judge.steps() as f64, decided as f64, of as f64].map(JsValue::from);
        progress.call3(&JsValue::NULL, &steps, &decided, &of)?;
    }
    Ok(())
}

pub(crate) fn verdict(judge: &Judge<'_>) -> &'static str {
    match judge.is_linearizable() {
        Some(true) => "yes",
        Some(false) => "no",
        None => "undecided",
    }
}

fn key(judge: &Judge<'_>, part: &splitbrain::check::linearizable::Part) -> JudgedKey {
    let mut key = JudgedKey {
        key: part.key.as_ref().map(|key| cut(key.as_str())),
        operations: part.operations.len() as u32,
        verdict: "undecided",
        orders: Vec::new(),
        blamed: None,
        unplaced: Vec::new(),
        held: None,
    };
    match &part.verdict {
        Verdict::Yes(order) => {
            key.verdict = "yes";
            key.orders.push(order.clone());
        }
        Verdict::No(failure) => {
            key.verdict = "no";
            key.orders.clone_from(&failure.partial);
            key.orders.sort_by_key(|order| core::cmp::Reverse(order.len()));
            key.blamed = Some(failure.blamed);
            key.unplaced.clone_from(&failure.unplaced);
            let longest = key.orders.first().map(|order| judge.held_after(order));
            let held = longest.and_then(|mut held| held.pop()).unwrap_or_default();
            key.held = Some(if held.is_empty() { "nil".to_owned() } else { told(&held) });
        }
        Verdict::Undecided => {}
    }
    key
}

/// Returns the contents of an object as a text.
fn told(held: &[Value]) -> String {
    let one = |value: &Value| match value {
        None => "nil".to_owned(),
        Some(text) if text.is_empty() => "\"\"".to_owned(),
        Some(text) => cut(text.as_str()),
    };
    cut(&held.iter().map(one).collect::<Vec<_>>().join(" "))
}

pub(crate) fn cut(text: &str) -> String {
    match text.char_indices().nth(SHOWN) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

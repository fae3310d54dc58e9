//! The logs of other people's Raft servers: read, put in order, checked, and matched against log patterns.
//! The facts cross as columns of numbers.

pub mod play;

use crate::to_js;
use js_sys::{Float64Array, Int32Array, Uint8Array, Uint32Array};
use serde::Serialize;
use serde_wasm_bindgen::preserve;
use splitbrain_logs::{Fact, Kind, Logs, Message, meanings};
use splitbrain_web::javascript::error::Code;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// The logs of some servers. Add the files, call `advance` until it returns 1, and ask.
#[wasm_bindgen]
#[derive(Default)]
pub struct ServerLogs {
    pub(crate) logs: Logs,
}

/// The facts of one part of the logs in corrected order, as columns of one length.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct LogFacts {
    /// Microseconds since the first fact. It never falls.
    #[serde(with = "preserve")]
    at: Float64Array,
    #[serde(with = "preserve")]
    file: Uint32Array,
    /// From 1.
    #[serde(with = "preserve")]
    line: Uint32Array,
    /// The place of the line's writer in `LogsReport.servers`.
    #[serde(with = "preserve")]
    server: Uint32Array,
    /// The place of what happened in `kinds`.
    #[serde(with = "preserve")]
    kind: Uint8Array,
    /// -1 if it is not logged.
    #[serde(with = "preserve")]
    term: Float64Array,
    /// 0 if it is not logged, 1 for a follower, 2 for a candidate, 3 for a leader.
    #[serde(with = "preserve")]
    role: Uint8Array,
    /// The other server, or -1.
    #[serde(with = "preserve")]
    other: Int32Array,
    /// The fact that sent what this one received, or -1. The message between the two is that fact's.
    #[serde(with = "preserve")]
    cause: Int32Array,
    /// The place of the message's kind in `messages`, or -1.
    #[serde(with = "preserve")]
    message: Int32Array,
    kinds: &'static [&'static str],
    messages: Vec<LogMessage>,
    /// The time of the first fact in microseconds since 1970, to be printed as UTC. Null if the lines have no
    /// time of day.
    origin: Option<f64>,
    /// False if the lines have no time. The facts are then a millisecond apart.
    has_clock: bool,
}

/// A kind of message.
#[derive(Serialize, Tsify)]
struct LogMessage {
    name: &'static str,
    letter: &'static str,
    reply: bool,
}

#[wasm_bindgen]
impl ServerLogs {
    /// Creates logs without a file.
    #[wasm_bindgen(constructor)]
    pub fn new() -> ServerLogs {
        ServerLogs::default()
    }

    /// Adds a file.
    ///
    /// # Errors
    /// If it is no text. Nothing changes then.
    pub fn add(&mut self, name: &str, bytes: Vec<u8>) -> Result<(), JsError> {
        self.logs.add_owned(name, bytes).map_err(|why| Code::InvalidFile.error(why))
    }

    /// Sets the log patterns, or none with an empty text. Reading begins anew.
    ///
    /// # Errors
    /// If a line of the patterns is invalid. Nothing changes then.
    #[wasm_bindgen(js_name = setPatterns)]
    pub fn set_patterns(&mut self, patterns: &str) -> Result<(), JsError> {
        self.logs.set_patterns(patterns).map_err(|why| Code::InvalidFile.error(why))
    }

    /// Reads about so many bytes more. Returns the share that is done, which is 1 only when all is read and
    /// checked.
    #[expect(clippy::float_arithmetic, reason = "the share only moves a progress bar")]
    pub fn advance(&mut self, bytes: f64) -> f64 {
        if !self.logs.advance(bytes as usize) {
            return 1.0;
        }
        let (read, all) = self.logs.progress();
        read as f64 / all as f64
    }

    /// Chooses the part that is shown: a group, or one test of several.
    ///
    /// # Errors
    /// If there is no such part.
    pub fn choose(&mut self, part: usize) -> Result<(), JsError> {
        self.logs.choose(part).map_err(|why| Code::InvalidArgument.error(why))
    }

    /// Returns the verdicts and what happened. Until all is read it has no parts and no verdicts.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "LogsReport")]
    pub fn report(&self) -> Result<JsValue, JsError> {
        to_js(&self.logs.report())
    }

    /// Returns the facts of the chosen part.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "LogFacts")]
    pub fn facts(&self) -> Result<JsValue, JsError> {
        let part = self.logs.part();
        let facts = part.facts.as_slice();
        let index = |index: Option<u32>| index.map_or(-1, |index| index as i32);
        to_js(&LogFacts {
            at: Float64Array::from(&*column(facts, |fact| fact.at as f64)),
            file: Uint32Array::from(&*column(facts, |fact| fact.place.file)),
            line: Uint32Array::from(&*column(facts, |fact| fact.place.line)),
            server: Uint32Array::from(&*column(facts, |fact| fact.server)),
            kind: Uint8Array::from(&*column(facts, |fact| fact.kind as u8)),
            term: Float64Array::from(&*column(facts, |fact| fact.term.map_or(-1.0, |term| term as f64))),
            role: Uint8Array::from(&*column(facts, |fact| fact.role.map_or(0, |role| role as u8))),
            other: Int32Array::from(&*column(facts, |fact| index(fact.other))),
            cause: Int32Array::from(&*column(facts, |fact| index(fact.cause))),
            message: Int32Array::from(&*column(facts, |fact| {
                fact.message.map_or(-1, |message| message as i32)
            })),
            kinds: &Kind::NAMES,
            messages: Message::LABELS.map(|(name, letter, reply)| LogMessage { name, letter, reply }).into(),
            origin: part.origin.map(|origin| origin as f64),
            has_clock: part.has_clock,
        })
    }

    /// Returns the line of a fact of the chosen part.
    ///
    /// # Errors
    /// If there is no such fact.
    #[wasm_bindgen(unchecked_return_type = "LogPlace")]
    pub fn place(&self, fact: usize) -> Result<JsValue, JsError> {
        let missing = || Code::InvalidArgument.error(format!("There is no fact {fact}."));
        to_js(&self.logs.part().facts.get(fact).ok_or_else(missing)?.place)
    }

    /// Describes a fact of the chosen part in one sentence. Returns an empty text if there is no such fact.
    pub fn describe(&self, fact: usize) -> String {
        self.logs.part().describe(fact)
    }

    /// Returns up to `count` lines of a file, beginning with the line `from`. Lines count from 1.
    pub fn lines(&self, file: usize, from: f64, count: f64) -> Vec<String> {
        self.logs.lines(file, from as u32, count as u32).into_iter().map(String::from).collect()
    }

    /// Returns the different sentences of the logs, from which patterns can be made. Their order does not
    /// depend on the patterns.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "LogSentence[]")]
    pub fn sentences(&self) -> Result<JsValue, JsError> {
        to_js(self.logs.sentences())
    }

    /// Returns the meanings that a sentence can be given.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "LogMeaning[]")]
    pub fn meanings(&self) -> Result<JsValue, JsError> {
        to_js(&meanings())
    }

    /// Returns the log pattern that gives a sentence a meaning. `fields` names what each of its slots is.
    ///
    /// # Errors
    /// If there is no such sentence, meaning or field, or if the fields do not fit the meaning.
    #[wasm_bindgen(js_name = patternLine)]
    pub fn pattern_line(
        &self,
        sentence: usize,
        meaning: &str,
        #[wasm_bindgen(unchecked_param_type = "(string | null)[]")] fields: Vec<JsValue>,
    ) -> Result<String, JsError> {
        let fields: Vec<Option<String>> = fields.iter().map(JsValue::as_string).collect();
        self.logs.pattern_line(sentence, meaning, &fields).map_err(|why| Code::InvalidArgument.error(why))
    }
}

fn column<T>(facts: &[Fact], value: impl Fn(&Fact) -> T) -> Vec<T> {
    facts.iter().map(value).collect()
}

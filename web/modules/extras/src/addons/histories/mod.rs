//! Histories of operations, read from a file or taken from a run. They can be checked for linearizability and
//! written in several formats.

mod doubt;
mod of_run;
mod record;
pub mod drawn;
pub mod own_model;
mod counter;

use crate::addons::histories::own_model::{OwnModel, Scripted};
use crate::addons::histories::record::drawn_record;
use crate::to_js;
use counter::is_counter;
use doubt::HistoryDoubt;
use drawn::DrawnHistoryAnswers;
use js_sys::Function;
use serde::{Deserialize, Serialize};
use splitbrain::addons::histories::{self, Checked, File, Options, Values, jepsen, lines, porcupine};
use splitbrain::check::linearizable::{Checker, Failure, Model, Operation, Specification, Value, Verdict};
use splitbrain::protocols::kv::Session;
use splitbrain_course::Diagnosis;
use splitbrain_web::javascript::error::Code;
use splitbrain_web::raft::server::abbreviate;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen(typescript_custom_section)]
const CALLBACKS: &str = include_str!("callbacks.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const MODELS: &str =
    splitbrain_web::typescript::Source::one_of("HistoryModel", &histories::MODEL_NAMES).as_str();

/// The number of steps between two reports of progress.
const STEPS_PER_REPORT: u64 = 50_000;

/// The usual and the largest limit for the states of a search, in MiB. WebAssembly has 4 GiB for everything.
const MEMORY: u64 = 1024;
const MAX_MEMORY_MIB: u64 = 3072;

/// The number of operations that a report lists beside the blamed one.
const MAX_UNPLACED: usize = 20;

/// A history of operations.
#[wasm_bindgen]
pub struct History {
    file: File,
    /// In the history of a run, the origin of each operation.
    origins: Option<Vec<Origin>>,
    /// The user's model in JavaScript, if one replaces the built-in model.
    own: Option<Scripted>,
    /// The limit for the states of the search, in MiB.
    memory: u64,
}

/// How a history is read and checked.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
struct HistoryOptions {
    /// Without it, the calls in the file decide.
    #[tsify(type = "HistoryModel | undefined")]
    model: Option<String>,
    /// What a register, or each key of a store, holds at first, written as in EDN.
    #[tsify(type = "string | undefined")]
    initial: Option<String>,
    /// Whether a read of nil fits any value, as in Jepsen.
    #[tsify(type = "boolean | undefined")]
    nil_is_unknown: bool,
    /// The field that says which object a call is about, if that is not `key`.
    #[tsify(type = "string | undefined")]
    key: Option<String>,
    /// The field that says when an event happened, if that is not `time`.
    #[tsify(type = "string | undefined")]
    time: Option<String>,
    /// The fields that do not matter, separated by commas.
    #[tsify(type = "string | undefined")]
    ignore: Option<String>,
    /// How values are compared. Without it, a verdict that depends on that is undecided.
    #[tsify(type = r#""text" | "parsed" | undefined"#)]
    values: Option<String>,
    /// The MiB for the states of the search: 1024, and at most 3072.
    #[tsify(type = "number | undefined")]
    memory: Option<u64>,
}

/// The identity of an operation in a run, and when it was called and returned.
pub(crate) struct Origin {
    pub(crate) session: Session,
    pub(crate) number: u64,
    pub(crate) called: splitbrain::check::StepTime,
    pub(crate) returned: Option<splitbrain::check::StepTime>,
}

/// An operation of a history.
#[derive(Serialize, Tsify)]
pub(crate) struct HistoryOperation {
    /// The process that called.
    pub(crate) process: f64,
    pub(crate) key: Option<String>,
    /// In words: `x: read → 1`.
    pub(crate) text: String,
    /// Whether it leaves the object as it is.
    pub(crate) reads: bool,
    /// In the file's own unit; in microseconds in the history of a run, and of a test if its record is timed.
    pub(crate) called: f64,
    /// null if nobody learned what came of it.
    pub(crate) returned: Option<f64>,
    /// The line of the file, from 1; null in the history of a run or of a test.
    pub(crate) line: Option<u32>,
    /// In the history of a run: which operation it is, and the steps of its call and its return.
    pub(crate) origin: Option<OperationOrigin>,
}

impl From<&Operation> for HistoryOperation {
    fn from(operation: &Operation) -> HistoryOperation {
        HistoryOperation {
            process: operation.process as f64,
            key: operation.key.as_ref().map(|key| abbreviate(key.as_str())),
            text: abbreviate(&operation.to_string()),
            reads: operation.call.is_read(),
            called: operation.called as f64,
            returned: operation.returned.as_ref().map(|&(at, _)| at as f64),
            line: None,
            origin: None,
        }
    }
}

/// The identity of an operation in a run, and the steps of its call and its return.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(crate) struct OperationOrigin {
    client: u16,
    incarnation: u64,
    number: u64,
    called_step: u64,
    returned_step: Option<u64>,
}

/// A history that was checked, as far as the steps allowed.
#[derive(Serialize, Tsify)]
struct CheckedHistory {
    #[tsify(type = r#""yes" | "no" | "undecided""#)]
    verdict: &'static str,
    steps: u64,
    keys: Vec<CheckedKey>,
    #[tsify(type = r#"HistoryModel | "own""#)]
    model: &'static str,
    /// What was assumed or passed over when the file was read. Show it with the verdict.
    notes: Vec<String>,
    /// With “undecided”, what the verdict depends on; `keys` then show one reading of the file. With “no”,
    /// the convention by which the blamed answer is wrong.
    doubt: Option<HistoryDoubt>,
    /// Set if the search reached its limit of memory. If it is stuck, more steps do not help.
    shortage: Option<MemoryShortage>,
}

/// The report that a search reached its limit of memory.
#[derive(Serialize, Tsify)]
struct MemoryShortage {
    text: String,
    stuck: bool,
}

/// What is said of the operations of one key.
#[derive(Serialize, Tsify)]
struct CheckedKey {
    key: Option<String>,
    /// How many there are.
    operations: u32,
    #[tsify(type = r#""yes" | "no" | "undecided""#)]
    verdict: &'static str,
    /// Places of operations: the one linearization, or the longest partial ones, longest first.
    orders: Vec<Vec<u32>>,
    /// The operation that nothing explains.
    blamed: Option<u32>,
    /// It, and what cannot be placed before it either.
    unplaced: Vec<u32>,
    /// What the key holds after the longest partial linearization.
    held: Option<String>,
}

/// The verdict on a history file.
#[derive(Serialize, Tsify)]
struct HistoryReport {
    #[tsify(type = r#""yes" | "no" | "undecided""#)]
    verdict: &'static str,
    /// The verdict and its reasons, as lines of text.
    text: String,
    /// What Porcupine's page draws, if it was asked for.
    drawing: Option<String>,
    #[tsify(type = r#"HistoryModel | "own""#)]
    model: &'static str,
    /// The number of operations.
    operations: u32,
    /// The number of keys.
    keys: u32,
    steps: u64,
    /// What was assumed or passed over when the file was read.
    notes: Vec<String>,
    doubt: Option<HistoryDoubt>,
    shortage: Option<MemoryShortage>,
    /// Set if the verdict is “no”.
    failure: Option<HistoryFailure>,
    /// Set if the history is drawn as bars.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    drawn: Option<DrawnHistoryAnswers>,
}

/// The reason why a history is not linearizable.
#[derive(Serialize, Tsify)]
struct HistoryFailure {
    /// The first operation whose answer nothing explains.
    blamed: HistoryOperation,
    /// At most 20 other operations that fit into no order with it.
    unplaced: Vec<HistoryOperation>,
}

#[wasm_bindgen]
impl History {
    /// Reads a history of a `model` in Jepsen's EDN format, as lines of JSON with one operation each, or from
    /// the HTML page that the tester of MIT's course writes. Such a page names its model itself.
    ///
    /// # Errors
    /// If the text is not a history. The error gives line, column, what was expected and what was found.
    pub fn read(
        text: &str,
        #[wasm_bindgen(unchecked_param_type = "HistoryModel")] model: &str,
    ) -> Result<History, JsError> {
        History::parse_file(
            text.as_bytes(),
            HistoryOptions { model: Some(model.into()), ..HistoryOptions::default() },
            None,
        )
    }

    /// Reads the bytes of a history file in any known format and encoding. With `own`, a user's model in
    /// JavaScript, it is checked against that model.
    ///
    /// # Errors
    /// If the file is not a history, or an option does not fit it.
    pub fn open(
        bytes: &[u8],
        #[wasm_bindgen(unchecked_param_type = "HistoryOptions")] options: &JsValue,
        own: Option<OwnModel>,
    ) -> Result<History, JsValue> {
        let json = js_sys::JSON::stringify(options)?.as_string().unwrap_or_else(|| "{}".into());
        let options = splitbrain::base::json::read(&json)
            .map_err(|why| Code::InvalidArgument.error(format!("the options: {why}")))?;
        Ok(History::parse_file(bytes, options, own)?)
    }

    /// Returns the operations in the order of their calls.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "HistoryOperation[]")]
    pub fn operations(&self) -> Result<JsValue, JsError> {
        // Only the page of one of MIT's tests has a record. It also lists operations that could not be
        // parsed.
        if let Some(record) = &self.file.record {
            return to_js(&record::operations(record, &self.file.history.operations));
        }
        let drawn = |(place, operation): (usize, &Operation)| self.operation_for_page(place, operation);
        to_js(&self.file.history.operations.iter().enumerate().map(drawn).collect::<Vec<_>>())
    }

    /// If the history was read from the page of one of MIT's tests, returns what that has besides its
    /// operations: the test's name, its clients and its notes. Null for any other history.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "TestRecord | null")]
    pub fn record(&self) -> Result<JsValue, JsError> {
        let Some(record) = &self.file.record else { return Ok(JsValue::NULL) };
        to_js(&drawn_record(record, self.file.model))
    }

    /// Checks if the history is linearizable, in at most `steps` steps, and returns the verdict on the whole
    /// and on each key. Calls `progress` now and then.
    ///
    /// # Errors
    /// If an operation of a test is not understood, or any exception that `progress` throws.
    #[wasm_bindgen(unchecked_return_type = "CheckedHistory")]
    pub fn judge(
        &self,
        steps: f64,
        #[wasm_bindgen(unchecked_param_type = "HistoryProgress")] progress: &Function,
    ) -> Result<JsValue, JsValue> {
        let checked = self.run_checker(steps, progress)?;
        let checker = &checked.checker;
        let answer = CheckedHistory {
            verdict: verdict_word(&checked),
            steps: checker.steps(),
            keys: checker.parts().iter().map(|part| checked_key(checker, part)).collect(),
            model: histories::name_of(self.file.model),
            notes: checked.notes(),
            doubt: checked.doubt().map(Into::into),
            shortage: shortage(checker),
        };
        Ok(to_js(&answer)?)
    }

    /// Names the bug in the history of one of MIT's tests. Null for any other history, or if `steps` steps
    /// find no wrong answer.
    ///
    /// # Errors
    /// None that a caller could cause.
    #[wasm_bindgen(unchecked_return_type = "HistoryDiagnosis | null")]
    pub fn diagnose(&self, steps: u32) -> Result<JsValue, JsError> {
        let mut checker = self.file.checker().within(self.memory << 20);
        checker.advance(steps.into());
        to_js(&checker.failed().and_then(|(_, failure)| Diagnosis::of_file(&self.file, failure.blamed)))
    }

    /// Checks the history in at most `steps` steps, and returns the verdict as text.
    /// With `draws`, the result also has the data for Porcupine's visualization.
    ///
    /// # Errors
    /// If there is no history to check, or any exception that `progress` throws.
    #[wasm_bindgen(unchecked_return_type = "HistoryReport")]
    pub fn report(
        &self,
        steps: f64,
        draws: bool,
        #[wasm_bindgen(unchecked_param_type = "HistoryProgress")] progress: &Function,
    ) -> Result<JsValue, JsValue> {
        let file = &self.file;
        let checked = self.run_checker(steps, progress)?;
        let checker = &checked.checker;
        let failed = checker.failed().filter(|_| checked.is_linearizable() == Some(false));
        let drawing = draws.then(|| porcupine::write(&file.history.operations, checker));
        Ok(to_js(&HistoryReport {
            verdict: verdict_word(&checked),
            text: checked.report(),
            drawing,
            model: histories::name_of(file.model),
            operations: file.history.operations.len() as u32,
            keys: checker.parts().len() as u32,
            steps: checker.steps(),
            notes: checked.notes(),
            doubt: checked.doubt().map(Into::into),
            shortage: shortage(checker),
            failure: failed.map(|(_, failure)| self.failure(failure)),
            drawn: file.drawn.clone().map(Into::into),
        })?)
    }

    /// Returns the history as Jepsen's EDN, as lines of JSON, or as the data for Porcupine's visualization.
    /// The last format includes the result of a check in at most `steps` steps.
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
            "edn" => Ok(jepsen::write(&self.file.history.operations)),
            "lines" => Ok(lines::write(&self.file.history.operations)),
            "porcupine" => Ok(porcupine::write(
                &self.file.history.operations,
                &self.run_checker(steps, progress)?.checker,
            )),
            _ => Err(Code::InvalidArgument.error("a history is written as edn, lines or porcupine").into()),
        }
    }
}

impl History {
    /// Creates the history of a simulated run. `origins` gives each operation's session, number and moments
    /// in that run.
    pub(crate) fn with_origins(model: Model, operations: Vec<Operation>, origins: Vec<Origin>) -> History {
        let file = File::of(model, histories::History { operations, lines: Vec::new() });
        History { file, origins: Some(origins), own: None, memory: MEMORY }
    }

    /// Parses a history file with the user's `options`. A user's model `own` replaces the model that the
    /// options name.
    fn parse_file(bytes: &[u8], options: HistoryOptions, own: Option<OwnModel>) -> Result<History, JsError> {
        let HistoryOptions { model, initial, nil_is_unknown, key, time, ignore, values, memory } = options;
        if memory > Some(MAX_MEMORY_MIB) {
            return Err(Code::InvalidArgument.error(format!(
                "a search can have at most {MAX_MEMORY_MIB} MiB here; the program check-history takes more"
            )));
        }
        let model =
            if own.is_some() { Some(Model::Own) } else { model.as_deref().map(model_named).transpose()? };
        let values = values.as_deref().map(values_named).transpose()?;
        let options = Options { model, initial, nil_is_unknown, values, time, ignore, key };
        let file = File::open(bytes, &options).map_err(|why| {
            let lacks_model = model.is_none() && is_counter(bytes);
            Code::InvalidFile.error(if lacks_model { counter::REFUSAL.into() } else { why })
        })?;
        Ok(History { file, origins: None, own: own.map(Scripted::new), memory: memory.unwrap_or(MEMORY) })
    }

    /// Checks the history for linearizability in at most `steps` steps, and returns the checker, which holds
    /// the verdict. Calls `progress` after each slice of steps. Fails if the file cannot be checked, or if
    /// `progress` or the user's model throws. To stop the check early, the page terminates the worker that
    /// runs it.
    fn run_checker(&self, steps: f64, progress: &Function) -> Result<Checked<'_>, JsValue> {
        // A file cannot be checked if it is empty or has operations that are not understood. The history of a
        // run comes from no file.
        if let Some(why) = self.file.why_uncheckable().filter(|_| self.origins.is_none()) {
            return Err(Code::InvalidFile.error(why).into());
        }
        let bytes = self.memory << 20;
        let run = |checker: &mut Checker<'_>| self.advance(checker, steps, progress);
        match &self.own {
            Some(own) => self.file.check_with(own, bytes, run),
            None => self.file.check(bytes, run),
        }
    }

    /// Runs one checker for at most `steps` steps.
    fn advance(&self, checker: &mut Checker<'_>, steps: f64, progress: &Function) -> Result<(), JsValue> {
        // A value that is not a number becomes zero, and a value that is too large becomes the largest
        // possible number.
        let most_steps = steps as u64;
        loop {
            let is_over = checker.advance(STEPS_PER_REPORT.min(most_steps.saturating_sub(checker.steps())));
            // The user's model stores an exception instead of throwing it through the search. It is raised
            // here.
            self.own.iter().try_for_each(Scripted::check)?;
            if is_over || checker.steps() >= most_steps {
                return Ok(());
            }
            let keys = checker.parts().len();
            let decided = checker.parts().iter().filter(|part| part.verdict != Verdict::Undecided).count();
            let [steps, decided, keys] =
                [checker.steps() as f64, decided as f64, keys as f64].map(JsValue::from);
            progress.call3(&JsValue::NULL, &steps, &decided, &keys)?;
        }
    }

    fn failure(&self, Failure { blamed, unplaced, .. }: &Failure) -> HistoryFailure {
        let operation = |&place: &u32| {
            let operation = &self.file.history.operations[place as usize];
            let mut shown = self.operation_for_page(place as usize, operation);
            // In a page of Porcupine, the text of the report names a client by its number on that page.
            if let Some(record) = &self.file.record {
                shown.process = record.clients[operation.process as usize] as f64;
            }
            shown
        };
        let others = unplaced.iter().filter(|&place| place != blamed).take(MAX_UNPLACED);
        HistoryFailure { blamed: operation(blamed), unplaced: others.map(operation).collect() }
    }

    /// Converts the operation at the index `place` of the history to the form that the page draws.
    fn operation_for_page(&self, place: usize, operation: &Operation) -> HistoryOperation {
        let mut drawn = HistoryOperation {
            reads: self.own.as_ref().map_or(operation.call.is_read(), |own| own.reads(operation)),
            line: self.file.history.lines.get(place).copied(),
            ..operation.into()
        };
        if let Some(Origin { session, number, called, returned }) =
            self.origins.as_ref().and_then(|origins| origins.get(place))
        {
            (drawn.called, drawn.returned) = (called.at.0 as f64, returned.map(|moment| moment.at.0 as f64));
            drawn.origin = Some(OperationOrigin {
                client: session.client.0,
                incarnation: session.incarnation,
                number: *number,
                called_step: called.step,
                returned_step: returned.map(|moment| moment.step),
            });
        }
        drawn
    }
}

fn shortage(checker: &Checker<'_>) -> Option<MemoryShortage> {
    checker.shortage().map(|shortage| MemoryShortage { text: shortage.to_string(), stuck: shortage.is_stuck })
}

/// Returns the built-in model with this name. The error lists the valid names.
fn model_named(name: &str) -> Result<Model, JsError> {
    let unknown = || {
        Code::InvalidArgument
            .error(format!("there is no model `{name}`: there are {}", histories::model_names()))
    };
    histories::model_named(name).ok_or_else(unknown)
}

fn values_named(name: &str) -> Result<Values, JsError> {
    let unknown =
        || Code::InvalidArgument.error(format!("values are compared as `text` or `parsed`, not `{name}`"));
    Values::named(name).ok_or_else(unknown)
}

/// Returns the checker's verdict as the word that the page expects: `yes` (linearizable), `no` or
/// `undecided`.
fn verdict_word(checked: &Checked<'_>) -> &'static str {
    match checked.is_linearizable() {
        Some(true) => "yes",
        Some(false) => "no",
        None => "undecided",
    }
}

/// Converts the verdict on one key for the page: its linearization or, if there is none, the longest partial
/// ones and the operation to blame.
fn checked_key(checker: &Checker<'_>, part: &splitbrain::check::linearizable::Part) -> CheckedKey {
    let mut key = CheckedKey {
        key: part.key.as_ref().map(|key| abbreviate(key.as_str())),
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
            let (longest, mut held) = (key.orders.first().map_or(&[][..], |order| order), Vec::new());
            // Replays the longest partial linearization to learn what the object holds at its end.
            checker.previews(longest, longest.len() as u32, |last| held = last);
            key.held = Some(if held.is_empty() { "nil".to_owned() } else { format_values(&held) });
        }
        Verdict::Undecided => {}
    }
    key
}

/// Formats the values that the checked object (a register, a queue and so on) holds, separated by spaces and
/// shortened for display.
fn format_values(held: &[Value]) -> String {
    // Formats one value, so that a missing value and an empty text can be seen.
    let format_value = |value: &Value| match value {
        None => "nil".to_owned(),
        Some(text) if text.is_empty() => "\"\"".to_owned(),
        Some(text) => abbreviate(text.as_str()),
    };
    abbreviate(&held.iter().map(format_value).collect::<Vec<_>>().join(" "))
}

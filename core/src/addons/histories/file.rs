//! A history file of any known format, read with the user's options.

use super::drawn::{Answers, Drawing, is_drawing};
use super::guesses::Guesses;
use super::initial::FailedWrites;
use super::models::{MODELS, name_of};
use super::reading::FORMATS;
use super::record::{self, Record};
use super::syntax::Reader;
use super::{History, MAX_FILE_BYTES, Malformed, Values};
use crate::base::text;
use crate::check::linearizable::{Checker, Model, Operation, Value};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// How a file is to be read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// What it is a history of. Without it, the calls in the file decide.
    pub model: Option<Model>,
    /// What a register, or each key of a store, holds at first, written as in EDN: `0`, `:empty`, `"007"`.
    pub initial: Option<String>,
    /// True if a read of nil says nothing about the value, as in Jepsen. Otherwise it says that there was no
    /// value.
    pub nil_is_unknown: bool,
    /// How values are compared. Without it, a verdict that depends on that is undecided.
    pub values: Option<Values>,
    /// The field that says when an event happened, if that is not `time`.
    pub time: Option<String>,
    /// The fields that do not matter, separated by commas.
    pub ignore: Option<String>,
    /// The field that says which object a call is about, if that is not `key`.
    pub key: Option<String>,
}

/// A history that was read from a file, with all that is needed to check it and to tell the verdict.
#[derive(Debug)]
#[non_exhaustive]
pub struct File {
    /// What it is a history of.
    pub model: Model,
    /// Its operations.
    pub history: History,
    /// What each key holds at first.
    pub initial: Value,
    /// What was assumed or passed over, as sentences. Show them with the verdict.
    pub notes: Vec<String>,
    /// What a page of Porcupine tells besides the operations.
    pub record: Option<Record>,
    /// The answers about a history that is drawn as bars.
    pub drawn: Option<Answers>,
    /// True if the file has any event or operation, even one that failed and was dropped.
    pub(super) has_events: bool,
    /// True if the empty string and nil are the same value in this history.
    pub(super) empty_is_nil: bool,
    /// True if the user gave the initial value, which may be nil.
    pub(super) is_initial_stated: bool,
    /// The operations if events with equal times overlap. None if the order of the lines is not in doubt.
    pub(super) overlapped: Option<Vec<Operation>>,
    pub(super) failed_writes: FailedWrites,
    pub(super) guesses: Guesses,
}

impl File {
    /// Creates a file of operations that were not read from a text.
    pub fn of(model: Model, history: History) -> File {
        File {
            model,
            has_events: !history.operations.is_empty(),
            history,
            initial: None,
            notes: Vec::new(),
            record: None,
            drawn: None,
            empty_is_nil: false,
            is_initial_stated: false,
            overlapped: None,
            failed_writes: FailedWrites::default(),
            guesses: Guesses::default(),
        }
    }

    /// Parses the bytes of a file like `open`, but fails also if the history is empty or not understood, so
    /// that it cannot be checked.
    ///
    /// # Errors
    /// Why there is no history to check.
    pub fn read(bytes: &[u8], options: &Options) -> Result<File, String> {
        let file = File::open(bytes, options)?;
        file.why_uncheckable().map_or(Ok(file), Err)
    }

    /// Parses the bytes of a file in any known format. The result may be good only for display; see
    /// [`File::why_uncheckable`].
    ///
    /// # Errors
    /// Why the file cannot be read.
    pub fn open(bytes: &[u8], options: &Options) -> Result<File, String> {
        if bytes.len() > MAX_FILE_BYTES {
            return Err(Malformed::too_long().to_string());
        }
        let text = text::decode(bytes).map_err(|why| why.to_string())?;
        // `is_this_format` recognises a page of Porcupine by its first characters.
        let read =
            if record::is_this_format(&text) { File::parse_porcupine_page } else { File::parse_history };
        let mut file = match read(&text, options) {
            Ok(file) if file.has_events => file,
            _ if is_drawing(&text) => File::parse_drawing(&text, options)?,
            other => other.map_err(|why| why.to_string())?,
        };
        if file.record.is_some() && options.model == Some(Model::Own) {
            return Err("a Porcupine page is checked with the model of its test, not with your own".into());
        }
        let operations = &file.history.operations;
        let lacks_keys = !operations.is_empty() && operations.iter().all(|one| one.key.is_none());
        if let Some(key) = &options.key
            && lacks_keys
        {
            return Err(format!("no call has a field `{key}` that could be its key"));
        }
        // In a drawing, a read with a `?` has succeeded although it has no answer here.
        if file.has_events && file.drawn.is_none() && operations.iter().all(|one| one.returned.is_none()) {
            file.notes.push("No operation succeeded, so the verdict says nothing about the system.".into());
        }
        if let Some(initial) = &options.initial
            && file.drawn.is_none()
        {
            if !file.holds_single_values() {
                return Err("only a register or a key/value store has an initial value".into());
            }
            file.is_initial_stated = true;
            // Read the option as one EDN value. If it is not a simple value, take it as a plain string.
            file.initial = Reader::only(initial)
                .and_then(|datum| datum.scalar().ok())
                .unwrap_or_else(|| Some(initial.as_str().into()));
            // Where the empty string and nil are the same value, the operations have only nil.
            file.initial.take_if(|text| text.is_empty() && file.empty_is_nil);
        }
        Ok(file)
    }

    /// Returns why there can be no verdict: the file is empty, or has operations that are not understood.
    /// None if it can be checked.
    pub fn why_uncheckable(&self) -> Option<String> {
        match &self.record {
            Some(Record { history: Err(unclear), .. }) => Some(unclear.to_string()),
            _ if self.has_events => None,
            Some(_) => Some(
                "this record of a test has no operations of clients, so there is nothing to check".into(),
            ),
            None => Some(format!(
                "the history is empty, so there is nothing to check. Supported formats: {FORMATS}"
            )),
        }
    }

    /// Creates the checker that decides whether this history is linearizable, with the file's built-in model
    /// and initial value.
    pub fn checker(&self) -> Checker<'_> {
        self.checker_of(&self.history.operations)
    }

    pub(super) fn checker_of<'a>(&self, operations: &'a [Operation]) -> Checker<'a> {
        if self.holds_single_values() {
            Checker::starting_at(operations, &self.initial)
        } else {
            Checker::new(operations, self.model)
        }
    }

    /// Returns true if each key holds a single value: the model is a register or a key/value store.
    pub(super) fn holds_single_values(&self) -> bool {
        matches!(self.model, Model::Register | Model::KeyValue)
    }

    /// Parses an HTML page of Porcupine, or its JSON data. If any operation is not understood, the history is
    /// left empty.
    fn parse_porcupine_page(text: &str, options: &Options) -> Result<File, Malformed> {
        let mut record = record::read(text)?;
        // If some operations are not understood, the model is a placeholder: `why_uncheckable` then prevents a
        // verdict.
        let (model, operations) = match &mut record.history {
            Ok((model, operations)) => (*model, core::mem::take(operations)),
            Err(_) => (Model::KeyValue, Vec::new()),
        };
        let mut file =
            File { record: Some(record), ..File::of(model, History { operations, lines: Vec::new() }) };
        if options.nil_is_unknown || options.key.is_some() {
            file.notes
                .push("The options for nil and for the key do not apply to a page of Porcupine.".into());
        }
        Ok(file)
    }

    fn parse_drawing(text: &str, options: &Options) -> Result<File, String> {
        let mut drawing = Drawing::parse(text)?;
        drawing.initial = options.initial.clone().or(drawing.initial);
        let answers = drawing.answers()?;

        if let Some(model) = options.model
            && model != answers.model
            && (model, answers.model) != (Model::KeyValue, Model::Register)
        {
            return Err(format!(
                "the labels of a drawing decide its model, which is `{}` here",
                name_of(answers.model)
            ));
        }

        let mut file = File::of(answers.model, answers.history());
        file.initial.clone_from(&answers.initial);
        file.notes.clone_from(&answers.notes);
        if options.nil_is_unknown || options.key.is_some() {
            file.notes.push("The options for nil and for the key do not apply to a drawing.".into());
        }
        file.drawn = Some(answers);
        Ok(file)
    }

    /// Parses a history for the model in `options`, or for the first model that fits. If none fits, returns
    /// the error furthest in the text.
    fn parse_history(text: &str, options: &Options) -> Result<File, Malformed> {
        let read = |model: Model| File::parse_as(text, model, options, &[]);
        // etcd's `operations.json` is recognised by the fields of its first record.
        if let Some(model) =
            options.model.or_else(|| super::etcd::is_this_format(text).then_some(Model::Etcd))
        {
            return read(model).map_err(|(_, wrong)| wrong);
        }
        let mut furthest = match read(Model::Register) {
            Ok(file) => return Ok(file),
            Err(failure) => failure,
        };
        // The first of `MODELS` is the register, which was tried above.
        for &(model, _name, description, _calls) in &MODELS[1..] {
            match read(model) {
                Ok(mut file) => {
                    file.notes.insert(0, format!("By its calls, this is a history of {description}."));
                    return Ok(file);
                }
                Err(failure) if failure.0 > furthest.0 => furthest = failure,
                Err(_) => {}
            }
        }
        Err(furthest.1)
    }
}

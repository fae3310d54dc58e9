//! A drawing as the checker sees it: operations, a model and an initial value.

use super::label::{Label, joined_letters, stored_by};
use super::words::{Word, Words, is_number};
use super::written::WrittenValues;
use super::{Bar, Drawing};
use crate::addons::histories::initial::seen_by;
use crate::addons::histories::models::MODELS;
use crate::check::linearizable::{Call, Checker, Model, Operation, Reply, Value};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

pub(super) struct Question<'a> {
    pub(super) drawing: &'a Drawing,
    /// The operation of each bar. One whose result is asked for has no answer here.
    pub(super) operations: Vec<Operation>,
    /// The bars whose results are asked for.
    pub(super) unknown: Vec<u32>,
    pub(super) model: Model,
    pub(super) initial: Value,
}

impl<'a> Question<'a> {
    pub(super) fn of(drawing: &'a Drawing) -> Result<Question<'a>, String> {
        drawing.check_layout()?;
        let labels: Vec<&str> = drawing.bars.iter().map(|bar| bar.label.as_str()).collect();
        let written = WrittenValues::of(&labels);
        let operations = drawing.bars.iter().map(|bar| operation_of(bar, &written));
        let operations = operations.collect::<Result<Vec<_>, _>>()?;

        let mut models = MODELS.iter().map(|&(model, ..)| model);
        let model = models.find(|model| operations.iter().all(|operation| model.has(&operation.call))).ok_or(
            "the operations must be those of one kind of object: a key/value store, with or without versions, a queue or a stack",
        )?;

        let mut unknown = Vec::new();
        for (index, (bar, operation)) in (0..).zip(drawing.bars.iter().zip(&operations)) {
            check_fit(operation, &operations, model).map_err(|problem| bar.error(problem))?;
            if bar
                .label
                .split_once('.')
                .is_some_and(|(object, _)| object == drawing.clients[bar.client as usize])
            {
                return Err(
                    bar.error("begins with its client, but a name before the dot is a key. Remove it")
                );
            }
            if bar.end.is_some() && operation.returned.is_none() {
                unknown.push(index);
            }
        }

        let mut question = Question { drawing, operations, unknown, model, initial: None };
        question.initial = question.initial_value()?;
        Ok(question)
    }

    /// Checks a variant of the history in at most `steps` steps.
    pub(super) fn check<'h>(&self, history: &'h [Operation], steps: u64) -> Checker<'h> {
        let mut checker = match self.initial {
            Some(_) => Checker::starting_at(history, &self.initial),
            None => Checker::new(history, self.model),
        };
        checker.advance(steps);
        checker
    }

    pub(super) fn has_appends(&self) -> bool {
        self.operations.iter().any(|operation| matches!(operation.call, Call::Append(_)))
    }

    pub(super) fn can_have_initial_value(&self) -> bool {
        matches!(self.model, Model::Register | Model::KeyValue)
    }

    fn initial_value(&self) -> Result<Value, String> {
        let Some(stated) = &self.drawing.initial else {
            return Ok(self.begins_at_zero().then(|| "0".into()));
        };
        let words = Words::read(stated).unwrap_or_default();
        let value = match &words.arguments[..] {
            [word] => word.value(),
            _ => Word::plain(stated).value(),
        };
        if value.is_some() && !self.can_have_initial_value() {
            return Err("only a register or a key/value store without versions has an initial value".into());
        }
        Ok(value)
    }

    /// Returns true if an operation sees a 0 that none writes. Most authors let registers begin at 0, and say
    /// so only in their prose.
    fn begins_at_zero(&self) -> bool {
        let zero = Some("0".into());
        let sees = |operation: &Operation, value: &Value| seen_by(operation) == Some(value);
        let all = || self.operations.iter();
        let is_written =
            |key: &Value| all().any(|other| other.key == *key && stored_by(&other.call) == Some(&zero));

        self.model == Model::Register
            && all().any(|operation| sees(operation, &zero) && !is_written(&operation.key))
            && !all().any(|operation| sees(operation, &None))
    }
}

fn not_understood(bar: &Bar) -> String {
    let advice = match joined_letters(&bar.label).and_then(|letters| letters.split_at_checked(1)) {
        Some((key, value)) => {
            let verb = &bar.label[..1];
            format!(
                "Write {verb}({key},{value}) if {key} is a key, or {verb}({key}{value}) if all of it is the value"
            )
        }
        None => {
            "Write Wx1, Rx1, Rx?, put(x,a), get(x) → a, append(x,a), cas(x,a,b) → ok, enq(a) or deq() → a"
                .into()
        }
    };
    bar.error(&format!("is not understood. {advice}"))
}

fn operation_of(bar: &Bar, written: &WrittenValues) -> Result<Operation, String> {
    let Label { mut key, call, reply } =
        Label::read(&bar.label, written).ok_or_else(|| not_understood(bar))?;
    let has_result = reply.is_some()
        && (reply != Some(Reply::Done) || matches!(call, Call::CompareAndSet(..) | Call::Put(..)));
    if bar.end.is_none() && has_result {
        return Err(bar.error("has a result, so its bar must end with |"));
    }
    if let (None, Call::Read, [only]) = (&key, &call, &written.keys[..]) {
        key = Some(only.clone());
    }

    let returned = bar.end.map(u64::from).zip(reply);
    Ok(Operation { process: bar.client.into(), key, call, called: bar.start.into(), returned })
}

/// Fails if the other operations suggest that this one was misread.
fn check_fit(operation: &Operation, all: &[Operation], model: Model) -> Result<(), &'static str> {
    for other in all.iter().filter_map(|other| other.key.as_ref()) {
        let key = operation
            .key
            .as_ref()
            .ok_or("names no key, but another operation does. Name it, as in put(x,1)")?;
        if key != other && key.as_str().eq_ignore_ascii_case(other.as_str()) {
            return Err("has a key that another operation writes in a different case. Use one spelling");
        }
    }
    let is_read = |key: &Value| all.iter().any(|other| other.call.is_read() && other.key == *key);
    let is_written = |key: &Value| all.iter().any(|other| !other.call.is_read() && other.key == *key);
    if let Call::Write(value) = &operation.call
        && operation.key.as_ref().is_some_and(|key| is_number(key.as_str()))
        && is_read(value)
        && !is_written(value)
    {
        return Err("seems to have the value first. Begin with the key, as in put(x,1)");
    }
    match (operation.reply(), model == Model::Versions) {
        (Some(Reply::Value(Some(_))), true) => {
            Err("lacks a version. Write it after the value, as in get(x) → a, 1")
        }
        (Some(Reply::Versioned(..)), false) => Err("has two results. Write one value, as in get(x) → 1"),
        _ => Ok(()),
    }
}

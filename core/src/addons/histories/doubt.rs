//! What a verdict depends on although the file does not say it, and the options that settle it.

use super::datum::shown;
use super::malformed::short;
use super::{Options, jepsen};
use crate::check::linearizable::Value;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// An assumption that the user should confirm or correct.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Doubt {
    /// A code for programs, such as `initial` or `key`.
    pub kind: &'static str,
    /// What an undecided verdict depends on, as a clause: “the field `k` may be the key”.
    pub summary: String,
    /// The explanation, as sentences.
    pub text: String,
    /// The options that settle it. There are none if only a change of the file does.
    pub remedies: Vec<Remedy>,
}

/// An option that settles a [`Doubt`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Remedy {
    /// The option's name in the command, without its dashes.
    pub option: &'static str,
    /// The option's value.
    pub value: String,
    /// When it is the right one, as the start of a sentence: “If it is the key”.
    pub condition: &'static str,
    /// What it does, as the label of a button.
    pub label: String,
}

impl Doubt {
    fn new(kind: &'static str, summary: impl Into<String>, text: impl Into<String>) -> Doubt {
        Doubt { kind, summary: summary.into(), text: text.into(), remedies: Vec::new() }
    }

    fn with(mut self, condition: &'static str, option: &'static str, value: &str, label: &str) -> Doubt {
        self.remedies.push(Remedy { option, value: value.into(), condition, label: label.into() });
        self
    }

    /// Adds the remedy to ignore `field`, besides the fields that `options` ignore already.
    fn or_ignore(self, condition: &'static str, field: &str, options: &Options, label: &str) -> Doubt {
        let fields = options.ignore.as_ref().map_or(field.into(), |others| format!("{others},{field}"));
        self.with(condition, "ignore", &fields, label)
    }

    fn or_ignore_times(self, options: &Options) -> Doubt {
        let condition = "If the lines are in the right order";
        self.or_ignore(condition, options.time_field(), options, "Go by the order of the lines")
    }

    /// Returns the initial value that would remove the doubt, if it is about that.
    pub fn initial(&self) -> Option<&str> {
        self.remedies.iter().find(|remedy| remedy.option == "initial").map(|remedy| remedy.value.as_str())
    }

    /// The blamed operation read nil, which Jepsen takes as unknown.
    pub(super) fn about_nil() -> Doubt {
        let text = "A read of nil is taken as “there was no value”. Jepsen's checker takes it as “unknown”, \
            which fits any value.";
        let doubt = Doubt::new("nil", "a read of nil may mean “unknown”", text);
        doubt.with("To read it the other way", "nil", "unknown", "Take nil as unknown")
    }

    /// An operation on one of `keys` keys saw `value` before any write was answered.
    pub(super) fn about_initial(value: &Value, keys: usize) -> Doubt {
        let value = jepsen::to_edn(value);
        let brief = short(value.clone());
        let object = if keys > 1 { "each key" } else { "the register" };
        let text = "The file does not say what the object held at first. An operation saw a value before any \
            write was answered.";

        let doubt = Doubt::new("initial", format!("linearizable if {object} began with {brief}"), text);
        doubt.with("To begin with that value", "initial", &value, &format!("Begin with {brief}"))
    }

    /// Adds to a doubt about the initial value that nil is the other choice.
    pub(super) fn or_empty(mut self) -> Doubt {
        self.text += " With nil at first, the history is not linearizable.";
        self.with("If it began empty", "initial", "nil", "Begin empty")
    }

    pub(super) fn about_ties(options: &Options) -> Doubt {
        let text = "In the order of its lines, the history is not linearizable. If that order is an accident \
            where times are equal, sort the lines by client.";
        Doubt::new("ties", "linearizable if events with equal times overlap", text).or_ignore_times(options)
    }

    pub(super) fn about_key(field: &str, options: &Options) -> Doubt {
        let name = shown(&field);
        let text = format!("The verdict depends on whether {name} says which object a call is about.");
        Doubt::new("key", format!("the field {name} may be the key"), text)
            .with("If it does", "key", field, "Take it as the key")
            .or_ignore("If it does not", field, options, "Ignore it")
    }

    pub(super) fn about_time(field: &str, options: &Options) -> Doubt {
        let name = shown(&field);
        let text = format!("The verdict depends on whether {name} says when an event happened.");
        Doubt::new("time", format!("the field {name} may be the time"), text)
            .with("If it does", "time", field, "Take it as the time")
            .or_ignore("If it does not", field, options, "Ignore it")
    }

    pub(super) fn about_answers(field: &str, options: &Options) -> Doubt {
        let name = shown(&field);
        let text = format!("Answers are read from `value` alone. If {name} has them, move them there.");
        let doubt = Doubt::new("answers", format!("the field {name} may have the answers"), text);
        doubt.or_ignore("If it does not", field, options, "Ignore it")
    }

    pub(super) fn about_midnight(options: &Options) -> Doubt {
        let text = "The times have no dates, and the verdict depends on whether they are all of one day. \
            Write each with its date, as in 2024-05-01 23:59:50.";
        Doubt::new("wrap", "the times may pass midnight", text).or_ignore_times(options)
    }

    pub(super) fn about_wrap(period: i64, options: &Options) -> Doubt {
        let text = format!(
            "The verdict depends on whether the clock began again after {period} units. Use a clock that \
            does not wrap."
        );
        Doubt::new("wrap", "the times may have wrapped", text).or_ignore_times(options)
    }

    pub(super) fn about_order(options: &Options) -> Doubt {
        let text = "The verdict depends on which of the two says what overlaps. If the times do, sort the \
            events by them.";
        Doubt::new("order", "the times and the order of the lines disagree", text).or_ignore_times(options)
    }

    /// `options` are given if the lines have an order of their own, which can replace the times.
    pub(super) fn about_rounding(options: Option<&Options>) -> Doubt {
        let text = "The times have an exponent and few digits, as a spreadsheet rounds them. Operations then \
            seem to overlap, which can hide a wrong answer. Save the times with all their digits.";
        let doubt = Doubt::new("rounding", "the times may be rounded", text);
        options.into_iter().fold(doubt, Doubt::or_ignore_times)
    }

    /// `example` says what a spelling may mean: “`5M` may be a text or the number 5”.
    pub(super) fn about_values(example: String) -> Doubt {
        Doubt::new("values", example, "The verdict depends on which values are equal.")
            .with("To compare them as they are written", "values", "text", "Compare values as text")
            .with("To compare what they mean", "values", "parsed", "Compare what they mean")
    }

    pub(super) fn about_missing_answer() -> Doubt {
        let text = "The history fails only if such an answer means nil, which the file spells out elsewhere. \
            Write the value into it, or end the call with `info`.";
        Doubt::new("missing-value", "an answer has no value", text)
    }

    pub(super) fn about_priority() -> Doubt {
        let text = "The file does not say which value comes first, and fails only if the smallest does.";
        Doubt::new("model", "the queue may return its largest value first", text)
            .with("If the largest does", "model", "max-priority-queue", "Largest first")
            .with("If the smallest does", "model", "priority-queue", "Smallest first")
    }

    pub(super) fn about_other_clients() -> Doubt {
        let text = "These are the operations of one client of etcd, and the writes of the others may explain \
            its answers. Give the folder of the report.";
        Doubt::new("clients", "the other clients are missing", text)
    }
}

//! Finds a `reduce` that computes with texts as if they were numbers. Every cell of a table is a text, and in
//! JavaScript `"7000" + "11000"` is no error.

use super::report::shortened;
use super::step::{Group, Line, Step};
use super::subject::Subject;
use crate::mapreduce::reader::files::number_in_text;
use splitbrain::base::in_quotes;
use splitbrain::base::sort;
use splitbrain::protocols::mapreduce::keys;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A longer text is an identifier, because a number would lose its last digits.
const MAX_NUMBER: f64 = 1e15;
/// JavaScript writes a smaller number with an exponent, and Rust does not.
const MIN_NUMBER: f64 = 1e-6;

const DIGITS: &str = "0123456789";
/// Characters in place of the digits, which make a text no number. The second ten sort the other way round.
const STAND_INS: [&str; 2] = ["➀➁➂➃➄➅➆➇➈➉", "➉➈➇➆➅➄➃➂➁➀"];

/// Returns true if the program is in JavaScript, and each of the group's values is a text that looks like a
/// number.
pub(super) fn has_only_number_texts(step: &Step, group: &Group) -> bool {
    let program = &step.job.spec().app;
    !step.is_python() && group.values.iter().all(|value| number_in_text(program, value).is_some())
}

/// Returns a note if `reduce` gives another output for numbers than for the texts that it gets. A program
/// that converts the texts itself, or only passes them on, gives the same.
pub(super) fn note(Subject { step, sample, .. }: &Subject) -> Option<String> {
    let code = step.job.spec().app.code()?.text();
    let literals: BTreeSet<&str> = sort::inserted(code.split(['"', '\'']));
    let is_suspect =
        |group: &Group| has_only_number_texts(step, group) && is_ordinary(step, group, &literals);
    if !sample.groups.iter().any(is_suspect) {
        return None;
    }

    // Both runs get each number in its shortest form, so that "1.50" and 1.5 differ only in their type.
    let reduce_with = |encode: &dyn Fn(f64) -> String| {
        let convert =
            |group: &Group| if is_suspect(group) { encoded(step, group, encode) } else { group.clone() };
        step.reduce(&sample.groups.iter().map(convert).collect::<Vec<_>>()).ok()
    };
    let of_numbers = reduce_with(&|number| format!("{number}"))?;
    let of_texts = reduce_with(&|number| format!("\"{number}\""))?;
    let known: BTreeSet<String> = sort::inserted(of_texts.iter().map(without_quotes));
    let changed = of_numbers.iter().find(|line| !known.contains(&without_quotes(line)))?;

    // A program that treats its values as names, as in `value !== key` or `value.length === 5`, is right with texts.
    // With other names, in either order, it does what it does with one of the two types.
    let [in_order, reversed] = STAND_INS.map(|stand_ins| {
        let lines =
            reduce_with(&|number| format!("\"{}\"", replaced(&number.to_string(), DIGITS, stand_ins)))?;
        Some(sort::inserted(lines.iter().map(|line| replaced(&without_quotes(line), stand_ins, DIGITS))))
    });
    let is_usual = |lines: BTreeSet<String>| {
        lines == known || lines == sort::inserted(of_numbers.iter().map(without_quotes))
    };
    // Arithmetic gives NaN for joined decimals, as it does for names, so that likeness proves nothing.
    let count_nan = |lines: &[Line]| lines.iter().filter(|line| line.text.contains("NaN")).count();
    let is_arithmetic = count_nan(&of_texts) > count_nan(&of_numbers);
    if !is_arithmetic && in_order == reversed && in_order.is_some_and(is_usual) {
        return None;
    }

    let place = step.name().map(|name| format!(" ({name})")).unwrap_or_default();
    Some(format!(
        "The values that reduce gets are texts{place}, so + joins them, and < compares their characters. With \
         numbers, the key {} gives {}. If you mean numbers, emit Number(…) in map.",
        in_quotes(&shortened(keys::text(&changed.group.key))),
        in_quotes(&shortened(&changed.text.replace('\t', " "))),
    ))
}

/// Returns false if a number cannot stand for one of the texts. That is also so if the program has the text
/// as a literal, as in `status === "404"`: its author knows that it is a text.
fn is_ordinary(step: &Step, group: &Group, literals: &BTreeSet<&str>) -> bool {
    let program = &step.job.spec().app;
    group.values.iter().all(|value| {
        let size = number_in_text(program, value).map_or(0.0, f64::abs);
        let is_in_range = size == 0.0 || (MIN_NUMBER..MAX_NUMBER).contains(&size);
        is_in_range && !literals.contains(value.trim_matches('"'))
    })
}

fn encoded(step: &Step, group: &Group, encode: &dyn Fn(f64) -> String) -> Group {
    let numbers = group.values.iter().filter_map(|value| number_in_text(&step.job.spec().app, value));
    group.with_values(numbers.map(|number| Rc::from(encode(number))).collect::<Vec<_>>())
}

/// Replaces each character of `old` by the one at its position in `new`.
fn replaced(text: &str, old: &str, new: &str) -> String {
    let replacement = |letter| old.chars().zip(new.chars()).find(|&(one, _)| one == letter);
    text.chars().map(|letter| replacement(letter).map_or(letter, |(_, other)| other)).collect()
}

/// In an array or an object of the output, a text that is only passed on has quotes, and a number has none.
fn without_quotes(line: &Line) -> String {
    line.text.replace('"', "")
}

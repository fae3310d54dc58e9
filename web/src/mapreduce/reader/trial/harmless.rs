//! Recognises two lines that are the same record: they differ only by rounding, or in the order of the entries
//! of a dictionary.

#![expect(clippy::float_arithmetic, reason = "no run depends on the trial")]

use super::step::Line;

/// A number with this many significant digits was printed as it was computed.
const FULL_DIGITS: usize = 14;
/// The error that sums, and formulas such as the variance, can give relative to their result.
const RELATIVE_ERROR: f64 = 1e-6;
/// Where values cancel, the error is relative to them.
const CANCELLATION_ERROR: f64 = 1e-12;
/// A group is examined for each of its lines, so only this many of its values are read.
const VALUES_EXAMINED: usize = 50;
const MAX_NESTING: usize = 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Harmless {
    Rounding,
    EntryOrder,
}

/// Returns a text that is equal for all lines that may be the same record.
pub(super) fn shape(line: &str) -> String {
    split_numbers(&with_sorted_entries(line)).0
}

/// Returns why two lines of the same shape differ; none if they are different records.
pub(super) fn cause(usual: &Line, varied: &Line) -> Option<Harmless> {
    let [one, other] = [usual, varied].map(|line| with_sorted_entries(&line.text));
    if one == other {
        return Some(Harmless::EntryOrder);
    }
    let mut numbers = split_numbers(&one).1.into_iter().zip(split_numbers(&other).1);
    let is_same = numbers.all(|(one, other)| one == other || is_rounding([one, other], [usual, varied]));
    is_same.then_some(Harmless::Rounding)
}

fn is_rounding(texts: [&str; 2], lines: [&Line; 2]) -> bool {
    let [one, other] = texts.map(value_of);
    if one == other {
        // These are forms such as 0.0 and -0.0, or else integers that are too long for a float.
        return texts.iter().any(|text| text.contains(['.', 'e']));
    }

    let values = lines.iter().flat_map(|line| line.group.values.iter().take(VALUES_EXAMINED));
    let sizes: Vec<f64> =
        values.flat_map(|value| split_numbers(value).1).map(|text| value_of(text).abs()).collect();
    let largest_fraction = sizes.iter().copied().filter(|size| size.fract() != 0.0).reduce(f64::max);
    // A reducer that picks its first or its last value computes nothing, however close those values are.
    let may_be_picked = is_at_an_end(one, lines[0]) && is_at_an_end(other, lines[1]);
    let error = (one - other).abs();
    if texts.into_iter().any(has_full_digits) {
        let scale = largest_fraction.or(sizes.into_iter().reduce(f64::max)).unwrap_or_default();
        return !may_be_picked && error <= f64::max(CANCELLATION_ERROR * scale, RELATIVE_ERROR * one.abs());
    }

    // The program has rounded the result, and the least error in a sum of fractions can tip its last digit.
    let decimals = texts.map(decimals_of).into_iter().max().unwrap_or_default();
    let is_one_step = decimals > 0 && error < 1.5 * 10f64.powi(-decimals);
    let [usual_count, varied_count] = lines.map(|line| line.group.values.len());
    let may_be_sum = if may_be_picked {
        // Among this many values, a picked one differs by more than a step in some other order.
        usual_count > 3
    } else {
        // Two numbers have only one sum, unless they are partial sums themselves.
        usual_count > 2 || usual_count != varied_count
    };
    is_one_step && largest_fraction.is_some() && may_be_sum
}

/// Returns true if the first or the last value of a line's group has this number, and the group has several.
fn is_at_an_end(number: f64, line: &Line) -> bool {
    let [first, .., last] = &*line.group.values else { return false };
    [first, last].into_iter().flat_map(|value| split_numbers(value).1).any(|text| value_of(text) == number)
}

fn value_of(number: &str) -> f64 {
    number.parse().unwrap_or(f64::NAN)
}

fn has_full_digits(number: &str) -> bool {
    let digits = number.trim_start_matches(['-', '0', '.']).matches(|one: char| one.is_ascii_digit());
    number.contains('e') || (number.contains('.') && digits.count() >= FULL_DIGITS)
}

fn decimals_of(number: &str) -> i32 {
    number.split_once('.').map_or(0, |(_, decimals)| decimals.len() as i32)
}

/// Returns a text with `#` in place of each number, and those numbers.
fn split_numbers(mut text: &str) -> (String, Vec<&str>) {
    let mut shape = String::new();
    let mut numbers = Vec::new();
    while let Some(start) = text.find(|one: char| one.is_ascii_digit() || one == '-') {
        let (before, rest) = text.split_at(start);
        let end = rest.find(|one: char| !one.is_ascii_digit() && !".e+-".contains(one)).unwrap_or(rest.len());
        // A full stop or a unit may follow the last digit.
        let end = rest[..end].rfind(|one: char| one.is_ascii_digit()).map_or(end, |last| last + 1);
        let word = &rest[..end];
        shape.push_str(before);
        if value_of(word).is_finite() {
            shape.push('#');
            numbers.push(word);
        } else {
            shape.push_str(word);
        }
        text = &rest[end..];
    }
    shape.push_str(text);
    (shape, numbers)
}

/// Sorts the entries between each pair of braces, as JSON and Python write dictionaries and sets.
fn with_sorted_entries(line: &str) -> String {
    // For each bracket that is open: the text before it, and its finished entries.
    let mut open: Vec<(String, Vec<String>)> = Vec::new();
    let mut text = String::new();
    let mut quote = None;
    let mut is_escaped = false;
    for character in line.chars() {
        if quote.is_some() {
            quote = quote.filter(|&mark| is_escaped || mark != character);
            is_escaped = !is_escaped && character == '\\';
            text.push(character);
            continue;
        }
        match (character, open.last_mut()) {
            ('{' | '[' | '(', _) => {
                text.push(character);
                open.push((std::mem::take(&mut text), Vec::new()));
            }
            (',', Some((_, entries))) => entries.push(std::mem::take(&mut text).trim_start().into()),
            ('}' | ']' | ')', Some((before, entries))) => {
                entries.push(text.trim_start().into());
                if character == '}' {
                    entries.sort_unstable();
                }
                text = std::mem::take(before) + &entries.join(",");
                text.push(character);
                open.pop();
            }
            ('"' | '\'', Some(_)) => {
                quote = Some(character);
                text.push(character);
            }
            _ => text.push(character),
        }
        if open.len() > MAX_NESTING {
            break;
        }
    }
    if open.is_empty() { text } else { line.into() }
}

#[cfg(test)]
mod tests {
    use super::super::step::Group;
    use super::Harmless::{EntryOrder, Rounding};
    use super::*;

    #[test]
    fn only_rounding_and_the_order_of_entries_are_harmless() {
        let fractions = "0.1 0.2 -0.3";
        for (one, other, values, expected) in [
            ("a 0.6000000000000001", "a 0.6", fractions, Some(Rounding)),
            ("a 5.551115123125783e-17", "a 0", fractions, Some(Rounding)),
            ("It is 0.6000000000000001.", "It is 0.6.", fractions, Some(Rounding)),
            ("a 0.06083175831008703", "a 0.06083175947424025", "1013.1 1013.5", Some(Rounding)),
            ("a -2.8e-17", "a 4.6e-17", "1 2 -3", Some(Rounding)),
            ("a 21.0", "a 20.9", "21.0 20.7 21.2 20.9", Some(Rounding)),
            ("a -0.00", "a 0.00", fractions, Some(Rounding)),
            ("a 0.83", "a 0.82", fractions, Some(Rounding)),
            ("a 0.84", "a 0.82", fractions, None),
            ("a 0.83", "a 0.82", "1 2 3", None),
            ("a 0.5", "a 0.6", "0.5 0.9 0.6", None),
            ("a 7", "a 8", fractions, None),
            ("a 80000000000000000001", "a 80000000000000000002", fractions, None),
            ("a 2e-20", "a 3e-20", "1e-20 5e-20", None),
            ("a 0.5 km", "a 0.5 mi", fractions, None),
            ("it's {'b': [1, 2], 'c,}': 1}", "it's {'c,}': 1, 'b': [1, 2]}", "", Some(EntryOrder)),
            ("a {\"b\":[1,2]}", "a {\"b\":[2,1]}", "", None),
            ("a {\"b\":\"1,2,3,4\"}", "a {\"b\":\"1,3,2,4\"}", "", None),
        ] {
            let group = Group { key: "a".into(), values: values.split(' ').map(Into::into).collect() };
            let [usual, varied] = [one, other].map(|text| Line { text: text.into(), group: group.clone() });
            let found = cause(&usual, &varied).filter(|_| shape(one) == shape(other));
            assert_eq!(found, expected, "{one} and {other}");
        }
    }
}

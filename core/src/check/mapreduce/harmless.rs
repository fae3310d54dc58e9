//! Recognises two lines that are the same record: they differ only by rounding, or in the order of their items.
//! The comparison with the sequential run and the trial of the binding both use this rule, so that they agree.

#![expect(clippy::float_arithmetic, reason = "IEEE 754 defines these operations, and no run depends on them")]

use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::mem;

/// A number with this many significant digits was printed as it was computed.
const FULL_DIGITS: usize = 14;
/// The error that sums, and formulas such as the variance, can give relative to their result.
const RELATIVE_ERROR: f64 = 1e-6;
/// Where values cancel, the error is relative to them.
const CANCELLATION_ERROR: f64 = 1e-12;
/// A group is examined for each of its lines, so only this many of its values are read.
const VALUES_EXAMINED: usize = 50;
/// A weight or a count is looked for among this many numbers of a value.
const WEIGHTS_EXAMINED: usize = 4;
const MAX_NESTING: usize = 32;
/// From about here on, a float cannot hold every integer.
const MAX_EXACT_INTEGER: f64 = 9e15;
/// What stands between the items of a list without brackets. An item may contain the later ones.
const SEPARATORS: [char; 4] = [';', '|', ',', ' '];

/// Why two lines of the same record differ. A later cause is more likely to matter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Harmless {
    /// Fractions were added in another order.
    Rounding,
    /// A dictionary or a set has its entries in another order.
    EntryOrder,
    /// A list has its items in another order.
    ItemOrder,
}

/// A line of output, with the key and the values that reduce made it from.
pub struct Record<'a, V> {
    pub text: &'a str,
    pub key: &'a str,
    pub values: &'a [V],
}

/// Returns bytes that are equal for all lines that may be the same record.
pub fn shape(line: &str) -> Vec<u8> {
    let mut bytes = split_numbers(line).0.into_bytes();
    bytes.sort_unstable();
    bytes
}

/// Compares lines with those of one usual output. It keeps what is too costly to compute for each line.
pub struct LineComparer<'a, V> {
    usual_lines: Vec<(&'a str, &'a str)>,
    has_columns: Option<bool>,
    /// By the address of a group's values.
    aggregates: BTreeMap<*const V, Rc<[f64]>>,
}

impl<'a, V: AsRef<str>> LineComparer<'a, V> {
    /// Takes all lines of the usual output, each after its key.
    pub fn new(usual_lines: impl Iterator<Item = (&'a str, &'a str)>) -> Self {
        LineComparer { usual_lines: usual_lines.collect(), has_columns: None, aggregates: BTreeMap::new() }
    }

    /// Returns why two lines differ; none if they are different records.
    pub fn cause(&mut self, usual: &Record<'a, V>, varied: &Record<'a, V>) -> Option<Harmless> {
        // Sorting drops separators and quotes, so the shapes must be compared too.
        self.likely_cause([usual, varied]).filter(|_| shape(usual.text) == shape(varied.text))
    }

    fn likely_cause(&mut self, records: [&Record<'a, V>; 2]) -> Option<Harmless> {
        let values = records.map(|record| record.values);
        let [one, other] = records.map(|record| sort_in_brackets(record.text, &['}']).text);
        if one == other {
            return Some(Harmless::EntryOrder);
        }
        if self.are_equal_up_to_rounding([&one, &other], values) {
            return Some(Harmless::Rounding);
        }

        let [one, other] = records.map(|record| sort_items(record.key, record.text).text);
        let is_list = self.are_equal_up_to_rounding([&one, &other], values)
            && !*self.has_columns.get_or_insert_with(|| has_columns(&self.usual_lines));
        is_list.then_some(Harmless::ItemOrder)
    }

    fn are_equal_up_to_rounding(&mut self, texts: [&str; 2], values: [&'a [V]; 2]) -> bool {
        let [(words, numbers), (other_words, other_numbers)] = texts.map(split_numbers);
        let mut aggregates = || values.map(|values| self.aggregates_of(values));
        let is_same = |(one, other)| one == other || is_rounding([one, other], values, &mut aggregates);
        words == other_words
            && numbers.len() == other_numbers.len()
            && numbers.into_iter().zip(other_numbers).all(is_same)
    }

    fn aggregates_of(&mut self, values: &'a [V]) -> Rc<[f64]> {
        Rc::clone(self.aggregates.entry(values.as_ptr()).or_insert_with(|| sums_and_means(values)))
    }
}

/// Returns true if several lines, each given after its key, all have the same number of items. Those may be
/// the columns of a join or the places of a ranking, so their order is not harmless.
fn has_columns(lines: &[(&str, &str)]) -> bool {
    let mut counts = lines.iter().map(|(key, line)| sort_items(key, line).items).peekable();
    let first = counts.next();
    counts.peek().is_some() && counts.all(|count| Some(count) == first)
}

fn is_rounding<V: AsRef<str>>(
    texts: [&str; 2],
    [usual, varied]: [&[V]; 2],
    aggregates: impl FnOnce() -> [Rc<[f64]>; 2],
) -> bool {
    let [one, other] = texts.map(value_of);
    if one == other {
        // These are forms such as 0.0 and -0.0, or else integers that are too long for a float.
        return texts.iter().any(|text| text.contains(['.', 'e']));
    }

    let examined = [usual, varied].into_iter().flat_map(|values| values.iter().take(VALUES_EXAMINED));
    let sizes: Vec<f64> = examined.flat_map(|value| numbers_in(value.as_ref())).map(f64::abs).collect();
    let largest_fraction = sizes.iter().copied().filter(|&size| !is_exact(size)).reduce(f64::max);
    let error = (one - other).abs();

    let error_of_a_sum =
        8.0 * usual.len() as f64 * f64::EPSILON * one.abs().max(largest_fraction.unwrap_or_default());
    if error <= error_of_a_sum && !(is_exact(one) && is_exact(other)) {
        return true;
    }

    // A reducer that picks its first or its last value computes nothing, however close those values are.
    let may_be_picked = is_at_an_end(one, usual) && is_at_an_end(other, varied);
    if texts.into_iter().any(has_full_digits) {
        let scale = largest_fraction.or(sizes.into_iter().reduce(f64::max)).unwrap_or_default();
        // A result as large as the values has lost no digits. A wrong mean of timestamps is very close to the right one.
        let has_lost_digits = (one.abs() - scale).abs() > scale / 100.0;
        let is_of_a_formula = has_lost_digits && error <= RELATIVE_ERROR * one.abs();
        return !may_be_picked && (error <= CANCELLATION_ERROR * scale || is_of_a_formula);
    }

    // The program has rounded the result, and the least error in a sum of fractions can tip its last digit.
    let decimals = texts.map(decimals_of).into_iter().max().unwrap_or_default();
    let step = (0..decimals).fold(1.0, |step, _| step / 10.0);
    let may_be_sum = if may_be_picked {
        // Among this many values, a picked one differs by more than a step in some other order.
        usual.len() > 3
    } else {
        // Two numbers have only one sum, unless they are partial sums themselves.
        usual.len() > 2 || usual.len() != varied.len()
    };
    if error > 1.5 * step || largest_fraction.is_none() || !may_be_sum {
        return false;
    }

    let [of_usual, of_varied] = aggregates();
    let tolerance = (RELATIVE_ERROR * step).max(error_of_a_sum);
    let has =
        |results: &[f64], number: f64| results.iter().any(|result| (result - number).abs() <= tolerance);
    if has(&of_usual, one.midpoint(other)) {
        return true;
    }

    // A program that rounds down or up has its boundary at one of the two results.
    let may_be_truncated = [one, other].into_iter().any(|end| has(&of_usual, end) && has(&of_varied, end));
    // More values come from more map tasks, each of which may have rounded its own sum.
    let may_be_rounded_twice = varied.len() > usual.len();
    let is_usual_right = of_usual.iter().any(|result| (result - one).abs() <= step / 2.0 + tolerance);
    // A count that is off by one is a mistake, so whole numbers get no benefit of the doubt.
    decimals > 0 && (may_be_truncated || may_be_rounded_twice || !is_usual_right)
}

/// Returns true if the first or the last of several values has this number.
fn is_at_an_end(number: f64, values: &[impl AsRef<str>]) -> bool {
    let [first, .., last] = values else { return false };
    [first, last].into_iter().flat_map(|value| numbers_in(value.as_ref())).any(|other| other == number)
}

/// Returns the sum, the mean and the weighted means of the values' first numbers, of their second ones, and so on.
fn sums_and_means(values: &[impl AsRef<str>]) -> Rc<[f64]> {
    let mut sums: Vec<f64> = Vec::new();
    for (position, number) in values.iter().flat_map(|value| numbers_in(value.as_ref()).enumerate()) {
        match sums.get_mut(position) {
            Some(sum) => *sum += number,
            None => sums.push(number),
        }
    }

    let mut results = Vec::new();
    for (position, &sum) in sums.iter().enumerate() {
        let weights = sums.iter().enumerate().take(WEIGHTS_EXAMINED).filter(|&(other, _)| other != position);
        results.extend([sum, sum / values.len() as f64]);
        results.extend(weights.map(|(_, weight)| sum / weight));
    }
    results.into()
}

fn is_exact(number: f64) -> bool {
    number.abs() < MAX_EXACT_INTEGER && number as i64 as f64 == number
}

fn numbers_in(text: &str) -> impl Iterator<Item = f64> {
    split_numbers(text).1.into_iter().map(value_of)
}

fn value_of(number: &str) -> f64 {
    number.parse().unwrap_or(f64::NAN)
}

fn has_full_digits(number: &str) -> bool {
    let digits = number.trim_start_matches(['-', '0', '.']).matches(|one: char| one.is_ascii_digit());
    number.contains('e') || (number.contains('.') && digits.count() >= FULL_DIGITS)
}

fn decimals_of(number: &str) -> usize {
    number.split_once('.').map_or(0, |(_, decimals)| decimals.len())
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

/// A text with its items sorted, and the number of those.
struct Sorted {
    text: String,
    items: usize,
}

/// Sorts the lists in a line's value. Its key, the fields of a tuple and the columns between tabs stay in place.
fn sort_items(key: &str, line: &str) -> Sorted {
    let plain_key =
        line.strip_prefix(key).filter(|rest| rest.starts_with([' ', ':', ','])).map(|_| key.len());
    let value_start = line.find('\t').or(plain_key).map_or(0, |end| end + 1);
    let (key, value) = line.split_at(value_start);

    let mut sorted = Sorted { text: key.into(), items: 0 };
    for column in value.split('\t') {
        let inner = sort_in_brackets(column.trim_matches([' ', '"']), &['}', ']']);
        // In a line without a known key, any of the words may be the key.
        let mut items = if key.is_empty() { Vec::from([&*inner.text]) } else { split_items(&inner.text) };
        items.sort_unstable();
        sorted.items += inner.items + items.len();
        sorted.text.push('\t');
        sorted.text.push_str(&items.join(","));
    }
    sorted
}

/// Splits a text at the first of the separators that it has outside brackets.
fn split_items(text: &str) -> Vec<&str> {
    let split_at = |separator: char| {
        let mut depth = 0;
        let is_separator = |character: char| {
            depth += i32::from("{[(".contains(character)) - i32::from("}])".contains(character));
            depth == 0 && character == separator
        };
        text.split(is_separator).map(str::trim).collect::<Vec<_>>()
    };
    SEPARATORS.into_iter().map(split_at).find(|items| items.len() > 1).unwrap_or_else(|| [text].into())
}

/// Sorts the entries that end with one of these brackets, as JSON and Python write them.
fn sort_in_brackets(line: &str, closing: &[char]) -> Sorted {
    let mut items = 0;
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
                open.push((mem::take(&mut text), Vec::new()));
            }
            (',', Some((_, entries))) => entries.push(mem::take(&mut text).trim_start().into()),
            ('}' | ']' | ')', Some((before, entries))) => {
                entries.push(text.trim_start().into());
                if closing.contains(&character) {
                    items += entries.len();
                    entries.sort_unstable();
                }
                text = mem::take(before) + &entries.join(",");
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
    Sorted { text: if open.is_empty() { text } else { line.into() }, items }
}

#[cfg(test)]
mod tests {
    use super::Harmless::{EntryOrder, ItemOrder, Rounding};
    use super::*;

    #[test]
    fn only_rounding_and_the_order_of_items_are_harmless() {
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
            ("a 4.2", "a 4.3", "7,4.1 7,4.1 7,4.5", None),
            ("a 4.2", "a 4.3", "8.4,2 4.1,1 4.5,1", Some(Rounding)),
            ("a 4.2", "a 4.1", "4.0 4.1 4.5", Some(Rounding)),
            ("a 0.84", "a 0.82", fractions, None),
            ("a 0.83", "a 0.82", "1 2 3", None),
            ("a 0.5", "a 0.6", "0.5 0.9 0.6", None),
            ("a 7", "a 8", fractions, None),
            ("a 7", "a 8", "7.1 7.2 8.2", Some(Rounding)),
            ("a 0.2000000001", "a 0.2", fractions, Some(Rounding)),
            ("a 0.2000000002", "a 0.2", fractions, None),
            ("a 1700000003.3333333", "a 1700000004.5", "1700000000 1700000002 1700000008", None),
            ("a 8000000000000001", "a 8000000000000002", fractions, None),
            ("a [1e999]", "a [0.5]", fractions, None),
            ("a 80000000000000000001", "a 80000000000000000002", fractions, None),
            ("a 2e-20", "a 3e-20", "1e-20 5e-20", None),
            ("a 0.5 km", "a 0.5 mi", fractions, None),
            ("it's {'b': [1, 2], 'c,}': 1}", "it's {'c,}': 1, 'b': [1, 2]}", "", Some(EntryOrder)),
            ("a {\"b\":[1,2]}", "a {\"b\":[2,1]}", "", Some(ItemOrder)),
            ("a x.txt,y.txt", "a y.txt,x.txt", "", Some(ItemOrder)),
            ("a\t\"x y z\"", "a\t\"z x y\"", "", Some(ItemOrder)),
            ("a\t(x, 1), (y, 2)", "a\t(y, 2), (x, 1)", "", Some(ItemOrder)),
            ("a\tx 1, y 2", "a\tx 2, y 1", "", None),
            ("a\t[1,1,2]", "a\t[1,2,2]", "", None),
            ("a\t(x, y)", "a\t(y, x)", "", None),
            ("a\tx\ty", "a\ty\tx", "", None),
            ("[1,2]\t3", "[2,1]\t3", "", None),
            ("a\t5", "a\t\"5\"", "", None),
            ("x y", "y x", "", None),
            ("a {\"b\":\"1,2,3,4\"}", "a {\"b\":\"1,3,2,4\"}", "", None),
        ] {
            let values: Vec<&str> = values.split(' ').collect();
            let [usual, varied] = [one, other].map(|text| Record { text, key: "a", values: &values });
            let mut comparer = LineComparer::new([("a", one)].into_iter());
            assert_eq!(comparer.cause(&usual, &varied), expected, "{one} and {other}");
        }
    }
}

//! What the label of a bar says: `Wx1`, `R(x)1`, `get(x) → ?`, `q.enq(a)`.

use super::line::{is_dash, is_pipe};
use super::words::{Word, Words, is_number};
use super::written::{Letters, WrittenValues};
use crate::check::linearizable::{Call, Reply, Value};
use crate::protocols::kv::text::Text;
use alloc::vec::Vec;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verb {
    Read,
    Write,
    Append,
    CompareAndSet,
    Delete,
    Enqueue,
    Dequeue,
    Push,
    Pop,
}

const VERBS: [(Verb, &[&str]); 9] = [
    (Verb::Read, &["r", "rd", "read", "reads", "get", "load"]),
    (Verb::Write, &["w", "wr", "write", "writes", "put", "set", "store"]),
    (Verb::Append, &["a", "append"]),
    (Verb::CompareAndSet, &["cas", "compareandset", "compareandswap"]),
    (Verb::Delete, &["del", "delete"]),
    (Verb::Enqueue, &["enq", "enqueue"]),
    (Verb::Dequeue, &["deq", "dequeue"]),
    (Verb::Push, &["push"]),
    (Verb::Pop, &["pop"]),
];

pub(super) struct Label {
    pub(super) key: Option<Text>,
    pub(super) call: Call,
    /// None if the label asks for the result, or gives none where there are several.
    pub(super) reply: Option<Reply>,
}

/// Returns true if a text is an operation even outside a bar, where “Area” must not append “rea”.
pub(super) fn is_operation(text: &str) -> bool {
    let is_marked = |c: char| c.is_ascii_digit() || "(?→>".contains(c);
    Label::read(text, &WrittenValues::default()).is_some() && text.contains(is_marked)
}

/// Returns the letters after the verb of `Wxa`, `Aab` or `Rx`, whose first may be a key or part of the value.
pub(super) fn joined_letters(text: &str) -> Option<&str> {
    let letters = text.strip_prefix(['W', 'A', 'R'])?;
    let has_room_for_key = text.starts_with('R') || letters.chars().count() > 1;
    let is_keyword = verb_named(text).is_some() || Word::plain(letters).value().is_none();
    (letters.chars().all(char::is_alphabetic) && has_room_for_key && !is_keyword).then_some(letters)
}

impl Label {
    /// Returns none if the text is not understood.
    pub(super) fn read(text: &str, written: &WrittenValues) -> Option<Label> {
        let merges_with_bar = text.contains(is_pipe) || text.ends_with(|c| is_dash(c) || ">.".contains(c));
        // The subscript of `W_a(1)` could be a key or a client.
        let has_subscript = text.split_once('_').is_some_and(|(name, _)| verb_named(name).is_some());
        if merges_with_bar || has_subscript {
            return None;
        }
        let (verb, Words { mut arguments, results }) =
            long_form(text).or_else(|| short_form(text, written))?;

        match verb {
            Verb::Read => return query(Call::Read, arguments, results, written),
            Verb::Dequeue => return query(Call::Dequeue, arguments, results, written),
            Verb::Pop => return query(Call::Pop, arguments, results, written),
            _ => {}
        }

        // Textbooks put the value after the parentheses: `W(x)1`, `W(x)a`.
        if let ([key], [value]) = (&arguments[..], &results[..])
            && !is_number(&key.text)
            && verb != Verb::CompareAndSet
        {
            let is_literal = is_number(&value.text) || value.is_quoted || value.text.chars().count() == 1;
            // In `write(a) → lost`, the `a` is the value.
            let is_attached = text.split_once(')').is_some_and(|(_, rest)| {
                rest.trim_start().strip_prefix('=').map_or(rest, str::trim_start) == value.text
            });
            let follows_key = is_attached || written.is_certain_key(&key.text);
            let is_status = value.is_success() || value.is_error();
            if (verb == Verb::Write && is_literal) || (follows_key && !is_status) {
                arguments.push(value.clone());
                return update(verb, &arguments, &[]);
            }
        }
        update(verb, &arguments, &results)
    }
}

fn verb_named(name: &str) -> Option<Verb> {
    let name = Word::plain(name);
    VERBS.iter().find(|(_, names)| name.is_one_of(names)).map(|&(verb, _)| verb)
}

/// Reads `put(x, 1)`, `read x → 1` and `x.write(1)`.
fn long_form(text: &str) -> Option<(Verb, Words)> {
    let is_name = |name: &str| !name.is_empty() && name.chars().all(char::is_alphanumeric);
    let method = text.split_once('.').filter(|(object, _)| is_name(object));
    let call = method.map_or(text, |(_, call)| call);

    let (name, rest) = call.split_at(call.find(|c: char| !c.is_alphanumeric()).unwrap_or(call.len()));
    // In `W1(x, 5)`, the digit names the client or the operation. In `W1(x)`, it could be the value.
    let may_have_number = rest.starts_with('(') && (rest.contains([',', '=']) || !rest.ends_with(')'));
    let name = if may_have_number { name.trim_end_matches(char::is_numeric) } else { name };
    let verb = verb_named(name)?;
    // Without parentheses, `Rd` is a read that returns `d`.
    if name.len() == 2 && !rest.starts_with('(') {
        return None;
    }

    let mut words = Words::read(rest)?;
    if let Some((object, _)) = method {
        words.arguments.insert(0, Word::plain(object));
    }
    Some((verb, words))
}

/// Reads `Wx1`, `Rx?`, `Rx=1`, and without a key `W1`, `Ax` and `Ryx`.
fn short_form(text: &str, written: &WrittenValues) -> Option<(Verb, Words)> {
    let (letter, rest) = text.split_at_checked(1)?;
    let verb = verb_named(letter)?;
    let (letters, value) = rest.split_at(rest.find(|c: char| !c.is_alphabetic()).unwrap_or(rest.len()));

    let (key, value) = if !value.is_empty() {
        // A longer key could be the rest of an unknown verb, as in `Add(1)`.
        (letters.chars().count() <= 1).then_some((letters, value))?
    } else if letter.contains(char::is_lowercase) {
        return None;
    } else if verb == Verb::Read && written.keys.is_empty() {
        ("", letters)
    } else if verb == Verb::Read {
        let (key, value) = letters.split_at_checked(1)?;
        (value.is_empty() || written.has_key(&Word::plain(key))).then_some((key, value))?
    } else if joined_letters(text).is_none() {
        ("", letters)
    } else {
        match written.letters {
            Letters::Unclear => return None,
            Letters::Value => ("", letters),
            Letters::KeyAndValue => {
                letters.split_at_checked(1).filter(|(key, _)| written.is_certain_key(key))?
            }
        }
    };

    let mut words = Words::read(value)?;
    if words.arguments.len() > 1 {
        return None;
    }
    if verb == Verb::Read {
        words.results.splice(..0, words.arguments.drain(..));
    }
    if !key.is_empty() {
        words.arguments.insert(0, Word::plain(key));
    }
    Some((verb, words))
}

/// Reads a call that returns a value.
fn query(
    call: Call,
    mut arguments: Vec<Word>,
    mut results: Vec<Word>,
    written: &WrittenValues,
) -> Option<Label> {
    // The result may stand in the parentheses: `R(x, 1)`, `read(1)`, `deq(a)`.
    let has_numbered_keys = written.keys.iter().any(|key| is_number(key.as_str()));
    let could_be_result = |word: &Word| {
        let is_no_key =
            (is_number(&word.text) && !has_numbered_keys) || word.is_unknown() || word.value().is_none();
        is_no_key || call != Call::Read || (written.keys.is_empty() && written.values.contains(&word.value()))
    };
    let ends_with_result = match &arguments[..] {
        [only] => !written.has_key(only) && could_be_result(only),
        // The “gives” of `read gives 1` is no key.
        [key, _] => key.text.len() == 1 || written.keys.is_empty() || written.has_key(key),
        _ => false,
    };
    if results.is_empty() && ends_with_result {
        results.extend(arguments.pop());
    }

    if results.len() > 1 {
        results.retain(|word| !word.is_one_of(&["ok"]));
    }
    // `read() → x=1` names the key in its result.
    if arguments.is_empty() && results.len() == 2 && written.has_key(&results[0]) {
        arguments.push(results.remove(0));
    }

    let is_status =
        |word: &Word| word.is_one_of(&["ok"]) || (word.is_error() && !word.is_one_of(&["false", "ErrNoKey"]));
    let reply = match &results[..] {
        [] => None,
        all if all.iter().all(Word::is_unknown) => None,
        [_, or, _] if or.is_one_of(&["or"]) => None,
        [value] if is_status(value) && !written.values.contains(&value.value()) => return None,
        [value] => Some(Reply::Value(value.value())),
        [value, version] if !value.is_unknown() => {
            Some(Reply::Versioned(value.value()?, version_of(version)?))
        }
        _ => return None,
    };
    Some(Label { key: key_of(&arguments)?, call, reply })
}

/// Reads a call that only succeeds or fails.
fn update(verb: Verb, arguments: &[Word], results: &[Word]) -> Option<Label> {
    if arguments.iter().any(Word::is_unknown) {
        return None;
    }
    let (key, call) = match (verb, arguments) {
        // The 1 of `set x to 1` is no version.
        (Verb::Write, [_, word, _]) if word.is_one_of(&["to", "value"]) => return None,
        (Verb::Write, [_, value, version]) => {
            (&arguments[..1], Call::Put(Some(value.value()?), version_of(version)?))
        }
        (Verb::Write, [key @ .., value]) => (key, Call::Write(value.value())),
        (Verb::Append, [key @ .., value]) => (key, Call::Append(value.value()?)),
        (Verb::CompareAndSet, [key @ .., old, new]) => (key, Call::CompareAndSet(old.value(), new.value())),
        (Verb::Delete, key) => (key, Call::Delete),
        (Verb::Enqueue, [key @ .., value]) => (key, Call::Enqueue(Some(value.value()?))),
        (Verb::Push, [key @ .., value]) => (key, Call::Push(Some(value.value()?))),
        _ => return None,
    };

    let has_version = matches!(call, Call::Put(..));
    let can_fail = has_version || verb == Verb::CompareAndSet;
    let reply = match results {
        [] => (!can_fail).then_some(Reply::Done),
        [result] if result.is_success() => Some(Reply::Done),
        [result] if can_fail && result.is_unknown() => None,
        [result] if can_fail && result.is_failure() => Some(Reply::Refused),
        [result] if has_version && result.is_one_of(&["ErrMaybe"]) => Some(Reply::Maybe),
        [result] if has_version && result.is_one_of(&["ErrNoKey"]) => Some(Reply::Value(None)),
        _ => return None,
    };
    Some(Label { key: key_of(key)?, call, reply })
}

fn key_of(words: &[Word]) -> Option<Value> {
    match words {
        [] => Some(None),
        [key] if !key.is_unknown() => Some(Some(key.text.as_str().into())),
        _ => None,
    }
}

fn version_of(word: &Word) -> Option<u64> {
    word.text.parse::<u32>().ok().map(u64::from)
}

/// Returns the value that a call stores whole, which an append does not.
pub(super) fn stored_by(call: &Call) -> Option<&Value> {
    match call {
        Call::Write(value) | Call::CompareAndSet(_, value) | Call::Put(value, _) => Some(value),
        Call::Enqueue(value) | Call::Push(value) => Some(value),
        Call::Delete => Some(&None),
        _ => None,
    }
}

//! Warnings about facts with a key, a value or a counter that no action of the run can have produced.

use super::actions::QUOTES;
use super::facts::Usage;
use crate::base::unknown_word;
use crate::cluster::Act;
use crate::cluster::member::client::{reply, short};
use crate::protocols::kv::Reply;
use crate::protocols::mapreduce::{Counters, Program};
use crate::scenario::stage::Stage;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

/// Warns unless the writes so far can have given `key` this value. Without a key, any key counts.
pub(super) fn value_warning(key: Option<&str>, value: &str, usage: Usage, stage: &Stage) -> Option<String> {
    let is_one_word = |text: &str| !text.contains(char::is_whitespace) && !text.contains(QUOTES);
    let may_be_any_word = usage == Usage::Possibility || acts(stage).any(makes_up_values);
    if may_be_any_word && is_one_word(value) && key.is_none_or(is_one_word) {
        return None;
    }

    let writes = acts(stage).filter_map(written).filter(|(other, _)| key.is_none_or(|key| key == *other));
    let pieces: Vec<&str> = writes.map(|(_, piece)| piece).collect();
    if is_concatenation(value, &pieces) {
        return None;
    }
    let target = key.map(|key| format!(" to the key `{key}`")).unwrap_or_default();
    let advice = if is_one_word(value) { "" } else { ": quotes and all further words are part of the value" };
    Some(format!("no operation has written `{value}`{target}{advice}"))
}

/// Warns unless a client can have this answer.
pub(super) fn answer_warning(answer: &str, usage: Usage, stage: &Stage) -> Option<String> {
    let versioned = answer.strip_suffix(')').and_then(|rest| rest.rsplit_once(" (version "));
    let value = versioned.map_or(answer, |(value, _)| value);
    let empty = Reply::Value(Some("".into()));
    let results = [Reply::Done, Reply::NotEqual, Reply::Maybe, Reply::TooLong, Reply::Value(None), empty];
    if results.iter().any(|result| reply(result) == value) || value == "an empty text" || value.ends_with('…')
    {
        return None;
    }

    let shortened = short(value);
    value_warning(None, value, usage, stage)
        .or_else(|| (shortened != value).then(|| format!("a long answer is shortened: write `{shortened}`")))
}

/// Warns unless a client can have taken this lock.
pub(super) fn lock_warning(lock: &str, stage: &Stage) -> Option<String> {
    let may_take_it = |act: &Act| match act {
        Act::Lock { key, .. } => key.as_str() == lock,
        other => makes_up_values(other) && !lock.contains(char::is_whitespace),
    };
    (!acts(stage).any(may_take_it)).then(|| format!("no client has asked for the lock `{lock}`"))
}

/// Warns unless MapReduce or the program of the latest job knows a counter. `counted` has only those above zero.
pub(super) fn counter_warning(name: &str, counted: &Counters, stage: &Stage) -> Option<String> {
    let program = acts(stage).rev().find_map(|act| match act {
        Act::Submit { job } => Some(&job.spec().app),
        _ => None,
    })?;
    let mut known = Counters::BUILT_IN.to_vec();
    known.extend(counted.iter().map(|(name, _)| name));
    known.extend((*program == Program::WordCount).then_some(Program::CAPITALIZED));

    // A program may join the name from a group and a counter, so each word is looked up by itself.
    let code = program.code().map(|code| code.text()).unwrap_or_default();
    let is_in_code = words(name).all(|word| words(&code).any(|other| other == word));
    (!known.contains(&name) && !is_in_code).then(|| unknown_word("a counter of this job", name, &known))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let ends_word = |letter: char| !letter.is_alphanumeric() && !matches!(letter, '-' | '_');
    text.split(ends_word).filter(|word| !word.is_empty())
}

fn acts(stage: &Stage) -> impl DoubleEndedIterator<Item = &Act> {
    stage.timeline.done().iter().map(|recorded| &recorded.act)
}

/// Returns the key and the value of a write.
fn written(act: &Act) -> Option<(&str, &str)> {
    match act {
        Act::Put { key, value, .. }
        | Act::Append { key, value, .. }
        | Act::Cas { key, value, .. }
        | Act::PutAt { key, value, .. } => Some((key.as_str(), value.as_str())),
        _ => None,
    }
}

/// Returns true if an action can lead to writes that the story does not spell out.
fn makes_up_values(act: &Act) -> bool {
    match act {
        Act::Load { .. } | Act::Lock { .. } | Act::Request { .. } | Act::Start { .. } => true,
        #[cfg(splitbrain_unstable)]
        Act::Concurrent { .. } => true,
        _ => false,
    }
}

/// Returns true if `value` consists of `pieces`. Each may repeat, since a bug can apply an append twice.
fn is_concatenation(value: &str, pieces: &[&str]) -> bool {
    let mut ends_a_piece = vec![false; value.len() + 1];
    ends_a_piece[0] = true;
    for start in 0..value.len() {
        if !ends_a_piece[start] {
            continue;
        }
        for piece in pieces.iter().filter(|&piece| value[start..].starts_with(piece)) {
            ends_a_piece[start + piece.len()] = true;
        }
    }
    ends_a_piece[value.len()]
}

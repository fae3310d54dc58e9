//! Parses the facts about events, such as `a vote was refused by S3 twice`.

use super::Read;
use super::tokens::{number, word};
use crate::scenario::Fact;
use crate::scenario::event::{ENTRY, EVENTS, Entries, Event, EventForm, Happened, NodePlace};
use alloc::format;

/// Returns none for a text that is about no event.
pub(super) fn event(text: &str) -> Option<Read<Fact>> {
    EVENTS.iter().find_map(|form| {
        let (subject, rest) = text.split_once(&format!(" {}", form.past))?;
        let (entries, own_node) = read_subject(form, subject)?;
        let is_whole_word = rest.is_empty() || rest.starts_with(' ');
        is_whole_word.then(|| happened(form, entries?, own_node, rest).map(Fact::Happened))
    })
}

/// Returns the entries and the node that a subject names; none if it does not belong to this event.
fn read_subject<'a>(form: &EventForm, subject: &'a str) -> Option<(Read<Entries>, Option<&'a str>)> {
    if subject == form.subject {
        return Some((Ok(Entries::Any), None));
    }
    if form.subject == ENTRY {
        let named = Entries::WITHOUT_INDEX.into_iter().find(|entries| entries.words() == subject);
        let indexed = || Some(number(subject.strip_prefix("entry ")?).map(Entries::At));
        return Some((named.map(Ok).or_else(indexed)?, None));
    }
    let node = match form.node_place {
        NodePlace::Subject => subject,
        NodePlace::Within(preposition) => {
            subject.strip_prefix(&format!("{} {preposition} ", form.subject))?
        }
        NodePlace::After(_) | NodePlace::Nowhere => return None,
    };
    (!node.contains(' ')).then_some((Ok(Entries::Any), Some(node)))
}

/// Parses what follows the verb: a node, and how often.
fn happened(form: &EventForm, entries: Entries, own_node: Option<&str>, rest: &str) -> Read<Happened> {
    if matches!(entries, Entries::At(_)) && form.event != Event::EntryOverwritten {
        return Err(format!(
            "`{}` takes no index: write a fact such as `log of S1 is at least 3` or `commit of S1 is at least 3`",
            form.past
        ));
    }

    let (rest, times) = split_at_times(rest)?;
    let node = match (form.node_place, rest.trim_start().split_once(' ')) {
        _ if rest.is_empty() => own_node,
        (NodePlace::After(preposition), Some((written, node))) if written == preposition => Some(node),
        _ => {
            return Err(format!(
                "`{}` cannot follow `{}`: write `{}`, and for how often add `twice` or `3 times`",
                rest.trim_start(),
                form.past,
                form.written(Some(form.example_node())),
            ));
        }
    };
    Ok(Happened { event: form.event, entries, node: node.map(word).transpose()?, times })
}

/// Takes `once`, `twice` or `3 times` off the end of a text. Without them, the number is 1.
fn split_at_times(text: &str) -> Read<(&str, u64)> {
    if let Some((rest, times)) = text.strip_suffix(" times").and_then(|text| text.rsplit_once(' ')) {
        return match number(times)? {
            0 => Err("every event has happened at least 0 times: to forbid it, write `not` before it".into()),
            times => Ok((rest, times)),
        };
    }
    let in_words = [(" once", 1), (" twice", 2)];
    let found = in_words.into_iter().find_map(|(word, times)| Some((text.strip_suffix(word)?, times)));
    Ok(found.unwrap_or((text, 1)))
}

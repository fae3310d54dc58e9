//! Parses the facts about events, such as `a vote was refused by S3 twice`.

use super::Read;
use super::tokens::{number, word};
use crate::scenario::Fact;
use crate::scenario::event::{
    About, ENTRY, EVENTS, Event, EventForm, Happened, NodePlace, Scope, Times, WRITE,
};
use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Returns none for a text that is about no event.
pub(super) fn event(text: &str) -> Option<Read<Fact>> {
    if let Some(rest) = text.strip_prefix("no ") {
        let denied = ["a", "an"].into_iter().find_map(|article| event(&format!("{article} {rest}")))?;
        return Some(denied.map(|fact| Fact::Not(Box::new(fact))));
    }
    EVENTS.iter().find_map(|form| {
        let (subject, rest) = text.split_once(&format!(" {}", form.past))?;
        let (scope, own_node) = read_subject(form, subject)?;
        let is_whole_word = rest.is_empty() || rest.starts_with(' ');
        is_whole_word.then(|| happened(form, scope?, own_node, rest).map(Fact::Happened))
    })
}

/// Returns the events whose verb is a word of a text that is no fact.
pub(super) fn with_verb_of(text: &str) -> Vec<String> {
    let has_verb = |form: &&EventForm| {
        let verb = form.past.trim_start_matches("was ").split(' ').next();
        text.split(' ').any(|word| Some(word) == verb)
    };
    EVENTS.iter().filter(has_verb).map(|form| form.written(None)).collect()
}

/// Returns the scope and the node that a subject names; none if it does not belong to this event.
fn read_subject<'a>(form: &EventForm, subject: &'a str) -> Option<(Read<Scope>, Option<&'a str>)> {
    let is_followed =
        matches!(form.about, About::Itself(noun) if subject.strip_prefix("that ") == Some(noun));
    let scope = match subject {
        _ if subject == form.subject => Ok(Scope::Any),
        _ if is_followed => Ok(Scope::Followed),
        WRITE if form.subject == ENTRY => Ok(Scope::Write),
        _ if form.subject == ENTRY => number(subject.strip_prefix("entry ")?).map(Scope::Index),
        _ => return Some((Ok(Scope::Any), Some(node_in_subject(form, subject)?))),
    };
    Some((scope, None))
}

fn node_in_subject<'a>(form: &EventForm, subject: &'a str) -> Option<&'a str> {
    let node = match form.node_place {
        NodePlace::Subject => subject,
        NodePlace::Within(preposition) => {
            subject.strip_prefix(&format!("{} {preposition} ", form.subject))?
        }
        NodePlace::After(_) | NodePlace::Nowhere => return None,
    };
    (!node.contains(' ')).then_some(node)
}

/// Parses what follows the verb: a node, and how often.
fn happened(form: &EventForm, scope: Scope, own_node: Option<&str>, rest: &str) -> Read<Happened> {
    if matches!(scope, Scope::Index(_)) && form.event != Event::EntryOverwritten {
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
                "`{}` cannot follow `{}`: write `{}`, and for how often add `twice` or `at least 3 times`",
                rest.trim_start(),
                form.past,
                form.written(Some(form.example_node())),
            ));
        }
    };
    Ok(Happened { event: form.event, scope, node: node.map(word).transpose()?, times })
}

/// Takes an ending such as `twice` or `at least 3 times` off a text.
fn split_at_times(text: &str) -> Read<(&str, Times)> {
    let (rest, count) = match text.rsplit_once(' ') {
        Some((rest, "once")) => (rest, 1),
        Some((rest, "twice")) => (rest, 2),
        Some((rest, "times")) if let Some((rest, count)) = rest.rsplit_once(' ') => (rest, number(count)?),
        _ => return Ok((text, Times::DEFAULT)),
    };
    Ok(match rest.strip_suffix(" at least") {
        Some(rest) => (rest, Times::AtLeast(count)),
        None => (rest, Times::Exactly(count)),
    })
}

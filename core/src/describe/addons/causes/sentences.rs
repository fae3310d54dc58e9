//! Puts a group of turns into words: what the node got, and what it did that matters to the violation.

use super::groups::Group;
use super::slice::Slice;
use super::trace::{Outcome, Sent, Trigger, Turn};
use super::{Case, Line};
use crate::addons::workshop::scripted::{Data, Message};
use crate::base::join_with_and;
use crate::base::sort;
use crate::base::time::Span;
use crate::cluster::nodes::phrases::Phrase as _;
use crate::cluster::protocol::failure;
use crate::describe::describe_step;
use crate::node::NodeId;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The length at which a value is cut off, in bytes.
pub(super) const MAX_VALUE: usize = 90;

/// A field that the property does not read is told only if its value is no longer than this.
const SHORT_VALUE: usize = 24;

/// The most fields, and the most different messages, that a line lists.
pub(super) const MAX_FIELDS: usize = 3;
const MAX_MESSAGES: usize = 6;

/// The time of a flight is told from this length on, which is several times the usual latency.
const LONG_FLIGHT: Span = Span::millis(100);

pub(super) fn line(case: Case<'_>, slice: &Slice, Group { turns, nodes, anchor }: &Group<'_>) -> Line {
    let text = if anchor.node == case.trace.program.client() {
        let text = describe_step(&anchor.step, case.roster).text;
        match (&anchor.trigger, anchor.early) {
            (Trigger::Retry, Some(early)) => format!("{text} Its timer ran out {early} early."),
            _ if anchor.sent.iter().any(Sent::is_lost) => format!("{text} The request is lost."),
            _ => text,
        }
    } else {
        let (who, (input, events)) = (names(case, nodes), clauses(case, slice, turns));
        match nodes.len() {
            _ if events.is_empty() => format!("{who}{input}."),
            1 => format!("{who}{input}. It {}.", events.join(", and ")),
            _ => format!("{who}{input}. Each {}.", events.join(", and ")),
        }
    };
    Line { step: anchor.step.number, at: anchor.at, node: Some(anchor.node), text }
}

/// Returns the words that follow the node's name, and a clause for each kind of thing that it did.
pub(super) fn clauses(case: Case<'_>, slice: &Slice, turns: &[&Turn]) -> (String, Vec<String>) {
    let last = turns[turns.len() - 1];
    let mut events: Vec<String> =
        changes(case, slice, turns).into_iter().chain(sends(case, slice, turns)).collect();
    events.extend(
        last.notes().next().map(|note| format!("noted “{}”", Data::new(note.into()).short(MAX_VALUE))),
    );
    if failure(&last.step).is_some() {
        events.push("failed".into());
    } else if turns.iter().all(|turn| turn.is_idle()) {
        events.push("did nothing".into());
    }
    (input(case, slice, turns), events)
}

/// Returns for how long the message of a turn was in flight, if that is unusual.
pub(super) fn long_flight(case: Case<'_>, turn: &Turn) -> Option<Span> {
    Some(turn.at.since(case.trace.departure(turn)?)).filter(|&flight| flight >= LONG_FLIGHT)
}

/// Returns a message with its contents: `“accept” {ballot: 5}`, `the answer null`.
pub(super) fn message(body: &Message) -> String {
    let value = body.name_and_value().1;
    match body {
        Message::Answer { .. } => format!("the answer {}", value.short(MAX_VALUE)),
        _ if value.is_nothing() => body.phrase(),
        _ => format!("{} {}", body.phrase(), value.short(MAX_VALUE)),
    }
}

fn input(case: Case<'_>, slice: &Slice, turns: &[&Turn]) -> String {
    let last = turns[turns.len() - 1];
    match &last.trigger {
        Trigger::Timer { name, set_in } => {
            let when = match (turns.len(), last.early, case.trace.turns.get(set_in)) {
                (2, ..) => format!(" twice within {}", last.at.since(turns[0].at)),
                (times @ 3.., ..) => format!(" {times} times within {}", last.at.since(turns[0].at)),
                (_, Some(early), _) => format!(" {early} early"),
                (_, _, Some(setter)) if slice.contains_key(set_in) => {
                    format!(" after {}", last.at.since(setter.at))
                }
                _ => String::new(),
            };
            format!("'s timer “{}” ran out{when}", name.0)
        }
        Trigger::Message { is_repeat, .. } => {
            let all = turns.iter().filter_map(|turn| match &turn.trigger {
                Trigger::Message { from, body, .. } => Some((message(body), *from)),
                _ => None,
            });
            let got: Vec<String> =
                gather(all).iter().map(|(what, from)| format!("{what} from {}", names(case, from))).collect();
            let again = if *is_repeat { " once more" } else { "" };
            let late = long_flight(case, last).map(|flight| format!(", {flight} after it was sent"));
            let overtaken = slice[&last.step.number].overtook.and_then(|id| case.trace.sent(id));
            let overtook = overtaken.map(|sent| {
                let fate = if sent.outcome == Outcome::Pending { " and is still in flight" } else { "" };
                format!(": this message overtook {}, which was sent before it{fate}", message(&sent.body))
            });
            format!(
                " got {}{again}{}{}",
                got.join(", and "),
                late.unwrap_or_default(),
                overtook.unwrap_or_default()
            )
        }
        _ if last.step.caused_by().is_some() => " started again".into(),
        _ => " started".into(),
    }
}

/// Describes the new values that matter, those of the property first. If none does, it describes any but a
/// timer's bookkeeping.
fn changes(case: Case<'_>, slice: &Slice, turns: &[&Turn]) -> Option<String> {
    let last = turns[turns.len() - 1];
    let (before, after) = (&turns[0].states.as_ref()?.0, &last.states.as_ref()?.1);
    let wanted = match turns.iter().fold(0, |all, turn| all | slice[&turn.step.number].fields) {
        0 if last.sent.is_empty() || matches!(last.trigger, Trigger::Message { .. }) => last.changed,
        fields => fields,
    };
    let among = |fields: u64| (0..after.0.len()).filter(move |index| fields >> index & 1 == 1);
    let is_all_it_did = last.sent.is_empty() && wanted & case.read == 0;
    let longest = if is_all_it_did { MAX_VALUE } else { SHORT_VALUE };
    // A table of pending work that is empty again says nothing.
    let is_worth_telling = |text: &str| text.len() <= longest && (is_all_it_did || text != "{}");
    let others = among(wanted & !case.read).filter(|&index| is_worth_telling(after.0[index].text()));
    let parts = among(wanted & case.read).chain(others).take(MAX_FIELDS).map(|index| {
        let name = &case.trace.program.outline().fields[index].name;
        format!("{name} to {}", new_value(&before.0[index], &after.0[index]))
    });
    let parts: Vec<String> = parts.collect();
    (!parts.is_empty()).then(|| format!("set {}", join_with_and(&parts)))
}

/// Returns a value. A long one begins shortly before its first difference from the old value, so that the
/// change is not cut off.
fn new_value(old: &Data, new: &Data) -> String {
    let text = new.text();
    let same = old.text().bytes().zip(text.bytes()).take_while(|(was, is)| was == is).count();
    let context = text.floor_char_boundary(same.saturating_sub(SHORT_VALUE));
    match text[..context].rfind(", ").filter(|_| text.len() > MAX_VALUE) {
        Some(start) => format!("…{}", Data::new(text[start..].into()).short(MAX_VALUE)),
        None => new.short(MAX_VALUE),
    }
}

/// Describes the messages that were sent, and which were lost. Contents that the line of the arrival has are
/// not repeated, except for a timer and an answer: nothing that was received accounts for those.
fn sends(case: Case<'_>, slice: &Slice, turns: &[&Turn]) -> Option<String> {
    let is_timer = matches!(turns[0].trigger, Trigger::Timer { .. });
    let is_listed =
        |sent: &Sent| matches!(sent.outcome, Outcome::Received(step) if slice.contains_key(&step));
    let is_ignored = |sent: &Sent| match sent.outcome {
        Outcome::Received(step) => case.trace.turns.get(&step).is_some_and(Turn::is_idle),
        _ => false,
    };
    let mut messages = gather(turns.iter().flat_map(|turn| &turn.sent).map(|sent| (&sent.body, sent)));
    let more = messages.len().saturating_sub(MAX_MESSAGES);
    if more > 0 {
        sort::by_key(&mut messages, |(_, all)| !all.iter().any(|sent| is_listed(sent)));
    }
    let parts = messages.iter().take(MAX_MESSAGES).map(|(body, all)| {
        let is_repeated =
            !is_timer && matches!(body, Message::Own { .. }) && all.iter().any(|sent| is_listed(sent));
        let what = if is_repeated { body.phrase() } else { message(body) };
        let to: Vec<NodeId> = all.iter().map(|sent| sent.to).collect();
        let lost: Vec<NodeId> = all.iter().filter(|sent| sent.is_lost()).map(|sent| sent.to).collect();
        let loss = match lost.len() {
            0 if all.iter().all(|sent| is_ignored(sent) && !is_listed(sent)) => " (without effect)".into(),
            0 => String::new(),
            1 if to.len() == 1 => " (lost)".into(),
            count if count == to.len() => " (all lost)".into(),
            _ => format!(" (lost on the way to {})", names(case, &lost)),
        };
        let nodes = case.trace.program.nodes();
        let is_broadcast = nodes > 2 && (0..nodes).all(|node| to.contains(&NodeId(node)));
        format!("{what} to {}{loss}", if is_broadcast { "all nodes".into() } else { names(case, &to) })
    });
    let parts: Vec<String> = parts.chain((more > 0).then(|| format!("{more} more"))).collect();
    Some(match parts.split_last()? {
        (only, []) => format!("sent {only}"),
        (last, others) => format!("sent {}, and {last}", others.join(", ")),
    })
}

/// Lists nodes in the order of the cluster: `N1, N2 (twice) and N3`.
pub(super) fn names(case: Case<'_>, nodes: &[NodeId]) -> String {
    let mut nodes = nodes.to_vec();
    sort::ascending(&mut nodes);
    let names = nodes.chunk_by(|one, other| one == other).map(|same| match same.len() {
        1 => case.name(same[0]),
        2 => format!("{} (twice)", case.name(same[0])),
        times => format!("{} ({times} times)", case.name(same[0])),
    });
    join_with_and(&names.collect::<Vec<_>>())
}

/// Collects the values of each key, in the order in which the keys first occur.
fn gather<K: PartialEq, V>(pairs: impl Iterator<Item = (K, V)>) -> Vec<(K, Vec<V>)> {
    let mut all: Vec<(K, Vec<V>)> = Vec::new();
    for (key, value) in pairs {
        match all.iter_mut().find(|(known, _)| *known == key) {
            Some((_, values)) => values.push(value),
            None => all.push((key, [value].into())),
        }
    }
    all
}

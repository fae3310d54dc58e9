//! Puts the faults of a run into words, each with its size. A fault and its repair share a line, which gives
//! the time between them.

use super::sentences::{MAX_FIELDS, MAX_VALUE, message};
use super::slice::Slice;
use super::trace::{Injected, Outcome, Sent};
use super::{Case, Line};
use crate::base::join_with_and;
use crate::base::time::Span;
use crate::cluster::description::as_sentence;
use crate::cluster::nodes::{Message, View};
use crate::describe::describe_step;
use crate::node::NodeId;
use crate::sim::{Fault, FlightAction, Found, LinkState, WorldEvent};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A run that is not shrunk can have hundreds of faults. Only the latest are told.
pub(super) const MAX_LINES: usize = 12;

/// A fault that needs a line, with the step that ended it.
pub(super) struct ListedFault<'a> {
    injected: &'a Injected,
    end: Option<&'a Injected>,
}

pub(super) fn listed_faults(case: Case<'_>) -> Vec<ListedFault<'_>> {
    let faults = &case.trace.faults;
    let (mut listed_faults, mut repairs) = (Vec::new(), Vec::new());
    for (index, injected) in faults.iter().enumerate() {
        let step = injected.step.number;
        // An early timer is told with what its handler did, and a further delay of a message with the first.
        let is_noise = matches!(injected.fault(), Some(Fault::Reseed { .. } | Fault::Fire { .. }))
            || delays(&faults[..index], injected).next().is_some();
        if (is_noise || repairs.contains(&step)) && case.last != Some(step) {
            continue;
        }
        let end = end_of(faults, index);
        repairs.extend(end.filter(|end| end.fault().is_some_and(is_repair)).map(|end| end.step.number));
        listed_faults.push(ListedFault { injected, end });
    }
    listed_faults
}

pub(super) fn lines(case: Case<'_>, slice: &Slice, faults: &[ListedFault<'_>]) -> Vec<Line> {
    let left_out = faults.len().saturating_sub(MAX_LINES);
    let lines = faults[left_out..].iter().map(|listed_faults| {
        let step = &listed_faults.injected.step;
        let mut text = match describe(
            case,
            listed_faults.injected,
            listed_faults.end.map(|end| end.step.at.since(step.at)),
        ) {
            Some(text) => as_sentence(&format!("{text}."), case.roster),
            None => describe_step(step, case.roster).text,
        };
        text.extend(forgotten(case, slice, listed_faults.injected));
        text.extend(unmentioned_losses(case, slice, listed_faults));
        Line { step: step.number, at: step.at, node: step.node(), text }
    });
    let mut lines: Vec<Line> = lines.collect();
    if left_out > 0 {
        (lines[0].text, lines[0].node) =
            (format!("The first {} faults are left out here.", left_out + 1), None);
    }
    lines
}

/// Describes the values that a crash took from a node's memory, if the property or the chain depends on their
/// fields.
fn forgotten(case: Case<'_>, slice: &Slice, Injected { step, .. }: &Injected) -> Option<String> {
    let (Some(View::Scripted(view)), None) = step.change.as_ref()?.views() else { return None };
    let own = slice.range(..step.number).filter(|(step, _)| case.trace.turns[*step].node == view.id);
    let relevant = own.fold(case.read, |fields, (step, part)| {
        fields | if part.fields == 0 { case.trace.turns[step].changed } else { part.fields }
    });
    let lost = view.state.difference(&view.program.after_crash(&view.state)) & relevant;
    let fields = view.program.outline().fields.iter().enumerate().filter(|(index, _)| lost >> index & 1 == 1);
    let values =
        fields.map(|(index, field)| format!("{} was {}", field.name, view.state.0[index].short(MAX_VALUE)));
    let values: Vec<String> = values.take(MAX_FIELDS).collect();
    (!values.is_empty()).then(|| format!(" It forgot that {}.", join_with_and(&values)))
}

/// Describes the messages that a crash or a cut link has cost, other than those of the chain. A message that
/// never arrives causes no step, so no chain leads back to it.
fn unmentioned_losses(
    case: Case<'_>,
    slice: &Slice,
    &ListedFault { injected, end }: &ListedFault<'_>,
) -> Option<String> {
    let fault = injected.fault()?;
    let during = injected.step.number..end.map_or(u64::MAX, |end| end.step.number);
    let is_victim = |&(from, sent): &(NodeId, &Sent)| {
        let ((Outcome::Missed(step), _) | (Outcome::Lost, Some((step, _)))) = (sent.outcome, sent.left)
        else {
            return false;
        };
        during.contains(&step)
            && match fault {
                Fault::Crash { node } => sent.to == *node,
                _ => closes_links(fault) && injected.closed.binary_search(&(from, sent.to)).is_ok(),
            }
    };
    let unmentioned = case.trace.turns.values().filter(|turn| !slice.contains_key(&turn.step.number));
    let mut lost =
        unmentioned.flat_map(|turn| turn.sent.iter().map(move |sent| (turn.node, sent))).filter(is_victim);
    let (from, first) = lost.next()?;
    let more = match lost.count() {
        0 => String::new(),
        1 => ", and one more message".into(),
        count => format!(", and {count} more messages"),
    };
    Some(format!(
        " Meanwhile {} from {} to {} was lost{more}.",
        message(&first.body),
        case.name(from),
        case.name(first.to)
    ))
}

/// If `injected` delays a message, returns all delays of that message among `faults`.
fn delays(faults: &[Injected], injected: &Injected) -> impl Iterator<Item = Span> {
    let delay = |one: &Injected| match one.fault() {
        Some(&Fault::Flight { flight, fate: FlightAction::Delay(by) }) => Some((flight, by)),
        _ => None,
    };
    let delayed = delay(injected).map(|(flight, _)| flight);
    faults.iter().filter_map(delay).filter(move |(flight, _)| Some(*flight) == delayed).map(|(_, by)| by)
}

fn closes_links(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::Partition { .. }
            | Fault::Isolate { .. }
            | Fault::Link { state: LinkState::Cut | LinkState::Hold, .. }
    )
}

/// Returns the step that ended the fault with this index; none if it lasts, or is over at once.
fn end_of(faults: &[Injected], index: usize) -> Option<&Injected> {
    let fault = faults[index].fault().filter(|fault| !is_repair(fault))?;
    let mut later = faults[index + 1..].iter();
    if closes_links(fault) {
        let was_open = |link: &&_| faults[..index].last().is_none_or(|before| !before.closed.contains(link));
        let closed: Vec<&(NodeId, NodeId)> = faults[index].closed.iter().filter(was_open).collect();
        // A partition that ends link by link has no single duration.
        let first = later.find(|one| closed.iter().any(|link| one.closed.binary_search(link).is_err()))?;
        let is_replaced = matches!(first.fault(), Some(Fault::Partition { .. }));
        return (is_replaced || closed.iter().all(|link| !first.closed.contains(link))).then_some(first);
    }
    later.find(|one| match (fault, one.fault().filter(|other| other.node() == fault.node())) {
        (Fault::Crash { .. }, Some(Fault::Restart { .. }))
        | (Fault::Pause { .. }, Some(Fault::Resume { .. } | Fault::Crash { .. } | Fault::Wipe { .. }))
        | (Fault::Stall { .. }, Some(Fault::Unstall { .. }))
        | (Fault::Slow { .. }, Some(Fault::Slow { .. }))
        | (Fault::Drift { .. }, Some(Fault::Drift { .. })) => true,
        (Fault::Flight { flight, fate: FlightAction::Hold }, Some(Fault::Flight { flight: other, fate })) => {
            flight == other
                && matches!(fate, FlightAction::Release | FlightAction::Deliver | FlightAction::Drop)
        }
        _ => false,
    })
}

fn is_repair(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::Restart { .. }
            | Fault::Resume { .. }
            | Fault::Unstall { .. }
            | Fault::Heal
            | Fault::Slow { by: Span::ZERO, .. }
            | Fault::Drift { ppm: 0, .. }
            | Fault::Link { state: LinkState::Open, .. }
            | Fault::Flight { fate: FlightAction::Release, .. }
    )
}

/// Describes a fault without a full stop; none if the step's usual description says all.
fn describe(case: Case<'_>, injected: &Injected, lasts: Option<Span>) -> Option<String> {
    let (fault, name) = (injected.fault()?, |node| case.name(node));
    let time = lasts.map(|span| format!(" for {span}")).unwrap_or_default();
    Some(match *fault {
        Fault::Crash { node } => {
            let until = match lasts {
                None => "stayed down".into(),
                Some(Span::ZERO) => "restarted at once".into(),
                Some(span) => format!("restarted {span} later"),
            };
            let lost_writes =
                injected.step.events.iter().any(|event| matches!(event, WorldEvent::LostWrites { .. }));
            let writes = if lost_writes { ", and so is what it was writing to its disk" } else { "" };
            format!("{} crashed, and {until}: its memory and its timers are gone{writes}", name(node))
        }
        Fault::Drift { node, ppm: 0 } => format!("{}'s clock ran at the true rate again", name(node)),
        Fault::Drift { node, ppm } => {
            let (rate, how) = (percent(ppm.unsigned_abs()), if ppm > 0 { "fast" } else { "slow" });
            format!(
                "{}'s clock ran {rate} {how}{}",
                name(node),
                if lasts.is_some() { &time } else { " from here on" }
            )
        }
        Fault::Partition { ref groups } => {
            let group = |nodes: &Vec<NodeId>| {
                nodes.iter().map(|&node| case.roster.name(node)).collect::<Vec<_>>().join(" ")
            };
            format!(
                "The network was split{time}: {}",
                groups.iter().map(group).collect::<Vec<_>>().join(" | ")
            )
        }
        Fault::Flight { fate, .. } => {
            let Some(Found::Message { from, to, body: Message::Scripted(body) }) = &injected.step.found
            else {
                return None;
            };
            let is_crash = |one: &Injected| {
                one.step.at == injected.step.at && one.fault() == Some(&Fault::Crash { node: *from })
            };
            if fate == FlightAction::Drop && case.trace.faults.iter().any(is_crash) {
                return Some(format!(
                    "{} to {} was lost in {}'s crash",
                    message(body),
                    name(*to),
                    name(*from)
                ));
            }
            let amount = match fate {
                FlightAction::Delay(_) => format!(
                    " by {}",
                    delays(&case.trace.faults, injected).fold(Span::ZERO, |sum, by| sum + by)
                ),
                FlightAction::Hurry(by) => format!(" by {by}"),
                FlightAction::Deliver => " at once".into(),
                _ => time,
            };
            format!("{} from {} to {} was {}{amount}", message(body), name(*from), name(*to), fate.done())
        }
        Fault::Quality { latency, loss, duplication, reordering, .. } => {
            let latency = latency.map(|(least, most)| match least == most {
                true => format!("a latency of {least}"),
                false => format!("a latency of {least} to {most}"),
            });
            let rates = [(loss, "loss"), (duplication, "duplication"), (reordering, "reordering")];
            let rates = rates.into_iter().filter_map(|(per_mille, what)| match per_mille? {
                0 => Some(format!("no {what}")),
                per_mille => Some(format!("{} {what}", percent(per_mille * 1_000))),
            });
            let parts = Some(latency.into_iter().chain(rates).collect::<Vec<_>>())
                .filter(|parts| !parts.is_empty())?;
            format!("{} to {}", fault.describe(&name), join_with_and(&parts))
        }
        _ => format!("{} for {}", fault.describe(&name), lasts?),
    })
}

/// Formats parts per million: `2.5%`.
fn percent(ppm: u32) -> String {
    let number = format!("{}.{:04}", ppm / 10_000, ppm % 10_000);
    format!("{}%", number.trim_end_matches('0').trim_end_matches('.'))
}

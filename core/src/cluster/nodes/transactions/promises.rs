//! Checks that a vote or a decision of two-phase commit is on its sender's disk when the message leaves
//! (Bernstein et al. §7.4).

use crate::check::{Property, Verdicts};
use crate::cluster::Roster;
use crate::cluster::nodes::phrases::{Phrase as _, upper};
use crate::cluster::nodes::{self, AnyNode, Content};
use crate::node::NodeId;
use crate::protocols::two_phase_commit::{File, Ledger, Message, REMEMBERED, Records, State};
use crate::sim::World;
use alloc::format;

/// Checks a message that `from` has just sent. Reports a violation if the sender's disk does not hold what
/// the message says.
pub(crate) fn departed(
    from: NodeId,
    message: Message,
    world: &World<AnyNode>,
    roster: Roster,
    verdicts: &mut Verdicts,
) {
    // The content of this file on the sender's disk; none if there is no such file.
    let file = |name| world.durable(from).and_then(|files| files.get(&name));
    let is_on_disk = match file(nodes::File::Manager(File)).or_else(|| file(nodes::File::Participant(File))) {
        Some(Content::Manager(ledger)) => is_in_ledger(message, ledger),
        Some(Content::Participant(records)) => is_in_records(message, records),
        _ => false,
    };
    // An inquiry only asks for the decision, and promises nothing.
    if !is_on_disk && !matches!(message, Message::Inquiry(_)) {
        verdicts.broken(Property::PromisesDurable, &[from], || {
            format!("{} sent {}, but its disk does not say so.", upper(&roster.name(from)), message.phrase())
        });
    }
}

fn is_in_ledger(message: Message, ledger: &Ledger) -> bool {
    // A transaction that has begun and is not open has ended everywhere.
    let is_decided = match message {
        Message::Decision(number, commit) => {
            ledger.open.get(&number).is_none_or(|&saved| saved == Some(commit))
        }
        _ => true,
    };
    message.transaction() <= ledger.begun && is_decided
}

fn is_in_records(message: Message, records: &Records) -> bool {
    match (message, records.get(&message.transaction())) {
        (Message::Vote(_, false), Some(&state)) => state == State::Aborted,
        (Message::Done(_), Some(&state)) => state != State::Prepared,
        (_, Some(_)) => true,
        // An old transaction may have been forgotten to make room for later ones.
        (_, None) => records.range(message.transaction()..).count() >= REMEMBERED,
    }
}

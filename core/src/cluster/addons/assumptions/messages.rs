//! Follows each message from its departure to its end, for the assumptions `links`, `loss` and `duplicates`.

use super::Observation;
use super::deadlines::Deadlines;
use crate::addons::workshop::scripted::{AssumptionId, Assumptions};
use crate::base::time::Time;
use crate::base::tree::Tree;
use crate::cluster::nodes::Message;
use crate::node::NodeId;
use crate::sim::{Action, Cause, Fate, Fault, FlightAction, FlightId, Found, Missed, Status, WorldEvent};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

/// A message that has departed.
#[derive(Clone, Debug)]
pub(super) struct Sent {
    pub(super) id: FlightId,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    body: Message,
    /// The message that the node sent. A copy has the place in the order, and the time of departure, of its
    /// original.
    original: FlightId,
    pub(super) at: Time,
}

impl Sent {
    /// Returns `“accept” from N1 to N2`.
    pub(super) fn phrase(&self, seen: &Observation<'_>) -> String {
        phrase(seen, &self.body, self.from, self.to)
    }

    fn position(&self) -> Position {
        (self.from, self.to, self.original, self.id)
    }
}

/// Sorts messages by their link, and then in the order of sending.
type Position = (NodeId, NodeId, FlightId, FlightId);

#[derive(Clone, Debug)]
pub(super) struct Messages {
    /// The messages that can still arrive. They are followed only for `links` and `delay`.
    in_flight: Tree<FlightId, Sent>,
    order: Option<Tree<Position, ()>>,
    deadlines: Option<Deadlines>,
    /// The ids of the messages that each node has sent in its last step.
    last_sent: Vec<Range<u64>>,
}

impl Messages {
    pub(super) fn new(assumed: &Assumptions, nodes: usize) -> Messages {
        Messages {
            in_flight: Tree::new(),
            order: (!assumed.allows_reordering()).then(Tree::new),
            deadlines: assumed.max_delay().map(|bound| Deadlines::new(bound, nodes)),
            last_sent: alloc::vec![0..0; nodes],
        }
    }

    pub(super) fn observe(&mut self, seen: &mut Observation<'_>) {
        if let Some(deadlines) = &mut self.deadlines {
            deadlines.observe(&self.in_flight, seen);
        }
        let step = seen.step;
        // The message that a copy in this step is made of.
        let mut original = None;
        match step.cause {
            Cause::Arrival { flight, .. } => {
                if let Some(sent) = self.forget(flight) {
                    self.check_order(&sent, seen);
                }
            }
            Cause::Missed { flight, from, to, ref body, why, .. } => {
                self.forget(flight);
                match why {
                    Missed::Cut => report_loss(seen, flight, body, (from, to), LOST_ON_CUT_LINK),
                    Missed::Corrupt => report_loss(seen, flight, body, (from, to), "was damaged"),
                    Missed::Down => {}
                    Missed::Incomplete => {}
                }
            }
            Cause::Action(Action::Fault(Fault::Flight { flight, fate })) => {
                original = Some(flight);
                if let (FlightAction::Drop, Some(Found::Message { from, to, body })) = (fate, &step.found) {
                    self.forget(flight);
                    // A node that crashes in the middle of a step never sends the step's last messages. The
                    // network has lost nothing.
                    let sent = &mut self.last_sent[from.index()];
                    if seen.world.status(*from) != Status::Down || sent.next_back() != Some(flight.0) {
                        report_loss(seen, flight, body, (*from, *to), "was dropped");
                    }
                }
            }
            _ => {}
        }
        let mut departed = 0..0;
        for event in &step.events {
            let &WorldEvent::Departed { flight, from, to, ref body, fate } = event else { continue };
            departed = if departed.is_empty() { flight.0 } else { departed.start }..flight.0 + 1;
            let sent = || Sent { id: flight, from, to, body: body.clone(), original: flight, at: step.at };
            match fate {
                Fate::Lost => report_loss(seen, flight, body, (from, to), "was lost"),
                Fate::Cut => report_loss(seen, flight, body, (from, to), LOST_ON_CUT_LINK),
                Fate::Arrives(_) | Fate::Held => self.follow(sent(), None, fate, seen),
                Fate::Copy(_) => {
                    self.follow(sent(), original, fate, seen);
                    seen.report(AssumptionId::Duplicates, Some(to), &[flight], |seen| {
                        format!("{} was duplicated", phrase(seen, body, from, to))
                    });
                }
            }
            original = Some(flight);
        }
        if let Some(node) =
            step.node().filter(|&node| !seen.is_action() && seen.world.status(node) != Status::Down)
        {
            self.last_sent[node.index()] = departed;
        }
    }

    fn follow(&mut self, mut sent: Sent, copy_of: Option<FlightId>, fate: Fate, seen: &Observation<'_>) {
        if self.order.is_none() && self.deadlines.is_none() {
            return;
        }
        if let Some(original) = copy_of.and_then(|id| self.in_flight.get(&id)) {
            (sent.original, sent.at) = (original.original, original.at);
        }
        if let Some(order) = &mut self.order {
            order.insert(sent.position(), ());
        }
        if let Some(deadlines) = &mut self.deadlines {
            deadlines.add(&sent, copy_of, fate, seen.world);
        }
        self.in_flight.insert(sent.id, sent);
    }

    fn forget(&mut self, flight: FlightId) -> Option<Sent> {
        let sent = self.in_flight.remove(&flight)?;
        if let Some(order) = &mut self.order {
            order.remove(&sent.position());
        }
        if let Some(deadlines) = &mut self.deadlines {
            deadlines.remove(flight);
        }
        Some(sent)
    }

    /// Reports a message that was received while an earlier one of its link is in flight.
    fn check_order(&self, received: &Sent, seen: &mut Observation<'_>) {
        let &Sent { id, from, to, original, .. } = received;
        let earlier = (from, to, FlightId(0), FlightId(0))..(from, to, original, FlightId(0));
        let oldest = self.order.as_ref().and_then(|order| order.range(earlier).next());
        let Some(overtaken) = oldest.and_then(|((.., id), ())| self.in_flight.get(id)) else { return };
        seen.report(AssumptionId::Links, Some(to), &[id, overtaken.id], |seen| {
            let (later, earlier) = (received.body.name(), overtaken.body.name());
            let earlier = if earlier == later { "an earlier one" } else { &earlier };
            format!("{later} overtook {earlier} on the link from {} to {}", seen.name(from), seen.name(to))
        });
    }
}

const LOST_ON_CUT_LINK: &str = "was lost on a cut link";

fn report_loss(
    seen: &mut Observation<'_>,
    flight: FlightId,
    body: &Message,
    (from, to): (NodeId, NodeId),
    how: &str,
) {
    seen.report(AssumptionId::Loss, Some(to), &[flight], |seen| {
        format!("{} {how}", phrase(seen, body, from, to))
    });
}

fn phrase(seen: &Observation<'_>, body: &Message, from: NodeId, to: NodeId) -> String {
    format!("{} from {} to {}", body.name(), seen.name(from), seen.name(to))
}

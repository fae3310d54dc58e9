//! The messages that a step has received, sent and lost.

use crate::frame::rpc::{Rpc, rpc};
use serde::Serialize;
use splitbrain::cluster::Config;
use splitbrain::cluster::nodes::{AnyNode, Message};
use splitbrain::node::{Message as _, NodeId};
use splitbrain::sim::{Action, Cause, Fate, Fault, FlightAction, FlightId, Found, Missed, Step, WorldEvent};
use tsify::Tsify;

/// A message in a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct StepMessage {
    /// Its number, as in the `flights` of a frame.
    pub id: u64,
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// The kind of message, such as `vote request`.
    #[tsify(type = "MessageKind")]
    pub kind: &'static str,
    /// Its contents in one line.
    pub text: String,
    /// Its RPC's name and fields, as in a `Envelope`.
    pub rpc: Option<Rpc>,
    /// Why it is lost, if this step loses it. `incomplete` means that its sender crashed while transmitting it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional, type = r#""cut" | "random" | "dropped" | "receiver-down" | "corrupt" | "incomplete""#)]
    pub loss: Option<&'static str>,
}

impl StepMessage {
    fn new(
        id: FlightId,
        from: NodeId,
        to: NodeId,
        body: &Message,
        loss: Option<&'static str>,
        config: &Config,
    ) -> StepMessage {
        let (kind, text) = (body.kind().name, body.describe());
        StepMessage { id: id.0, from, to, kind, text, rpc: rpc(from, body, config), loss }
    }
}

pub(super) fn received(step: &Step<AnyNode>, config: &Config) -> Option<StepMessage> {
    let Cause::Arrival { flight, from, to, body, .. } = &step.cause else { return None };
    Some(StepMessage::new(*flight, *from, *to, body, None, config))
}

pub(super) fn sent(step: &Step<AnyNode>, config: &Config) -> Vec<StepMessage> {
    let mut messages = Vec::new();
    for event in &step.events {
        let WorldEvent::Departed { flight, from, to, body, fate } = event else { continue };
        let loss = match fate {
            Fate::Cut => Some("cut"),
            Fate::Lost => Some("random"),
            Fate::Arrives(_) | Fate::Held | Fate::Copy(_) => None,
        };
        messages.push(StepMessage::new(*flight, *from, *to, body, loss, config));
    }
    messages
}

/// Returns the message of an earlier step that this one loses.
pub(super) fn lost_in_flight(step: &Step<AnyNode>, config: &Config) -> Option<StepMessage> {
    match (&step.cause, &step.found) {
        (Cause::Missed { flight, from, to, body, why, .. }, _) => {
            let loss = match why {
                Missed::Cut => "cut",
                Missed::Down => "receiver-down",
                Missed::Corrupt => "corrupt",
                Missed::Incomplete => "incomplete",
                _ => "dropped",
            };
            Some(StepMessage::new(*flight, *from, *to, body, Some(loss), config))
        }
        (
            Cause::Action(Action::Fault(Fault::Flight { flight, fate: FlightAction::Drop })),
            Some(Found::Message { from, to, body }),
        ) => Some(StepMessage::new(*flight, *from, *to, body, Some("dropped"), config)),
        _ => None,
    }
}

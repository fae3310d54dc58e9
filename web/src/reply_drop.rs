//! A request to drop the next reply to a client. The run waits for that reply, and then records ordinary faults.

use crate::error::{CallError, Code};
use serde::{Deserialize, Serialize};
use splitbrain::cluster::Roster;
use splitbrain::cluster::member::{Member, Message, View};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{self, message::Outcome};
use splitbrain::sim::{Fault, FlightAction, World};
use tsify::Tsify;

/// Says which reply to drop.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Tsify)]
#[serde(deny_unknown_fields)]
pub struct ReplyDrop {
    /// The client; any client if it is left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub client: Option<NodeId>,
    /// True if the server that answered is also cut off. The next leader then does not know that the entry is committed, so it puts the
    /// retry into its log too.
    #[serde(default)]
    #[tsify(optional)]
    pub isolate: bool,
}

impl ReplyDrop {
    /// Fails if the cluster has no such client.
    pub(crate) fn check(self, roster: Roster) -> Result<(), CallError> {
        match self.client {
            _ if roster.clients().any(|client| self.is_for(client)) => Ok(()),
            Some(node) => Err(Code::Refused.because(format!("{} is not a client", roster.name(node)))),
            None => Err(Code::Refused.because("this cluster has no client whose reply could be dropped")),
        }
    }

    /// Returns the faults that drop the reply; none unless an answer for which its client waits is in flight.
    pub(crate) fn faults(self, world: &World<Member>) -> Option<Vec<Fault>> {
        let reply = world.flights().find(|flight| match (&flight.body, world.view(flight.to)) {
            (
                Message::Kv(kv::Message::Reply { session, number, outcome: Outcome::Done(_) }),
                Some(View::Client(client)),
            ) => {
                let is_awaited = client.session == *session
                    && client.pending.as_ref().is_some_and(|pending| pending.sent_as == *number);
                is_awaited && !flight.lost && self.is_for(flight.to)
            }
            _ => false,
        })?;
        // The drop comes last, so that the headline tells it.
        let isolation = self.isolate.then_some(Fault::Isolate { node: reply.from });
        Some(
            isolation
                .into_iter()
                .chain([Fault::Flight { flight: reply.id, fate: FlightAction::Drop }])
                .collect(),
        )
    }

    fn is_for(self, client: NodeId) -> bool {
        self.client.is_none_or(|wanted| wanted == client)
    }
}

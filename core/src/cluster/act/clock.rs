//! The action that sets the clock of a node that runs a protocol.
//!
//! It was released as a request with a name that no protocol can declare, and saved runs have it in that form.
//! The world carries it out as an [`Intervention`].

use super::Act;
use super::translate::{Cluster, Translated};
use crate::addons::workshop::scripted::{Name, client};
use crate::base::time::Span;
use crate::cluster::member::{Kind, Request};
use crate::node::{Intervention, NodeId};
use crate::sim::Action;
use alloc::format;
use alloc::string::{String, ToString as _};

/// The name of the request. The names in a protocol have no spaces.
const CLOCK_OFFSET: &str = "clock offset";

impl Act {
    /// Returns the action that sets the clock of a protocol's node to true time plus `offset` microseconds,
    /// at most an hour either way. The clock keeps its rate, and running timers do not move.
    pub fn set_clock(node: NodeId, offset: i64) -> Act {
        let (what, value) = clock_request(offset);
        Act::Request { node, what, value }
    }

    /// Returns the node and the offset of an action from [`Act::set_clock`]; none for any other action.
    pub fn clock_offset(&self) -> Option<(NodeId, i64)> {
        match self {
            Act::Request { node, what, value } if sets_clock(what) => Some((*node, value.parse().ok()?)),
            _ => None,
        }
    }
}

/// Returns the name and the value of the request that sets a clock to true time plus `offset` microseconds.
pub(crate) fn clock_request(offset: i64) -> (String, String) {
    (CLOCK_OFFSET.into(), offset.to_string())
}

/// Returns true if the request with this name sets a clock.
pub(super) fn sets_clock(name: &str) -> bool {
    name == CLOCK_OFFSET
}

pub(super) fn translate(cluster: &Cluster<'_>, node: NodeId, value: &str) -> Translated {
    let name = cluster.roster.name_in_sentence(node);
    if cluster.roster.kind(node) != Some(Kind::Scripted) {
        return Err(format!("the clock of {name} cannot be set: choose a node that runs the protocol"));
    }
    let offset =
        value.parse::<i64>().ok().filter(|offset| offset.unsigned_abs() <= Intervention::MAX_OFFSET.0);
    let offset = offset
        .ok_or("the offset of a clock is a whole number of microseconds, at most an hour either way")?;
    let now = cluster.world.now();
    if now.0.checked_add_signed(offset).is_none() {
        let behind = Span(offset.unsigned_abs());
        return Err(format!(
            "at {now} the clock of {name} cannot be {behind} behind, because no clock shows a time before zero: set the other clocks ahead instead"
        ));
    }
    let request = client::Request { node, name: Name(CLOCK_OFFSET), value: offset.to_string().into() };
    Ok(Action::Call(node, Request::Caller(request)))
}

/// Returns the intervention that [`translate`] has put into a request; none for a real request.
pub(in crate::cluster) fn intervention(request: &Request) -> Option<Intervention> {
    match request {
        Request::Caller(request) if sets_clock(request.name.0) => {
            request.value.parse().ok().map(Intervention::ClockOffset)
        }
        _ => None,
    }
}

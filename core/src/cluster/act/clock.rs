//! The action that sets the clock of a node that runs a protocol.

use super::translate::{Cluster, Translated};
use crate::base::time::Span;
use crate::cluster::nodes::Kind;
use crate::node::NodeId;
use crate::sim::{Action, MAX_CLOCK_OFFSET};
use alloc::format;

pub(super) fn translate(cluster: &Cluster<'_>, node: NodeId, offset: i64) -> Translated {
    let name = cluster.roster.name_in_sentence(node);
    if cluster.roster.kind(node) != Some(Kind::Scripted) {
        return Err(format!("the clock of {name} cannot be set: choose a node that runs the protocol"));
    }
    let distance = Span(offset.unsigned_abs());
    if distance > MAX_CLOCK_OFFSET {
        return Err(
            "the offset of a clock is a whole number of microseconds, at most an hour either way".into()
        );
    }
    let now = cluster.world.now();
    if now.0.checked_add_signed(offset).is_none() {
        return Err(format!(
            "at {now} the clock of {name} cannot be {distance} behind, because no clock shows a time before zero: set the other clocks ahead instead"
        ));
    }
    Ok(Action::SetClock(node, offset))
}

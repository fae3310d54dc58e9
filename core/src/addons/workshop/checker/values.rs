//! Describes the values that a false property or predicate has read.

use super::{ProtocolChecker, Reads};
use crate::addons::workshop::scripted::Data;
use crate::addons::workshop::scripted::interpreter::ASKED;
use crate::base::join_with_and;
use crate::node::NodeId;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The most requests that a description lists.
const MAX_LISTED_REQUESTS: usize = 4;

/// The length at which a value is cut off, in bytes.
const MAX_VALUE_BYTES: usize = 60;

impl ProtocolChecker {
    /// Returns a text such as `learner.chosen is "red" at N1 and N2, "blue" at N3`; none if there is nothing
    /// to tell.
    pub(super) fn describe(&self, reads: Reads) -> Option<String> {
        let fields = self.program.outline().fields.iter().enumerate();
        let fields = fields.filter(|(field, _)| reads.fields >> field & 1 == 1);
        let mut parts: Vec<String> = fields
            .map(|(field, about)| {
                let values: Vec<Data> = self.states.iter().map(|state| state.0[field].clone()).collect();
                format!("{} is {}", about.name, self.by_node(&values))
            })
            .collect();
        parts.extend(self.requests().filter(|_| reads.fields & ASKED != 0));
        parts.extend(reads.clock.then(|| self.clocks()));
        parts.extend(reads.is_up.then(|| self.nodes_down()));
        (!parts.is_empty()).then(|| parts.join("; "))
    }

    /// Lists each of the nodes' values with the nodes that have it.
    fn by_node(&self, values: &[Data]) -> String {
        let mut groups: Vec<(&Data, Vec<String>)> = Vec::new();
        for (node, value) in (0..).zip(values) {
            let name = self.program.node_name(NodeId(node));
            match groups.iter_mut().find(|(known, _)| *known == value) {
                Some((_, nodes)) => nodes.push(name),
                None => groups.push((value, [name].into())),
            }
        }
        let parts = groups.iter().map(|(value, nodes)| match groups.len() {
            1 => format!("{} everywhere", value.short(MAX_VALUE_BYTES)),
            _ => format!("{} at {}", value.short_among(values, MAX_VALUE_BYTES), join_with_and(nodes)),
        });
        parts.collect::<Vec<_>>().join(", ")
    }

    /// Lists the last requests with their answers; none if there are no requests.
    fn requests(&self) -> Option<String> {
        let last = || self.client.asked.iter().rev().take(MAX_LISTED_REQUESTS).map(|(_, asked)| asked);
        let answers: Vec<Data> =
            last().filter_map(|asked| Some(asked.answer.as_ref()?.value.clone())).collect();
        let parts = last().map(|asked| {
            let request = asked.request.short(MAX_VALUE_BYTES);
            match &asked.answer {
                Some(answer) => {
                    format!(
                        "{request} was answered with {}",
                        answer.value.short_among(&answers, MAX_VALUE_BYTES)
                    )
                }
                None => format!("{request} has no answer"),
            }
        });
        let mut parts: Vec<String> = parts.collect();
        parts.reverse();
        Some(parts.join(", ")).filter(|list| !list.is_empty())
    }

    fn clocks(&self) -> String {
        let (now, clocks) = (self.environment.now, &self.environment.clocks);
        if clocks.iter().all(|&clock| clock == now) {
            return format!("now() is {now}");
        }
        let clocks: Vec<Data> = clocks.iter().map(|clock| Data::new(format!("{clock}").into())).collect();
        format!("now() is {}, and true time is {now}", self.by_node(&clocks))
    }

    fn nodes_down(&self) -> String {
        let down = (0..self.program.nodes()).filter(|&node| !self.is_up(NodeId(node)));
        match &down.map(|node| self.program.node_name(NodeId(node))).collect::<Vec<_>>()[..] {
            [] => "all nodes are up".into(),
            [one] => format!("{one} is down"),
            several => format!("{} are down", join_with_and(several)),
        }
    }
}

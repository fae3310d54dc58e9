//! Says what went wrong in a run that has violated a property.

use crate::base::join_with_and;
use crate::check::{Property, Violation};
use crate::cluster::nodes::phrases::upper;
use crate::cluster::{Monitor, Roster};
use crate::node::NodeId;
use crate::protocols::raft::Term;
use alloc::format;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;

/// Returns a sentence that begins with the harm done, and the nodes concerned. Unlike the violation itself,
/// they include every further leader of a term that had two.
pub fn describe_violation<'a>(monitor: &'a Monitor, violation: &'a Violation) -> (String, &'a [NodeId]) {
    let harm = match violation.property {
        Property::ElectionSafety if let Some((term, leaders)) = &monitor.news().rivals => {
            return (describe_rivals(monitor.roster(), *term, leaders), leaders);
        }
        Property::LeaderAppendOnly => "a leader rewrote its log: ",
        Property::LogMatching => "the logs do not match: ",
        Property::LeaderCompleteness => "a leader is missing a committed entry: ",
        Property::StateMachineSafety => "the state machines diverged: ",
        _ => "",
    };
    (upper(&format!("{harm}{}", violation.why)), &violation.nodes)
}

/// Returns a sentence such as `Two leaders in term 3: S1 and S4.`
fn describe_rivals(roster: Roster, term: Term, leaders: &[NodeId]) -> String {
    let in_order = roster.servers().filter(|server| leaders.contains(server));
    let names: Vec<String> = in_order.map(|server| roster.name(server)).collect();

    let count = match ["No", "One", "Two", "Three", "Four", "Five"].get(names.len()) {
        Some(&word) => word.into(),
        None => names.len().to_string(),
    };
    format!("{count} leaders in term {term}: {}.", join_with_and(&names))
}

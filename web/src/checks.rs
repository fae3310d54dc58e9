//! The properties that are checked during a run, with their present state.

use crate::frame::watched;
use crate::moment::Micros;
use crate::run::Run;
use serde::Serialize;
use splitbrain::check::Property;
use tsify::Tsify;

/// A property and its present state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Check {
    /// The name of the property.
    pub name: &'static str,
    /// What must hold.
    pub sentence: &'static str,
    /// The section of the paper, or another source, that states the property.
    pub citation: &'static str,
    /// True if the property has held so far.
    pub holds: bool,
    /// The first violation, if there was one.
    pub violation: Option<Violation>,
}

/// A violation of a property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Violation {
    /// The number of the step.
    pub step: u64,
    /// The time of the step.
    pub at: Micros,
    /// The names of the nodes.
    pub r#where: String,
    /// A sentence that describes the violation.
    pub why: String,
}

/// Returns each property that is checked in this run, with its first violation, if any.
pub(crate) fn checks(run: &Run) -> Vec<Check> {
    let watch = run.timeline().subject();
    let roster = watch.roster();
    let check = |property: Property| {
        let violation = watch.verdicts().of(property).map(|violation| {
            let names: Vec<String> = violation.nodes.iter().map(|&node| roster.name(node)).collect();
            Violation {
                step: violation.moment.step,
                at: violation.moment.at.0,
                r#where: if names.is_empty() { "the cluster".to_owned() } else { names.join(", ") },
                why: violation.why.clone(),
            }
        });
        Check {
            name: property.name(),
            sentence: property.sentence(),
            citation: property.citation(),
            holds: violation.is_none(),
            violation,
        }
    };
    watched(watch).map(check).collect()
}

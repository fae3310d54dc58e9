//! The properties that are checked during a run, with their present state.

use crate::addons::protocol::Breach;
use crate::frame::checked_properties;
use crate::run::Run;
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::addons::workshop::checker::NO_NODE_FAILS;
use splitbrain::node::NodeId;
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
    /// True if the property has held so far. It is false without a `violation` if the checker has given up on
    /// a property of a user's protocol.
    pub holds: bool,
    /// The first violation, if there was one.
    pub violation: Option<Violation>,
    /// For a property of a user's protocol, what else is known of it. Its citation is `always` or
    /// `eventually`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub claim: Option<ProtocolProperty>,
}

/// A property of a user's protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct ProtocolProperty {
    /// The line in which it is made.
    pub line: u32,
    /// For an `eventually` property, whether it is true at this moment. It has to be only ten seconds after
    /// the last fault and request.
    pub is_true_now: Option<bool>,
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
    /// The nodes concerned; empty if the violation is one of the whole cluster.
    pub nodes: Vec<NodeId>,
    /// A sentence that describes the violation.
    pub why: String,
    /// The first breach of an assumption of the protocol, if the violation has followed one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub outside: Option<Breach>,
}

/// Returns each property that is checked in this run, with its first violation so far. If the nodes run a
/// user's protocol, returns its own properties instead, and the check that no handler fails.
pub(crate) fn checks(run: &Run) -> Vec<Check> {
    let monitor = run.bare_timeline().system();
    let roster = monitor.roster();
    // Builds the entry of one property, and looks up its violation by its name.
    let check = |name, sentence, citation, claim| {
        let violation = monitor.verdicts().named(name).map(|violation| {
            let names: Vec<String> = violation.nodes.iter().map(|&node| roster.name(node)).collect();
            Violation {
                step: violation.moment.step,
                at: violation.moment.at.0,
                r#where: if names.is_empty() { "the cluster".to_owned() } else { names.join(", ") },
                nodes: violation.nodes.to_vec(),
                why: violation.why.clone(),
                outside: monitor
                    .claims()
                    .and_then(|_| monitor.breaches().before(violation))
                    .map(Breach::from),
            }
        });
        let is_undecided =
            monitor.claims().is_some_and(|claims| claims.undecided().any(|(undecided, _)| undecided == name));
        Check { name, sentence, citation, holds: violation.is_none() && !is_undecided, violation, claim }
    };
    let Some(claims) = monitor.claims() else {
        // `checked_properties` leaves out liveness properties, because the user may cause another fault at
        // any time.
        return checked_properties(monitor)
            .map(|property| check(property.name(), property.sentence(), property.citation(), None))
            .collect();
    };
    let program = claims.program();
    // The outline has each property's line and kind, and `program.properties()` has its name. That name is
    // also its sentence.
    let claim_checks = (0..=u8::MAX).zip(&program.outline().claims).zip(program.properties()).map(
        |((index, claim), &name)| {
            let is_true_now = (!claim.is_always).then(|| claims.is_true(index));
            check(
                name,
                name,
                if claim.is_always { "always" } else { "eventually" },
                Some(ProtocolProperty { line: claim.line, is_true_now }),
            )
        },
    );
    claim_checks
        .chain([check(NO_NODE_FAILS, "No handler throws an error or passes a limit.", "always", None)])
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::base::time::Time;
    use splitbrain::cluster::Config;

    #[test]
    fn a_cluster_without_servers_lists_only_the_properties_of_jobs() {
        let mut run = Run::open(Config { servers: 0, clients: 0, ..Config::default() }).unwrap();
        run.run_until(Time(1_000_000), || true).unwrap();
        let frame = crate::frame::frame(&run, None);
        assert_eq!((frame.verdict.holds, frame.linearizability.verdict), (4, "not-checked"));
        assert!(checks(&run).iter().all(|check| check.citation.starts_with("MapReduce")));
    }
}

//! The breaches of a protocol's assumptions: the steps in which a run has left the world that the protocol is
//! written for.
//!
//! A breach is no violation, and nothing is refused because of it. It says that a later violation proves
//! nothing against the protocol. The monitor that finds breaches reads the world, so it is a part of
//! `cluster`.

use crate::addons::workshop::scripted::{AssumptionId, Assumptions};
use crate::check::{StepTime, Violation};
use crate::node::NodeId;
use alloc::string::String;
use alloc::vec::Vec;

/// An event that contradicts an assumption. A state that lasts, such as a pause, is a breach in the step in
/// which it begins.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Breach {
    /// The assumption.
    pub id: AssumptionId,
    /// The step in which it was broken.
    pub moment: StepTime,
    /// The node that it concerns most, such as the receiver of a message.
    pub node: Option<NodeId>,
    /// The numbers of the messages that `why` names, in that order.
    pub flights: Vec<u64>,
    /// What happened, as a clause without a full stop:
    /// `“marker” overtook “transfer” on the link from N1 to N2`.
    pub why: String,
}

/// The first and the latest breach of each assumption. The others are forgotten, so a long run needs no more
/// memory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Breaches {
    /// In the order of the first breaches.
    broken: Vec<Broken>,
    last_step: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Broken {
    first: Breach,
    /// The first breach of the latest step that has one; none if that is `first`.
    latest: Option<Breach>,
}

impl Broken {
    fn latest(&self) -> &Breach {
        self.latest.as_ref().unwrap_or(&self.first)
    }
}

impl Breaches {
    /// Creates the record of a run that has kept all assumptions.
    pub const fn new() -> Breaches {
        Breaches { broken: Vec::new(), last_step: 0 }
    }

    /// Returns true if all assumptions have been kept.
    pub fn is_empty(&self) -> bool {
        self.broken.is_empty()
    }

    /// Returns the first breach of each broken assumption, oldest first.
    pub fn first(&self) -> impl Iterator<Item = &Breach> {
        self.broken.iter().map(|broken| &broken.first)
    }

    /// Returns the first breach of an assumption; none if it has been kept.
    pub fn of(&self, id: AssumptionId) -> Option<&Breach> {
        self.first().find(|breach| breach.id == id)
    }

    /// Returns the latest breach of each assumption that was broken after the step with this number.
    pub fn after(&self, step: u64) -> impl Iterator<Item = &Breach> {
        let candidates = if self.last_step > step { &self.broken[..] } else { &[] };
        candidates.iter().map(Broken::latest).filter(move |breach| breach.moment.step > step)
    }

    /// Returns true if one of the assumptions `in_force` was broken after the step with this number.
    pub fn breaks(&self, in_force: &Assumptions, after: u64) -> bool {
        self.after(after).any(|breach| in_force.has(breach.id))
    }

    /// Returns the earliest breach, if it is not later than this violation. The violation is then outside the
    /// assumptions.
    pub fn before(&self, violation: &Violation) -> Option<&Breach> {
        self.first().next().filter(|breach| breach.moment.step <= violation.moment.step)
    }

    /// Records a breach. Of several of one assumption in one step, the first is kept.
    pub(crate) fn record(&mut self, breach: Breach) {
        self.last_step = breach.moment.step;
        match self.broken.iter_mut().find(|broken| broken.first.id == breach.id) {
            Some(broken) if broken.latest().moment.step == breach.moment.step => {}
            Some(broken) => broken.latest = Some(breach),
            None => self.broken.push(Broken { first: breach, latest: None }),
        }
    }
}

//! What a protocol assumes of its world, as it states with `assume(…)`.
//!
//! Assumptions are independent: what a partition or a crash of the receiver loses or delays is neither `loss`
//! nor `delay`.

use crate::base::time::Span;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use core::str::FromStr;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The stable name of an assumption. It is written as a text, such as `links` or `own-1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AssumptionId {
    /// Each link delivers in the order of sending.
    Links,
    /// No message is lost.
    Loss,
    /// No message arrives twice.
    Duplicates,
    /// Only a limited number of nodes are down at once.
    Crashes,
    /// A node that has crashed stays down.
    Restarts,
    /// No node is paused or slow, and no disk stalls.
    Pauses,
    /// No link is cut.
    Partitions,
    /// A message on a working link takes a bounded time.
    Delay,
    /// Timers run out neither early nor late.
    Timers,
    /// The rate of each clock is near that of true time.
    Drift,
    /// Any two clocks differ by a bounded time.
    Offset,
    /// The protocol's own predicate with this index, from 0. The first is written `own-1`.
    Own(u8),
}

const NAMES: [(AssumptionId, &str); 11] = [
    (AssumptionId::Links, "links"),
    (AssumptionId::Loss, "loss"),
    (AssumptionId::Duplicates, "duplicates"),
    (AssumptionId::Crashes, "crashes"),
    (AssumptionId::Restarts, "restarts"),
    (AssumptionId::Pauses, "pauses"),
    (AssumptionId::Partitions, "partitions"),
    (AssumptionId::Delay, "delay"),
    (AssumptionId::Timers, "timers"),
    (AssumptionId::Drift, "drift"),
    (AssumptionId::Offset, "offset"),
];

impl fmt::Display for AssumptionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            AssumptionId::Own(index) => write!(f, "own-{}", u16::from(*index) + 1),
            id => f.write_str(NAMES.iter().find(|(known, _)| known == id).map_or("", |(_, name)| name)),
        }
    }
}

impl FromStr for AssumptionId {
    type Err = String;

    fn from_str(text: &str) -> Result<AssumptionId, String> {
        let own = || text.strip_prefix("own-")?.parse::<u8>().ok()?.checked_sub(1).map(AssumptionId::Own);
        let built_in = NAMES.iter().find(|(_, name)| *name == text).map(|(id, _)| *id);
        built_in.or_else(own).ok_or_else(|| format!("there is no assumption `{text}`"))
    }
}

impl Serialize for AssumptionId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for AssumptionId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<AssumptionId, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}

/// One assumption of a protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Assumption {
    /// Its stable name.
    pub id: AssumptionId,
    /// What it says, for people: "Links deliver in order".
    pub title: String,
    /// The line of its `assume`, from 1.
    pub line: u32,
    bound: u32,
}

impl Assumption {
    /// Creates an assumption. `bound` is in nodes for `Crashes`, milliseconds for `Delay` and `Offset`, and
    /// parts per million for `Drift`. The others ignore it.
    pub fn new(id: AssumptionId, bound: u32, line: u32) -> Assumption {
        let title = match (id, bound) {
            (AssumptionId::Links, _) => "Links deliver in order".into(),
            (AssumptionId::Loss, _) => "No message is lost".into(),
            (AssumptionId::Duplicates, _) => "No message arrives twice".into(),
            (AssumptionId::Crashes, 0) => "No node crashes".into(),
            (AssumptionId::Crashes, 1) => "At most 1 node is down at once".into(),
            (AssumptionId::Crashes, _) => format!("At most {bound} nodes are down at once"),
            (AssumptionId::Restarts, _) => "A crashed node stays down".into(),
            (AssumptionId::Pauses, _) => "No node pauses or slows down".into(),
            (AssumptionId::Partitions, _) => "The network has no partitions".into(),
            (AssumptionId::Delay, _) => format!("A message takes at most {bound} ms"),
            (AssumptionId::Timers, _) => "Timers are punctual".into(),
            (AssumptionId::Drift, 0) => "Clocks do not drift".into(),
            (AssumptionId::Drift, _) => {
                let percent = format!("{}.{:04}", bound / 10_000, bound % 10_000);
                format!("Clocks drift by at most {}%", percent.trim_end_matches('0').trim_end_matches('.'))
            }
            (AssumptionId::Offset, 0) => "All clocks show the same time".into(),
            (AssumptionId::Offset, _) => format!("Clocks differ by at most {bound} ms"),
            (AssumptionId::Own(_), _) => format!("The condition in line {line} holds"),
        };
        Assumption { id, title, line, bound }
    }
}

/// The assumptions of a protocol, in the order in which it states them. The default assumes nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assumptions(Vec<Assumption>);

impl Assumptions {
    /// Adds an assumption, in place of one with the same id.
    pub fn add(&mut self, assumption: Assumption) {
        self.0.retain(|known| known.id != assumption.id);
        self.0.push(assumption);
    }

    /// Returns all assumptions.
    pub fn list(&self) -> &[Assumption] {
        &self.0
    }

    /// Returns true if nothing is assumed.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the assumption with this id; none if it is not made.
    pub fn get(&self, id: AssumptionId) -> Option<&Assumption> {
        self.0.iter().find(|assumption| assumption.id == id)
    }

    /// Returns true if the assumption with this id is made.
    pub fn has(&self, id: AssumptionId) -> bool {
        self.get(id).is_some()
    }

    /// Returns all assumptions but the one with this id. The others keep their ids.
    #[must_use]
    pub fn without(&self, id: AssumptionId) -> Assumptions {
        Assumptions(self.0.iter().filter(|assumption| assumption.id != id).cloned().collect())
    }

    /// Returns true if a message may overtake another on its link.
    pub(crate) fn allows_reordering(&self) -> bool {
        !self.has(AssumptionId::Links)
    }

    /// Returns true if a working link may lose a message.
    pub(crate) fn allows_loss(&self) -> bool {
        !self.has(AssumptionId::Loss)
    }

    /// Returns true if a message may arrive twice.
    pub(crate) fn allows_duplicates(&self) -> bool {
        !self.has(AssumptionId::Duplicates)
    }

    /// Returns true if a node may start again after a crash.
    pub(crate) fn allows_restarts(&self) -> bool {
        !self.has(AssumptionId::Restarts)
    }

    /// Returns true if a node may be paused or slow, or its disk may stall.
    pub(crate) fn allows_pauses(&self) -> bool {
        !self.has(AssumptionId::Pauses)
    }

    /// Returns true if a link may be cut.
    pub(crate) fn allows_partitions(&self) -> bool {
        !self.has(AssumptionId::Partitions)
    }

    /// Returns true if a timer runs out neither early nor late.
    pub(crate) fn has_exact_timers(&self) -> bool {
        self.has(AssumptionId::Timers)
    }

    /// Returns the most nodes that are down at once; none for any number.
    pub(crate) fn max_crashes(&self) -> Option<u16> {
        self.bound(AssumptionId::Crashes).map(|nodes| nodes.try_into().unwrap_or(u16::MAX))
    }

    /// Returns the longest time that a message takes on a working link; none for any time.
    pub(crate) fn max_delay(&self) -> Option<Span> {
        self.bound(AssumptionId::Delay).map(|millis| Span::millis(millis.into()))
    }

    /// Returns by how many parts per million a clock's rate differs from that of true time at most; none for
    /// any rate.
    pub(crate) fn max_drift_ppm(&self) -> Option<u32> {
        self.bound(AssumptionId::Drift)
    }

    /// Returns the most by which two clocks differ at any moment; none for any difference.
    pub(crate) fn max_offset(&self) -> Option<Span> {
        self.bound(AssumptionId::Offset).map(|millis| Span::millis(millis.into()))
    }

    /// Returns the index of each of the protocol's own predicates.
    pub(crate) fn predicates(&self) -> impl Iterator<Item = u8> {
        self.0.iter().filter_map(|assumption| match assumption.id {
            AssumptionId::Own(index) => Some(index),
            _ => None,
        })
    }

    fn bound(&self, id: AssumptionId) -> Option<u32> {
        self.get(id).map(|assumption| assumption.bound)
    }
}

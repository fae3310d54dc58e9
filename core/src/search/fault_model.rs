//! Which faults a search may inject into a protocol, and how many of each kind it has injected.

use super::random::FaultCategory;
use crate::addons::workshop::scripted::{Assumption, AssumptionId, Assumptions, Program};
use alloc::vec::Vec;
use core::ops::AddAssign;

/// Declares the kinds of fault: for each its variant, its stable name, its label, its category, and the
/// assumption that limits it.
macro_rules! fault_kinds {
    ($($kind:ident $id:literal $label:literal $category:ident $assumption:ident;)+) => {
        /// A kind of fault, as a search reports it.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[non_exhaustive]
        pub enum FaultKind { $(#[doc = concat!("Reported as “", $label, "”.")] $kind,)+ }

        impl FaultKind {
            const ALL: &[FaultKind] = &[$(FaultKind::$kind),+];

            /// Returns the stable name, such as `loss`.
            pub fn id(self) -> &'static str {
                match self { $(FaultKind::$kind => $id,)+ }
            }

            /// Returns the name for people, such as `message loss`.
            pub fn label(self) -> &'static str {
                match self { $(FaultKind::$kind => $label,)+ }
            }

            fn category(self) -> FaultCategory {
                match self { $(FaultKind::$kind => FaultCategory::$category,)+ }
            }

            fn assumption(self) -> AssumptionId {
                match self { $(FaultKind::$kind => AssumptionId::$assumption,)+ }
            }
        }
    };
}

fault_kinds! {
    Crash "crashes" "crashes" Crashes Crashes;
    Restart "restarts" "restarts" Crashes Restarts;
    Pause "pauses" "pauses" Crashes Pauses;
    DiskStall "stalls" "disk stalls" Disks Pauses;
    Partition "partitions" "partitions" Partitions Partitions;
    Loss "loss" "message loss" Messages Loss;
    Delay "delay" "delays" Messages Delay;
    Reordering "reordering" "reordering" Messages Links;
    Duplicate "duplicates" "duplicates" Messages Duplicates;
    EarlyTimer "early-timers" "early timers" Timers Timers;
    LateTimer "late-timers" "late timers" Timers Timers;
    Drift "drift" "clock drift" Timers Drift;
    Offset "offset" "clock offset" Timers Offset;
    PartialSend "partial-sends" "crashes between two sends" Crashes Crashes;
}

/// The number of injected faults of each kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultCounts([u64; FaultKind::ALL.len()]);

impl FaultCounts {
    /// Returns the number of faults of one kind. A fault that lasts, such as a period of loss, counts once.
    pub fn of(&self, kind: FaultKind) -> u64 {
        self.0[kind as usize]
    }

    pub(super) fn record(&mut self, kind: FaultKind) {
        self.0[kind as usize] += 1;
    }
}

impl AddAssign for FaultCounts {
    fn add_assign(&mut self, other: FaultCounts) {
        self.0.iter_mut().zip(other.0).for_each(|(sum, count)| *sum += count);
    }
}

/// Why a search injects no faults of a kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Exclusion {
    /// An assumption rules them out.
    Assumed,
    /// The protocol never calls `now()`.
    ClockNotRead,
    /// The user has left their category out.
    NotChosen,
}

impl Exclusion {
    /// Returns the reason as a phrase for people.
    pub fn reason(self) -> &'static str {
        match self {
            Exclusion::Assumed => "excluded by the assumptions",
            Exclusion::ClockNotRead => "the protocol does not read its clock",
            Exclusion::NotChosen => "not selected",
        }
    }
}

/// What a search must respect. The default allows every fault that does not concern clocks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FaultModel {
    /// All assumptions of the protocol. The world is built from these, so a run without one of them replays
    /// with the unchanged program.
    pub(super) stated: Assumptions,
    /// The assumptions that the search keeps.
    pub(super) in_force: Assumptions,
    reads_clock: bool,
}

impl FaultModel {
    /// Returns the model that a protocol states.
    pub fn of(program: &Program) -> FaultModel {
        let stated = program.assumptions().clone();
        FaultModel { in_force: stated.clone(), stated, reads_clock: program.reads_clock() }
    }

    /// Returns this model without one assumption. A search then prefers the faults that the assumption
    /// excluded.
    #[must_use]
    pub fn without(self, id: AssumptionId) -> FaultModel {
        FaultModel { in_force: self.in_force.without(id), ..self }
    }

    /// Returns the assumptions that a search keeps.
    pub fn in_force(&self) -> &[Assumption] {
        self.in_force.list()
    }

    /// Returns the kinds of fault, each with the reason why a search of these categories leaves it out, if it
    /// does.
    pub fn kinds(&self, categories: &[FaultCategory]) -> Vec<(FaultKind, Option<Exclusion>)> {
        // Where they are allowed, a pause makes timers late, and loss cuts a broadcast short.
        let is_distinct = |kind: &&FaultKind| match kind {
            FaultKind::LateTimer => !self.in_force.allows_pauses(),
            FaultKind::PartialSend => !self.in_force.allows_loss(),
            _ => true,
        };
        FaultKind::ALL
            .iter()
            .filter(is_distinct)
            .map(|&kind| (kind, self.exclusion(kind, categories)))
            .collect()
    }

    /// Returns true if faults of this kind can go against an assumption that was dropped.
    pub(super) fn prefers(&self, kind: FaultKind) -> bool {
        let is_dropped = |id| self.stated.has(id) && !self.in_force.has(id);
        is_dropped(kind.assumption()) || kind == FaultKind::Crash && is_dropped(AssumptionId::Restarts)
    }

    fn exclusion(&self, kind: FaultKind, categories: &[FaultCategory]) -> Option<Exclusion> {
        let assumed = &self.in_force;
        let has_no_offset = assumed.max_offset().is_some_and(|bound| bound.0 == 0);
        let is_assumed_away = match kind {
            FaultKind::Crash | FaultKind::PartialSend => assumed.max_crashes() == Some(0),
            FaultKind::Restart => assumed.max_crashes() == Some(0) || !assumed.allows_restarts(),
            FaultKind::Delay => false,
            FaultKind::Drift => assumed.max_drift_ppm() == Some(0) || has_no_offset,
            FaultKind::Offset => has_no_offset,
            _ => assumed.has(kind.assumption()),
        };
        // Timers run on their node's clock, so a stated bound on drift matters even without `now()`.
        let ignores_clock = matches!(kind, FaultKind::Drift | FaultKind::Offset)
            && !self.reads_clock
            && !self.stated.has(kind.assumption());
        match () {
            () if is_assumed_away => Some(Exclusion::Assumed),
            () if ignores_clock => Some(Exclusion::ClockNotRead),
            () if !categories.contains(&kind.category()) => Some(Exclusion::NotChosen),
            () => None,
        }
    }
}

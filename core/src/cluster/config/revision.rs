//! The revisions of the protocols. A fix raises the revision if it also changes runs that never met the bug.
//! A new run has the latest revision, and a saved run keeps its own, and so its steps.
//!
//! A node's own configuration has every fix by default. The cluster switches off those that its revision lacks.

use super::Config;
use alloc::format;
use alloc::string::String;

pub(super) const LATEST: u32 = 4;

/// The fixes that a run has.
#[derive(Clone, Copy)]
pub(crate) struct Fixes {
    /// A replicated coordinator that is idle checks from time to time that it is still in charge.
    pub(crate) checks_when_idle: bool,
    /// With limited bandwidth, a leader splits large messages.
    pub(crate) splits_messages: bool,
    /// Each task of a Python job that a story submits has its own random numbers.
    pub(crate) seeds_python_tasks: bool,
    /// With limited bandwidth, a retry does not queue up behind its own copy.
    pub(crate) merges_retries: bool,
    /// With limited bandwidth, clients back off.
    pub(crate) backs_off: bool,
    /// With limited bandwidth, a leader limits a follower's unacknowledged entries.
    pub(crate) limits_unacknowledged: bool,
    /// A replicated coordinator hands out no reduce task while it stores the loss of a map's output.
    pub(crate) awaits_losses: bool,
    /// A follower that is receiving a snapshot from an active leader ignores all candidates.
    pub(crate) protects_snapshots: bool,
    /// A worker's repeated request does not make up for its unanswered pings.
    pub(crate) finds_deaf_workers: bool,
    /// An attempt whose output counts as lost does not complete its map again.
    pub(crate) ignores_lost_attempts: bool,
    /// The fingerprint has the version of a long list of map outputs in place of the list.
    pub(crate) abridges_long_sources: bool,
    /// A move by hand goes on until the worker has its answer.
    pub(crate) finishes_moves: bool,
    /// A coordinator excludes the worker that failed fetches have in common, and a reader's retry limit grows.
    pub(crate) learns_from_fetches: bool,
    /// In a program that a story submits, a built-in function gives what the language requires, or an error.
    pub(crate) checks_built_ins: bool,
    /// A round for reads carries no data, and a heartbeat repeats no snapshot or probe that would be wasted.
    pub(crate) limits_resends: bool,
    /// With limited bandwidth, a client waits longer for the answer to a large retry.
    pub(crate) paces_retries: bool,
    /// A leader that has become the only member answers the reads that were waiting.
    pub(crate) confirms_reads_alone: bool,
}

impl Fixes {
    /// The one table of what each revision changes. `docs/reference/compatibility.md` has it for users.
    const fn of(revision: u32) -> Fixes {
        Fixes {
            checks_when_idle: revision >= 1,
            splits_messages: revision >= 1,
            seeds_python_tasks: revision >= 1,

            merges_retries: revision >= 2,
            backs_off: revision >= 2,
            limits_unacknowledged: revision >= 2,
            awaits_losses: revision >= 2,
            protects_snapshots: revision >= 2,

            finds_deaf_workers: revision >= 3,
            ignores_lost_attempts: revision >= 3,
            abridges_long_sources: revision >= 3,
            finishes_moves: revision >= 3,

            learns_from_fetches: revision >= 4,
            checks_built_ins: revision >= 4,
            limits_resends: revision >= 4,
            paces_retries: revision >= 4,
            confirms_reads_alone: revision >= 4,
        }
    }
}

impl Config {
    pub(crate) const fn fixes(&self) -> Fixes {
        Fixes::of(self.revision)
    }

    pub(super) fn check_revision(&self) -> Result<(), String> {
        if self.revision <= LATEST {
            return Ok(());
        }
        Err(format!(
            "revision {} needs a newer version of Splitbrain: update, or use 0 to {LATEST}",
            self.revision
        ))
    }
}

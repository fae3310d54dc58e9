//! Notes on a module's job that has run: what its interpreter has reported, and what the job has left out.

use super::chain::position;
use super::snapshot::Snapshot;
use splitbrain::check::mapreduce::harmless::Harmless;
use splitbrain::cluster::Monitor;
use splitbrain::protocols::mapreduce::script::Call;
use splitbrain::protocols::mapreduce::user_program::Details;
use splitbrain::protocols::mapreduce::{Counters, Engine, Job, JobView};
use std::collections::BTreeSet;

/// Sentences about a program, sorted and without repetitions.
#[derive(Default)]
pub(super) struct Notes {
    pub(super) notes: BTreeSet<String>,
    /// What would make the job fail or go wrong on a real cluster.
    pub(super) warnings: BTreeSet<String>,
    /// The right form of each function that may have a wrong one.
    pub(super) advice: BTreeSet<String>,
    /// The kind of harmless difference that one of the notes is about.
    pub(super) harmless: Option<Harmless>,
}

impl Notes {
    /// Returns the notes on the jobs of the chain so far. Those on single tasks are added by the trial.
    pub(super) fn of_chain(snapshot: &Snapshot, monitor: &Monitor) -> Notes {
        let engine = snapshot.engine();
        let mut all = Notes::default();
        for details in snapshot.jobs().flat_map(|view| engine.details(&view.job.spec().app, &Call::Check)) {
            all.add(&details);
            all.advice.extend(details.advice.iter().cloned());
        }

        let has_combiner = snapshot.jobs().any(|view| defines_combine(&view.job, engine));
        if snapshot.view.job.spec().combine && !has_combiner {
            all.notes.insert("The combiner is on, but the program has no function combine.".into());
        }

        all.notes.extend(snapshot.earlier.iter().filter_map(of_skipped_records));

        let first_job = snapshot.earlier.first().unwrap_or(&snapshot.view);
        if let Some((cause, example)) = monitor.harmless_difference(first_job.id) {
            let what = match cause {
                Harmless::Rounding => "rounding, because the combiner adds fractions in another order",
                Harmless::EntryOrder | Harmless::ItemOrder => "the order of items",
            };
            all.harmless = Some(cause);
            all.notes.insert(format!("The output equals the sequential run's up to {what}: {example}."));
        }
        all
    }

    /// Adds the notes and the warnings of a call. The advice on one call may not hold for the job.
    pub(super) fn add(&mut self, details: &Details) {
        self.notes.extend(details.notes.iter().cloned());
        self.warnings.extend(details.warnings.iter().cloned());
    }
}

fn defines_combine(job: &Job, engine: &Engine) -> bool {
    engine.ask_program(&job.spec().app, &Call::Check).is_ok_and(|defined| defined.combine)
}

fn of_skipped_records(view: &JobView) -> Option<String> {
    let skipped = view.counters.get(Counters::SKIPPED);
    let (step, round) = position(view);
    (skipped > 0)
        .then(|| format!("Bad records skipped in step {}, round {}: {skipped}.", step + 1, round + 1))
}

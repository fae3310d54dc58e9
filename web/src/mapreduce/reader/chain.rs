//! The steps and rounds of a job that is part of a chain.

use super::snapshot::Snapshot;
use crate::mapreduce::job::Counter;
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::protocols::mapreduce::script::Call;
use splitbrain::protocols::mapreduce::{Counters, JobView};
use tsify::Tsify;

/// A program with several steps or rounds, as far as it has run.
#[derive(Clone, Serialize, Tsify)]
pub(super) struct Chain {
    steps: Vec<ChainStep>,
    /// A job for each round that has begun. The last is the present job.
    jobs: Vec<ChainJob>,
}

/// A step of a program.
#[derive(Clone, Serialize, Tsify)]
struct ChainStep {
    name: String,
    /// The number of its rounds; null if a counter decides.
    rounds: Option<u32>,
}

/// One round of one step.
#[derive(Clone, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct ChainJob {
    id: u32,
    /// The index of the step, from 0.
    step: u32,
    /// The index of the round in that step, from 0.
    round: u32,
    submitted_at: Micros,
    /// The program's own counters; null until the job is done.
    counters: Option<Vec<Counter>>,
    /// The number of times that a task became idle again because of a timeout.
    reissued: u32,
    /// The number of backup attempts that were started.
    backups: u32,
    /// The number of completed maps that ran again because their output was lost.
    lost: u32,
    /// The number of bad records and keys that it has skipped.
    #[tsify(optional)]
    skipped: u64,
}

/// Returns the indexes of a job's step and round.
pub(super) fn position(view: &JobView) -> (u32, u32) {
    let position = view.job.spec().app.module().and_then(|module| module.position.as_ref());
    position.map_or((0, 0), |at| (at.step, at.round))
}

impl Snapshot {
    /// Returns the jobs of the chain so far, with this one.
    pub(super) fn jobs(&self) -> impl Iterator<Item = &JobView> {
        self.earlier.iter().chain([&self.view])
    }

    /// Returns the program's steps and its jobs so far; none if the program is a single job.
    pub(super) fn chain(&self) -> Option<Chain> {
        // Only a module can have several steps.
        self.program().module()?;
        let first_job = &self.jobs().next()?.job;
        let details = self.engine().details(&first_job.spec().app, &Call::Check).ok()?;

        let steps: Vec<_> = details
            .steps
            .iter()
            .map(|step| ChainStep { name: step.name.clone(), rounds: step.rounds })
            .collect();
        if matches!(steps[..], [ChainStep { rounds: Some(1), .. }]) {
            return None;
        }
        Some(Chain { steps, jobs: self.jobs().map(|view| self.chain_job(view)).collect() })
    }

    fn chain_job(&self, view: &JobView) -> ChainJob {
        let (step, round) = position(view);
        let own_counters = view.counters.of_program();
        let counters = own_counters.iter().map(|(name, value)| Counter { name: name.into(), value });
        ChainJob {
            id: view.id.0,
            step,
            round,
            submitted_at: self.true_time(view.submitted_at).0,
            counters: view.stage.has_output().then(|| counters.collect()),
            reissued: view.reissued,
            backups: view.backups,
            lost: view.lost,
            skipped: view.counters.get(Counters::SKIPPED),
        }
    }
}

//! Follows a difference in one job's output through the rest of its chain. A later job may remove it, as when it
//! merges the top ten of each reduce task.

use super::compare::{Comparison, compare, only_swaps_columns};
use super::splits::bytes_of;
use super::step::{Line, Output, Step};
use splitbrain::check::mapreduce::harmless::Harmless;
use splitbrain::protocols::mapreduce::{Counters, Engine, Input, JobView, chain};
use std::cell::Cell;

/// The work that later jobs may do for one variation, in pairs.
const MAX_COST: u64 = 400_000;
const COST_OF_A_START: u64 = 4_000;
const BYTES_PER_COST: u64 = 20;

/// What becomes of a difference by the end of the chain.
pub(super) enum Effect {
    Removed,
    /// The lines have the same items in another order.
    Reorders,
    /// The same, but all lines have equally many items, whose places then probably have a meaning.
    SwapsColumns,
    Remains,
    Unknown,
}

impl Effect {
    /// Classifies a difference that is not harmless.
    pub(super) fn of_difference(usual: &Output, varied: &Output) -> Effect {
        if only_swaps_columns(usual, varied) { Effect::SwapsColumns } else { Effect::Remains }
    }
}

pub(super) struct LaterJobs {
    jobs: Vec<JobView>,
    engine: Engine,
    cost: Cell<u64>,
    /// True if these jobs have removed an earlier difference of the same variation.
    has_removed: Cell<bool>,
}

impl LaterJobs {
    pub(super) fn new(jobs: &[JobView], engine: &Engine) -> LaterJobs {
        LaterJobs {
            jobs: jobs.into(),
            engine: engine.clone(),
            cost: Cell::new(0),
            has_removed: Cell::new(false),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.jobs.is_empty()
    }

    pub(super) fn begin_variation(&self) {
        self.cost.set(0);
        self.has_removed.set(false);
    }

    /// Runs the jobs after both outputs, which differ by `effect` so far. `is_whole` is false if those come
    /// from only a part of the data.
    pub(super) fn effect(
        &self,
        mut effect: Effect,
        usual: &Output,
        varied: &Output,
        is_whole: bool,
    ) -> Effect {
        let mut usual = usual.clone();
        let mut varied = varied.clone();
        for view in &self.jobs {
            let (Ok(usual_input), Ok(varied_input)) = (&usual, &varied) else { break };
            let Some(outputs) = self.run(view, usual_input).zip(self.run(view, varied_input)) else {
                return if self.has_removed.get() { Effect::Removed } else { Effect::Unknown };
            };
            (usual, varied) = outputs;

            let Ok(lines) = &usual else { return Effect::Unknown };
            effect = match compare(&usual, &varied) {
                Comparison::Different(_) => Effect::of_difference(&usual, &varied),
                Comparison::Harmless(Harmless::ItemOrder, _) => Effect::Reorders,
                // On a part of the data, a threshold can leave nothing to compare.
                _ if lines.is_empty() && !is_whole => return Effect::Unknown,
                Comparison::Equal | Comparison::Harmless(..) => {
                    self.has_removed.set(true);
                    return Effect::Removed;
                }
            };
        }
        effect
    }

    /// Runs a job after one with this output; none if that would cost too much.
    fn run(&self, view: &JobView, previous: &[Line]) -> Option<Output> {
        let spec = view.job.spec();
        let text: String = previous.iter().flat_map(|line| [&line.text, "\n"]).collect();
        let mut step = Step::of(&view.job, &self.engine)?;
        let mut inputs = spec.inputs.to_vec();
        if chain::reads_original(&spec.app) {
            step = step.with_previous_output(&text);
        } else {
            inputs = vec![Input::new(&inputs.first()?.name, &text)];
        }

        // The job is taken to emit as many pairs for a byte as it did on the cluster.
        let bytes = bytes_of(&inputs) as u64;
        let pairs = view.counters.get(Counters::MAP_PAIRS) * bytes / bytes_of(&spec.inputs).max(1) as u64;
        self.cost.set(self.cost.get() + COST_OF_A_START + bytes / BYTES_PER_COST + pairs);
        if self.cost.get() > MAX_COST {
            return None;
        }
        Some(step.map(&inputs).and_then(|mapped| step.finish(&mapped)))
    }
}

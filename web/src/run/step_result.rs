//! What `step` and `act` return: the new moment, with the steps that led to it.

use crate::javascript::error::CallError;
use crate::kv::replies::{self, OperationHandle};
use crate::run::Run;
use crate::run::moment::{Micros, Moment};
use crate::run::steps::{MAX_STEPS, Step, convert_step};
use serde::Serialize;
use splitbrain::cluster::{Act, AnyNode};
use splitbrain::sim::{self, World};
use std::collections::VecDeque;
use std::rc::Rc;
use tsify::Tsify;

/// The moment after a call, and what happened in that call.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct StepResult {
    /// The virtual time.
    pub at: Micros,
    /// The number of the last step.
    pub step: u64,
    /// The number of the branch, from 0.
    pub branch: u32,
    /// The steps that the call has taken, oldest first, and at most the newest 500. Usually there is one. An
    /// action can take several, and a cluster in which nothing can happen takes none.
    pub steps: Vec<Step>,
    /// If the call has given an operation to a client, its handle.
    pub operation: Option<OperationHandle>,
}

/// The steps of one call. The timeline's trace has them too, but the first question to it replays the run.
#[derive(Default)]
struct Taken(VecDeque<Rc<sim::Step<AnyNode>>>);

impl Taken {
    fn record(&mut self, world: &World<AnyNode>) {
        if self.0.len() as u64 == MAX_STEPS {
            self.0.pop_front();
        }
        self.0.push_back(world.last_step().clone());
    }

    fn into_result(self, run: &Run) -> StepResult {
        let Moment { at, step, branch } = run.now();
        StepResult {
            at,
            step,
            branch,
            steps: self.0.iter().map(|step| convert_step(step, run.bare_timeline())).collect(),
            operation: self.0.iter().find_map(|step| replies::handle_in(run, step.number)),
        }
    }
}

/// Takes one step.
pub(crate) fn step(run: &mut Run) -> StepResult {
    let mut taken = Taken::default();
    run.step_observed(&mut |world| taken.record(world));
    taken.into_result(run)
}

/// Does actions, and stops at the first that is refused.
pub(crate) fn act(run: &mut Run, acts: Vec<Act>) -> Result<StepResult, CallError> {
    let mut taken = Taken::default();
    for act in acts {
        run.act_observed(act, &mut |world| taken.record(world))?;
    }
    Ok(taken.into_result(run))
}

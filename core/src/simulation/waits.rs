//! The waits for a leader, a reply and a job, for [`Simulation`](super::Simulation) and for JavaScript. No wait
//! takes a step after its deadline.

use super::{Error, JobOutput, jobs, service};
use crate::base::time::Time;
use crate::cluster::Monitor;
use crate::cluster::nodes::Output;
use crate::describe::headline;
use crate::node::NodeId;
use crate::protocols::kv::Reply;
use crate::protocols::mapreduce::JobId;
use crate::sim::WorldEvent;
use crate::sim::timeline::Timeline;
use alloc::format;

/// A run that can wait.
pub trait Waits: Sized {
    /// Returns the run at the present moment.
    fn present(&self) -> &Timeline<Monitor>;

    /// Takes the next step. Returns false if there is none up to the deadline.
    fn step_until(&mut self, deadline: Time) -> bool;

    /// Fails if the run must not go on.
    fn check_usable(&self) -> Result<(), Error> {
        Ok(())
    }

    /// Takes steps until `find` has a result. `what` names that for the error after a timeout.
    fn wait<T>(
        &mut self,
        deadline: Time,
        what: &str,
        mut find: impl FnMut(&Self) -> Option<T>,
    ) -> Result<T, Error> {
        let mut has_time = true;
        loop {
            self.check_usable()?;
            if let Some(found) = find(self) {
                return Ok(found);
            }
            if !has_time {
                let run = self.present();
                let headline = headline(run.world(), run.system()).text;
                return Err(Error::Timeout { at: run.now().at, waiting_for: what.into(), headline });
            }
            has_time = self.step_until(deadline);
        }
    }

    /// Waits until a leader is connected to a majority.
    fn wait_for_leader(&mut self, deadline: Time) -> Result<NodeId, Error> {
        self.wait(deadline, "a leader with a majority", |run| service::connected_leader(run.present()))
    }

    /// Waits for the reply to the operation that the action in step `asked_in` has given to `client`.
    fn wait_for_reply(&mut self, client: NodeId, asked_in: u64, deadline: Time) -> Result<Reply, Error> {
        let what = format!("the reply to {}", self.present().system().roster().name(client));
        self.wait(deadline, &what, |run| {
            let (reply, _) = run.present().system().requests().get(asked_in)?.returned.as_ref()?;
            Some(reply.clone())
        })
    }

    /// Waits until the coordinator has accepted or refused the job that has just been submitted.
    fn wait_for_acceptance(&mut self, deadline: Time) -> Result<JobId, Error> {
        let coordinator = jobs::coordinator(self.present());
        let answer =
            |run: &Self| outputs_of(run.present(), coordinator?).find_map(jobs::answer_to_submission);
        self.wait(deadline, "the coordinator to accept the job", answer)?
    }

    /// Waits until a job has ended.
    fn wait_for_output(&mut self, job: JobId, deadline: Time) -> Result<JobOutput, Error> {
        self.wait(deadline, &format!("the output of {job}"), |run| jobs::outcome(run.present(), job))?
    }
}

/// Returns what a node has told its host in the last step.
pub(super) fn outputs_of(run: &Timeline<Monitor>, sender: NodeId) -> impl Iterator<Item = &Output> {
    run.world().last_step().events.iter().filter_map(move |event| match event {
        WorldEvent::Handed { node, output } if *node == sender => Some(output),
        _ => None,
    })
}

//! The calls with which `splitbrain/simulation` waits. A deadline is a time in microseconds, and may be
//! infinite.

use crate::to_js;
use serde::Serialize;
use splitbrain::base::time::Time;
use splitbrain::node::NodeId;
use splitbrain::simulation::Error;
use splitbrain::simulation::waits::Waits;
use splitbrain_web::Playground;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// Why a job has no output.
#[derive(Serialize, Tsify)]
struct UnfinishedJob {
    #[tsify(type = r#""timeout" | "job-failed" | "refused""#)]
    code: &'static str,
    reason: String,
}

impl From<Error> for UnfinishedJob {
    fn from(error: Error) -> UnfinishedJob {
        let code = match error {
            Error::Timeout { .. } => "timeout",
            Error::JobFailed(_) | Error::JobLost(_) => "job-failed",
            _ => "refused",
        };
        UnfinishedJob { code, reason: error.to_string() }
    }
}

/// Returns the present time. Unlike a frame, this needs none of the run's records.
#[wasm_bindgen(js_name = presentTime)]
pub fn present_time(run: &Playground) -> f64 {
    run.run().now().at as f64
}

/// Takes the next step. Returns false if there is none up to the deadline.
#[wasm_bindgen(js_name = stepUntil)]
pub fn step_until(run: &mut Playground, deadline: f64) -> bool {
    run.run_mut().step_until(Time(deadline as u64))
}

/// Waits until a leader is connected to a majority, and returns its name; nothing after a timeout.
#[wasm_bindgen(js_name = waitForLeader)]
pub fn wait_for_leader(run: &mut Playground, deadline: f64) -> Option<String> {
    let run = run.run_mut();
    let leader = run.wait_for_leader(Time(deadline as u64)).ok()?;
    Some(run.present().system().roster().name(leader))
}

/// Waits for the reply to the operation that the action in step `asked_in` has given to a client. Returns false
/// after a timeout.
#[wasm_bindgen(js_name = waitForReply)]
pub fn wait_for_reply(run: &mut Playground, client: u16, asked_in: f64, deadline: f64) -> bool {
    run.run_mut().wait_for_reply(NodeId(client), asked_in as u64, Time(deadline as u64)).is_ok()
}

/// Waits until the job that has just been submitted has ended. Returns null if it has its output.
#[wasm_bindgen(js_name = waitForJob, unchecked_return_type = "UnfinishedJob | null")]
pub fn wait_for_job(run: &mut Playground, deadline: f64) -> Result<JsValue, JsError> {
    let (run, deadline) = (run.run_mut(), Time(deadline as u64));
    let output = run.wait_for_acceptance(deadline).and_then(|job| run.wait_for_output(job, deadline));
    to_js(&output.err().map(UnfinishedJob::from))
}

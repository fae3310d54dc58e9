//! The history of the clients, for the timeline: their operations with linearization points, and the verdict
//! on it.

use crate::kv::operations::{Reply, StepTime};
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::base::time::Time;
use splitbrain::cluster::Monitor;
use splitbrain::cluster::nodes::client::op;
use splitbrain::cluster::service::linearization::{self, Linearizability as Verdict};
use splitbrain::node::NodeId;
use tsify::Tsify;

/// The largest number of operations that are returned at once.
const MAX_OPERATIONS: u64 = 2_000;

/// The operations in a range of time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ClientHistory {
    /// The operations, in the order of their calls.
    pub operations: Vec<OperationInterval>,
    /// False if some operations of the range are left out.
    pub complete: bool,
}

/// An operation with the times of its call, its effect and its return.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct OperationInterval {
    /// Its client.
    pub client: NodeId,
    /// The client's incarnation, from 1.
    pub incarnation: u64,
    /// Its number in that incarnation.
    pub number: u64,
    /// The operation as users type it, for example `put x 1`.
    pub text: String,
    /// True if an action asked for it; false if it is a part of the client's load.
    pub asked: bool,
    /// The moment of its call.
    pub called: StepTime,
    /// The times of its first eight timeouts.
    pub retries: Vec<Micros>,
    /// The reply that the client accepted.
    pub returned: Option<Reply>,
    /// The moment at which its client crashed while it waited.
    pub abandoned: Option<StepTime>,
    /// Its linearization point; null if it has not taken effect, or if its answer is unexplained. A get has
    /// it from its return on.
    pub point: Option<LinearizationPoint>,
    /// True if its answer does not fit the order of the log.
    pub unexplained: bool,
}

/// The moment at which an operation took effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct LinearizationPoint {
    /// The time.
    pub at: Micros,
    /// The step.
    pub step: u64,
    /// A number that orders all points, also those of one step.
    pub order: u64,
}

/// Whether the history of the clients is linearizable so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Linearizability {
    /// The verdict. It is `unknown` if an answer does not fit the order of the log, but another order may
    /// explain it.
    #[tsify(type = "\"linearizable\" | \"violated\" | \"unknown\" | \"not-checked\"")]
    pub verdict: &'static str,
    /// For `violated` and `unknown`, the operation with that answer.
    pub operation: Option<UnexplainedOperation>,
}

/// An operation whose answer does not fit the order of the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct UnexplainedOperation {
    /// Its client.
    pub client: NodeId,
    /// The client's incarnation, from 1.
    pub incarnation: u64,
    /// Its number in that incarnation.
    pub number: u64,
    /// The operation as users type it.
    pub text: String,
    /// The answer, cut after 120 characters.
    pub reply: String,
    /// The time of its return.
    pub at: Micros,
    /// The step of its return.
    pub step: u64,
}

/// Returns the latest `limit` operations that overlap the time from `from` to `to`.
pub(crate) fn between(monitor: &Monitor, from: Time, to: Time, limit: u64, shorten: bool) -> ClientHistory {
    let limit = limit.min(MAX_OPERATIONS) as usize;
    let (found, complete) =
        monitor.linearization().map_or((Vec::new(), true), |all| all.between(from, to, limit));
    ClientHistory { operations: found.into_iter().map(|one| interval(one, shorten)).collect(), complete }
}

pub(crate) fn linearizability(monitor: &Monitor) -> Linearizability {
    let (verdict, operation) = match monitor.linearization().map(|all| all.verdict()) {
        Some(Verdict::Holds) => ("linearizable", None),
        Some(Verdict::Violated(operation)) => ("violated", Some(operation)),
        Some(Verdict::Unknown(operation)) => ("unknown", Some(operation)),
        _ => ("not-checked", None),
    };
    let operation = operation.and_then(|operation| {
        let OperationInterval { client, incarnation, number, text, returned, .. } = interval(operation, true);
        let Reply { reply, at, step, .. } = returned?;
        Some(UnexplainedOperation { client, incarnation, number, text, reply, at, step })
    });
    Linearizability { verdict, operation }
}

fn interval(interval: &linearization::Interval, shorten: bool) -> OperationInterval {
    OperationInterval {
        client: interval.session.client,
        incarnation: interval.session.incarnation,
        number: interval.number,
        text: op(&interval.op),
        asked: interval.asked,
        called: interval.called.into(),
        retries: interval.retries.iter().map(|at| at.0).collect(),
        returned: interval.returned.as_ref().map(|returned| Reply::new(&interval.op, returned, shorten)),
        abandoned: interval.abandoned.map(StepTime::from),
        point: interval.point.map(|point| LinearizationPoint {
            at: point.moment.at.0,
            step: point.moment.step,
            order: point.order,
        }),
        unexplained: interval.unexplained,
    }
}

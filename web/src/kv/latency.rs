//! The throughput and latency of the key/value service, and the parts of one operation's latency.

use crate::run::Run;
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::base::time::Time;
use splitbrain::describe;
use tsify::Tsify;

/// Statistics of the answers to clients, in periods of equal length. The lists have one item for each period.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Service {
    /// The length of a period.
    pub period: Micros,
    /// The number of answers that clients received.
    pub answers: Vec<u32>,
    /// The average time for which clients had waited; 0 if there was no answer.
    pub average: Vec<Micros>,
    /// The longest time for which a client had waited.
    pub longest: Vec<Micros>,
    /// The median of the waiting times, within 2 %.
    pub median: Vec<Micros>,
    /// The 99th percentile of the waiting times, within 2 %.
    pub p99: Vec<Micros>,
}

/// Statistics of the answers to clients in a range of time.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Tsify)]
pub struct ServiceSummary {
    /// The beginning of the range that was counted.
    pub from: Micros,
    /// The end of that range.
    pub to: Micros,
    /// The number of answers.
    pub answers: u64,
    /// The number of answers in a second.
    pub throughput: f64,
    /// The median latency, within 2 %; 0 if there was no answer.
    pub median: Micros,
    /// The 99th percentile of the latencies, within 2 %.
    pub p99: Micros,
}

/// The parts of an operation's latency along its critical path. They add up to it exactly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct OperationTime {
    /// The time that the messages took, with redirects, and with their queueing for bandwidth.
    pub network: Micros,
    /// The time that the writes of the operation's entry took.
    pub disk: Micros,
    /// The remaining time, in which the operation waited for earlier writes or rounds of heartbeats, for a
    /// timeout, or for the end of a fault.
    pub waiting: Micros,
}

/// Returns the number of answers to clients and their waiting times, for each period from the beginning of
/// the run to its last answer.
pub(crate) fn service(run: &Run) -> Service {
    let periods = run.timeline().system().operations().periods();
    let percentiles = |percent| periods.percentiles(percent).map(|span| span.0).collect();
    Service {
        period: periods.length().0,
        answers: periods.iter().map(|period| period.answers).collect(),
        average: periods.iter().map(|period| period.waited.0 / u64::from(period.answers.max(1))).collect(),
        longest: periods.iter().map(|period| period.longest.0).collect(),
        median: percentiles(50),
        p99: percentiles(99),
    }
}

/// Returns the statistics of the periods that begin at `from` or later and before `to`.
pub(crate) fn service_between(run: &Run, from: Time, to: Time) -> ServiceSummary {
    let timeline = run.timeline();
    let periods = timeline.system().operations().periods();
    let summary = periods.between(from, to, timeline.now().at);
    ServiceSummary {
        from: summary.from.0,
        to: summary.to.0,
        answers: summary.answers,
        throughput: per_second(summary.answers, summary.to.0.saturating_sub(summary.from.0)),
        median: summary.median.0,
        p99: summary.p99.0,
    }
}

/// Returns a rate with its fraction, because one client across regions has only a few answers in a second.
#[expect(clippy::float_arithmetic, reason = "the result is only shown, and cannot change a run")]
fn per_second(count: u64, duration: Micros) -> f64 {
    if duration == 0 { 0.0 } else { count as f64 * 1e6 / duration as f64 }
}

/// Returns the parts of the latency of the operation that returned in this step.
pub(crate) fn operation_time(run: &Run, step: u64) -> Option<OperationTime> {
    let time = describe::operation_time(run.timeline(), step)?;
    Some(OperationTime { network: time.network.0, disk: time.disk.0, waiting: time.waiting.0 })
}

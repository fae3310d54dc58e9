//! The latest operations of clients, each with its path through the cluster. The page draws that path.

use crate::moment::Micros;
use crate::run::Run;
use crate::server::reply;
use serde::Serialize;
use splitbrain::cluster::member::client::{op, short};
use splitbrain::cluster::operations;
use splitbrain::node::NodeId;
use tsify::Tsify;

/// An operation and its path through the cluster. Fields for events that have not happened are empty.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Way {
    /// The client that called the operation.
    pub client: NodeId,
    /// The client's incarnation, from 1.
    pub life: u64,
    /// The number of the operation in that incarnation.
    pub number: u64,
    /// The operation as users type it, for example `put x 1`.
    pub text: String,
    /// Its key; null if `text` has it only shortened.
    pub key: Option<String>,
    /// The moment at which the client called it.
    pub called: When,
    /// The servers to which the client sent it.
    pub attempts: Vec<Station>,
    /// The logs that contain or contained its entry.
    pub logged: Vec<Logged>,
    /// The server that first knew that the entry was committed.
    pub committed: Option<Station>,
    /// The servers that applied it.
    pub applied: Vec<Station>,
    /// The replies that servers sent.
    pub answers: Vec<Answer>,
    /// The reply that the client accepted.
    pub returned: Option<Returned>,
}

/// A step and its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct When {
    /// The time.
    pub at: Micros,
    /// The number of the step.
    pub step: u64,
}

/// A node on the path of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Station {
    /// The node.
    pub node: NodeId,
    /// The time of the event.
    pub at: Micros,
    /// The step of the event.
    pub step: u64,
}

/// The entry of an operation in a server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Logged {
    /// The server.
    pub node: NodeId,
    /// Its index.
    pub index: u64,
    /// Its term.
    pub term: u64,
    /// The time at which it was added to the log.
    pub at: Micros,
    /// The step in which it was added.
    pub step: u64,
}

/// A server's reply to an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Answer {
    /// The server.
    pub node: NodeId,
    /// True if the reply says that the operation is done; false if it only names the leader to ask.
    pub done: bool,
    /// The time at which the reply was sent.
    pub at: Micros,
    /// The step in which it was sent.
    pub step: u64,
}

/// The end of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Returned {
    /// The reply.
    pub reply: String,
    /// The time at which the client received it.
    pub at: Micros,
    /// The step in which the client received it.
    pub step: u64,
}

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
}

/// Returns the number of answers to clients and their waiting times, for each period from the beginning of the run to its last answer.
pub(crate) fn service(run: &Run) -> Service {
    let periods = run.timeline().subject().operations().periods();
    Service {
        period: periods.length().0,
        answers: periods.iter().map(|period| period.answers).collect(),
        average: periods.iter().map(|period| period.waited.0 / u64::from(period.answers.max(1))).collect(),
        longest: periods.iter().map(|period| period.longest.0).collect(),
    }
}

/// Returns the latest operations, at most `count`, newest first.
pub(crate) fn operations(run: &Run, count: u64) -> Vec<Way> {
    let latest = run.timeline().subject().operations().latest();
    latest.take(usize::try_from(count).unwrap_or(usize::MAX)).map(operation_with_path).collect()
}

fn operation_with_path(operation: &operations::Operation) -> Way {
    // These three convert a node on the path, an entry in a log and a server's reply for the page.
    let station = |&operations::Station { node, moment }: &operations::Station| Station {
        node,
        at: moment.at.0,
        step: moment.step,
    };
    let logged = |entry: &operations::Logged| Logged {
        node: entry.server,
        index: entry.index,
        term: entry.term.0,
        at: entry.moment.at.0,
        step: entry.moment.step,
    };
    let answer = |answer: &operations::Answer| Answer {
        node: answer.server,
        done: answer.done,
        at: answer.moment.at.0,
        step: answer.moment.step,
    };
    Way {
        client: operation.session.client,
        life: operation.session.incarnation,
        number: operation.number,
        text: op(&operation.op),
        key: Some(operation.op.key().as_str()).filter(|key| short(key) == *key).map(String::from),
        called: When { at: operation.called.at.0, step: operation.called.step },
        attempts: operation.attempts.iter().map(station).collect(),
        logged: operation.logged.iter().map(logged).collect(),
        committed: operation.committed.as_ref().map(station),
        applied: operation.applied.iter().map(station).collect(),
        answers: operation.answers.iter().map(answer).collect(),
        returned: operation.returned.as_ref().map(|(answer, moment)| Returned {
            reply: reply(answer, Some(&operation.op)),
            at: moment.at.0,
            step: moment.step,
        }),
    }
}

//! The latest operations of clients, each with its path through the cluster. The page draws that path.

use crate::kv::command::Command;
use crate::raft::server::describe_reply;
use crate::run::Run;
use crate::run::moment::Micros;
use serde::{Deserialize, Serialize};
use splitbrain::check;
use splitbrain::cluster::nodes::client::{op, short};
use splitbrain::cluster::operations;
use splitbrain::cluster::service::events::PathEventKind;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{self, Op, Session, Text};
use tsify::Tsify;

/// An operation and its path through the cluster. Fields for events that have not happened are empty.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ClientOperation {
    /// The client that called the operation.
    pub client: NodeId,
    /// The client's incarnation, from 1.
    pub incarnation: u64,
    /// The number of the operation in that incarnation.
    pub number: u64,
    /// The operation as users type it, for example `put x 1`. Long keys and values are shortened.
    pub text: String,
    /// The operation as data.
    pub command: Command,
    /// Its key; null if `text` has it only shortened.
    pub key: Option<String>,
    /// The moment at which the client called it.
    pub called: StepTime,
    /// The servers to which the client sent it.
    pub attempts: Vec<NodeStep>,
    /// The logs that contain or contained its entry.
    pub logged: Vec<LoggedEntry>,
    /// The server that first knew that the entry was committed.
    pub committed: Option<NodeStep>,
    /// The servers that applied it.
    pub applied: Vec<NodeStep>,
    /// The replies that servers sent.
    pub answers: Vec<ServerReply>,
    /// The reply that the client accepted.
    pub returned: Option<Reply>,
    /// True if an action asked for it; false if it is a part of the client's load.
    pub asked: bool,
    /// Its events, oldest first. Of the servers that do the same with an entry, only the first is listed.
    pub path: Vec<PathEvent>,
}

/// An event on the path of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct PathEvent {
    /// What happened. `remembered` is an answer to a retry from the session table, and `read` an answer to a
    /// get without a log entry.
    #[tsify(type = "\"sent\" | \"request-lost\" | \"redirected\" | \"timed-out\" | \"logged\" \
                | \"committed\" | \"executed\" | \"skipped\" | \"refused\" | \"remembered\" | \"read\" \
                | \"reply-lost\" | \"returned\"")]
    pub kind: PathEventKind,
    /// The server; for `returned`, the client.
    pub node: NodeId,
    /// The index of the log entry, if the event is about one.
    pub index: Option<u64>,
    /// The time of the event.
    pub at: Micros,
    /// The step of the event.
    pub step: u64,
}

/// Identifies an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, Tsify)]
pub struct OperationId {
    /// Its client.
    pub client: NodeId,
    /// The client's incarnation, from 1.
    pub incarnation: u64,
    /// Its number in that incarnation.
    pub number: u64,
}

/// The operations that are wanted besides the latest ones.
#[derive(Clone, Copy, Debug, Default, Deserialize, Tsify)]
#[serde(deny_unknown_fields)]
pub struct FurtherOperations {
    /// The number of the latest operations that an action asked for. At least 64 are kept.
    #[tsify(optional)]
    pub asked: Option<u32>,
    /// One more operation, if it is still kept.
    #[tsify(optional)]
    pub pinned: Option<OperationId>,
    /// True to cut each reply after 120 characters and to leave out its `value`, so that long values do not
    /// slow down a drawing.
    #[serde(default)]
    #[tsify(optional)]
    pub shorten: bool,
}

/// A step's number and time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct StepTime {
    /// The time.
    pub at: Micros,
    /// The number of the step.
    pub step: u64,
}

/// A step at a node on the path of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct NodeStep {
    /// The node.
    pub node: NodeId,
    /// The time of the event.
    pub at: Micros,
    /// The step of the event.
    pub step: u64,
}

/// The entry of an operation in a server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct LoggedEntry {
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
pub struct ServerReply {
    /// The server.
    pub node: NodeId,
    /// True if the reply says that the operation is done; false if it only names the leader to ask.
    pub done: bool,
    /// The time at which the reply was sent.
    pub at: Micros,
    /// The step in which it was sent.
    pub step: u64,
}

/// The reply that a client has accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Reply {
    /// The reply as text, with the whole value that a get has read. Programs should read `kind` and `value`.
    pub reply: String,
    /// The value that a get has read.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional, type = "string")]
    pub value: Option<Text>,
    /// The kind of reply. `missing` is the reply to a get of a key that does not exist.
    #[tsify(type = "\"ok\" | \"value\" | \"missing\" | \"refused\" | \"maybe\"")]
    pub kind: &'static str,
    /// The version that a get has read, if keys have versions.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub version: Option<u64>,
    /// The time at which the client received it.
    pub at: Micros,
    /// The step in which the client received it.
    pub step: u64,
}

impl OperationId {
    pub(crate) fn new(session: Session, number: u64) -> OperationId {
        OperationId { client: session.client, incarnation: session.incarnation, number }
    }
}

impl From<check::StepTime> for StepTime {
    fn from(moment: check::StepTime) -> StepTime {
        StepTime { at: moment.at.0, step: moment.step }
    }
}

impl Reply {
    pub(crate) fn new(op: &Op, (answer, moment): &(kv::Reply, check::StepTime), shorten: bool) -> Reply {
        let kind = match answer {
            kv::Reply::Done => "ok",
            kv::Reply::Value(Some(_)) | kv::Reply::Versioned(..) => "value",
            kv::Reply::Value(None) if op.is_read() => "missing",
            kv::Reply::Value(None) | kv::Reply::NotEqual | kv::Reply::TooLong => "refused",
            kv::Reply::Maybe => "maybe",
        };
        let version = if let kv::Reply::Versioned(_, version) = answer { Some(*version) } else { None };
        let (reply, value) = match answer {
            kv::Reply::Value(Some(value)) | kv::Reply::Versioned(value, _) if !shorten => {
                (answer.describe(str::to_owned), Some(value.clone()))
            }
            _ => (describe_reply(answer, Some(op)), None),
        };
        Reply { reply, value, kind, version, at: moment.at.0, step: moment.step }
    }
}

/// Returns the latest `count` operations, newest first.
pub(crate) fn operations(run: &Run, count: u64) -> Vec<ClientOperation> {
    operations_with(run, count, FurtherOperations::default())
}

/// Returns the latest `count` operations and the `further` ones, newest first.
pub(crate) fn operations_with(run: &Run, count: u64, further: FurtherOperations) -> Vec<ClientOperation> {
    let mut asked_left = further.asked.unwrap_or(0);
    let latest = (0..).zip(run.timeline().system().operations().traced());
    let wanted = latest.filter(|(position, operations::Traced { operation, .. })| {
        let is_asked = operation.asked && asked_left > 0;
        asked_left -= u32::from(is_asked);
        let id = OperationId::new(operation.session, operation.number);
        *position < count.min(operations::KEPT as u64) || is_asked || further.pinned == Some(id)
    });
    wanted.map(|(_, traced)| operation_with_path(traced, further.shorten)).collect()
}

/// Shortens a key or a value, and quotes it unless the console would read it as one word.
fn quoted(text: &str) -> String {
    let text = short(text);
    if !text.is_empty() && !text.bytes().any(|byte| b" \t;\"'\\".contains(&byte)) {
        return text;
    }
    let mut quoted = String::from('"');
    for letter in text.chars() {
        if matches!(letter, '"' | '\\') {
            quoted.push('\\');
        }
        quoted.push(letter);
    }
    quoted + "\""
}

fn operation_with_path(
    operations::Traced { operation, path, .. }: &operations::Traced,
    shorten: bool,
) -> ClientOperation {
    // These three convert a node on the path, an entry in a log and a server's reply for the page.
    let node_step = |&operations::Hop { node, moment }: &operations::Hop| NodeStep {
        node,
        at: moment.at.0,
        step: moment.step,
    };
    let logged = |entry: &operations::Logged| LoggedEntry {
        node: entry.server,
        index: entry.index,
        term: entry.term.0,
        at: entry.moment.at.0,
        step: entry.moment.step,
    };
    let answer = |answer: &operations::Answer| ServerReply {
        node: answer.server,
        done: answer.done,
        at: answer.moment.at.0,
        step: answer.moment.step,
    };
    ClientOperation {
        client: operation.session.client,
        incarnation: operation.session.incarnation,
        number: operation.number,
        // Only a tester's command has an empty key.
        text: if operation.op.key().is_empty() { op(&operation.op) } else { operation.op.describe(quoted) },
        command: Command::from(&operation.op),
        key: Some(operation.op.key().as_str()).filter(|key| short(key) == *key).map(String::from),
        called: operation.called.into(),
        attempts: operation.attempts.iter().map(node_step).collect(),
        logged: operation.logged.iter().map(logged).collect(),
        committed: operation.committed.as_ref().map(node_step),
        applied: operation.applied.iter().map(node_step).collect(),
        answers: operation.answers.iter().map(answer).collect(),
        returned: operation.returned.as_ref().map(|returned| Reply::new(&operation.op, returned, shorten)),
        asked: operation.asked,
        path: (path.iter())
            .map(|event| PathEvent {
                kind: event.kind,
                node: event.node,
                index: event.index,
                at: event.moment.at.0,
                step: event.moment.step,
            })
            .collect(),
    }
}

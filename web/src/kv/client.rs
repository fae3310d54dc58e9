//! The state of a client of the key/value service, with the operation that it waits for. The module
//! [operations](crate::kv::operations) has the replies that it received.

use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::cluster::Roster;
use splitbrain::cluster::nodes::client::{locked as describe_lock, op as describe_op};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Clerk, ClerkView, Workload};
use tsify::Tsify;

/// The largest number of queued operations that are shown.
const MAX_QUEUE: usize = 8;

/// A client that is not down.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Client {
    /// The name of its session: the client's name, and its incarnation if it has crashed before.
    pub session: String,
    /// The client's incarnation: how often it has booted.
    pub incarnation: u64,
    /// The number that its next operation will have.
    pub next: u64,
    /// The server that replied last, which is probably the leader.
    pub leader_hint: Option<NodeId>,
    /// Its random load, if it has one.
    pub load: Option<Load>,
    /// Its concurrent load, while it has one or still waits for answers to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub concurrent: Option<ConcurrentLoad>,
    /// The locks that it has or wants.
    pub locks: Vec<Lock>,
    /// The operation for which it waits.
    pub pending: Option<PendingOperation>,
    /// The number of operations that are queued behind that one.
    pub queued: u32,
    /// The first eight of them, as users type them.
    pub queue: Vec<String>,
}

/// A steady random load.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Load {
    /// The pause between two operations.
    pub every: Micros,
    /// The number of different keys.
    pub keys: u32,
    /// The share of operations that are writes, per mille.
    pub writes: u32,
    /// The share of operations that always use the first key, per mille.
    pub hot: u32,
    /// The share of writes that are compare-and-set operations, per mille.
    pub cas: u32,
    /// The share of writes that are deletions, per mille.
    pub deletes: u32,
    /// The share of operations that take or release a lock instead, per mille.
    pub locks: u32,
}

/// A load that keeps many requests open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct ConcurrentLoad {
    /// The number of requests that it keeps open; 0 once it has been stopped.
    pub requests: u32,
    /// The share of puts, per mille. The other operations are gets.
    pub writes: u32,
    /// The length to which values are padded.
    pub value_bytes: u32,
    /// The number of requests that are open now.
    pub open: u32,
}

/// A lock that a client has, waits for or gives back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Lock {
    /// Its key.
    pub key: String,
    /// The client's progress with the lock, for example `has it`.
    pub state: &'static str,
    /// True if the client holds it.
    pub held: bool,
}

/// An operation that a client waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct PendingOperation {
    /// Its number.
    pub number: u64,
    /// The operation as users type it, for example `put x 1`.
    pub text: String,
    /// The number of times that it was sent.
    pub attempt: u32,
    /// The server that was asked last, or that will be asked next.
    pub to: NodeId,
    /// The time at which it was first sent.
    pub since: Micros,
}

/// Converts a client's state for the page.
pub(crate) fn client(clerk: &Clerk, view: &ClerkView, roster: Roster) -> Client {
    let name = roster.name(view.session.client);
    Client {
        session: match view.session.incarnation {
            0 | 1 => name,
            life => format!("{name}, life {life}"),
        },
        incarnation: view.session.incarnation,
        next: view.next_number,
        leader_hint: view.leader,
        load: view.load.map(|load| {
            let Workload { hot, writes, cas, deletes, locks, .. } = load.workload;
            Load { every: load.every.0, keys: load.workload.keys, hot, writes, cas, deletes, locks }
        }),
        concurrent: view.concurrent.as_ref().filter(|view| view.load.requests > 0 || view.open > 0).map(
            |view| ConcurrentLoad {
                requests: view.load.requests.into(),
                writes: view.load.writes,
                value_bytes: view.load.value_bytes,
                open: view.open.into(),
            },
        ),
        locks: (view.locks.iter())
            .map(|lock| Lock {
                key: lock.key.as_str().to_owned(),
                state: describe_lock(lock),
                held: lock.is_held(),
            })
            .collect(),
        pending: view.pending.as_ref().map(|pending| PendingOperation {
            number: pending.number,
            text: describe_op(&pending.op),
            attempt: pending.attempt,
            to: pending.to,
            since: pending.since.0,
        }),
        queued: view.queued,
        queue: clerk.queued().take(MAX_QUEUE).map(describe_op).collect(),
    }
}

//! Converts the operations of clients for the linearizability checker.

use crate::check::linearizable::{self, Call};
use crate::protocols::kv::{Op, Reply};

/// Converts a client's operation for the linearizability checker. `called` and the number in `returned` are the times of the call and
/// the reply. Returns none for an operation that the store refused as too long, because it had no effect.
pub fn seen(
    process: u64,
    op: &Op,
    called: u64,
    returned: Option<(&Reply, u64)>,
) -> Option<linearizable::Operation> {
    let call = match op {
        Op::Get { .. } => Call::Read,
        Op::Put { value, .. } => Call::Write(Some(value.clone())),
        Op::Append { value, .. } => Call::Append(value.clone()),
        Op::Cas { expected, value, .. } => Call::CompareAndSet(expected.clone(), Some(value.clone())),
        Op::Delete { .. } => Call::Delete,
        Op::PutAt { value, version, .. } => Call::Put(Some(value.clone()), *version),
    };
    let returned = match returned {
        None => None,
        Some((Reply::TooLong, _)) => return None,
        Some((Reply::Done, at)) => Some((at, linearizable::Reply::Done)),
        Some((Reply::NotEqual, at)) => Some((at, linearizable::Reply::Refused)),
        Some((Reply::Value(read), at)) => Some((at, linearizable::Reply::Value(read.clone()))),
        Some((Reply::Versioned(read, version), at)) => {
            Some((at, linearizable::Reply::Versioned(read.clone(), *version)))
        }
        Some((Reply::Maybe, at)) => Some((at, linearizable::Reply::Maybe)),
    };
    Some(linearizable::Operation { process, key: Some(op.key().clone()), call, called, returned })
}

//! The binary format in which the engine and a guest communicate: records of one operation, three numbers and
//! data.
//!
//! The file `splitbrain_test.go`, which is built into the program, has the other side of this.

use crate::base::bytes::Bytes;
use alloc::vec::Vec;

/// One record: an operation, three numbers whose meaning depends on it, and data. Numbers are little-endian.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Record {
    pub(super) op: u8,
    pub(super) a: i64,
    pub(super) b: i64,
    pub(super) c: i64,
    pub(super) data: Bytes,
}

impl Record {
    pub(super) fn ends_process(&self) -> bool {
        matches!(self.op, report::EXIT | report::SPENT | report::BROKEN)
    }
}

/// The operations that the engine sends to a guest. A timer that is due is an event without bytes.
pub(super) mod event {
    /// Start as server `a` of `b`. The data is the saved Raft state, `c` bytes long, and then the snapshot.
    pub(crate) const BOOT: u8 = 1;
    /// Server `a` calls a method. `b` is the handle of the call; the data is the method, a zero and the
    /// arguments.
    pub(crate) const REQUEST: u8 = 2;
    /// The call number `b` was answered, with success if `a` is 1.
    pub(crate) const REPLY: u8 = 3;
    /// Replicate the command in the data.
    pub(crate) const START: u8 = 4;
    /// The data is a snapshot of everything up to index `a`.
    pub(crate) const SNAPSHOT: u8 = 5;
    /// Describe your state and the stack of each goroutine. This is sent only to a copy of the process.
    pub(crate) const DUMP: u8 = 6;
    /// Like `BOOT`, for a server of a key/value service. The data begins with the limit of Raft's state, in
    /// eight bytes.
    pub(crate) const BOOT_SERVICE: u8 = 7;
    /// Start as a client of `b` servers. Make `a` clerks before the one that is used.
    pub(crate) const BOOT_CLERK: u8 = 8;
    /// Call the clerk's method number `a`, with the version `b`. The data is the key, `c` bytes long, and
    /// then the value.
    pub(crate) const ASK: u8 = 9;
    /// Calls have no timeout from now on. Programs of the first two releases ignore this.
    pub(crate) const WAIT_FOR_REPLIES: u8 = 10;
    /// For the Go runtime, before the start: the date is `a` microseconds ahead, snapshots come between two
    /// commands if `b` is 1, and busy waits are parked if `c` is 1. Goroutines are delayed if the data is the
    /// byte 1.
    pub(crate) const OPTIONS: u8 = 200;
}

/// The operations that a guest sends to the engine. Those from 200 on come from its Go runtime.
pub(super) mod report {
    /// It calls a method of server `a`. `b` is the call's number; the data is the method, a zero and the
    /// arguments.
    pub(crate) const REQUEST: u8 = 1;
    /// It answers the call with the handle `b`.
    pub(crate) const REPLY: u8 = 2;
    /// `Start` has returned index `a` and term `b`; `c` is 1 if the server leads.
    pub(crate) const STARTED: u8 = 3;
    /// It delivered the command in the data at index `a`.
    pub(crate) const APPLIED: u8 = 4;
    /// It delivered a snapshot of everything up to index `a`, which has term `b`.
    pub(crate) const INSTALLED: u8 = 5;
    /// It saved its Raft state.
    pub(crate) const SAVED: u8 = 6;
    /// It saved a snapshot, together with the Raft state in the next record.
    pub(crate) const SAVED_SNAPSHOT: u8 = 7;
    /// It is in term `a`, which it leads if `b` is 1. The data has more, a `name=value` on each line.
    pub(crate) const STATE: u8 = 8;
    /// Its log from index `a` on; the log no longer holds the entries up to `b`. If `a` is 0, its indexes are
    /// not known any more.
    pub(crate) const LOG: u8 = 9;
    /// Its state (`a` is 0) or its goroutines (`a` is 1) in words.
    pub(crate) const DUMPED: u8 = 10;
    /// The clerk's method has returned the error number `a`, the version `b`, and the value in the data.
    pub(crate) const RETURNED: u8 = 11;
    /// It wants to go on at the time `a`, in microseconds.
    pub(crate) const TIMER: u8 = 200;
    /// It ended with the code `a`.
    pub(crate) const EXIT: u8 = 201;
    /// It printed something.
    pub(crate) const TEXT: u8 = 202;
    /// It worked for too long without a pause. The data names the functions in which it was.
    pub(crate) const SPENT: u8 = 203;
    /// It broke in another way, which the data describes.
    pub(crate) const BROKEN: u8 = 204;
    /// With `DUMPED`: the locks that it has held for long, in words.
    pub(crate) const LOCKS: u8 = 205;
}

/// The length of a record without its data.
const HEADER: usize = 25;

/// Encodes an event for the guest: the operation code `op`, three numbers whose meaning depends on it, and
/// the parts of `data`.
pub(super) fn encode(op: u8, [a, b, c]: [i64; 3], data: &[&[u8]]) -> Bytes {
    let mut bytes = Vec::with_capacity(HEADER + data.iter().map(|part| part.len()).sum::<usize>());
    bytes.push(op);
    [a, b, c].iter().for_each(|number| bytes.extend(number.to_le_bytes()));
    data.iter().for_each(|part| bytes.extend(*part));
    Bytes::new(&bytes)
}

/// Decodes a guest's answer to an event: records, each after its length in four bytes. Malformed records are
/// left out.
pub(super) fn decode(mut bytes: &[u8]) -> Vec<Record> {
    let mut records = Vec::new();
    while let Some((len, rest)) = bytes.split_first_chunk() {
        let Some((record, rest)) = rest.split_at_checked(u32::from_le_bytes(*len) as usize) else { break };
        records.extend(decode_one(record));
        bytes = rest;
    }
    records
}

/// Decodes one record; none if it is shorter than a header.
fn decode_one(bytes: &[u8]) -> Option<Record> {
    let (&[op], rest) = bytes.split_first_chunk()?;
    let (&a, rest) = rest.split_first_chunk()?;
    let (&b, rest) = rest.split_first_chunk()?;
    let (&c, data) = rest.split_first_chunk()?;
    let [a, b, c] = [a, b, c].map(i64::from_le_bytes);
    Some(Record { op, a, b, c, data: Bytes::new(data) })
}

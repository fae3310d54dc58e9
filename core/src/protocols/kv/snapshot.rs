//! Encodes the state machine as bytes and decodes it again. A server hands these bytes to Raft as a snapshot,
//! in place of the log entries that led to this state (§7).
//!
//! The format: a byte that names it; the number of keys, then each key with its value, sorted by key; the
//! number of sessions, then each session with the number and reply of its last command, sorted by session. If
//! any key has a version, each value is followed by its version. If any session is of a concurrent load,
//! each session has its stream. Numbers are little-endian. A text is its length followed by its UTF-8 bytes.
//! Each state has exactly one encoding, and other bytes are refused.

use super::rules::{Rule, Rules};
use super::session::{LastCommand, Session, Sessions};
use super::state_machine::StateMachine;
use super::store::{MAX_KEY_BYTES, MAX_VALUE_BYTES, Reply, Store, StoredValue};
use super::text::Text;
use crate::base::bytes::Bytes;
use crate::node::NodeId;
use alloc::vec;
use alloc::vec::Vec;

// The first byte of a snapshot.
const FORMAT_PLAIN: u8 = 1;
const FORMAT_VERSIONED: u8 = 2;
const FORMAT_STREAMS: u8 = 3;

// The byte that says which kind of reply a session has stored.
const REPLY_DONE: u8 = 0;
const REPLY_TOO_LONG: u8 = 1;
const REPLY_VALUE: u8 = 2;
const REPLY_NO_VALUE: u8 = 3;
const REPLY_NOT_EQUAL: u8 = 4;

/// Encodes a state machine as a snapshot; the sessions are left out if the rule `sessions-in-snapshot` is
/// off. This takes time in proportion to the whole state, so the caller decides how often it is worth it.
pub fn encode(machine: &StateMachine, rules: Rules) -> Bytes {
    let no_sessions = Sessions::default();
    let sessions = if rules.obeys(Rule::SessionsInSnapshot) { &machine.sessions } else { &no_sessions };

    let has_versions = has_versions(&machine.store);
    let has_streams = has_streams(sessions);
    // A service with versions has no sessions, so the last two formats never meet.
    let format = match (has_versions, has_streams) {
        (false, false) => FORMAT_PLAIN,
        (true, false) => FORMAT_VERSIONED,
        (_, true) => FORMAT_STREAMS,
    };

    let mut bytes = vec![format];
    encode_store(&mut bytes, &machine.store, has_versions);
    encode_sessions(&mut bytes, sessions, has_streams);
    Bytes::new(&bytes)
}

/// Decodes a state machine; none if the bytes are not a valid encoding. Empty bytes stand for the state
/// before the first command.
pub fn decode(bytes: &Bytes) -> Option<StateMachine> {
    if bytes.is_empty() {
        return Some(StateMachine::default());
    }

    let mut decoder = Decoder { rest: bytes.as_slice() };
    let format = decoder.byte()?;
    if ![FORMAT_PLAIN, FORMAT_VERSIONED, FORMAT_STREAMS].contains(&format) {
        return None;
    }
    let store = decode_store(&mut decoder, format == FORMAT_VERSIONED)?;
    let sessions = decode_sessions(&mut decoder, format == FORMAT_STREAMS)?;
    decoder.rest.is_empty().then_some(StateMachine { store, sessions })
}

fn encode_store(bytes: &mut Vec<u8>, store: &Store, with_versions: bool) {
    bytes.extend(length_as_u32(store.len()).to_le_bytes());
    for (key, stored) in store.iter() {
        encode_text(bytes, key);
        encode_text(bytes, &stored.value);
        if with_versions {
            bytes.extend(stored.version.to_le_bytes());
        }
    }
}

fn decode_store(decoder: &mut Decoder<'_>, with_versions: bool) -> Option<Store> {
    let mut store = Store::default();
    let mut previous_key = None;
    for _ in 0..decoder.u32()? {
        let key = decoder.text(MAX_KEY_BYTES)?;
        let value = decoder.text(MAX_VALUE_BYTES)?;
        let version = if with_versions { decoder.u64()? } else { 0 };

        // `encode` writes the keys in increasing order.
        if previous_key.as_ref().is_some_and(|previous| *previous >= key) {
            return None;
        }
        store.restore(key.clone(), StoredValue { value, version });
        previous_key = Some(key);
    }

    // `encode` writes the versions only if there is one.
    (has_versions(&store) == with_versions).then_some(store)
}

fn encode_sessions(bytes: &mut Vec<u8>, sessions: &Sessions, with_streams: bool) {
    bytes.extend(length_as_u32(sessions.len()).to_le_bytes());
    for (session, last) in sessions.iter() {
        bytes.extend(session.client.0.to_le_bytes());
        bytes.extend(session.incarnation.to_le_bytes());
        if with_streams {
            bytes.extend(session.stream.to_le_bytes());
        }
        bytes.extend(last.number.to_le_bytes());
        encode_reply(bytes, &last.reply);
    }
}

fn decode_sessions(decoder: &mut Decoder<'_>, with_streams: bool) -> Option<Sessions> {
    let mut sessions = Sessions::default();
    let mut previous_session = None;
    for _ in 0..decoder.u32()? {
        let client = NodeId(decoder.u16()?);
        let incarnation = decoder.u64()?;
        let stream = if with_streams { decoder.u16()? } else { 0 };
        let session = Session { client, incarnation, stream };
        let number = decoder.u64()?;
        let reply = decode_reply(decoder)?;

        // `encode` writes the sessions in increasing order.
        if previous_session.is_some_and(|previous| previous >= session) {
            return None;
        }
        sessions.insert(session, LastCommand { number, reply });
        previous_session = Some(session);
    }

    // `encode` writes the streams only if there is one.
    (has_streams(&sessions) == with_streams).then_some(sessions)
}

fn encode_reply(bytes: &mut Vec<u8>, reply: &Reply) {
    match reply {
        Reply::Done => bytes.push(REPLY_DONE),
        Reply::TooLong => bytes.push(REPLY_TOO_LONG),
        Reply::Value(Some(value)) => {
            bytes.push(REPLY_VALUE);
            encode_text(bytes, value);
        }
        Reply::Value(None) => bytes.push(REPLY_NO_VALUE),
        Reply::NotEqual => bytes.push(REPLY_NOT_EQUAL),
        // A service with versions has no sessions.
        Reply::Versioned(..) | Reply::Maybe => bytes.push(u8::MAX),
    }
}

fn decode_reply(decoder: &mut Decoder<'_>) -> Option<Reply> {
    match decoder.byte()? {
        REPLY_DONE => Some(Reply::Done),
        REPLY_TOO_LONG => Some(Reply::TooLong),
        REPLY_VALUE => Some(Reply::Value(Some(decoder.text(MAX_VALUE_BYTES)?))),
        REPLY_NO_VALUE => Some(Reply::Value(None)),
        REPLY_NOT_EQUAL => Some(Reply::NotEqual),
        _ => None,
    }
}

fn has_versions(store: &Store) -> bool {
    store.iter().any(|(_, stored)| stored.version > 0)
}

fn has_streams(sessions: &Sessions) -> bool {
    sessions.iter().any(|(session, _)| session.stream > 0)
}

/// Converts a length to 32 bits; a larger one becomes `u32::MAX`. A store with that many entries would not
/// fit into memory.
fn length_as_u32(len: u64) -> u32 {
    u32::try_from(len).unwrap_or(u32::MAX)
}

/// Appends a text to `bytes`: its length in four bytes, then its UTF-8.
fn encode_text(bytes: &mut Vec<u8>, text: &Text) {
    bytes.extend(length_as_u32(text.len()).to_le_bytes());
    bytes.extend(text.as_str().as_bytes());
}

/// Consumes the bytes of a snapshot from the front. Each method returns none if too few bytes are left.
struct Decoder<'a> {
    rest: &'a [u8],
}

impl<'a> Decoder<'a> {
    fn take(&mut self, len: usize) -> Option<&'a [u8]> {
        let (taken, rest) = self.rest.split_at_checked(len)?;
        self.rest = rest;
        Some(taken)
    }

    fn array<const N: usize>(&mut self) -> Option<[u8; N]> {
        self.take(N)?.try_into().ok()
    }

    fn byte(&mut self) -> Option<u8> {
        self.array().map(u8::from_le_bytes)
    }

    fn u16(&mut self) -> Option<u16> {
        self.array().map(u16::from_le_bytes)
    }

    fn u32(&mut self) -> Option<u32> {
        self.array().map(u32::from_le_bytes)
    }

    fn u64(&mut self) -> Option<u64> {
        self.array().map(u64::from_le_bytes)
    }

    /// Consumes a length and then a text; none if the text is cut off, longer than `limit` bytes, or not
    /// UTF-8.
    fn text(&mut self, limit: u64) -> Option<Text> {
        let len = self.u32()?;
        if u64::from(len) > limit {
            return None;
        }
        let utf8 = self.take(usize::try_from(len).ok()?)?;
        core::str::from_utf8(utf8).ok().map(Text::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols::kv::Service;
    use crate::protocols::kv::session::Command;
    use crate::protocols::kv::store::Op;

    fn machine() -> StateMachine {
        let mut machine = StateMachine::default();
        let ops = [
            (4, 1, Op::Put { key: "x".into(), value: "1".into() }),
            (4, 2, Op::Append { key: "y".into(), value: "é\0".into() }),
            (5, 1, Op::Get { key: "x".into() }),
            (7, 1, Op::Get { key: "z".into() }),
            (8, 1, Op::Cas { key: "x".into(), expected: None, value: "2".into() }),
            (6, 1, Op::Put { key: "k".repeat(2_000).as_str().into(), value: "".into() }),
        ];
        for (client, number, op) in ops {
            let session = Session::new(NodeId(client), 1);
            machine.apply(&Command { session, number, op }, false, Service::Sessions, Rules::ALL);
        }
        machine
    }

    /// A store with versions, and no sessions.
    fn versions() -> StateMachine {
        let mut machine = StateMachine::default();
        for (key, version) in [("x", 0), ("x", 1), ("y", 0)] {
            machine.store.apply(&Op::PutAt { key: key.into(), value: "1".into(), version });
        }
        machine
    }

    /// A store with versions, and one key without.
    fn versions_and(key: &str) -> StateMachine {
        let mut machine = versions();
        machine.store.apply(&Op::Put { key: key.into(), value: "a".into() });
        machine
    }

    #[test]
    fn a_state_machine_is_read_back_as_it_was_written() {
        for machine in [machine(), versions(), versions_and(""), versions_and("z"), StateMachine::default()] {
            assert_eq!(decode(&encode(&machine, Rules::ALL)), Some(machine));
        }
        assert_eq!(decode(&Bytes::default()), Some(StateMachine::default()));
        assert!(encode(&machine(), Rules::ALL).len() < 250);
    }

    #[test]
    fn the_sessions_of_streams_are_read_back_too() {
        let mut machine = machine();
        let session = Session { client: NodeId(4), incarnation: 1, stream: 1_000 };
        machine.sessions.insert(session, LastCommand { number: 9, reply: Reply::Done });
        refuse_others(&encode(&machine, Rules::ALL));
        assert_eq!(decode(&encode(&machine, Rules::ALL)), Some(machine));
    }

    #[test]
    fn without_sessions_in_the_snapshot_it_forgets_who_has_asked_for_what() {
        let read = decode(&encode(&machine(), Rules::ALL.without(Rule::SessionsInSnapshot))).unwrap();
        assert!(read.store == machine().store && read.sessions.is_empty());
    }

    #[test]
    fn whatever_is_not_the_encoding_of_a_state_is_refused() {
        for machine in [machine(), versions(), versions_and("")] {
            refuse_others(&encode(&machine, Rules::ALL));
        }
    }

    /// Shortens and changes an encoding in every place.
    fn refuse_others(whole: &Bytes) {
        for len in 1..whole.len() {
            assert_eq!(decode(&whole.slice(0, len)), None, "the first {len} bytes");
        }
        for index in 0..whole.len() as usize {
            for byte in [0, 1, 2, 3, 4, 5, 127, 128, 255] {
                let mut bytes = whole.as_slice().to_vec();
                bytes[index] = byte;
                let bytes = Bytes::new(&bytes);
                if let Some(read) = decode(&bytes) {
                    assert_eq!(encode(&read, Rules::ALL), bytes, "another state, and its only encoding");
                }
            }
        }
        let longer: Vec<u8> = whole.as_slice().iter().copied().chain([0]).collect();
        assert_eq!(decode(&Bytes::new(&longer)), None);
    }
}

//! Generates random operations for a client. Each operation is computed from one random key, so a run can be
//! repeated exactly.

use super::history::History;
use crate::base::rng::{KeyedRng, Ratio};
use crate::protocols::kv::session::Session;
use crate::protocols::kv::store::{Op, Reply, Service};
use crate::protocols::kv::text::Text;
use crate::protocols::kv::view::Load;
use alloc::format;
use alloc::string::String;
use serde::ser::SerializeStruct as _;
use serde::{Deserialize, Serialize, Serializer};

// Each decision about an operation has its own random draw. Other numbers here would change saved runs.
const DRAW_KEY: u64 = 0;
const DRAW_WRITE: u64 = 1;
const DRAW_PUT_OR_APPEND: u64 = 2;
const DRAW_KIND_OF_WRITE: u64 = 3;
const DRAW_HOT: u64 = 4;
const DRAW_LOCK: u64 = 5;

/// The mix of operations in a load. All shares are in thousandths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Workload {
    /// The number of keys.
    pub keys: u32,
    /// The share of operations that always use `k0`. The others are spread evenly over all keys.
    pub hot: u32,
    /// The share of operations that write. Half of the writes are puts and half are appends, apart from those
    /// in `cas` and `deletes`.
    pub writes: u32,
    /// The share of the writes that are compare-and-sets instead.
    pub cas: u32,
    /// The share of the writes that are deletes instead.
    pub deletes: u32,
    /// The share of operations in whose place the client takes a lock, or gives it back. This needs a service
    /// with versions.
    #[serde(default)]
    pub locks: u32,
    /// True if every write names a version.
    #[serde(default)]
    pub versions: bool,
    /// True if keys and values are easy to read. The keys are then `x`, `y`, `z`, `u`, `v`, `w`, `k7` and so on,
    /// and otherwise `k0`, `k1` and so on. A readable value is a letter for the client and the number of its
    /// request: `b12`.
    #[serde(default)]
    pub readable: bool,
}

impl Serialize for Workload {
    /// The fingerprints of saved runs have `readable` as the top bit of `keys`.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Workload { keys, hot, writes, cas, deletes, locks, versions, readable } = *self;
        if !serializer.is_human_readable() {
            let keys = keys | u32::from(readable) << 31;
            return (keys, hot, writes, cas, deletes, locks, versions).serialize(serializer);
        }

        let mut workload = serializer.serialize_struct("Workload", 8)?;
        workload.serialize_field("keys", &keys)?;
        workload.serialize_field("hot", &hot)?;
        workload.serialize_field("writes", &writes)?;
        workload.serialize_field("cas", &cas)?;
        workload.serialize_field("deletes", &deletes)?;
        workload.serialize_field("locks", &locks)?;
        workload.serialize_field("versions", &versions)?;
        workload.serialize_field("readable", &readable)?;
        workload.end()
    }
}

impl Workload {
    /// Returns the key with this number, counted from zero.
    fn key(&self, number: u32) -> Text {
        match ["x", "y", "z", "u", "v", "w"].get(number as usize) {
            _ if !self.readable => format!("k{number}").into(),
            Some(&name) => name.into(),
            None => format!("k{}", number + 1).into(),
        }
    }

    /// Returns the value that the command `number` of a session writes. `position` chooses its client's
    /// letter.
    pub(crate) fn value(&self, session: Session, position: usize, number: u64) -> String {
        if !self.readable {
            return format!("{session}.{number}");
        }
        let letter = ('a'..='z').chain('A'..='Z').nth(position % 52).unwrap_or('a');
        match session.incarnation {
            0 | 1 => format!("{letter}{number}"),
            incarnation => format!("{letter}{number}'{incarnation}"),
        }
    }

    /// Returns this mix without the kinds of operation that `service` does not support.
    #[must_use]
    pub(crate) fn for_service(self, service: Service) -> Workload {
        match service {
            Service::Sessions => Workload { locks: 0, versions: false, ..self },
            Service::Versions => Workload { cas: 0, deletes: 0, versions: true, ..self },
        }
    }
}

impl Load {
    /// Returns true if the next work of the load is to take a lock or to give it back.
    pub(in crate::protocols::kv) fn toggles_lock(&self) -> bool {
        KeyedRng::new(self.key).key(self.begun).key(DRAW_LOCK).happens(Ratio::per_mille(self.workload.locks))
    }

    /// Returns the operation number `n`, counted from zero. It depends on the load's key, on `n` and on what
    /// the client has read. Each written value names its command, so all written values differ, and a value
    /// shows which writes produced it.
    /// `value` returns what it writes, if it is a write.
    pub(in crate::protocols::kv) fn operation(
        &self,
        n: u64,
        value: impl FnOnce() -> String,
        history: &History,
    ) -> Op {
        let Workload { hot, writes, cas, deletes, versions, .. } = self.workload;
        let rng = KeyedRng::new(self.key).key(n);
        let is_hot = rng.key(DRAW_HOT).happens(Ratio::per_mille(hot));
        let key_number = if is_hot { 0 } else { rng.key(DRAW_KEY).below(self.workload.keys) };
        let key = self.workload.key(key_number);
        if !rng.key(DRAW_WRITE).happens(Ratio::per_mille(writes)) {
            return Op::Get { key };
        }
        // A put must name the key's present version. If the client does not know that version, it reads the
        // key first.
        if versions {
            return match last_version(history, &key) {
                Some(version) => Op::PutAt { key, value: value().into(), version },
                None => Op::Get { key },
            };
        }
        match rng.key(DRAW_KIND_OF_WRITE).below(1_000) {
            kind if kind < cas => {
                Op::Cas { expected: last_known_value(history, &key), key, value: value().into() }
            }
            kind if kind < cas.saturating_add(deletes) => Op::Delete { key },
            _ if rng.key(DRAW_PUT_OR_APPEND).below(2) == 0 => Op::Put { key, value: value().into() },
            // The letter of a readable value separates it from the one before.
            _ if self.workload.readable => Op::Append { key, value: value().into() },
            _ => Op::Append { key, value: format!(",{}", value()).into() },
        }
    }
}

/// Returns a key's version according to the client's latest operation on it, or 0 if the history has no such
/// operation. Returns none if that operation does not tell the version, so that the client must read it
/// first.
fn last_version(history: &History, key: &Text) -> Option<u64> {
    let Some(last) = history.recent().filter(|one| one.op.key() == key).last() else { return Some(0) };
    match (&last.op, &last.reply) {
        // A key that does not exist has version 0, and each successful put adds one.
        (_, Reply::Value(None)) => Some(0),
        (_, Reply::Versioned(_, version)) => Some(*version),
        (Op::PutAt { version, .. }, Reply::Done) => Some(version.saturating_add(1)),
        _ => None,
    }
}

/// Returns the value that the client last read under a key, or wrote with a put or a compare-and-set. Returns
/// none if the key was missing or deleted then, or if the history has no such operation.
fn last_known_value(history: &History, key: &Text) -> Option<Text> {
    let found =
        history.recent().filter(|one| one.op.key() == key).filter_map(|one| match (&one.op, &one.reply) {
            (Op::Get { .. }, Reply::Value(value)) => Some(value.clone()),
            (Op::Put { value, .. } | Op::Cas { value, .. }, Reply::Done) => Some(Some(value.clone())),
            (Op::Delete { .. }, Reply::Done) => Some(None),
            _ => None,
        });
    found.last().flatten()
}

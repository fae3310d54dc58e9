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
use serde::{Deserialize, Serialize};

// Each decision about an operation has its own random draw. Other numbers here would change saved runs.
const DRAW_KEY: u64 = 0;
const DRAW_WRITE: u64 = 1;
const DRAW_PUT_OR_APPEND: u64 = 2;
const DRAW_KIND_OF_WRITE: u64 = 3;
const DRAW_HOT: u64 = 4;
const DRAW_LOCK: u64 = 5;

/// The number that is added to `Mix::keys` to ask for readable keys and values. `Mix` is released and gains
/// no field, and the loads of earlier runs must keep their values.
const READABLE: u32 = 1 << 31;

/// The most keys of a readable mix. The range is narrow, so that a program that asks for `1 << 31` or
/// `u32::MAX` keys still gets them.
const MAX_READABLE_KEYS: u32 = 10_000;

/// The mix of operations in a load. All shares are in thousandths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mix {
    /// The number of keys. They are named `k0`, `k1` and so on. Of a mix that may be
    /// [readable](Mix::readable), use [`Mix::key_count`].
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
    #[serde(default, skip_serializing_if = "is_zero")]
    pub locks: u32,
    /// True if every write names a version.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub versions: bool,
}

impl Mix {
    /// Returns this mix with keys and values that are easy to read. The keys are `x`, `y`, `z`, `u`, `v`,
    /// `w`, `k7` and so on. A value is a letter for the client and the number of its request: `b12`. A mix
    /// with more than 10,000 keys stays as it is.
    #[must_use]
    pub fn readable(self) -> Mix {
        if (1..=MAX_READABLE_KEYS).contains(&self.keys) {
            Mix { keys: READABLE + self.keys, ..self }
        } else {
            self
        }
    }

    /// Returns the number of keys.
    pub fn key_count(&self) -> u32 {
        if self.is_readable() { self.keys - READABLE } else { self.keys }
    }

    fn is_readable(&self) -> bool {
        (READABLE + 1..=READABLE + MAX_READABLE_KEYS).contains(&self.keys)
    }

    /// Returns the key with this number, counted from zero.
    fn key(&self, number: u32) -> Text {
        match ["x", "y", "z", "u", "v", "w"].get(number as usize) {
            _ if !self.is_readable() => format!("k{number}").into(),
            Some(&name) => name.into(),
            None => format!("k{}", number + 1).into(),
        }
    }

    /// Returns the value that the command `number` of a session writes. `position` chooses its client's
    /// letter.
    pub(crate) fn value(&self, session: Session, position: usize, number: u64) -> String {
        if !self.is_readable() {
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
    pub fn for_service(self, service: Service) -> Mix {
        match service {
            Service::Sessions => Mix { locks: 0, versions: false, ..self },
            Service::Versions => Mix { cas: 0, deletes: 0, versions: true, ..self },
        }
    }
}

/// Returns true for a share of zero, which is left out when a mix is serialised.
fn is_zero(share: &u32) -> bool {
    *share == 0
}

impl Load {
    /// Returns true if the next work of the load is to take a lock or to give it back.
    pub(in crate::protocols::kv) fn toggles_lock(&self) -> bool {
        KeyedRng::new(self.key).key(self.begun).key(DRAW_LOCK).happens(Ratio::per_mille(self.mix.locks))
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
        let Mix { hot, writes, cas, deletes, versions, .. } = self.mix;
        let rng = KeyedRng::new(self.key).key(n);
        let is_hot = rng.key(DRAW_HOT).happens(Ratio::per_mille(hot));
        let key_number = if is_hot { 0 } else { rng.key(DRAW_KEY).below(self.mix.key_count()) };
        let key = self.mix.key(key_number);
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
            _ if self.mix.is_readable() => Op::Append { key, value: value().into() },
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_huge_number_of_keys_does_not_make_a_mix_readable() {
        for keys in [1 << 31, 3_000_000_000, u32::MAX] {
            let mix = Mix { keys, ..Mix::default() };
            assert_eq!((mix.key_count(), mix.key(0)), (keys, "k0".into()));
        }
        let mix = Mix { keys: 10_000, ..Mix::default() }.readable();
        assert_eq!((mix.key_count(), mix.key(0)), (10_000, "x".into()));
    }
}

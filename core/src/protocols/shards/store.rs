//! The state machine of a group: its shards, and what each order does to them.

use super::configuration::{Configuration, Group, SHARDS, Shard, shard_of};
use super::message::{Order, Outcome};
use super::{Rule, Rules};
use crate::base::summed::Summed;
use crate::protocols::kv::store::{Op, Reply};
use crate::protocols::kv::text::Text;
use alloc::vec::Vec;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The keys of one shard, each with its value and version. Cloning, comparing and fingerprinting take
/// constant time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Keys(Summed<Text, (Text, u64)>);

impl Keys {
    /// Returns the number of keys.
    pub fn count(&self) -> u64 {
        self.0.len()
    }

    /// Returns the encoded size in bytes: each key and value with four bytes for its length, and eight for
    /// each version.
    pub fn size(&self) -> u64 {
        self.0.iter().map(|(key, (value, _))| 16 + key.len() + value.len()).sum()
    }

    /// Executes a get, or a put that names a version. A missing key has version 0. Every other kind of write
    /// is refused.
    fn execute(&mut self, op: &Op) -> Reply {
        match (op, self.0.get(op.key()).cloned()) {
            (Op::Get { .. }, Some((value, version))) => Reply::Versioned(value, version),
            (Op::PutAt { key, value, version }, held)
                if *version == held.as_ref().map_or(0, |held| held.1) =>
            {
                self.0.insert(key.clone(), (value.clone(), version.saturating_add(1)));
                Reply::Done
            }
            (_, Some(_)) => Reply::NotEqual,
            (_, None) => Reply::Value(None),
        }
    }

    /// Returns these keys as if each had been put for the first time.
    fn at_first_version(&self) -> Keys {
        self.0.iter().map(|(key, (value, _))| (key.clone(), (value.clone(), 1))).collect()
    }
}

impl FromIterator<(Text, (Text, u64))> for Keys {
    fn from_iter<I: IntoIterator<Item = (Text, (Text, u64))>>(entries: I) -> Keys {
        let mut keys = Keys::default();
        entries.into_iter().for_each(|(key, held)| keys.0.insert(key, held));
        keys
    }
}

/// Writes a list of the keys with what they hold, or only their hash for a fingerprint.
impl Serialize for Keys {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_seq(self.0.iter())
        } else {
            self.0.sum().serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Keys {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Keys, D::Error> {
        Ok(Vec::<(Text, (Text, u64))>::deserialize(deserializer)?.into_iter().collect())
    }
}

/// What a group does with a shard.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    /// The group does not have the shard.
    #[default]
    Absent,
    /// The group executes gets and puts on it.
    Served,
    /// The group keeps the keys unchanged, until their new group has them.
    Frozen,
}

/// One shard in one group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slot {
    /// What the group does with the shard.
    pub state: State,
    /// The number of the latest configuration for which the group has frozen or installed the shard. It
    /// outlasts the keys.
    pub number: u64,
    /// The keys.
    pub keys: Keys,
}

/// All shards as one group has them, in the order of their numbers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shards(pub [Slot; SHARDS as usize]);

impl Shards {
    /// Returns the shards of a group before its first command: those of the first configuration, without
    /// keys.
    pub fn first(group: Group) -> Shards {
        let state = |owner| if owner == group { State::Served } else { State::Absent };
        Shards(Configuration::FIRST.owners.map(|owner| Slot { state: state(owner), ..Slot::default() }))
    }

    /// Returns the shards that are in this state, in order.
    pub fn all(&self, state: State) -> impl Iterator<Item = Shard> {
        (0..SHARDS).filter(move |&shard| self.0[usize::from(shard)].state == state)
    }

    /// Executes a committed order, and returns the answer for its sender.
    pub(super) fn execute(&mut self, order: &Order, rules: Rules) -> Outcome {
        let shard = match order {
            Order::Do(op) => shard_of(op.key()),
            Order::Freeze { shard, .. } | Order::Install { shard, .. } | Order::Delete { shard, .. } => {
                *shard
            }
        };
        self.0.get_mut(usize::from(shard)).map_or(Outcome::WrongGroup, |slot| slot.execute(order, rules))
    }
}

impl Slot {
    /// Executes an order that is about this shard.
    fn execute(&mut self, order: &Order, rules: Rules) -> Outcome {
        let is_fenced = rules.obeys(Rule::OldNumbersRefused);
        match *order {
            Order::Do(ref op) => match self.state {
                State::Absent => Outcome::WrongGroup,
                // Gets are refused too, because the new group may have executed puts already.
                State::Frozen if rules.obeys(Rule::FrozenShardRefuses) => Outcome::WrongGroup,
                State::Frozen | State::Served => Outcome::Reply(self.keys.execute(op)),
            },
            Order::Freeze { number, .. } | Order::Install { number, .. } | Order::Delete { number, .. }
                if is_fenced && number < self.number =>
            {
                Outcome::Outdated
            }
            // After the delete, a repeated freeze returns no keys. That is harmless: the new group installs
            // only once.
            Order::Freeze { number, .. } => {
                if self.state == State::Served {
                    self.state = State::Frozen;
                }
                self.number = number;
                Outcome::Frozen(self.keys.clone())
            }
            Order::Install { number, .. } if is_fenced && number == self.number => Outcome::DoneBefore,
            Order::Install { number, ref keys, .. } => {
                let keys = if rules.obeys(Rule::VersionsMoveWithShard) {
                    keys.clone()
                } else {
                    keys.at_first_version()
                };
                *self = Slot { state: State::Served, number, keys };
                Outcome::Done
            }
            Order::Delete { .. } if self.state == State::Absent => Outcome::DoneBefore,
            Order::Delete { number, .. } => {
                *self = Slot { number, ..Slot::default() };
                Outcome::Done
            }
        }
    }
}

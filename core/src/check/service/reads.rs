//! Pending reads, and the values that each may return.

use crate::base::tree::Tree;
use crate::node::NodeId;
use crate::protocols::kv::session::Caller;
use crate::protocols::kv::store::{Op, Store};
use crate::protocols::kv::text::Text;
use alloc::vec;
use alloc::vec::Vec;

/// The latest read of each client, and the pending read of each stream of a concurrent load.
#[derive(Clone, Debug)]
pub(super) struct Reads(Tree<Place, Read>);

/// A group and a reader. The few clients are all in group 0. A stream's group is the hash of its key, so that
/// a write finds the reads of its key among thousands.
type Place = (u64, Caller);

fn place(reader: Caller, key: &Text) -> Place {
    (if reader.1 == 0 { 0 } else { key.hash() }, reader)
}

/// The length, the hash and the version of a value; none if there is no value.
type Digest = Option<(u64, u64, u64)>;

#[derive(Clone, Debug)]
struct Read {
    key: Text,
    /// The key's value when the read was called, and after every change since.
    held: Vec<Digest>,
}

impl Read {
    fn allow(&mut self, key: &Text, value: Digest) {
        if self.key == *key && self.held.last() != Some(&value) {
            self.held.push(value);
        }
    }
}

impl Reads {
    pub(super) fn new() -> Reads {
        Reads(Tree::new())
    }

    /// Records that `reader` begins to read a key, in place of its earlier read. The key's value in `store`
    /// is the first value that the read may return.
    pub(super) fn called(&mut self, reader: Caller, key: &Text, store: &Store) {
        self.0.insert(place(reader, key), Read { key: key.clone(), held: vec![current_digest(store, key)] });
    }

    /// Adds the key's new value to the values that pending reads of that key may return. `store` is the state
    /// after the operation `op`.
    pub(super) fn applied(&mut self, op: &Op, store: &Store) {
        if op.is_read() {
            return;
        }
        let has_streams = self.0.last().is_some_and(|((group, _), _)| *group > 0);
        if !has_streams {
            if self.0.iter().any(|(_, read)| read.key == *op.key()) {
                let value = current_digest(store, op.key());
                self.0.each_mut(|_, read| read.allow(op.key(), value));
            }
            return;
        }
        for group in [0, op.key().hash()] {
            let reads = self.0.range((group, (NodeId(0), 0))..=(group, (NodeId(u16::MAX), u16::MAX)));
            for place in reads.map(|(place, _)| *place).collect::<Vec<_>>() {
                if let Some(read) = self.0.get_mut(&place) {
                    read.allow(op.key(), current_digest(store, op.key()));
                }
            }
        }
    }

    /// Records that a read has returned. A client's is replaced by its next one.
    pub(super) fn returned(&mut self, reader: Caller, key: &Text) {
        if reader.1 > 0 {
            self.0.remove(&place(reader, key));
        }
    }

    /// Removes a client's own read, which has returned. Otherwise it grows with each write of its key.
    pub(super) fn forget_finished(&mut self, clerk: NodeId) {
        self.0.remove(&(0, (clerk, 0)));
    }

    /// Returns true if the key had `value` at some moment since the client's last read began, or if no read
    /// of this client is known. `value` is a text with its version, or none for a missing key.
    pub(super) fn is_fresh(&self, reader: Caller, key: &Text, value: Option<(&Text, u64)>) -> bool {
        self.0.get(&place(reader, key)).is_none_or(|read| read.held.contains(&digest(value)))
    }

    /// Returns each client with the key that it reads and the values that it may get.
    pub(super) fn all(&self) -> impl Iterator<Item = (&Place, &Text, &Vec<Digest>)> {
        self.0.iter().map(|(client, read)| (client, &read.key, &read.held))
    }

    #[cfg(test)]
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Removes a client that has crashed, together with its reads.
    pub(super) fn forget(&mut self, clerk: NodeId) {
        for (place, _) in self.0.clone().iter().filter(|((_, reader), _)| reader.0 == clerk) {
            self.0.remove(place);
        }
    }
}

/// Returns the length, the hash and the version of a key's current value; none if the key is missing.
fn current_digest(store: &Store, key: &Text) -> Digest {
    digest(store.stored(key).map(|stored| (&stored.value, stored.version)))
}

/// Reduces a value with its version to its length, hash and version, by which reads are compared.
fn digest(value: Option<(&Text, u64)>) -> Digest {
    value.map(|(value, version)| (value.len(), value.hash(), version))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_read_that_ended_in_a_crash_is_not_followed_any_more() {
        let clerk = NodeId(3);
        let mut reads = Reads::new();
        reads.called((clerk, 0), &"x".into(), &Store::default());
        let one = (&Text::from("1"), 0);
        assert!(
            reads.is_fresh((clerk, 0), &"x".into(), None)
                && !reads.is_fresh((clerk, 0), &"x".into(), Some(one))
        );
        reads.forget(clerk);
        assert!(reads.is_empty() && reads.is_fresh((clerk, 0), &"x".into(), Some(one)));
    }
}

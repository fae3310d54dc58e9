//! Pending reads, and the values that each may return.

use crate::base::tree::Tree;
use crate::node::NodeId;
use crate::protocols::kv::store::{Op, Store};
use crate::protocols::kv::text::Text;
use alloc::vec;
use alloc::vec::Vec;

/// The pending read of each client.
#[derive(Clone, Debug)]
pub(super) struct Reads(Tree<NodeId, Read>);

/// The length, the hash and the version of a value; none if there is no value.
type Digest = Option<(u64, u64, u64)>;

#[derive(Clone, Debug)]
struct Read {
    key: Text,
    /// The key's value when the read was called, and after every change since.
    held: Vec<Digest>,
}

impl Reads {
    pub(super) fn new() -> Reads {
        Reads(Tree::new())
    }

    /// Records that the client `clerk` begins to read a key, in place of its earlier read. The key's value in `store` is the first value
    /// that the read may return.
    pub(super) fn called(&mut self, clerk: NodeId, key: &Text, store: &Store) {
        self.0.insert(clerk, Read { key: key.clone(), held: vec![current_digest(store, key)] });
    }

    /// Adds the key's new value to the values that pending reads of that key may return. `store` is the state after the operation `op`.
    pub(super) fn applied(&mut self, op: &Op, store: &Store) {
        if op.is_read() || self.0.iter().all(|(_, read)| read.key != *op.key()) {
            return;
        }
        let value = current_digest(store, op.key());
        self.0.each_mut(|_, read| {
            if read.key == *op.key() && read.held.last() != Some(&value) {
                read.held.push(value);
            }
        });
    }

    /// Returns true if the key had `value` at some moment since the client's last read began, or if no read of this client is known.
    /// `value` is a text with its version, or none for a missing key.
    pub(super) fn is_fresh(&self, clerk: NodeId, value: Option<(&Text, u64)>) -> bool {
        self.0.get(&clerk).is_none_or(|read| read.held.contains(&digest(value)))
    }

    /// Returns each client with the key that it reads and the values that it may get.
    pub(super) fn all(&self) -> impl Iterator<Item = (&NodeId, &Text, &Vec<Digest>)> {
        self.0.iter().map(|(client, read)| (client, &read.key, &read.held))
    }

    #[cfg(test)]
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Removes a client that has crashed, together with its read.
    pub(super) fn forget(&mut self, clerk: NodeId) {
        self.0.remove(&clerk);
    }
}

/// Returns the length, the hash and the version of a key's current value; none if the key is missing.
fn current_digest(store: &Store, key: &Text) -> Digest {
    digest(store.held(key).map(|held| (&held.value, held.version)))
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
        reads.called(clerk, &"x".into(), &Store::default());
        let one = (&Text::from("1"), 0);
        assert!(reads.is_fresh(clerk, None) && !reads.is_fresh(clerk, Some(one)));
        reads.forget(clerk);
        assert!(reads.is_empty() && reads.is_fresh(clerk, Some(one)));
    }
}

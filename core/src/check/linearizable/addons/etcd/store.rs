//! The state of etcd, and what each request does to it.

use super::facts::Facts;
use super::messages::{Condition, Kind, Outcome, Pair, Put, Range, Request, Response, Txn, list};
use crate::base::fingerprint::fingerprint;
use crate::check::linearizable::addons::collection::first_of;
use crate::check::linearizable::model::Object;
use crate::check::linearizable::{Call, Operation, Reply, Value};
use crate::protocols::kv::text::Text;
use alloc::format;
use alloc::rc::Rc;
use alloc::vec::Vec;
use rpds::{RedBlackTreeMap, RedBlackTreeSet};

#[derive(Clone)]
pub(crate) struct Store {
    pub(super) revision: i64,
    compacted: i64,
    /// Each key with its lease, or 0.
    keys: RedBlackTreeMap<Text, (Pair, i64)>,
    leases: RedBlackTreeSet<i64>,
    /// The sum of the hashes of all keys.
    hash: u64,
    facts: Rc<Facts>,
}

impl Default for Store {
    /// Creates an empty store that knows no facts.
    fn default() -> Store {
        let (keys, leases, facts) = Default::default();
        // etcd begins at revision 1, and lets revision 0 be compacted.
        Store { revision: 1, compacted: -1, keys, leases, hash: 0, facts }
    }
}

impl Store {
    /// Creates an empty store. It will refuse any new revision that contradicts an answer given in
    /// `operations` up to the time `until`.
    pub(crate) fn new<'a>(operations: impl Iterator<Item = &'a Operation>, until: u64) -> Store {
        Store { facts: Rc::new(Facts::of(operations, until)), ..Store::default() }
    }

    /// Returns a key's current value, with its version and the revision that wrote it.
    pub(super) fn pair(&self, key: &Text) -> Option<&Pair> {
        self.keys.get(key).map(|(pair, _)| pair)
    }

    /// Returns true if reading `range` from the current contents gives `result`. Ignores the revision that
    /// `range` asks for.
    pub(super) fn shows(&self, range: &Range, result: &Outcome) -> bool {
        // As in etcd, an empty `end` asks for one key, and a zero byte for all keys from `start` on.
        let is_in_range = |pair: &&Pair| match range.end.as_str() {
            "" => pair.key == range.start,
            "\0" => true,
            _ => pair.key < range.end,
        };
        let in_range: Vec<&Pair> = self
            .keys
            .range(range.start.clone()..)
            .map(|(_, (pair, _))| pair)
            .take_while(is_in_range)
            .collect();
        // True if a pair in the answer matches the stored one. Older files have no versions and say 0.
        let is_same = |(seen, held): (&Pair, &Pair)| {
            (&seen.key, seen.mod_revision) == (&held.key, held.mod_revision)
                && (range.keys_only || seen.value == held.value)
                && (seen.version == 0 || seen.version == held.version)
        };
        let (count, seen) = (in_range.len() as u64, list(&result.pairs));
        result.count == count
            && seen.len() as u64 == if range.limit == 0 { count } else { count.min(range.limit) }
            && seen.iter().zip(in_range).all(is_same)
    }

    /// Returns a word that etcd's error message must contain if etcd refuses this request now; none if it
    /// accepts the request.
    fn expected_error(&self, request: &Request) -> Option<&'static str> {
        // The revision that the request names, and the oldest that it may name. The last compacted revision
        // can still be read, but cannot be compacted again.
        let (revision, oldest) = match (&request.range, &request.compact) {
            (Some(range), _) if range.revision > 0 => (range.revision, self.compacted),
            (_, Some(compact)) => (compact.revision, self.compacted + 1),
            _ => return None,
        };
        if revision < oldest { Some("compacted") } else { (revision > self.revision).then_some("future") }
    }

    /// Returns false if a read of `range` cannot give `result`. Checks only reads of the current revision and
    /// of revision 1, the empty store. A read that asks for revision 2 or later gives true, because `Facts`
    /// checked it when that revision was made.
    fn read_is_possible(&self, range: &Range, result: &Outcome) -> bool {
        match range.revision {
            ..=0 => self.shows(range, result),
            1 => Store::default().shows(range, result),
            // The facts had this result when that revision was made.
            _ => true,
        }
    }

    /// Returns true if a transaction's condition is met. Compares the key's version if the condition expects
    /// one, otherwise the revision that last wrote the key. Both are 0 for a missing key.
    fn condition_holds(&self, condition: &Condition) -> bool {
        let (revision, version) =
            self.pair(&condition.key).map_or((0, 0), |pair| (pair.mod_revision, pair.version));
        if condition.expected_version > 0 {
            version == condition.expected_version
        } else {
            revision == condition.expected_revision
        }
    }

    /// Executes a transaction, without advancing the revision. Returns the keys that it changed, or none if
    /// `response` differs from the outcome; the store may then be half changed. `response` is none if the
    /// client got no answer, and then any outcome fits.
    fn transact(&mut self, txn: &Txn, response: Option<&Response>) -> Option<Vec<Text>> {
        let failure = !list(&txn.conditions).iter().all(|condition| self.condition_holds(condition));
        let actions = txn.branch(failure);
        let results = match response {
            Some(response) => {
                let done = response.txn.as_ref().filter(|done| done.failure == failure)?;
                Some(list(&done.results)).filter(|results| results.len() == actions.len())?
            }
            None => &[],
        };
        let mut changed = Vec::new();
        for (index, action) in actions.iter().enumerate() {
            // None if the response has a result for this action and `is_right` rejects it.
            let fits =
                |is_right: &dyn Fn(&Outcome) -> bool| results.get(index).is_none_or(is_right).then_some(());
            match action.r#type {
                Kind::Range => fits(&|result| self.shows(&action.range, result))?,
                Kind::Put => changed.extend(self.put(&action.put)),
                Kind::Delete => {
                    let deleted = self.delete(&action.delete.key);
                    fits(&|result| result.deleted == u64::from(deleted.is_some()))?;
                    changed.extend(deleted);
                }
            }
        }
        Some(changed)
    }

    /// Writes a key at the next revision and returns the key. If the lease does not exist, writes nothing and
    /// returns none.
    fn put(&mut self, Put { key, value, lease }: &Put) -> Option<Text> {
        // Lease 0 means that the key has no lease.
        if *lease != 0 && !self.leases.contains(lease) {
            return None;
        }
        let version = self.pair(key).map_or(1, |pair| pair.version + 1);
        self.delete(key);
        let entry = (
            Pair { key: key.clone(), value: value.clone(), mod_revision: self.revision + 1, version },
            *lease,
        );
        self.hash = self.hash.wrapping_add(fingerprint(&entry));
        self.keys.insert_mut(key.clone(), entry);
        Some(key.clone())
    }

    /// Deletes a key. Returns the key if it was there.
    fn delete(&mut self, key: &Text) -> Option<Text> {
        self.hash = self.hash.wrapping_sub(fingerprint(self.keys.get(key)?));
        self.keys.remove_mut(key);
        Some(key.clone())
    }

    /// Describes the state for people: the revision, then each key with its value.
    fn contents(&self) -> impl Iterator<Item = Value> {
        let pairs = self.keys.values().map(|(pair, _)| format!("{pair}"));
        core::iter::once(format!("revision {}", self.revision)).chain(pairs).map(|text| Some(text.into()))
    }
}

/// Returns the revision in an operation's answer. Returns none if there is no answer from etcd, if the answer
/// is an error, or if the request is a compaction or a defragmentation, whose revisions say nothing about the
/// order.
pub(super) fn revision_of(operation: &Operation) -> Option<i64> {
    let (Call::Etcd(request), Some(Reply::Etcd(response))) = (&operation.call, operation.reply()) else {
        return None;
    };
    (request.compact.is_none() && request.defragment.is_none() && response.client_error.is_empty())
        .then_some(response.revision)
}

impl Object for Store {
    /// Returns the state after `operation`; none if its answer is impossible in this state.
    fn step(&self, operation: &Operation) -> Option<Store> {
        let (request, response) = match (&operation.call, operation.reply()) {
            (Call::Etcd(request), Some(Reply::Etcd(response))) => (&**request, Some(&**response)),
            (Call::Etcd(request), None) => (&**request, None),
            _ => return None,
        };
        let answered_revision = revision_of(operation);
        // One request raises the revision by at most one.
        if answered_revision
            .is_some_and(|revision| revision != self.revision && revision != self.revision + 1)
        {
            return None;
        }
        let (mut next, mut changed) = (self.clone(), Vec::new());
        if let Some(word) = self.expected_error(request) {
            return response
                .is_none_or(|response| response.client_error.as_str().contains(word))
                .then_some(next);
        }
        match (request, response) {
            // etcd refused a request that this state accepts.
            (_, Some(response)) if !response.client_error.is_empty() => return None,
            (Request { range: Some(range), .. }, Some(response))
                if !self.read_is_possible(range, response.range.as_ref()?) =>
            {
                return None;
            }
            (Request { txn: Some(txn), .. }, _) => changed = next.transact(txn, response)?,
            (Request { compact: Some(compact), .. }, _) => next.compacted = compact.revision,
            (Request { lease_grant: Some(lease), .. }, _) if lease.id != 0 => {
                next.leases.insert_mut(lease.id)
            }
            (Request { lease_revoke: Some(lease), .. }, _) if self.leases.contains(&lease.id) => {
                // Revoking a lease deletes its keys.
                next.leases.remove_mut(&lease.id);
                changed.extend(
                    self.keys
                        .iter()
                        .filter(|(_, (_, key_lease))| *key_lease == lease.id)
                        .filter_map(|(key, _)| next.delete(key)),
                );
            }
            _ => {}
        }
        next.revision += i64::from(!changed.is_empty());
        let fits = answered_revision.is_none_or(|revision| revision == next.revision);
        (fits && (changed.is_empty() || self.facts.allow(self, &next, &changed, response.is_some())))
            .then_some(next)
    }

    /// Returns true if the operation's answer names an older revision than the store's, so that it can never
    /// fit again.
    fn is_past(&self, operation: &Operation) -> bool {
        revision_of(operation).is_some_and(|revision| revision < self.revision)
    }

    /// Estimates the bytes that only this state holds. States share their trees, except for the paths to the
    /// keys that changed.
    fn bytes(&self) -> usize {
        const FIXED: usize = 256;
        const PER_TREE_LEVEL: usize = 128;
        FIXED + PER_TREE_LEVEL * (self.keys.size() + 1).ilog2() as usize
    }

    fn hash(&self) -> u64 {
        fingerprint(&(self.hash, self.revision, self.compacted))
    }

    /// Returns the revision and all keys with their values, as texts for display.
    fn held(&self) -> Vec<Value> {
        self.contents().collect()
    }

    /// Returns the revision and the first few keys with their values, as texts for display.
    fn preview(&self) -> Vec<Value> {
        first_of(self.contents())
    }
}

impl PartialEq for Store {
    fn eq(&self, other: &Store) -> bool {
        (self.hash, self.revision, self.compacted, &self.leases, &self.keys)
            == (other.hash, other.revision, other.compacted, &other.leases, &other.keys)
    }
}

impl Eq for Store {}

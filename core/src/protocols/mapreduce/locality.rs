//! Where the replicas of a split are, and how near they are to a worker (§3.4).
//!
//! The places follow from the split's number, so every node knows them, also a coordinator that has just
//! taken over. A lost replica is not replaced. The store has every split too, and is read if no replica can
//! be.

use super::job::{File, FileName, JobId};
use crate::base::bytes::Bytes;
use crate::base::fingerprint::fingerprint;
use crate::node::NodeId;
use alloc::rc::Rc;
use alloc::vec::Vec;
use serde::Serialize;

/// The workers, each with the number of its rack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Racks(Rc<Vec<(NodeId, u16)>>);

/// How far a map's input has to travel, nearest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Locality {
    /// The input is on the worker's own disk.
    Local,
    /// The input is on another worker in the same rack.
    Rack,
    /// The input is in another rack, or in the store.
    Remote,
}

/// The splits of one job that a worker has on its disk.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
pub struct Replicas {
    pub(super) job: JobId,
    /// The number and the contents of each split, sorted by number.
    pub(super) splits: Vec<(u32, Bytes)>,
}

impl Racks {
    /// Creates the racks from each worker and the number of its rack.
    pub fn new(workers: Vec<(NodeId, u16)>) -> Racks {
        Racks(Rc::new(workers))
    }

    /// Returns how near the node `holder` is to the worker `reader`.
    pub fn locality(&self, reader: NodeId, holder: NodeId) -> Locality {
        if reader == holder {
            Locality::Local
        } else if self.rack_of(reader) == self.rack_of(holder) {
            Locality::Rack
        } else {
            Locality::Remote
        }
    }

    /// Returns the three workers that get a replica of a split: any one, and two in one other rack, as far as
    /// there are such workers. Other files have no replicas.
    pub fn holders(&self, file: File) -> Vec<NodeId> {
        let File::Split(split) = file else { return Vec::new() };

        let mut holders = Vec::new();
        let mut previous_rack = None;
        // Only the third replica should be in the same rack as the replica before it.
        for (copy, should_share_rack) in (0u32..).zip([false, false, true]) {
            // The search goes round the workers, and begins at one that the hash chooses.
            let start = fingerprint(&(split, copy)) % self.0.len().max(1) as u64;
            let (before, after) = self.0.split_at(start as usize);
            let candidates = after.iter().chain(before).filter(|(worker, _)| !holders.contains(worker));

            // This finds the first candidate in a suitable rack, or else the first of all.
            let is_unsuitable = |rack: u16| (Some(rack) == previous_rack) != should_share_rack;
            let chosen = candidates.min_by_key(|&&(_, rack)| is_unsuitable(rack));

            if let Some(&(worker, rack)) = chosen {
                holders.push(worker);
                previous_rack = Some(rack);
            }
        }
        holders
    }

    /// Returns the rack of a node; none if the node is not a worker.
    fn rack_of(&self, node: NodeId) -> Option<u16> {
        self.0.iter().find(|&&(worker, _)| worker == node).map(|&(_, rack)| rack)
    }

    pub(super) fn workers(&self) -> impl Iterator<Item = NodeId> {
        self.0.iter().map(|&(worker, _)| worker)
    }
}

impl Replicas {
    /// Returns the contents of a file, if it is one of these splits.
    pub fn get(&self, name: FileName) -> Option<&Bytes> {
        let File::Split(split) = name.file else { return None };
        let index = self.splits.binary_search_by_key(&split, |&(split, _)| split).ok()?;
        (name.job == self.job).then(|| &self.splits[index].1)
    }
}

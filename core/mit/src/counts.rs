//! Counts the messages and bytes on the network, as MIT's `labrpc` does.

use super::report::Figures;
use super::wire;
use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use splitbrain::cluster::AnyNode;
use splitbrain::cluster::nodes::Message;
use splitbrain::node::{Message as _, NodeId};
use splitbrain::protocols::raft::log::Index;
use splitbrain::sim::{Cause, Step, WorldEvent};

/// The counts so far.
#[derive(Clone, Debug)]
pub(super) struct Counts {
    /// Requests that were sent, including those that are lost.
    rpcs: u64,
    /// The size of these requests and of the replies that arrived, in bytes.
    bytes: u64,
    /// The number of requests that arrived at each node.
    incoming: Vec<u64>,
    /// How often each log entry was sent to each follower. `None` if the test does not need this.
    copies: Option<BTreeMap<(NodeId, Index), u32>>,
}

impl Counts {
    /// Creates counters at zero for a cluster of `nodes` nodes.
    pub(super) fn new(nodes: u16) -> Counts {
        Counts { rpcs: 0, bytes: 0, incoming: vec![0; usize::from(nodes)], copies: None }
    }

    /// Counts the messages of one step of the simulation: the one whose arrival caused the step, and the
    /// requests that departed in it.
    pub(super) fn observe(&mut self, step: &Step<AnyNode>) {
        if let Cause::Arrival { to, body, .. } = &step.cause {
            if body.kind().is_reply {
                self.bytes += wire::size(body);
            } else {
                self.incoming[to.index()] += 1;
            }
        }
        for event in &step.events {
            if let WorldEvent::Departed { to, body, .. } = event
                && !body.kind().is_reply
            {
                self.count_request(*to, body);
            }
        }
    }

    /// Counts a request, its bytes, and the log entries that it carries.
    fn count_request(&mut self, to: NodeId, body: &Message) {
        self.rpcs += 1;
        self.bytes += wire::size(body);
        // An AppendEntries request carries the entries after `prev`, up to and including `last`.
        if let Some(copies) = &mut self.copies
            && let Some((prev, last)) = wire::carried(body)
        {
            (prev + 1..=last).for_each(|index| *copies.entry((to, index)).or_default() += 1);
        }
    }

    /// Begins to count how often each log entry is sent to each follower.
    pub(super) fn count_copies(&mut self) {
        self.copies = Some(BTreeMap::new());
    }

    /// Finds the log entry that was sent most often to one follower. Returns how often, to which follower,
    /// and the entry's index.
    pub(super) fn most_copies(&self) -> Option<(u32, NodeId, Index)> {
        let copies = self.copies.iter().flatten();
        copies.map(|(&(to, index), &times)| (times, to, index)).max()
    }

    /// Returns the number of requests that arrived at any node.
    pub(super) fn incoming(&self) -> u64 {
        self.incoming.iter().sum()
    }

    /// Returns the size of everything that was counted, in bytes.
    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Returns the figures about the network that the tester prints.
    pub(super) fn figures(&self) -> Figures {
        Figures { rpcs: self.rpcs, bytes: Some(self.bytes), ..Figures::default() }
    }
}

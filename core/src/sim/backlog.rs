//! The messages that wait for bandwidth, so that a retry does not queue up behind its own earlier copy.
//!
//! A real sender sees that its socket is still busy with that copy, but a node here cannot. If each retry were
//! charged, a queue that is longer than the sender's timeout would grow without end.

use crate::base::fingerprint::fingerprint;
use crate::base::time::{Span, Time};
use crate::node::NodeId;
use alloc::collections::BTreeSet;
use serde::Serialize;

/// A shorter wait is not recorded, so a network that keeps up costs no hashing and no memory here.
const MIN_WAIT: Span = Span::millis(50);

/// A sender, a receiver and the fingerprint of a message.
type Key = ((NodeId, NodeId), u64);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Backlog {
    waiting: BTreeSet<Key>,
    /// The same messages, by the time at which their last byte leaves.
    by_departure: BTreeSet<(Time, Key)>,
}

impl Backlog {
    /// Records a message whose last byte leaves at `sent_by`.
    pub(super) fn add(&mut self, now: Time, sent_by: Time, link: (NodeId, NodeId), body: &impl Serialize) {
        if sent_by.since(now) >= MIN_WAIT {
            let key = (link, fingerprint(body));
            self.waiting.insert(key);
            self.by_departure.insert((sent_by, key));
        }
    }

    /// Returns true if an equal message on this link has not left yet. Forgets the messages that have.
    pub(super) fn contains(&mut self, now: Time, link: (NodeId, NodeId), body: &impl Serialize) -> bool {
        while let Some(&(sent_by, key)) = self.by_departure.first()
            && sent_by <= now
        {
            self.by_departure.pop_first();
            self.waiting.remove(&key);
        }
        !self.waiting.is_empty() && self.waiting.contains(&(link, fingerprint(body)))
    }

    /// Forgets the messages of a sender that has crashed.
    pub(super) fn clear(&mut self, sender: NodeId) {
        self.waiting.retain(|((from, _), _)| *from != sender);
        self.by_departure.retain(|(_, key)| self.waiting.contains(key));
    }
}

//! The members of a cluster: who votes, and how many of them decide (§6).
//!
//! The members are part of the log: an entry replaces them, and a server uses the latest such entry that it
//! holds, committed or not.

use crate::node::NodeId;
use alloc::rc::Rc;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize, Serializer};

/// The servers that vote, for the election of a leader and for the commitment of entries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Members {
    /// The voters, in the order of their ids.
    pub voters: Rc<[NodeId]>,
    /// With joint consensus, while a change is under way: those that vote after it. Until then a decision
    /// needs a majority of both.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Rc<[NodeId]>>,
}

impl Members {
    /// Creates a membership with these voters and no change under way.
    pub fn new(voters: impl IntoIterator<Item = NodeId>) -> Members {
        Members { voters: merged(Vec::new(), voters).into(), next: None }
    }

    /// Returns the joint membership (§6) for a change from the current voters to the voters `next`.
    #[must_use]
    pub fn joint(&self, next: impl IntoIterator<Item = NodeId>) -> Members {
        Members { voters: self.voters.clone(), next: Some(merged(Vec::new(), next).into()) }
    }

    /// Returns the encoded size of the membership in bytes.
    pub fn size(&self) -> u64 {
        let ids = self.voters.len() + self.next.as_ref().map_or(0, |next| next.len());
        // Four bytes of overhead, and two for each id.
        4 + 2 * ids as u64
    }

    /// Returns true if `agreeing`, without duplicates, is a majority. A joint change needs a majority of both
    /// the old and the new voters.
    pub fn is_majority(&self, agreeing: &mut dyn Iterator<Item = NodeId>) -> bool {
        let next = self.next.as_deref().unwrap_or(&self.voters);
        let (mut old, mut new) = (0, 0);
        for server in agreeing {
            old += usize::from(is_voter(&self.voters, server));
            new += usize::from(is_voter(next, server));
        }
        2 * old > self.voters.len() && 2 * new > next.len()
    }

    /// Returns true if the server votes, now or after the change.
    pub fn contains(&self, server: NodeId) -> bool {
        is_voter(&self.voters, server) || self.next.as_ref().is_some_and(|next| is_voter(next, server))
    }

    /// Returns every server that votes now or after the change, once.
    pub fn all(&self) -> Vec<NodeId> {
        merged(self.voters.to_vec(), self.next.iter().flat_map(|next| next.iter().copied()))
    }
}

/// Returns the servers of `list` and `more`, sorted and without duplicates.
pub(super) fn merged(mut list: Vec<NodeId>, more: impl IntoIterator<Item = NodeId>) -> Vec<NodeId> {
    list.extend(more);
    list.sort_unstable();
    list.dedup();
    list
}

/// Serialises the members, or a unit if they never changed. A unit adds nothing to a fingerprint, so old
/// saved runs keep theirs.
pub(super) fn if_changed<S: Serializer>(
    members: &Option<Rc<Members>>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    match members {
        Some(members) => members.serialize(serializer),
        None => serializer.serialize_unit(),
    }
}

fn is_voter(voters: &[NodeId], server: NodeId) -> bool {
    voters.binary_search(&server).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    const S: [NodeId; 6] = [NodeId(0), NodeId(1), NodeId(2), NodeId(3), NodeId(4), NodeId(5)];

    #[test]
    fn a_majority_is_more_than_half() {
        for (voters, agreeing, enough) in
            [(1, 1, true), (2, 1, false), (3, 2, true), (4, 2, false), (5, 3, true)]
        {
            let members = Members::new(S[..voters].iter().copied());
            assert_eq!(
                members.is_majority(&mut S[..agreeing].iter().copied()),
                enough,
                "{agreeing} of {voters}"
            );
        }
        assert!(!Members::new([]).is_majority(&mut S.into_iter()), "strangers do not count");
    }

    #[test]
    fn during_a_joint_change_both_majorities_are_needed() {
        let joint = Members::new([S[2], S[0], S[1]]).joint([S[4], S[3], S[2]]);
        let decide = |servers: &[usize]| joint.is_majority(&mut servers.iter().map(|&server| S[server]));
        assert!(!decide(&[0, 1]) && !decide(&[0, 1, 2]) && !decide(&[2, 3, 4]));
        assert!(decide(&[0, 2, 3]) && decide(&[1, 2, 4]) && decide(&[0, 1, 3, 4]));
        assert_eq!(joint.all(), S[..5]);
        assert!(joint.contains(S[4]) && !joint.contains(S[5]));
    }
}

//! Draws random changes of a cluster's members, and detects when a change is complete.

use super::injector::{Acts, Injector};
use crate::base::time::Span;
use crate::cluster::AnyNode;
use crate::cluster::act::Act;
use crate::cluster::nodes::AnyNodeConfig;
use crate::cluster::roster::members_of;
use crate::node::NodeId;
use crate::protocols::raft::Role;
use crate::protocols::raft::members::Members;
use crate::sim::{Step, World};
use alloc::vec;
use alloc::vec::Vec;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MemberChange {
    Add,
    Remove,
    /// Any others take their place, by joint consensus.
    Replace,
}

impl Injector<'_> {
    /// Returns an action that asks a random leader to add, remove or replace members, as `change` says; no
    /// action if that does not fit now.
    pub(super) fn members(&mut self, change: MemberChange) -> Acts {
        let leaders = self.leaders();
        let Some(node) = self.rng.pick(&leaders) else { return Acts::new() };
        let roster = self.plan.config.roster();
        let mut voters = members_of(self.world, roster, node);
        // Single changes stay near the number of servers at the beginning. Otherwise most clusters would end
        // with one or two members.
        let usual = usize::from(self.plan.config.servers);
        match change {
            MemberChange::Add if voters.len() > usual => return Acts::new(),
            MemberChange::Remove if voters.len() < usual => return Acts::new(),
            MemberChange::Add => {
                let others: Vec<NodeId> =
                    roster.servers().filter(|server| !voters.contains(server)).collect();
                voters.extend(self.rng.pick(&others));
            }
            MemberChange::Remove => {
                let one = self.rng.below(voters.len() as u32) as usize;
                voters.remove(one);
            }
            MemberChange::Replace => voters = roster.servers().filter(|_| self.rng.happens(500)).collect(),
        }
        if voters.is_empty() {
            return Acts::new();
        }
        vec![(Span::ZERO, Act::Members { node, voters, single: change != MemberChange::Replace })]
    }
}

/// Returns the way in which the members changed, if a leader committed the end of such a change in this step;
/// otherwise none.
pub(super) fn changed(step: &Step<AnyNode>, world: &World<AnyNode>) -> Option<MemberChange> {
    let (server, before, after) = step.raft_change()?;
    let (old, new) = (before.log.members_at(before.commit_index), after.log.members_at(after.commit_index)?);
    let AnyNodeConfig::Server(config) = world.config(server)? else { return None };
    // A log without an entry about members stands for the members with which the cluster began.
    let initial = Members::new(config.raft.peers.iter().copied());
    let old = old.map_or(&initial, |old| old);
    if !matches!(before.role, Role::Leader { .. }) || old == &**new {
        return None;
    }
    match (&old.next, &new.next) {
        (_, Some(_)) => None,
        (Some(_), None) => Some(MemberChange::Replace),
        (None, None) if new.voters.len() > old.voters.len() => Some(MemberChange::Add),
        (None, None) => Some(MemberChange::Remove),
    }
}

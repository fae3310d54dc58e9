//! A user's requests that can be lost with the node that has accepted them: a change of the members, and a job for
//! replicated coordinators. No node reports such a loss, because the only one that knew of the request is gone.

use crate::cluster::nodes::coordinator::Coordinator;
use crate::cluster::nodes::{AnyNode, Request, View};
use crate::cluster::roster::{Roster, leader, server};
use crate::node::NodeId;
use crate::protocols::mapreduce::view::CoordinatorRole;
use crate::protocols::raft::{self, Members, Term};
use crate::sim::{Action, Cause, World};
use alloc::rc::Rc;

#[derive(Clone, Debug, Default)]
pub(crate) struct LostRequests {
    /// The latest change that a leader has accepted. Once it is lost, the user's next action removes it.
    change: Option<AcceptedChange>,
    /// True if the latest job was lost before the servers had stored it.
    pub(crate) has_lost_job: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct AcceptedChange {
    pub(crate) leader: NodeId,
    term: Term,
    voters: Rc<[NodeId]>,
    /// The new server whose higher term has made that leader step down.
    pub(crate) deposed_by: Option<NodeId>,
}

impl LostRequests {
    /// Returns the latest change if a later leader does not have it.
    pub(crate) fn lost_change(&self, world: &World<AnyNode>, roster: Roster) -> Option<&AcceptedChange> {
        let change = self.change.as_ref()?;
        let successor = &server(world, leader(world)?)?.raft;
        let members = roster.members_in(Some(&successor.log));
        let is_lost = successor.current_term > change.term && *final_voters(&members) != change.voters;
        is_lost.then_some(change)
    }

    pub(in crate::cluster) fn observe_change(&mut self, world: &World<AnyNode>, roster: Roster) {
        let step = world.last_step();
        if let Cause::Action(action) = &step.cause {
            if self.lost_change(world, roster).is_some() {
                self.change = None;
            }
            if let Action::Call(node, Request::Server(raft::Request::Change { .. })) = action
                && let Some(change) = AcceptedChange::waiting_at(world, *node)
            {
                self.change = Some(change);
            }
        } else if let Some(change) = &mut self.change
            && let Some((node, before, after)) = step.raft_change()
            && let Some((sender, _)) = step.raft_arrival()
            && (node, step.term_led_before()) == (change.leader, Some(change.term))
            && after.current_term > change.term
        {
            let is_new = !roster.members_in(Some(&before.log)).contains(sender);
            change.deposed_by = (is_new && change.voters.contains(&sender)).then_some(sender);
        }
    }

    pub(in crate::cluster) fn observe_job(&mut self, world: &World<AnyNode>) {
        let Some(change) = &world.last_step().change else { return };
        let Some(before) = change.before.as_deref().and_then(View::of::<Coordinator>) else { return };
        let after = change.after.as_deref().and_then(View::of::<Coordinator>);
        if after.is_some_and(|after| after.is_claiming) {
            self.has_lost_job = false;
        } else if before.is_claiming {
            // A successor finds the next job of a chain by itself.
            let is_of_chain = before.job.as_ref().is_some_and(|job| job.stage.is_between_steps());
            let has_begun = after.and_then(|after| after.job.as_ref()).is_some_and(|job| job.is_running());
            // A standby that hears of a coordinator in charge refuses the job that it holds, and says so.
            let is_refused = after.is_some() && before.role != CoordinatorRole::InCharge;
            self.has_lost_job = !is_of_chain && !has_begun && !is_refused;
        }
    }
}

impl AcceptedChange {
    /// Returns the change that this node has accepted as leader, and has not begun.
    fn waiting_at(world: &World<AnyNode>, node: NodeId) -> Option<AcceptedChange> {
        let AnyNode::Server(leader) = world.node(node)? else { return None };
        let voters = final_voters(leader.requested_members()?).clone();
        let term = server(world, node)?.raft.current_term;
        Some(AcceptedChange { leader: node, term, voters, deposed_by: None })
    }
}

/// Returns the voters that remain when a joint change has ended.
fn final_voters(members: &Members) -> &Rc<[NodeId]> {
    members.next.as_ref().unwrap_or(&members.voters)
}

//! Tells the checker of stable leaders who leads, who hears the leader, and who stands against it.

use crate::check::stability::PreVoteStability;
use crate::check::{StepTime, Verdicts};
use crate::cluster::AnyNode;
use crate::cluster::nodes::{Message, View};
use crate::protocols::kv;
use crate::protocols::raft::{self, Role};
use crate::sim::{Cause, Step, World};

/// Records who leads and who hears the leader after the last step, and checks a server that has just become a
/// candidate. `verdicts` gets the violations; while faults last it is none, and candidates are not checked.
pub(crate) fn follow(stays: &mut PreVoteStability, world: &World<AnyNode>, verdicts: Option<&mut Verdicts>) {
    let (step, now) = (world.last_step(), world.now());
    let Some(change) = &step.change else { return record_leader_contact(stays, world) };
    let (before, after) = (raft_view(change.before.as_deref()), raft_view(change.after.as_deref()));
    // `stays.left` records that a server no longer hears the recorded leader or, if it is that leader, no
    // longer leads.
    let (Some(before), Some(after)) = (before, after) else {
        // The server has crashed.
        if before.is_some() {
            stays.left(now, change.node);
        }
        return;
    };
    match (&before.role, &after.role) {
        (Role::Leader { .. }, Role::Leader { .. }) if before.current_term == after.current_term => {}
        (_, Role::Leader { .. }) => stays.elected(change.node, after.current_term),
        // The leader has stepped down.
        (Role::Leader { .. }, _) => stays.left(now, change.node),
        // The server has begun an election. `stands` reports a violation if a majority has heard the leader
        // for long enough. An election that the leader has ordered is allowed.
        (_, Role::Candidate { .. }) if before.current_term < after.current_term => {
            if !is_timeout_now(step)
                && let Some(verdicts) = verdicts
            {
                verdicts.begin_step(StepTime { step: world.steps(), at: now });
                stays.stands(change.node, after.current_term, verdicts);
            }
            stays.left(now, change.node);
        }
        // The server has learned of a later term, so it no longer follows the leader of the old one.
        _ if before.current_term < after.current_term => stays.left(now, change.node),
        _ => {}
    }
    record_leader_contact(stays, world);
}

/// Records in `stays` that a follower has heard from the leader of its term, if the last step delivered such
/// a message.
fn record_leader_contact(stays: &mut PreVoteStability, world: &World<AnyNode>) {
    if let Cause::Arrival { to, body: Message::Kv(kv::Message::Raft(body)), .. } = &world.last_step().cause
        && let raft::Message::AppendEntries { term, .. } | raft::Message::InstallSnapshot { term, .. } = body
        && let Some(View::Server(view)) = world.view(*to)
        && view.raft.current_term == *term
    {
        stays.heard(world.now(), *to, *term);
    }
}

/// Returns the Raft state in a view; none if it is not a server's.
fn raft_view(view: Option<&View>) -> Option<&raft::View<kv::Command>> {
    if let Some(View::Server(view)) = view { Some(&view.raft) } else { None }
}

/// Returns true if the step's cause is the arrival of `TimeoutNow`, by which a leader tells a server to stand
/// for election.
pub(crate) fn is_timeout_now(step: &Step<AnyNode>) -> bool {
    matches!(step.raft_arrival(), Some((_, raft::Message::TimeoutNow { .. })))
}

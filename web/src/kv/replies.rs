//! The handle of an operation that an action has given to a client, and the reply to which it leads.

use crate::kv::operations::{OperationId, Reply};
use crate::run::Run;
use serde::{Deserialize, Serialize};
use tsify::Tsify;

/// Identifies an operation by the action that asked for it. Pass it to `operation`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, Tsify)]
#[serde(deny_unknown_fields)]
pub struct OperationHandle {
    /// The branch on which the action was done.
    pub branch: u32,
    /// The step of the action.
    pub step: u64,
}

/// How far an operation has come.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct OperationStatus {
    /// `queued` while the client's earlier operations go first, and `pending` while it waits for the reply.
    /// `abandoned` means that the client has crashed. If the operation has an `id`, it may still take effect.
    #[tsify(type = r#""queued" | "pending" | "returned" | "abandoned""#)]
    pub state: &'static str,
    /// Its client, incarnation and number, as in its RPCs and log entries; null until the client begins it.
    pub id: Option<OperationId>,
    /// The reply that the client accepted.
    pub returned: Option<Reply>,
}

/// Returns the handle of the operation that the action in this step has asked for, if any.
pub(crate) fn handle_in(run: &Run, step: u64) -> Option<OperationHandle> {
    run.bare_timeline().system().requests().get(step)?;
    Some(OperationHandle { branch: run.now().branch, step })
}

/// Returns the status of an operation; none if its action does not lie in the past of the present moment.
pub(crate) fn status(run: &Run, handle: OperationHandle) -> Option<OperationStatus> {
    if branch_that_took(run, run.now().branch, handle.step)?
        != branch_that_took(run, handle.branch, handle.step)?
    {
        return None;
    }
    let requested = run.bare_timeline().system().requests().get(handle.step)?;
    let state = match (&requested.returned, requested.id) {
        (Some(_), _) => "returned",
        _ if requested.is_abandoned => "abandoned",
        (None, Some(_)) => "pending",
        (None, None) => "queued",
    };
    Some(OperationStatus {
        state,
        id: requested.id.map(|(session, number)| OperationId::new(session, number)),
        returned: requested.returned.as_ref().map(|returned| Reply::new(&requested.op, returned, false)),
    })
}

/// Returns the branch from which `branch` has inherited a step, or itself; none if there is no such branch.
fn branch_that_took(run: &Run, mut branch: u32, step: u64) -> Option<u32> {
    loop {
        let about = run.bare_timeline().branches().nth(branch as usize)?;
        match about.parent.zip(about.forked_at) {
            Some((parent, fork)) if step <= fork.step => branch = parent,
            _ => return Some(branch),
        }
    }
}

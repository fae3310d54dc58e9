//! Follows each operation that an action gives to a client, until its reply.
//!
//! A client numbers an operation only when it begins it, so a queued one is identified by the step of its
//! action. Unlike [`Operations`](super::operations::Operations), this record forgets nothing: it grows only with
//! the actions, which a run keeps anyway.

use crate::base::tree::Tree;
use crate::check::StepTime;
use crate::cluster::nodes::{AnyNode, Output, Request, View};
use crate::node::{Effect, NodeId};
use crate::protocols::kv::{Op, Reply, Session, clerk};
use crate::sim::{Action, Cause, Step};

/// The operations that actions have given to clients, by the steps of those actions.
#[derive(Clone, Debug, Default)]
pub struct Requests {
    all: Tree<u64, Requested>,
    /// The operations that have not ended, by client and step. A client executes them in this order.
    open: Tree<(NodeId, u64), ()>,
}

/// An operation that an action has given to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requested {
    /// The operation.
    pub op: Op,
    /// Its session and its number there; none until the client begins it.
    pub id: Option<(Session, u64)>,
    /// The reply that the client accepted, and when.
    pub returned: Option<(Reply, StepTime)>,
    /// True if the client crashed before it had a reply.
    pub is_abandoned: bool,
}

impl Requests {
    /// Returns the operation that the action in this step has given to a client; none for any other step.
    pub fn get(&self, step: u64) -> Option<&Requested> {
        self.all.get(&step)
    }

    /// Returns true if a client is waiting for the operation with this number, and an action asked for it.
    pub(in crate::cluster) fn is_pending(&self, session: Session, number: u64) -> bool {
        let first = self.first_open(session.client).and_then(|step| self.get(step));
        first.is_some_and(|first| first.id == Some((session, number)))
    }

    /// Records a step.
    pub(in crate::cluster) fn observe(&mut self, step: &Step<AnyNode>) {
        if let Cause::Action(Action::Call(client, request)) = &step.cause
            && let Request::Client(clerk::Request::Do(op)) | Request::User(clerk::Request::Do(op)) = request
        {
            let requested = Requested { op: op.clone(), id: None, returned: None, is_abandoned: false };
            self.all.insert(step.number, requested);
            self.open.insert((*client, step.number), ());
        }
        if self.open.is_empty() {
            return;
        }

        let Some(change) = &step.change else { return };
        let Some(view) = change.after.as_deref() else { return self.abandon_all(change.node) };
        for effect in &step.effects {
            match effect {
                Effect::Output(Output::Client(output)) => self.record(step, view, output),
                Effect::Output(Output::User(output)) => self.record(step, view, output),
                _ => {}
            }
        }
    }

    /// Records that a client, whose view after the step is `view`, has begun or finished an operation.
    fn record(&mut self, step: &Step<AnyNode>, view: &View, output: &clerk::Output) {
        let (clerk::Output::Called { session, number, .. } | clerk::Output::Returned { session, number, .. }) =
            *output;
        let Some(asked_in) = self.first_open(session.client) else { return };
        let Some(first) = self.all.get_mut(&asked_in) else { return };

        match output {
            // Only the operations of locks go before the queue. A concurrent load has streams of its own.
            clerk::Output::Called { .. } if session.stream == 0 && !is_for_lock(view, number) => {
                first.id = Some((session, number));
            }
            clerk::Output::Returned { reply, .. } if first.id == Some((session, number)) => {
                first.returned = Some((reply.clone(), StepTime { step: step.number, at: step.at }));
                self.open.remove(&(session.client, asked_in));
            }
            _ => {}
        }
    }

    fn abandon_all(&mut self, client: NodeId) {
        while let Some(asked_in) = self.first_open(client) {
            self.open.remove(&(client, asked_in));
            if let Some(requested) = self.all.get_mut(&asked_in) {
                requested.is_abandoned = true;
            }
        }
    }

    /// Returns the step that asked for a client's oldest operation that has not ended.
    fn first_open(&self, client: NodeId) -> Option<u64> {
        self.open.range((client, 0)..=(client, u64::MAX)).next().map(|(&(_, step), ())| step)
    }
}

/// Returns true if a client has begun the operation with this number to take or release a lock.
fn is_for_lock(view: &View, number: u64) -> bool {
    let View::Client(client) = view else { return false };
    let is_pending = client.pending.as_ref().is_some_and(|pending| pending.number == number);
    is_pending && client.locks.iter().any(|lock| lock.asked)
}

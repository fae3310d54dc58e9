//! Fault triggers: the events right after which a fault is likely to find a bug.

use crate::cluster::nodes::{AnyNode, View};
use crate::node::NodeId;
use crate::protocols::kv;
use crate::protocols::mapreduce::Activity;
use crate::protocols::raft::Role;
use crate::sim::Step;

/// An event at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Trigger {
    /// A server became leader.
    Elected,
    /// A server stands for election.
    Stood,
    /// A server gave another its vote.
    Voted,
    /// A server removed entries from its log.
    Truncated,
    /// A server has a new snapshot.
    Compacted,
    /// A leader has a new entry.
    Proposed,
    /// A follower has new entries.
    Appended,
    /// A leader committed something.
    Committed,
    /// A client sends an operation again.
    Retried,
    /// A worker begins to read, to compute, to write, to rename or to report.
    Worked,
    /// The coordinator's table of tasks changed.
    Coordinated,
    /// The shared file system changed.
    Stored,
}

/// Returns the interesting event that happened in `step`, and its node, so that a fault can follow it; none
/// if there was no such event.
pub fn after(step: &Step<AnyNode>) -> Option<(Trigger, NodeId)> {
    let change = step.change.as_ref()?;
    let (before, after) = change.views();
    let trigger = match (before?, after?) {
        (View::Server(before), View::Server(after)) => at_server(before, after)?,
        (View::Client(before), View::Client(after)) => {
            // Returns how often the client has sent its pending operation; none if it has none.
            let attempt = |view: &kv::ClerkView| view.pending.as_ref().map(|pending| pending.attempt);
            (attempt(before) < attempt(after) && attempt(after) > Some(1)).then_some(Trigger::Retried)?
        }
        (View::Worker(before), View::Worker(after)) => {
            // Numbers the stages of a worker's task, so that progress within one stage is no event.
            let stage = |activity| match activity {
                Activity::Asking | Activity::Waiting | Activity::WaitingForJob | Activity::Gone => 0,
                Activity::Reading { .. } => 1,
                Activity::Working { .. } => 2,
                Activity::Writing { .. } => 3,
                Activity::Renaming => 4,
                Activity::Reporting => 5,
            };
            (stage(before.activity) != stage(after.activity)).then_some(Trigger::Worked)?
        }
        (View::Coordinator(_), View::Coordinator(_)) => Trigger::Coordinated,
        (View::Store(_), View::Store(_)) => Trigger::Stored,
        _ => return None,
    };
    Some((trigger, change.node))
}

/// Returns the event that a change of a server's view shows; of several, the most interesting. Returns none
/// if it shows none.
fn at_server(before: &kv::ServerView, after: &kv::ServerView) -> Option<Trigger> {
    let (before, after) = (&before.raft, &after.raft);
    let leads = matches!(after.role, Role::Leader { .. });
    // `chain` is a hash over the log's entries, so it differs after an append or a replacement.
    let same_log =
        before.log.chain() == after.log.chain() && before.log.last_index() == after.log.last_index();
    if leads && !matches!(before.role, Role::Leader { .. }) {
        Some(Trigger::Elected)
    } else if after.current_term > before.current_term && matches!(after.role, Role::Candidate { .. }) {
        Some(Trigger::Stood)
    } else if after.voted_for.is_some() && after.voted_for != before.voted_for {
        Some(Trigger::Voted)
    } else if after.log.base_index() > before.log.base_index() {
        Some(Trigger::Compacted)
    // The new log does not begin with all entries of the old one.
    } else if !same_log && !after.log.extends(&before.log) {
        Some(Trigger::Truncated)
    } else if !same_log {
        Some(if leads { Trigger::Proposed } else { Trigger::Appended })
    } else if leads && after.commit_index > before.commit_index {
        Some(Trigger::Committed)
    } else {
        None
    }
}

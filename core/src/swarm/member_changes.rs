//! Checks that a change of the members ends. The other checks of progress miss this: a cluster answers its
//! clients during such a change.

use crate::base::time::{Span, Time};
use crate::check::{Property, Verdicts};
use crate::node::NodeId;
use crate::protocols::kv::Command;
use crate::protocols::raft::View;
use crate::protocols::raft::log::Term;
use alloc::format;

/// Follows the change of the members that is under way after the faults have stopped.
#[derive(Clone, Debug)]
pub(super) struct Changes {
    /// When the after-effects of the faults were over.
    recovery_from: Time,
    limit: Span,
    /// The highest term that has had a leader.
    term: Term,
    /// The time since which a change has been unfinished, and the latest leader that had it; none if no
    /// change is under way.
    unfinished: Option<(Time, NodeId)>,
}

impl Changes {
    /// Creates the checker. From the time `recovery_from`, when faults are over, a change of the members may
    /// take at most `limit`.
    pub(super) fn new(recovery_from: Time, limit: Span) -> Changes {
        Changes { recovery_from, limit, term: Term(0), unfinished: None }
    }

    /// Records whether `leader` still has a change of the members to finish, so that `check` can time it. A
    /// change is open while it is joint or not committed, or while the removed leader still leads. Ignores a
    /// leader of an old term.
    pub(super) fn see(&mut self, now: Time, leader: NodeId, view: &View<Command>) {
        if view.current_term < self.term {
            return;
        }
        self.term = view.current_term;
        let members = view.log.members();
        let is_open = members.is_some_and(|members| members.next.is_some() || !members.contains(leader))
            || view.log.members_at(view.commit_index) != members;
        let since = self.unfinished.map_or(now.max(self.recovery_from), |(since, _)| since);
        self.unfinished = is_open.then_some((since, leader));
    }

    /// Reports a change that has been under way for longer than the limit.
    pub(super) fn check(&self, verdicts: &mut Verdicts) {
        if let Some((since, leader)) =
            self.unfinished.filter(|&(since, _)| verdicts.now().at > since + self.limit)
        {
            verdicts.broken(Property::ChangeInTime, &[leader], || {
                format!("faults have stopped, but the change of the members that was under way at {since} has not ended {} later.", self.limit)
            });
        }
    }
}

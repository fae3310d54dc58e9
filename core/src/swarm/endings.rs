//! Checks that what a leader begins also ends: a change of the members, and a hand-over of its leadership.
//!
//! The other checks of progress miss both. A cluster answers its clients during a change that never ends, and a hand-over without
//! a time limit succeeds as soon as the faults stop.

use crate::base::time::{Span, Time};
use crate::check::{Property, Verdicts};
use crate::cluster::member::{Request, Timer};
use crate::cluster::roster::server;
use crate::cluster::{Config, Member, Roster};
use crate::node::NodeId;
use crate::protocols::kv::Command;
use crate::protocols::raft::log::Term;
use crate::protocols::raft::{self, View};
use crate::sim::{Action, Cause, Fault, World};
use alloc::collections::BTreeMap;
use alloc::format;

/// Follows the change of the members that is under way after the faults have stopped.
#[derive(Clone, Debug)]
pub(super) struct Changes {
    /// When the after-effects of the faults were over.
    calm: Time,
    limit: Span,
    /// The highest term that has had a leader.
    term: Term,
    /// The time since which a change has been unfinished, and the latest leader that had it; none if no change is under way.
    unfinished: Option<(Time, NodeId)>,
}

impl Changes {
    /// Creates the checker. From the time `calm`, when faults are over, a change of the members may take at most `limit`.
    pub(super) fn new(calm: Time, limit: Span) -> Changes {
        Changes { calm, limit, term: Term(0), unfinished: None }
    }

    /// Records whether `leader` still has a change of the members to finish, so that `judge` can time it. A change is open while it is
    /// joint or not committed, or while the removed leader still leads. Ignores a leader of an old term.
    pub(super) fn see(&mut self, now: Time, leader: NodeId, view: &View<Command>) {
        if view.current_term < self.term {
            return;
        }
        self.term = view.current_term;
        let members = view.log.members();
        // `next` is the new set of voters during joint consensus.
        let is_open = members.is_some_and(|members| members.next.is_some() || !members.contain(leader))
            || view.log.members_at(view.commit_index) != members;
        let since = self.unfinished.map_or(now.max(self.calm), |(since, _)| since);
        self.unfinished = is_open.then_some((since, leader));
    }

    /// Reports a change that has been under way for longer than the limit.
    pub(super) fn judge(&self, verdicts: &mut Verdicts) {
        if let Some((since, leader)) =
            self.unfinished.filter(|&(since, _)| verdicts.now().at > since + self.limit)
        {
            verdicts.broken(Property::ChangeInTime, &[leader], || {
                format!("faults have stopped, but the change of the members that was under way at {since} has not ended {} later.", self.limit)
            });
        }
    }
}

/// Follows the hand-overs of a run, also under faults. It counts heartbeats instead of time, because a leader can be paused.
#[derive(Clone, Debug)]
pub(super) struct HandOvers {
    /// The heartbeats in three of the longest election time-outs. A hand-over is given up after one.
    most_heartbeats: u64,
    /// The heartbeats of each leader since it was asked to hand over.
    heartbeats: BTreeMap<NodeId, u64>,
    roster: Roster,
}

impl HandOvers {
    /// Creates the checker, which allows a hand-over as many heartbeats as fit into three of the longest election time-outs.
    pub(super) fn new(config: &Config) -> HandOvers {
        let most_heartbeats = 3 * config.election_timeout.1.0.div_ceil(config.heartbeat.0);
        HandOvers { most_heartbeats, heartbeats: BTreeMap::new(), roster: config.roster() }
    }

    /// Counts a leader's heartbeats during its hand-over, and reports a hand-over that takes too many. Call it after every step.
    pub(super) fn see(&mut self, world: &World<Member>, verdicts: &mut Verdicts) {
        match &world.last_step().cause {
            // A step with a note means that the request was refused. That must not restart the count of an earlier hand-over.
            Cause::Action(Action::Call(node, Request::Server(raft::Request::Transfer { .. })))
                if world.last_step().notes().next().is_none() =>
            {
                self.heartbeats.insert(*node, 0);
            }
            // A leader whose timers are tampered with cannot keep a time limit.
            Cause::Action(Action::Fault(
                Fault::Postpone { node, .. } | Fault::Fire { node, .. } | Fault::Slow { node, .. },
            )) => {
                self.heartbeats.remove(node);
            }
            Cause::Alarm { node, timer: Timer::Server(raft::Timer::Heartbeat), .. } => {
                let Some(heartbeats) = self.heartbeats.get_mut(node) else { return };
                // `transfer` names the server that is to take over. It is none when the hand-over has ended.
                let Some(to) = server(world, *node).and_then(|view| view.raft.transfer) else { return };
                *heartbeats += 1;
                if *heartbeats > self.most_heartbeats {
                    verdicts.broken(Property::HandOverInTime, &[*node, to], || {
                        let (leader, to) = (self.roster.name(*node), self.roster.name(to));
                        format!("{leader} has refused commands for {heartbeats} heartbeats, because it still waits for {to} to take over.")
                    });
                }
            }
            _ => {}
        }
    }
}

//! Checks liveness in a run whose configuration asks for it ([`Config::judged`]): in a story, or in a search.
//!
//! Nothing can be promised while faults last. So the time limits run only in a recovery phase: a majority is
//! up and connected, and nothing is late. Each new fault ends the phase, and the limits restart with the next
//! one. The checkers and the limits are those of the sweeps.

mod recovery;
mod contact;
mod hand_overs;

pub(crate) use contact::{follow, is_timeout_now};
pub(crate) use hand_overs::HandOvers;
pub(crate) use recovery::after_effects_end;

use super::monitor::is_fault;
use super::quorum::Quorum;
use super::roster::{leader, server};
use super::{AnyNode, Config};
use crate::base::time::Span;
use crate::base::unknown_word;
use crate::check::liveness::{Bounds, Liveness};
use crate::check::stability::PreVoteStability;
use crate::check::{Property, Verdicts};
use crate::node::NodeId;
use crate::protocols::raft::{Index, View};
use crate::sim::World;
use alloc::string::String;
use alloc::vec::Vec;

/// The properties of progress that a run can ask for.
pub const JUDGED: [Property; 4] =
    [Property::LeaderInTime, Property::FollowersInTime, Property::HandOverInTime, Property::LeaderStays];

/// The time limit of a property that is not checked. No run lasts so long.
const NEVER: Span = Span(1 << 60);

/// Returns the property of progress with this name. The error offers the nearest names.
pub fn named(name: &str) -> Result<Property, String> {
    let found = JUDGED.into_iter().find(|property| property.name() == name);
    found.ok_or_else(|| {
        unknown_word("a liveness property that a run can check", name, &JUDGED.map(Property::name))
    })
}

/// Returns the time limits for electing a leader, and for an answer to a client or for a follower to catch
/// up.
pub(crate) fn limits(config: &Config) -> (Span, Span) {
    let leader = Span(config.election_timeout.1.0 * 10);
    (leader, leader + leader + Span::secs(1))
}

#[derive(Clone, Debug)]
pub(super) struct Progress {
    bounds: Bounds,
    /// The checker of hand-overs, if they are checked.
    hand_overs: Option<HandOvers>,
    /// The checker of stable leaders, if they are checked.
    stays: Option<PreVoteStability>,
    /// None while faults last.
    recovery: Option<Recovery>,
}

/// A time without faults.
#[derive(Clone, Debug)]
struct Recovery {
    /// The servers that are up.
    present: Vec<NodeId>,
    /// The commit index of the latest leader.
    committed: Index,
    liveness: Liveness,
}

impl Progress {
    /// Creates the checkers that the configuration asks for; none if it asks for none.
    pub(super) fn of(config: &Config) -> Option<Progress> {
        let asks = |property: Property| config.judged.iter().any(|name| name == property.name());
        let limit = |property, span| if asks(property) { span } else { NEVER };
        let (leader, follower) = limits(config);
        (!config.judged.is_empty()).then(|| Progress {
            bounds: Bounds {
                leader: limit(Property::LeaderInTime, leader),
                follower: limit(Property::FollowersInTime, follower),
                answer: NEVER,
                job: NEVER,
            },
            hand_overs: asks(Property::HandOverInTime).then(|| HandOvers::new(config)),
            stays: asks(Property::LeaderStays).then(|| stays(config)),
            recovery: None,
        })
    }

    pub(super) fn observe(&mut self, config: &Config, world: &World<AnyNode>, verdicts: &mut Verdicts) {
        if let Some(hand_overs) = &mut self.hand_overs {
            hand_overs.see(world, verdicts);
        }
        if self.recovery.is_none() || is_fault(world.last_step()) {
            self.update_recovery(config, world);
        }
        if let Some(stays) = &mut self.stays {
            follow(stays, world, self.recovery.is_some().then_some(&mut *verdicts));
        }
        if let Some(recovery) = &mut self.recovery {
            if world.last_step().raft_change().is_some() {
                recovery.record_servers(config, world);
            }
            recovery.liveness.check(verdicts);
        }
    }

    /// Begins a recovery phase if faults have stopped, or else ends the phase.
    fn update_recovery(&mut self, config: &Config, world: &World<AnyNode>) {
        let is_timely = recovery::is_timely(config, world);
        if let Some(stays) = self.stays.as_mut().filter(|_| !is_timely) {
            // A late pre-vote may rightly make a candidate, however long the others have heard the leader.
            stays.doubt();
        }
        self.recovery = is_timely.then(|| recovery::present(config, world)).flatten().map(|present| {
            let since = after_effects_end(config, world);
            let mut recovery =
                Recovery { present, committed: 0, liveness: Liveness::new(since, self.bounds) };
            recovery.record_servers(config, world);
            recovery
        });
    }
}

impl Recovery {
    /// Passes on the state of every member that is up. Only the leader's commit index is a goal: a leader
    /// that has committed nothing in its term cannot tell the others what one follower has learnt from an
    /// earlier leader (§5.4.2). An election extends no time limit, or a follower that deposes one leader after
    /// another would never be late.
    fn record_servers(&mut self, config: &Config, world: &World<AnyNode>) {
        let quorum = Quorum::of(world, config.roster());
        let is_member = |node: NodeId| quorum.members().contains(node);
        if let Some(view) = leader(world).and_then(|leader| server(world, leader)) {
            self.committed = view.raft.commit_index;
            self.liveness.lower_goals(self.committed);
        }
        self.liveness.keep(is_member);
        for &node in self.present.iter().filter(|&&node| is_member(node)) {
            if let Some(view) = server(world, node) {
                self.liveness.server(
                    world.now(),
                    node,
                    &View { commit_index: view.raft.commit_index.min(self.committed), ..view.raft.clone() },
                );
            }
        }
    }
}

/// Creates the checker of stable leaders. A majority must have heard the leader for two election timeouts.
fn stays(config: &Config) -> PreVoteStability {
    let (shortest, longest) = config.election_timeout;
    PreVoteStability::new(config.roster().servers(), shortest, longest + longest)
}

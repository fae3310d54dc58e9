//! The focus of a search: the part of the servers' state that a rule which is off is about.
//!
//! The usual situation knows roles, logs and partitions. It cannot tell a server that asks for pre-votes from
//! a quiet follower, or an entry in memory from one on disk. So the search drops the very runs that lead to a
//! bug there. A focus adds such details to the situation, and makes the actions that change them more
//! frequent. It knows no order of actions: the search still has to find that.
//!
//! A few bugs need busy clients at the right moments, which whole random runs give sooner than single
//! actions. Each of these has a profile.

use crate::base::rules::Promise;
use crate::check::Property;
use crate::cluster::act::Act;
use crate::cluster::nodes::Message;
use crate::cluster::quorum::durable;
use crate::cluster::roster::{leaders, server};
use crate::cluster::rules::AnyRule;
use crate::cluster::{AnyNode, Config};
use crate::node::NodeId;
use crate::protocols::kv::{self, Command, Op, Text};
use crate::protocols::raft::{self, Rule, View};
use crate::sim::{Fault, LinkState, World};
use crate::swarm::play::Play;
use crate::swarm::profile::{self, Profile};
use crate::swarm::rng::Rng;
use alloc::format;
use alloc::vec::Vec;

/// The properties that are checked with [`Focus::Progress`]. `leader-stays` is not among them: without
/// pre-votes no Raft keeps it.
pub(super) const PROGRESS: [Property; 3] =
    [Property::LeaderInTime, Property::FollowersInTime, Property::HandOverInTime];

/// A part of the servers' state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Focus {
    /// Who has voted, who asks for pre-votes, and which requests for votes are still on their way.
    Votes,
    /// What is in memory, and not yet on disk.
    Disks,
    /// Who is behind in its term, and whether the cluster makes progress once it is left alone.
    Progress,
}

impl Focus {
    /// Returns the focus for a rule that is off; none if the usual situation shows what the rule is about.
    pub(super) fn of(rule: AnyRule) -> Option<Focus> {
        let AnyRule::Raft(of_raft) = rule else { return None };
        match of_raft {
            Rule::VoteOutlivesStepDown => Some(Focus::Votes),
            Rule::HeartbeatAnswerDurable => Some(Focus::Disks),
            _ => (rule.about().promise == Promise::Liveness).then_some(Focus::Progress),
        }
    }

    /// Returns the details of the running server `node`, whose state is `raft`, as a set of bits.
    pub(super) fn details(
        self,
        world: &World<AnyNode>,
        config: &Config,
        node: NodeId,
        raft: &View<Command>,
    ) -> u64 {
        let others = || config.roster().servers().filter_map(|other| Some(&server(world, other)?.raft));
        let is_behind = others().any(|other| other.current_term > raft.current_term);
        // True if such a message of this server's term is on its way to it.
        let awaits = |is_such: fn(&raft::Message<Command>) -> bool| {
            world.flights().any(|flight| {
                flight.to == node && matches!(&flight.body, Message::Kv(kv::Message::Raft(body)) if body.term() == raft.current_term && is_such(body))
            })
        };
        let bits = match self {
            Focus::Votes => [
                is_behind,
                raft.pre_votes.is_some(),
                raft.voted_for.is_some(),
                awaits(|body| matches!(body, raft::Message::RequestVote { .. })),
            ],
            Focus::Disks => {
                let is_unsaved = durable(world, node).log.last_index() < raft.log.last_index();
                [is_unsaved, world.disk(node).is_some_and(|disk| disk.stalled), false, false]
            }
            Focus::Progress => [is_behind, raft.transfer.is_some(), false, false],
        };
        bits.into_iter().fold(0, |set, bit| set << 1 | u64::from(bit))
    }
}

/// Returns the profile of the random runs in which the lack of this rule shows soonest; none if the usual
/// ones will do.
pub(super) fn profile_for(rule: AnyRule) -> Option<&'static Profile> {
    match rule {
        AnyRule::Raft(Rule::ReadNeedsOwnRound) => Some(&profile::LATE_CONFIRMATIONS),
        AnyRule::Raft(Rule::LeaseLastsToNextLook) => Some(&profile::LATE_ANSWERS),
        AnyRule::Raft(Rule::LeaseRefusesVotes) => Some(&profile::BRIDGES),
        AnyRule::Raft(Rule::MembersAfterSnapshot) => Some(&profile::OLD_MEMBERS),
        AnyRule::Raft(Rule::ChangeAfterOwnCommit) => Some(&profile::HASTY_CHANGES),
        _ => None,
    }
}

/// Draws an action that changes what one of these focuses looks at. Returns none, so that a usual action is
/// drawn, in six of ten cases, or if the action has no target. Without a focus it draws no random number, so
/// such a search goes the way that it always went.
pub(super) fn draw(focus: &[Focus], play: &Play, rng: &mut Rng) -> Option<Act> {
    if focus.is_empty() || !rng.happens(400) {
        return None;
    }
    let (config, world) = (&play.plan.config, &play.world);
    let servers: Vec<NodeId> = config.roster().servers().collect();
    let (node, other) = (rng.pick(&servers)?, rng.pick(&servers)?);
    let leader = rng.pick(&leaders(world).map(|(_, leader)| leader).collect::<Vec<_>>()).unwrap_or(other);
    let client = rng.pick(&config.roster().clients().collect::<Vec<_>>());
    let link = |from, to, state| (from != to).then(|| Fault::Link { from, to, state }.into());
    let (key, value) = (Text::from("x"), Text::from(format!("{}", world.steps()).as_str()));
    match (rng.pick(focus)?, rng.below(6)) {
        (Focus::Votes, 0 | 1) => Some(Fault::Fire { node, timer: "election".into() }.into()),
        (Focus::Votes, 2) => Some(Act::Transfer { node: leader, to: node }),
        (Focus::Votes, 3 | 4) => link(other, node, LinkState::Hold),
        (Focus::Votes, _) => link(other, node, LinkState::Open),
        (Focus::Disks, 0..=2) => Some(Fault::Stall { node }.into()),
        (Focus::Disks, 3) => Some(Fault::Unstall { node }.into()),
        (Focus::Progress, 0..=3) => Some(Fault::Heal.into()),
        (Focus::Disks | Focus::Progress, _) => Some(Act::ask(client?, Op::Put { key, value })),
    }
}

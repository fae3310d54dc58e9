//! The state of the cluster at one moment, as the page draws it. With a frame, the page can draw any time
//! until the next step.

pub mod node;
pub mod flight;
pub mod rpc;
pub mod by_hand;

use crate::addons::protocol::{self, ProtocolFrame};
use crate::kv::history::{self, Linearizability};
use crate::kv::reply_drop::ReplyDrop;
use crate::kv::shards::{self, ShardsFrame};
use crate::mapreduce::job::{self, Job};
use crate::raft::logs;
use crate::run::Run;
use crate::run::moment::{Micros, Moment};
use by_hand::ByHand;
use flight::Flight;
use node::Node;
use serde::Serialize;
use splitbrain::base::rng::Ratio;
use splitbrain::check::Property;
use splitbrain::cluster::act::job_moves;
use splitbrain::cluster::nodes::AnyNode;
use splitbrain::cluster::quorum::Quorum;
use splitbrain::cluster::roster::{leader, max_raft_state};
use splitbrain::cluster::rules::AllRules;
use splitbrain::cluster::{Config, Kind, Monitor};
use splitbrain::describe::{
    Focus, HeadlineKind, describe_violation, headline_for, last_move, why_uncommitted,
};
use splitbrain::node::NodeId;
use splitbrain::sim::{LinkState, World};
use tsify::Tsify;

/// A moment of a run, with everything that is drawn.
#[derive(Clone, Debug, PartialEq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Frame {
    /// This moment.
    pub moment: Moment,
    /// The furthest moment that this branch has reached.
    pub end: Moment,
    /// The leader with the highest term among the nodes that are not down.
    pub leader: Option<NodeId>,
    /// The servers that vote, for leaders and for entries.
    pub members: Members,
    /// The servers' present maxraftstate in bytes; null if they take no snapshots by themselves.
    pub max_raft_state: Option<u64>,
    /// The latest event in one sentence.
    pub headline: String,
    /// The importance of the headline, highest first. The page shows a more important one for longer.
    #[tsify(type = "\"violation\" | \"decisive\" | \"event\" | \"step\" | \"state\"")]
    pub headline_kind: HeadlineKind,
    /// An explanation of the event, or a suggestion what to try next.
    pub hint: String,
    /// The section of the paper that has the relevant rule.
    pub section: Option<&'static str>,
    /// The step that the headline describes.
    pub headline_step: Option<u64>,
    /// The highest index that has been committed. It stays when the servers that knew it have crashed.
    pub committed: u64,
    /// Why the leader has not committed its next entries; null if there is no leader, or if it has committed all.
    pub uncommitted: Option<String>,
    /// The names of the rules that are off.
    pub rules_off: Vec<&'static str>,
    /// A sentence that says where a replay first differed from the recorded run; null if it has not differed.
    pub mismatch: Option<String>,
    /// All nodes, in order.
    pub nodes: Vec<Node>,
    /// All messages that are on their way, oldest first. Under a concurrent load, a sample of them.
    pub flights: Vec<Flight>,
    /// The links that are not open.
    pub links: Vec<Link>,
    /// The links whose quality differs from the run's configuration.
    pub qualities: Vec<LinkQuality>,
    /// The number of properties that hold and that are violated.
    pub verdict: Verdict,
    /// The most serious violation so far. The properties of a user's protocol are not ranked, so it has none.
    pub worst: Option<WorstViolation>,
    /// Whether the history of the clients is linearizable so far.
    pub linearizability: Linearizability,
    /// The request to drop the next reply, until a reply was dropped.
    pub dropping: Option<ReplyDrop>,
    /// The job that is running, or the last job that ran.
    pub job: Option<Job>,
    /// What is known of the user's protocol, if the nodes run one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub protocol: Option<ProtocolFrame>,
    /// The configurations and groups of a sharded service, if the cluster has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub shards: Option<ShardsFrame>,
    /// The last move, while the cluster is driven by hand.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub by_hand: Option<ByHand>,
}

/// The members of the cluster. The other servers stand by.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Members {
    /// The servers that vote.
    pub voters: Vec<NodeId>,
    /// The servers that will vote after the present joint change, or null. Until then a decision needs a
    /// majority of both sets.
    pub next: Option<Vec<NodeId>>,
}

/// One direction of a link that is cut or held.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Link {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The state of the link.
    pub state: ClosedLinkState,
}

/// The quality of one direction of a link, if it differs from the run's configuration. Ratios are in messages
/// per thousand.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct LinkQuality {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The shortest and the longest time that a message takes.
    #[tsify(type = "[Micros, Micros]")]
    pub latency: (Micros, Micros),
    /// The share of messages that are lost.
    pub loss: u32,
    /// The share of messages that arrive twice.
    pub duplication: u32,
    /// The share of messages that are delayed, so that later ones overtake them.
    pub reordering: u32,
}

/// The states of a link that is not open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
pub enum ClosedLinkState {
    /// Messages that are sent or would arrive are lost.
    Cut,
    /// Messages are kept until the link is open again.
    Hold,
}

/// The number of properties that hold and that are violated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Verdict {
    /// The number of checked properties that have held so far.
    pub holds: u32,
    /// The number of properties that are violated.
    pub broken: u32,
}

/// The most serious violation of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct WorstViolation {
    /// The name of the property.
    pub name: &'static str,
    /// True for the five guarantees in Figure 3 of the Raft paper.
    pub is_in_figure_3: bool,
    /// The time of the violation.
    pub at: Micros,
    /// A sentence that describes it.
    pub text: String,
    /// The nodes concerned.
    pub nodes: Vec<NodeId>,
}

pub(crate) fn frame(run: &Run, focus: Option<Focus>) -> Frame {
    let timeline = run.timeline();
    let (world, monitor) = (timeline.world(), timeline.system());
    let last_move = last_move(timeline);
    let (latest_event, headline_kind) = match &last_move {
        Some(last) => (last.headline.clone(), last.kind),
        None => headline_for(world, monitor, focus),
    };
    let broken = monitor.verdicts().violations().len() as u32;
    // A user's protocol has its own properties, and one more: that no node fails.
    let checked = monitor
        .claims()
        .map_or(checked_properties(monitor).count(), |claims| claims.program().properties().len() + 1)
        as u32;
    let undecided = monitor.claims().map_or(0, |claims| claims.undecided().count()) as u32;
    Frame {
        moment: timeline.now().into(),
        end: timeline.end().into(),
        leader: leader(world),
        members: members(world, monitor),
        max_raft_state: max_raft_state(world),
        headline: latest_event.text,
        headline_kind,
        hint: latest_event.hint,
        section: latest_event.section,
        headline_step: latest_event.step,
        committed: logs::highest_committed(world, monitor),
        uncommitted: why_uncommitted(world, monitor),
        rules_off: AllRules::of(world).off().map(|rule| rule.name()).collect(),
        mismatch: timeline.mismatch().map(|mismatch| mismatch.to_string()),
        nodes: node::nodes(world, monitor, timeline.config()),
        flights: flight::flights(world, timeline.config()),
        links: closed_links(world),
        qualities: unusual_qualities(world, timeline.config()),
        verdict: Verdict { holds: checked.saturating_sub(broken + undecided), broken },
        worst: worst_violation(monitor),
        linearizability: history::linearizability(monitor),
        dropping: run.reply_drop(),
        job: job::job(world, monitor),
        protocol: protocol::frame(world, monitor),
        shards: shards::frame(world, monitor),
        by_hand: last_move.map(|last| ByHand::new(last, job_moves(timeline.config(), world))),
    }
}

fn worst_violation(monitor: &Monitor) -> Option<WorstViolation> {
    let violation = monitor.verdicts().worst().filter(|violation| violation.claim.is_none())?;
    let (text, nodes) = describe_violation(monitor, violation);
    let is_in_figure_3 = violation.property.is_in_figure_3();
    Some(WorstViolation {
        name: violation.name(),
        is_in_figure_3,
        at: violation.moment.at.0,
        text,
        nodes: nodes.to_vec(),
    })
}

/// Returns the cluster's current voters and, during a joint change, the next ones.
fn members(world: &World<AnyNode>, monitor: &Monitor) -> Members {
    let quorum = Quorum::of(world, monitor.roster());
    let members = quorum.members();
    Members { voters: members.voters.to_vec(), next: members.next.as_ref().map(|next| next.to_vec()) }
}

/// Returns the properties that are checked while a user watches a run. Liveness properties are left out:
/// something must happen within a time after the faults have stopped, and a user may cause more faults at any
/// time. Sweeps check them, and runs that ask for them.
pub(crate) fn checked_properties(monitor: &Monitor) -> impl Iterator<Item = Property> {
    use Property::{CountersEqualSequential, NoTaskForgotten, OutputEqualsSequential, TaskCommittedOnce};
    let roster = monitor.roster();
    let is_of_jobs =
        |node| matches!(roster.kind(NodeId(node)), Some(Kind::Coordinator | Kind::Store | Kind::Worker));
    let only_runs_jobs = (0..roster.len()).all(is_of_jobs);
    let is_about_jobs = |property: &Property| {
        matches!(
            property,
            TaskCommittedOnce | OutputEqualsSequential | CountersEqualSequential | NoTaskForgotten
        )
    };
    // `checks` selects the properties for what the nodes run: our Raft, a user's own Raft, or a user's
    // protocol.
    Property::ALL
        .iter()
        .copied()
        .filter(move |property| !only_runs_jobs || is_about_jobs(property))
        .filter(|&property| monitor.asks_for(property) || !property.is_liveness() && monitor.checks(property))
}

/// Returns the links whose quality a fault has changed.
fn unusual_qualities(world: &World<AnyNode>, config: &Config) -> Vec<LinkQuality> {
    let sound = config.sound_qualities();
    let all = world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
    all.filter(|(from, to)| from != to)
        .map(|(from, to)| (from, to, world.quality(from, to)))
        .filter(|(_, _, quality)| !sound.contains(quality))
        .map(|(from, to, quality)| LinkQuality {
            from,
            to,
            latency: (quality.latency.0.0, quality.latency.1.0),
            loss: per_mille(quality.loss),
            duplication: per_mille(quality.duplication),
            reordering: per_mille(quality.reordering),
        })
        .collect()
}

/// Converts a ratio to thousandths, rounded down.
fn per_mille(ratio: Ratio) -> u32 {
    (u64::from(ratio.of) * 1_000 / u64::from(ratio.out_of.max(1))) as u32
}

/// Returns the links that are cut or hold their messages.
fn closed_links(world: &World<AnyNode>) -> Vec<Link> {
    let all = world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
    all.filter_map(|(from, to)| {
        let state = match world.link_state(from, to) {
            LinkState::Open => return None,
            LinkState::Cut => ClosedLinkState::Cut,
            LinkState::Hold => ClosedLinkState::Hold,
        };
        Some(Link { from, to, state })
    })
    .collect()
}

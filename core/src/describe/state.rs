//! Queries about the present state of a cluster, for the conditions of headlines and hints.

use super::{Focus, HeadlineKind, decisive, describe_step, describe_violation};
use crate::addons::workshop::breaches::Breach;
use crate::addons::workshop::scripted::Assumption;
use crate::base::join_with_and;
use crate::check::{Property, Violation};
use crate::cluster::description::as_sentence;
use crate::cluster::headline_events::{Decisive, MIN_EVENT_TIME, Rank, Report};
use crate::cluster::monitor::Monitor;
use crate::cluster::nodes::client;
use crate::cluster::nodes::phrases::Topic;
use crate::cluster::nodes::{AnyNode, AnyNodeConfig, View};
use crate::cluster::overload::backlog;
use crate::cluster::quorum::Quorum;
use crate::cluster::roster::{Roster, leader, server};
use crate::node::NodeId;
use crate::protocols::raft::{Role, Rule, Term};
use crate::sim::{Action, Cause, Fault, LinkState, Status, Step, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// More nodes than these are only counted in the sentence of a fault.
const MAX_NAMED_NODES: usize = 6;

/// A cluster at one moment, with the facts that several conditions need.
pub(super) struct ClusterState<'a> {
    pub(super) world: &'a World<AnyNode>,
    pub(super) monitor: &'a Monitor,
    pub(super) roster: Roster,
    pub(super) focus: Option<Focus>,
    quorum: Quorum<'a>,
    /// The members, in the order of their numbers.
    pub(super) members: Vec<NodeId>,
    /// The running server that leads the highest term.
    pub(super) leader: Option<NodeId>,
    /// True if the leader reaches a majority that knows of no later term.
    pub(super) leader_can_commit: bool,
    /// A server that can be elected without any repair. It is only looked for if the leader does not reach a
    /// majority.
    pub(super) electable: Option<NodeId>,
    /// The step that the headline should describe, if any.
    pub(super) event: Option<Event>,
}

/// The description of a step for the headline.
pub(super) struct Event {
    pub(super) text: String,
    pub(super) section: Option<&'static str>,
    pub(super) step: u64,
    pub(super) kind: HeadlineKind,
    /// The explanation of a decisive moment, which takes the place of the usual hint.
    pub(super) hint: Option<String>,
}

/// The repair that is needed before anything can be committed: restart servers, resume servers and disks, or
/// heal the network.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Remedy {
    Restart,
    Resume,
    Heal,
}

impl<'a> ClusterState<'a> {
    /// Collects the facts about the world's present state, and chooses the step for the headline.
    pub(super) fn of(
        world: &'a World<AnyNode>,
        monitor: &'a Monitor,
        focus: Option<Focus>,
    ) -> ClusterState<'a> {
        let (roster, leader) = (monitor.roster(), leader(world));
        let quorum = Quorum::of(world, roster);
        let leader_can_commit = leader.is_some_and(|leader| {
            let up_to_date = |node: &NodeId| term(world, *node) <= term(world, leader);
            quorum.members().is_majority(&mut quorum.reached(leader).into_iter().filter(up_to_date))
        });
        let electable = if leader_can_commit { None } else { quorum.successor() };
        let members = quorum.members().all();
        let mut state = ClusterState {
            world,
            monitor,
            roster,
            focus,
            quorum,
            members,
            leader,
            leader_can_commit,
            electable,
            event: None,
        };
        state.event = state.choose_event();
        state
    }

    /// Chooses and describes the step for the headline. None if there is no recent one, or if the cluster's
    /// state matters more.
    fn choose_event(&self) -> Option<Event> {
        let (news, now) = (self.monitor.news(), self.world.now());
        // An event is an important recent step, such as an action, an election or a violated property.
        let event = news.report(now);
        // A split vote has its own headline, which is better than one about the write that saved the last
        // vote.
        let is_write = |event: &Report| matches!(event.step.cause, Cause::Durable { .. });
        if event.is_none_or(is_write) && self.split_vote().is_some() {
            return None;
        }
        // The sentence of a fault gives way to what has happened since.
        let other = news.other(now);
        let is_outdated = |Report { step, rank, .. }: &Report| {
            matches!(step.cause, Cause::Action(Action::Fault(_)))
                && *rank != Rank::Broken
                && now.since(step.at) >= MIN_EVENT_TIME
                && other.is_some_and(|other| other.at.since(step.at) >= MIN_EVENT_TIME)
        };
        if let Some(event) = event.filter(|event| event.decisive.is_some() || !is_outdated(event)) {
            return Some(self.describe_event(event));
        }
        // Without an event, a less important step is described, unless the cluster has been unable to commit
        // for a second, a wiped follower rejects one heartbeat after another, or a client retries in vain.
        let step = other.filter(|_| {
            self.seconds_without_commit().is_none()
                && self.wiped_follower().is_none()
                && self.request_wait().is_none()
        })?;
        let description = describe_step(step, self.roster);
        // A job and a load have too many steps to follow, so the headline tells their phase.
        let is_one_of_many = match description.topic {
            Topic::Mapreduce => true,
            Topic::Client | Topic::Replication => !self.loaded_clients().is_empty() || self.runs_job(),
            _ => self.is_for_jobs(),
        };
        let (text, section) = (description.text, description.section);
        (!is_one_of_many).then_some(Event {
            text,
            section,
            step: step.number,
            kind: HeadlineKind::Step,
            hint: None,
        })
    }

    pub(super) fn describe_event(&self, Report { step, rank, decisive }: &Report) -> Event {
        let event = |kind, text, section| Event { text, section, step: step.number, kind, hint: None };
        // A side effect gets here only if its step is news anyway. The step's own sentence might then be
        // false.
        if let Some(violation) = self.monitor.verdicts().worst_of(Some(step.number)) {
            let text = match self.breach_before(violation) {
                Some(_) => format!("Outside the assumptions: {}", violation.why),
                // The reason begins with a field, a node or a note of the user's program, which keeps its
                // case.
                None if violation.claim.is_some() => violation.why.clone(),
                None => decisive::stale_read(self, step, violation)
                    .unwrap_or_else(|| describe_violation(self.monitor, violation).0),
            };
            return event(HeadlineKind::Violation, text, Some(violation.property.citation()));
        }
        if let Some((breach, assumption)) = self.breach_in(step.number) {
            let text = format!("Outside the assumptions: {}.", breach.why);
            let hint =
                format!("The protocol assumes “{}”, so it promises nothing from here on.", assumption.title);
            return Event { hint: Some(hint), ..event(HeadlineKind::Decisive, text, None) };
        }
        if let Some(described) =
            decisive.as_ref().and_then(|decisive| decisive::describe(self, step, decisive))
        {
            // What follows a prelude at once must not wait for the prelude to be read.
            let is_prelude = match decisive {
                Some(Decisive::SnapshotSent { .. }) => true,
                // Most first operations begin with one wrong guess.
                Some(Decisive::Redirected { request, .. }) => request.attempt <= 2,
                _ => false,
            };
            let kind =
                if is_prelude || *rank == Rank::Minor { HeadlineKind::Event } else { HeadlineKind::Decisive };
            return Event {
                hint: Some(described.hint),
                ..event(kind, described.text, Some(described.section))
            };
        }
        if let Some(text) = self.describe_joint_fault(step) {
            return event(HeadlineKind::Event, text, None);
        }
        let description = describe_step(step, self.roster);
        // After two leaders in a term, followers may acknowledge different entries under one index, so the
        // leader's count may be false.
        if self.monitor.news().rivals.is_some()
            && step.term_led_before().is_some()
            && let Some((leader, before, after)) = step.raft_change()
            && after.commit_index > before.commit_index
        {
            let text = format!("{} considers entry {} committed.", self.name(leader), after.commit_index);
            return event(HeadlineKind::Event, text, description.section);
        }
        let kind = if *rank == Rank::Leader { HeadlineKind::Decisive } else { HeadlineKind::Event };
        event(kind, description.text, description.section)
    }

    /// Describes a fault that has hit several nodes at one instant. Each node has a step of its own, and the
    /// last step's sentence would name only one.
    fn describe_joint_fault(&self, step: &Step<AnyNode>) -> Option<String> {
        let Cause::Action(Action::Fault(fault)) = &step.cause else { return None };
        let what_happened = match fault {
            Fault::Crash { .. } => "crashed",
            Fault::Restart { .. } => "were restarted: they have only what was on disk",
            Fault::Pause { .. } => "were paused",
            Fault::Resume { .. } => "were resumed",
            _ => return None,
        };
        let nodes = self.monitor.news().fault_targets(step);
        let are_all_servers = nodes.len() == self.roster.servers().count()
            && self.roster.servers().all(|server| nodes.contains(&server));
        let who = match nodes.len() {
            0 | 1 => return None,
            count if are_all_servers && count > 2 => format!("All {count} servers"),
            count if count > MAX_NAMED_NODES => format!("{count} nodes"),
            _ => join_with_and(
                &nodes.iter().map(|&node| self.roster.name_in_sentence(node)).collect::<Vec<_>>(),
            ),
        };
        Some(as_sentence(&format!("{who} {what_happened}."), self.roster))
    }

    /// Returns a breach in the step with this number, with the assumption that it has broken.
    fn breach_in(&self, step: u64) -> Option<(&Breach, &Assumption)> {
        let (assumed, breaches) = (self.monitor.claims()?.program().assumptions(), self.monitor.breaches());
        let breach = breaches.first().chain(breaches.after(0)).find(|breach| breach.moment.step == step)?;
        Some((breach, assumed.get(breach.id)?))
    }

    /// Returns the breach that puts a violation outside the assumptions of its protocol.
    pub(super) fn breach_before(&self, violation: &Violation) -> Option<&Breach> {
        self.monitor.claims().and_then(|_| self.monitor.breaches().before(violation))
    }

    /// Returns the clients that are under a steady load.
    pub(super) fn loaded_clients(&self) -> Vec<NodeId> {
        let has_load =
            |&node: &NodeId| matches!(self.world.view(node), Some(View::Client(view)) if view.is_loaded());
        self.roster.clients().filter(has_load).collect()
    }

    /// Returns true if a client waits for a reply, and none is under a load.
    pub(super) fn awaits_reply(&self) -> bool {
        let waits =
            |node| matches!(self.world.view(node), Some(View::Client(view)) if view.pending.is_some());
        self.roster.clients().any(waits) && self.loaded_clients().is_empty()
    }

    /// Returns true if there is a client, and none has sent an operation yet.
    pub(super) fn suggests_put(&self) -> bool {
        self.has_clients() && self.monitor.operations().iter().next().is_none()
    }

    /// Names a client's write as the controls of the chosen system do.
    pub(super) fn write_in_words(&self) -> &'static str {
        if self.focus == Some(Focus::Raft) { "send a command" } else { "put a key" }
    }

    /// Returns the number of waiting writes of a leader that could commit, if they hold back its heartbeats.
    pub(super) fn leader_backlog(&self) -> Option<u64> {
        backlog(self.world, self.leader.filter(|_| self.leader_can_commit)?)
    }

    /// Returns true if the load has caused an election.
    pub(super) fn is_overloaded(&self) -> bool {
        self.monitor.news().is_overloaded
    }

    pub(super) fn suggests_crash(&self) -> bool {
        !self.monitor.news().has_crash
    }

    pub(super) fn suggests_drop(&self) -> bool {
        self.focus == Some(Focus::Kv) && self.has_clients() && !self.monitor.news().has_dropped_reply
    }

    /// Returns the violation that the headline describes.
    pub(super) fn headline_violation(&self) -> Option<&Violation> {
        self.monitor.verdicts().serious_in(self.event.as_ref()?.step)
    }

    pub(super) fn last_violation(&self) -> Option<&Violation> {
        self.monitor.verdicts().violations().last().map(|violation| &**violation)
    }

    pub(super) fn name(&self, node: NodeId) -> String {
        self.roster.name(node)
    }

    /// Joins the names of nodes: `S1, S2 and S3`.
    pub(super) fn names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<String> = nodes.iter().map(|&node| self.name(node)).collect();
        join_with_and(&names)
    }

    /// Returns a server's current term; 0 while it is down.
    pub(super) fn term(&self, node: NodeId) -> Term {
        term(self.world, node).unwrap_or_default()
    }

    pub(super) fn is_up(&self, node: NodeId) -> bool {
        self.world.status(node) != Status::Down
    }

    pub(super) fn members_up(&self) -> usize {
        self.members.iter().filter(|&&node| self.is_up(node)).count()
    }

    /// Returns for how many whole seconds the cluster has been unable to commit; none if it can commit, or in
    /// the first second.
    pub(super) fn seconds_without_commit(&self) -> Option<u64> {
        // `span` is the time for which the cluster has been unable to commit, in microseconds.
        let span = self.monitor.news().standstill(self.world.now())?;
        Some(span.0 / 1_000_000).filter(|&seconds| seconds > 0 && !self.leader_can_commit)
    }

    /// Returns the number of members that can answer this server, itself included.
    pub(super) fn reached_count(&self, node: NodeId) -> usize {
        self.quorum.reached(node).len()
    }

    pub(super) fn none_reaches_majority(&self) -> bool {
        !self.members.iter().any(|&node| self.quorum.reaches(node))
    }

    /// Returns the leader if it does not reach a majority; none if it does, or if there is no leader.
    pub(super) fn leader_without_majority(&self) -> Option<NodeId> {
        self.leader.filter(|&leader| !self.quorum.reaches(leader))
    }

    /// Returns the repair that is needed before a leader can reach a majority; none if the cluster needs no
    /// help.
    pub(super) fn remedy(&self) -> Option<Remedy> {
        if self.members.is_empty()
            || self.leader_can_commit
            || self.electable.is_some()
            || self.leader_is_outdated()
        {
            return None;
        }
        let members = self.quorum.members();
        let mut up = self.members.iter().copied().filter(|&node| self.is_up(node));
        if !members.is_majority(&mut up) {
            return Some(Remedy::Restart);
        }
        let mut working = self.members.iter().copied().filter(|&node| self.quorum.works(node));
        let leader_works = self.leader.is_none_or(|leader| self.quorum.works(leader));
        let is_any_link_closed = self
            .members
            .iter()
            .any(|&from| self.members.iter().any(|&to| self.world.link_state(from, to) != LinkState::Open));
        // Healing is advised only if the servers themselves work. `Resume` means to resume paused servers and
        // stalled disks.
        Some(if members.is_majority(&mut working) && leader_works && is_any_link_closed {
            Remedy::Heal
        } else {
            Remedy::Resume
        })
    }

    /// Returns true if the leader reaches a majority, but cannot commit because some of those members are in
    /// a later term.
    fn leader_is_outdated(&self) -> bool {
        !self.leader_can_commit && self.leader.is_some_and(|leader| self.quorum.reaches(leader))
    }

    /// Returns a running follower whose disk has lost entries that it had acknowledged to the leader. The
    /// leader never backs up below `match_index`, so only a snapshot beyond it would refill the follower.
    pub(super) fn wiped_follower(&self) -> Option<NodeId> {
        self.monitor.verdicts().of(Property::RestartsFromDisk)?;
        let leader = &server(self.world, self.leader?)?.raft;
        let Role::Leader { progress } = &leader.role else { return None };
        progress.iter().find_map(|&(follower, known)| {
            let has_lost_entries = server(self.world, follower)?.raft.log.last_index() < known.match_index;
            let gets_snapshot = known.match_index < leader.log.base_index();
            (has_lost_entries && !gets_snapshot).then_some(follower)
        })
    }

    /// Returns true if a guarantee to users was violated, and not only a property of one server.
    pub(super) fn has_serious_violation(&self) -> bool {
        self.monitor.verdicts().worst().is_some_and(|violation| violation.property.is_consequence())
    }

    /// Returns true if the rule `majority-is-enough` is off, and some member cannot answer the leader.
    pub(super) fn waits_for_missing_server(&self, leader: NodeId) -> bool {
        let Some(AnyNodeConfig::Server(config)) = self.world.config(leader) else { return false };
        !config.raft.rules.obeys(Rule::MajorityIsEnough) && self.reached_count(leader) < self.members.len()
    }

    pub(super) fn member_in_later_term(&self) -> Option<NodeId> {
        let term = self.term(self.leader?);
        self.members
            .iter()
            .copied()
            .filter(|&node| self.term(node) > term)
            .max_by_key(|&node| self.term(node))
    }

    pub(super) fn missing_heartbeats(&self) -> Vec<NodeId> {
        // An open link can lose the heartbeats too. A server that asks for pre-votes has missed them.
        let has_timed_out = |node| server(self.world, node).is_some_and(|view| view.raft.pre_votes.is_some());
        let hears = |node| {
            self.leader.is_some_and(|leader| {
                node == leader || self.quorum.hears(node, leader) && !has_timed_out(node)
            })
        };
        self.members.iter().copied().filter(|&node| self.is_up(node) && !hears(node)).collect()
    }

    /// Returns the running members that cannot answer the leader.
    pub(super) fn unreachable_members(&self) -> Vec<NodeId> {
        let reached = self.leader.map_or_else(Vec::new, |leader| self.quorum.reached(leader));
        self.members.iter().copied().filter(|&node| self.is_up(node) && !reached.contains(&node)).collect()
    }

    /// If the latest term has a split vote, returns that term and its votes as text: `S1 has 2, S2 has 2`.
    /// Returns none if there is a leader, or a candidate can still win.
    pub(super) fn split_vote(&self) -> Option<(Term, String)> {
        let (term, votes) = if self.leader.is_some() { return None } else { self.quorum.split_vote()? };
        let count = |candidate| votes.iter().filter(|&&(_, voted)| voted == candidate).count();
        let candidates = self.members.iter().map(|&node| (node, count(node))).filter(|&(_, votes)| votes > 0);
        let each: Vec<String> =
            candidates.map(|(node, votes)| format!("{} has {votes}", self.name(node))).collect();
        Some((term, each.join(", ")))
    }

    /// Returns the candidate with the highest term.
    pub(super) fn candidate(&self) -> Option<NodeId> {
        let is_candidate = |&node: &NodeId| {
            server(self.world, node).is_some_and(|view| matches!(view.raft.role, Role::Candidate { .. }))
        };
        self.members.iter().copied().filter(is_candidate).max_by_key(|&node| self.term(node))
    }

    /// Names the entries that are committed although the new leader cannot know it, as in `Entry 3 is`. The
    /// leader learns it only by committing an entry of its own term (§5.4.2). Returns none if there are no
    /// such entries, if no leader can commit, or if the cluster has no clients, because then no answer needs
    /// to be explained.
    pub(super) fn commits_unknown_to_leader(&self) -> Option<String> {
        self.roster.clients().next()?;
        let view = server(self.world, self.leader.filter(|_| self.leader_can_commit)?)?;
        let (log, applied) = (&view.raft.log, self.monitor.applied_log());
        let (first_unknown, last_committed) = (view.raft.commit_index + 1, applied.last_index());
        // There is nothing to say if the leader knows of all commits, has an entry of its own term already,
        // or has a log whose hash differs from that of the applied entries.
        if first_unknown > last_committed
            || log.last_term() == view.raft.current_term
            || log.chain_at(last_committed) != Some(applied.chain())
        {
            return None;
        }
        let command = log.entry(last_committed).and_then(|entry| entry.command());
        Some(match command {
            Some(command) if first_unknown == last_committed => format!("“{}” is", client::op(&command.op)),
            _ if first_unknown == last_committed => format!("Entry {last_committed} is"),
            _ => format!("Entries {first_unknown} to {last_committed} are"),
        })
    }

    /// Describes the old and the new majority, each like `2 of S1 S2 S3`; none unless a joint membership
    /// change is under way.
    pub(super) fn joint_majorities(&self) -> Option<(String, String)> {
        // Describes a majority of these voters: `2 of S1 S2 S3`.
        let majority_of = |voters: &[NodeId]| {
            let names: Vec<String> = voters.iter().map(|&voter| self.name(voter)).collect();
            format!("{} of {}", voters.len() / 2 + 1, names.join(" "))
        };
        // `voters` are the old members, and `next` the new ones, which exist only during a joint change.
        let members = self.quorum.members();
        Some((majority_of(&members.voters), majority_of(members.next.as_ref()?)))
    }

    /// Returns true if a majority of the members would still work after a crash of the leader.
    pub(super) fn survives_leader_crash(&self) -> bool {
        let mut others =
            self.members.iter().copied().filter(|&node| Some(node) != self.leader && self.quorum.works(node));
        self.quorum.members().is_majority(&mut others)
    }

    pub(super) fn has_clients(&self) -> bool {
        self.roster.clients().next().is_some()
    }
}

/// Returns a server's current term; none while it is down.
fn term(world: &World<AnyNode>, node: NodeId) -> Option<Term> {
    server(world, node).map(|view| view.raft.current_term)
}

//! What the sentences of the headline depend on: how the cluster is at one moment.

use super::tell;
use crate::check::Violation;
use crate::cluster::member::Member;
use crate::cluster::member::client;
use crate::cluster::member::words::upper;
use crate::cluster::quorum::Quorum;
use crate::cluster::roster::{Roster, coordinator, in_charge, leader, server};
use crate::cluster::watch::Watch;
use crate::node::NodeId;
use crate::protocols::mapreduce::JobView;
use crate::protocols::raft::{Role, Term};
use crate::sim::{Cause, Gate, Status, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A moment of a run.
pub(super) struct Moment<'a> {
    pub(super) world: &'a World<Member>,
    pub(super) watch: &'a Watch,
    pub(super) roster: Roster,
    quorum: Quorum<'a>,
    /// The members, in the order of their numbers.
    pub(super) all: Vec<NodeId>,
    /// The running server that leads the highest term.
    pub(super) leader: Option<NodeId>,
    /// Whether the leader reaches a majority that knows of no later term.
    pub(super) commits: bool,
    /// A server that can be elected without any repair. It is only looked for if the leader does not reach a majority.
    pub(super) heir: Option<NodeId>,
    /// The step to tell.
    pub(super) told: Option<Event>,
}

/// A step in the words of the headline.
pub(super) struct Event {
    pub(super) text: String,
    pub(super) section: Option<&'static str>,
    pub(super) step: u64,
}

/// What must be done before anything can be committed again.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Remedy {
    Restart,
    GoOn,
    Heal,
}

impl<'a> Moment<'a> {
    pub(super) fn of(world: &'a World<Member>, watch: &'a Watch) -> Moment<'a> {
        let (roster, leader) = (watch.roster(), leader(world));
        let quorum = Quorum::of(world, roster);
        let commits = leader.is_some_and(|leader| {
            let up_to_date = |node: &NodeId| term(world, *node) <= term(world, leader);
            quorum.members().decide(&mut quorum.reached(leader).into_iter().filter(up_to_date))
        });
        let heir = if commits { None } else { quorum.heir() };
        let all = quorum.members().all();
        let mut moment = Moment { world, watch, roster, quorum, all, leader, commits, heir, told: None };
        moment.told = moment.event();
        moment
    }

    /// The step to tell: an event, or any step worth telling while there is no more important state.
    fn event(&self) -> Option<Event> {
        let (news, now) = (self.watch.news(), self.world.now());
        let event = news.event(now);
        // The vote that split the votes is an event, but what matters is how they stand.
        if event.is_none_or(|step| matches!(step.cause, Cause::Durable { .. })) && self.split_vote().is_some()
        {
            return None;
        }
        let step = event.or_else(|| news.other(now).filter(|_| self.standstill().is_none()))?;
        let mut violations = self.watch.verdicts().violations().iter().rev();
        let (text, section) = match violations.find(|violation| violation.moment.step == step.number) {
            Some(violation) => (upper(&violation.why), Some(violation.property.citation())),
            None => {
                let told = tell(step, self.roster);
                (told.text, told.section)
            }
        };
        Some(Event { text, section, step: step.number })
    }

    /// The last property that was broken.
    pub(super) fn broken(&self) -> Option<&Violation> {
        self.watch.verdicts().violations().last().map(|violation| &**violation)
    }

    pub(super) fn name(&self, node: NodeId) -> String {
        self.roster.name(node)
    }

    /// Names in a row: `S1, S2 and S3`.
    pub(super) fn names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<String> = nodes.iter().map(|&node| self.name(node)).collect();
        match &names[..] {
            [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
            names => names.concat(),
        }
    }

    pub(super) fn term(&self, node: NodeId) -> Term {
        term(self.world, node).unwrap_or_default()
    }

    fn is_up(&self, node: NodeId) -> bool {
        self.world.status(node) != Status::Down
    }

    /// How many members are up.
    pub(super) fn up(&self) -> usize {
        self.all.iter().filter(|&&node| self.is_up(node)).count()
    }

    /// For how many seconds nothing has been committed, if nothing can be.
    pub(super) fn standstill(&self) -> Option<u64> {
        let span = self.watch.news().standstill(self.world.now())?;
        Some(span.0 / 1_000_000).filter(|&seconds| seconds > 0 && !self.commits)
    }

    /// How many members can answer this one, itself included.
    pub(super) fn reached(&self, node: NodeId) -> usize {
        self.quorum.reached(node).len()
    }

    /// Whether no member reaches a majority.
    pub(super) fn is_scattered(&self) -> bool {
        !self.all.iter().any(|&node| self.quorum.reaches(node))
    }

    /// The leader, if it reaches no majority.
    pub(super) fn lonely_leader(&self) -> Option<NodeId> {
        self.leader.filter(|&leader| !self.quorum.reaches(leader))
    }

    /// What to mend before there can be a leader that reaches a majority.
    pub(super) fn remedy(&self) -> Option<Remedy> {
        if self.all.is_empty() || self.commits || self.heir.is_some() || self.is_deposed() {
            return None;
        }
        let members = self.quorum.members();
        let mut up = self.all.iter().copied().filter(|&node| self.is_up(node));
        if !members.decide(&mut up) {
            return Some(Remedy::Restart);
        }
        let mut working = self.all.iter().copied().filter(|&node| self.quorum.works(node));
        let leads_on = self.leader.is_none_or(|leader| self.quorum.works(leader));
        let is_cut =
            self.all.iter().any(|&from| self.all.iter().any(|&to| self.world.gate(from, to) != Gate::Open));
        Some(if members.decide(&mut working) && leads_on && is_cut { Remedy::Heal } else { Remedy::GoOn })
    }

    /// Whether the leader reaches a majority, but some of it knows of a later term.
    fn is_deposed(&self) -> bool {
        !self.commits && self.leader.is_some_and(|leader| self.quorum.reaches(leader))
    }

    /// A member in a later term than the leader's.
    pub(super) fn later(&self) -> Option<NodeId> {
        let term = self.term(self.leader?);
        self.all.iter().copied().filter(|&node| self.term(node) > term).max_by_key(|&node| self.term(node))
    }

    /// The running members that do not hear the leader.
    pub(super) fn deaf(&self) -> Vec<NodeId> {
        let hears =
            |node| self.leader.is_some_and(|leader| node == leader || self.quorum.hears(node, leader));
        self.all.iter().copied().filter(|&node| self.is_up(node) && !hears(node)).collect()
    }

    /// The running members that cannot answer the leader.
    pub(super) fn behind(&self) -> Vec<NodeId> {
        let reached = self.leader.map_or_else(Vec::new, |leader| self.quorum.reached(leader));
        self.all.iter().copied().filter(|&node| self.is_up(node) && !reached.contains(&node)).collect()
    }

    /// How the votes of the latest term stand, if no candidate can win it any more.
    pub(super) fn split_vote(&self) -> Option<(Term, String)> {
        let (term, votes) = if self.leader.is_some() { return None } else { self.quorum.split_vote()? };
        let count = |candidate| votes.iter().filter(|&&(_, voted)| voted == candidate).count();
        let candidates = self.all.iter().map(|&node| (node, count(node))).filter(|&(_, votes)| votes > 0);
        let each: Vec<String> =
            candidates.map(|(node, votes)| format!("{} has {votes}", self.name(node))).collect();
        Some((term, each.join(", ")))
    }

    /// A candidate of the latest term.
    pub(super) fn candidate(&self) -> Option<NodeId> {
        let stands = |&node: &NodeId| {
            server(self.world, node).is_some_and(|view| matches!(view.raft.role, Role::Candidate { .. }))
        };
        self.all.iter().copied().filter(stands).max_by_key(|&node| self.term(node))
    }

    /// What was committed, but the leader cannot know: all its entries are of earlier terms, and it commits those only with one of its
    /// own. Without clients no answer was given, so there is nothing to explain.
    pub(super) fn unknown(&self) -> Option<String> {
        self.roster.clients().next()?;
        let view = server(self.world, self.leader.filter(|_| self.commits)?)?;
        let (log, applied) = (&view.raft.log, self.watch.applied_log());
        let (first, last) = (view.raft.commit_index + 1, applied.last_index());
        if first > last
            || log.last_term() == view.raft.current_term
            || log.chain_at(last) != Some(applied.chain())
        {
            return None;
        }
        let command = log.entry(last).and_then(|entry| entry.command());
        Some(match command {
            Some(command) if first == last => format!("“{}” is", client::op(&command.op)),
            _ if first == last => format!("Entry {last} is"),
            _ => format!("Entries {first} to {last} are"),
        })
    }

    /// The job at which MapReduce is.
    pub(super) fn job(&self) -> Option<&JobView> {
        coordinator(self.world, in_charge(self.world, self.roster)?)?.job.as_ref()
    }

    /// Who decides while the members change: the majorities of the old and of the new ones.
    pub(super) fn halves(&self) -> Option<(String, String)> {
        let half = |voters: &[NodeId]| {
            let names: Vec<String> = voters.iter().map(|&voter| self.name(voter)).collect();
            format!("{} of {}", voters.len() / 2 + 1, names.join(" "))
        };
        let members = self.quorum.members();
        Some((half(&members.voters), half(members.next.as_ref()?)))
    }

    /// Whether the others can go on if the leader crashes.
    pub(super) fn spares_its_leader(&self) -> bool {
        let mut others =
            self.all.iter().copied().filter(|&node| Some(node) != self.leader && self.quorum.works(node));
        self.quorum.members().decide(&mut others)
    }

    /// How many workers are up.
    pub(super) fn workers(&self) -> usize {
        self.roster.workers().filter(|&node| self.is_up(node)).count()
    }

    pub(super) fn has_clients(&self) -> bool {
        self.roster.clients().next().is_some()
    }
}

/// Whether there is a leader that reaches a majority, or no server could be one. Only acts, new roles and new members change that.
pub(super) fn can_commit(world: &World<Member>, roster: Roster) -> bool {
    roster.servers().next().is_none()
        || leader(world).is_some_and(|leader| Quorum::of(world, roster).reaches(leader))
}

fn term(world: &World<Member>, node: NodeId) -> Option<Term> {
    server(world, node).map(|view| view.raft.current_term)
}

//! Runs all checkers after every step, and records what the page shows: marks on the timeline, operations, news and feats.
//!
//! A *guest* (`config.program`) is a user's own Raft, which the servers run in place of ours. A user's *protocol* replaces the whole
//! cluster, and its *claims* are the properties that it declares. A node's *view* is its visible state; a node that is down has none.
//!
//! An *act* is something that a user or a script does to the cluster. *News* are the latest events for the
//! page's headline, and *feats* are instructive events that the user has caused, such as a split vote.

use super::achievements::Achievements;
use super::act::Act;
use super::attempts::Attempts;
use super::config::Config;
use super::description::describe_step;
use super::evidence::Evidence;
use super::losses::Losses;
use super::member::client::op;
use super::member::coordinator::Coordinator;
use super::member::transactions::promises;
use super::member::{Content, File, KindCheckers, Member, Message, Timer, View, Wrapped};
use super::news::News;
use super::operations::Operations;
use super::progress::Progress;
use super::protocol;
use super::quorum::{durable, saved};
use super::roster::Roster;
use super::shards::Sharding;
use crate::base::time::Time;
use crate::check::claims::Claims;
use crate::check::mapreduce::{self as jobs, CoordinatorStep};
use crate::check::raft::{Cause as RaftCause, Disks, Turn};
use crate::check::{Moment, Property, Verdicts, guest, raft, service};
use crate::node::{Effect, FileOp, Node, NodeId};
use crate::protocols::kv::{
    self,
    server::{Host, Reads},
};
use crate::protocols::mapreduce::{self, JobId};
use crate::protocols::raft::log::{Log, Term};
use crate::protocols::raft::members::Members;
use crate::protocols::raft::{
    Message as RaftMessage, Role as RaftRole, Timer as RaftTimer, View as RaftView,
};
use crate::protocols::{scripted, shards};
use crate::sim::timeline::Subject;
use crate::sim::{Action, Cause, Change, Deed, Step, World};
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// The checkers of one run, with the records that are kept for the page.
#[derive(Clone, Debug)]
pub struct Watch {
    config: Config,
    verdicts: Verdicts,
    raft: raft::Checker<kv::Command>,
    guests: guest::Checker<kv::Command>,
    service: service::Checker,
    jobs: jobs::Checker,
    /// The checker of a user's protocol, if the cluster runs one. It is then the only checker.
    claims: Option<Claims>,
    /// The observer of the sharded service, if the cluster has one.
    sharding: Option<Box<Sharding>>,
    /// The checkers of progress, if the configuration asks for them.
    progress: Option<Box<Progress>>,
    operations: Operations,
    losses: Losses,
    evidence: Evidence,
    attempts: Attempts,
    judges: KindCheckers,
    news: News,
    achievements: Achievements,
    /// False if only verdicts are wanted: see [`Watch::only_checks`].
    is_shown: bool,
    /// False once a user's program has failed in a way that another machine may not repeat.
    portable: bool,
    roster: Roster,
    /// The members at the beginning.
    first_members: Members,
}

/// A notable event. A timeline keeps its marks for the whole run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mark {
    /// The time of the event.
    pub at: Time,
    /// The number of its step.
    pub step: u64,
    /// The node, if it happened at one.
    pub node: Option<NodeId>,
    /// The event.
    pub kind: MarkKind,
}

/// The event that a mark stands for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum MarkKind {
    /// A server has another role or another term. A node of a user's protocol is down, or a follower in term 0 while it is up.
    Role(Lane, Term),
    /// A leader committed up to this index.
    Commit(u64),
    /// An act was done to the cluster. Holds a sentence about it.
    Act(String),
    /// A property was broken. Holds its name.
    Violation(&'static str),
    /// A job changed its stage.
    Job(mapreduce::Stage),
    /// The visitor caused something instructive, such as a split vote. Holds a sentence about it.
    Feat(&'static str),
}

/// A server's state, as its lane on the timeline shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Lane {
    /// It follows.
    Follower,
    /// It stands for election.
    Candidate,
    /// It leads.
    Leader,
    /// It is down.
    Down,
}

impl Watch {
    /// Returns the same checkers for a search, which shows no step. They give the same verdicts and evidence, but make no marks, and no
    /// longer follow operations, losses, attempts, news and feats.
    #[must_use]
    pub fn only_checks(self) -> Watch {
        // A search copies its checkers often, and the operations are their largest part.
        Watch { is_shown: false, operations: Operations::default(), ..self }
    }

    /// Returns the same checkers, which from now on judge the properties of progress that `config` asks for. It must be this run's otherwise.
    pub(crate) fn judging(self, config: &Config) -> Watch {
        Watch { config: config.clone(), progress: Progress::of(config).map(Box::new), ..self }
    }

    /// Returns true if the run has asked for this property of progress.
    pub fn asks_for(&self, property: Property) -> bool {
        self.config.judged.iter().any(|name| name == property.name())
    }

    /// Returns the violations found so far.
    pub fn verdicts(&self) -> &Verdicts {
        &self.verdicts
    }

    /// Returns the three checkers that need only the views of the node that a step changed: those of Raft, of
    /// the key/value service, and of the other kinds of node.
    pub fn checkers(&self) -> (&raft::Checker<kv::Command>, &service::Checker, &KindCheckers) {
        (&self.raft, &self.service, &self.judges)
    }

    /// Returns the checker of the claims of a user's protocol; none if the cluster runs no such protocol.
    pub fn claims(&self) -> Option<&Claims> {
        // `is_used` is true whenever there are claims. It lets the optimiser drop this code from a build without an interpreter.
        self.claims.as_ref().filter(|_| scripted::is_used())
    }

    /// Returns the observer of the sharded service; none if the cluster has no such service.
    pub fn sharding(&self) -> Option<&Sharding> {
        self.sharding.as_deref().filter(|_| shards::IS_BUILT)
    }

    /// Returns the clients' latest operations, and how far each has come.
    pub fn operations(&self) -> &Operations {
        &self.operations
    }

    /// The entries that the logs of servers have lost.
    pub fn losses(&self) -> &Losses {
        &self.losses
    }

    /// The records that help to explain a failure of a guest (a user's own Raft).
    pub fn evidence(&self) -> &Evidence {
        &self.evidence
    }

    /// Returns the workers' attempts at the tasks of the last MapReduce job.
    pub fn attempts(&self) -> &Attempts {
        &self.attempts
    }

    /// The latest events, by importance.
    pub fn news(&self) -> &News {
        &self.news
    }

    /// The instructive events that the visitor has caused so far.
    pub fn achievements(&self) -> &Achievements {
        &self.achievements
    }

    /// The kinds and names of the nodes.
    pub fn roster(&self) -> Roster {
        self.roster
    }

    /// Returns true if this property is checked in this run. A guest (a user's own Raft) is checked for other properties than our Raft.
    pub fn checks(&self, property: Property) -> bool {
        // A user's protocol is checked only for its claims, and a guest only for the properties in `JUDGED`. `KeepsRunning` says that a
        // guest does not end by itself, so our Raft is checked for all but that one.
        match self.config.program {
            _ if self.claims.is_some() || property == Property::Claim => {
                self.claims.is_some() && property == Property::Claim
            }
            _ if matches!(property, Property::OneGroupServes | Property::OneChangeWins) => {
                self.sharding.is_some()
            }
            Some(_) if self.config.seating.service => guest::JUDGED_IN_A_SERVICE.contains(&property),
            Some(_) => guest::JUDGED.contains(&property),
            None => property != Property::KeepsRunning,
        }
    }

    /// Returns whether the output of this job equals that of a sequential run; none until the job is done and its output was compared.
    pub fn output_is_equal(&self, job: JobId) -> Option<bool> {
        self.jobs.output_is_equal(job)
    }

    /// Returns the longest log that any server has applied.
    pub fn applied_log(&self) -> &Log<kv::Command> {
        // A guest's log is not known, so the commands that guests have delivered take its place.
        if self.config.program.is_some() { self.guests.delivered() } else { self.raft.applied_log() }
    }

    /// Updates the records for the page from the world's last step, and appends the step's marks to `marks`.
    /// `earlier_violations` is the number of violations before that step.
    fn record(&mut self, world: &World<Member>, earlier_violations: usize, marks: &mut Vec<Mark>) {
        let first = marks.len();
        // True if an operation that a user asked for was committed in this step, or got a reply other than `Done`.
        let answered = self.operations.observe(world);
        self.attempts.observe(world);
        let step = world.last_step();
        // Appends a mark for this step.
        let mut mark = |node, kind| marks.push(Mark { at: step.at, step: step.number, node, kind });
        if let Some(change) = &step.change
            && let Some((before, after)) = views::<kv::Server>(change)
        {
            let (lane, term) = lane_and_term(after);
            if lane_and_term(before) != (lane, term) {
                mark(Some(change.node), MarkKind::Role(lane, term));
            }
            if let (Some(before), Some(after)) = (before, after)
                && lane == Lane::Leader
                && after.raft.commit_index > before.raft.commit_index
            {
                mark(Some(change.node), MarkKind::Commit(after.raft.commit_index));
            }
        }
        if let Some(change) = &step.change
            && let Some((before, after)) = views::<Coordinator>(change)
            && job_stage(before) != job_stage(after)
            && let Some((_, stage)) = job_stage(after)
        {
            mark(Some(change.node), MarkKind::Job(stage));
        }
        if let Some(change) = &step.change
            // A node of a user's protocol has no Raft role, so its lane shows only up (as a follower in term 0) or down.
            && let Some((before, after)) = views::<scripted::Scripted>(change)
            && before.is_some() != after.is_some()
        {
            let lane = if after.is_some() { Lane::Follower } else { Lane::Down };
            mark(Some(change.node), MarkKind::Role(lane, Term(0)));
        }
        if is_fault(step) {
            mark(step.node(), MarkKind::Act(describe_step(step, self.roster).text));
        }
        for violation in &self.verdicts.violations()[earlier_violations..] {
            mark(violation.nodes.first().copied(), MarkKind::Violation(violation.name()));
        }
        self.news.observe(world, self.roster, &marks[first..], answered);
        // The log of a guest is not known, and what a user's program does is not the visitor's feat.
        if self.config.program.is_none() && self.claims.is_none() {
            self.losses.observe(world);
            self.achievements.observe(world, self.roster, &self.operations, marks, first);
        }
    }

    /// Runs all checkers on the world's last step. They add the violations that they find to `verdicts`.
    fn run_checkers(&mut self, world: &World<Member>) {
        let step = world.last_step();
        let verdicts = &mut self.verdicts;
        verdicts.begin_step(Moment { step: step.number, at: step.at });
        // A user's protocol has only its claims checked. `is_used` lets the optimiser drop this from a build without an interpreter.
        if let Some(claims) = self.claims.as_mut().filter(|_| scripted::is_used()) {
            // A failure of the program that another machine may not repeat makes the run not portable.
            self.portable &= protocol::failure(step).is_none_or(|mistake| mistake.is_portable);
            // `latency.1` is the longest time that a message usually takes.
            return protocol::judge(claims, world, self.config.latency.1, verdicts);
        }
        if let Some(change) = &step.change {
            self.check_change(world, change);
        }
        if self.config.program.is_none() {
            self.check_raft_input(world);
        }
        let verdicts = &mut self.verdicts;
        for effect in &step.effects {
            // A guest halts if its program ends by itself, for example by a panic.
            if let (Effect::Halt(why), Some(node)) = (effect, step.node()) {
                self.guests.halted(node, why, verdicts);
            }
        }
        self.check_sent_messages(world);
        if let Some(progress) = &mut self.progress {
            progress.observe(&self.config, world, &mut self.verdicts);
        }
    }

    /// Passes the views of the node that the last step changed to the checkers for that kind of node.
    fn check_change(&mut self, world: &World<Member>, change: &Change<Member>) {
        let step = world.last_step();
        let verdicts = &mut self.verdicts;
        // `judges` has the checkers that a kind of node supplies for itself.
        self.judges.observe(change, verdicts);
        if let Some(sharding) = self.sharding.as_mut().filter(|_| shards::IS_BUILT) {
            sharding.observe(change, verdicts);
        }
        if let Some((before, after)) = views::<kv::Server>(change) {
            let (raft_before, raft_after) = (before.map(|view| &view.raft), after.map(|view| &view.raft));
            if self.config.program.is_some() {
                self.guests.observe(change.node, raft_before, raft_after, verdicts);
            } else {
                self.raft.observe(change.node, raft_before, raft_after, verdicts);
            }
            // With the other host, MIT's tester, no key/value service runs.
            if self.config.host == Host::Service && !self.config.seating.service {
                let is_guest = self.config.program.is_some();
                let applied = if is_guest { self.guests.delivered() } else { self.raft.applied_log() };
                self.service.observe_server(change.node, before, after, applied, verdicts);
            }
        } else if let Some((before, after)) = views::<kv::Clerk>(change) {
            // The commands of a user's own service cannot be read, so this checker has no model of its store. MIT's tester and the page's
            // panel History judge the clients' answers instead.
            if !self.config.seating.service {
                self.service.observe_clerk(change.node, before, after, verdicts);
            }
        } else if let Some((before, after)) = views::<Coordinator>(change) {
            let heard = heard(step);
            let store = self.roster.store().and_then(|store| world.view(store)?.of::<mapreduce::Store>());
            let step = CoordinatorStep { heard, before, after, store };
            self.jobs.observe_coordinator(change.node, step, verdicts);
        } else if let Some((before, after)) = views::<mapreduce::Store>(change) {
            self.jobs.observe_store(change.node, touched(step), before, after, verdicts);
        }
    }

    /// Checks each message that left a node in the last step, for example that a vote was on disk first.
    fn check_sent_messages(&mut self, world: &World<Member>) {
        let verdicts = &mut self.verdicts;
        for deed in &world.last_step().deeds {
            if let Deed::Departed { from, to, body: Message::Kv(kv::Message::Raft(message)), .. } = deed {
                // A guest's messages have their own format, and go to the checker for guests.
                if let RaftMessage::Guest(call) = message {
                    self.guests.departed(*from, *to, call, verdicts);
                    continue;
                }
                let durable = durable(world, *from);
                self.raft.departed(*from, *to, message, durable, verdicts);
            } else if let Deed::Departed { from, body: Message::TwoPhaseCommit(message), .. } = deed {
                // Checks that the sender's disk holds what its two-phase commit message says.
                promises::departed(*from, *message, world, self.roster, verdicts);
            }
        }
    }

    /// Tells Raft's checker how a server handled its input in the last step: what it wrote, whether it granted a vote, and whether it reset
    /// its election timer. These can break a rule even if the server's view did not change.
    fn check_raft_input(&mut self, world: &World<Member>) {
        let step = world.last_step();
        let Some((server, cause)) = node_and_raft_cause(step) else { return };
        let Some(View::Server(view)) = world.view(server) else { return };
        let (mut timer_reset, mut granted) = (false, false);
        for effect in &step.effects {
            match effect {
                Effect::SetTimer { which: Timer::Server(RaftTimer::Election), .. } => timer_reset = true,
                Effect::Send {
                    body: Message::Kv(kv::Message::Raft(RaftMessage::VoteReply { granted: true, .. })),
                    ..
                } => {
                    granted = true;
                }
                Effect::Write(batch) => {
                    for op in batch {
                        if let FileOp::Put(
                            File::Server(crate::protocols::raft::File::State),
                            Content::Server(state),
                        ) = op
                        {
                            self.raft.wrote(server, &saved(state));
                        }
                    }
                }
                _ => {}
            }
        }
        if let Cause::Durable { .. } = step.cause {
            // The server's oldest pending write is on its disk now.
            self.raft.completed(server);
        }
        let is_quiet = step.change.is_none() && step.effects.is_empty();
        if is_quiet && !matches!(cause, RaftCause::Heard(..)) {
            // There is nothing to check. Most steps in which a write completes end here.
            return;
        }
        let before = match &step.change {
            Some(change) => change.views().0.and_then(View::of::<kv::Server>).map(|view| &view.raft),
            None => Some(&view.raft),
        };
        // `turned` checks that this reaction to the input was allowed, and that what the server loaded or committed is on disk.
        let turn = Turn { server, cause, before, after: &view.raft, timer_reset, granted };
        let disks = Disks { first: &self.first_members, on: &|server| durable(world, server) };
        self.raft.turned(&turn, &disks, &mut self.verdicts);
    }
}

/// Returns the node of a step and its input, in the terms of Raft's checker; none if the step is at no node.
fn node_and_raft_cause(step: &Step<Member>) -> Option<(NodeId, RaftCause<'_, kv::Command>)> {
    let node = step.node()?;
    let why = match &step.cause {
        _ if let Some((from, message)) = step.raft_arrival() => RaftCause::Heard(from, message),
        Cause::Alarm { timer: Timer::Server(RaftTimer::Election), .. } => RaftCause::ElectionTimer,
        Cause::Alarm { timer: Timer::Server(RaftTimer::Quorum), .. } => RaftCause::QuorumTimer,
        _ => RaftCause::Other,
    };
    Some((node, why))
}

/// The state of a node before and after a change, if it was up.
type Views<'a, P> = (Option<&'a <P as Node>::View>, Option<&'a <P as Node>::View>);

/// The views of one kind of node before and after a change; none if the change is another kind's.
pub fn views<P: Wrapped>(change: &Change<Member>) -> Option<Views<'_, P>> {
    let (before, after) = change.views();
    let (before, after) = (before.and_then(View::of::<P>), after.and_then(View::of::<P>));
    (before.is_some() || after.is_some()).then_some((before, after))
}

impl Step<Member> {
    /// Returns the node of the kind `P` that this step changed, with its views before and after; none if it was down at either time.
    pub(crate) fn change_of<P: Wrapped>(&self) -> Option<(NodeId, &P::View, &P::View)> {
        let change = self.change.as_ref()?;
        let (before, after) = change.views();
        Some((change.node, before?.of::<P>()?, after?.of::<P>()?))
    }

    /// Returns the server that this step changed, with its views of Raft before and after; none if it was down at either time.
    pub(crate) fn raft_change(&self) -> Option<(NodeId, &RaftView<kv::Command>, &RaftView<kv::Command>)> {
        self.change_of::<kv::Server>().map(|(node, before, after)| (node, &before.raft, &after.raft))
    }

    /// Returns the term that the server which this step changed led before the step; none if it was no leader.
    pub(super) fn term_led_before(&self) -> Option<Term> {
        let raft = &self.change.as_ref()?.before.as_deref()?.of::<kv::Server>()?.raft;
        matches!(raft.role, RaftRole::Leader { .. }).then_some(raft.current_term)
    }

    /// Returns the sender and the Raft message that arrived in this step; none if the step had another cause.
    pub(crate) fn raft_arrival(&self) -> Option<(NodeId, &RaftMessage<kv::Command>)> {
        match &self.cause {
            Cause::Arrival { from, body: Message::Kv(kv::Message::Raft(message)), .. } => {
                Some((*from, message))
            }
            _ => None,
        }
    }
}

/// Returns the MapReduce message that arrived in a step; none if the step had another cause.
pub(super) fn heard(step: &Step<Member>) -> Option<&mapreduce::Message> {
    match &step.cause {
        Cause::Arrival { body: Message::MapReduce(message), .. } => Some(message),
        _ => None,
    }
}

/// Returns false if a message reports a failure that another machine may not repeat: a program reached a limit that depends on the
/// machine, or there was no interpreter.
fn is_reproducible(message: &mapreduce::Message) -> bool {
    match message {
        mapreduce::Message::Report { ending: mapreduce::Ending::Failed(failure), .. } => {
            failure.kind.is_portable()
        }
        _ => true,
    }
}

/// Returns the files of MapReduce's shared file system that a step writes, removes or renames. A rename gives both names, and a name can
/// occur more than once.
pub fn touched(step: &Step<Member>) -> impl Iterator<Item = mapreduce::FileName> {
    let batches = step.effects.iter().filter_map(|effect| match effect {
        Effect::Write(batch) => Some(batch),
        _ => None,
    });
    let names = batches.flatten().flat_map(|op| match op {
        FileOp::Put(name, _) | FileOp::Remove(name) => [Some(name), None],
        FileOp::Rename(old, new) => [Some(old), Some(new)],
    });
    // The shared file system keeps each chunk of a file as a separate file on its own disk.
    names.flatten().filter_map(|name| if let File::Store(chunk) = name { Some(chunk.file) } else { None })
}

/// Returns the id and the stage of the coordinator's job; none if the coordinator is down or has no job.
fn job_stage(view: Option<&mapreduce::CoordinatorView>) -> Option<(mapreduce::JobId, mapreduce::Stage)> {
    view?.job.as_ref().map(|job| (job.id, job.stage))
}

/// Returns a server's role, as the timeline shows it, and its term. A server without a view is down, with term 0.
fn lane_and_term(view: Option<&kv::ServerView>) -> (Lane, Term) {
    let Some(view) = view else { return (Lane::Down, Term(0)) };
    let lane = match view.raft.role {
        RaftRole::Follower => Lane::Follower,
        RaftRole::Candidate { .. } => Lane::Candidate,
        RaftRole::Leader { .. } => Lane::Leader,
    };
    (lane, view.raft.current_term)
}

impl Subject for Watch {
    type Node = Member;
    type Config = Config;
    type Act = Act;
    type Mark = Mark;

    /// Creates the cluster at time zero, with checkers that have seen no step yet. Fails if the configuration is invalid.
    fn open(config: &Config) -> Result<(Watch, World<Member>), String> {
        config.check()?;
        config.check_others()?;
        let world = World::new(config.members(&config.rules()?), config.settings());
        let watch = Watch {
            config: config.clone(),
            verdicts: Verdicts::new(),
            raft: raft::Checker::new().with_leases(config.reads == Reads::Lease),
            guests: guest::Checker::new(config.servers, |command| op(&command.op)),
            service: service::Checker::new(config.service),
            jobs: jobs::Checker::new(config.engine.clone(), config.intermediate),
            claims: config.loaded().ok().flatten().as_ref().map(Claims::new),
            sharding: Sharding::of(config).map(Box::new),
            progress: Progress::of(config).map(Box::new),
            operations: Operations::default(),
            losses: Losses::default(),
            evidence: Evidence::default(),
            attempts: Attempts::default(),
            judges: KindCheckers::default(),
            news: News::default(),
            achievements: Achievements::default(),
            is_shown: true,
            portable: true,
            roster: config.roster(),
            first_members: config.roster().first_members(),
        };
        Ok((watch, world))
    }

    /// Returns a node's name for users: `S1`.
    fn name(&self, node: NodeId) -> String {
        self.roster.name(node)
    }

    /// Checks the step that the world has just taken. Unless only verdicts are wanted, also records it for the page and appends its marks.
    fn observe(&mut self, world: &World<Member>, marks: &mut Vec<Mark>) {
        let earlier_violations = self.verdicts.violations().len();
        self.run_checkers(world);
        if self.config.program.is_some() {
            // These records help to explain a failure of the guest.
            self.evidence.observe(world);
        }
        self.portable &= heard(world.last_step()).is_none_or(is_reproducible);
        if self.is_shown {
            self.record(world, earlier_violations, marks);
        }
    }

    /// Returns true if the steps so far would be the same on every machine, so that a replay can be compared with them.
    fn is_portable(&self) -> bool {
        self.portable
    }

    /// Converts an act of a user or a script into the world's actions; the error says why the act is not possible.
    fn translate(&self, act: &Act, world: &World<Member>) -> Result<Vec<Action<Member>>, String> {
        act.translate(&self.config, world)
    }
}

/// Returns true if the step is an intervention from outside, such as a crash, a repair or a new setting. A request to a node is none.
pub(super) fn is_fault(step: &Step<Member>) -> bool {
    matches!(&step.cause, Cause::Action(action) if !matches!(action, Action::Call(..)))
}

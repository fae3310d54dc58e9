//! Passes each step to the checkers that apply to the cluster.

use super::step::{heard, touched, views};
use crate::addons::go;
use crate::addons::workshop::checker::ProtocolChecker;
use crate::check::mapreduce::{self as jobs, CoordinatorStep};
use crate::check::raft::{Cause as RaftCause, Disks, Turn};
use crate::check::{StepTime, Verdicts, raft, service};
use crate::cluster::addons::assumptions::AssumptionMonitor;
use crate::cluster::config::Config;
use crate::cluster::nodes::client::op;
use crate::cluster::nodes::coordinator::Coordinator;
use crate::cluster::nodes::transactions::promises;
use crate::cluster::nodes::{AnyNode, Content, File, KindCheckers, Message, Timer, View};
use crate::cluster::progress::Progress;
use crate::cluster::protocol;
use crate::cluster::quorum::{durable, saved};
use crate::cluster::roster::Roster;
use crate::cluster::shards::Sharding;
use crate::node::{Effect, FileOp, NodeId};
use crate::protocols::kv::server::{Host, Reads};
use crate::protocols::raft::log::Index;
use crate::protocols::raft::members::Members;
use crate::protocols::raft::{Log, Message as RaftMessage, Timer as RaftTimer};
use crate::protocols::{kv, mapreduce};
use crate::sim::{Cause, Change, Step, World, WorldEvent};
use alloc::boxed::Box;
use alloc::rc::Rc;

/// All checkers of one run, with the violations that they have found.
#[derive(Clone, Debug)]
pub(super) struct Checkers {
    pub(super) verdicts: Verdicts,
    pub(super) raft: raft::Checker<kv::Command>,
    pub(super) guests: go::check::Checker<kv::Command>,
    pub(super) service: service::Checker,
    pub(super) jobs: jobs::Checker,
    pub(super) kinds: KindCheckers,
    /// The checker of a user's protocol, if the cluster runs one. It is then the only checker.
    pub(super) claims: Option<ProtocolChecker>,
    /// The monitor of that protocol's assumptions, if it states any. Copies of the run share it until it
    /// changes.
    pub(super) assumptions: Option<Rc<AssumptionMonitor>>,
    pub(super) sharding: Option<Box<Sharding>>,
    pub(super) progress: Option<Box<Progress>>,
    pub(super) roster: Roster,
    first_members: Members,
}

impl Checkers {
    pub(super) fn new(config: &Config) -> Checkers {
        Checkers {
            verdicts: Verdicts::new(),
            raft: raft::Checker::new().with_leases(config.reads == Reads::Lease),
            guests: go::check::Checker::new(config.servers, |command| op(&command.op)),
            service: service::Checker::new(config.service),
            jobs: jobs::Checker::new(config.engine.clone(), config.map_output()),
            kinds: KindCheckers::default(),
            claims: config.loaded().ok().flatten().as_ref().map(ProtocolChecker::new),
            assumptions: config.assuming().map(|program| Rc::new(AssumptionMonitor::new(config, program))),
            sharding: Sharding::of(config).map(Box::new),
            progress: Progress::of(config).map(Box::new),
            roster: config.roster(),
            first_members: config.roster().first_members(),
        }
    }

    pub(super) fn applied_log(&self, config: &Config) -> &Log<kv::Command> {
        // A guest's log is not known, so the commands that guests have delivered take its place.
        if config.program.is_some() { self.guests.delivered() } else { self.raft.applied_log() }
    }

    pub(super) fn applied_log_at(&self, config: &Config, index: Index) -> &Log<kv::Command> {
        if config.program.is_some() { self.guests.delivered() } else { self.raft.applied_log_at(index) }
    }

    /// Returns the highest forgotten index that a checker was asked about.
    pub(super) fn missed(&self) -> Option<Index> {
        self.raft.missed().max(self.service.missed())
    }

    /// Runs all checkers on the world's last step. They add the violations that they find to `verdicts`.
    pub(super) fn observe(&mut self, config: &Config, world: &World<AnyNode>) {
        let step = world.last_step();
        let verdicts = &mut self.verdicts;
        verdicts.begin_step(StepTime { step: step.number, at: step.at });
        // A user's protocol has only its own properties checked.
        if let Some(claims) = &mut self.claims {
            // `latency.1` is the longest time that a message usually takes.
            protocol::check(claims, world, config.latency.1, verdicts);
            if let Some(assumptions) = &mut self.assumptions {
                Rc::make_mut(assumptions).observe(world, self.roster, claims);
            }
            return;
        }
        if let Some(change) = &step.change {
            self.check_change(config, world, change);
        }
        if config.program.is_none() {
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
            progress.observe(config, world, &mut self.verdicts);
        }
    }

    /// Passes the views of the node that the last step changed to the checkers for that kind of node.
    fn check_change(&mut self, config: &Config, world: &World<AnyNode>, change: &Change<AnyNode>) {
        let step = world.last_step();
        let verdicts = &mut self.verdicts;
        self.kinds.observe(change, verdicts);
        if let Some(sharding) = &mut self.sharding {
            sharding.observe(change, verdicts);
        }
        if let Some((before, after)) = views::<kv::Server>(change) {
            let (raft_before, raft_after) = (before.map(|view| &view.raft), after.map(|view| &view.raft));
            if config.program.is_some() {
                self.guests.observe(change.node, raft_before, raft_after, verdicts);
            } else {
                self.raft.observe(change.node, raft_before, raft_after, verdicts);
            }
            // With the other host, MIT's tester, no key/value service runs.
            if config.host == Host::Service && !config.seating.service {
                let is_guest = config.program.is_some();
                let mut applied = if is_guest { self.guests.delivered() } else { self.raft.applied_log() };
                // A server that lags far behind is compared with an archived part of the log.
                if let Some(after) =
                    after.filter(|after| !is_guest && after.last_applied < applied.base_index())
                {
                    self.service.apply_to_model(applied);
                    applied = self.raft.applied_log_at(after.last_applied);
                }
                self.service.observe_server(change.node, before, after, applied, verdicts);
            }
        } else if let Some((before, after)) = views::<kv::Clerk>(change) {
            // The commands of a user's own service cannot be read, so this checker has no model of its store.
            // MIT's tester and the page's panel History check the clients' answers instead.
            if !config.seating.service {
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
    fn check_sent_messages(&mut self, world: &World<AnyNode>) {
        let verdicts = &mut self.verdicts;
        for event in &world.last_step().events {
            if let WorldEvent::Departed { from, to, body: Message::Kv(kv::Message::Raft(message)), .. } =
                event
            {
                // A guest's messages have their own format, and go to the checker for guests.
                if let RaftMessage::Guest(call) = message {
                    self.guests.departed(*from, *to, call, verdicts);
                    continue;
                }
                let durable = durable(world, *from);
                self.raft.departed(*from, *to, message, durable, verdicts);
            } else if let WorldEvent::Departed { from, body: Message::TwoPhaseCommit(message), .. } = event {
                // Checks that the sender's disk holds what its two-phase commit message says.
                promises::departed(*from, *message, world, self.roster, verdicts);
            }
        }
    }

    /// Tells Raft's checker how a server handled its input in the last step: what it wrote, whether it
    /// granted a vote, and whether it reset its election timer. These can break a rule even if the server's
    /// view did not change.
    fn check_raft_input(&mut self, world: &World<AnyNode>) {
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
        if is_quiet && !matches!(cause, RaftCause::Received(..)) {
            // There is nothing to check. Most steps in which a write completes end here.
            return;
        }
        let before = match &step.change {
            Some(change) => change.views().0.and_then(View::of::<kv::Server>).map(|view| &view.raft),
            None => Some(&view.raft),
        };
        // `turned` checks that this reaction to the input was allowed, and that what the server loaded or
        // committed is on disk.
        let turn = Turn { server, cause, before, after: &view.raft, timer_reset, granted };
        let disks = Disks { first: &self.first_members, on: &|server| durable(world, server) };
        self.raft.turned(&turn, &disks, &mut self.verdicts);
    }
}

/// Returns the node of a step and its input, in the terms of Raft's checker; none if the step is at no node.
fn node_and_raft_cause(step: &Step<AnyNode>) -> Option<(NodeId, RaftCause<'_, kv::Command>)> {
    let node = step.node()?;
    let why = match &step.cause {
        _ if let Some((from, message)) = step.raft_arrival() => RaftCause::Received(from, message),
        Cause::Timeout { timer: Timer::Server(RaftTimer::Election), .. } => RaftCause::ElectionTimer,
        Cause::Timeout { timer: Timer::Server(RaftTimer::Quorum), .. } => RaftCause::QuorumTimer,
        _ => RaftCause::Other,
    };
    Some((node, why))
}

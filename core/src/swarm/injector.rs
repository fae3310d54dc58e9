//! Plans one fault of one kind: the actions that cause it, and those that end it. The caller does them. A
//! function returns no actions if the fault has no target now. Probabilities are in thousandths.

use super::kind::Kind;
use super::plan::Plan;
use super::rng::Rng;
use crate::base::time::Span;
use crate::cluster::act::Act;
use crate::cluster::nodes::View;
use crate::cluster::roster::leaders;
use crate::cluster::{AnyNode, Kind as NodeKind};
use crate::node::{Content as _, FileOp, NodeId};
use crate::protocols::kv::server::Reads;
use crate::scenario::Change;
use crate::sim::{Fault, FlightAction, FlightId, LinkState, Status, World};
use alloc::vec;
use alloc::vec::Vec;

/// Actions, each with the time from now until it is done.
pub(super) type Acts = Vec<(Span, Act)>;

/// What is known when a fault is chosen.
pub(super) struct Injector<'a> {
    pub(super) plan: &'a Plan,
    pub(super) world: &'a World<AnyNode>,
    pub(super) rng: &'a mut Rng,
    /// The node of the last interesting event.
    pub(super) actor: Option<NodeId>,
}

impl Injector<'_> {
    /// Draws how long a fault lasts.
    pub(super) fn span(&mut self) -> Span {
        self.rng.span(&self.plan.spans)
    }

    /// Returns the nodes of this kind, or all nodes if no kind is given.
    fn nodes_of(&self, role: Option<NodeKind>) -> Vec<NodeId> {
        let roster = self.plan.config.roster();
        self.world.ids().filter(|&node| role.is_none_or(|role| roster.kind(node) == Some(role))).collect()
    }

    /// Picks a node of this kind, or of any kind if `role` is none, that is up and not paused; none if there
    /// is no such node. Prefers the node of the last interesting event.
    pub(super) fn target(&mut self, role: Option<NodeKind>) -> Option<NodeId> {
        let running: Vec<NodeId> =
            self.nodes_of(role).into_iter().filter(|&node| self.world.status(node) == Status::Up).collect();
        match self.actor.filter(|actor| running.contains(actor)) {
            Some(actor) if self.rng.happens(700) => Some(actor),
            _ => self.rng.pick(&running),
        }
    }

    /// Crashes a running node of this kind, and restarts it after a while.
    pub(super) fn crash(&mut self, role: NodeKind) -> Acts {
        let node = self.target(Some(role));
        node.map_or_else(Acts::new, |node| self.crash_and_restart(node, Span::ZERO))
    }

    /// Crashes a node after the delay `delay`, and restarts it a random time later.
    fn crash_and_restart(&mut self, node: NodeId, delay: Span) -> Acts {
        let restart_after = delay + self.span();
        vec![(delay, Fault::Crash { node }.into()), (restart_after, Fault::Restart { node }.into())]
    }

    /// Replaces a worker's machine by one with an empty disk.
    pub(super) fn wipe_worker(&mut self) -> Acts {
        let Some(node) = self.target(Some(NodeKind::Worker)) else { return Acts::new() };
        self.lasting(Fault::Wipe { node }, Fault::Restart { node })
    }

    /// Makes a worker slow for longer than most attempts take. There is only one slow worker at a time: if
    /// there were two, the task of one could be given to the other.
    pub(super) fn slow_worker(&mut self) -> Acts {
        if self.nodes_of(Some(NodeKind::Worker)).into_iter().any(|node| self.is_slow(node)) {
            return Acts::new();
        }
        let Some(node) = self.target(Some(NodeKind::Worker)) else { return Acts::new() };
        let (shortest, longest) = self.plan.spans.long;
        let span = self.rng.within(shortest, longest);
        let (slowest, fastest) = self.plan.speeds;
        let percent = self.rng.between(slowest, fastest);
        vec![(Span::ZERO, Act::Speed { node, percent }), (span, Act::Speed { node, percent: 100 })]
    }

    /// Returns true if a worker is slow, or still works on a task that it began when it was slow.
    fn is_slow(&self, node: NodeId) -> bool {
        let soon = self.world.now() + Span::millis(500);
        // A worker's timer `work` runs out when its computation ends. `speed` is in per cent of the normal
        // speed.
        let has_long_work = self
            .world
            .timers(node)
            .any(|(timer, armed)| matches!(&*timer.name(), "work" | "reduce-work") && armed.due > soon);
        has_long_work || matches!(self.world.view(node), Some(View::Worker(view)) if view.speed < 100)
    }

    /// Returns actions that crash all servers at nearly the same time, and restart each after a random time.
    pub(super) fn crash_all_servers(&mut self) -> Acts {
        let servers = self.nodes_of(Some(NodeKind::Server));
        // The crashes are spread over the longest duration of a short fault.
        let jitter = self.plan.spans.short.1;
        let mut acts = Acts::new();
        for node in servers {
            let delay = self.rng.within(Span::ZERO, jitter);
            acts.extend(self.crash_and_restart(node, delay));
        }
        acts
    }

    /// Crashes a node in the middle of a write. If `large` is true, the write must be large enough to be
    /// torn.
    pub(super) fn crash_writing(&mut self, large: bool) -> Acts {
        // True if the node's disk is in the middle of a write that suits this fault.
        // A put of up to 4,096 bytes is atomic on the simulated disk, so only a larger one can be torn.
        let is_writing = |node: &NodeId| {
            let pending = self.world.disk(*node).and_then(|disk| disk.pending.front());
            pending.is_some_and(|write| {
                !large
                    || write.batch.iter().any(|op| {
                        matches!(op, FileOp::Put(_, content) if content.bytes().is_some_and(|bytes| bytes > 4_096))
                    })
            })
        };
        let writing: Vec<NodeId> = self.world.ids().filter(is_writing).collect();
        let node = self.actor.filter(|actor| writing.contains(actor)).or_else(|| self.rng.pick(&writing));
        node.map_or_else(Acts::new, |node| self.crash_and_restart(node, Span::ZERO))
    }

    /// Picks a running node, and asks `fault_and_undo` for two faults: one to do now, and one that undoes it
    /// a random time later.
    pub(super) fn for_a_while(
        &mut self,
        fault_and_undo: impl FnOnce(NodeId, &mut Self) -> (Fault, Fault),
    ) -> Acts {
        let Some(node) = self.target(None) else { return Acts::new() };
        let (begin, end) = fault_and_undo(node, self);
        self.lasting(begin, end)
    }

    /// Returns the fault `begin` for now, and `end`, which undoes it, for a random time later.
    fn lasting(&mut self, begin: Fault, end: Fault) -> Acts {
        vec![(Span::ZERO, begin.into()), (self.span(), end.into())]
    }

    /// Draws a slower range of latencies from the given one: its upper end is 2 to 12 times as long, and its
    /// lower end grows by half that factor.
    pub(super) fn slower(&mut self, (shortest, longest): (Span, Span)) -> (Span, Span) {
        let times = u64::from(self.rng.between(2, 12));
        (Span(shortest.0 * times / 2), Span(longest.0 * times))
    }

    /// Picks a timer of a running node. Fires it now if `kind` is `FireTimer`, or else postpones it by up to
    /// 1 s.
    pub(super) fn timer(&mut self, kind: Kind) -> Acts {
        let Some(node) = self.target(None) else { return Acts::new() };
        let armed: Vec<_> = self.world.timers(node).map(|(timer, _)| timer).collect();
        let Some(timer) = self.rng.pick(&armed).map(|timer| timer.name()) else { return Acts::new() };
        let act = match kind {
            Kind::FireTimer => Fault::Fire { node, timer }.into(),
            _ => Fault::Postpone { node, timer, by: self.span().min(Span::secs(1)) }.into(),
        };
        vec![(Span::ZERO, act)]
    }

    /// Splits the nodes into two groups, or sometimes three, and heals the network after a while. In half of
    /// the cases the node of the last interesting event is put into the smallest group.
    pub(super) fn partition(&mut self) -> Acts {
        let sides = if self.rng.happens(150) { 3 } else { 2 };
        let mut groups: Vec<Vec<NodeId>> = vec![Vec::new(); sides];
        for node in self.world.ids() {
            let group = self.rng.below(sides as u32) as usize;
            groups[group].push(node);
        }
        if let Some(actor) = self.actor.filter(|_| self.rng.happens(500)) {
            groups.iter_mut().for_each(|group| group.retain(|&node| node != actor));
            if let Some(smallest) = groups.iter_mut().min_by_key(|group| group.len()) {
                smallest.push(actor);
            }
        }
        self.lasting(Fault::Partition { groups }, Fault::Heal)
    }

    /// Returns all servers that believe that they lead.
    pub(super) fn leaders(&self) -> Vec<NodeId> {
        leaders(self.world).map(|(_, node)| node).collect()
    }

    /// Cuts a leader off for a while, with too few followers to commit anything. Clients and other nodes are
    /// on either side.
    pub(super) fn minority(&mut self) -> Acts {
        let leaders = self.leaders();
        let actor_if_leader = self.actor.filter(|actor| leaders.contains(actor));
        let Some(leader) = actor_if_leader.or_else(|| self.rng.pick(&leaders)) else { return Acts::new() };
        let mut minority = vec![leader];
        let mut majority = self.nodes_of(Some(NodeKind::Server));
        majority.retain(|&node| node != leader);
        // Moves so few followers to the leader's side that this side has at most half of the servers.
        for _ in 0..self.rng.below((majority.len() as u32).div_ceil(2)) {
            let follower = self.rng.below(majority.len() as u32) as usize;
            minority.push(majority.swap_remove(follower));
        }
        let roster = self.plan.config.roster();
        for node in self.world.ids().filter(|&node| roster.kind(node) != Some(NodeKind::Server)) {
            if self.rng.happens(500) { minority.push(node) } else { majority.push(node) }
        }
        self.lasting(Fault::Partition { groups: vec![minority, majority] }, Fault::Heal)
    }

    /// Asks a leader to hand over leadership to a server, in most cases one of its followers.
    pub(super) fn transfer(&mut self) -> Acts {
        let (leaders, servers) = (self.leaders(), self.nodes_of(Some(NodeKind::Server)));
        let (Some(node), Some(to)) = (self.rng.pick(&leaders), self.rng.pick(&servers)) else {
            return Acts::new();
        };
        vec![(Span::ZERO, Act::Transfer { node, to })]
    }

    /// Cuts one server, in most cases a leader, off from the other servers for a while. Clients still reach
    /// all of them.
    ///
    /// In 40% of the cases both directions are cut at once. Otherwise the server's outgoing links are cut
    /// first and its incoming links later. Until then the incoming messages either arrive as usual, or are
    /// held and arrive all at once.
    pub(super) fn sever(&mut self) -> Acts {
        let leaders = self.leaders();
        let server = if self.rng.happens(800) { self.rng.pick(&leaders) } else { None };
        let Some(server) = server.or_else(|| self.target(Some(NodeKind::Server))) else { return Acts::new() };
        let mut others = self.nodes_of(Some(NodeKind::Server));
        others.retain(|&node| node != server);
        let config = &self.plan.config;
        let (keeps_hearing, holds_incoming) = (self.rng.happens(600), self.rng.happens(600));
        let hears_until =
            if keeps_hearing { self.rng.within(Span::ZERO, config.election_timeout.0) } else { Span::ZERO };
        let cut_outgoing_at =
            if keeps_hearing { self.rng.within(Span::ZERO, config.heartbeat) } else { Span::ZERO };
        let cut_incoming_at =
            if keeps_hearing { hears_until.max(cut_outgoing_at) + config.latency.1 } else { Span::ZERO };
        let mut acts = Acts::new();
        for other in others {
            // Plans to open, hold or cut one direction of a link after a delay.
            let mut set_link =
                |after, from, to, state| acts.push((after, Fault::Link { from, to, state }.into()));
            if keeps_hearing && holds_incoming {
                set_link(Span::ZERO, other, server, LinkState::Hold);
                set_link(hears_until.max(cut_outgoing_at), other, server, LinkState::Open);
            }
            set_link(cut_outgoing_at, server, other, LinkState::Cut);
            set_link(cut_incoming_at, other, server, LinkState::Cut);
        }
        acts.push((cut_incoming_at + self.span(), Fault::Heal.into()));
        acts
    }

    /// Holds what the other servers answer to a leader, and delivers it when they have elected another one.
    /// Clients reach all of them the whole time.
    ///
    /// 1. The leader's heartbeats arrive for a while, but the answers are held.
    /// 2. Both directions are cut, and the others elect a new leader.
    /// 3. The old answers arrive, before the old leader hears of the later term. They prove nothing about a
    ///    read that it received in the meantime.
    pub(super) fn deafen(&mut self) -> Acts {
        let leaders = self.leaders();
        let Some(leader) = self.rng.pick(&leaders) else { return Acts::new() };
        let config = &self.plan.config;
        let (latency, longest_timeout) = (config.latency.1, config.election_timeout.1);
        let cut_outgoing_at = self.rng.within(latency, config.heartbeat + config.heartbeat + latency);
        let cut_incoming_at = cut_outgoing_at + latency + config.disk_latency.1;
        let deliver_at =
            cut_incoming_at + self.rng.within(longest_timeout + longest_timeout, Span(6 * longest_timeout.0));
        let mut acts = Acts::new();
        for other in self.nodes_of(Some(NodeKind::Server)).into_iter().filter(|&node| node != leader) {
            // Plans to open, hold or cut one direction of a link after a delay.
            let mut set_link =
                |after, from, to, state| acts.push((after, Fault::Link { from, to, state }.into()));
            set_link(Span::ZERO, other, leader, LinkState::Hold);
            set_link(cut_outgoing_at, leader, other, LinkState::Cut);
            set_link(cut_incoming_at, other, leader, LinkState::Cut);
            set_link(deliver_at, other, leader, LinkState::Open);
        }
        acts.push((deliver_at + latency, Fault::Heal.into()));
        acts
    }

    /// Splits the nodes for a while into two groups that do not hear each other, and one server that hears
    /// both.
    pub(super) fn bridge(&mut self) -> Acts {
        let Some(bridge) = self.target(Some(NodeKind::Server)) else { return Acts::new() };
        let mut groups = vec![Vec::new(); 2];
        for node in self.world.ids().filter(|&node| node != bridge) {
            groups[self.rng.below(2) as usize].push(node);
        }
        // A partition leaves the links of a node in no group as they are, so the bridge keeps its links.
        self.lasting(Fault::Partition { groups }, Fault::Heal)
    }

    /// Draws a clock drift in parts per million, positive or negative: up to 20%, or with leases up to 45% of
    /// the drift that they allow for.
    pub(super) fn drift(&mut self) -> i32 {
        let max = match self.plan.config.reads {
            // A lease is safe as long as two clocks do not differ by more than it allows for. One clock may
            // be fast and another slow, so each gets less than half.
            Reads::Lease => self.plan.config.lease_drift * 9 / 20,
            _ => 200_000,
        };
        let ppm = self.rng.between(max / 20, max) as i32;
        if self.rng.happens(500) { ppm } else { -ppm }
    }

    /// Picks the sender and the receiver of a link, preferring nodes that talk to each other; none if there
    /// are no two such nodes.
    fn pick_link(&mut self) -> Option<(NodeId, NodeId)> {
        let one = self.target(None)?;
        let role = self.plan.config.roster().kind(one);
        let mut others = self.nodes_of(Some(NodeKind::Server));
        // A client is paired with a server, and a server with a server or sometimes a client. Other nodes are
        // paired with any node.
        if !matches!(role, Some(NodeKind::Server | NodeKind::Client)) {
            others = self.nodes_of(None);
        } else if role == Some(NodeKind::Server) && self.rng.happens(300) {
            others.extend(self.nodes_of(Some(NodeKind::Client)));
        }
        others.retain(|&node| node != one);
        let other = self.rng.pick(&others)?;
        Some(if self.rng.happens(500) { (one, other) } else { (other, one) })
    }

    /// Cuts one direction of a random link or holds its messages, as `state` says, and opens it again after a
    /// while.
    pub(super) fn link(&mut self, state: LinkState) -> Acts {
        let Some((from, to)) = self.pick_link() else { return Acts::new() };
        self.lasting(Fault::Link { from, to, state }, Fault::Link { from, to, state: LinkState::Open })
    }

    /// Makes links worse for a while: all of them, those from or to one node, or a single one.
    /// `kind` says what gets worse: latency, loss, duplication, or otherwise reordering.
    pub(super) fn quality(&mut self, kind: Kind) -> Acts {
        let (from, to) = match self.rng.below(4) {
            0 => (None, None),
            1 => (self.target(None), None),
            2 => (None, self.target(None)),
            _ => self.pick_link().map_or((None, None), |(from, to)| (Some(from), Some(to))),
        };
        let config = &self.plan.config;
        // The change that does the harm, and the one that restores the configured value. Shares are per
        // mille.
        let (begin, end) = match kind {
            Kind::Latency => (Change::Latency(self.slower(config.latency)), Change::Latency(config.latency)),
            Kind::Loss => (Change::Loss(self.rng.between(50, 600)), Change::Loss(config.loss)),
            Kind::Duplication => {
                (Change::Duplication(self.rng.between(50, 600)), Change::Duplication(config.duplication))
            }
            _ => (Change::Reordering(self.rng.between(50, 600)), Change::Reordering(config.reordering)),
        };
        self.lasting(begin.on_links(from, to), end.on_links(from, to))
    }

    /// Changes a message in flight, in most cases one from or to the node of the last interesting event.
    /// `fate` returns what is done to it now, and perhaps what is done after a delay.
    pub(super) fn flight(
        &mut self,
        fate: impl FnOnce(&mut Self) -> (FlightAction, Option<(Span, FlightAction)>),
    ) -> Acts {
        let flights_from_or_to = |node: NodeId| {
            let flights = self.world.flights().filter(|flight| flight.from == node || flight.to == node);
            flights.map(|flight| flight.id).collect::<Vec<FlightId>>()
        };
        let mut flights = self.actor.map_or_else(Vec::new, flights_from_or_to);
        if flights.is_empty() || self.rng.happens(200) {
            flights = self.world.flights().map(|flight| flight.id).collect();
        }
        let Some(flight) = self.rng.pick(&flights) else { return Acts::new() };
        let (now, later) = fate(self);
        let mut acts = vec![(Span::ZERO, Fault::Flight { flight, fate: now }.into())];
        acts.extend(later.map(|(after, fate)| (after, Fault::Flight { flight, fate }.into())));
        acts
    }
}

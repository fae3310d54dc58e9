//! The turns of single nodes: what one node does with one event.
//!
//! A node is a function, so a turn is computed once, whatever the other nodes do meanwhile. In millions of
//! states of a cluster there are only some thousand different turns.
//!
//! The search stores each node state and each message once, and refers to it by a number.
//! A parameter `node_state` is the number of a node state, and `message` that of a message.

use super::event::Event;
use super::table::{Numbered, Table};
use crate::base::fingerprint::Fingerprint;
use crate::base::time::Time;
use crate::node::{Effect, Files, Input, Node, NodeId};
use crate::sim::{Change, LinkState, Status, World, apply_batch};
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// A node at one moment, without its clock and without its random draws.
#[derive(Clone, Debug, PartialEq)]
struct NodeState<N: Node> {
    /// None while it is down.
    node: Option<N>,
    /// The timers that are running, in order.
    timers: Vec<N::Timer>,
    files: Files<N>,
}

impl<N: Node> NodeState<N> {
    /// Returns a hash of the node's view, its running timers and its files.
    fn hash(&self) -> u64 {
        let mut hash = Fingerprint::default();
        hash.absorb(&self.node.as_ref().map(N::view));
        hash.absorb(&self.timers);
        self.files.iter().for_each(|file| hash.absorb(&file));
        hash.value()
    }
}

/// A message that has not arrived.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct InFlight<N: Node> {
    from: NodeId,
    pub(super) to: NodeId,
    body: N::Message,
}

/// What a node did with an event.
#[derive(Clone, Copy, Debug)]
pub(super) struct Turn {
    /// The number of the node's state after it.
    pub(super) node_state: u32,
    /// The start and the end of its messages in `Turns::sent`.
    sent: (u32, u32),
    /// True if the node's view changed or the node ended its own process, so that the checkers must see this
    /// turn.
    pub(super) is_visible: bool,
}

/// An event in one word: what happens, and to which message or node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Code(pub(super) u32);

impl Code {
    /// The kind of event is in the bits from this one up. The bits below hold the message or the node.
    const KIND_SHIFT: u32 = 28;
    /// For a timer, this many low bits hold the timer's number, and the node comes above them.
    const TIMER_BITS: u32 = 8;

    /// The kinds of event.
    const DELIVERY: u32 = 1;
    const LOSS: u32 = 2;
    const TIMEOUT: u32 = 3;
    const CRASH: u32 = 4;
    const RESTART: u32 = 5;

    /// Encodes the event that the message numbered `message` arrives.
    pub(super) const fn delivery(message: u32) -> Code {
        Code(Code::DELIVERY << Code::KIND_SHIFT | message)
    }
    /// Encodes the event that the message numbered `message` is lost.
    pub(super) const fn loss(message: u32) -> Code {
        Code(Code::LOSS << Code::KIND_SHIFT | message)
    }
    /// Encodes the event that the timer numbered `timer` runs out on `node`.
    pub(super) const fn timeout(node: usize, timer: u32) -> Code {
        Code(Code::TIMEOUT << Code::KIND_SHIFT | (node as u32) << Code::TIMER_BITS | timer)
    }
    pub(super) const fn crash(node: usize) -> Code {
        Code(Code::CRASH << Code::KIND_SHIFT | node as u32)
    }
    pub(super) const fn restart(node: usize) -> Code {
        Code(Code::RESTART << Code::KIND_SHIFT | node as u32)
    }
}

/// All nodes, messages and turns that the search has met. Each has a number.
pub(super) struct Turns<N: Node> {
    now: Time,
    pub(super) has_ordered_links: bool,
    configs: Vec<N::Config>,
    /// For each pair of nodes, whether messages are lost between them.
    cut: Vec<bool>,
    node_states: Numbered<NodeState<N>>,
    messages: Numbered<InFlight<N>>,
    timers: Vec<N::Timer>,
    turns: Vec<Turn>,
    /// The number of each computed turn, by the node state before it and the event.
    turn_numbers: Table<u32>,
    /// The numbers of the messages that the turns have sent, one turn after the other.
    sent: Vec<u32>,
    /// The turns in which a node ended its own process, each with the reason.
    halts: BTreeMap<u32, Rc<str>>,
}

impl<N: Node> Turns<N> {
    /// Creates empty tables, and copies the time, the nodes' configurations and the cut links from `world`.
    pub(super) fn new(world: &World<N>) -> Turns<N> {
        // Says for each receiver whether the link from `from` to it is cut.
        let cut = |from| world.ids().map(move |to| world.link_state(from, to) == LinkState::Cut);
        Turns {
            now: world.now(),
            has_ordered_links: world.has_ordered_links(),
            configs: world.ids().filter_map(|node| world.config(node).cloned()).collect(),
            cut: world.ids().flat_map(cut).collect(),
            node_states: Numbered::new(),
            messages: Numbered::new(),
            timers: Vec::new(),
            turns: Vec::new(),
            turn_numbers: Table::new(),
            sent: Vec::new(),
            halts: BTreeMap::new(),
        }
    }

    /// Stores the state that the node `id` has in `world`, and returns the number of that state.
    pub(super) fn intern_state_of(&mut self, world: &World<N>, id: NodeId) -> u32 {
        let node = Some(id).filter(|&id| world.status(id) != Status::Down);
        let mut timers: Vec<N::Timer> = world.timers(id).map(|(timer, _)| timer).collect();
        timers.sort_unstable();
        let files = world.durable(id).cloned().unwrap_or_default();
        self.intern_node_state(NodeState { node: node.and_then(|id| world.node(id)).cloned(), timers, files })
    }

    /// Returns the number of a message, and stores the message if it is new; none if its link is cut or its
    /// addressee does not exist.
    pub(super) fn intern_message(&mut self, from: NodeId, to: NodeId, body: N::Message) -> Option<u32> {
        let nodes = self.configs.len();
        if to.index() >= nodes || self.cut[from.index() * nodes + to.index()] {
            return None;
        }
        let mut hash = Fingerprint::default();
        hash.absorb(&(from, to, &body));
        Some(self.messages.intern(hash.value(), InFlight { from, to, body }))
    }

    /// Returns the index of the node to which the message numbered `message` is addressed.
    #[inline]
    pub(super) fn addressee(&self, message: u32) -> usize {
        self.messages.get(message).to.index()
    }

    /// Returns the sender and the addressee of a message.
    pub(super) fn link(&self, message: u32) -> (NodeId, NodeId) {
        let InFlight { from, to, .. } = self.messages.get(message);
        (*from, *to)
    }

    #[inline]
    pub(super) fn is_up(&self, node_state: u32) -> bool {
        self.node_states.get(node_state).node.is_some()
    }

    pub(super) fn timer_count(&self, node_state: u32) -> usize {
        self.node_states.get(node_state).timers.len()
    }

    /// Returns the event that a timer of `node` runs out. `index` is the timer's index among those that run
    /// in the state `node_state`.
    pub(super) fn timeout(&mut self, node: usize, node_state: u32, index: usize) -> Code {
        let timer = self.node_states.get(node_state).timers[index];
        let number = self.timers.iter().position(|&known| known == timer).unwrap_or_else(|| {
            self.timers.push(timer);
            self.timers.len() - 1
        });
        Code::timeout(node, number as u32)
    }

    /// Returns the numbers of the messages that a node sent in a turn: in the order of sending if links are
    /// ordered, else ascending.
    #[inline]
    pub(super) fn sent(&self, turn: Turn) -> &[u32] {
        &self.sent[turn.sent.0 as usize..turn.sent.1 as usize]
    }

    /// Returns the number of the turn in which a node in the state `node_state` handles the event `code`.
    /// Computes the turn on first use.
    #[inline]
    pub(super) fn turn_number(&mut self, node_state: u32, code: Code) -> u32 {
        let key = u64::from(node_state) << 32 | u64::from(code.0);
        match self.turn_numbers.get(key) {
            Some(turn) => turn,
            None => {
                let turn = self.compute_turn(node_state, code);
                self.turns.push(turn);
                let number = self.turns.len() as u32 - 1;
                self.turn_numbers.add(key, number);
                number
            }
        }
    }

    #[inline]
    pub(super) fn get(&self, number: u32) -> Turn {
        self.turns[number as usize]
    }

    /// Returns why the node ended its own process in the turn with this number, if it did.
    pub(super) fn halt_reason(&self, number: u32) -> Option<&str> {
        self.halts.get(&number).map(|why| &**why)
    }

    /// Returns the node's views before and after a turn that began in the state `node_state`, for the
    /// checkers.
    pub(super) fn change(&self, node: usize, node_state: u32, turn: Turn) -> Change<N> {
        let view =
            |node_state| self.node_states.get(node_state).node.as_ref().map(|node| Rc::new(node.view()));
        Change { node: NodeId(node as u16), before: view(node_state), after: view(turn.node_state) }
    }

    /// Decodes `code` into the full event, for display and for a replay.
    pub(super) fn event(&self, code: Code) -> Event<N> {
        let rest = code.0 & ((1 << Code::KIND_SHIFT) - 1);
        let node = |number: u32| NodeId(number as u16);
        // Returns the message of a delivery or a loss.
        let message = || self.messages.get(rest).clone();
        match code.0 >> Code::KIND_SHIFT {
            Code::DELIVERY => {
                let InFlight { from, to, body } = message();
                Event::Delivery { from, to, body }
            }
            Code::LOSS => {
                let InFlight { from, to, body } = message();
                Event::Loss { from, to, body }
            }
            Code::TIMEOUT => {
                let timer = self.timers[(rest & ((1 << Code::TIMER_BITS) - 1)) as usize];
                Event::Timeout { node: node(rest >> Code::TIMER_BITS), timer }
            }
            Code::CRASH => Event::Crash(node(rest)),
            _ => Event::Restart(node(rest)),
        }
    }

    /// Returns the number of a node's state, and stores the state if it is new.
    fn intern_node_state(&mut self, node_state: NodeState<N>) -> u32 {
        self.node_states.intern(node_state.hash(), node_state)
    }

    /// Computes a turn: lets a node in the state numbered `before` handle the event `code`, and stores its
    /// new state and its messages.
    ///
    /// Its writes are durable at once. That still covers a crash between a write and the messages that wait
    /// for it, which is like a crash and the loss of those messages. A crash between two writes of one turn
    /// is left out, and so is one after a message has left early.
    fn compute_turn(&mut self, before: u32, code: Code) -> Turn {
        let mut node_state = self.node_states.get(before).clone();
        let mut effects: Vec<Effect<N>> = Vec::new();
        let id = match (self.event(code), &mut node_state.node) {
            (Event::Delivery { from, to, body }, Some(node)) => {
                node.handle(self.now, Input::Message { from, body }, &mut effects);
                to
            }
            (Event::Timeout { node: id, timer }, Some(node)) => {
                node_state.timers.retain(|&running| running != timer);
                node.handle(self.now, Input::Timer(timer), &mut effects);
                id
            }
            (Event::Restart(id), down) => {
                let mut node = N::boot(&self.configs[id.index()], &node_state.files);
                node.handle(self.now, Input::Start, &mut effects);
                *down = Some(node);
                id
            }
            (Event::Crash(id), node) => {
                *node = None;
                id
            }
            // A message that arrives at a crashed node is lost.
            (Event::Delivery { to, .. } | Event::Loss { to, .. }, _) => to,
            (Event::Timeout { node, .. }, None) => node,
        };
        // The node also learns at once that its writes are done.
        let mut next = 0;
        while let Some(effect) = effects.get(next) {
            match (effect, &mut node_state.node) {
                (&Effect::SetTimer { which, .. }, Some(node)) if N::waits_for_writes(which) => {
                    effects.remove(next);
                    node.handle(self.now, Input::Timer(which), &mut effects);
                }
                _ => next += 1,
            }
        }
        let first = self.sent.len() as u32;
        for effect in effects {
            match effect {
                Effect::Write(batch) => apply_batch::<N>(&mut node_state.files, &batch),
                Effect::Send { to, body } => {
                    let message = self.intern_message(id, to, body);
                    self.sent.extend(message);
                }
                // The duration is ignored, because in this search any running timer can run out next.
                Effect::SetTimer { which, .. } => {
                    if let Err(index) = node_state.timers.binary_search(&which) {
                        node_state.timers.insert(index, which);
                    }
                }
                Effect::CancelTimer(which) => node_state.timers.retain(|&running| running != which),
                Effect::Halt(why) => {
                    node_state.node = None;
                    // `turns.len()` is the number that this turn is about to get.
                    self.halts.insert(self.turns.len() as u32, why);
                }
                Effect::Output(_) | Effect::Note(_) => {}
            }
        }
        if node_state.node.is_none() {
            node_state.timers.clear();
        }
        if !self.has_ordered_links {
            self.sent[first as usize..].sort_unstable();
        }
        let view_before = self.node_states.get(before).node.as_ref().map(N::view);
        let is_visible = view_before != node_state.node.as_ref().map(N::view)
            || self.halt_reason(self.turns.len() as u32).is_some();
        Turn {
            node_state: self.intern_node_state(node_state),
            sent: (first, self.sent.len() as u32),
            is_visible,
        }
    }
}

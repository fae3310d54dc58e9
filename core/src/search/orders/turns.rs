//! The turns of single nodes: what one node does with one event.
//!
//! A node is a function, so a turn is computed once, whatever the other nodes do meanwhile. In millions of states of a
//! cluster there are only some thousand different turns.
//!
//! The search stores each node state and each message once.
//! A parameter `local` is the number of a node state, and `letter` that of a message.

use super::event::Event;
use super::table::{Numbered, Table};
use crate::base::fingerprint::Fingerprint;
use crate::base::time::Time;
use crate::node::{Effect, Files, Input, Node, NodeId};
use crate::sim::{Change, Gate, Status, World, carry_out};
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// A node at one moment, without its clock and without what chance has drawn for it.
#[derive(Clone, Debug, PartialEq)]
struct Local<N: Node> {
    /// None while it is down.
    node: Option<N>,
    /// The timers that are running, in order.
    timers: Vec<N::Timer>,
    files: Files<N>,
}

impl<N: Node> Local<N> {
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
pub(super) struct Letter<N: Node> {
    from: NodeId,
    pub(super) to: NodeId,
    body: N::Message,
}

/// What a node did with an event.
#[derive(Clone, Copy, Debug)]
pub(super) struct Turn {
    /// The node after it.
    pub(super) local: u32,
    /// The first of the messages that it sent, and the place after the last.
    sent: (u32, u32),
    /// Whether an onlooker can see a difference.
    pub(super) shows: bool,
}

/// An event in one word: what happens, and to which message or node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Code(pub(super) u32);

impl Code {
    const KIND: u32 = 28;
    const TIMER: u32 = 8;

    /// Encodes the event that the message numbered `letter` arrives.
    pub(super) const fn delivery(letter: u32) -> Code {
        Code(1 << Code::KIND | letter)
    }
    /// Encodes the event that the message numbered `letter` is lost.
    pub(super) const fn loss(letter: u32) -> Code {
        Code(2 << Code::KIND | letter)
    }
    /// Encodes the event that the timer numbered `timer` runs out on `node`.
    pub(super) const fn alarm(node: usize, timer: u32) -> Code {
        Code(3 << Code::KIND | (node as u32) << Code::TIMER | timer)
    }
    /// Encodes the event that `node` crashes.
    pub(super) const fn crash(node: usize) -> Code {
        Code(4 << Code::KIND | node as u32)
    }
    /// Encodes the event that `node` restarts.
    pub(super) const fn restart(node: usize) -> Code {
        Code(5 << Code::KIND | node as u32)
    }
}

/// All nodes, messages and turns that the search has met. Each has a number.
pub(super) struct Turns<N: Node> {
    now: Time,
    configs: Vec<N::Config>,
    /// For each pair of nodes, whether messages are lost between them.
    cut: Vec<bool>,
    locals: Numbered<Local<N>>,
    letters: Numbered<Letter<N>>,
    timers: Vec<N::Timer>,
    turns: Vec<Turn>,
    known: Table<u32>,
    sent: Vec<u32>,
    /// The turns in which a node ended its own process, each with the reason.
    halts: BTreeMap<u32, Rc<str>>,
}

impl<N: Node> Turns<N> {
    /// Creates empty tables, and copies the time, the nodes' configurations and the cut links from `world`.
    pub(super) fn new(world: &World<N>) -> Turns<N> {
        // Says for each receiver whether the link from `from` to it is cut.
        let cut = |from| world.ids().map(move |to| world.gate(from, to) == Gate::Cut);
        Turns {
            now: world.now(),
            configs: world.ids().filter_map(|node| world.config(node).cloned()).collect(),
            cut: world.ids().flat_map(cut).collect(),
            locals: Numbered::new(),
            letters: Numbered::new(),
            timers: Vec::new(),
            turns: Vec::new(),
            known: Table::new(),
            sent: Vec::new(),
            halts: BTreeMap::new(),
        }
    }

    /// Stores the state that the node `id` has in `world`, and returns the number of that state.
    pub(super) fn local_in(&mut self, world: &World<N>, id: NodeId) -> u32 {
        let node = Some(id).filter(|&id| world.status(id) != Status::Down);
        let mut timers: Vec<N::Timer> = world.timers(id).map(|(timer, _)| timer).collect();
        timers.sort_unstable();
        let files = world.durable(id).cloned().unwrap_or_default();
        self.number(Local { node: node.and_then(|id| world.node(id)).cloned(), timers, files })
    }

    /// Returns the number of a message, and stores the message if it is new; none if its link is cut or its addressee does not exist.
    pub(super) fn letter(&mut self, from: NodeId, to: NodeId, body: N::Message) -> Option<u32> {
        let nodes = self.configs.len();
        if to.index() >= nodes || self.cut[from.index() * nodes + to.index()] {
            return None;
        }
        let mut hash = Fingerprint::default();
        hash.absorb(&(from, to, &body));
        Some(self.letters.number(hash.value(), Letter { from, to, body }))
    }

    /// Returns the index of the node to which the message numbered `letter` is addressed.
    #[inline]
    pub(super) fn to(&self, letter: u32) -> usize {
        self.letters.of(letter).to.index()
    }

    /// Returns true if a node in the state `local` is running.
    #[inline]
    pub(super) fn is_up(&self, local: u32) -> bool {
        self.locals.of(local).node.is_some()
    }

    /// Returns the number of timers that run in the node state `local`.
    pub(super) fn armed(&self, local: u32) -> usize {
        self.locals.of(local).timers.len()
    }

    /// Returns the event that a timer of `node` runs out. `place` is the timer's index among those that run in the state `local`.
    pub(super) fn alarm(&mut self, node: usize, local: u32, place: usize) -> Code {
        let timer = self.locals.of(local).timers[place];
        let known = self.timers.iter().position(|&known| known == timer).unwrap_or_else(|| {
            self.timers.push(timer);
            self.timers.len() - 1
        });
        Code::alarm(node, known as u32)
    }

    /// Returns the numbers of the messages that a node sent in a turn, in ascending order.
    #[inline]
    pub(super) fn sent(&self, turn: Turn) -> &[u32] {
        &self.sent[turn.sent.0 as usize..turn.sent.1 as usize]
    }

    /// Returns the number of the turn in which a node in the state `local` handles the event `code`. Computes the turn on first use.
    #[inline]
    pub(super) fn number_of(&mut self, local: u32, code: Code) -> u32 {
        let key = u64::from(local) << 32 | u64::from(code.0);
        match self.known.get(key) {
            Some(turn) => turn,
            None => {
                let turn = self.take(local, code);
                self.turns.push(turn);
                let number = self.turns.len() as u32 - 1;
                self.known.add(key, number);
                number
            }
        }
    }

    /// Returns the turn to which `number_of` gave this number.
    #[inline]
    pub(super) fn of(&self, number: u32) -> Turn {
        self.turns[number as usize]
    }

    /// Returns why the node ended its own process in the turn with this number, if it did.
    pub(super) fn halt(&self, number: u32) -> Option<&str> {
        self.halts.get(&number).map(|why| &**why)
    }

    /// Returns the node's views before and after a turn that began in the state `local`, for the checkers.
    pub(super) fn change(&self, node: usize, local: u32, turn: Turn) -> Change<N> {
        let view = |local| self.locals.of(local).node.as_ref().map(|node| Rc::new(node.view()));
        Change { node: NodeId(node as u16), before: view(local), after: view(turn.local) }
    }

    /// Decodes `code` into the full event, for display and for a replay.
    pub(super) fn event(&self, code: Code) -> Event<N> {
        let rest = code.0 & ((1 << Code::KIND) - 1);
        let node = |number: u32| NodeId(number as u16);
        // Returns the message of a delivery or a loss.
        let letter = || self.letters.of(rest).clone();
        match code.0 >> Code::KIND {
            1 => {
                let Letter { from, to, body } = letter();
                Event::Delivery { from, to, body }
            }
            2 => {
                let Letter { from, to, body } = letter();
                Event::Loss { from, to, body }
            }
            3 => {
                let timer = self.timers[(rest & ((1 << Code::TIMER) - 1)) as usize];
                Event::Alarm { node: node(rest >> Code::TIMER), timer }
            }
            4 => Event::Crash(node(rest)),
            _ => Event::Restart(node(rest)),
        }
    }

    /// Returns the number of a node's state, and stores the state if it is new.
    fn number(&mut self, local: Local<N>) -> u32 {
        self.locals.number(local.hash(), local)
    }

    /// Computes a turn: lets a node in the state numbered `before` handle the event `code`, and stores its new state and its messages.
    ///
    /// Its writes are durable at once. That still covers a crash between a write and the messages that wait for it, which is like a crash
    /// and the loss of those messages. Only a crash between two writes of one turn is left out.
    fn take(&mut self, before: u32, code: Code) -> Turn {
        let mut local = self.locals.of(before).clone();
        let mut effects: Vec<Effect<N>> = Vec::new();
        let id = match (self.event(code), &mut local.node) {
            (Event::Delivery { from, to, body }, Some(node)) => {
                node.handle(self.now, Input::Message { from, body }, &mut effects);
                to
            }
            (Event::Alarm { node: id, timer }, Some(node)) => {
                local.timers.retain(|&running| running != timer);
                node.handle(self.now, Input::Timer(timer), &mut effects);
                id
            }
            (Event::Restart(id), down) => {
                let mut node = N::boot(&self.configs[id.index()], &local.files);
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
            (Event::Alarm { node, .. }, None) => node,
        };
        let first = self.sent.len() as u32;
        for effect in effects {
            match effect {
                Effect::Write(batch) => carry_out::<N>(&mut local.files, &batch),
                Effect::Send { to, body } => {
                    let letter = self.letter(id, to, body);
                    self.sent.extend(letter);
                }
                Effect::SetTimer { which, .. } => {
                    if let Err(place) = local.timers.binary_search(&which) {
                        local.timers.insert(place, which);
                    }
                }
                Effect::CancelTimer(which) => local.timers.retain(|&running| running != which),
                Effect::Halt(why) => {
                    local.node = None;
                    self.halts.insert(self.turns.len() as u32, why);
                }
                Effect::Output(_) | Effect::Note(_) => {}
            }
        }
        if local.node.is_none() {
            local.timers.clear();
        }
        self.sent[first as usize..].sort_unstable();
        let was = self.locals.of(before).node.as_ref().map(N::view);
        let shows = was != local.node.as_ref().map(N::view) || self.halt(self.turns.len() as u32).is_some();
        Turn { local: self.number(local), sent: (first, self.sent.len() as u32), shows }
    }
}

//! Every order of events from one moment on, up to a depth.
//!
//! From a moment of a cluster many things can happen next: any message in flight can arrive or be lost, any running timer
//! can run out, and any node can crash. The search tries all of them, and then everything that can happen after each, up to a
//! number of events in a row. States that are equal are visited once. Time, step numbers and random draws are no part of a
//! state, because the search takes every order that they could lead to. Each event is judged by checkers. The search goes
//! by the number of events, so the first violation that it finds has the shortest way to it.
//!
//! A state is a few numbers: one for each node, one for each message in flight and one for the memory of the checkers
//! (`past`). Nodes are functions, so what a node does with an event is computed once (`turns`). All else is looking up
//! and adding, which takes less than a microsecond for each event.
//!
//! Two states are taken for equal if their 64-bit hashes are equal. Among ten million states, that is wrong with a
//! probability of about one in four hundred thousand.
//!
//! In the code, a `local` is the number of one node's state, a `letter` is the number of a message, and a `Code` is an event in one word. A
//! *turn* is one node's handling of one event.

mod event;
mod past;
mod replay;
mod run;
mod table;
#[cfg(test)]
mod tests;
mod turns;

pub use event::{Event, Limits};
pub use past::Judge;
pub use run::{Found, Search};

use crate::check::Violation;
use crate::node::{Node, NodeId};
use crate::sim::World;
use alloc::vec::Vec;
use event::Spent;
use past::Pasts;
use table::Table;
use turns::{Code, Turns};

/// A search through all orders of events. It works for as long as its caller lets it.
pub struct Orders<N: Node, J> {
    limits: Limits,
    parts: Vec<Part>,
    turns: Turns<N>,
    pasts: Pasts<J>,
    /// The hashes of all states.
    seen: Table<()>,
    /// For each state, the one before it and the event between them.
    origins: Vec<(u32, Code)>,
    /// The states that are as many events away as the search has come, one after the other.
    layer: Vec<u32>,
    /// The place in `layer` of the next state, and its number.
    next: (usize, u32),
    /// The states that are one event further.
    further: Vec<u32>,
    depth: u32,
    full: bool,
    found: Option<Violation>,
    /// The state from which the search is going on, in memory that is used again.
    state: Vec<u32>,
}

/// What can happen to a node in a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Nothing. Messages to it stay in flight.
    Still,
    /// Messages arrive and timers run out.
    Runs,
    /// It can also crash.
    MayCrash,
}

/// The first words of a state: the number of messages, the past, what is spent, and the hash in two words. The nodes and the
/// messages follow.
const HEAD: usize = 5;

/// What becomes of a state through one event.
struct Successor {
    code: Code,
    /// The place of the message that arrived or was lost.
    taken: Option<usize>,
    /// The node that had a turn, and the number of that turn.
    turn: Option<(usize, u32)>,
    spent: Spent,
}

/// How far a search has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The number of different states.
    pub states: u32,
    /// The number of events up to which every order has been tried.
    pub depth: u32,
    /// True if the search is over.
    pub done: bool,
    /// True if no state within the limits was left out.
    pub complete: bool,
}

impl<N: Node, J: Judge<N>> Orders<N, J> {
    /// Begins a search from the world's present moment, at which all writes must be durable. `judge` holds the checkers, and `part` says
    /// what can happen to each node.
    pub fn new(world: &World<N>, limits: Limits, judge: J, part: impl Fn(NodeId) -> Part) -> Orders<N, J> {
        let mut turns = Turns::new(world);
        let locals: Vec<u32> = world.ids().map(|id| turns.local_in(world, id)).collect();
        let flights = world.flights().filter(|flight| !flight.corrupt);
        let mut letters: Vec<u32> =
            flights.filter_map(|flight| turns.letter(flight.from, flight.to, flight.body.clone())).collect();
        letters.sort_unstable();
        let nodes = locals.iter().enumerate().map(|(node, &local)| mix(NODES + node as u32, local));
        let hash = nodes.chain(letters.iter().map(|&letter| mix(LETTER, letter))).fold(0, u64::wrapping_add);
        let hash = hash.wrapping_add(mix(PAST, 0)).wrapping_add(mix(SPENT, 0));
        let mut seen = Table::new();
        seen.add(hash.max(1), ());
        let mut layer = [letters.len() as u32, 0, 0, hash as u32, (hash >> 32) as u32].to_vec();
        layer.extend(locals);
        layer.extend(letters);
        Orders {
            limits,
            parts: world.ids().map(part).collect(),
            turns,
            pasts: Pasts::new(judge),
            seen,
            origins: [(0, Code(0))].into(),
            layer,
            next: (0, 0),
            further: Vec::new(),
            depth: 0,
            full: false,
            found: None,
            state: Vec::new(),
        }
    }

    /// Explores the successors of at most `states` more states. Returns true when the search is over.
    pub fn advance(&mut self, states: u32) -> bool {
        for _ in 0..states {
            if self.is_over() {
                return true;
            }
            self.expand();
            if self.next.0 == self.layer.len() {
                self.layer = core::mem::take(&mut self.further);
                self.next.0 = 0;
                self.depth += 1;
            }
        }
        self.is_over()
    }

    /// Returns true if a violation was found, no state is left to explore, or the limit on states or on depth is reached.
    fn is_over(&self) -> bool {
        self.found.is_some() || self.full || self.layer.is_empty() || self.depth == self.limits.depth
    }

    /// Returns how far the search has come.
    pub fn progress(&self) -> Progress {
        let done = self.is_over();
        let complete = done && self.found.is_none() && !self.full;
        Progress { states: self.origins.len() as u32, depth: self.depth, done, complete }
    }

    /// Returns the violation that was found, with the events that lead to it; none if no violation was found so far.
    pub fn found(&self) -> Option<(&Violation, Vec<Event<N>>)> {
        let violation = self.found.as_ref()?;
        let mut events = Vec::new();
        let mut state = self.origins.len() - 1;
        while state > 0 {
            let (before, code) = self.origins[state];
            events.push(self.turns.event(code));
            state = before as usize;
        }
        events.reverse();
        Some((violation, events))
    }

    /// Returns the memory that the states take, in bytes.
    pub fn bytes(&self) -> u64 {
        let words = self.layer.capacity() + self.further.capacity() + 2 * self.origins.capacity();
        self.seen.bytes() + 4 * words as u64
    }

    /// Takes the next unexplored state, and visits every state that one event leads to from there.
    fn expand(&mut self) {
        let nodes = self.parts.len();
        let (from, _) = self.next;
        let to = from + HEAD + nodes + self.layer[from] as usize;
        let mut state = core::mem::take(&mut self.state);
        state.clear();
        state.extend_from_slice(&self.layer[from..to]);
        let (locals, letters) = state[HEAD..].split_at(nodes);
        let spent = Spent(state[2]);
        for (place, &letter) in letters.iter().enumerate() {
            let node = self.turns.to(letter);
            if self.parts[node] == Part::Still || place > 0 && letters[place - 1] == letter {
                continue;
            }
            let taken = Some(place);
            let code = Code::delivery(letter);
            let turn = Some((node, self.turns.number_of(locals[node], code)));
            self.reach(&state, Successor { code, taken, turn, spent });
            if let Some(spent) = spent.loss(&self.limits) {
                self.reach(&state, Successor { code: Code::loss(letter), taken, turn: None, spent });
            }
        }
        for (node, &local) in locals.iter().enumerate() {
            if self.parts[node] == Part::Still {
                continue;
            }
            if !self.turns.is_up(local) {
                if self.limits.crashes != Some(0) {
                    self.happen(&state, node, Code::restart(node), spent);
                }
                continue;
            }
            if let Some(spent) = spent.alarm(&self.limits) {
                for timer in 0..self.turns.armed(local) {
                    let code = self.turns.alarm(node, local, timer);
                    self.happen(&state, node, code, spent);
                }
            }
            if let (Part::MayCrash, Some(spent)) = (self.parts[node], spent.crash(&self.limits)) {
                self.happen(&state, node, Code::crash(node), spent);
            }
        }
        self.next = (to, self.next.1 + 1);
        self.state = state;
    }

    /// Visits the state after the event `code`, a timer, crash or restart of `node`. `spent` counts the limited events, this one included.
    fn happen(&mut self, state: &[u32], node: usize, code: Code, spent: Spent) {
        let turn = Some((node, self.turns.number_of(state[HEAD + node], code)));
        self.reach(state, Successor { code, taken: None, turn, spent });
    }

    /// Computes the state that `successor` makes of `state` (laid out as `HEAD` says), and queues it for the next depth if it is new. If
    /// the event breaks a property, stores the violation in `found` instead.
    fn reach(&mut self, state: &[u32], successor: Successor) {
        if self.found.is_some() || self.full {
            return;
        }
        let Successor { code, taken, turn, spent } = successor;
        let nodes = self.parts.len();
        let (past, letters) = (state[1], &state[HEAD + nodes..]);
        let mut hash = u64::from(state[4]) << 32 | u64::from(state[3]);
        let mut after = past;
        let mut sent: &[u32] = &[];
        if let Some((node, number)) = turn {
            let (local, turn) = (state[HEAD + node], self.turns.of(number));
            if turn.shows {
                match self.pasts.after(past, number, (node, local), &self.turns) {
                    Ok(past) => after = past,
                    Err(violation) => {
                        self.found = Some(violation);
                        self.origins.push((self.next.1, code));
                        return;
                    }
                }
            }
            let place = NODES + node as u32;
            hash = hash.wrapping_sub(mix(place, local)).wrapping_add(mix(place, turn.local));
            sent = self.turns.sent(turn);
            hash = sent.iter().fold(hash, |hash, &letter| hash.wrapping_add(mix(LETTER, letter)));
        }
        if let Some(taken) = taken {
            hash = hash.wrapping_sub(mix(LETTER, letters[taken]));
        }
        hash = hash.wrapping_sub(mix(PAST, past)).wrapping_add(mix(PAST, after));
        hash = hash.wrapping_sub(mix(SPENT, state[2])).wrapping_add(mix(SPENT, spent.0));
        if !self.seen.add(hash.max(1), ()) {
            return;
        }
        self.origins.push((self.next.1, code));
        self.full = self.origins.len() >= self.limits.states as usize;
        // From a state at the end of the search nothing goes on, so it need not be kept.
        if self.depth + 1 == self.limits.depth {
            return;
        }
        let first = self.further.len();
        let count = letters.len() - usize::from(taken.is_some()) + sent.len();
        self.further.extend([count as u32, after, spent.0, hash as u32, (hash >> 32) as u32]);
        self.further.extend_from_slice(&state[HEAD..HEAD + nodes]);
        if let Some((node, number)) = turn {
            self.further[first + HEAD + node] = self.turns.of(number).local;
        }
        let left = letters.iter().enumerate().filter(|&(place, _)| Some(place) != taken);
        merge(left.map(|(_, &letter)| letter), sent, &mut self.further);
    }
}

/// Merges two ascending lists, and appends the result to `into`.
fn merge(one: impl Iterator<Item = u32>, other: &[u32], into: &mut Vec<u32>) {
    let mut other = other.iter().copied().peekable();
    for letter in one {
        while let Some(smaller) = other.next_if(|&next| next < letter) {
            into.push(smaller);
        }
        into.push(letter);
    }
    into.extend(other);
}

/// The parts of a state, for [`mix`].
const LETTER: u32 = 0;
const PAST: u32 = 1;
const SPENT: u32 = 2;
const NODES: u32 = 3;

/// Returns the hash of one part of a state. The hash of a state is the sum over its parts, so an event changes it by a few
/// additions, and the order of the messages does not matter.
#[inline]
fn mix(part: u32, number: u32) -> u64 {
    let z = (u64::from(part) << 32 | u64::from(number)).wrapping_add(0x9e37_79b9_7f4a_7c15);
    let z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

//! Bounded model checking: explores every order of events from a given state, up to a depth.
//!
//! Any message in flight can arrive or be lost, any running timer can run out, and any node can crash. The
//! search tries all of these, breadth first, and checks each event, so the first counterexample is a shortest
//! one. Equal states are visited once. Time, step numbers and random draws are no part of a state, because
//! the search takes every order that they could lead to.
//!
//! A state is a few numbers: one for each node, one for each message in flight and one for the memory of the
//! checkers (`checker_state`). Nodes are functions, so what a node does with an event is computed once
//! (`turns`). All else is looking up and adding, which takes less than a microsecond for each event.
//!
//! Two states are taken for equal if their 64-bit hashes are equal. Among ten million states, that is wrong
//! with a probability of about one in four hundred thousand.

mod event;
mod checker_state;
mod protocol;
mod replay;
mod run;
mod table;
#[cfg(test)]
mod tests;
mod turns;

pub use checker_state::Checker;
pub use event::{Event, Limits};
pub use run::{Counterexample, Search};

use crate::check::Violation;
use crate::node::{Node, NodeId};
use crate::sim::World;
use alloc::vec::Vec;
use checker_state::{CheckerStates, OUTSIDE};
use event::EventCounts;
use table::Table;
use turns::{Code, Turns};

/// A search through all orders of events. It works for as long as its caller lets it.
pub struct ModelChecker<N: Node, J> {
    limits: Limits,
    parts: Vec<NodeBehavior>,
    turns: Turns<N>,
    checker_states: CheckerStates<J>,
    /// The hashes of all states.
    seen: Table<()>,
    /// For each state, the one before it and the event between them.
    origins: Vec<(u32, Code)>,
    /// The states that are as many events away as the search has come, one after the other.
    layer: Vec<u32>,
    /// The offset in `layer` of the next state to explore.
    next_offset: usize,
    /// The number of that state, which is its index in `origins`.
    next_number: u32,
    /// The states that are one event further.
    next_layer: Vec<u32>,
    depth: u32,
    /// True if the limit on states is reached.
    full: bool,
    found: Option<Violation>,
    /// The state from which the search is going on, in memory that is used again.
    state: Vec<u32>,
    /// The messages of its successor if links are ordered, likewise.
    queues: Vec<u32>,
}

/// What can happen to a node in a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeBehavior {
    /// Nothing. Messages to it stay in flight.
    Still,
    /// Messages arrive and timers run out.
    Runs,
    /// It can also crash.
    MayCrash,
}

/// A state is a list of 32-bit words: a header of this length, the number of each node's state, and the
/// sorted numbers of the messages. If links are ordered, the messages are sorted by their link instead, and
/// those of one link stay in the order of sending.
const HEAD: usize = 5;

/// The indexes of the words in the header.
const MESSAGE_COUNT_WORD: usize = 0;
const CHECKER_STATE_WORD: usize = 1;
const EVENT_COUNTS_WORD: usize = 2;
const HASH_LOW_WORD: usize = 3;
const HASH_HIGH_WORD: usize = 4;

/// Builds the header of a state. `checker_state` is the number of the checkers' state.
#[inline]
fn header(message_count: usize, checker_state: u32, counts: EventCounts, hash: u64) -> [u32; HEAD] {
    [message_count as u32, checker_state, counts.0, hash as u32, (hash >> 32) as u32]
}

/// What becomes of a state through one event.
struct Successor {
    code: Code,
    /// The index, among the state's messages, of the one that arrived or was lost.
    taken: Option<usize>,
    /// The node that had a turn, and the number of that turn.
    turn: Option<(usize, u32)>,
    counts: EventCounts,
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

impl<N: Node, J: Checker<N>> ModelChecker<N, J> {
    /// Begins a search from the world's present moment, at which all writes must be durable. `check` holds
    /// the checkers, and `part` says what can happen to each node.
    pub fn new(
        world: &World<N>,
        limits: Limits,
        check: J,
        part: impl Fn(NodeId) -> NodeBehavior,
    ) -> ModelChecker<N, J> {
        let mut turns = Turns::new(world);
        let node_states: Vec<u32> = world.ids().map(|id| turns.intern_state_of(world, id)).collect();
        // A damaged message is left out, because its receiver would notice the damage and drop it.
        let mut flights: Vec<_> = world.flights().filter(|flight| !flight.corrupt).collect();
        if turns.has_ordered_links {
            flights.sort_unstable_by_key(|flight| (flight.from, flight.to, flight.id));
        }
        let mut messages: Vec<u32> = flights
            .into_iter()
            .filter_map(|flight| turns.intern_message(flight.from, flight.to, flight.body.clone()))
            .collect();
        let mut order = 0;
        match turns.has_ordered_links {
            true => order = hash_order(&messages),
            false => messages.sort_unstable(),
        }
        let nodes = node_states
            .iter()
            .enumerate()
            .map(|(node, &node_state)| hash_part(NODES + node as u32, node_state));
        let hash = nodes
            .chain(messages.iter().map(|&message| hash_part(MESSAGE, message)))
            .fold(order, u64::wrapping_add);
        let hash = hash.wrapping_add(hash_part(CHECKER_STATE, 0)).wrapping_add(hash_part(EVENT_COUNTS, 0));
        let mut seen = Table::new();
        // A `Table` does not allow the key 0.
        seen.add(hash.max(1), ());
        let mut layer = header(messages.len(), 0, EventCounts(0), hash).to_vec();
        layer.extend(node_states);
        layer.extend(messages);
        ModelChecker {
            limits,
            parts: world.ids().map(part).collect(),
            turns,
            checker_states: CheckerStates::new(check),
            seen,
            // The first state has no origin, so its entry is never read.
            origins: [(0, Code(0))].into(),
            layer,
            next_offset: 0,
            next_number: 0,
            next_layer: Vec::new(),
            depth: 0,
            full: false,
            found: None,
            state: Vec::new(),
            queues: Vec::new(),
        }
    }

    /// Explores the successors of at most `states` more states. Returns true when the search is over.
    pub fn advance(&mut self, states: u32) -> bool {
        for _ in 0..states {
            if self.is_over() {
                return true;
            }
            self.expand();
            if self.next_offset == self.layer.len() {
                self.layer = core::mem::take(&mut self.next_layer);
                self.next_offset = 0;
                self.depth += 1;
            }
        }
        self.is_over()
    }

    /// Returns true if a violation was found, no state is left to explore, or the limit on states or on depth
    /// is reached.
    fn is_over(&self) -> bool {
        self.found.is_some() || self.full || self.layer.is_empty() || self.depth == self.limits.depth
    }

    /// Returns how far the search has come.
    pub fn progress(&self) -> Progress {
        let done = self.is_over();
        let complete = done && self.found.is_none() && !self.full;
        Progress { states: self.origins.len() as u32, depth: self.depth, done, complete }
    }

    /// Returns the violation that was found, with the events that lead to it; none if no violation was found
    /// so far.
    pub fn found(&self) -> Option<(&Violation, Vec<Event<N>>)> {
        let violation = self.found.as_ref()?;
        let mut events = Vec::new();
        // `visit` adds the violating event as the last origin. The way is followed back from there to
        // state 0.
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
        // A word has four bytes, and an origin two words.
        let words = self.layer.capacity() + self.next_layer.capacity() + 2 * self.origins.capacity();
        self.seen.bytes() + 4 * words as u64
    }

    /// Takes the next unexplored state, and visits every state that one event leads to from there.
    fn expand(&mut self) {
        let nodes = self.parts.len();
        let from = self.next_offset;
        let to = from + HEAD + nodes + self.layer[from + MESSAGE_COUNT_WORD] as usize;
        let mut state = core::mem::take(&mut self.state);
        state.clear();
        state.extend_from_slice(&self.layer[from..to]);
        let (node_states, messages) = state[HEAD..].split_at(nodes);
        let counts = EventCounts(state[EVENT_COUNTS_WORD]);
        for (index, &message) in messages.iter().enumerate() {
            let node = self.turns.addressee(message);
            // Equal messages lead to the same state, so only the first of them is tried.
            if self.parts[node] == NodeBehavior::Still || index > 0 && messages[index - 1] == message {
                continue;
            }
            if self.turns.has_ordered_links
                && index > 0
                && self.turns.link(messages[index - 1]) == self.turns.link(message)
            {
                continue;
            }
            let taken = Some(index);
            let code = Code::delivery(message);
            let turn = Some((node, self.turns.turn_number(node_states[node], code)));
            self.visit(&state, Successor { code, taken, turn, counts });
            // `loss`, like `timeout` and `crash` below, counts one more such event, and gives none if the
            // limit allows no more.
            if let Some(counts) = counts.loss(&self.limits) {
                self.visit(&state, Successor { code: Code::loss(message), taken, turn: None, counts });
            }
        }
        for (node, &node_state) in node_states.iter().enumerate() {
            if self.parts[node] == NodeBehavior::Still {
                continue;
            }
            if !self.turns.is_up(node_state) {
                if self.limits.crashes != Some(0) {
                    self.visit_node_event(&state, node, Code::restart(node), counts);
                }
                continue;
            }
            if let Some(counts) = counts.timeout(&self.limits) {
                for timer in 0..self.turns.timer_count(node_state) {
                    let code = self.turns.timeout(node, node_state, timer);
                    self.visit_node_event(&state, node, code, counts);
                }
            }
            if let (NodeBehavior::MayCrash, Some(counts)) = (self.parts[node], counts.crash(&self.limits)) {
                self.visit_node_event(&state, node, Code::crash(node), counts);
            }
        }
        (self.next_offset, self.next_number) = (to, self.next_number + 1);
        self.state = state;
    }

    /// Visits the state after the event `code`, a timer, crash or restart of `node`. `counts` has the
    /// limited events, this one included.
    fn visit_node_event(&mut self, state: &[u32], node: usize, code: Code, counts: EventCounts) {
        let turn = Some((node, self.turns.turn_number(state[HEAD + node], code)));
        self.visit(state, Successor { code, taken: None, turn, counts });
    }

    /// Computes the state that `successor` makes of `state` (laid out as `HEAD` says), and queues it for the
    /// next depth if it is new. If the event breaks a property, stores the violation in `found` instead.
    fn visit(&mut self, state: &[u32], successor: Successor) {
        if self.found.is_some() || self.full {
            return;
        }
        let Successor { code, taken, turn, counts } = successor;
        let nodes = self.parts.len();
        let (checker_state, messages) = (state[CHECKER_STATE_WORD], &state[HEAD + nodes..]);
        // The new hash is the old one minus the parts that the event removes, plus the parts that it adds.
        let mut hash = u64::from(state[HASH_HIGH_WORD]) << 32 | u64::from(state[HASH_LOW_WORD]);
        let mut next_checker_state = checker_state;
        let mut sent: &[u32] = &[];
        if let Some((node, number)) = turn {
            let (node_state, turn) = (state[HEAD + node], self.turns.get(number));
            // The checkers need to see a turn only if the node's view changed or the node halted. `after`
            // gives their next state.
            if turn.is_visible {
                match self.checker_states.after(checker_state, number, (node, node_state), &self.turns) {
                    Ok(OUTSIDE) => return,
                    Ok(checker_state) => next_checker_state = checker_state,
                    Err(violation) => {
                        self.found = Some(violation);
                        self.origins.push((self.next_number, code));
                        return;
                    }
                }
            }
            let index = NODES + node as u32;
            hash = hash
                .wrapping_sub(hash_part(index, node_state))
                .wrapping_add(hash_part(index, turn.node_state));
            sent = self.turns.sent(turn);
            hash = sent.iter().fold(hash, |hash, &message| hash.wrapping_add(hash_part(MESSAGE, message)));
        }
        if let Some(taken) = taken {
            hash = hash.wrapping_sub(hash_part(MESSAGE, messages[taken]));
        }
        hash = hash
            .wrapping_sub(hash_part(CHECKER_STATE, checker_state))
            .wrapping_add(hash_part(CHECKER_STATE, next_checker_state));
        hash = hash
            .wrapping_sub(hash_part(EVENT_COUNTS, state[EVENT_COUNTS_WORD]))
            .wrapping_add(hash_part(EVENT_COUNTS, counts.0));
        let remaining = messages.iter().enumerate().filter(|&(index, _)| Some(index) != taken);
        let remaining = remaining.map(|(_, &message)| message);
        if self.turns.has_ordered_links {
            self.queues.clear();
            self.queues.extend(remaining.clone().chain(sent.iter().copied()));
            self.queues.sort_by_key(|&message| self.turns.link(message));
            hash = hash.wrapping_sub(hash_order(messages)).wrapping_add(hash_order(&self.queues));
        }
        // `add` is false for a state that was seen before. A `Table` does not allow the key 0.
        if !self.seen.add(hash.max(1), ()) {
            return;
        }
        self.origins.push((self.next_number, code));
        self.full = self.origins.len() >= self.limits.states as usize;
        // A state at the limit on depth is never explored, so it need not be stored.
        if self.depth + 1 == self.limits.depth {
            return;
        }
        let first = self.next_layer.len();
        let count = messages.len() - usize::from(taken.is_some()) + sent.len();
        self.next_layer.extend(header(count, next_checker_state, counts, hash));
        self.next_layer.extend_from_slice(&state[HEAD..HEAD + nodes]);
        if let Some((node, number)) = turn {
            self.next_layer[first + HEAD + node] = self.turns.get(number).node_state;
        }
        match self.turns.has_ordered_links {
            true => self.next_layer.extend(&self.queues),
            false => merge(remaining, sent, &mut self.next_layer),
        }
    }
}

/// Merges two ascending lists, and appends the result to `into`.
fn merge(one: impl Iterator<Item = u32>, other: &[u32], into: &mut Vec<u32>) {
    let mut other = other.iter().copied().peekable();
    for message in one {
        while let Some(smaller) = other.next_if(|&next| next < message) {
            into.push(smaller);
        }
        into.push(message);
    }
    into.extend(other);
}

/// The parts of a state, for [`hash_part`].
const MESSAGE: u32 = 0;
const CHECKER_STATE: u32 = 1;
const EVENT_COUNTS: u32 = 2;
const NODES: u32 = 3;

/// Returns a hash that depends on the position of each message. The positions count down, so that they differ
/// from the other parts.
fn hash_order(messages: &[u32]) -> u64 {
    (0..=u32::MAX)
        .rev()
        .zip(messages)
        .fold(0, |hash, (position, &message)| hash.wrapping_add(hash_part(position, message)))
}

/// Returns the hash of one part of a state. The hash of a state is the sum over its parts, so an event
/// changes it by a few additions, and the order of the messages does not matter.
#[inline]
fn hash_part(part: u32, number: u32) -> u64 {
    // The mixing function of SplitMix64.
    let z = (u64::from(part) << 32 | u64::from(number)).wrapping_add(0x9e37_79b9_7f4a_7c15);
    let z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

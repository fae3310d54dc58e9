//! The search for an order of the operations on one key that explains all answers.
//!
//! `indexes` selects the operations of `history` that are checked together, and an `op` is an index into the
//! search's own list `ops`. The search places an operation by appending it to the order that it builds.

use super::memo::Memo;
use super::model::Object;
use super::operation::Operation;
use super::pending_reads::PendingReads;
use super::program_order::predecessors;
use crate::base::fingerprint::Fingerprint;
use alloc::vec;
use alloc::vec::Vec;
use core::ops::Range;

/// The explanation why there is no order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The place of the operation whose answer cannot be explained. All earlier answers can be explained,
    /// except perhaps those in `unplaced`, which were too hard to decide.
    pub blamed: u32,
    /// A few of the longest orders that explain all answers before it.
    pub partial: Vec<Vec<u32>>,
    /// The operations that were answered by that time and are in none of these orders, including the blamed
    /// one.
    pub unplaced: Vec<u32>,
}

const MAX_PARTIAL_ORDERS: usize = 8;

/// A search that can be stopped and continued.
pub(super) struct Search<'a, S> {
    /// The operations in the order of their calls, without reads that have no answer.
    ops: Vec<&'a Operation>,
    /// The place of each in the history.
    indexes: Vec<u32>,
    /// See [`predecessors`].
    predecessors: Vec<Option<u32>>,
    /// A doubly linked ring of the operations that are not executed yet, in the order of their calls. The
    /// index `ops.len()` is the head of the ring.
    next: Vec<u32>,
    previous: Vec<u32>,
    /// The executed operations in order, each with the highest operation executed before it.
    trail: Vec<(u32, u32)>,
    executed_bits: Vec<u64>,
    /// A sum of hashes of the executed operations.
    hash: u64,
    /// The highest `op` that is executed.
    highest: u32,
    /// The number of answered operations that are not executed yet.
    unexplained: usize,
    frames: Vec<Frame<S>>,
    /// The operations that the frames may execute next, one frame after the other.
    candidates: Vec<u32>,
    memo: Memo<S>,
    pending_reads: PendingReads,
    /// The furthest point that the search reached before it had to go back.
    furthest: Option<Furthest>,
    /// The first state, until the search begins.
    initial: Option<S>,
    /// Operations that were answered after this time need not be placed.
    until: u64,
    /// The bytes that the states in the memo have allocated, and those in the frames.
    memo_state_bytes: usize,
    frame_state_bytes: usize,
}

/// A state to which the search may return.
struct Frame<S> {
    state: S,
    /// The length of the search's `trail` in this state.
    depth: usize,
    /// The index in the search's `candidates` at which this frame's candidates begin.
    first_candidate: usize,
    /// The number of attempts so far. Each candidate is tried once in each pass; see [`pass`].
    tried: usize,
    /// The remaining operation that was answered first. If the others can be executed but change nothing,
    /// this is the first one that cannot be executed.
    first_answered: u32,
}

/// The dead end at which the search had explained the most answers.
struct Furthest {
    /// The `op` whose answer could not be explained there.
    blamed: u32,
    /// The time of that answer, and the number of operations executed before it.
    reached: (u64, usize),
    /// Some orders of `op`s that get this far.
    partial: Vec<Vec<u32>>,
}

pub(super) enum Found {
    /// The operations are linearizable, in this order of places.
    Order(Vec<u32>),
    /// The operations are not linearizable.
    None(Failure),
    NotYet,
}

/// A check of the operations on one key, which can be stopped and continued.
pub(super) trait Advance {
    /// Continues the search for an order, and returns what it has found.
    /// Subtracts its steps from `budget`. Returns `NotYet` when that is used up, or when the search holds
    /// more than `max_bytes` bytes.
    fn advance(&mut self, budget: &mut u64, max_bytes: usize) -> Found;

    /// Returns about how many bytes the states of the search take.
    fn bytes(&self) -> usize {
        0
    }

    /// Frees the memory of what was tried. The verdict stays the same, but may take more steps.
    fn forget(&mut self) {}
}

impl<'a, S: Object> Search<'a, S> {
    /// Creates a search over the operations at `indexes`, which must be sorted by the time of the call.
    /// `initial` is the object's state before the first operation.
    pub(super) fn new(history: &'a [Operation], indexes: Vec<u32>, initial: S) -> Search<'a, S> {
        let ops: Vec<&Operation> = indexes.iter().map(|&position| &history[position as usize]).collect();
        let len = ops.len() as u32;
        Search {
            next: (0..=len).map(|position| (position + 1) % (len + 1)).collect(),
            previous: (0..=len).map(|position| (position + len) % (len + 1)).collect(),
            predecessors: predecessors(history, &indexes),
            trail: Vec::new(),
            executed_bits: vec![0; ops.len().div_ceil(64)],
            hash: 0,
            highest: 0,
            unexplained: ops.iter().filter(|op| op.returned.is_some()).count(),
            frames: Vec::new(),
            candidates: Vec::new(),
            memo: Memo::new(),
            pending_reads: PendingReads::new(&ops),
            furthest: None,
            initial: Some(initial),
            until: u64::MAX,
            memo_state_bytes: 0,
            frame_state_bytes: 0,
            ops,
            indexes,
        }
    }

    /// Limits the search to explaining the answers up to the time `until`. Call it before the first
    /// `advance`.
    pub(super) fn until(self, until: u64) -> Self {
        Search { until, unexplained: self.ops.iter().filter(|op| op.is_answered_by(until)).count(), ..self }
    }
}

impl<S: Object> Advance for Search<'_, S> {
    /// Estimates the bytes that the cache of tried states and the current path take.
    fn bytes(&self) -> usize {
        let path = size_of_val(&self.frames[..]) + size_of_val(&self.candidates[..]);
        self.memo.bytes() + self.memo_state_bytes + self.frame_state_bytes + 2 * path
    }

    /// Frees the search's cache of tried states. The verdict stays the same, but may take more steps.
    fn forget(&mut self) {
        (self.memo, self.memo_state_bytes) = (Memo::new(), 0);
    }

    /// Continues the depth-first search for an order.
    /// Subtracts its steps from `budget`. Returns `NotYet` when that is used up, or when the search holds
    /// more than `max_bytes` bytes.
    fn advance(&mut self, budget: &mut u64, max_bytes: usize) -> Found {
        if let Some(initial) = self.initial.take()
            && self.enter(initial)
        {
            return self.found_order();
        }
        while *budget > 0 && self.bytes() <= max_bytes {
            *budget -= 1;
            let Some(frame) = self.frames.last_mut() else { return Found::None(self.failure()) };
            let candidates = &self.candidates[frame.first_candidate..];
            // The candidates are gone through `PASSES` times. With several passes, the function `pass`
            // assigns each to one of them.
            if frame.tried == S::PASSES * candidates.len() {
                self.backtrack();
                continue;
            }
            let op = candidates[frame.tried % candidates.len()];
            let current_pass = frame.tried / candidates.len();
            frame.tried += 1;
            let operation = self.ops[op as usize];
            let state = frame.state.step(operation);
            // `op` counts as executed for a moment, so that only the other operations decide whether the new
            // value can be observed.
            self.pending_reads.executed(op, true);
            let state = state.map(|state| state.seen_by(&self.pending_reads));
            self.pending_reads.executed(op, false);
            let Some(state) = state.filter(|state| S::PASSES == 1 || pass(operation, state) == current_pass)
            else {
                continue;
            };
            // An operation without an answer may be left out, so it is only placed where it changes
            // something.
            if operation.returned.is_none() && state == frame.state {
                continue;
            }
            let depth = frame.depth;
            self.execute(op);
            if self.enter(state) {
                return self.found_order();
            }
            // The new state was tried before, so the operation is undone. Otherwise it has its own frame now.
            if self.frames.last().is_none_or(|frame| frame.depth == depth) {
                self.undo(depth);
            }
        }
        Found::NotYet
    }
}

impl<S: Object> Search<'_, S> {
    /// Moves the search to `state`: executes the operations that can be placed at once, and pushes a frame
    /// with the candidates for the next one, unless this state was tried before. Returns true if the search
    /// has succeeded: no answer is left to explain.
    fn enter(&mut self, mut state: S) -> bool {
        let first_candidate = self.candidates.len();
        let mut first_answered = loop {
            if self.unexplained == 0 {
                return true;
            }
            let first_answered = self.push_candidates(first_candidate);
            let Some(&op) =
                self.candidates[first_candidate..].iter().find(|&&op| self.can_place_at_once(op, &state))
            else {
                break first_answered;
            };
            self.candidates.truncate(first_candidate);
            self.execute(op);
            state = state.seen_by(&self.pending_reads);
        };
        let first_remaining = self.next[self.ops.len()];
        let words = self.executed_bits.get(words_between(first_remaining, self.highest)).unwrap_or_default();
        if !self.memo.insert(self.hash ^ state.hash(), first_remaining, words, state.clone()) {
            self.candidates.truncate(first_candidate);
            return false;
        }
        // The operation that was answered first is the most urgent.
        self.candidates[first_candidate..].sort_by_key(|&op| (self.ops[op as usize].returned_at(), op));
        // At a dead end the frame gets no candidates, so the search backtracks from it at once.
        if state.is_unseen()
            && let Some(stuck) = self.stuck_at(&state)
        {
            first_answered = stuck;
            self.candidates.truncate(first_candidate);
        }
        // `is_past` is true if the operation's answer fits neither this state nor any later one, which is a
        // dead end too.
        if self.ops.get(first_answered as usize).is_some_and(|urgent| state.is_past(urgent)) {
            self.candidates.truncate(first_candidate);
        }
        let bytes = state.bytes();
        self.memo_state_bytes += bytes;
        self.frame_state_bytes += bytes;
        self.frames.push(Frame { state, depth: self.trail.len(), first_candidate, tried: 0, first_answered });
        false
    }

    /// Returns true if `op` can be executed next without trying the alternatives. There are two cases:
    /// 1. It is a read, or like one, that fits `state` and leaves it unchanged.
    /// 2. No remaining operation can observe the current value, nor what `op` writes or appends. This case
    ///    needs a history without a compare-and-set, because that may be refused for a value that no
    ///    operation reads.
    fn can_place_at_once(&self, op: u32, state: &S) -> bool {
        let operation = self.ops[op as usize];
        let after = || state.step(operation);
        if state.only_looked(operation) {
            return after().is_some_and(|after| after == *state);
        }
        let is_value_irrelevant = state.is_unseen() && self.pending_reads.only_read();
        // True if `op` is a write or a delete whose result no remaining operation can observe.
        let writes_unobserved_value = || {
            operation.call.replaces()
                && after().is_some_and(|after| after.seen_by(&self.pending_reads).is_unseen())
        };
        // `never_show` is true for an append whose text is part of no value that any operation reads.
        is_value_irrelevant && (self.pending_reads.never_show(op) || writes_unobserved_value())
    }

    /// Detects a dead end at the state `unseen`, whose value no remaining operation can observe. Returns the
    /// remaining `op` with the earliest answer that does not fit this state. Returns none if there is no such
    /// operation, or if a write or a delete that could replace the value was called by the time of that
    /// answer.
    fn stuck_at(&self, unseen: &S) -> Option<u32> {
        let head = self.ops.len() as u32;
        let (mut stuck, mut earliest_answer) = (None, u64::MAX);
        let mut op = self.next[head as usize];
        while op != head && self.ops[op as usize].called <= earliest_answer {
            let operation = self.ops[op as usize];
            if operation.call.replaces() {
                return None;
            }
            if operation.returned_at() < earliest_answer && unseen.step(operation).is_none() {
                (stuck, earliest_answer) = (Some(op), operation.returned_at());
            }
            op = self.next[op as usize];
        }
        stuck
    }

    /// Appends to `candidates`, whose length must be `first_candidate`, the remaining operations that may
    /// come next: those that were called no later than the earliest remaining answer. Returns the `op` with
    /// that earliest answer.
    fn push_candidates(&mut self, first_candidate: usize) -> u32 {
        let head = self.ops.len() as u32;
        let (mut first_answered, mut earliest_answer) = (head, u64::MAX);
        let mut op = self.next[head as usize];
        while op != head && self.ops[op as usize].called <= earliest_answer {
            let returned = self.ops[op as usize].returned_at();
            if returned < earliest_answer || first_answered == head {
                (first_answered, earliest_answer) = (op, returned);
            }
            self.candidates.push(op);
            op = self.next[op as usize];
        }
        // The loop may have added operations that were called after the first answer, or after an answer to
        // their own client.
        let ops = &self.ops;
        let mut kept = first_candidate;
        for index in first_candidate..self.candidates.len() {
            let op = self.candidates[index];
            let before = self.predecessors.get(op as usize).copied().flatten();
            let is_next = before.is_none_or(|op| self.executed_bits[op as usize / 64] >> (op % 64) & 1 == 1);
            if is_next && ops[op as usize].called <= earliest_answer {
                self.candidates[kept] = op;
                kept += 1;
            }
        }
        self.candidates.truncate(kept);
        first_answered
    }

    /// Appends an operation to the order, and removes it from the remaining ones.
    fn execute(&mut self, op: u32) {
        let (next, previous) = (self.next[op as usize], self.previous[op as usize]);
        self.next[previous as usize] = next;
        self.previous[next as usize] = previous;
        self.executed_bits[op as usize / 64] |= 1 << (op % 64);
        self.pending_reads.executed(op, true);
        self.hash = self.hash.wrapping_add(op_hash(op));
        self.trail.push((op, self.highest));
        self.highest = self.highest.max(op);
        self.unexplained -= usize::from(self.ops[op as usize].is_answered_by(self.until));
    }

    /// Takes back the most recently executed operations until only `depth` of them are left.
    fn undo(&mut self, depth: usize) {
        while self.trail.len() > depth {
            let Some((op, highest)) = self.trail.pop() else { return };
            let (next, previous) = (self.next[op as usize], self.previous[op as usize]);
            self.next[previous as usize] = op;
            self.previous[next as usize] = op;
            self.executed_bits[op as usize / 64] &= !(1 << (op % 64));
            self.pending_reads.executed(op, false);
            self.hash = self.hash.wrapping_sub(op_hash(op));
            self.highest = highest;
            self.unexplained += usize::from(self.ops[op as usize].is_answered_by(self.until));
        }
    }

    /// Backtracks: pops the top frame, which has nothing left to try, and undoes the operations since the
    /// frame before it. Records the dead end in `furthest` if no earlier one got further, so that a failure
    /// can be explained.
    fn backtrack(&mut self) {
        let Some(frame) = self.frames.pop() else { return };
        self.frame_state_bytes = self.frame_state_bytes.saturating_sub(frame.state.bytes());
        self.candidates.truncate(frame.first_candidate);
        self.undo(frame.depth);
        let reached = (self.ops[frame.first_answered as usize].returned_at(), frame.depth);
        let mut furthest = match self.furthest.take() {
            Some(best) if best.reached >= reached => best,
            _ => Furthest { blamed: frame.first_answered, reached, partial: Vec::new() },
        };
        if furthest.reached == reached && furthest.partial.len() < MAX_PARTIAL_ORDERS {
            furthest.partial.push(self.partial_order(reached.0));
        }
        self.furthest = Some(furthest);
        // The frame before it continues from its own state.
        let depth = self.frames.last().map_or(0, |frame| frame.depth);
        self.undo(depth);
    }

    /// Returns a partial order as a list of `op`s: the executed operations, then the remaining ones that were
    /// answered before the time `until`, sorted by the time of the answer.
    fn partial_order(&self, until: u64) -> Vec<u32> {
        let mut order: Vec<u32> = self.trail.iter().map(|&(op, _)| op).collect();
        let executed = order.len();
        let answered_at = |op: u32| self.ops[op as usize].returned_at();
        let head = self.ops.len() as u32;
        let remaining = core::iter::successors(Some(head), |&op| Some(self.next[op as usize])).skip(1);
        let called = remaining.take_while(|&op| op != head && self.ops[op as usize].called < until);
        order.extend(called.filter(|&op| answered_at(op) < until));
        order[executed..].sort_by_key(|&op| answered_at(op));
        order
    }

    /// Returns the order of the executed operations, as places in the history.
    fn found_order(&self) -> Found {
        Found::Order(self.trail.iter().map(|&(op, _)| self.indexes[op as usize]).collect())
    }

    /// Explains why the operations are not linearizable, by the furthest dead end. Call it only when the
    /// search has tried everything.
    fn failure(&self) -> Failure {
        let furthest = self.furthest.as_ref();
        let Furthest { blamed, partial, .. } = furthest.expect("a search that ends has left its first frame");
        let until = self.ops[*blamed as usize].returned_at();
        let mut is_placed = vec![false; self.ops.len()];
        partial.iter().flatten().for_each(|&op| is_placed[op as usize] = true);
        let unplaced = (0..self.ops.len() as u32)
            .filter(|&op| self.ops[op as usize].returned_at() <= until && !is_placed[op as usize]);
        let position = |op: u32| self.indexes[op as usize];
        Failure {
            blamed: position(*blamed),
            partial: partial.iter().map(|order| order.iter().map(|&op| position(op)).collect()).collect(),
            unplaced: unplaced.map(position).collect(),
        }
    }
}

/// Ranks a candidate that leads to the state `after`: the search tries the candidates of pass 0 first.
/// Returns 2 if no remaining operation can observe that state, otherwise 1 for a write or a delete, and 0 for
/// any other operation.
fn pass<S: Object>(operation: &Operation, after: &S) -> usize {
    match (after.is_unseen(), operation.call.replaces()) {
        (false, false) => 0,
        (false, true) => 1,
        (true, _) => 2,
    }
}

/// Returns a well-mixed number for an operation. Sets are hashed as the sum of these numbers.
fn op_hash(op: u32) -> u64 {
    let mut number = Fingerprint::default();
    number.word(u64::from(op));
    number.value()
}

/// Returns the range of 64-bit words of a bitmap that covers the bits `low` to `high`. For the set of
/// executed operations, `low` is the first that is not executed and `high` the last that is, so the other
/// words need not be stored.
pub(super) fn words_between(low: u32, high: u32) -> Range<usize> {
    let first = low as usize / 64;
    first..(high as usize / 64 + 1).max(first)
}

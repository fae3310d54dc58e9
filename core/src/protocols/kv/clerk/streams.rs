//! A concurrent load: one client node keeps many requests open, as a benchmark does.
//!
//! Each request belongs to a *stream*: an ordinary [`Clerk`] with a session of its own, which begins its next
//! operation as soon as it has an answer. The streams share the node's counter of operations and one timer.
//! An input reaches one stream only, so the cost of a step hardly depends on their number.

use super::{Clerk, Request, Timer};
use crate::base::rng::{KeyedRng, Ratio};
use crate::base::time::{Span, Time};
use crate::base::tree::Tree;
use crate::node::{Effect, Input, Node as _, Outbox};
use crate::protocols::kv::history::History;
use crate::protocols::kv::{ClerkView, Message, Note, Op, Session, Text};
use alloc::format;
use alloc::rc::Rc;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// The number of different values. Puts share them, because a run keeps its whole log in memory.
const VALUE_COUNT: usize = 256;

// Each decision about an operation has its own random draw. Other numbers here would change saved runs.
const DRAW_KEY: u64 = 0;
const DRAW_WRITE: u64 = 1;
const DRAW_TIMEOUT: u64 = 2;

/// The settings of a concurrent load.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ConcurrentLoad {
    /// The number of requests to keep open. It is also the number of keys: `k0`, `k1` and so on.
    pub requests: u16,
    /// The share of puts, in thousandths. The other operations are gets.
    pub writes: u32,
    /// The length to which a value such as `v12` is padded.
    pub value_bytes: u32,
}

/// The state of a concurrent load.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConcurrentView {
    /// The settings of the load.
    pub load: ConcurrentLoad,
    /// The number of operations that have not returned yet.
    pub open: u16,
    /// The views of the stream that changed last, before and after that change.
    pub(crate) last_stream: Option<(ClerkView, ClerkView)>,
}

/// The streams of a client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Streams {
    pub(super) view: Rc<ConcurrentView>,
    /// The streams in the order of their numbers. Stream 1 has index 0.
    all: Vec<Stream>,
    /// The deadline of each stream that has one, with the stream's index. The node's timer runs for the
    /// first.
    deadlines: Tree<(Time, usize), ()>,
    keys: Rc<Vec<Text>>,
    values: Rc<Vec<Text>>,
    seed: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Stream {
    clerk: Rc<Clerk>,
    /// The time at which the stream begins an operation, or retries its pending one.
    deadline: Option<Time>,
}

impl ClerkView {
    /// Returns the number of open requests of the client's concurrent load.
    pub fn open_requests(&self) -> u16 {
        self.concurrent.as_ref().map_or(0, |view| view.open)
    }

    pub(in crate::protocols::kv) fn has_concurrent_load(&self) -> bool {
        self.concurrent.as_ref().is_some_and(|view| view.load.requests > 0)
    }

    /// Returns the views of the stream that changed last, before and after that change.
    pub(crate) fn last_stream(&self) -> Option<&(ClerkView, ClerkView)> {
        self.concurrent.as_ref()?.last_stream.as_ref()
    }
}

impl Clerk {
    /// Returns the view of each stream.
    pub(crate) fn streams(&self) -> impl Iterator<Item = ClerkView> {
        let all = self.streams.iter().flat_map(|streams| &streams.all);
        all.map(|stream| stream.clerk.view())
    }

    /// Handles a new load, the streams' timer or a reply to a stream.
    #[inline(never)]
    pub(super) fn step_streams(&mut self, at: Time, input: Input<Self>, out: &mut impl Outbox<Self>) {
        let mut streams = self.streams.take().unwrap_or_default();
        for effect in streams.handle(self, at, input) {
            out.effect(effect);
        }
        if !streams.all.is_empty() {
            self.streams = Some(streams);
        }
    }

    /// Lets each stream stop when it has the answer to its pending operation.
    pub(super) fn stop_streams(&mut self) {
        if let Some(streams) = &mut self.streams {
            Rc::make_mut(&mut streams.view).load.requests = 0;
        }
    }
}

impl Streams {
    /// Handles one input for the streams of `client`, and then sets the node's timer for the first deadline.
    fn handle(&mut self, client: &mut Clerk, at: Time, input: Input<Clerk>) -> Vec<Effect<Clerk>> {
        // The deadline for which the node's timer runs.
        let mut armed = self.first_deadline();
        let mut effects = Vec::new();
        match input {
            Input::Call { request: Request::Concurrent(load), key } => self.set_load(client, at, load, key),
            Input::Message { body: Message::Reply { session, .. }, .. } => {
                let index = usize::from(session.stream) - 1;
                if index < self.all.len() {
                    effects = self.step(client, at, index, Some(input));
                } else {
                    effects.note(Note::ReplyOfOtherLife);
                }
            }
            // The node's timer has run out.
            _ => {
                if let Some((_, index)) = armed.take() {
                    effects = self.handle_deadline(client, at, index);
                }
            }
        }

        let first = self.first_deadline();
        if first != armed {
            match first {
                Some((deadline, _)) => {
                    let delay = deadline.since(at);
                    effects.set_timer(Timer::Concurrent, (delay, delay));
                }
                None => effects.cancel_timer(Timer::Concurrent),
            }
        }
        effects
    }

    /// Starts the streams that `load` needs. Any others stop when they have their answers.
    fn set_load(&mut self, client: &Clerk, at: Time, load: ConcurrentLoad, seed: u64) {
        for stream in 1..=load.requests {
            let index = usize::from(stream) - 1;
            if index == self.all.len() {
                let mut clerk = Clerk::new(&client.config, Session { stream, ..client.session });
                clerk.leader = client.leader;
                self.all.push(Stream { clerk: Rc::new(clerk), deadline: None });
            }
            if self.all[index].clerk.pending.is_none() {
                self.set_deadline(index, Some(at));
            }
        }

        self.keys = Rc::new((0..load.requests).map(|number| format!("k{number}").into()).collect());
        self.values =
            Rc::new((0..VALUE_COUNT).map(|number| padded_value(number, load.value_bytes)).collect());
        self.seed = seed;
        Rc::make_mut(&mut self.view).load = load;
    }

    /// Lets a stream whose deadline has come retry its pending operation, or begin one.
    fn handle_deadline(&mut self, client: &mut Clerk, at: Time, index: usize) -> Vec<Effect<Clerk>> {
        self.set_deadline(index, None);
        let is_pending = self.all[index].clerk.pending.is_some();
        let retry = is_pending.then_some(Input::Timer(Timer::Retry));
        self.step(client, at, index, retry)
    }

    /// Gives a stream its input, if any, and then its next operation if it is idle.
    fn step(
        &mut self,
        client: &mut Clerk,
        at: Time,
        index: usize,
        input: Option<Input<Clerk>>,
    ) -> Vec<Effect<Clerk>> {
        let load = self.view.load;
        let rng = KeyedRng::new(self.seed).key(client.next_number);
        let mut effects = Vec::new();

        // The stream uses its client's configuration and counter of operations.
        let clerk = Rc::make_mut(&mut self.all[index].clerk);
        clerk.config = client.config.shared_by(self.view.open);
        clerk.next_number = client.next_number;

        let before = clerk.view();
        if let Some(input) = input {
            clerk.handle(at, input, &mut effects);
        }

        let needs_operation = clerk.pending.is_none() && index < usize::from(load.requests);
        // Operations that take no time would keep the simulator's clock from advancing.
        let took_no_time = before.pending.as_ref().is_some_and(|pending| pending.since == at);
        let pauses = needs_operation && took_no_time;
        if needs_operation && !pauses {
            let value = &self.values[clerk.next_number as usize % VALUE_COUNT];
            let op = draw_operation(rng, load, &self.keys, value);
            clerk.handle(at, Input::Call { request: Request::Do(op), key: 0 }, &mut effects);
        }

        let after = clerk.view();
        // Only this step's answer is of interest, and a thousand histories would fill every checkpoint.
        clerk.history = History::default();
        client.next_number = clerk.next_number;

        // The stream's own timer becomes its deadline, and does not leave the node.
        let mut deadline = self.all[index].deadline;
        effects.retain(|effect| match effect {
            Effect::SetTimer { within, .. } => {
                let timeout = rng.key(DRAW_TIMEOUT).key(at.0).key(index as u64).within(*within);
                deadline = Some(at + timeout);
                false
            }
            Effect::CancelTimer(_) => {
                deadline = pauses.then_some(at + Span(1));
                false
            }
            _ => true,
        });
        self.set_deadline(index, deadline);

        if after.history.count() > before.history.count() {
            self.end_longest_backoff(at, client.config.pause);
        }
        self.update_view(before, after);
        effects
    }

    /// Lets the stream with the last deadline retry now, if it backs off for longer than the usual `pause`. An
    /// answer has shown that the network has room for one more request.
    fn end_longest_backoff(&mut self, at: Time, pause: Span) {
        let Some((&(deadline, index), ())) = self.deadlines.last() else { return };
        let is_pausing = self.all[index].clerk.pending.as_ref().is_some_and(|pending| pending.pausing);
        if is_pausing && deadline > at + pause {
            self.set_deadline(index, Some(at));
        }
    }

    /// Records a stream's views from before and after a step, if they differ.
    fn update_view(&mut self, before: ClerkView, after: ClerkView) {
        if before == after {
            return;
        }
        let was_open = u16::from(before.pending.is_some());
        let is_open = u16::from(after.pending.is_some());
        self.view = Rc::new(ConcurrentView {
            load: self.view.load,
            open: self.view.open + is_open - was_open,
            last_stream: Some((before, after)),
        });
    }

    /// Returns the earliest deadline, with the index of its stream.
    fn first_deadline(&self) -> Option<(Time, usize)> {
        self.deadlines.first().map(|(first, ())| *first)
    }

    fn set_deadline(&mut self, index: usize, deadline: Option<Time>) {
        if let Some(old) = core::mem::replace(&mut self.all[index].deadline, deadline) {
            self.deadlines.remove(&(old, index));
        }
        if let Some(deadline) = deadline {
            self.deadlines.insert((deadline, index), ());
        }
    }
}

/// Draws a get, or a put of `value`, on one of the load's `keys`.
fn draw_operation(rng: KeyedRng, load: ConcurrentLoad, keys: &[Text], value: &Text) -> Op {
    let key_number = rng.key(DRAW_KEY).below(load.requests.into());
    let key = keys[key_number as usize].clone();
    let is_write = rng.key(DRAW_WRITE).happens(Ratio::per_mille(load.writes));
    if is_write { Op::Put { key, value: value.clone() } } else { Op::Get { key } }
}

/// Returns a value such as `v12`, padded with dots to at least `bytes` bytes.
fn padded_value(number: usize, bytes: u32) -> Text {
    let name = format!("v{number}");
    let padding = ".".repeat((bytes as usize).saturating_sub(name.len()));
    (name + &padding).into()
}

//! A concurrent load: one client node keeps many requests open, as a benchmark does.
//!
//! Each request belongs to a *stream*: an ordinary [`Clerk`] with a session of its own, which begins its next operation as soon as it has
//! an answer. The streams share the node's counter of operations and one timer. An input reaches one stream only, so the cost of a step
//! hardly depends on their number.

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
const VALUES: usize = 256;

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
    /// Its settings.
    pub load: ConcurrentLoad,
    /// The number of operations that have not returned yet.
    pub open: u16,
    pub(crate) last_stream: Option<(ClerkView, ClerkView)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Streams {
    pub(super) view: Rc<ConcurrentView>,
    /// The streams from number 1 on, each with the time at which it begins or retries.
    all: Vec<(Rc<Clerk>, Option<Time>)>,
    /// Those times, each with its index in `all`.
    timers: Tree<(Time, usize), ()>,
    keys: Rc<Vec<Text>>,
    values: Rc<Vec<Text>>,
    seed: u64,
}

impl Clerk {
    /// Returns the view of each stream.
    pub(crate) fn streams(&self) -> impl Iterator<Item = ClerkView> {
        self.concurrent.iter().flat_map(|streams| &streams.all).map(|(stream, _)| stream.view())
    }

    /// Handles a new load, the streams' timer or a reply to a stream.
    #[inline(never)]
    pub(super) fn step_streams(&mut self, at: Time, input: Input<Self>, out: &mut impl Outbox<Self>) {
        let mut streams = self.concurrent.take().unwrap_or_default();
        for effect in streams.handle(self, at, input) {
            out.effect(effect);
        }
        self.concurrent = Some(streams).filter(|streams| !streams.all.is_empty());
    }
}

impl Streams {
    fn handle(&mut self, client: &mut Clerk, at: Time, input: Input<Clerk>) -> Vec<Effect<Clerk>> {
        let mut effects = Vec::new();
        let mut armed = self.first_timer();
        match input {
            Input::Call { request: Request::Concurrent(load), key } => self.change(client, at, load, key),
            Input::Message { body: Message::Reply { session, .. }, .. } => {
                match usize::from(session.stream) - 1 {
                    index if index < self.all.len() => effects = self.step(client, at, index, Some(input)),
                    _ => effects.push(Effect::Note(Note::ReplyOfOtherLife)),
                }
            }
            _ => {
                if let Some((_, index)) = armed.take() {
                    self.set_timer(index, None);
                    let retry = self.all[index].0.pending.is_some().then_some(Input::Timer(Timer::Retry));
                    effects = self.step(client, at, index, retry);
                }
            }
        }
        match self.first_timer() {
            first if first == armed => {}
            Some((due, _)) => effects.set_timer(Timer::Concurrent, (due.since(at), due.since(at))),
            None => effects.cancel_timer(Timer::Concurrent),
        }
        effects
    }

    /// Starts the streams that `load` needs. Any others stop when they have their answers.
    fn change(&mut self, client: &Clerk, at: Time, load: ConcurrentLoad, seed: u64) {
        let (mut keys, mut values) = (Vec::new(), Vec::new());
        for stream in 1..=load.requests {
            let index = usize::from(stream) - 1;
            keys.push(format!("k{index}").into());
            if index == self.all.len() {
                let mut clerk = Clerk::new(&client.config, Session { stream, ..client.session });
                clerk.leader = client.leader;
                self.all.push((Rc::new(clerk), None));
            }
            if self.all[index].0.pending.is_none() {
                self.set_timer(index, Some(at));
            }
        }
        for number in 0..VALUES {
            let name = format!("v{number}");
            let padding = ".".repeat((load.value_bytes as usize).saturating_sub(name.len()));
            values.push((name + &padding).into());
        }
        (self.keys, self.values, self.seed) = (Rc::new(keys), Rc::new(values), seed);
        Rc::make_mut(&mut self.view).load = load;
    }

    /// Gives a stream its input, if any, and then its next operation if it is idle.
    fn step(
        &mut self,
        client: &mut Clerk,
        at: Time,
        index: usize,
        input: Option<Input<Clerk>>,
    ) -> Vec<Effect<Clerk>> {
        let (load, mut effects) = (self.view.load, Vec::new());
        let rng = KeyedRng::new(self.seed).key(client.next_number);
        let (stream, due) = &mut self.all[index];
        let (stream, mut due) = (Rc::make_mut(stream), *due);
        (stream.config, stream.next_number) = (client.config.clone(), client.next_number);
        let before = stream.view();
        if let Some(input) = input {
            stream.handle(at, input, &mut effects);
        }
        let goes_on = stream.pending.is_none() && index < usize::from(load.requests);
        // Operations that take no time would keep the simulator's clock from advancing.
        let pauses = goes_on && before.pending.as_ref().is_some_and(|pending| pending.since == at);
        if goes_on && !pauses {
            let key = self.keys[rng.key(DRAW_KEY).below(load.requests.into()) as usize].clone();
            let op = match rng.key(DRAW_WRITE).happens(Ratio::per_mille(load.writes)) {
                true => Op::Put { key, value: self.values[stream.next_number as usize % VALUES].clone() },
                false => Op::Get { key },
            };
            stream.handle(at, Input::Call { request: Request::Do(op), key: 0 }, &mut effects);
        }
        let after = stream.view();
        // Only this step's answer is of interest, and a thousand histories would fill every checkpoint.
        stream.history = History::default();
        client.next_number = stream.next_number;
        effects.retain(|effect| {
            due = match effect {
                Effect::SetTimer { within, .. } => {
                    Some(at + rng.key(DRAW_TIMEOUT).key(at.0).key(index as u64).within(*within))
                }
                Effect::CancelTimer(_) => pauses.then_some(at + Span(1)),
                _ => return true,
            };
            false
        });
        self.set_timer(index, due);
        if before != after {
            let open =
                self.view.open + u16::from(after.pending.is_some()) - u16::from(before.pending.is_some());
            self.view = Rc::new(ConcurrentView { load, open, last_stream: Some((before, after)) });
        }
        effects
    }

    fn first_timer(&self) -> Option<(Time, usize)> {
        self.timers.first().map(|(first, ())| *first)
    }

    fn set_timer(&mut self, index: usize, due: Option<Time>) {
        if let Some(old) = core::mem::replace(&mut self.all[index].1, due) {
            self.timers.remove(&(old, index));
        }
        if let Some(due) = due {
            self.timers.insert((due, index), ());
        }
    }
}

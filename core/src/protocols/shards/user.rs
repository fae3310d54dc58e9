//! A user: a client of the sharded service. It executes one get or put at a time, in the group that serves
//! the key's shard.
//!
//! It takes the same requests and gives the same outputs as a client of the [key/value
//! service](crate::protocols::kv::clerk), but has no locks.

use super::configuration::{CURRENT, Configuration, shard_of};
use super::message::{ClientMessage, Order, Outcome};
use super::requester::{Config, Owner, Requester, RequesterEvent, Timer, stored};
use super::view::{Pending, UserView};
use super::{Note, Rule};
use crate::base::rng::{KeyedRng, Ratio};
use crate::base::time::{Span, Time};
use crate::node::{Files, Input, Node, Outbox};
use crate::protocols::kv::clerk::{File, Incarnation, Output, Request};
use crate::protocols::kv::history::{History, Returned};
use crate::protocols::kv::view::Load;
use crate::protocols::kv::{Op, Reply, Text};
use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::format;
use alloc::rc::Rc;

/// A client of the sharded service. A crash loses its operations and its load, and it begins again with the
/// first configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct User {
    requester: Box<Requester>,
    configuration: Configuration,
    pending: Option<Pending>,
    queue: VecDeque<Op>,
    history: History,
    load: Option<Load>,
}

impl Owner for User {}

impl Node for User {
    type Config = Rc<Config>;
    type Message = ClientMessage;
    type Timer = Timer;
    type Request = Request;
    // Shared, so that the effects of other nodes need no more room.
    type Output = Rc<Output>;
    type File = File;
    type Content = Incarnation;
    type View = Rc<UserView>;
    type Note = Note;

    fn boot(config: &Rc<Config>, durable: &Files<User>) -> User {
        User {
            requester: Box::new(Requester::boot(config, durable)),
            configuration: Configuration::FIRST,
            pending: None,
            queue: VecDeque::new(),
            history: History::default(),
            load: None,
        }
    }

    fn handle(&mut self, at: Time, input: Input<User>, out: &mut impl Outbox<User>) {
        match input {
            Input::Call { request: Request::Do(op), .. } => self.queue.push_back(op),
            Input::Call { request: Request::Load { every, workload }, key } => {
                self.load = Some(Load { every: every.max(Span(1)), workload, key, begun: 0 });
                self.generate_operation();
            }
            Input::Call { request: Request::Quiet, .. } => self.load = None,
            Input::Call { .. } => out.note(Note::NotAwaited),
            Input::Timer(Timer::Load) => self.generate_operation(),
            Input::Timer(Timer::Pause) => self.ask_group(out),
            input => {
                if let Some(heard) = self.requester.handle(at, input, out) {
                    self.handle_requester_event(at, heard, out);
                }
            }
        }
        self.begin_next(at, out);
    }

    fn view(&self) -> Rc<UserView> {
        Rc::new(UserView {
            configuration: self.configuration,
            pending: self.pending.clone(),
            history: self.history.clone(),
            has_load: self.load.is_some(),
        })
    }
}

impl User {
    /// Begins the first queued operation, unless one is pending.
    fn begin_next(&mut self, at: Time, out: &mut impl Outbox<User>) {
        if self.pending.is_none()
            && let Some(op) = self.queue.pop_front()
        {
            out.output(Rc::new(Output::Called {
                session: self.requester.session,
                number: self.number(),
                op: op.clone(),
            }));
            self.pending = Some(Pending { op, since: at, attempts: 0, is_unsure: false });
            self.ask_group(out);
        }
    }

    /// Returns the number of the operation that is pending, or else of the next one.
    fn number(&self) -> u64 {
        self.history.count() + 1
    }

    /// Sends the pending operation to the group that serves its key, as far as this user knows.
    fn ask_group(&mut self, out: &mut impl Outbox<User>) {
        let Some(pending) = &mut self.pending else { return };
        pending.attempts = pending.attempts.saturating_add(1);
        let group = self.configuration.owner(shard_of(pending.op.key()));
        self.requester.ask_group(group, Order::Do(pending.op.clone()), out);
    }

    /// Goes on with the pending operation after an answer of its group, or of the store of configurations.
    fn handle_requester_event(&mut self, at: Time, heard: RequesterEvent, out: &mut impl Outbox<User>) {
        let Some(pending) = &mut self.pending else { return };
        match heard {
            RequesterEvent::Group { outcome: Some(Outcome::Reply(reply)), is_unsure } => {
                pending.is_unsure |= is_unsure;
                self.finish(at, reply, out);
            }
            // A silent group may have left and been shut down, so the user reads the configuration then too.
            RequesterEvent::Group { outcome, is_unsure } => {
                let forgets =
                    outcome.is_some() && !self.requester.config.rules.obeys(Rule::MaybeAcrossGroups);
                pending.is_unsure = (pending.is_unsure || is_unsure) && !forgets;
                self.requester.ask_store(at, Op::Get { key: CURRENT.into() }, out);
            }
            RequesterEvent::Store(reply) => {
                let current = stored(&reply).0.unwrap_or(Configuration::FIRST);
                let is_news = current != self.configuration;
                self.configuration = current;
                if is_news {
                    self.ask_group(out);
                } else {
                    // The shard is still moving, or its group has no leader.
                    let pause = self.requester.config.clerk.pause;
                    out.set_timer(Timer::Pause, (pause, pause));
                }
            }
        }
    }

    /// Ends the pending operation with its group's reply. A refused put becomes `Maybe` if an earlier request
    /// may have been executed.
    fn finish(&mut self, at: Time, reply: Reply, out: &mut impl Outbox<User>) {
        let Some(Pending { op, since, attempts, is_unsure }) = self.pending.take() else { return };
        let reply = if is_unsure && !op.is_read() && reply != Reply::Done { Reply::Maybe } else { reply };
        let (session, number) = (self.requester.session, self.number());
        out.output(Rc::new(Output::Returned { session, number, op: op.clone(), reply: reply.clone() }));
        self.history.push(Returned { number, op, reply, called_at: since, returned_at: at, attempts });
        if let Some(load) = self.load {
            out.set_timer(Timer::Load, (load.every, load.every));
        }
    }

    /// Queues the load's next operation if the user is idle: a put on the key that it has just read, or else
    /// a get of a random key.
    fn generate_operation(&mut self) {
        let (session, next) = (self.requester.session, self.number());
        let Some(load) = self.load.as_mut().filter(|_| self.pending.is_none()) else { return };
        let value = load.workload.value(session, session.client.index(), next);
        let rng = KeyedRng::new(load.key).key(load.begun);
        load.begun += 1;

        let just_read = self.history.last().filter(|last| last.op.is_read());
        let is_write = rng.key(0).happens(Ratio::per_mille(load.workload.writes));
        let op = match just_read {
            Some(read) if is_write => {
                let version = if let Reply::Versioned(_, version) = read.reply { version } else { 0 };
                Op::PutAt { key: read.op.key().clone(), value: value.into(), version }
            }
            _ => {
                let is_hot = rng.key(1).happens(Ratio::per_mille(load.workload.hot));
                let number = if is_hot { 0 } else { rng.key(2).below(load.workload.keys) };
                Op::Get { key: Text::from(format!("k{number}")) }
            }
        };
        self.queue.push_back(op);
    }
}

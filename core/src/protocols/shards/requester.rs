//! The requester: the part of a user or a controller that sends requests, and repeats them until they are
//! answered.
//!
//! It reaches the store of configurations through a client of the key/value service (`Clerk`), and looks for
//! the leader of a group itself.

use super::configuration::{Configuration, GROUP_SIZE, Group, SHARDS};
use super::message::{Answer, ClientMessage, Command, Message, Order, Outcome};
use super::{Note, Rules};
use crate::base::time::Time;
use crate::node::{Effect, Files, Input, Node, NodeId, Outbox};
use crate::protocols::kv::clerk::{self, Incarnation};
use crate::protocols::kv::{Clerk, Op, Reply, Session};
use alloc::rc::Rc;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// The configuration of a user or a controller.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Config {
    /// The configuration of its client of the store. Requests to groups have the same timeout and pause.
    pub clerk: clerk::Config,
    /// The replicas of all groups, group by group.
    pub replicas: Rc<[NodeId]>,
    /// The rules of the sharded service that are on.
    pub rules: Rules,
}

/// The timers of a user or a controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Timer {
    /// The store of configurations has not answered.
    Store,
    /// A replica has not answered, or the pause after asking a whole group is over.
    Group,
    /// A user asks its group again, or a controller reads the configuration again.
    Pause,
    /// A user's next random operation is due.
    Load,
}

/// A node that contains a requester.
pub(super) trait Owner:
    Node<
        Config = Rc<Config>,
        Message = ClientMessage,
        Timer = Timer,
        File = clerk::File,
        Content = Incarnation,
        Note = Note,
    >
{
}

/// What a requester tells its owner.
pub(super) enum RequesterEvent {
    /// The store of configurations has replied.
    Store(Reply),
    /// A call has ended. The outcome is none if no replica could help. `is_unsure` is true if another request
    /// of the call may have been executed.
    Group { outcome: Option<Outcome>, is_unsure: bool },
}

/// Sends the requests of one owner, one call or one operation on the store at a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Requester {
    pub(super) config: Rc<Config>,
    pub(super) session: Session,
    clerk: Clerk,
    /// The number of the last request to a group.
    requests: u64,
    call: Option<Call>,
    /// For each group, the position of the replica that is asked next. No more groups than shards can be
    /// members.
    positions: [u16; SHARDS as usize + 1],
}

/// A call that has not ended.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Call {
    group: Group,
    order: Order,
    /// The number of its first request.
    first: u64,
    /// True once it has sent as many requests as a group has replicas, and waits before it ends.
    is_pausing: bool,
    is_unsure: bool,
}

impl Requester {
    /// Creates the requester from its owner's disk, which holds only the number of the owner's last life.
    pub(super) fn boot(config: &Rc<Config>, durable: &Files<Clerk>) -> Requester {
        let clerk = Clerk::boot(&config.clerk, durable);
        let session = clerk.view().session;
        Requester {
            config: config.clone(),
            session,
            clerk,
            requests: 0,
            call: None,
            positions: Default::default(),
        }
    }

    /// Begins an operation on the store of configurations.
    pub(super) fn ask_store<N: Owner>(&mut self, at: Time, op: Op, out: &mut impl Outbox<N>) {
        self.step_clerk(at, Input::Call { request: clerk::Request::Do(op), key: 0 }, out);
    }

    pub(super) fn ask_group<N: Owner>(&mut self, group: Group, order: Order, out: &mut impl Outbox<N>) {
        self.call =
            Some(Call { group, order, first: self.requests + 1, is_pausing: false, is_unsure: false });
        self.send_request(out);
    }

    /// Handles an input of the owner, and returns the answer that it has brought, if any. Calls and the
    /// owner's own timers are ignored.
    pub(super) fn handle<N: Owner>(
        &mut self,
        at: Time,
        input: Input<N>,
        out: &mut impl Outbox<N>,
    ) -> Option<RequesterEvent> {
        match input {
            Input::Start => self.step_clerk(at, Input::Start, out),
            Input::Timer(Timer::Store) => self.step_clerk(at, Input::Timer(clerk::Timer::Retry), out),
            Input::Message { from, body: ClientMessage::Store(body) } => {
                self.step_clerk(at, Input::Message { from, body }, out)
            }
            Input::Configure(config) => {
                self.config = config;
                self.step_clerk(at, Input::Configure(self.config.clerk.clone()), out)
            }
            Input::Timer(Timer::Group) if self.call.as_ref()?.is_pausing => self.end_call(None),
            Input::Timer(Timer::Group) => {
                self.ask_another_replica(None, true, out);
                None
            }
            Input::Message { body: ClientMessage::Group(Message::Answer(answer)), .. } => {
                self.handle_answer(&answer, out)
            }
            Input::Message { .. } | Input::Call { .. } | Input::Timer(Timer::Pause | Timer::Load) => None,
        }
    }

    /// Gives the client of the store one input, passes on its effects, and returns the store's reply if an
    /// operation has returned.
    fn step_clerk<N: Owner>(
        &mut self,
        at: Time,
        input: Input<Clerk>,
        out: &mut impl Outbox<N>,
    ) -> Option<RequesterEvent> {
        let mut effects = Vec::new();
        self.clerk.handle(at, input, &mut effects);

        let mut heard = None;
        for effect in effects {
            match effect {
                Effect::Write(batch) => out.write(batch),
                Effect::Send { to, body } => out.send(to, ClientMessage::Store(body)),
                // Without a load and without locks, a client uses only its retry timer.
                Effect::SetTimer { within, .. } => out.set_timer(Timer::Store, within),
                Effect::CancelTimer(_) => out.cancel_timer(Timer::Store),
                Effect::Output(clerk::Output::Returned { reply, .. }) => {
                    heard = Some(RequesterEvent::Store(reply))
                }
                Effect::Note(_) => out.note(Note::NotAwaited),
                Effect::Output(_) | Effect::Halt(_) => {}
            }
        }
        heard
    }

    /// Handles a replica's answer. A result counts for any request of the call, but a redirection only for
    /// the latest.
    fn handle_answer<N: Owner>(
        &mut self,
        answer: &Answer,
        out: &mut impl Outbox<N>,
    ) -> Option<RequesterEvent> {
        let call =
            self.call.as_ref().filter(|call| answer.session == self.session && answer.request >= call.first);
        let is_latest = call.is_some_and(|call| !call.is_pausing) && answer.request == self.requests;
        match answer.outcome {
            Outcome::NotLeader(leader) if is_latest => self.ask_another_replica(leader, false, out),
            Outcome::Unknown if is_latest => self.ask_another_replica(None, true, out),
            Outcome::NotLeader(_) | Outcome::Unknown => out.note(Note::NotAwaited),
            _ if call.is_none() => out.note(Note::NotAwaited),
            _ => {
                out.cancel_timer(Timer::Group);
                return self.end_call(Some(answer.outcome.clone()));
            }
        }
        None
    }

    /// Turns to `leader`, or else to the group's next replica; pauses after a round of requests.
    /// `may_be_executed` is about the last request.
    fn ask_another_replica<N: Owner>(
        &mut self,
        leader: Option<NodeId>,
        may_be_executed: bool,
        out: &mut impl Outbox<N>,
    ) {
        let Some(call) = &mut self.call else { return };
        call.is_unsure |= may_be_executed;
        let named = replicas_of(&self.config, call.group).iter().position(|&replica| Some(replica) == leader);
        if let Some(position) = self.positions.get_mut(usize::from(call.group)) {
            *position = named.map_or((*position + 1) % GROUP_SIZE, |named| named as u16);
        }
        call.is_pausing = self.requests + 1 - call.first >= u64::from(GROUP_SIZE);
        if call.is_pausing {
            out.set_timer(Timer::Group, (self.config.clerk.pause, self.config.clerk.pause));
        } else {
            self.send_request(out);
        }
    }

    /// Sends the call's order to the replica whose turn it is, under a new number.
    fn send_request<N: Owner>(&mut self, out: &mut impl Outbox<N>) {
        let Some(call) = &self.call else { return };
        self.requests += 1;
        let position = self.positions.get(usize::from(call.group)).copied().unwrap_or_default();
        if let Some(&to) = replicas_of(&self.config, call.group).get(usize::from(position)) {
            let command =
                Command { session: self.session, request: self.requests, order: call.order.clone() };
            out.send(to, ClientMessage::Group(Message::Request(Rc::new(command))));
        }
        out.set_timer(Timer::Group, self.config.clerk.retry);
    }

    /// Ends the call, and returns what the owner hears of it.
    fn end_call(&mut self, outcome: Option<Outcome>) -> Option<RequesterEvent> {
        self.call.take().map(|call| RequesterEvent::Group { outcome, is_unsure: call.is_unsure })
    }
}

/// Returns the replicas of a group; no replicas if there is no such group.
fn replicas_of(config: &Config, group: Group) -> &[NodeId] {
    let mut groups = config.replicas.chunks(GROUP_SIZE.into());
    usize::from(group).checked_sub(1).and_then(|position| groups.nth(position)).unwrap_or_default()
}

/// Returns the configuration in the store's reply to a get, if there is one, and the version of its key.
pub(super) fn stored(reply: &Reply) -> (Option<Configuration>, u64) {
    if let Reply::Versioned(text, version) = reply {
        (Configuration::of_text(text), *version)
    } else {
        (None, 0)
    }
}

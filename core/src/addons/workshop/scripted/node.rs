//! A node that runs a protocol: it gives each input to a handler, and turns what the handler did into
//! effects.

use super::data::{Data, Name, State};
use super::interpreter::{Call, Event, HandlerEffect, ProtocolError, Reaction};
use super::message::{Message, Note};
use super::program::{Program, texts};
use crate::base::rng::KeyedRng;
use crate::base::time::{Span, Time};
use crate::node::{Effect, FileOp, Files, Input, Node, NodeId, Outbox};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::ToString as _;
use serde::{Deserialize, Serialize};

/// The most messages that a node sends in a second. Without this limit, messages that each cause two more
/// would fill the memory.
const MAX_MESSAGES_PER_SECOND: u32 = 3_000;

/// The configuration of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Config {
    /// The protocol.
    pub program: Program,
    /// The node's own id.
    pub id: NodeId,
    /// The seed of the run, from which `random` draws.
    pub seed: u64,
}

/// What the page and the properties see of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct View {
    /// The protocol.
    pub program: Program,
    /// The node's own id.
    pub id: NodeId,
    /// Its fields.
    pub state: State,
}

/// What a node tells people.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Output {
    /// A handler called `note`.
    Note(Rc<str>),
    /// A handler failed, and the node crashes.
    Failed(Rc<ProtocolError>),
}

/// The requests of a node's host. There are none: requests come from the client, as messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NoRequest {}

/// A node that runs a protocol.
#[derive(Clone, Debug, Eq)]
pub struct Scripted {
    view: View,
    /// The key for the next random number.
    rng_state: u64,
    /// The beginning of the second in which messages are being counted.
    second_began: Time,
    /// The number of messages since then.
    sent_this_second: u32,
}

/// Ignores the count of sent messages, so that the exhaustive search treats nodes with the same state as
/// equal.
impl PartialEq for Scripted {
    fn eq(&self, other: &Scripted) -> bool {
        (&self.view, self.rng_state) == (&other.view, other.rng_state)
    }
}

impl Node for Scripted {
    type Config = Config;
    type Message = Message;
    type Timer = Name;
    type Request = NoRequest;
    type Output = Output;
    type File = ();
    type Content = State;
    type View = View;
    type Note = Note;

    /// Creates the node with the state on its disk, or else the protocol's initial state. Each node gets its
    /// own random numbers.
    fn boot(Config { program, id, seed }: &Config, durable: &Files<Scripted>) -> Scripted {
        let state = durable.get(&()).unwrap_or(program.initial()).clone();
        // `key` derives a separate source of random numbers from the seed and the node's id.
        let rng_state = KeyedRng::new(*seed).key(id.0.into()).draw();
        Scripted {
            view: View { program: program.clone(), id: *id, state },
            rng_state,
            second_began: Time::ZERO,
            sent_this_second: 0,
        }
    }

    /// Calls the protocol's handler for this input, if it has one, and carries out what the handler did. If
    /// the handler fails or sends too many messages, the node reports the error and crashes.
    fn handle(&mut self, at: Time, input: Input<Scripted>, out: &mut impl Outbox<Scripted>) {
        // `from` is the sender of a message or the number of a request, and otherwise unused. `Own` is a
        // message between the nodes.
        let (event, name, value, from) = match &input {
            Input::Start => {
                // A node that restarts must not draw the same numbers again.
                self.rng_state = KeyedRng::new(self.rng_state).key(at.0).draw();
                (Event::Start, "", None, 0)
            }
            Input::Timer(name) => (Event::Timer, name.0, None, 0),
            Input::Message { from, body: Message::Own { kind, body } } => {
                (Event::Message, kind.name, Some(body), from.0)
            }
            Input::Message { body: Message::Request { number, name, value }, .. } => {
                (Event::Request, name.0, Some(value), *number)
            }
            _ => return,
        };
        let View { program, id, state } = &self.view;
        let Some(handler) = program.handler_at(*id, event, name) else { return };
        let (state, value) = (texts(state).collect(), value.map(|value| value.text().clone()));
        // A protocol's clock is in milliseconds, and ours in microseconds.
        let call =
            Call { node: id.0, state, handler, value, from, now: at.0 / 1_000, rng_state: self.rng_state };
        match program.handle(call).and_then(|reaction| self.count_messages(at, handler, reaction)) {
            Ok(reaction) => self.carry_out(reaction, out),
            Err(error) => {
                let why = error.to_string().into();
                out.output(Output::Failed(Rc::new(error)));
                out.effect(Effect::Halt(why));
            }
        }
    }

    fn view(&self) -> View {
        self.view.clone()
    }

    /// Returns the name that the protocol gave the timer. Users fire or postpone the timer by that name.
    fn timer_name(timer: Name) -> alloc::string::String {
        timer.0.into()
    }
}

impl Scripted {
    /// Counts the messages of a handler's reaction. Returns the reaction, or an error if the node has sent
    /// too many in this second.
    fn count_messages(
        &mut self,
        at: Time,
        handler: u8,
        reaction: Reaction,
    ) -> Result<Reaction, ProtocolError> {
        // A clock that was set back begins a new second too.
        if at < self.second_began || at.since(self.second_began) >= Span::secs(1) {
            (self.second_began, self.sent_this_second) = (at, 0);
        }
        for effect in &reaction.effects {
            self.sent_this_second += match effect {
                HandlerEffect::Send { to, .. } => to.len() as u32,
                HandlerEffect::Answer { .. } => 1,
                _ => 0,
            };
        }
        if self.sent_this_second <= MAX_MESSAGES_PER_SECOND {
            return Ok(reaction);
        }
        let line = self.view.program.outline().handlers[usize::from(handler)].line;
        let message = format!(
            "the node sent more than {MAX_MESSAGES_PER_SECOND} messages in a second: look for messages that cause more messages without end"
        );
        Err(ProtocolError::new(Some(line), message))
    }

    /// Stores the fields that a handler has changed, and turns its messages, timers and notes into effects.
    /// The write to the disk comes first, so that every message waits for it.
    fn carry_out(
        &mut self,
        Reaction { changed, effects, rng_state }: Reaction,
        out: &mut impl Outbox<Scripted>,
    ) {
        let View { program, state, .. } = &mut self.view;
        self.rng_state = rng_state;
        let mut writes = false;
        for (field, value) in changed {
            Rc::make_mut(&mut state.0)[usize::from(field)] = Data::new(value);
            writes |= program.outline().fields[usize::from(field)].is_on_disk;
        }
        if writes {
            // The node's only file, named `()`, holds the state as a crash would leave it: the fields in
            // memory have their first values.
            out.write([FileOp::Put((), program.after_crash(state))].into());
        }
        // Returns the timer that a handler serves. A timer is identified by its handler's name.
        let timer = |handler| Name(program.kind(handler).name);
        for effect in effects {
            match effect {
                HandlerEffect::Send { to, handler, body } => {
                    let message = Message::Own { kind: program.kind(handler), body: Data::new(body) };
                    to.into_iter().for_each(|to| out.send(NodeId(to), message.clone()));
                }
                HandlerEffect::Answer { request, value } => {
                    out.send(program.client(), Message::Answer { number: request, value: Data::new(value) });
                }
                HandlerEffect::After { handler, within: (from, to) } => {
                    out.set_timer(timer(handler), (Span::millis(from.into()), Span::millis(to.into())));
                }
                HandlerEffect::Stop { handler } => out.cancel_timer(timer(handler)),
                HandlerEffect::Note(text) => out.output(Output::Note(text)),
            }
        }
    }
}

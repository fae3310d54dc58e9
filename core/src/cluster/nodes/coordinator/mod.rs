//! A MapReduce coordinator together with a client of the key/value service, in which replicated coordinators
//! keep their state.
//!
//! Neither part knows the other. When the coordinator asks for its state, this node passes the request to the
//! client; when the client has the answer, this node passes it to the coordinator, before it returns. A
//! coordinator without replicas has no client.
//!
//! In the names here, `Job` is the coordinator's part and `Kv` is the client's.

mod describe;

use super::{Message, Misdirected, Note};
use crate::base::time::Time;
use crate::node::{self, Effect, Files, ForwardingOutbox, Input, Node, Outbox};
use crate::protocols::kv::store::MAX_VALUE_BYTES;
use crate::protocols::kv::{Clerk, Op, Reply, Text, clerk};
use crate::protocols::mapreduce::{self, CoordinatorView, KvReply, KvRequest};
use alloc::collections::VecDeque;
use serde::{Deserialize, Serialize};

/// A value of the key/value service must be large enough for anything that coordinators store in it.
const _: () = assert!(mapreduce::Job::MAX_RECIPE <= MAX_VALUE_BYTES);

/// The configuration of a coordinator and its client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Config {
    /// The coordinator's part.
    pub coordinator: mapreduce::Config,
    /// The client's part; none for a coordinator without replicas.
    pub clerk: Option<clerk::Config>,
}

/// A coordinator and its client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coordinator {
    coordinator: mapreduce::Coordinator,
    clerk: Option<Clerk>,
}

/// An input for one of the two parts.
enum PartInput {
    Job(Input<mapreduce::Coordinator>),
    Kv(Input<Clerk>),
}

impl Coordinator {
    /// Gives an input to one part, and then passes requests and answers between the two parts until none is
    /// left.
    fn deliver(&mut self, at: Time, input: PartInput, out: &mut impl Outbox<Coordinator>) {
        // The first input is not queued, so that most steps allocate nothing here.
        let (mut first, mut queue) = (Some(input), VecDeque::new());
        while let Some(input) = first.take().or_else(|| queue.pop_front()) {
            match (input, &mut self.clerk) {
                (PartInput::Job(input), _) => {
                    let mut outbox = ForwardingOutbox(|effect| queue.extend(route_job_effect(effect, out)));
                    self.coordinator.handle(at, input, &mut outbox);
                }
                (PartInput::Kv(input), Some(clerk)) => {
                    let mut outbox = ForwardingOutbox(|effect| queue.extend(route_kv_effect(effect, out)));
                    clerk.handle(at, input, &mut outbox);
                }
                (PartInput::Kv(_), None) => {}
            }
        }
    }
}

/// Passes an effect of the coordinator to the world. A request for its stored state is returned as an input
/// for the client instead.
fn route_job_effect(
    effect: Effect<mapreduce::Coordinator>,
    out: &mut impl Outbox<Coordinator>,
) -> Option<PartInput> {
    if let Effect::Output(mapreduce::Output::Keep(keep)) = effect {
        // `key` is the seed for requests that need random numbers. This request needs none.
        return Some(PartInput::Kv(Input::Call { request: clerk::Request::Do(to_op(keep)), key: 0 }));
    }
    // `wrap` converts the part's timers, files, contents and outputs into the types of the combined node.
    out.effect(effect.wrap(Timer::from, File::from, Content::from, |output| output));
    None
}

/// Passes an effect of the client to the world. The service's answer is returned as an input for the
/// coordinator instead.
fn route_kv_effect(effect: Effect<Clerk>, out: &mut impl Outbox<Coordinator>) -> Option<PartInput> {
    if let Effect::Output(output) = effect {
        let clerk::Output::Returned { reply, .. } = output else { return None };
        // `key` is the seed for requests that need random numbers. An answer needs none.
        return Some(PartInput::Job(Input::Call {
            request: mapreduce::Request::Kept(to_kv_reply(reply)),
            key: 0,
        }));
    }
    out.effect(effect.wrap(Timer::from, File::from, Content::from, |_| unreachable!("this is no output")));
    None
}

impl Node for Coordinator {
    type Config = Config;
    type Message = Message;
    type Timer = Timer;
    type Request = mapreduce::Request;
    type Output = mapreduce::Output;
    type File = File;
    type Content = Content;
    type View = CoordinatorView;
    type Note = Note;

    /// Boots both parts, each from its own files.
    fn boot(config: &Config, durable: &Files<Coordinator>) -> Coordinator {
        let coordinator =
            mapreduce::Coordinator::boot(&config.coordinator, &files_of::<mapreduce::Coordinator>(durable));
        let clerk = config.clerk.as_ref().map(|config| Clerk::boot(config, &files_of::<Clerk>(durable)));
        Coordinator { coordinator, clerk }
    }

    /// Passes an input to the part that it is meant for; a start and a new configuration go to both. A
    /// message of another protocol only leaves a note.
    fn handle(&mut self, at: Time, input: Input<Coordinator>, out: &mut impl Outbox<Coordinator>) {
        match input {
            Input::Start => {
                self.deliver(at, PartInput::Kv(Input::Start), out);
                self.deliver(at, PartInput::Job(Input::Start), out);
            }
            Input::Message { from, body: Message::Kv(body) } => {
                self.deliver(at, PartInput::Kv(Input::Message { from, body }), out);
            }
            Input::Message { from, body: Message::MapReduce(body) } => {
                self.deliver(at, PartInput::Job(Input::Message { from, body }), out);
            }
            Input::Message { .. } => out.note(Note::Misdirected(Misdirected)),
            Input::Timer(Timer::Kv(timer)) => self.deliver(at, PartInput::Kv(Input::Timer(timer)), out),
            Input::Timer(Timer::Job(timer)) => self.deliver(at, PartInput::Job(Input::Timer(timer)), out),
            Input::Call { request, key } => {
                self.deliver(at, PartInput::Job(Input::Call { request, key }), out)
            }
            Input::Configure(config) => {
                if let Some(config) = config.clerk {
                    self.deliver(at, PartInput::Kv(Input::Configure(config)), out);
                }
                self.deliver(at, PartInput::Job(Input::Configure(config.coordinator)), out);
            }
        }
    }

    /// Returns the coordinator's view. The client's state is not shown.
    fn view(&self) -> CoordinatorView {
        self.coordinator.view()
    }
}

/// Declares an enum of a type of the client (`Kv`) and a type of the coordinator (`Job`), with conversions
/// both ways.
macro_rules! either {
    ($(#[$meta:meta])* $name:ident: $kv:ty, $job:ty) => {
        $(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq, Serialize)]
        pub enum $name {
            /// Belongs to the key/value client.
            Kv($kv),
            /// Belongs to the coordinator.
            Job($job),
        }

        super::wrap::conversions!($name::Kv($kv), (): ());
        super::wrap::conversions!($name::Job($job), (): ());
    };
}

either!(
    /// A timer of either part.
    #[derive(Copy, PartialOrd, Ord, Deserialize)]
    Timer: clerk::Timer, mapreduce::Timer
);
either!(
    /// A file of either part.
    #[derive(PartialOrd, Ord)]
    File: clerk::File, mapreduce::JournalFile
);
either!(
    /// The content of a file of either part.
    Content: clerk::Incarnation, mapreduce::Journal
);

/// Both parts keep one small value each, which a crash cannot tear.
impl node::Content for Content {}

/// Returns a copy of the files that belong to `P`, which is the type of the coordinator or of its client.
fn files_of<P>(durable: &Files<Coordinator>) -> Files<P>
where
    P: Node<File: TryFrom<File>, Content: TryFrom<Content>>,
{
    let own =
        |file: &File, content: &Content| file.clone().try_into().ok().zip(content.clone().try_into().ok());
    durable.iter().filter_map(|(file, content)| own(file, content)).collect()
}

/// Converts a coordinator's request for its stored state into an operation of the key/value service.
fn to_op(keep: KvRequest) -> Op {
    match keep {
        KvRequest::Get { key } => Op::Get { key: Text::from(&*key) },
        KvRequest::Put { key, value } => Op::Put { key: Text::from(&*key), value: Text::from(&*value) },
        KvRequest::Delete { key } => Op::Delete { key: Text::from(&*key) },
        KvRequest::Change { key, expected, value } => Op::Cas {
            key: Text::from(&*key),
            expected: expected.map(|expected| Text::from(&*expected)),
            value: Text::from(&*value),
        },
    }
}

/// Converts a reply of the key/value service into the answer for the coordinator.
fn to_kv_reply(reply: Reply) -> KvReply {
    match reply {
        Reply::Value(value) => KvReply::Value(value.map(|value| value.as_str().into())),
        Reply::Done => KvReply::Done,
        Reply::NotEqual => KvReply::NotEqual,
        // Only a service with versions gives the last two, and coordinators do not use it.
        Reply::TooLong | Reply::Versioned(..) | Reply::Maybe => KvReply::TooLong,
    }
}

#[cfg(test)]
mod tests;

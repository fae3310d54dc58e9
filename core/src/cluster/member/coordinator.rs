//! A MapReduce coordinator together with a client of the key/value service, in which replicated coordinators keep their state.
//!
//! Neither part knows the other. When the coordinator asks for its state, this node passes the request to the client; when the
//! client has the answer, this node passes it to the coordinator, before it returns. A coordinator without replicas has no client.

mod tell;

use super::{Message, Misdirected, Note};
use crate::base::time::Time;
use crate::node::{self, Effect, FileOp, Files, Input, Node, Outbox, Through};
use crate::protocols::kv::store::VALUE_LIMIT;
use crate::protocols::kv::{Clerk, Op, Reply, Text, clerk};
use crate::protocols::mapreduce::{self, CoordinatorView, Keep, Kept};
use alloc::collections::VecDeque;
use serde::{Deserialize, Serialize};

/// A value of the key/value service must be large enough for anything that coordinators store in it.
const _: () = assert!(mapreduce::Job::MAX_RECIPE <= VALUE_LIMIT);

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

/// A request of the coordinator to its client, or the client's answer.
enum Between {
    Ask(Keep),
    Answer(Kept),
}

impl Coordinator {
    /// Handles an input for the coordinator, and then all requests and answers between the two parts that follow from it.
    fn coordinate(
        &mut self,
        at: Time,
        input: Input<mapreduce::Coordinator>,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let mut between = VecDeque::new();
        self.tell_coordinator(at, input, &mut between, out);
        self.settle(at, between, out);
    }

    /// Runs the coordinator on one input. Its requests to the client are queued in `between`.
    fn tell_coordinator(
        &mut self,
        at: Time,
        input: Input<mapreduce::Coordinator>,
        between: &mut VecDeque<Between>,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let mut through = Through(|effect| match wrapped(effect) {
            Ok(effect) => out.effect(effect),
            Err(mapreduce::Output::Keep(keep)) => between.push_back(Between::Ask(keep)),
            Err(output) => out.output(output),
        });
        self.coordinator.handle(at, input, &mut through);
    }

    /// Runs the client, if there is one, on one input. Its answers to the coordinator are queued in `between`.
    fn tell_clerk(
        &mut self,
        at: Time,
        input: Input<Clerk>,
        between: &mut VecDeque<Between>,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let Some(clerk) = &mut self.clerk else { return };
        let mut through = Through(|effect| match wrapped(effect) {
            Ok(effect) => out.effect(effect),
            Err(clerk::Output::Returned { reply, .. }) => between.push_back(Between::Answer(answer(reply))),
            Err(clerk::Output::Called { .. }) => {}
        });
        clerk.handle(at, input, &mut through);
    }

    /// Passes requests and answers between the two parts until none is left.
    fn settle(&mut self, at: Time, mut between: VecDeque<Between>, out: &mut impl Outbox<Coordinator>) {
        while let Some(next) = between.pop_front() {
            match next {
                Between::Ask(keep) => {
                    let request = clerk::Request::Do(asked(keep));
                    self.tell_clerk(at, Input::Call { request, key: 0 }, &mut between, out);
                }
                Between::Answer(kept) => {
                    let request = mapreduce::Request::Kept(kept);
                    self.tell_coordinator(at, Input::Call { request, key: 0 }, &mut between, out);
                }
            }
        }
    }

    /// Handles an input for the client, and then all requests and answers between the two parts that follow from it.
    fn clerk_input(&mut self, at: Time, input: Input<Clerk>, out: &mut impl Outbox<Coordinator>) {
        let mut between = VecDeque::new();
        self.tell_clerk(at, input, &mut between, out);
        self.settle(at, between, out);
    }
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

    fn boot(config: &Config, durable: &Files<Coordinator>) -> Coordinator {
        let coordinator =
            mapreduce::Coordinator::boot(&config.coordinator, &own::<mapreduce::Coordinator>(durable));
        let clerk = config.clerk.as_ref().map(|config| Clerk::boot(config, &own::<Clerk>(durable)));
        Coordinator { coordinator, clerk }
    }

    fn handle(&mut self, at: Time, input: Input<Coordinator>, out: &mut impl Outbox<Coordinator>) {
        match input {
            Input::Start => {
                self.clerk_input(at, Input::Start, out);
                self.coordinate(at, Input::Start, out);
            }
            Input::Message { from, body: Message::Kv(body) } => {
                self.clerk_input(at, Input::Message { from, body }, out);
            }
            Input::Message { from, body: Message::MapReduce(body) } => {
                self.coordinate(at, Input::Message { from, body }, out);
            }
            Input::Message { .. } => out.note(Note::Stray(Misdirected)),
            Input::Timer(Timer::Kv(timer)) => self.clerk_input(at, Input::Timer(timer), out),
            Input::Timer(Timer::Job(timer)) => self.coordinate(at, Input::Timer(timer), out),
            Input::Call { request, key } => self.coordinate(at, Input::Call { request, key }, out),
            Input::Configure(config) => {
                if let Some(config) = config.clerk {
                    self.clerk_input(at, Input::Configure(config), out);
                }
                self.coordinate(at, Input::Configure(config.coordinator), out);
            }
        }
    }

    fn view(&self) -> CoordinatorView {
        self.coordinator.view()
    }
}

/// Declares an enum of a type of the client (`Kv`) and a type of the coordinator (`Job`), with conversions both ways.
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

        impl From<$kv> for $name {
            fn from(one: $kv) -> $name {
                $name::Kv(one)
            }
        }

        impl From<$job> for $name {
            fn from(one: $job) -> $name {
                $name::Job(one)
            }
        }

        impl TryFrom<$name> for $kv {
            type Error = ();
            fn try_from(either: $name) -> Result<$kv, ()> {
                if let $name::Kv(one) = either { Ok(one) } else { Err(()) }
            }
        }

        impl TryFrom<$name> for $job {
            type Error = ();
            fn try_from(either: $name) -> Result<$job, ()> {
                if let $name::Job(one) = either { Ok(one) } else { Err(()) }
            }
        }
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

/// Returns the files that belong to the part `P`.
fn own<P>(durable: &Files<Coordinator>) -> Files<P>
where
    P: Node<File: TryFrom<File>, Content: TryFrom<Content>>,
{
    let mut own = Files::<P>::new();
    for (file, content) in durable.iter() {
        if let (Ok(file), Ok(content)) = (file.clone().try_into(), content.clone().try_into()) {
            own.insert(file, content);
        }
    }
    own
}

/// Returns a part's effect as an effect of this node. An output is meant for this node itself, so it is returned as it is.
fn wrapped<P>(effect: Effect<P>) -> Result<Effect<Coordinator>, P::Output>
where
    P: Node<
            Message: Into<Message>,
            Timer: Into<Timer>,
            File: Into<File>,
            Content: Into<Content>,
            Note: Into<Note>,
        >,
{
    let op = |op: FileOp<P::File, P::Content>| match op {
        FileOp::Put(file, content) => FileOp::Put(file.into(), content.into()),
        FileOp::Rename(from, to) => FileOp::Rename(from.into(), to.into()),
        FileOp::Remove(file) => FileOp::Remove(file.into()),
    };
    Ok(match effect {
        Effect::Write(batch) => Effect::Write(batch.into_iter().map(op).collect()),
        Effect::Send { to, body } => Effect::Send { to, body: body.into() },
        Effect::Output(output) => return Err(output),
        Effect::SetTimer { which, within } => Effect::SetTimer { which: which.into(), within },
        Effect::CancelTimer(which) => Effect::CancelTimer(which.into()),
        Effect::Note(note) => Effect::Note(note.into()),
        Effect::Halt(why) => Effect::Halt(why),
    })
}

/// Converts a coordinator's request for its stored state into an operation of the key/value service.
fn asked(keep: Keep) -> Op {
    match keep {
        Keep::Get { key } => Op::Get { key: Text::from(&*key) },
        Keep::Put { key, value } => Op::Put { key: Text::from(&*key), value: Text::from(&*value) },
        Keep::Delete { key } => Op::Delete { key: Text::from(&*key) },
        Keep::Change { key, expected, value } => Op::Cas {
            key: Text::from(&*key),
            expected: expected.map(|expected| Text::from(&*expected)),
            value: Text::from(&*value),
        },
    }
}

/// Converts a reply of the key/value service into the answer for the coordinator.
fn answer(reply: Reply) -> Kept {
    match reply {
        Reply::Value(value) => Kept::Value(value.map(|value| value.as_str().into())),
        Reply::Done => Kept::Done,
        Reply::NotEqual => Kept::NotEqual,
        // Only a service with versions gives the last two, and coordinators do not use it.
        Reply::TooLong | Reply::Versioned(..) | Reply::Maybe => Kept::TooLong,
    }
}

#[cfg(test)]
mod tests;

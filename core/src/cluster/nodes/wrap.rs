//! The macros that combine all kinds of node into [`AnyNode`], because a world has only one type of node.
//!
//! `kinds!` generates an enum for each associated type of a node (timer, file, view and so on), with a
//! variant for each kind, and the conversions in both directions.

use super::node_kind::NodeKind;
use super::phrases::{Names, Sentence};
use super::turn::Turn;
use super::{AnyNode, Content, File, Misdirected, Note, View};
use crate::base::time::Time;
use crate::node::{Effect, FileOp, Files, ForwardingOutbox, Input, NodeId, Outbox};
use crate::sim::{Action, Cause, Step};

/// Conversions between the types of one kind of node and those of [`AnyNode`]. `kinds!` implements this trait.
pub trait Wrapped: NodeKind<Note: TryFrom<Note>, Message: TryFrom<super::Message>> {
    /// Unwraps an input; none if it is meant for another kind of node.
    fn input(input: Input<AnyNode>) -> Option<Input<Self>>;
    /// Wraps an effect of this kind of node for the world.
    fn effect(effect: Effect<Self>) -> Effect<AnyNode>;
    /// Unwraps a file operation; none if it belongs to another kind of node.
    fn operation(operation: &FileOp<File, Content>) -> Option<FileOp<Self::File, Self::Content>>;
    /// Unwraps a view; none if it belongs to another kind of node.
    fn view_of(view: &View) -> Option<&Self::View>;
}

/// Boots a node of the kind `P` from those files that belong to that kind.
pub(super) fn boot<P: Wrapped>(config: &P::Config, durable: &Files<AnyNode>) -> P {
    P::boot(config, &files::<P>(durable))
}

/// Returns those of a node's files that belong to the kind `P`, unwrapped.
pub(super) fn files<P: Wrapped>(durable: &Files<AnyNode>) -> Files<P> {
    let mut own = Files::<P>::new();
    for (file, content) in durable.iter() {
        // Each file is passed as a `Put`, because `operation` is the conversion that unwraps a name and a
        // content.
        if let Some(FileOp::Put(file, content)) = P::operation(&FileOp::Put(file.clone(), content.clone())) {
            own.insert(file, content);
        }
    }
    own
}

/// Passes an input to a node of the kind `P`, and wraps its effects for the world. An input for another kind
/// only leaves a note.
pub(super) fn handle<P: Wrapped>(
    part: &mut P,
    at: Time,
    input: Input<AnyNode>,
    out: &mut impl Outbox<AnyNode>,
) {
    match P::input(input) {
        Some(input) => part.handle(at, input, &mut ForwardingOutbox(|effect| out.effect(P::effect(effect)))),
        None => out.note(Note::Misdirected(Misdirected)),
    }
}

/// Describes in one sentence what a node did in this step; none if the step gave it no input.
pub(super) fn describe_turn<P: Wrapped>(
    step: &Step<AnyNode>,
    node: NodeId,
    names: Names<'_>,
) -> Option<Sentence> {
    let input = match &step.cause {
        Cause::Arrival { from, body, .. } => Input::Message { from: *from, body: body.clone() },
        Cause::Timeout { timer, .. } => Input::Timer(*timer),
        // `key` is the call's seed for random numbers, which no description needs.
        Cause::Action(Action::Call(_, request)) => Input::Call { request: request.clone(), key: 0 },
        _ => return None,
    };
    let (before, after) = step.change.as_ref().map_or((None, None), |change| change.views());
    let sent = step.effects.iter().filter_map(|effect| match effect {
        Effect::Send { to, body } => Some((*to, body.clone().try_into().ok()?)),
        _ => None,
    });
    let turn = Turn {
        node,
        input: P::input(input)?,
        before: before.and_then(P::view_of),
        after: after.and_then(P::view_of),
        notes: step.notes().filter_map(|note| (*note).try_into().ok()).collect(),
        sent: sent.collect(),
    };
    Some(P::describe_turn(&turn, names))
}

/// Generates `AnyNode` and its types from the list of kinds: `Kind "name" (type of its node);` for each.
macro_rules! kinds {
    ($($(#[doc = $doc:literal])* $kind:ident $name:literal ($node:ty);)+) => {
        /// The kinds of node, in the order in which a cluster numbers them.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
        pub enum Kind { $($(#[doc = $doc])* #[serde(rename = $name)] $kind,)+ }

        /// The state of each kind's own checker.
        #[derive(Clone, Debug, Default)]
        #[allow(non_snake_case, reason = "one field for each kind")]
        pub struct KindCheckers { $($kind: <$node as NodeKind>::Checker,)+ }

        impl KindCheckers {
            /// Passes a node's new state to the checker of its kind.
            pub fn observe(&mut self, change: &Change<AnyNode>, verdicts: &mut Verdicts) {
                match change.after.as_deref() {
                    $(Some(View::$kind(view)) => <$node>::check(&mut self.$kind, change.node, view, verdicts),)+
                    None => {}
                }
            }
        }

        /// A node of any kind.
        #[derive(Clone, Debug, PartialEq, Eq)]
        #[allow(
            clippy::large_enum_variant,
            reason = "a server is the largest, and most steps are a server's; how much larger depends on the target"
        )]
        pub enum AnyNode { $($(#[doc = $doc])* $kind($node),)+ }

        /// The configuration of a node of any kind.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize)]
        #[allow(missing_docs, clippy::large_enum_variant, reason = "one variant for each kind of node")]
        pub enum AnyNodeConfig {
            $($kind(<$node as Node>::Config),)+
            /// A client that runs the `Clerk` of a user's own service.
            GuestClient(kv::clerk::Config, #[serde(skip)] kv::Guests),
        }

        kinds!(@each Timer, Timer, "A timer.", [Copy, PartialOrd, Ord, Deserialize] $($kind($node);)+);
        kinds!(@each Request, Request, "A request of a user or a tester to a node.", [Deserialize] $($kind($node);)+);
        kinds!(@each Output, Output, "An output of a node to a user or a tester.", [] $($kind($node);)+);
        kinds!(@each File, File, "The name of a file.", [PartialOrd, Ord] $($kind($node);)+);
        kinds!(@each Content, Content, "The content of a file.", [] $($kind($node);)+);
        kinds!(@each View, View, "The part of a node's state that checkers and the page see.", [] $($kind($node);)+);

        $(impl Wrapped for $node {
            fn input(input: Input<AnyNode>) -> Option<Input<Self>> {
                Some(match input {
                    Input::Start => Input::Start,
                    Input::Message { from, body } => Input::Message { from, body: body.try_into().ok()? },
                    Input::Timer(Timer::$kind(timer)) => Input::Timer(timer),
                    Input::Call { request: Request::$kind(request), key } => Input::Call { request, key },
                    Input::Configure(AnyNodeConfig::$kind(config)) => Input::Configure(config),
                    _ => return None,
                })
            }

            fn effect(effect: Effect<Self>) -> Effect<AnyNode> {
                effect.wrap(Timer::$kind, File::$kind, Content::$kind, Output::$kind)
            }

            fn operation(operation: &FileOp<File, Content>) -> Option<FileOp<Self::File, Self::Content>> {
                Some(match operation {
                    FileOp::Put(File::$kind(file), Content::$kind(content)) => {
                        FileOp::Put(file.clone(), content.clone())
                    }
                    FileOp::Rename(File::$kind(from), File::$kind(to)) => FileOp::Rename(from.clone(), to.clone()),
                    FileOp::Remove(File::$kind(file)) => FileOp::Remove(file.clone()),
                    _ => return None,
                })
            }

            fn view_of(view: &View) -> Option<&Self::View> {
                if let View::$kind(view) = view { Some(view) } else { None }
            }
        })+

        impl Node for AnyNode {
            type Config = AnyNodeConfig;
            type Message = Message;
            type Timer = Timer;
            type Request = Request;
            type Output = Output;
            type File = File;
            type Content = Content;
            type View = View;
            type Note = Note;

            fn leaves_early(config: &AnyNodeConfig, message: &Message) -> bool {
                match (config, message) {
                    (AnyNodeConfig::Server(config), Message::Kv(message)) => kv::Server::leaves_early(config, message),
                    (AnyNodeConfig::Replica(config), Message::Shards(message)) => crate::protocols::shards::Replica::leaves_early(config, message),
                    (AnyNodeConfig::Worker(config), Message::MapReduce(message)) => mapreduce::Worker::leaves_early(config, message),
                    _ => false,
                }
            }

            fn payload_position(message: &Message) -> Option<u64> {
                use crate::protocols::raft::Message::{AppendEntries, InstallSnapshot};
                match message {
                    Message::Kv(kv::Message::Raft(AppendEntries { prev_log_index, .. })) => Some(*prev_log_index),
                    Message::Kv(kv::Message::Raft(InstallSnapshot { offset, .. })) => Some(*offset),
                    _ => None,
                }
            }

            fn boot(config: &AnyNodeConfig, durable: &Files<AnyNode>) -> AnyNode {
                match config {
                    $(AnyNodeConfig::$kind(config) => AnyNode::$kind(wrap::boot(config, durable)),)+
                    AnyNodeConfig::GuestClient(config, guests) => {
                        AnyNode::Client(kv::Clerk::boot_with_guest(config, guests, &wrap::files::<kv::Clerk>(durable)))
                    }
                }
            }

            fn handle(&mut self, at: Time, input: Input<AnyNode>, out: &mut impl Outbox<AnyNode>) {
                match self { $(AnyNode::$kind(part) => wrap::handle(part, at, input, out),)+ }
            }

            fn waits_for_writes(timer: Timer) -> bool {
                match timer { $(Timer::$kind(timer) => <$node>::waits_for_writes(timer),)+ }
            }

            fn timer_name(timer: Timer) -> String {
                timer.name()
            }

            fn view(&self) -> View {
                match self { $(AnyNode::$kind(part) => View::$kind(part.view()),)+ }
            }
        }

        impl node::Content for Content {
            /// Returns the length if the content is plain bytes; none for a value that is written whole or
            /// not at all.
            fn bytes(&self) -> Option<u64> {
                match self { $(Content::$kind(content) => content.bytes(),)+ }
            }

            fn written_bytes(&self, before: Option<&Content>) -> u64 {
                match self { $(Content::$kind(content) => {
                    content.written_bytes(if let Some(Content::$kind(before)) = before { Some(before) } else { None })
                })+ }
            }

            /// Returns the first `len` bytes of the content: what is left of a write that a crash has torn.
            fn prefix(&self, len: u64) -> Content {
                match self { $(Content::$kind(content) => Content::$kind(content.prefix(len)),)+ }
            }
        }

        impl Kind {
            /// Every kind, in the order in which a cluster numbers them.
            pub const ALL: &'static [Kind] = &[$(Kind::$kind),+];

            /// Returns the naming scheme for nodes of this kind.
            pub(crate) fn naming(self) -> Naming {
                match self { $(Kind::$kind => <$node>::NAMING,)+ }
            }

            /// Returns the kind's [`NodeKind::COUNT_LINE`].
            pub(crate) fn count_line(self) -> Option<(&'static str, &'static str)> {
                match self { $(Kind::$kind => <$node>::COUNT_LINE,)+ }
            }

            /// Returns the kind's name in configurations and scenarios.
            pub fn name(self) -> &'static str {
                match self { $(Kind::$kind => $name,)+ }
            }

            /// Returns the requests that a user can make by name to a node of this kind.
            pub fn asks(self) -> Vec<NamedRequest<Request>> {
                match self {
                    $(Kind::$kind => {
                        // Converts this kind's own request into the `Request` that all kinds share.
                        let wrap = |NamedRequest { name, title, request }| NamedRequest { name, title, request: Request::$kind(request) };
                        <$node>::asks().into_iter().map(wrap).collect()
                    })+
                }
            }

            /// Returns the number of nodes of this kind in a cluster.
            pub fn count(self, config: &Config) -> u16 {
                match self { $(Kind::$kind => <$node>::count(config),)+ }
            }

            /// Returns the configuration with which the node `id` boots.
            pub fn config(self, id: NodeId, setup: &Setup<'_>) -> AnyNodeConfig {
                match self { $(Kind::$kind => AnyNodeConfig::$kind(<$node as NodeKind>::config(id, setup)),)+ }
            }

            /// Describes in one sentence what a node of this kind did in this step; none if the step gave it
            /// no input.
            pub fn describe(self, step: &Step<AnyNode>, node: NodeId, names: Names<'_>) -> Option<Sentence> {
                match self { $(Kind::$kind => wrap::describe_turn::<$node>(step, node, names),)+ }
            }
        }

        impl AnyNodeConfig {
            /// Returns the names of the rules that are off in this configuration.
            pub fn rules_off(&self) -> Vec<&'static str> {
                match self {
                    $(AnyNodeConfig::$kind(config) => <$node>::rules_off(config),)+
                    AnyNodeConfig::GuestClient(config, _) => kv::Clerk::rules_off(config),
                }
            }
        }

        impl View {
            /// Returns the inner view if the node is of the kind `P`: `view.of::<Server>()`.
            pub fn of<P: Wrapped>(&self) -> Option<&P::View> {
                P::view_of(self)
            }

            /// Returns the state for the page's generic drawing; none if the page has a special drawing for
            /// this kind.
            pub fn show(&self, names: Names<'_>) -> Option<GenericView> {
                match self { $(View::$kind(view) => <$node>::show(view, names),)+ }
            }
        }

        impl Timer {
            /// Returns the timer's name, as saved runs and scenarios write it.
            pub fn name(self) -> String {
                match self { $(Timer::$kind(timer) => <$node>::timer(timer),)+ }
            }
        }

        /// Describes a disk write in a few words.
        pub fn written(operation: &FileOp<File, Content>, names: Names<'_>) -> String {
            $(if let Some(operation) = <$node>::operation(operation) {
                return <$node>::written(&operation, names);
            })+
            String::new()
        }

        /// Lists the fields of a node's state that changed, with the paper's names for them.
        pub fn changes(before: &View, after: &View, names: Names<'_>) -> Vec<String> {
            match (before, after) {
                $((View::$kind(before), View::$kind(after)) => <$node>::changes(before, after, names),)+
                _ => Vec::new(),
            }
        }
    };
    (@each $of:ident, $name:ident, $doc:literal, [$($derive:ident),*] $($kind:ident($node:ty);)+) => {
        #[doc = $doc]
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, $($derive),*)]
        #[allow(missing_docs, clippy::large_enum_variant, reason = "one variant for each kind of node")]
        pub enum $name { $($kind(<$node as Node>::$of),)+ }
    };
}

/// Generates `Message` and `Note` from the list of protocols: `Protocol(message, note);` for each.
macro_rules! protocols {
    ($($(#[doc = $doc:literal])* $protocol:ident($message:ty, $note:ty);)+) => {
        /// A message of any protocol.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize)]
        pub enum Message { $($(#[doc = $doc])* $protocol($message),)+ }

        /// The reason for a decision that leaves no other trace.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
        pub enum Note {
            $($(#[doc = $doc])* $protocol($note),)+
            /// The input was meant for another kind of node.
            Misdirected(Misdirected),
        }

        impl Message {
            /// Returns the message as a noun phrase: `a vote request`.
            pub fn name(&self) -> String {
                match self { $(Message::$protocol(message) => message.phrase(),)+ }
            }

            /// Formats the message in one line, with its fields.
            pub fn describe(&self) -> String {
                match self { $(Message::$protocol(message) => message.describe(),)+ }
            }
        }

        impl Note {
            /// Returns every note of every protocol.
            pub fn all() -> impl Iterator<Item = Note> {
                let all = core::iter::empty();
                $(let all = all.chain(<$note>::all().map(Note::$protocol));)+
                all
            }

            /// Returns the reason as a sentence for users.
            pub fn why(self) -> &'static str {
                match self {
                    $(Note::$protocol(note) => note.why(),)+
                    Note::Misdirected(_) => "Ignored: this was meant for another kind of node.",
                }
            }
        }

        $(wrap::conversions!(Message::$protocol($message), Misdirected: Misdirected);)+
        $(wrap::conversions!(Note::$protocol($note), Misdirected: Misdirected);)+

        impl node::Message for Message {
            fn kind(&self) -> &'static node::Kind {
                match self { $(Message::$protocol(message) => message.kind(),)+ }
            }

            /// Returns true if the network may duplicate this message. Its protocol decides.
            fn can_be_copied(&self) -> bool {
                match self { $(Message::$protocol(message) => message.can_be_copied(),)+ }
            }

            fn payload_bytes(&self) -> u64 {
                match self { $(Message::$protocol(message) => message.payload_bytes(),)+ }
            }

            /// Returns the kinds of message of all protocols in the list.
            fn kinds() -> Vec<&'static node::Kind> {
                [$(<$message>::kinds()),+].concat()
            }
        }
    };
}

/// Converts the content of an enum's variant into the enum, and back. For another variant, the way back fails
/// with `$error`.
macro_rules! conversions {
    ($enum:ident::$variant:ident($content:ty), $error:tt: $error_type:ty) => {
        impl From<$content> for $enum {
            fn from(content: $content) -> $enum {
                $enum::$variant(content)
            }
        }

        impl TryFrom<$enum> for $content {
            type Error = $error_type;
            fn try_from(any: $enum) -> Result<$content, $error_type> {
                if let $enum::$variant(content) = any { Ok(content) } else { Err($error) }
            }
        }
    };
}

pub(super) use {conversions, kinds, protocols};

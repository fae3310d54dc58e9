//! The nodes and the client of a user's protocol as parts of a cluster: their configuration, their sentences
//! and their drawing.
//!
//! `Scripted` is a node that runs the user's JavaScript, and `Program` is that code after loading.

use super::node_kind::{GenericView, Naming, NodeKind, Setup};
use super::phrases::{Names, Phrase, Sentence, Topic};
use super::turn::Turn;
use crate::addons::workshop::scripted::{
    Client, Data, Message, Name, Program, Scripted, State, client, node,
};
use crate::base::join_with_and;
use crate::cluster::config::Config;
use crate::node::{FileOp, Input, NodeId};
use alloc::format;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;

/// The length at which a sentence cuts a value off, in bytes.
const MAX_BYTES_IN_SENTENCE: usize = 48;

/// The length at which a table cuts a value off, in bytes.
const MAX_BYTES_IN_TABLE: usize = 2_000;

/// The number of requests that the client's table shows.
const REQUESTS_SHOWN: usize = 20;

impl Phrase for Message {
    /// Returns the message as a noun phrase, without its value.
    fn phrase(&self) -> String {
        match self {
            // `Own` is a message that the user's program sends between its nodes. The other two are from and
            // to the client.
            Message::Own { kind, .. } => format!("“{}”", kind.name),
            Message::Request { name, .. } => format!("the request “{}”", name.0),
            Message::Answer { .. } => "an answer".into(),
        }
    }

    /// Formats the message in one line, with its value.
    fn describe(&self) -> String {
        self.with_value(MAX_BYTES_IN_TABLE)
    }
}

impl Message {
    /// Returns the message's name with its value, which is cut off after about `bytes` bytes.
    fn with_value(&self, bytes: usize) -> String {
        let (name, value) = self.name_and_value();
        if value.is_nothing() { name.into() } else { format!("{name} {}", value.short(bytes)) }
    }

    /// Returns the message's name with the first short number or text in it, for its mark on the page:
    /// `accept 5`.
    pub fn label(&self) -> String {
        let (name, value) = self.name_and_value();
        let text = value.text();
        // The text of an object is like `{ballot: 5, value: "red"}`. Its first value lies between the first
        // `: ` and the next `,` or `}`.
        let from_first_value = text
            .strip_prefix('{')
            .and_then(|fields| fields.split_once(": "))
            .map_or(&**text, |(_, rest)| rest);
        let first = from_first_value.split([',', '}']).next().unwrap_or_default();
        let is_short =
            first.len() <= 12 && first.starts_with(|start: char| start.is_ascii_digit() || start == '"');
        if is_short { format!("{name} {}", first.trim_matches('"')) } else { name.into() }
    }

    pub(crate) fn name_and_value(&self) -> (&'static str, &Data) {
        match self {
            Message::Own { kind, body } => (kind.name, body),
            Message::Request { name, value, .. } => (name.0, value),
            Message::Answer { value, .. } => ("answer", value),
        }
    }
}

/// Returns the cluster's protocol as a loaded program. Panics if there is none or it fails to load, so check
/// the configuration first.
fn program(config: &Config) -> Program {
    config.loaded().ok().flatten().expect("a protocol is loaded before its nodes are configured")
}

impl NodeKind for Scripted {
    const NAMING: Naming = Naming::Letter('N');
    type Checker = ();

    fn count(config: &Config) -> u16 {
        config.protocol.as_ref().map_or(0, |protocol| protocol.nodes)
    }

    fn config(id: NodeId, setup: &Setup<'_>) -> node::Config {
        node::Config { program: program(setup.config), id, seed: setup.config.seed }
    }

    /// Returns the name that the user's program gave to the timer.
    fn timer(timer: Name) -> String {
        timer.0.into()
    }

    /// Describes a disk write. It is always the fields that the program declares with `disk(…)`.
    fn written(_: &FileOp<(), State>, _: Names<'_>) -> String {
        "what it keeps under disk(…)".into()
    }

    /// Describes a node's step: its input, the first two fields that it changed, and the messages that it
    /// sent.
    fn describe_turn(turn: &Turn<'_, Scripted>, names: Names<'_>) -> Sentence {
        let name = names.of(turn.node);
        let cause = match &turn.input {
            Input::Message { from, body } => {
                format!("{name} got {} from {}", body.with_value(MAX_BYTES_IN_SENTENCE), names.of(*from))
            }
            Input::Timer(timer) => format!("{name}'s timer “{}” ran out", timer.0),
            _ => format!("{name} started"),
        };
        let changed =
            turn.both().map_or_else(Vec::new, |(before, after)| changed_fields(before, after).collect());
        let did: Vec<String> =
            describe_set(&changed).into_iter().chain(describe_sent(&turn.sent, names)).collect();
        let answers = turn.sent.iter().any(|(_, message)| matches!(message, Message::Answer { .. }));
        // The page filters steps by topic. Any change of state counts as `Replication`, and `Quiet` is
        // routine.
        let topic = match (answers, changed.is_empty()) {
            (true, _) => Topic::Client,
            (false, false) => Topic::Replication,
            (false, true) => Topic::Quiet,
        };
        match did.is_empty() {
            true => Sentence::plain(topic, format!("{cause}, and did nothing.")),
            false => Sentence::plain(topic, format!("{cause}. It {}.", did.join(", and "))),
        }
    }

    /// Lists the fields that a step changed, each as `name old → new`.
    fn changes(before: &node::View, after: &node::View, _: Names<'_>) -> Vec<String> {
        let describe = |(field, old, new): (&str, &Data, &Data)| {
            format!("{field} {} → {}", old.short(MAX_BYTES_IN_SENTENCE), new.short(MAX_BYTES_IN_SENTENCE))
        };
        changed_fields(before, after).map(describe).collect()
    }

    /// Returns the node's state for the page. The label comes from the program's own `show` function if it
    /// has one, or else from the first two fields with short values.
    fn show(node::View { program, id, state }: &node::View, _: Names<'_>) -> Option<GenericView> {
        // The name and the value of each field of the node.
        // `outline` has what the program declares, and `state.0` has the values in the order of the declared
        // fields.
        let fields = || program.outline().fields.iter().map(|field| &field.name).zip(&*state.0);
        let (role, number) = match program.outline().shows {
            true => program.show(*id, state).unwrap_or_else(|mistake| (mistake.to_string(), 0)),
            false => {
                let short =
                    fields().filter(|(_, value)| value.text().len() <= 12 && !value.is_nothing()).take(2);
                let labels = short.map(|(name, value)| {
                    // Of a name with dots, only the last part is shown.
                    format!("{} {}", name.rsplit('.').next().unwrap_or(name), value.text())
                });
                (labels.collect::<Vec<_>>().join(" · "), 0)
            }
        };
        let fields = fields().map(|(name, value)| (name.clone(), value.short(MAX_BYTES_IN_TABLE))).collect();
        Some(GenericView { role, number: number.into(), fields })
    }
}

/// Lists the fields that differ between two views of a node: the name of each, its old value and its new one.
fn changed_fields<'a>(
    before: &'a node::View,
    after: &'a node::View,
) -> impl Iterator<Item = (&'a str, &'a Data, &'a Data)> {
    // `state.0` has the values in the order in which the program declares its fields.
    let fields = after.program.outline().fields.iter().zip(before.state.0.iter().zip(&*after.state.0));
    fields.filter(|(_, (was, is))| was != is).map(|(field, (was, is))| (&*field.name, was, is))
}

/// Describes the first two changed fields as a clause: `set a to 1, b to 2 and 3 more`; none if no field
/// changed. Each item of `changed` is a field's name, its old value and its new one.
fn describe_set(changed: &[(&str, &Data, &Data)]) -> Option<String> {
    let first_two = changed
        .iter()
        .take(2)
        .map(|(field, _, value)| format!("{field} to {}", value.short(MAX_BYTES_IN_SENTENCE)));
    let more = (changed.len() > 2).then(|| format!("{} more", changed.len() - 2));
    let parts: Vec<String> = first_two.chain(more).collect();
    (!parts.is_empty()).then(|| format!("set {}", join_with_and(&parts)))
}

/// Describes the first three kinds of message that a step has sent, one clause for each:
/// `sent “accept” to N1 and N2`.
fn describe_sent(messages: &[(NodeId, Message)], names: Names<'_>) -> Vec<String> {
    let mut kinds: Vec<(String, Vec<NodeId>)> = Vec::new();
    for (to, message) in messages {
        let what = match message {
            Message::Answer { value, .. } => {
                format!("the answer {}", value.short(MAX_BYTES_IN_SENTENCE))
            }
            _ => message.phrase(),
        };
        match kinds.iter_mut().find(|(known, _)| *known == what) {
            Some((_, receivers)) if receivers.contains(to) => {}
            Some((_, receivers)) => receivers.push(*to),
            None => kinds.push((what, [*to].into())),
        }
    }
    let clauses = kinds.into_iter().take(3).map(|(what, to)| match to.len() {
        ..=3 => format!(
            "sent {what} to {}",
            join_with_and(&to.iter().map(|&to| names.of(to)).collect::<Vec<_>>())
        ),
        many => format!("sent {what} to {many} nodes"),
    });
    clauses.collect()
}

impl NodeKind for Client {
    const NAMING: Naming = Naming::Names(&["client"]);
    type Checker = ();

    /// Returns 1 if the cluster runs a user's protocol, because such a cluster has one client; otherwise 0.
    fn count(config: &Config) -> u16 {
        config.protocol.is_some().into()
    }

    /// Returns the client's settings. A `quiet` client does not make the requests that the program plans.
    fn config(_: NodeId, setup: &Setup<'_>) -> client::Config {
        let quiet = setup.config.protocol.as_ref().is_some_and(|protocol| protocol.quiet);
        client::Config { program: program(setup.config), quiet }
    }

    /// Describes the client's step: the request that it sent or repeated, or the answer that it got.
    fn describe_turn(turn: &Turn<'_, Client>, names: Names<'_>) -> Sentence {
        // The record of the request with this number; none if the step did not change the client, as when it
        // ignores an answer.
        let answered = |number| turn.after?.asked.get(number);
        let text = match (&turn.input, turn.sent.first()) {
            (Input::Timer(client::Timer::Retry), Some((to, request))) => {
                format!(
                    "The client has no answer, and asks {}: {}.",
                    names.of(*to),
                    request.with_value(MAX_BYTES_IN_SENTENCE)
                )
            }
            (_, Some((to, request))) => {
                format!("The client asks {}: {}.", names.of(*to), request.with_value(MAX_BYTES_IN_SENTENCE))
            }
            (Input::Message { from, body: Message::Answer { number, value } }, None)
                if let Some(asked) = answered(number) =>
            {
                let (from, request) = (names.of(*from), asked.request.short(MAX_BYTES_IN_SENTENCE));
                let value = value.short(MAX_BYTES_IN_SENTENCE);
                format!("The client got the answer {value} to {request} from {from}.")
            }
            (Input::Message { from, .. }, None) => {
                return Sentence::quiet(format!("The client ignored an answer from {}.", names.of(*from)));
            }
            // The client has a timer that runs out every second, so that properties are also checked in a
            // silent cluster.
            _ => return Sentence::quiet("A second has passed.".into()),
        };
        Sentence::plain(Topic::Client, text)
    }

    /// Returns the client's state for the page: how many requests are answered, and the latest requests with
    /// their answers.
    fn show(view: &client::View, names: Names<'_>) -> Option<GenericView> {
        let fields = view.asked.iter().rev().take(REQUESTS_SHOWN).map(|(number, asked)| {
            let answer = match &asked.answer {
                Some(answer) => {
                    format!("{} from {}", answer.value.short(MAX_BYTES_IN_TABLE), names.of(answer.by))
                }
                None => "no answer yet".into(),
            };
            (format!("r{number} {}", asked.request.short(MAX_BYTES_IN_SENTENCE)), answer)
        });
        let role = format!("{} of {} answered", view.answers, view.requests);
        // `role` is the node's label on the page, and `number` only selects its colour.
        Some(GenericView { role, number: 0, fields: fields.collect() })
    }
}

//! A client of the key/value service.
//!
//! This file configures the client (`Clerk` in the code), and describes its steps and messages in words. A
//! `Turn` is one step of the client; its views `before` and `after` are none if the step changed nothing. A
//! `Sentence` has a text, a topic by which the page filters steps, and perhaps a section of the Raft paper.

use super::node_kind::{Naming, NodeKind, Setup, describe_routine};
use super::phrases::{Names, Phrase, Sentence, Topic, one};
use super::server::raft;
use super::turn::Turn;
use crate::base::counted;
use crate::base::sort;
use crate::cluster::config::Config;
use crate::node::{FileOp, Input, NodeId};
use crate::protocols::kv::clerk::{Config as ClerkConfig, File, Incarnation, Request, Timer};
use crate::protocols::kv::lock::{Lock, LockState};
use crate::protocols::kv::message::Outcome;
use crate::protocols::kv::view::Pending;
use crate::protocols::kv::{Clerk, ClerkView, Message, Op, Reply, Server, Text};
use crate::protocols::raft::Message as GuestMessage;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Sentences show at most this many characters of a key or a value.
const MAX_SHOWN_CHARS: usize = 24;

/// Formats an operation as users type it: `put x 1`.
pub fn op(op: &Op) -> String {
    match op {
        // Only a tester's command has an empty key. Its value is the whole command.
        Op::Put { key, value } if key.is_empty() => short(value.as_str()),
        // An empty value is written as `""`, so that it can be seen.
        Op::PutAt { key, value, version } if value.is_empty() => {
            format!("put {} \"\" at {version}", short(key.as_str()))
        }
        _ => op.describe(short),
    }
}

/// Formats a reply: the value that was read, or the result of a write.
pub fn reply(reply: &Reply) -> String {
    match reply {
        Reply::Value(Some(value)) if value.is_empty() => "an empty string".into(),
        _ => reply.describe(short),
    }
}

/// Returns the beginning of a text's first line, with an ellipsis if something was cut off.
pub fn short(text: &str) -> String {
    let mut letters = text.char_indices().enumerate();
    match letters.find(|&(count, (_, letter))| count == MAX_SHOWN_CHARS || letter == '\n') {
        Some((_, (cut, _))) => format!("{}…", &text[..cut]),
        None => text.into(),
    }
}

impl Phrase for Message {
    /// Returns the message as a noun phrase for use inside a sentence. The phrase for a request ends with a
    /// comma.
    fn phrase(&self) -> String {
        match self {
            Message::Raft(message) => one(message),
            Message::Request { op: asked, number, .. } => format!("request {number}, “{}”,", op(asked)),
            Message::Reply { number, outcome: Outcome::Done(_), .. } => {
                format!("the answer to request {number}")
            }
            Message::Reply { number, .. } => format!("a redirection of request {number}"),
        }
    }

    /// Formats the message as a line that stands alone. A Raft message is shown with its fields.
    fn describe(&self) -> String {
        match self {
            Message::Raft(message) => raft::describe(message),
            // Within a sentence a comma follows the quotation.
            _ => self.phrase().trim_end_matches(',').into(),
        }
    }
}

impl NodeKind for Clerk {
    const NAMING: Naming = Naming::Letter('C');
    type Checker = ();

    fn count(config: &Config) -> u16 {
        config.clients
    }

    /// Returns the client's settings. Its retry times come from the cluster's election timeout and heartbeat.
    fn config(id: NodeId, setup: &Setup<'_>) -> ClerkConfig {
        // Long enough for a round through the log, short enough to find a new leader soon.
        let retry_after = setup.config.election_timeout.0;
        ClerkConfig {
            // The shortest and the longest timeout of a request.
            retry: (retry_after, retry_after + retry_after),
            pause: setup.config.heartbeat,
            rules: setup.rules(),
            retry_bandwidth: setup.config.retry_bandwidth(),
            paces_retries: setup.config.fixes().paces_retries,
            ..ClerkConfig::new(id, setup.all::<Server>())
        }
    }

    fn rules_off(config: &ClerkConfig) -> Vec<&'static str> {
        config.rules.names_off().collect()
    }

    /// Describes the client's only disk write: the number of its incarnation, which grows with each restart.
    fn written(_: &FileOp<File, Incarnation>, _: Names<'_>) -> String {
        "its incarnation number".into()
    }

    fn describe_turn(turn: &Turn<'_, Clerk>, names: Names<'_>) -> Sentence {
        if let Some((before, after)) =
            turn.both().map(|(before, after)| ClerkView::of_changed_session(before, after))
            && turn.after.is_some_and(|own| own.session != after.session)
        {
            // A stream of a concurrent load is described like a client with a steady load.
            let input = match &turn.input {
                Input::Timer(_) if before.pending.is_some() => Input::Timer(Timer::Retry),
                Input::Timer(_) => Input::Timer(Timer::Load),
                input => input.clone(),
            };
            let (before, after, notes, sent) = (Some(before), Some(after), Vec::new(), Vec::new());
            return Self::describe_turn(&Turn { node: turn.node, input, before, after, notes, sent }, names);
        }
        match &turn.input {
            Input::Message { from, body: Message::Reply { number, outcome, .. } } => {
                describe_reply(turn, names, &names.of(*from), &names.of(turn.node), *number, outcome)
            }
            Input::Message { from, body: Message::Raft(GuestMessage::Guest(call)) } => {
                describe_guest(turn, names, &format!("got “{}” from {}", call.describe(), names.of(*from)))
            }
            Input::Timer(Timer::Retry)
                if turn.sent.iter().any(|(_, sent)| matches!(sent, Message::Raft(_))) =>
            {
                describe_guest(turn, names, "has waited")
            }
            Input::Message { from, .. } => describe_routine(turn, names, *from),
            Input::Timer(timer) => describe_timer(turn, names, *timer),
            Input::Call { request: Request::Do(asked), .. }
                if turn.both().is_some_and(|(before, after)| after.queued > before.queued) =>
            {
                let name = names.of(turn.node);
                let text = format!("{name} queues “{}”: a client runs one operation at a time.", op(asked));
                Sentence::plain(Topic::Client, text)
            }
            Input::Call { request: Request::SendTo(server), .. }
                if let Some(pending) = turn.after.and_then(|view| view.pending.as_ref()) =>
            {
                let (name, server) = (names.of(turn.node), names.of(*server));
                let text = format!(
                    "{name} sends “{}” to {server}, as attempt {}.",
                    op(&pending.op),
                    pending.attempt
                );
                Sentence::new(Topic::Client, "§8", text)
            }
            Input::Call { request, .. } => {
                Sentence::plain(Topic::Client, describe_request(&names.of(turn.node), request, names))
            }
            Input::Start | Input::Configure(_) => Sentence::quiet(String::new()),
        }
    }

    /// Lists what a step changed in the client, as `old → new`: the leader that it knows, its locks, and the
    /// operation that it waits for.
    fn changes(before: &ClerkView, after: &ClerkView, names: Names<'_>) -> Vec<String> {
        let (before, after) = ClerkView::of_changed_session(before, after);
        let mut changes = Vec::new();
        if before.leader != after.leader {
            changes.push(format!("leader {} → {}", names.maybe(before.leader), names.maybe(after.leader)));
        }
        // The number and the attempt of the operation that the client waits for.
        let pending =
            |view: &ClerkView| view.pending.as_ref().map(|pending| (pending.number, pending.attempt));
        // The client's progress with the lock `key`, in words.
        let lock_state = |view: &ClerkView, key: &Text| {
            view.locks.iter().find(|lock| lock.key == *key).map_or("does not use it", locked)
        };
        let keys = before.locks.iter().chain(&after.locks).map(|lock| &lock.key);
        let mut keys: Vec<&Text> = keys.collect();
        sort::ascending(&mut keys);
        keys.dedup();
        for key in keys {
            let (old, new) = (lock_state(before, key), lock_state(after, key));
            if old != new {
                changes.push(format!("lock {}: {old} → {new}", short(key.as_str())));
            }
        }
        if pending(before) != pending(after) {
            let describe_pending = |view: &ClerkView| {
                view.pending.as_ref().map_or_else(
                    || "nothing".into(),
                    |pending| format!("“{}”, attempt {}", op(&pending.op), pending.attempt),
                )
            };
            changes.push(format!("waits for {} → {}", describe_pending(before), describe_pending(after)));
        }
        changes
    }
}

/// Describes a step of a client that runs a user's own `Clerk`. `cause` continues a sentence that begins with
/// the client's name.
fn describe_guest(turn: &Turn<'_, Clerk>, names: Names<'_>, cause: &str) -> Sentence {
    let name = names.of(turn.node);
    let returned = turn.both().filter(|(before, after)| after.history.count() > before.history.count());
    let text = match (returned.and_then(|(_, after)| after.history.last()), turn.sent.first()) {
        (Some(last), _) => format!("{name} {cause}. Its “{}” returns: {}.", op(&last.op), reply(&last.reply)),
        (None, Some((to, _))) => format!("{name} {cause}, and asks {} next.", names.of(*to)),
        (None, None) => return Sentence::quiet(format!("{name} {cause}.")),
    };
    Sentence::new(Topic::Client, "§8", text)
}

/// Explains why a put with a version did nothing, or may have done nothing. The text has the name that MIT's
/// labs give to the error.
fn explain_refusal(answer: &Reply) -> String {
    match answer {
        Reply::NotEqual => "did nothing: the key has a different version (ErrVersion)".into(),
        Reply::Value(None) => "did nothing: there is no such key (ErrNoKey)".into(),
        Reply::Maybe => "was rejected on retry, so it may or may not have taken effect (ErrMaybe)".into(),
        _ => format!("did nothing: {}", reply(answer)),
    }
}

fn acquired_lock<'a>(turn: &'a Turn<'_, Clerk>) -> Option<&'a Text> {
    let held = |view: Option<&'a ClerkView>| {
        view.into_iter().flat_map(|view| &view.locks).filter(|lock| lock.is_held()).map(|lock| &lock.key)
    };
    held(turn.after).find(|key| held(turn.before).all(|before| before != *key))
}

/// Describes a client's progress with a lock, for example `waits until it is free`.
pub fn locked(lock: &Lock) -> &'static str {
    // `wanted` is true until the client is asked to give the lock back. `known` is what it last learned about
    // the holder.
    match (lock.wanted, lock.known) {
        (true, LockState::Own(_)) => "has it",
        (true, LockState::Taken) => "waits until it is free",
        (true, LockState::Nothing) => "asks who has it",
        (true, LockState::Free(_)) => "takes it",
        (false, _) => "gives it back",
    }
}

fn describe_request(name: &str, request: &Request, names: Names<'_>) -> String {
    match request {
        Request::Lock { key } => format!("{name} requests the lock “{}”.", short(key.as_str())),
        Request::Unlock { key } => {
            format!("{name} asks to release the lock “{}”.", short(key.as_str()))
        }
        Request::Do(asked) => format!("{name} sends “{}”.", op(asked)),
        Request::Load { every, workload } => {
            format!(
                "{name} starts a steady load: one operation every {every}, on {}.",
                counted(workload.keys.into(), "key")
            )
        }
        Request::Quiet => format!("{name}'s steady load ended."),
        Request::Concurrent(load) => match load.requests {
            0 => format!("{name}'s concurrent load ended."),
            1 => format!("{name} keeps one request open from now on."),
            requests => format!("{name} keeps {requests} requests open from now on."),
        },
        Request::SendTo(server) => format!("{name} now takes {} for the leader.", names.of(*server)),
    }
}

fn describe_timer(turn: &Turn<'_, Clerk>, names: Names<'_>, timer: Timer) -> Sentence {
    let name = names.of(turn.node);
    let waiting_for = turn.after.and_then(|view| view.pending.as_ref());
    let before = turn.before.and_then(|view| view.pending.as_ref());
    let is_new = |pending: &Pending| before.is_none_or(|before| before.number != pending.number);
    match (timer, waiting_for) {
        // Only without the rule `put-waits-for-answer` does a timer end an operation.
        (Timer::Retry, _)
            if let Some(ended) = before
                && waiting_for.is_none_or(is_new) =>
        {
            let text = format!("{name}'s “{}” returns without waiting for an answer.", op(&ended.op));
            Sentence::new(Topic::Client, "§8", text)
        }
        // `Retry` ends a request's timeout, or a pause. The client is `pausing` after it has asked every
        // server without success.
        (Timer::Retry, Some(pending)) if !pending.pausing => {
            let (to, attempt) = (names.of(pending.to), pending.attempt);
            let paused = before.is_some_and(|pending| pending.pausing);
            let why = if paused { "has backed off, and tries" } else { "got no reply, so it tries" };
            let text = format!("{name} {why} {to}: “{}”, attempt {attempt}.", op(&pending.op));
            Sentence::new(Topic::Client, "§8", text)
        }
        (Timer::Retry, Some(_)) => Sentence::new(
            Topic::Client,
            "§8",
            format!("{name} has tried every server without success, and backs off."),
        ),
        // `Load` begins the client's next random operation. `Lock` makes it read again whether another client
        // still has a lock.
        (Timer::Load | Timer::Lock, Some(pending)) if is_new(pending) => {
            let text = format!("{name} asks {} to “{}”.", names.of(pending.to), op(&pending.op));
            Sentence::plain(Topic::Client, text)
        }
        (Timer::Lock, Some(_)) => {
            let text = format!("{name} will ask who has the lock when its operation is done.");
            Sentence::quiet(text)
        }
        _ => Sentence::quiet(format!("{name}'s timer fired, with nothing to do.")),
    }
}

/// Describes what the client did with a server's reply to its request `number`. `server` and `client` are
/// their names.
fn describe_reply(
    turn: &Turn<'_, Clerk>,
    names: Names<'_>,
    server: &str,
    client: &str,
    number: u64,
    outcome: &Outcome,
) -> Sentence {
    // The operation that this reply is for, and whether the client still waits for it; none if the reply is
    // out of date.
    let answered = match (turn.before.and_then(|view| view.pending.as_ref()), turn.after) {
        (Some(pending), Some(after)) if pending.sent_as == number => {
            let waits = after.pending.as_ref().is_some_and(|after| after.number == pending.number);
            Some((pending, waits))
        }
        _ => None,
    };
    let text = match (outcome, answered) {
        _ if let Some(lock) = acquired_lock(turn) => {
            format!("{client} has the lock “{}” now.", short(lock.as_str()))
        }
        (Outcome::Done(answer), Some((pending, false))) => match &pending.op {
            Op::Get { key } => format!("{client} read {}: {}.", short(key.as_str()), reply(answer)),
            asked if *answer == Reply::Done => format!("{client}'s “{}” is done.", op(asked)),
            asked @ Op::PutAt { .. } => {
                // The client turns some refusals into “maybe”, so the answer is taken from its history.
                let last = turn.after.and_then(|view| view.history.last());
                let answer = last.map_or(answer, |returned| &returned.reply);
                format!("{client}'s “{}” {}.", op(asked), explain_refusal(answer))
            }
            asked => format!("{client}'s “{}” did nothing: {}.", op(asked), reply(answer)),
        },
        (Outcome::NotLeader { leader: Some(leader) }, Some(_)) => {
            format!("{server} is not the leader, and redirected {client} to {}.", names.of(*leader))
        }
        (Outcome::NotLeader { leader: None }, Some(_)) => {
            format!("{server} is not the leader, and told {client} to ask another server.")
        }
        _ => {
            let text = format!("{client} ignored an answer from {server}: it is no longer waiting for it.");
            return Sentence::new(Topic::Quiet, "§8", text);
        }
    };
    Sentence::new(Topic::Client, "§8", text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_told_as_far_as_a_line_goes() {
        let long = "a".repeat(MAX_SHOWN_CHARS + 1);
        let cut = format!("{}…", "a".repeat(MAX_SHOWN_CHARS));
        for (text, description) in
            [("", ""), ("x", "x"), ("epoch 1\njobs 2", "epoch 1…"), (&long, &cut), (&long[1..], &long[1..])]
        {
            assert_eq!(short(text), description);
        }
    }
}

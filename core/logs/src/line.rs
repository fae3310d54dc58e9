//! Takes off what loggers, containers and journald put around a message: its time, its host, and the syntax of JSON.

use crate::json;
use crate::stamp::{self, Stamp};

/// Only so many bytes of a message are looked at.
const MAX_MESSAGE_BYTES: usize = 4096;

const MAX_WRAPPINGS: usize = 4;

const TIME_KEYS: [&str; 11] =
    ["ts", "time", "timestamp", "@timestamp", "h_ts", "t", "@t", "at", "when", "datetime", "asctime"];
const MESSAGE_KEYS: [&str; 6] = ["msg", "message", "@message", "log", "MESSAGE", "fields.message"];
const IDLE_KEYS: [&str; 9] =
    ["level", "@level", "lvl", "severity", "caller", "@caller", "stream", "stacktrace", "thread_id"];

/// A line without its wrappings.
#[derive(Default)]
pub(crate) struct Line {
    /// The container, pod or machine that wrote the line, or nothing.
    pub(crate) host: String,
    pub(crate) stamp: Option<Stamp>,
    /// The message. That of a line of JSON is followed by the other values, each as `path=value`.
    pub(crate) text: String,
}

impl Line {
    pub(crate) fn of(raw: &str) -> Line {
        let mut line = Line::default();
        line.read(raw);
        line
    }

    /// Replaces this line by another, and reuses its memory.
    pub(crate) fn read(&mut self, raw: &str) {
        self.host.clear();
        self.text.clear();
        self.stamp = None;
        let raw = raw.trim_start_matches(['\0', '\u{feff}']).trim_ascii();
        let (host, rest) = container(raw).unwrap_or(("", raw));
        self.host.push_str(host);
        self.unwrap(rest, MAX_WRAPPINGS);
        self.text.truncate(self.text.floor_char_boundary(MAX_MESSAGE_BYTES));
    }

    fn unwrap(&mut self, text: &str, wrappings: usize) {
        let text = text.trim_ascii();
        if wrappings > 0 && text.starts_with('{') && self.unwrap_json(text, wrappings - 1).is_some() {
            return;
        }
        let found = stamp::find(text).filter(|_| wrappings > 0);
        // A time in the middle of a message that has a stamp already belongs to the message.
        let Some((stamp, place)) = found.filter(|(_, place)| self.stamp.is_none() || place.start <= 12)
        else {
            return self.text.push_str(text);
        };
        self.note(stamp);
        let (before, mut after) = (&text[..place.start], &text[place.end..]);
        let before = before.trim_end_matches(['[', '"']);
        after = after.strip_prefix([']', '"']).unwrap_or(after);
        if !before.is_empty() {
            self.text.push_str(before.trim_end_matches("time=").trim_end_matches("ts="));
        } else if let Some((host, rest)) = journal(after) {
            self.host.replace_range(.., host);
            after = rest;
        }
        if !self.text.is_empty() && !self.text.ends_with(' ') {
            self.text.push(' ');
        }
        // The runtime of Kubernetes says where a line came from, and that it is whole.
        self.unwrap(after.trim_start_matches(" stderr F ").trim_start_matches(" stdout F "), wrappings - 1);
    }

    fn unwrap_json(&mut self, text: &str, wrappings: usize) -> Option<()> {
        let (mut message, mut others, mut time) = (String::new(), String::with_capacity(text.len()), None);
        json::flatten(text, &mut |path, value| {
            let as_time = || stamp::of_number(value).or_else(|| Some(stamp::find(value)?.0));
            // `t` may as well be a term.
            let is_time = time.is_none()
                && TIME_KEYS.contains(&path)
                && (path != "t" || value.len() > 5 || value.contains('.'));
            if let Some(stamp) = is_time.then(as_time).flatten() {
                time = Some(stamp);
            } else if message.is_empty() && MESSAGE_KEYS.contains(&path) && value.parse::<u64>().is_err() {
                message.push_str(value);
            } else if !IDLE_KEYS.contains(&path) {
                let quote = if value.is_empty() || value.as_bytes().contains(&b' ') { "\"" } else { "" };
                others.extend([" ", path, "=", quote, value, quote]);
            }
        })?;
        time.into_iter().for_each(|stamp| self.note(stamp));
        self.unwrap(&message, wrappings);
        self.text.push_str(if self.text.is_empty() { others.trim_ascii_start() } else { &others });
        Some(())
    }

    /// Keeps the better of two stamps. If they are equally good it is the inner one, which the server itself wrote.
    fn note(&mut self, inner: Stamp) {
        let worth =
            |stamp: Stamp| (stamp.calendar != stamp::Calendar::Elapsed, stamp.is_fine, stamp.calendar);
        if self.stamp.is_none_or(|outer| worth(inner) >= worth(outer)) {
            self.stamp = Some(inner);
        }
    }
}

/// Splits off `etcd-1  | ` of docker compose, or `[pod/etcd-1/etcd] ` of kubectl.
fn container(line: &str) -> Option<(&str, &str)> {
    if let Some(rest) = line.strip_prefix("[pod/") {
        let (names, rest) = rest.split_once("] ")?;
        return Some((names.split('/').next()?, rest));
    }
    let (name, rest) = line.split_at(
        line.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(byte)).count(),
    );
    let rest = rest.strip_prefix(' ')?.trim_ascii_start().strip_prefix("| ")?;
    // `S1 | became leader` and `INFO | …` are a program's own columns. A container has a longer name, in small letters.
    let is_container = name.len() > 3
        && name.starts_with(|c: char| c.is_ascii_lowercase())
        && !["info", "warn", "debug", "error", "trace"].contains(&name);
    is_container.then_some((name, rest))
}

/// Splits off ` host program[pid]: ` of journald and syslog.
fn journal(after_stamp: &str) -> Option<(&str, &str)> {
    let (host, rest) = after_stamp.strip_prefix(' ')?.split_once(' ')?;
    let (program, rest) = rest.split_once(' ')?;
    let (name, pid) = program.strip_suffix("]:")?.split_once('[')?;
    // `INFO node[1]:` names a level and a server.
    let is_journal = pid.parse::<u32>().is_ok()
        && host.contains(|c: char| c.is_ascii_lowercase())
        && !host.contains(['[', ':']);
    (is_journal && !["node", "server", "peer", "raft"].contains(&name.to_ascii_lowercase().as_str()))
        .then_some((host, rest))
}

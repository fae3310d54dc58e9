//! Counts a file's errors that no pattern matches. Lines that differ only in numbers and ids are one kind.

use super::level::Level;
use super::line::Line;
use super::sentences::skeleton;
use super::stamp::{Calendar, Stamp};
use crate::model::fact::{Kind, Location};
use std::collections::{BTreeMap, BTreeSet};

/// When there are more kinds, the rarer half is forgotten.
const MAX_KINDS: usize = 1000;

const MAX_QUOTED_BYTES: usize = 240;

#[derive(Default)]
pub(crate) struct Errors {
    /// By fingerprint and host.
    pub(crate) kinds: BTreeMap<(u64, String), ErrorKind>,
    pub(crate) lines: u32,
    /// The fingerprint of each host's last error.
    lasts: BTreeMap<String, u64>,
}

#[derive(Clone)]
pub(crate) struct ErrorKind {
    pub(crate) count: u32,
    /// The first line, and its message.
    pub(crate) place: Location,
    pub(crate) text: String,
    /// The earliest and the latest time, in the time zone of the lines.
    pub(crate) period: Option<(i64, i64)>,
    pub(crate) is_fatal: bool,
    pub(crate) is_before_start: bool,
}

impl Errors {
    /// Adds a line if it is an error. `stamp` is the last one of the file.
    pub(crate) fn add(&mut self, place: Location, line: &Line, stamp: Option<Stamp>) {
        let level = line.level.or_else(|| Level::in_text(&line.text));
        if level < Some(Level::Error) {
            return;
        }
        let end = line.text.floor_char_boundary(MAX_QUOTED_BYTES.min(line.intact.unwrap_or(usize::MAX)));
        let text = match &line.text[..end] {
            whole if end == line.text.len() => whole.into(),
            cut => format!("{} …", cut.rsplit_once(' ').map_or(cut, |(words, _)| words)),
        };
        let print = skeleton(&text, &BTreeSet::new());
        let time =
            stamp.filter(|stamp| stamp.calendar != Calendar::Elapsed).map(|stamp| stamp.time + stamp.ahead);
        let is_fatal = level == Some(Level::Fatal);
        let kind =
            ErrorKind { count: 1, place, text, period: time.zip(time), is_fatal, is_before_start: false };
        if self.kinds.len() == MAX_KINDS {
            let mut kinds: Vec<_> = std::mem::take(&mut self.kinds).into_iter().collect();
            kinds.sort_by_key(|(_, kind)| (kind.may_have_stopped_server(), kind.count));
            self.kinds.extend(kinds.drain(MAX_KINDS / 2..));
        }
        self.kinds.entry((print, line.host.clone())).and_modify(|known| known.merge(&kind)).or_insert(kind);
        self.lasts.insert(line.host.clone(), print);
        self.lines += 1;
    }

    /// Takes note of a host's fact. A server that takes part in an election has survived its last error.
    pub(crate) fn follow(&mut self, host: &str, fact: Kind) {
        if matches!(fact, Kind::Starts | Kind::Stands | Kind::Leads | Kind::Votes)
            && let Some((host, print)) = self.lasts.remove_entry(host)
            && let Some(kind) = self.kinds.get_mut(&(print, host))
        {
            kind.is_before_start |= fact == Kind::Starts;
        }
    }
}

impl ErrorKind {
    pub(crate) fn merge(&mut self, other: &ErrorKind) {
        self.count += other.count;
        self.period = self.period.into_iter().chain(other.period).reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)));
        self.is_fatal |= other.is_fatal;
        self.is_before_start |= other.is_before_start;
    }

    pub(crate) fn may_have_stopped_server(&self) -> bool {
        self.is_fatal || self.is_before_start
    }
}

//! Counts a file's errors that no pattern matches. Lines that differ only in numbers and ids are one kind.

use super::level::Level;
use super::line::Line;
use super::sentences::template_hash;
use super::stamp::{Calendar, Stamp};
use crate::model::fact::{Kind, Location};
use std::collections::{BTreeMap, BTreeSet};

/// The number of kinds of error at which the rarer half is forgotten.
const MAX_KINDS: usize = 1000;

const MAX_QUOTED_BYTES: usize = 240;

#[derive(Default)]
pub(crate) struct Errors {
    /// The kinds of error, by the fingerprint of the message and by the host.
    pub(crate) kinds: BTreeMap<(u64, String), ErrorKind>,
    /// The number of all lines with an error.
    pub(crate) lines: u32,
    /// The fingerprint of each host's last error.
    last_errors: BTreeMap<String, u64>,
}

#[derive(Clone)]
pub(crate) struct ErrorKind {
    pub(crate) count: u32,
    /// The first line of this kind.
    pub(crate) place: Location,
    /// The message of that line.
    pub(crate) text: String,
    /// The earliest and the latest time, in the time zone of the lines.
    pub(crate) period: Option<(i64, i64)>,
    pub(crate) is_fatal: bool,
    /// True if this was a server's last error before it started again.
    pub(crate) is_before_start: bool,
}

impl Errors {
    /// Adds a line if it is an error. `stamp` is the last one of the file.
    pub(crate) fn add(&mut self, place: Location, line: &Line, stamp: Option<Stamp>) {
        let level = line.level.or_else(|| Level::in_text(&line.text));
        if level < Some(Level::Error) {
            return;
        }

        let text = quotation(line);
        let fingerprint = template_hash(&text, &BTreeSet::new());
        let dated = stamp.filter(|stamp| stamp.calendar != Calendar::Elapsed);
        let local_time = dated.map(|stamp| stamp.time + stamp.utc_offset);
        let kind = ErrorKind {
            count: 1,
            place,
            text,
            period: local_time.map(|time| (time, time)),
            is_fatal: level == Some(Level::Fatal),
            is_before_start: false,
        };

        if self.kinds.len() == MAX_KINDS {
            self.forget_rarer_half();
        }
        let entry = self.kinds.entry((fingerprint, line.host.clone()));
        entry.and_modify(|known| known.merge(&kind)).or_insert(kind);
        self.last_errors.insert(line.host.clone(), fingerprint);
        self.lines += 1;
    }

    /// Forgets half of the kinds. Those that may have stopped a server are the last to be forgotten.
    fn forget_rarer_half(&mut self) {
        let mut kinds: Vec<_> = std::mem::take(&mut self.kinds).into_iter().collect();
        kinds.sort_by_key(|(_, kind)| (kind.may_have_stopped_server(), kind.count));
        self.kinds.extend(kinds.drain(MAX_KINDS / 2..));
    }

    /// Takes note of a host's fact. A server that takes part in an election has survived its last error.
    pub(crate) fn follow(&mut self, host: &str, fact: Kind) {
        if matches!(fact, Kind::Starts | Kind::Stands | Kind::Leads | Kind::Votes)
            && let Some((host, fingerprint)) = self.last_errors.remove_entry(host)
            && let Some(kind) = self.kinds.get_mut(&(fingerprint, host))
        {
            kind.is_before_start |= fact == Kind::Starts;
        }
    }
}

impl ErrorKind {
    pub(crate) fn merge(&mut self, other: &ErrorKind) {
        self.count += other.count;
        self.period = match (self.period, other.period) {
            (Some((from, to)), Some((other_from, other_to))) => {
                Some((from.min(other_from), to.max(other_to)))
            }
            (period, other_period) => period.or(other_period),
        };
        self.is_fatal |= other.is_fatal;
        self.is_before_start |= other.is_before_start;
    }

    pub(crate) fn may_have_stopped_server(&self) -> bool {
        self.is_fatal || self.is_before_start
    }
}

/// Returns a line's message. If it is long or damaged, it is cut after a word.
pub(super) fn quotation(line: &Line) -> String {
    let limit = MAX_QUOTED_BYTES.min(line.intact.unwrap_or(usize::MAX));
    let beginning = &line.text[..line.text.floor_char_boundary(limit)];
    if beginning.len() == line.text.len() {
        return beginning.into();
    }
    let whole_words = beginning.rsplit_once(' ').map_or(beginning, |(words, _)| words);
    format!("{whole_words} …")
}

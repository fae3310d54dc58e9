//! Takes off what loggers, containers and exports put around a message: its time, its writer, and the syntax
//! of JSON.

use super::fields::{Fields, HostSource, Values, Varying};
use super::json::value_end;
use super::level::Level;
use super::prefix::{self, Prefix, Tool};
use super::stamp::{self, Calendar, Stamp};
use super::terminal::before_ellipsis;

/// Only this many bytes of a message are looked at.
const MAX_MESSAGE_BYTES: usize = 4096;

const MAX_WRAPPINGS: usize = 6;

/// A line without its wrappings.
#[derive(Default)]
pub(crate) struct Line {
    /// The container, pod or machine that wrote the line, or nothing.
    pub(crate) host: String,
    pub(crate) host_source: HostSource,
    /// Which of the host's programs wrote the line, or nothing.
    pub(crate) program: String,
    pub(crate) stamp: Option<Stamp>,
    /// The stamp of the outermost wrapping.
    pub(crate) outer_stamp: Option<Stamp>,
    /// The level, unless it is a part of `text`.
    pub(super) level: Option<Level>,
    /// The message. That of a line of JSON is followed by the other values, each as `path=value`.
    pub(crate) text: String,
    /// If the line is cut off, the number of bytes of `text` that can be trusted.
    pub(crate) intact: Option<usize>,
    pub(crate) is_from_store: bool,
    /// True if [`Line::verbatim`] may give another text.
    pub(crate) is_exported: bool,
    /// Collects the labels of all lines, while a file's sample is inspected.
    pub(crate) values: Option<Values>,
    varying: Varying,
    is_verbatim: bool,
    /// True if the cut may be within the last word of `text`.
    may_end_mid_word: bool,
    stamps: usize,
    /// Buffers that are reused, to avoid allocations.
    spare: Vec<Fields>,
}

impl Line {
    /// Returns a line of the same writer and time, with another message.
    pub(crate) fn with_text(&self, text: String) -> Line {
        Line {
            text,
            host: self.host.clone(),
            host_source: self.host_source,
            program: self.program.clone(),
            stamp: self.stamp,
            ..Line::default()
        }
    }

    /// Returns a line's text with the columns, labels and prefixes of its export, which users' patterns may
    /// mark.
    pub(crate) fn verbatim(raw: &str) -> String {
        let mut line = Line { is_verbatim: true, ..Line::default() };
        line.read_text(raw, None, false);
        line.text
    }

    /// Prepares for the next line, of a file in which these labels vary.
    pub(crate) fn clear(&mut self, varying: Varying) {
        self.host.clear();
        self.program.clear();
        self.text.clear();
        self.level = None;
        (self.stamp, self.outer_stamp, self.intact, self.stamps, self.varying) =
            (None, None, None, 0, varying);
        [self.is_from_store, self.is_exported, self.may_end_mid_word] = [false; 3];
    }

    /// Reads a line of a file that `tool` has written.
    pub(crate) fn read_text(&mut self, raw: &str, tool: Option<Tool>, is_cut: bool) {
        let raw = raw.trim_start_matches(['\0', '\u{feff}']).trim_ascii();
        let prefix = tool.map_or_else(|| prefix::container(raw), |tool| tool.prefix(raw));
        let rest = prefix.map_or(raw, |prefix| self.take(&prefix));
        (self.is_exported, self.may_end_mid_word) = (tool.is_some(), is_cut);
        self.is_from_store = tool == Some(Tool::AwsText);
        // The end of an object whose beginning is lost can begin in the middle of an id.
        if rest.ends_with("\"}") && !rest.contains('{') {
            return self.intact = Some(0);
        }
        self.unwrap(rest, MAX_WRAPPINGS);
        self.finish();
    }

    /// Reads a record of a table or a document, whose values `fill` adds.
    pub(crate) fn read_fields(&mut self, fill: impl FnOnce(&mut Fields)) {
        let mut fields = self.empty_fields();
        fill(&mut fields);
        self.unwrap_fields(&fields, MAX_WRAPPINGS);
        self.spare.push(fields);
        self.finish();
    }

    fn finish(&mut self) {
        if self.text.len() > MAX_MESSAGE_BYTES {
            let kept = &self.text[..self.text.floor_char_boundary(MAX_MESSAGE_BYTES)];
            self.text.truncate(kept.trim_end_matches(|c: char| c.is_ascii_alphanumeric()).len());
        }
        if self.may_end_mid_word {
            self.intact =
                Some(self.text.trim_end_matches(|c: char| c.is_alphanumeric() || "-_.:@".contains(c)).len());
            // With a number in place of the lost one, `became leader at term` still fits its pattern. The
            // value is never used.
            self.text.push_str(" 0");
        } else if self.intact.is_some() {
            self.intact = Some(self.text.len());
        }
    }

    fn unwrap(&mut self, text: &str, wrappings: usize) {
        let text = text.trim_ascii();
        if wrappings > 0 && text.starts_with('{') && self.unwrap_json(text, wrappings - 1) {
            return;
        }
        // A time in the middle of a message that has a stamp already belongs to the message.
        let found = if self.stamp.is_none() { stamp::find(text) } else { stamp::find_at_start(text) };
        let Some((stamp, place)) = found.filter(|_| wrappings > 0) else { return self.text.push_str(text) };
        self.note(stamp);
        let (before, mut after) = (&text[..place.start], &text[place.end..]);
        let before = before.trim_end_matches(['[', '"']);
        after = after.strip_prefix([']', '"']).unwrap_or(after);
        let is_weekday = matches!(before, "Mon " | "Tue " | "Wed " | "Thu " | "Fri " | "Sat " | "Sun ");
        if let [letter @ b'A'..=b'Z', b'0'..=b'9', ..] = text.as_bytes()[place.start..] {
            self.level = Some(Level::of_letter(letter));
        }
        let is_journal = is_weekday || (!self.is_verbatim && is_translated_date(before, stamp));
        if is_journal && prefix::journal(after_zone_name(after)).is_some() {
            self.is_exported |= !is_weekday;
            after = self.after_writer(after_zone_name(after), stamp);
        } else if before.is_empty() {
            after = self.after_writer(after, stamp);
        } else {
            // JSON after an unknown prefix is read as text, but it must be whole too.
            self.may_end_mid_word |= before
                .find('{')
                .is_some_and(|at| text[at + 1..].starts_with('"') && value_end(text, at).is_none());
            self.text.push_str(before.strip_suffix("time=").or(before.strip_suffix("ts=")).unwrap_or(before));
        }
        if !self.text.is_empty() && !self.text.ends_with(' ') {
            self.text.push(' ');
        }
        // The runtime of Kubernetes says where a line came from, and that it is whole.
        self.unwrap(
            after.strip_prefix(" stderr F ").or(after.strip_prefix(" stdout F ")).unwrap_or(after),
            wrappings - 1,
        );
    }

    /// Takes off the writer that follows a stamp, and returns the rest.
    fn after_writer<'a>(&mut self, text: &'a str, stamp: Stamp) -> &'a str {
        if let Some(prefix) = prefix::journal(text) {
            let whole = before_ellipsis(self.take(&prefix));
            self.may_end_mid_word |= whole.is_some();
            return whole.unwrap_or(prefix.rest);
        }
        if self.is_verbatim || self.stamps > 1 || stamp.calendar != Calendar::Zoned {
            return text;
        }
        let rest = if let Some((labels, rest)) = prefix::labels(text) {
            let mut fields = self.empty_fields();
            fields.add_labels(labels);
            self.take_labels(&fields);
            self.spare.push(fields);
            rest
        } else if let Some(prefix) = prefix::log_stream(text) {
            self.take(&prefix)
        } else {
            return text;
        };
        (self.is_from_store, self.is_exported) = (true, true);
        rest
    }

    fn unwrap_json(&mut self, text: &str, wrappings: usize) -> bool {
        let mut fields = self.empty_fields();
        let is_json = fields.add_json(text);
        if is_json {
            self.is_exported |= fields.has_inner_object;
            self.unwrap_fields(&fields, wrappings);
        }
        self.spare.push(fields);
        is_json
    }

    fn unwrap_fields(&mut self, fields: &Fields, wrappings: usize) {
        fields.stamp.into_iter().for_each(|stamp| self.note(stamp));
        self.intact = self.intact.or((fields.is_cut || self.may_end_mid_word).then_some(0));
        self.may_end_mid_word = fields.is_message_cut;
        self.is_from_store |= fields.is_from_store;
        let stamps = self.stamps;
        self.unwrap(&fields.message, wrappings);
        // A message with a stamp of its own is a whole line, and the other values are a collector's.
        let is_wrapper = self.stamps > stamps && !self.is_verbatim;
        self.level = self.level.or(fields.level.filter(|_| !is_wrapper));
        if is_wrapper || fields.is_export() {
            self.take_labels(fields);
        }
        if !is_wrapper && !self.may_end_mid_word && !fields.is_from_journal {
            self.text.push_str(if self.text.is_empty() {
                fields.others.trim_ascii_start()
            } else {
                &fields.others
            });
        }
    }

    fn empty_fields(&mut self) -> Fields {
        let mut fields = self.spare.pop().unwrap_or_default();
        fields.clear();
        fields.is_verbatim = self.is_verbatim;
        fields
    }

    fn take_labels(&mut self, fields: &Fields) {
        self.is_exported = true;
        self.values.iter_mut().for_each(|values| values.add(fields));
        let (host, program) = fields.writer(&self.varying);
        // A journal's prefix within the message is nearer to the writer than the label of its collector.
        if self.host.is_empty() {
            self.take(&Prefix { host, program, rest: "" });
            self.host_source = fields.source;
        }
    }

    fn take<'a>(&mut self, prefix: &Prefix<'a>) -> &'a str {
        prefix.host.clone_into(&mut self.host);
        prefix.program.clone_into(&mut self.program);
        self.host_source = HostSource::Prefix;
        prefix.rest
    }

    /// Keeps the better of two stamps. If they are equally good it is the inner one, which the server itself
    /// wrote.
    fn note(&mut self, inner: Stamp) {
        self.stamps += 1;
        self.outer_stamp.get_or_insert(inner);
        self.stamp = Some(inner.or_better(self.stamp));
    }
}

/// Returns true for what `journalctl` writes before a stamp in another language: a month and a day, or a
/// weekday.
fn is_translated_date(before: &str, stamp: Stamp) -> bool {
    let Some((name, day)) = before.split_once(' ') else { return false };
    let fits = match stamp.calendar {
        Calendar::Day => day.trim().parse::<u8>().is_ok_and(|day| day <= 31),
        _ => day.is_empty() && !name.contains(|c: char| c.is_ascii_digit()),
    };
    fits && name.chars().count() <= 8 && Level::named(name).is_none()
}

/// Skips the ` CET` or ` -03` of `journalctl -o short-full`.
fn after_zone_name(text: &str) -> &str {
    let rest = text
        .strip_prefix(' ')
        .map(|name| name.trim_start_matches(|c| matches!(c, 'A'..='Z' | '0'..='9' | '+' | '-')));
    rest.filter(|rest| rest.starts_with(' ') && prefix::journal(rest).is_some()).unwrap_or(text)
}

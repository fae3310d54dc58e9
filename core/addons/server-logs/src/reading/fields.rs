//! The named values of a record: which is its message, which its time, and which labels name its writer.

use super::json::{self, Ending};
use super::level::Level;
use super::stamp::{self, Stamp};

/// Where an export names the writer of a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum HostSource {
    #[default]
    Prefix,
    Column,
    Label,
}

/// What a key of JSON, a column or a label holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Key {
    Time,
    /// A time that only exports have.
    StoreTime,
    /// A time that stays in the text, where stored patterns expect it.
    OtherTime,
    /// The fraction of Log4j's `instant.epochSecond`.
    Nanoseconds,
    Level,
    Message,
    /// Loki's name for the whole line. In a program's own JSON it is a place in the source.
    Line,
    Label(Label),
    /// Several labels in one text.
    Labels,
    Idle,
    Other,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Label {
    Pod,
    Stream,
    Instance,
    Host,
    Node,
    Namespace,
    Container,
    Identifier,
    Unit,
    Service,
    Job,
    File,
}

const LABELS: usize = Label::File as usize + 1;
const MACHINES: [Label; 3] = [Label::Instance, Label::Host, Label::Node];
const PROGRAMS: [Label; 6] =
    [Label::Namespace, Label::Container, Label::Unit, Label::Identifier, Label::Service, Label::Job];

/// For each label, true if it has several values in the files.
pub(crate) type Varying = [bool; LABELS];

/// The first value of each label.
#[derive(Default)]
pub(crate) struct Values {
    firsts: [String; LABELS],
    pub(crate) varying: Varying,
}

#[derive(Default)]
pub(crate) struct Fields {
    pub(crate) message: String,
    /// Where the message ends in its JSON.
    pub(crate) message_offset: usize,
    /// The other values, each as ` path=value`.
    pub(crate) others: String,
    pub(crate) stamp: Option<Stamp>,
    pub(super) level: Option<Level>,
    labels: [String; LABELS],
    pub(crate) source: HostSource,
    pub(crate) is_from_store: bool,
    pub(crate) is_from_journal: bool,
    pub(crate) is_cut: bool,
    pub(crate) is_message_cut: bool,
    /// True if the keys of exports have no special meaning.
    pub(crate) is_verbatim: bool,
    pub(crate) has_inner_object: bool,
    has_line: bool,
}

impl Key {
    pub(crate) fn of(path: &str) -> Key {
        match path {
            "ts" | "time" | "timestamp" | "@timestamp" | "h_ts" | "t" | "@t" | "at" | "when" | "datetime"
            | "asctime" => Key::Time,
            "msg" | "message" | "@message" | "log" | "MESSAGE" | "fields.message" => Key::Message,
            "date_time" | "timeMillis" | "instant.epochSecond" => Key::OtherTime,
            "instant.nanoOfSecond" => Key::Nanoseconds,
            "level" | "@level" | "lvl" | "severity" => Key::Level,
            "caller" | "@caller" | "stream" | "stacktrace" | "thread_id" => Key::Idle,
            "__REALTIME_TIMESTAMP" | "tsNs" | "Time" | "_source.@timestamp" => Key::StoreTime,
            "line" | "Line" | "textPayload" | "_source.message" | "_source.log" => Key::Line,
            "labels" => Key::Labels,
            _ => Label::of(path).map_or(Key::Other, Key::Label),
        }
    }

    pub(crate) fn of_column(name: &str) -> Key {
        match (Key::of(name), name.to_ascii_lowercase().as_str()) {
            (_, "date") => Key::StoreTime,
            (_, "body" | "content") => Key::Message,
            (_, "stream" | "log stream") => Key::Label(Label::Stream),
            (Key::Other, name) => Key::of(name),
            (key, _) => key,
        }
    }
}

impl Label {
    fn of(path: &str) -> Option<Label> {
        let name = match path
            .bytes()
            .position(|byte| byte == b'.')
            .map(|dot| (&path[..dot], &path[dot + 1..]))
        {
            Some(("fields" | "labels" | "stream" | "kubernetes" | "k8s" | "resource" | "_source", rest)) => {
                return Label::of(rest.get(..64).unwrap_or(rest));
            }
            Some((name, "name")) => name,
            Some(_) => return None,
            None => path.strip_prefix("k8s_").or(path.strip_prefix("kubernetes_")).unwrap_or(path),
        };
        Some(match name.strip_suffix("_name").or(name.strip_suffix("Name")).unwrap_or(name) {
            "pod" => Label::Pod,
            "@logStream" | "logStream" | "log_stream" => Label::Stream,
            "instance" | "instance_id" | "service_instance_id" => Label::Instance,
            "host" | "hostname" | "_HOSTNAME" => Label::Host,
            "node" | "nodename" | "server" => Label::Node,
            "namespace" => Label::Namespace,
            "container" | "CONTAINER_NAME" => Label::Container,
            "SYSLOG_IDENTIFIER" | "syslog_identifier" => Label::Identifier,
            "unit" | "systemd_unit" | "_SYSTEMD_UNIT" => Label::Unit,
            "app" | "service" | "compose_service" => Label::Service,
            "job" | "@log" | "logGroup" => Label::Job,
            "filename" => Label::File,
            _ => return None,
        })
    }
}

impl Values {
    pub(crate) fn add(&mut self, fields: &Fields) {
        for (index, value) in fields.labels.iter().enumerate().filter(|(_, value)| !value.is_empty()) {
            if self.firsts[index].is_empty() {
                self.firsts[index].clone_from(value);
            }
            self.varying[index] |= self.firsts[index] != *value;
        }
    }
}

impl Fields {
    /// Empties the fields, and keeps their memory.
    pub(crate) fn clear(&mut self) {
        self.message.clear();
        self.others.clear();
        self.labels.iter_mut().for_each(String::clear);
        (self.stamp, self.level, self.source, self.message_offset) = (None, None, HostSource::Label, 0);
        [
            self.is_from_store,
            self.is_from_journal,
            self.is_cut,
            self.is_message_cut,
            self.has_line,
            self.has_inner_object,
        ] = [false; 6];
    }

    /// Adds the values of an object, which may be cut off. Returns false if the text is something else.
    pub(crate) fn add_json(&mut self, text: &str) -> bool {
        let ending = json::flatten(text, &mut |path, value, end| {
            // CloudWatch and stern put a message that is JSON into the record as an object.
            let inner = path
                .strip_prefix("@message.")
                .or(path.strip_prefix("message."))
                .filter(|_| !self.is_verbatim);
            self.has_inner_object |= inner.is_some();
            let path = inner.unwrap_or(path);
            let length = self.message.len();
            self.add_as(Key::of(path), path, value);
            if self.message.len() != length {
                self.message_offset = end;
            }
        });
        if let Ending::Cut { path, beginning } = &ending {
            self.add_cut(Key::of(path), beginning);
        }
        !matches!(ending, Ending::Invalid)
    }

    pub(crate) fn add_as(&mut self, key: Key, path: &str, value: &str) {
        let as_time = || stamp::of_number(value).or_else(|| Some(stamp::find(value)?.0));
        match key {
            Key::Idle => return,
            Key::Level => return self.level = Level::named(value),
            Key::OtherTime => self.stamp = self.stamp.or_else(as_time),
            Key::Nanoseconds => {
                if let (Some(stamp @ Stamp { has_fraction: false, .. }), Ok(nanoseconds)) =
                    (&mut self.stamp, value.parse::<u32>())
                {
                    (stamp.time, stamp.has_fraction) = (stamp.time + i64::from(nanoseconds / 1000), true);
                }
            }
            Key::StoreTime | Key::Line | Key::Label(_) | Key::Labels if self.is_verbatim => {}
            // The key `t` may also hold a term.
            Key::Time if path == "t" && value.len() <= 5 && !value.contains('.') => {}
            Key::Time if self.stamp.is_some() && !self.is_export() => {}
            Key::Time | Key::StoreTime => {
                self.is_from_journal |= path.starts_with("__");
                if let Some(stamp) = as_time() {
                    return self.stamp = Some(stamp.or_better(self.stamp));
                }
            }
            Key::Message if self.message.is_empty() && value.parse::<u64>().is_err() => {
                return self.message.push_str(json::bytes_as_text(value).as_deref().unwrap_or(value));
            }
            // Grafana adds the fields that it has parsed from the line, so the line replaces a message.
            Key::Line
                if !self.has_line
                    && value.contains([' ', '\t', '{'])
                    && (self.message.is_empty()
                        || stamp::find(value).is_some()
                        || value.starts_with('{')) =>
            {
                (self.has_line, self.is_from_store) = (true, true);
                return value.clone_into(&mut self.message);
            }
            Key::Label(label) => self.set(label, value),
            Key::Labels => self.add_labels(value),
            Key::Message | Key::Line | Key::Other => {}
        }
        let quote = if value.is_empty() || value.as_bytes().contains(&b' ') { "\"" } else { "" };
        self.others.extend([" ", path, "=", quote, value, quote]);
    }

    /// Adds the value in which the record is cut off. Only the beginning of a message is of use.
    pub(crate) fn add_cut(&mut self, key: Key, beginning: &str) {
        self.is_cut = true;
        if self.message.is_empty() && matches!(key, Key::Message | Key::Line) {
            self.is_message_cut = true;
            self.message.push_str(beginning);
        }
    }

    /// Adds labels such as `{pod="a", job="b"}` or `{"pod": "a"}`.
    pub(crate) fn add_labels(&mut self, text: &str) {
        let is_syntax = |c: char| c.is_ascii_whitespace() || matches!(c, '{' | '}' | '"' | '\'');
        for (name, value) in text.split(',').filter_map(|pair| pair.split_once(['=', ':'])) {
            if let Some(label) = Label::of(name.trim_matches(is_syntax)) {
                self.set(label, value.trim_matches(is_syntax));
            }
        }
    }

    fn set(&mut self, label: Label, value: &str) {
        // `node="Node at … [Candidate]"` is a field of the message, which a store has parsed.
        if self.label(label).is_empty()
            && !value.contains(['[', '{'])
            && !matches!(value, "null" | "stdout" | "stderr")
        {
            self.is_from_store |= label == Label::Stream;
            let name = match label {
                Label::File => value.rsplit_once(".log").map_or(value, |(stem, _)| stem),
                _ => value.trim_end_matches(".service"),
            };
            self.labels[label as usize].push_str(name);
        }
    }

    fn label(&self, label: Label) -> &str {
        &self.labels[label as usize]
    }

    /// Returns true if the keys are those of a collector. In a program's own JSON, `host` or `node` can be a
    /// peer.
    pub(crate) fn is_export(&self) -> bool {
        self.is_from_store || self.is_from_journal || !self.label(Label::Pod).is_empty()
    }

    /// Returns the host and the program that wrote the record. A label that is the same in all files tells no
    /// servers apart.
    pub(crate) fn writer(&self, varying: &Varying) -> (&str, &str) {
        let first = |labels: &[Label], must_vary: bool| {
            let usable = labels.iter().filter(|&&label| !must_vary || varying[label as usize]);
            usable.map(|&label| self.label(label)).find(|value| !value.is_empty())
        };
        let program = first(&PROGRAMS, true);
        // A pod keeps its name when it moves to another machine.
        let host = first(&[Label::Pod], false)
            .or_else(|| first(&[Label::Stream], true))
            .or_else(|| first(&MACHINES, true))
            .or_else(|| first(&[Label::Stream], false))
            .or_else(|| first(&[Label::File], true).filter(|_| program.is_none()))
            .or_else(|| first(&MACHINES, false));
        match host {
            Some(host) => (host, program.or_else(|| first(&PROGRAMS[1..], false)).unwrap_or_default()),
            None => (first(&PROGRAMS[1..], true).unwrap_or_default(), ""),
        }
    }
}

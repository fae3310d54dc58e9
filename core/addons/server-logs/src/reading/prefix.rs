//! The names that tools write before a line: Docker, kubectl, stern, journald, logcli and `aws logs`.

use super::slots::run_end;
use super::stamp::{self, Calendar};
use super::text::{Text, sample};

const LEVELS: [&str; 5] = ["info", "warn", "debug", "error", "trace"];

pub(crate) struct Prefix<'a> {
    pub(crate) host: &'a str,
    pub(crate) program: &'a str,
    pub(crate) rest: &'a str,
}

/// A tool whose prefix can be told from a program's own words only in a whole file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tool {
    /// stern, with the number of names that it writes.
    Stern(usize),
    /// Compose with any names, or Swarm.
    Docker,
    /// `aws logs filter-log-events --output text`.
    AwsText,
}

impl Tool {
    /// Only a line that goes on like a whole log line shows that a prefix is not its own words.
    pub(super) fn of(text: &Text) -> Option<Tool> {
        let lines =
            || sample(text.line_count()).map(|index| text.line(index + 1)).filter(|line| !line.is_empty());
        // stern announces each container as `+ pod › container`.
        let announced = lines()
            .find_map(|line| Some(line.strip_prefix("+ ")?.split_once(" › ")?.0.split(' ').count() + 1));
        announced.filter(|&count| count <= 3).map(Tool::Stern).or_else(|| {
            [Tool::AwsText, Tool::Docker, Tool::Stern(3), Tool::Stern(2), Tool::Stern(1)].into_iter().find(
                |tool| {
                    let prefixes = || lines().filter_map(|line| tool.prefix(line));
                    let whole = prefixes().filter(|prefix| begins_a_line(prefix.rest)).count();
                    whole > 0 && 2 * prefixes().count() > lines().count() && 5 * whole >= prefixes().count()
                },
            )
        })
    }

    pub(super) fn prefix(self, line: &str) -> Option<Prefix<'_>> {
        match self {
            Tool::Stern(count) => names(line, count),
            Tool::Docker => {
                let (host, rest) = name(line)?;
                // Swarm writes `service.slot.task@node`. A restart changes the task, and a global service has
                // no slots.
                let (host, program) = match host.split_once('@') {
                    None => (host, ""),
                    Some((task, node)) => {
                        let replica = task.rsplit_once('.')?.0;
                        let (service, slot) = replica.rsplit_once('.')?;
                        if slot.parse::<u32>().is_ok_and(|slot| slot > 0) {
                            (replica, "")
                        } else {
                            (node, service)
                        }
                    }
                };
                Some(Prefix { host, program, rest: rest.strip_prefix('|')?.trim_ascii_start() })
            }
            Tool::AwsText => {
                // The columns are the id, the time of ingestion, the log stream, the message and its time.
                let mut columns = line.strip_prefix("EVENTS\t")?.splitn(4, '\t').skip(2);
                let (host, rest) = (columns.next()?, columns.next()?);
                let message = rest.rsplit_once('\t').filter(|(_, time)| time.parse::<u64>().is_ok());
                Some(Prefix { host, program: "", rest: message.map_or(rest, |(message, _)| message) })
            }
        }
    }
}

/// Splits off `etcd-1  | ` of docker compose, or `[pod/etcd-1/etcd] ` of kubectl.
pub(crate) fn container(line: &str) -> Option<Prefix<'_>> {
    if let Some(rest) = line.strip_prefix("[pod/") {
        let (names, rest) = rest.split_once("] ")?;
        let (host, program) = names.split_once('/').unwrap_or((names, ""));
        return Some(Prefix { host, program, rest });
    }
    // `S1 | became leader` and `INFO | …` are a program's own columns. A container has a longer name, in
    // small letters.
    let (host, rest) = name(line).filter(|(name, _)| name.len() > 3 && !name.contains('@'))?;
    Some(Prefix { host, program: "", rest: rest.strip_prefix("| ")? })
}

fn name(text: &str) -> Option<(&str, &str)> {
    text.bytes().next().filter(u8::is_ascii_lowercase)?;
    let end = run_end(text.as_bytes(), 0, |byte| {
        byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b'@')
    });
    let (name, rest) = text.split_at(end);
    (rest.starts_with(' ') && !LEVELS.contains(&name)).then(|| (name, rest.trim_ascii_start()))
}

/// Splits off stern's `pod`, `pod container` or `namespace pod container`.
fn names(line: &str, count: usize) -> Option<Prefix<'_>> {
    let (mut names, mut rest) = ([""; 3], line);
    for slot in &mut names[..count] {
        (*slot, rest) = name(rest)?;
    }
    let (host, program) = if count == 3 { (names[1], names[0]) } else { (names[0], names[1]) };
    let is_pod = host.len() + program.len() > 3 && host.contains(|c: char| c == '-' || c.is_ascii_digit());
    is_pod.then_some(Prefix { host, program, rest })
}

fn begins_a_line(text: &str) -> bool {
    let is_early = |(stamp, place): (stamp::Stamp, std::ops::Range<usize>)| {
        let is_after_words = text[..place.start].contains(' ') && text.starts_with(char::is_alphabetic);
        place.start <= 12 && !is_after_words && stamp.calendar != Calendar::Elapsed
    };
    text.starts_with("{\"") || (!text.starts_with('|') && stamp::find(text).is_some_and(is_early))
}

/// Splits off ` host program[pid]: ` of journald and syslog.
pub(crate) fn journal(after_stamp: &str) -> Option<Prefix<'_>> {
    let (host, rest) = word(after_stamp.strip_prefix(' ')?)?;
    let (tag, rest) = word(rest)?;
    let tag = tag.strip_suffix(':').filter(|_| !host.is_empty() && !host.contains(['[', ':']))?;
    let (program, pid) = tag.strip_suffix(']').and_then(|tag| tag.split_once('[')).unwrap_or((tag, ""));
    // `INFO node[1]:` names a level and a server.
    let is_usual = pid.parse::<u32>().is_ok()
        && host.contains(|c: char| c.is_ascii_lowercase())
        && !["node", "server", "peer", "raft"].iter().any(|word| word.eq_ignore_ascii_case(program));
    let is_level = || LEVELS.iter().any(|level| level.eq_ignore_ascii_case(host));
    let has_stamp = || !rest.starts_with('{') || rest.contains("\"ts\":") || rest.contains("\"@timestamp\":");
    (is_usual || (!is_level() && begins_a_line(rest) && has_stamp())).then_some(Prefix {
        host,
        program,
        rest,
    })
}

/// Splits off the log stream that `aws logs tail` writes after its stamp.
pub(crate) fn log_stream(after_stamp: &str) -> Option<Prefix<'_>> {
    let (host, rest) = word(after_stamp.strip_prefix(' ')?)?;
    let is_name = !host.contains([':', '[', '{'])
        && host.contains(|c: char| c.is_ascii_digit() || matches!(c, '-' | '/'));
    (is_name
        && stamp::find(after_stamp).is_none_or(|(_, place)| place.start > host.len())
        && begins_a_line(rest))
    .then_some(Prefix { host, program: "", rest })
}

/// Splits off logcli's ` {pod="a", job="b"}`. Returns the labels and the rest.
pub(crate) fn labels(after_stamp: &str) -> Option<(&str, &str)> {
    let inner = after_stamp.strip_prefix(" {")?;
    let key = run_end(inner.as_bytes(), 0, |byte| byte.is_ascii_alphanumeric() || byte == b'_');
    if inner[key..].starts_with("=\"") {
        inner.split_once("\"} ")
    } else {
        Some(("", inner.strip_prefix("} ")?))
    }
}

fn word(text: &str) -> Option<(&str, &str)> {
    let end = text.bytes().position(|byte| byte == b' ')?;
    Some((&text[..end], &text[end + 1..]))
}

//! Finds the fatal line of a known server that fails to start. Such a log may have no line about Raft, so the
//! program is recognised by what it prints as it starts, or by its name in a journal.

use super::errors::quotation;
use super::level::Level;
use super::line::Line;
use super::stamp::DAY;
use super::tokens::{Tokens, WordFilter};
use crate::model::fact::{Fact, Kind, Location};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// What a phrase says about the start of a program.
#[derive(Clone, Copy)]
enum Marker {
    Starting,
    Running,
    /// The start has failed, whatever the level of the line.
    Failed,
    /// The start has failed, if an earlier line says that this program is starting. Other programs print the
    /// phrase too.
    FailedIfStarting,
}

/// The phrases of each program, in whole words. A line must contain all phrases of a row.
const MARKERS: &[(&str, Marker, &[&str])] = &[
    ("etcd", Marker::Failed, &["etcdmain", "error verifying flags"]),
    ("etcd", Marker::Failed, &["failed to verify flags", "error"]),
    ("etcd", Marker::Starting, &["etcd Version:"]),
    ("etcd", Marker::Starting, &["starting an etcd server"]),
    ("etcd", Marker::Running, &["ready to serve client requests"]),
    ("Consul", Marker::Failed, &["agent: Error starting agent"]),
    ("Consul", Marker::Failed, &["Error starting agent", "@module=agent"]),
    ("Consul", Marker::Failed, &["Error starting agent: Failed to start Consul"]),
    ("Consul", Marker::FailedIfStarting, &["==> Error"]),
    ("Consul", Marker::Starting, &["Starting Consul agent"]),
    ("Consul", Marker::Running, &["Consul agent running"]),
    ("Nomad", Marker::Failed, &["agent: error starting agent"]),
    ("Nomad", Marker::Failed, &["error starting agent", "@module=agent"]),
    ("Nomad", Marker::Failed, &["Error starting agent: server setup failed"]),
    ("Nomad", Marker::FailedIfStarting, &["==> Error"]),
    ("Nomad", Marker::Starting, &["Starting Nomad agent"]),
    ("Nomad", Marker::Running, &["Nomad agent started"]),
    ("Vault", Marker::Failed, &["Error initializing storage of type"]),
    ("Vault", Marker::Failed, &["Error initializing listener of type"]),
    ("Vault", Marker::Failed, &["Error initializing core:"]),
    ("Vault", Marker::Failed, &["parsing Seal configuration"]),
    ("Vault", Marker::Running, &["Vault server started"]),
    ("nats-server", Marker::Starting, &["Starting nats-server"]),
    ("nats-server", Marker::Running, &["[INF] Server is ready"]),
    ("TiKV", Marker::Starting, &["Welcome to TiKV"]),
    ("TiKV", Marker::Running, &["TiKV is ready to serve"]),
    ("Kafka", Marker::Failed, &["Exiting Kafka due to fatal exception"]),
    ("Kafka", Marker::Running, &["Kafka Server started"]),
];

/// The words of each row of [`MARKERS`], which rule out nearly all lines without a search.
static FILTERS: LazyLock<Vec<WordFilter>> =
    LazyLock::new(|| MARKERS.iter().map(|(.., phrases)| words_of(phrases)).collect());

/// Stamps without a date count from 1970, and stay below this time.
pub(crate) const EARLIEST_DATE: i64 = 365 * DAY;

/// A host and a program. Each is empty if the lines do not name it.
type Writer = (String, String);

/// The last start of each writer of a file.
#[derive(Default)]
pub(crate) struct Startups(BTreeMap<Writer, Startup>);

pub(crate) struct Failure {
    pub(crate) program: &'static str,
    pub(crate) place: Location,
    pub(crate) text: String,
    /// False if this is only the last line before systemd reported an exit with an error.
    pub(crate) is_fatal: bool,
    time: i64,
}

#[derive(Default)]
struct Startup {
    phase: Phase,
    failure: Option<Failure>,
    /// The latest line, if a journal names a known program as its writer.
    last_line: Option<Failure>,
    /// The latest time at which the server ran. Rotated files can be joined in any order.
    ran_at: Option<i64>,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Phase {
    #[default]
    Unknown,
    Starting(&'static str),
    Running,
    Failed,
}

impl Startups {
    pub(crate) fn read(&mut self, place: Location, raw: &str, line: &Line, tokens: &Tokens, time: i64) {
        if line.program == "systemd" {
            self.read_exit(line);
        } else {
            self.of_writer(line).read(place, raw, line, tokens, time);
        }
    }

    /// Takes note of a line's fact. A server that takes part in an election or knows a leader has started.
    pub(crate) fn follow(&mut self, line: &Line, fact: &Fact, time: i64) {
        let startup = self.of_writer(line);
        let knows_leader = fact.kind == Kind::Follows && fact.other.is_some();
        if knows_leader || matches!(fact.kind, Kind::Stands | Kind::Leads | Kind::Votes) {
            startup.run(time);
        } else if fact.kind == Kind::Starts {
            // A later start got as far as Raft. But Nomad prints `==> Error` before its own log.
            startup.failure.take_if(|failure| !failure.text.starts_with("==>"));
        } else if startup.phase == Phase::Unknown {
            // The log begins after the start, so a later exit is not a failed start.
            startup.phase = Phase::Running;
        }
    }

    /// Returns the failures after which the server was not seen to run, each with its writer.
    pub(crate) fn failures(&self) -> impl Iterator<Item = (&Writer, &Failure)> {
        self.0.iter().filter_map(|(writer, startup)| {
            let failure = startup.failure.as_ref()?;
            (startup.ran_at <= Some(failure.time)).then_some((writer, failure))
        })
    }

    /// Returns true if a writer ran after its failure in another file. Only dates can order two files.
    pub(crate) fn ran_after(&self, writer: &Writer, failure: &Failure) -> bool {
        let ran_at = self.0.get(writer).and_then(|startup| startup.ran_at);
        failure.time >= EARLIEST_DATE && ran_at > Some(failure.time)
    }

    fn of_writer(&mut self, line: &Line) -> &mut Startup {
        self.0.entry((machine(line).into(), line.program.clone())).or_default()
    }

    /// Reads systemd's report of an exit. The text lines of etcd have no level in a journal.
    fn read_exit(&mut self, line: &Line) {
        let Some((unit, event)) = line.text.split_once(".service: ") else { return };
        let Some((_, status)) = event.split_once("process exited, code=exited, status=") else { return };
        let program = unit.rsplit('.').next().unwrap_or(unit);
        let Some(startup) = self.0.get_mut(&(machine(line).into(), program.into())) else { return };

        let phase = std::mem::take(&mut startup.phase);
        if let Some(last_line) = startup.last_line.take()
            && matches!(phase, Phase::Unknown | Phase::Starting(_))
            && !status.starts_with('0')
        {
            startup.failure = Some(last_line);
        }
    }
}

impl Startup {
    fn read(&mut self, place: Location, raw: &str, line: &Line, tokens: &Tokens, time: i64) {
        let failure = |program, is_fatal| Failure { program, place, text: quotation(line), is_fatal, time };
        self.add_exception(place, line);

        for (program, marker) in markers_in(line, tokens) {
            match marker {
                Marker::Starting => self.phase = Phase::Starting(program),
                Marker::Running => self.run(time),
                Marker::FailedIfStarting if self.phase != Phase::Starting(program) => {}
                Marker::Failed | Marker::FailedIfStarting => return self.fail(failure(program, true)),
            }
        }

        // An excerpt may begin at the fatal line. Its source file or stack trace, which only the raw line
        // has, then names the package that starts etcd.
        let starting = match self.phase {
            Phase::Starting(program) => Some(program),
            // That package also reports a listener that fails long after the start.
            _ => (raw.contains("etcdmain") && !raw.contains("listener failed")).then_some("etcd"),
        };
        if let Some(program) = starting
            && line.level.or_else(|| Level::in_text(&line.text)) == Some(Level::Fatal)
        {
            self.fail(failure(program, true));
        } else if self.phase != Phase::Running {
            self.last_line = known_program(&line.program).map(|program| failure(program, false));
        }
    }

    /// Adds a Java exception, which gives the reason on the line after the fatal one.
    fn add_exception(&mut self, place: Location, line: &Line) {
        if let Some(failure) = &mut self.failure
            && place.line == failure.place.line + 1
            && line.text.split(' ').next().is_some_and(|class| class.ends_with("Exception:"))
        {
            failure.text.extend([" ", &quotation(line)]);
        }
    }

    fn run(&mut self, time: i64) {
        self.phase = Phase::Running;
        self.failure = None;
        self.ran_at = self.ran_at.max(Some(time));
    }

    fn fail(&mut self, failure: Failure) {
        self.phase = Phase::Failed;
        self.failure = Some(failure);
    }
}

fn markers_in(line: &Line, tokens: &Tokens) -> impl Iterator<Item = (&'static str, Marker)> {
    let has_phrase = |phrase: &&str| line.text.contains(phrase);
    MARKERS.iter().zip(&*FILTERS).filter_map(move |(&(program, marker, phrases), words)| {
        (tokens.filter.has_all_of(words) && phrases.iter().all(has_phrase)).then_some((program, marker))
    })
}

fn words_of(phrases: &[&str]) -> WordFilter {
    let mut tokens = Tokens::default();
    tokens.read(&phrases.join(" "));
    tokens.filter
}

/// Returns the program that a journal calls `etcd`, `etcd2` or `vault`.
fn known_program(tag: &str) -> Option<&'static str> {
    let name = tag.trim_end_matches(|c: char| c.is_ascii_digit());
    MARKERS.iter().map(|&(program, ..)| program).find(|program| program.eq_ignore_ascii_case(name))
}

/// Returns a line's host without the program, which is appended if the host has several.
fn machine(line: &Line) -> &str {
    line.host.strip_suffix(&line.program).and_then(|host| host.strip_suffix('/')).unwrap_or(&line.host)
}

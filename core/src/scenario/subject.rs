//! The subject of a paragraph: what its `show` lines name, found in the run at those lines.

use super::NodeName;
use super::flights::{Flights, in_flight};
use super::stage::Stage;
use crate::cluster::nodes::{Kind, Message, client};
use crate::describe::explain::name_and_fields;
use crate::node::{Message as _, NodeId};
use crate::protocols::kv::{self, message::Outcome};
use crate::sim::{Cause, FlightId};
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use serde::Serialize;

/// One thing that a paragraph is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "StorySubject"))]
#[serde(tag = "is", rename_all = "kebab-case", rename_all_fields = "camelCase")]
#[non_exhaustive]
#[expect(missing_docs, reason = "each variant says what its fields mean")]
pub enum Subject {
    /// A node of any kind.
    Node { node: NodeId },
    /// Some indexes in the log of one server, or of all.
    Entries { node: Option<NodeId>, first: u64, last: u64 },
    /// A message that was sent in the step `sent_in`. It may have arrived or been lost since.
    Message {
        flight: u64,
        from: NodeId,
        to: NodeId,
        sent_in: u64,
        #[cfg_attr(feature = "typescript", tsify(type = "MessageKind"))]
        kind: &'static str,
        name: String,
        is_lost: bool,
    },
    /// A key of the service or of the job.
    Key { key: String },
    /// A part of one server, or of all.
    Part { node: Option<NodeId>, part: ServerPart },
    /// The boxes of one task in a column of the job, or of all tasks.
    Boxes { column: JobColumn, task: Option<u32> },
    /// The program, with what its function gets and gives in a task. The column is that of the maps or the reduces.
    Code { column: JobColumn, task: u32 },
    /// An intermediate file, as it is stored.
    File { map: u32, reduce: u32 },
    /// The list of the files in the job's storage.
    FileList,
    /// The explanation of a step.
    Step { step: u64 },
    /// The clients' operations, as bars.
    History,
}

/// What a server has besides its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ServerPart {
    /// Its keys and values.
    Store,
    /// Its table of each client's last request.
    Table,
    /// Its snapshot.
    Snapshot,
    /// The size of its log against `maxraftstate`.
    LogSize,
    /// What it has on its disk, and what only in memory.
    Disk,
}

/// A stage of a job's data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum JobColumn {
    /// The input.
    Splits,
    /// The map tasks.
    Maps,
    /// The intermediate files.
    Files,
    /// The reduce tasks.
    Reduces,
    /// The output files.
    Outputs,
}

/// A parsed `show` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Showing {
    /// What follows the word `show`.
    pub(super) text: String,
    pub(super) items: Vec<Item>,
}

/// One of the things in a `show` line. Nodes are still names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Item {
    Nodes(Vec<NodeName>),
    Entries {
        node: Option<NodeName>,
        first: u64,
        last: u64,
    },
    Messages(Flights),
    Part {
        node: Option<NodeName>,
        part: ServerPart,
    },
    LastStep,
    /// A subject that has no names to resolve.
    Plain(Subject),
}

/// Collects the subjects of a story's paragraphs while it runs.
#[derive(Clone, Default)]
pub(super) struct Subjects {
    /// One list for each paragraph so far.
    of_paragraphs: Vec<Vec<Subject>>,
    /// What has been named for the next paragraph.
    pending: Vec<Subject>,
}

impl Subjects {
    /// Adds what a line names to the subject of the next paragraph. Fails if the run has no such thing now.
    pub(super) fn add(&mut self, showing: &Showing, stage: &Stage) -> Result<(), String> {
        for item in &showing.items {
            self.pending.extend(item.resolve(stage)?);
        }
        Ok(())
    }

    /// Takes note that a line has dropped a message.
    pub(super) fn lose(&mut self, dropped: FlightId) {
        for subject in &mut self.pending {
            if let Subject::Message { flight, is_lost, .. } = subject {
                *is_lost |= *flight == dropped.0;
            }
        }
    }

    pub(super) fn begin_paragraph(&mut self) {
        self.of_paragraphs.push(core::mem::take(&mut self.pending));
    }

    /// Forgets the subject of a paragraph that is not told.
    pub(super) fn skip_paragraph(&mut self) {
        self.pending.clear();
    }

    pub(super) fn is_empty(&self) -> bool {
        self.pending.is_empty() && self.of_paragraphs.iter().all(Vec::is_empty)
    }

    pub(super) fn into_lists(self) -> Vec<Vec<Subject>> {
        self.of_paragraphs
    }
}

impl Item {
    fn resolve(&self, stage: &Stage) -> Result<Vec<Subject>, String> {
        let server =
            |name: &Option<NodeName>| name.as_ref().map(|name| server_named(name, stage)).transpose();
        Ok(match self {
            Item::Nodes(names) => {
                return names.iter().map(|name| Ok(Subject::Node { node: stage.node(name)? })).collect();
            }
            Item::Entries { node, first, last } => {
                vec![Subject::Entries { node: server(node)?, first: *first, last: *last }]
            }
            Item::Messages(flights) => messages(flights, stage)?,
            Item::Part { node, part } => vec![Subject::Part { node: server(node)?, part: *part }],
            Item::LastStep => last_step(stage)?,
            // Only a job's keys can have several words.
            Item::Plain(Subject::Key { key })
                if key.contains(' ') && stage.timeline.config().workers == 0 =>
            {
                return Err(format!("`{key}` is more than one key: write `show key x, key y`"));
            }
            Item::Plain(subject) => {
                check_tasks(subject, stage)?;
                vec![subject.clone()]
            }
        })
    }
}

fn server_named(name: &NodeName, stage: &Stage) -> Result<NodeId, String> {
    let node = stage.node(name)?;
    let is_server = stage.timeline.system().roster().all(Kind::Server).any(|server| server == node);
    if is_server { Ok(node) } else { Err(format!("`{}` is not a server", name.0)) }
}

fn messages(flights: &Flights, stage: &Stage) -> Result<Vec<Subject>, String> {
    let world = stage.timeline.world();
    let found = flights.find(stage.with_cluster(|cluster| cluster.between(flights))?, world);
    if found.is_empty() {
        let seen = in_flight(world, stage.timeline.system().roster());
        return Err(format!("there is no {} in flight for `{flights}`; in flight are: {seen}", flights.kind));
    }

    let selected = world.flights_in_order().filter(|flight| found.contains(&flight.id));
    Ok(selected.map(|one| message(one.id, (one.from, one.to), one.sent_in, &one.body)).collect())
}

/// Returns the last step, with the message that it has delivered.
fn last_step(stage: &Stage) -> Result<Vec<Subject>, String> {
    let step = stage.timeline.trace().next_back().ok_or("no step has happened yet")?;
    let mut subjects = vec![Subject::Step { step: step.number }];
    subjects.extend(step.node().map(|node| Subject::Node { node }));
    if let Cause::Arrival { flight, from, to, body, sent_in } = &step.cause {
        subjects.push(message(*flight, (*from, *to), *sent_in, body));
    }
    Ok(subjects)
}

fn message(flight: FlightId, (from, to): (NodeId, NodeId), sent_in: u64, body: &Message) -> Subject {
    Subject::Message {
        flight: flight.0,
        from,
        to,
        sent_in,
        kind: body.kind().name,
        name: name_of(body),
        is_lost: false,
    }
}

/// Names a message: Raft's requests as the paper does, and replies by what they say.
fn name_of(message: &Message) -> String {
    let kind = message.kind();
    match message {
        Message::Kv(kv::Message::Raft(raft)) if !kind.is_reply && kind.name != "heartbeat" => {
            name_and_fields(raft).map_or(kind.name, |(name, _)| name).into()
        }
        Message::Kv(kv::Message::Request { op, .. }) => client::op(op),
        Message::Kv(kv::Message::Reply { outcome: Outcome::Done(_), .. }) => "reply".into(),
        Message::Kv(kv::Message::Reply { .. }) => "not the leader".into(),
        _ => kind.name.into(),
    }
}

/// Fails if a subject is about a job or a task that the run does not have.
fn check_tasks(subject: &Subject, stage: &Stage) -> Result<(), String> {
    let (map, reduce) = match *subject {
        Subject::Boxes { column: JobColumn::Reduces | JobColumn::Outputs, task } => (None, task),
        Subject::Boxes { task, .. } => (task, None),
        Subject::Code { column: JobColumn::Reduces, task } => (None, Some(task)),
        Subject::Code { task, .. } => (Some(task), None),
        Subject::File { map, reduce } => (Some(map), Some(reduce)),
        Subject::FileList => (None, None),
        _ => return Ok(()),
    };
    if stage.timeline.config().workers == 0 {
        return Err("this story has no job to show: it needs `workers` and `submit`".into());
    }

    // A coordinator that is down does not say how large its job is.
    let sizes = stage.with_cluster(|cluster| cluster.job().map(|job| (job.maps.len(), job.reduces.len())));
    let Some((maps, reduces)) = sizes else { return Ok(()) };
    // A job without reduce tasks has an output file for each map.
    let is_map_output = reduces == 0 && matches!(subject, Subject::Boxes { column: JobColumn::Outputs, .. });
    let (map, reduce) = if is_map_output { (reduce, None) } else { (map, reduce) };
    for (phase, task, count) in [("map", map, maps), ("reduce", reduce, reduces)] {
        if let Some(task) = task.filter(|&task| u64::from(task) >= count) {
            return Err(format!("there is no {phase} {task}: the job has {count}, numbered from 0"));
        }
    }
    Ok(())
}

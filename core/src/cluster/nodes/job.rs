//! The configuration and the sentences that the coordinator, the store and the workers of MapReduce share.

use super::coordinator::Coordinator;
use super::node_kind::Setup;
use super::phrases::{Phrase, Sentence, Topic, one};
use super::scheduling;
use crate::base::counted;
use crate::cluster::config::{Config as Cluster, Coordination};
use crate::node::NodeId;
use crate::protocols::mapreduce::message::{Answer, AttemptOutcome, FileOutcome, FileRequest, Message};
use crate::protocols::mapreduce::{Config, MapOutput, Note, Store};
use alloc::format;
use alloc::string::String;

/// Returns the configuration of the MapReduce node `id`, from the settings of the cluster.
pub(super) fn config(id: NodeId, setup: &Setup<'_>) -> Config {
    let coordinators = setup.all::<Coordinator>();
    let store = setup.all::<Store>();
    // The first of these nodes, or `id` as a placeholder if there is none.
    let first = |nodes: &[NodeId]| nodes.first().copied().unwrap_or(id);
    let cluster = setup.config;
    let usual = scheduling::configure(Config::new(first(&coordinators), first(&store)), cluster);
    Config {
        id,
        replicated: cluster.coordinator == Coordination::Replicated,
        timeout: cluster.task_timeout,
        backup_after: cluster.backup_after,
        map_output: cluster.map_output(),
        engine: cluster.engine.clone(),
        rules: setup.rules(),
        coordinators,
        // The other settings keep their defaults.
        ..usual
    }
}

impl Cluster {
    /// Returns where maps keep their output. In the paper that is always their worker's disk.
    pub(crate) fn map_output(&self) -> MapOutput {
        if scheduling::is_paper(self) { MapOutput::Local } else { self.intermediate }
    }
}

impl Phrase for Message {
    /// Returns the message as a noun phrase, with its task or file if it is about one: `the report of …`.
    fn phrase(&self) -> String {
        match self {
            Message::Answer { answer: Answer::Run(run), .. } => format!("the assignment of {}", run.task),
            Message::Report { task, ending: AttemptOutcome::Completed(_), .. } => {
                format!("the report of {task}")
            }
            Message::Report { task, .. } => format!("the report that {task} failed"),
            Message::File { request: FileRequest::Append { file, .. }, .. } => format!("a piece of {file}"),
            Message::File { request: FileRequest::Read { file, .. }, .. } => {
                format!("a request to read {file}")
            }
            _ => one(self),
        }
    }
}

/// The retry timer is not cancelled when the replies arrive, so it often has nothing to send.
pub(super) fn describe_retry<M>(name: &str, sent: &[M]) -> Sentence {
    if sent.is_empty() {
        return Sentence::quiet(format!("{name}'s retry timer fired, and no request is sent again."));
    }
    Sentence::quiet(format!("{name} got no reply, so it retries."))
}

pub(super) fn describe_file_reply(name: &str, sender: &str, outcome: &FileOutcome) -> Sentence {
    Sentence::quiet(match outcome {
        FileOutcome::Done => format!("{name} learns that {sender} has carried out its request."),
        FileOutcome::Chunk { bytes, .. } => {
            format!("{name} receives {} from {sender}.", counted(bytes.len(), "byte"))
        }
        FileOutcome::Missing => format!("{name} learns that {sender} does not have the file."),
    })
}

/// Describes what the node named `to` did with a file request of the node named `from`. The two are the same
/// if a worker uses its own disk. `notes` are those of the step.
pub(super) fn describe_file_request(from: &str, to: &str, request: &FileRequest, notes: &[Note]) -> Sentence {
    match request {
        FileRequest::Rename { moves } => {
            let whose = if from == to { "its".into() } else { format!("{from}'s") };
            let text = match &moves[..] {
                _ if notes.contains(&Note::DoneBefore) => {
                    format!("{to} has nothing to rename for {from}: the final files exist already.")
                }
                _ if notes.contains(&Note::NoSuchFile) => {
                    format!("{to} cannot rename {whose} files: one is missing or incomplete.")
                }
                [] => format!("{to} has nothing to rename for {from}."),
                [only] => {
                    format!("{to} renamed {whose} file atomically: {} → {}.", only.from.file, only.to.file)
                }
                [first, others @ ..] => format!(
                    "{to} renamed {whose} files atomically: {} → {}, and {} more.",
                    first.from.file,
                    first.to.file,
                    others.len()
                ),
            };
            Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text)
        }
        FileRequest::Create { files, .. } => {
            Sentence::quiet(format!("{to} creates {} for {from}.", counted(files.len() as u64, "file")))
        }
        FileRequest::Append { file, .. } => {
            Sentence::quiet(format!("{to} writes a piece of {file} for {from}."))
        }
        FileRequest::Read { file, .. } => Sentence::quiet(format!("{to} sends {file} to {from}.")),
        FileRequest::RemoveTemporary { .. } => {
            Sentence::quiet(format!("{to} deletes the files of abandoned attempts."))
        }
        FileRequest::RemoveIntermediate { .. } => {
            Sentence::quiet(format!("{to} deletes the intermediate files."))
        }
    }
}

//! A MapReduce worker.
//!
//! This file configures the worker, and describes its steps and disk writes in words.

use super::node_kind::{Naming, NodeKind, Setup, describe_routine};
use super::phrases::{Names, Sentence, Topic};
use super::turn::Turn;
use super::{job, scheduling, store};
use crate::cluster::config::Config;
use crate::node::{FileOp, Input, NodeId};
use crate::protocols::mapreduce::message::{Answer, Assignment, Message};
use crate::protocols::mapreduce::{self, Timer, Worker, WorkerContent, WorkerFile};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl NodeKind for Worker {
    const NAMING: Naming = Naming::Letter('W');
    type Checker = ();

    fn count(config: &Config) -> u16 {
        config.workers
    }

    fn config(id: NodeId, setup: &Setup<'_>) -> mapreduce::Config {
        job::config(id, setup)
    }

    fn rules_off(config: &mapreduce::Config) -> Vec<&'static str> {
        config.rules.names_off().collect()
    }

    /// Describes a disk write: a chunk of a file, or the worker's incarnation number, which grows with each
    /// restart.
    fn written(write: &FileOp<WorkerFile, WorkerContent>, _: Names<'_>) -> String {
        match write {
            FileOp::Put(WorkerFile::Chunk(chunk), WorkerContent::Bytes(bytes)) => {
                store::written(&FileOp::Put(*chunk, bytes.clone()))
            }
            FileOp::Put(WorkerFile::Replicas, _) => "replicas of splits".into(),
            FileOp::Put(..) => "its incarnation number".into(),
            FileOp::Rename(WorkerFile::Chunk(from), WorkerFile::Chunk(to)) => {
                store::written(&FileOp::Rename(*from, *to))
            }
            FileOp::Remove(WorkerFile::Chunk(chunk)) => store::written(&FileOp::Remove(*chunk)),
            FileOp::Rename(..) | FileOp::Remove(_) => "a file".into(),
        }
    }

    /// Describes in one sentence what the worker did with its input. The timer `Work` runs out when it has
    /// finished computing a task.
    fn describe_turn(turn: &Turn<'_, Worker>, names: Names<'_>) -> Sentence {
        let name = names.of(turn.node);
        if let Some(sentence) = scheduling::describe_worker(turn, &name) {
            return sentence;
        }
        match &turn.input {
            Input::Message { from, body } => describe_message(turn, names, *from, &name, body),
            Input::Timer(Timer::Work) => {
                describe_work(&name, turn.before.and_then(|view| view.attempt.as_ref()))
            }
            Input::Timer(Timer::Poll) => Sentence::quiet(format!("{name} asks for a task again.")),
            Input::Timer(_) => job::describe_retry(&name, &turn.sent),
            Input::Start | Input::Configure(_) | Input::Call { .. } => Sentence::quiet(String::new()),
        }
    }
}

pub(super) fn describe_work(name: &str, attempt: Option<&Assignment>) -> Sentence {
    let text = match attempt {
        Some(attempt) => format!("{name} has computed {} and writes the output.", attempt.task),
        None => format!("{name} has computed its task."),
    };
    Sentence::new(Topic::Mapreduce, "MapReduce §3.1", text)
}

fn describe_message(
    turn: &Turn<'_, Worker>,
    names: Names<'_>,
    from: NodeId,
    name: &str,
    message: &Message,
) -> Sentence {
    match message {
        Message::Answer { answer: Answer::Run(run), .. } if turn.after.is_some() => {
            let text = format!("{name} begins {}, attempt {}.", run.task, run.attempt);
            Sentence::new(Topic::Mapreduce, "MapReduce §3.1", text)
        }
        Message::Answer { .. } => Sentence::quiet(format!("{name} gets no new task for now.")),
        Message::Reported { .. } => Sentence::quiet(format!("{name} knows that its report arrived.")),
        Message::File { request, .. } => {
            job::describe_file_request(&names.of(from), name, request, &turn.notes)
        }
        Message::FileReply { outcome, .. } => job::describe_file_reply(name, &names.of(from), outcome),
        _ => describe_routine(turn, names, from),
    }
}

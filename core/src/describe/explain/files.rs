//! The creation and the renaming of files, in the shared file system or on a worker's own disk.

use super::draft::{Draft, Question};
use super::explanation::{CheckCode, Field, ReactionCode};
use crate::base::counted;
use crate::cluster::nodes;
use crate::protocols::mapreduce::message::{FileOutcome, FileRequest, Move};
use crate::protocols::mapreduce::{FileName, Message, Note, Rule, StoreView};
use crate::sim::Cause;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

/// `store` has the files before the step.
pub(super) fn explain(draft: &mut Draft<'_>, store: &StoreView) {
    let Cause::Arrival { from, body: nodes::Message::MapReduce(Message::File { request, .. }), .. } =
        &draft.step.cause
    else {
        return;
    };
    let sender = draft.name(*from);
    let whose = if draft.step.node() == Some(*from) { "its own".into() } else { format!("{sender}'s") };

    match request {
        FileRequest::Create { files, truncate } => {
            let fields = vec![Field::new("files", name_files(files))];
            draft.begin(
                format!(" receives {whose} request to create files"),
                "the request",
                fields,
                "MapReduce §3.3",
            );
            explain_creation(draft, store, files, *truncate);
        }
        FileRequest::Rename { moves } if !moves.is_empty() => {
            let from: Vec<FileName> = moves.iter().map(|rename| rename.from).collect();
            let to: Vec<FileName> = moves.iter().map(|rename| rename.to).collect();
            let fields = vec![Field::new("from", name_files(&from)), Field::new("to", name_files(&to))];
            draft.begin(
                format!(" receives {whose} request to rename files"),
                "the request",
                fields,
                "MapReduce §3.3",
            );
            explain_renaming(draft, store, moves, &to);
        }
        _ => return,
    }

    for (_, message) in draft.sent() {
        match message {
            nodes::Message::MapReduce(Message::FileReply { outcome: FileOutcome::Missing, .. }) => {
                draft.react(ReactionCode::Refuse, format!("tells {sender} that a file is missing"));
            }
            nodes::Message::MapReduce(Message::FileReply { .. }) => {
                draft.react(ReactionCode::Acknowledge, format!("replies success to {sender}"));
            }
            _ => {}
        }
    }
}

fn explain_creation(draft: &mut Draft<'_>, store: &StoreView, files: &[FileName], truncate: bool) {
    let existing: Vec<FileName> =
        files.iter().copied().filter(|file| store.files.get(file).is_some()).collect();
    let facts = match existing.len() {
        0 => "it has no file with such a name".into(),
        _ => format!("it has {} already", name_files(&existing)),
    };
    let question = Question::new(CheckCode::NewFiles, "Is there a new file to create?", facts)
        .value("existing", existing.len() as u64);
    // Only a worker that writes straight into its final files asks to truncate them.
    if truncate {
        draft.rules(&[Rule::AtomicRename]);
    } else {
        draft.check(question.fails_with(Note::DoneBefore));
    }

    if draft.writes() {
        let verb = if truncate { "creates or empties" } else { "creates" };
        draft.react(ReactionCode::File, format!("{verb} {}", name_files(files)));
    }
}

fn explain_renaming(draft: &mut Draft<'_>, store: &StoreView, moves: &[Move], targets: &[FileName]) {
    let length = |rename: &Move| store.files.get(&rename.from).map(|file| file.len());
    let facts = match moves.iter().find(|rename| length(rename) != Some(rename.len)) {
        None => format!("it has all {}", counted(moves.iter().map(|rename| rename.len).sum(), "byte")),
        Some(rename) => match length(rename) {
            None => format!("{} does not exist", rename.from.file),
            Some(bytes) => format!("{} has {bytes} of {}", rename.from.file, counted(rename.len, "byte")),
        },
    };
    // The storage takes existing final names as the proof that the rename was done, and replies success.
    let question = if draft.has_note(Note::DoneBefore) {
        let facts = format!("it has {} already, and {facts}", name_files(targets));
        Question::new(CheckCode::CompleteFiles, "Is there anything left to rename?", facts)
    } else {
        Question::new(CheckCode::CompleteFiles, "Are the temporary files complete?", facts)
    };
    draft.check(question.fails_with(Note::NoSuchFile).fails_if(draft.has_note(Note::DoneBefore)));

    if draft.writes() {
        let replaces = targets.iter().any(|file| store.files.get(file).is_some());
        let them = if moves.len() == 1 { "the file" } else { "the files" };
        let replacing = if replaces { ", in place of an earlier attempt's" } else { "" };
        draft.react(
            ReactionCode::File,
            format!("atomically renames {them} to {}{replacing}", name_files(targets)),
        );
    }
}

/// Names the first file, and counts the others: `mr-0-0 and 2 more`.
fn name_files(files: &[FileName]) -> String {
    match files {
        [] => "none".into(),
        [only] => format!("{}", only.file),
        [first, others @ ..] => format!("{} and {} more", first.file, others.len()),
    }
}

//! The files of a job as they are on a disk: their names, their writers and their undecoded text.

use super::records::RecordSource;
use super::snapshot::Snapshot;
use serde::{Deserialize, Serialize};
use splitbrain::cluster::attempts::Attempt;
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::{File, StoredFile, TaskId};
use std::collections::BTreeMap;
use tsify::Tsify;

const MAX_FILES: u32 = 500;
const MAX_TEXT_BYTES: u32 = 65_536;

/// The size of the longest character. A shorter slice might hold none.
const MIN_TEXT_BYTES: u32 = 4;

/// Asks for some of the files on a disk.
#[derive(Deserialize, Tsify)]
#[serde(deny_unknown_fields)]
pub(super) struct FileQuery {
    /// Storage or a worker. It may be down.
    node: NodeId,
    offset: u32,
    /// At most 500 files are returned.
    limit: u32,
}

/// The files of the latest job on one disk.
#[derive(Default, Serialize, Tsify)]
pub(super) struct FileListing {
    /// The number of all its files.
    total: u32,
    /// The size of all its files.
    bytes: u64,
    /// The number of all its orphans.
    orphans: u32,
    /// The files that were asked for. Temporary files come first, then output, intermediate files and splits.
    files: Vec<ListedFile>,
}

/// A file on a disk.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct ListedFile {
    name: String,
    bytes: u64,
    source: RecordSource,
    /// Null for a split, for a file that was written under its final name, and if the attempt is forgotten.
    writer: Option<FileWriter>,
    /// True for a temporary file of an attempt that no worker is making any more.
    orphan: bool,
    /// For a final file with a writer: its temporary name.
    renamed_from: Option<String>,
    /// For a temporary file: the name that the rename would give it.
    final_name: Option<String>,
}

/// The attempt that has written a file.
#[derive(Serialize, Tsify)]
struct FileWriter {
    worker: NodeId,
    /// Identifies the attempt among those at its task.
    attempt: u32,
    /// Its place among them, from 1.
    ordinal: u32,
}

/// Asks for a slice of a file's text.
#[derive(Deserialize, Tsify)]
#[serde(deny_unknown_fields)]
pub(super) struct FileTextQuery {
    source: RecordSource,
    /// The node whose copy is wanted. By default it is the copy that the job uses.
    #[tsify(optional)]
    node: Option<NodeId>,
    /// In bytes.
    offset: u32,
    /// At most 65,536 bytes are returned.
    limit: u32,
}

/// A slice of a file's text.
#[derive(Serialize, Tsify)]
pub(super) struct FileText {
    name: String,
    /// The size of the whole file.
    bytes: u64,
    /// It ends with a line or with the file, unless one line is longer than the limit.
    text: String,
    /// The offset of the next slice; null at the end of the file.
    next: Option<u64>,
}

pub(super) fn listing(job: &Snapshot, query: &FileQuery) -> FileListing {
    let mut attempts: BTreeMap<TaskId, Vec<&Attempt>> = BTreeMap::new();
    for attempt in job.attempts.iter() {
        attempts.entry(attempt.task).or_default().push(attempt);
    }

    let wanted = query.offset..query.offset.saturating_add(query.limit.min(MAX_FILES));
    let mut listing = FileListing::default();
    for first in [File::FIRST_TEMPORARY, File::Output(0), File::of(TaskId::map(0), 0), File::Split(0)] {
        let is_of_kind = |name: &File| std::mem::discriminant(name) == std::mem::discriminant(&first);
        for (name, file) in job.files_from(query.node, first).take_while(|(name, _)| is_of_kind(name)) {
            if wanted.contains(&listing.total) {
                let of_task = part_of_task(job, name).and_then(|(task, _)| attempts.get(&task));
                let writer = of_task.and_then(|attempts| writer(job, query.node, name, attempts));
                listing.files.push(listed(job, name, file, writer));
            }
            listing.total += 1;
            listing.bytes += file.len();
            listing.orphans += u32::from(is_orphan(job, name));
        }
    }
    listing
}

fn listed(job: &Snapshot, name: File, file: &StoredFile, writer: Option<FileWriter>) -> ListedFile {
    let (renamed_from, final_name) = match (name, part_of_task(job, name), &writer) {
        (File::Temporary { task, part, .. }, ..) => {
            (None, Some(job.view.job.file_of(task, part).to_string()))
        }
        (_, Some((task, part)), &Some(FileWriter { attempt, .. })) => {
            (Some(File::Temporary { task, attempt, part }.to_string()), None)
        }
        _ => (None, None),
    };
    ListedFile {
        name: name.to_string(),
        bytes: file.len(),
        source: name.into(),
        writer,
        orphan: is_orphan(job, name),
        renamed_from,
        final_name,
    }
}

/// Returns the task that writes a file, and which part of its output the file is; none for a split.
fn part_of_task(job: &Snapshot, name: File) -> Option<(TaskId, u32)> {
    match name {
        File::Split(_) => None,
        File::Intermediate { map, reduce } => Some((TaskId::map(map), reduce)),
        File::Output(_) => Some((job.view.job.task_of(name)?, 0)),
        File::Temporary { task, part, .. } => Some((task, part)),
    }
}

/// Finds the writer of a file on `node` among the attempts at its task. A rename replaces the final file, so
/// its writer may be a late attempt that the coordinator does not count.
fn writer(job: &Snapshot, node: NodeId, name: File, attempts: &[&Attempt]) -> Option<FileWriter> {
    let mut numbered = (1..).zip(attempts);
    let (ordinal, found) = match name {
        File::Temporary { attempt, .. } => numbered.find(|(_, one)| one.attempt == attempt)?,
        _ => numbered
            .filter(|(_, one)| node == job.store || node == one.worker)
            .filter(|(_, one)| job.attempts.renamed_at(one).is_some())
            .max_by_key(|(_, one)| job.attempts.renamed_at(one))?,
    };
    Some(FileWriter { worker: found.worker, attempt: found.attempt, ordinal })
}

fn is_orphan(job: &Snapshot, name: File) -> bool {
    let File::Temporary { task, attempt, .. } = name else { return false };
    !job.running.iter().any(|running| (running.task, running.attempt) == (task, attempt))
}

/// Returns a slice of a file; none if there is no such file.
pub(super) fn text(job: &Snapshot, query: &FileTextQuery) -> Option<FileText> {
    let name = query.source.file()?;
    let file = match (query.node, name) {
        (Some(node), _) => job.file_at(node, name),
        (None, File::Split(_)) => job.file_at(job.store, name),
        (None, File::Temporary { .. }) => job.temporary(name),
        (None, _) => job.file(name),
    }?;

    let limit = query.limit.clamp(MIN_TEXT_BYTES, MAX_TEXT_BYTES) as usize;
    let chunks = (0..file.chunks()).filter_map(|index| file.chunk(index));
    // `skip` passes over whole chunks without reading them.
    let rest = chunks.flat_map(|chunk| chunk.as_slice()).skip(query.offset as usize);
    let mut bytes: Vec<u8> = rest.take(limit + 1).copied().collect();

    let mut next = None;
    if bytes.len() > limit {
        bytes.truncate(end_of_slice(&bytes, limit));
        next = Some(u64::from(query.offset) + bytes.len() as u64);
    }
    let text = String::from_utf8_lossy(&bytes).into_owned();
    Some(FileText { name: name.to_string(), bytes: file.len(), text, next })
}

/// Returns the end of the last line within `limit`, or else of the last character. `bytes` goes beyond it.
fn end_of_slice(bytes: &[u8], limit: usize) -> usize {
    let ends_line = |&end: &usize| bytes[end - 1] == b'\n';
    // In UTF-8, each byte but the first of a character begins with the bits 10.
    let ends_character = |&end: &usize| bytes[end] >> 6 != 0b10;
    (1..=limit).rfind(ends_line).or_else(|| (1..=limit).rfind(ends_character)).unwrap_or(limit)
}

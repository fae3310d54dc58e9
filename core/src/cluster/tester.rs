//! The snapshots that the tester of MIT's tests takes. The tester's state is the list of all commands that
//! Raft has delivered.
//!
//! A snapshot is the index that it goes up to, in eight bytes, and every command from the first on, each as
//! its length in four bytes and its text. Numbers are little-endian.

use crate::base::bytes::Bytes;
use crate::protocols::kv::{Command, Text};
use crate::protocols::raft::log::Index;
use crate::protocols::raft::view::View;
use alloc::vec::Vec;

/// Encodes the tester's snapshot up to `index`: the commands in the server's present snapshot, and those of
/// the log entries after it. None if the server has no entry at `index`, or if its snapshot is not a
/// tester's.
pub fn written(view: &View<Command>, index: Index) -> Option<Bytes> {
    let mut bytes = index.to_le_bytes().to_vec();
    if let Some(snapshot) = &view.snapshot {
        // Skip the index with which the old snapshot begins.
        let commands = snapshot.data.as_slice().get(size_of::<Index>()..)?;
        bytes.extend(commands);
    }
    // A guest's log may be unknown, so its delivered commands are used.
    // Only a guest has `delivered`.
    let log = view.delivered.as_ref().unwrap_or(&view.log);
    let base = view.snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
    if !(base..=log.last_index()).contains(&index) {
        return None;
    }
    // These are the entries after `base`, up to `index`. A tester's command is stored as the value of a put.
    // An entry without a command, such as a no-op, gets an empty one, so that the others keep their indexes.
    for link in log.range(base, index) {
        let command = match link.entry.command() {
            Some(command) => command.op.value()?.as_str(),
            None => "",
        };
        bytes.extend(u32::try_from(command.len()).ok()?.to_le_bytes());
        bytes.extend(command.as_bytes());
    }
    Some(Bytes::new(&bytes))
}

/// Decodes a tester's snapshot into its index and commands; none if the bytes are malformed.
pub fn read(bytes: &Bytes) -> Option<(Index, Vec<Text>)> {
    let (index, mut rest) = bytes.as_slice().split_first_chunk()?;
    let mut commands = Vec::new();
    while let Some((len, tail)) = rest.split_first_chunk() {
        let (command, tail) = tail.split_at_checked(u32::from_le_bytes(*len) as usize)?;
        commands.push(core::str::from_utf8(command).ok()?.into());
        rest = tail;
    }
    rest.is_empty().then_some((Index::from_le_bytes(*index), commands))
}

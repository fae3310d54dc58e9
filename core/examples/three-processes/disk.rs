//! Saves a server's persistent state in files, so that it survives a crash.
//!
//! Each write replaces a whole file. The new state goes into a second file, which is synced to the disk and
//! then renamed to the old name. Then the folder is synced too, because it holds the names. So a crash at any
//! point leaves either the old state or the new one, and [`Raft`] needs no more than that. The whole log is
//! written again for every new entry. Snapshots keep it short (§7).

use crate::Failure;
use crate::store::Put;
use crate::wire;
use splitbrain::base::bytes::Bytes;
use splitbrain::node::{FileOp, Files};
use splitbrain::protocols::raft::{File, HardState, Raft};
use std::collections::BTreeMap;
use std::fs;
use std::io::{ErrorKind, Write};
use std::path::PathBuf;

/// The folder with the files of one server.
pub(crate) struct Disk(PathBuf);

type Op = FileOp<File, HardState<Put>>;

fn file_name(file: File) -> &'static str {
    match file {
        File::State => "state",
        File::Snapshot => "snapshot",
    }
}

impl Disk {
    /// Opens the folder, or creates it, and returns it with the files that it contains.
    pub(crate) fn open(folder: PathBuf) -> Result<(Disk, Files<Raft<Put>>), Failure> {
        fs::create_dir_all(&folder)?;
        let mut files = Files::<Raft<Put>>::new();
        for file in [File::State, File::Snapshot] {
            let path = folder.join(file_name(file));
            match fs::read(&path) {
                Ok(bytes) => {
                    // A server that starts without its saved state could vote twice in one term. So a damaged
                    // file stops it.
                    let state = decode(&bytes).ok_or_else(|| format!("{} is damaged", path.display()))?;
                    files.insert(file, state);
                }
                Err(why) if why.kind() == ErrorKind::NotFound => {}
                Err(why) => return Err(why.into()),
            }
        }
        Ok((Disk(folder), files))
    }

    /// Carries out file operations. They are durable when this returns. Each put replaces a whole file, so
    /// only the last put of each file is written.
    pub(crate) fn write(&self, ops: impl Iterator<Item = Op>) -> Result<(), Failure> {
        let mut puts = BTreeMap::new();
        for op in ops {
            match op {
                FileOp::Put(file, state) => puts.insert(file, state),
                FileOp::Rename(..) | FileOp::Remove(_) => {
                    unreachable!("a Raft server only replaces its files")
                }
            };
        }
        for (file, state) in puts {
            self.replace(file_name(file), &encode(&state))?;
        }
        Ok(())
    }

    /// Replaces a file atomically and durably, by way of a temporary file.
    fn replace(&self, name: &str, bytes: &[u8]) -> Result<(), Failure> {
        let (path, temporary) = (self.0.join(name), self.0.join(format!("{name}.new")));
        let mut file = fs::File::create(&temporary)?;
        file.write_all(bytes)?;
        file.sync_all()?;
        fs::rename(&temporary, &path)?;
        // On other systems a folder cannot be opened like a file. There the example relies on the file system
        // to keep the new name.
        if cfg!(unix) {
            fs::File::open(&self.0)?.sync_all()?;
        }
        Ok(())
    }
}

/// The length of a file's first line: 16 hexadecimal digits and a line break.
const HASH_LINE_BYTES: usize = 17;

/// Encodes a state after a line with its hash. The hash detects damage, because a disk can return other bytes
/// than those that were written.
fn encode(state: &HardState<Put>) -> Vec<u8> {
    let body = wire::encode(state);
    [format!("{}\n", Bytes::new(&body).hash()).as_bytes(), &body].concat()
}

/// Decodes what `encode` wrote. Returns none if the file is damaged.
fn decode(bytes: &[u8]) -> Option<HardState<Put>> {
    let (hash, body) = bytes.split_at_checked(HASH_LINE_BYTES)?;
    let hash_matches = hash == format!("{}\n", Bytes::new(body).hash()).as_bytes();
    wire::decode(body).ok().filter(|_| hash_matches)
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::node::NodeId;
    use splitbrain::protocols::raft::{Entry, Log, Snapshot, Term};
    use std::rc::Rc;

    fn state() -> HardState<Put> {
        // A log after a snapshot up to index 7 of term 2. The 99, also in `chain`, stands for the hash of the
        // entries up to there.
        let mut log = Log::starting_after(7, Term(2), 99);
        for term in [2, 3] {
            let command = Put { key: "whale".into(), value: "white".into() };
            log.push(Entry::of(Term(term), command));
        }
        let snapshot =
            Snapshot { index: 7, term: Term(2), chain: 99, members: None, data: Bytes::from("the map") };
        HardState {
            current_term: Term(4),
            voted_for: Some(NodeId(2)),
            log,
            snapshot: Some(Rc::new(snapshot)),
        }
    }

    #[test]
    fn a_state_round_trips_and_any_damaged_or_truncated_file_is_rejected() {
        for state in [state(), HardState::default()] {
            let bytes = encode(&state);
            assert_eq!(decode(&bytes), Some(state));
            for position in 0..bytes.len() {
                let mut damaged = bytes.clone();
                damaged[position] ^= 0x10;
                assert_eq!(decode(&damaged), None, "byte {position}");
                assert_eq!(decode(&bytes[..position]), None, "{position} bytes");
            }
        }
    }

    #[test]
    fn only_the_last_put_is_stored_and_no_temporary_file_remains() {
        let folder = std::env::temp_dir().join(format!("splitbrain-disk-{}", std::process::id()));
        let (disk, files) = Disk::open(folder.clone()).unwrap();
        assert!(files.is_empty());
        let puts = [HardState::default(), state()].map(|state| FileOp::Put(File::State, state));
        disk.write(puts.into_iter()).unwrap();
        let (_, files) = Disk::open(folder.clone()).unwrap();
        assert_eq!(files.get(&File::State), Some(&state()));
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 1);
        fs::remove_dir_all(folder).unwrap();
    }
}

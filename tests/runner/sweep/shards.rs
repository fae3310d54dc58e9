//! The division of a long sweep into shards. Finished shards are recorded in a file, so that a second call
//! continues from there.
//!
//! The file has a line of JSON for each shard. The first line describes the sweep and the engine, because
//! shards of different sweeps or engines must not be added up. If the last line is incomplete because the
//! sweep was interrupted, that shard is run again.

use super::args::Args;
use super::sums::Sums;
use serde::{Deserialize, Serialize};
use splitbrain::swarm;
use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::path::Path;

/// The settings of a sweep.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
struct Sweep {
    seconds: u32,
    profile: String,
    without: Vec<String>,
    /// The fingerprint of a short run: another engine gives another number.
    engine: u64,
}

/// The results of the seeds from a number on.
#[derive(Serialize, Deserialize)]
struct Shard {
    from: u64,
    sums: Sums,
}

/// Returns the sums over all seeds. Shards in the file are read from there; the others are run with `sweep`
/// and added to the file.
pub(super) fn each(args: &Args, sweep: impl Fn(u64, u64) -> Sums) -> io::Result<Sums> {
    let mut sums = Sums::default();
    let Some(path) = &args.resume else {
        sums.add(sweep(args.common.from, args.common.count));
        return Ok(sums);
    };
    let (mut done, mut file) = open(path, args)?;
    let end = args.common.from + args.common.count;
    for from in (args.common.from..end).step_by(args.shard as usize) {
        let count = u64::from(args.shard).min(end - from);
        let known = done.iter().position(|shard| shard.from == from && shard.sums.seeds == count);
        let shard = match known {
            Some(position) => done.swap_remove(position),
            None => {
                let shard = Shard { from, sums: sweep(from, count) };
                let mut line = serde_json::to_string(&shard).map_err(io::Error::other)?;
                line.push('\n');
                file.write_all(line.as_bytes())?;
                shard
            }
        };
        sums.add(shard.sums);
    }
    Ok(sums)
}

/// Opens the file and reads the shards of an earlier call.
fn open(path: &Path, args: &Args) -> io::Result<(Vec<Shard>, File)> {
    let settings = Sweep {
        seconds: args.seconds,
        profile: args.sweep_profile().profile.name.into(),
        without: args.common.without.clone(),
        engine: swarm::fingerprint(1, 2),
    };
    let text = match std::fs::read_to_string(path) {
        Ok(text) => text,
        Err(why) if why.kind() == io::ErrorKind::NotFound => String::new(),
        Err(why) => return Err(why),
    };
    let mut file = OpenOptions::new().create(true).append(true).open(path)?;
    let mut lines = text.lines();
    match lines.next().map(serde_json::from_str::<Sweep>) {
        None => writeln!(file, "{}", serde_json::to_string(&settings).map_err(io::Error::other)?)?,
        Some(Ok(other)) if other == settings => {}
        Some(_) => {
            let why = format!(
                "{} holds another sweep, or one of another engine version: use another file",
                path.display()
            );
            return Err(io::Error::other(why));
        }
    }
    if !text.is_empty() && !text.ends_with('\n') {
        writeln!(file)?;
    }
    Ok((lines.filter_map(|line| serde_json::from_str(line).ok()).collect(), file))
}

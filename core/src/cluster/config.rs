//! How a cluster begins: its size, its network and disks, and the settings of its protocols.

use crate::base::chance::Ratio;
use crate::base::time::Span;
use crate::protocols::kv::Guests;
use crate::protocols::kv::server::{Host, Reads};
use crate::protocols::kv::store::Service;
use crate::protocols::mapreduce::{Disks, Engine};
use crate::protocols::raft::guest::Seating;
use crate::sim::{Quality, Settings};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// All that a run needs to begin.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Config {
    /// How many Raft servers, 1 to 101; a cluster with nodes of other kinds may have none.
    pub servers: u16,
    /// How many more servers stand by, which a change of the members can add; at most 101.
    #[serde(skip_serializing_if = "is_zero")]
    pub spares: u16,
    /// How many clients of the key/value service, 0 to 32.
    pub clients: u16,
    /// How many MapReduce workers, 0 to 32. With any there are a coordinator and a store too.
    pub workers: u16,
    /// How many nodes there are of each further kind, by the kind's name; at most 32 of each.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub others: BTreeMap<String, u16>,
    /// All chance is drawn from this number; at most 2^53 - 1, which JSON can hold exactly.
    pub seed: u64,
    /// The shortest and the longest time a message takes.
    pub latency: (Span, Span),
    /// How many messages in a thousand are lost.
    pub loss: u32,
    /// How many messages in a thousand arrive twice.
    pub duplication: u32,
    /// How many messages in a thousand take up to two seconds more.
    pub reordering: u32,
    /// The shortest and the longest time a write takes.
    pub disk_latency: (Span, Span),
    /// How often an idle leader sends heartbeats.
    pub heartbeat: Span,
    /// The shortest and the longest election time-out.
    pub election_timeout: (Span, Span),
    /// The size of a server's Raft state, in bytes, near which it takes a snapshot; `null` if it never does.
    pub max_raft_state: Option<u64>,
    /// The most bytes of a snapshot that one message carries; `null` if snapshots are sent whole.
    pub snapshot_chunk: Option<u32>,
    /// Whether a server asks if it would be elected before it raises its term.
    pub pre_vote: bool,
    /// Whether a leader that no majority answers steps down.
    pub check_quorum: bool,
    /// What keeps a repeated request from doing harm: sessions, or versions of the keys.
    #[serde(skip_serializing_if = "Service::is_usual")]
    pub service: Service,
    /// How reads are answered: by way of the log, by asking a majority who leads, under a lease, or locally, which
    /// switches the rule `reads-through-the-log` off.
    pub reads: Reads,
    /// The bound on clocks that leases rely on: by how many parts in a million one may gain on another.
    pub lease_drift: u32,
    /// How long a MapReduce task may be in progress before another worker gets it.
    pub task_timeout: Span,
    /// How long a MapReduce task must be in progress before an idle worker makes a backup attempt at it; `null` for none.
    pub backup_after: Option<Span>,
    /// Where maps keep their output.
    pub intermediate: Disks,
    /// Whether a MapReduce job dies with its coordinator, as in the paper, or a second one can take over, for which there must
    /// be servers: what the two share lives in their key/value service.
    pub coordinator: Coordination,
    /// Who executes what the servers have committed: the key/value service, or a tester that proposes commands itself.
    pub host: Host,
    /// The user's program that takes the seats of the servers; left out if they run our Raft.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<Program>,
    /// How that program is run.
    #[serde(skip_serializing_if = "Seating::is_default")]
    pub seating: Seating,
    /// The names of rules that are off from the beginning.
    pub without: Vec<String>,
    /// Who runs the programs of MapReduce that users write: brought by whoever opens the run, and no part of it.
    #[serde(skip)]
    pub engine: Engine,
    /// Runs the user's Raft that `program` names. The caller who opens the run supplies it, because a saved run has no code.
    #[serde(skip)]
    pub guests: Option<Guests>,
}

/// A user's program. Only who has the file can open the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Program {
    /// The name of its file, for people.
    pub name: String,
    /// The hash of its file.
    pub hash: String,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            servers: 5,
            spares: 0,
            clients: 2,
            workers: 4,
            others: BTreeMap::new(),
            seed: 42,
            latency: (Span::millis(8), Span::millis(16)),
            loss: 0,
            duplication: 0,
            reordering: 0,
            disk_latency: (Span::millis(1), Span::millis(4)),
            heartbeat: Span::millis(100),
            election_timeout: (Span::millis(300), Span::millis(600)),
            max_raft_state: None,
            snapshot_chunk: None,
            pre_vote: false,
            check_quorum: false,
            service: Service::default(),
            reads: Reads::Log,
            lease_drift: 10_000,
            task_timeout: Span::secs(10),
            backup_after: None,
            intermediate: Disks::Shared,
            coordinator: Coordination::Plain,
            host: Host::Service,
            program: None,
            seating: Seating::default(),
            without: Vec::new(),
            engine: Engine::default(),
            guests: None,
        }
    }
}

/// What becomes of a MapReduce job whose coordinator crashes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Coordination {
    /// It dies (§3.3).
    #[default]
    Plain,
    /// A standby takes over.
    Replicated,
}

fn is_zero(count: &u16) -> bool {
    *count == 0
}

impl Config {
    /// How many nodes there are of a further kind.
    pub fn other(&self, kind: &str) -> u16 {
        self.others.get(kind).copied().unwrap_or(0)
    }

    /// Refuses sizes and times that make no cluster, and says what would.
    pub fn check(&self) -> Result<(), String> {
        let most = |what: &str, n: u16, from: u16, to: u16| {
            if (from..=to).contains(&n) {
                Ok(())
            } else {
                Err(format!("a cluster cannot have {n} {what}: use {from} to {to}"))
            }
        };
        most("servers", self.servers, u16::from(self.others.is_empty()), 101)?;
        most(
            "spare servers",
            self.spares,
            0,
            if self.servers == 0 { 0 } else { 101 - self.servers.min(101) },
        )?;
        most("clients", self.clients, 0, 32)?;
        most("workers", self.workers, 0, 32)?;
        if self.seed >= 1 << 53 {
            return Err(format!("the seed {} is too large: use 0 to {}", self.seed, (1u64 << 53) - 1));
        }
        for (what, n) in
            [("loss", self.loss), ("duplication", self.duplication), ("reordering", self.reordering)]
        {
            if n > 1_000 {
                return Err(format!("{what} is {n} per mille: use 0 to 1000"));
            }
        }
        let ranges = [
            ("latency", self.latency),
            ("disk latency", self.disk_latency),
            ("election time-out", self.election_timeout),
        ];
        for (what, (from, to)) in ranges {
            if from > to || to > Span::secs(60) {
                return Err(format!(
                    "the {what} goes from {from} to {to}: it must not end before it begins, nor pass 60 s"
                ));
            }
        }
        for (what, span) in
            [("heartbeat", self.heartbeat), ("shortest election time-out", self.election_timeout.0)]
        {
            if span < Span::millis(1) || span > Span::secs(60) {
                return Err(format!("the {what} is {span}: use 1 ms to 60 s"));
            }
        }
        if let Some(limit) = self.max_raft_state
            && !(256..=1 << 32).contains(&limit)
        {
            return Err(format!(
                "a Raft state of {limit} bytes is no limit to keep: use 256 to {}, or null for no snapshots",
                1u64 << 32
            ));
        }
        if self.lease_drift > 1_000_000 {
            let drift = self.lease_drift;
            return Err(format!("clocks that drift apart by {drift} parts in a million: use 0 to 1000000"));
        }
        if self.service == Service::Versions && self.coordinator == Coordination::Replicated {
            return Err("coordinators that share their state need the service with sessions".into());
        }
        if self.program.is_some() && self.spares > 0 {
            return Err("a user's program has the members that it began with: use no spare servers".into());
        }
        let runs = self.guests.as_ref().map(Guests::program);
        if let Some(Program { name, hash }) = &self.program
            && runs != Some(hash)
        {
            return Err(format!(
                "the servers of this run are the program `{name}` (#{hash}): open that very file first, which is not part of the run"
            ));
        }
        if self.snapshot_chunk == Some(0) {
            return Err("a snapshot cannot be sent in chunks of no bytes: use 1 or more, or null".into());
        }
        if self.task_timeout < Span::millis(1) || self.task_timeout > Span::secs(3_600) {
            return Err(format!("the task time-out is {}: use 1 ms to an hour", self.task_timeout));
        }
        Ok(())
    }

    /// How its world begins.
    pub fn settings(&self) -> Settings {
        Settings { seed: self.seed, quality: self.quality(), disk_latency: self.disk_latency }
    }

    /// How well its links work at first.
    pub fn quality(&self) -> Quality {
        Quality {
            latency: self.latency,
            loss: Ratio::per_mille(self.loss),
            duplication: Ratio::per_mille(self.duplication),
            reordering: Ratio::per_mille(self.reordering),
            long_delay: (Span::millis(200), Span::secs(2)),
            replies: None,
        }
    }
}

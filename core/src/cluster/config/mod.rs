//! The configuration of a cluster: its size, its network and disks, and the settings of its protocols.

#[cfg(splitbrain_unstable)]
pub mod initial;
#[cfg(splitbrain_unstable)]
mod costs;
pub(super) mod mit;

use crate::addons::workshop::scripted::{Protocol, Runtime};
use crate::base::rng::Ratio;
use crate::base::time::Span;
use crate::protocols::kv::Guests;
use crate::protocols::kv::guest::GuestOptions;
use crate::protocols::kv::server::{Host, Reads};
use crate::protocols::kv::store::Service;
use crate::protocols::mapreduce::{Disks, Engine};
use crate::sim::{Quality, Settings};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
#[cfg(splitbrain_unstable)]
pub use costs::topology;
use serde::{Deserialize, Serialize};

/// The settings with which a run begins.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Config {
    /// The number of Raft servers, 1 to 101. It may be 0 if the cluster has `others` or a `protocol`, or only runs MapReduce.
    pub servers: u16,
    /// The number of spare servers, which a membership change can add. Servers and spares together are at most 101.
    #[serde(skip_serializing_if = "is_default")]
    pub spares: u16,
    /// The number of clients of the key/value service, 0 to 32.
    pub clients: u16,
    /// The number of MapReduce workers, 0 to 32. A cluster with workers also has a coordinator and a store.
    pub workers: u16,
    /// The number of nodes of each other kind, by the kind's name; at most 32 of each.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub others: BTreeMap<String, u16>,
    /// A protocol that a user has written. A cluster with one has only the nodes that run it, and their client.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub protocol: Option<Protocol>,
    /// The seed of all random numbers; at most 2^53 - 1, which JSON can hold exactly.
    pub seed: u64,
    /// The shortest and the longest time a message takes.
    pub latency: (Span, Span),
    /// The share of messages that are lost, per mille.
    pub loss: u32,
    /// The share of messages that arrive twice, per mille.
    pub duplication: u32,
    /// The share of messages that take up to two seconds longer, per mille.
    pub reordering: u32,
    /// The shortest and the longest time a write takes.
    pub disk_latency: (Span, Span),
    /// The interval between the heartbeats of an idle leader.
    pub heartbeat: Span,
    /// The shortest and the longest election timeout.
    pub election_timeout: (Span, Span),
    /// The size of a server's Raft state, in bytes, near which it takes a snapshot; `null` if it never does.
    pub max_raft_state: Option<u64>,
    /// The most bytes of a snapshot that one message carries; `null` if snapshots are sent whole.
    pub snapshot_chunk: Option<u32>,
    /// The most entries that one message carries; left out if a follower is sent all that it lacks at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entries_per_message: Option<u32>,
    /// True if a server asks whether it would be elected before it raises its term.
    pub pre_vote: bool,
    /// True if a leader steps down when no majority answers it.
    pub check_quorum: bool,
    /// The protection against repeated requests: client sessions, or versions of the keys.
    #[serde(skip_serializing_if = "Service::is_usual")]
    pub service: Service,
    /// The way to answer reads: through the log, after a majority has confirmed the leader, under a lease, or locally. Local reads
    /// switch the rule `reads-through-the-log` off.
    pub reads: Reads,
    /// The largest drift between two clocks that leases allow for, in parts per million.
    pub lease_drift: u32,
    /// The interval at which a leader looks whether its lease has ended; left out if it looks at every read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lease_look: Option<Span>,
    /// The timeout after which a MapReduce task is given to another worker.
    pub task_timeout: Span,
    /// The time after which an idle worker may begin a backup attempt at a running task; `null` for no backups.
    pub backup_after: Option<Span>,
    /// The disks on which map tasks keep their output.
    pub intermediate: Disks,
    /// One MapReduce coordinator as in the paper, or two. Two need servers, because they keep their state in the key/value service.
    pub coordinator: Coordination,
    /// The host that executes committed commands: the key/value service, or a tester that proposes commands itself.
    pub host: Host,
    /// The guest, a user's own Raft program, that all servers run; left out if they run our Raft.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<Program>,
    /// The options with which the guest is run.
    #[serde(skip_serializing_if = "GuestOptions::is_default")]
    pub seating: GuestOptions,
    /// The names of rules that are off from the beginning.
    pub without: Vec<String>,
    /// The names of the properties of progress that are checked in this run. Otherwise only sweeps check them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub judged: Vec<String>,
    /// True if a new leader appends a no-op entry, so that it commits the entries of earlier terms without waiting for a command (§8).
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "is_default")]
    pub no_op: bool,
    /// True if the run's fingerprint leaves out the texts and lines of the errors in users' code, which a later release may word otherwise.
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "is_default")]
    pub stable_fingerprint: bool,
    /// The state in which each server starts; empty if all start with empty logs.
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub logs: Vec<initial::ServerState>,
    /// The bytes that each node can send in a second, and also receive; left out for no limit.
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bandwidth: Option<u64>,
    /// The bytes that each disk can write in a second; left out for no limit.
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disk_bandwidth: Option<u64>,
    /// The racks or regions in which the nodes stand; left out if all links are alike.
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub topology: Option<topology::Topology>,
    /// True if waiting entries share a disk write and a message (dissertation §10.2.2).
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "is_default")]
    pub batching: bool,
    /// True if a leader writes entries to its disk while it sends them to its followers (dissertation §10.2.1).
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "is_default")]
    pub parallel_write: bool,
    /// The design of MapReduce: that of MIT's lab, or that of the paper.
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "is_default")]
    pub map_reduce: MapReduce,
    /// True if a free worker gets a waiting task at once. The paper's MapReduce always does that.
    #[cfg(splitbrain_unstable)]
    #[serde(skip_serializing_if = "is_default")]
    pub long_poll: bool,
    /// Runs the MapReduce programs that users write. The caller who opens the run supplies it; it is not saved with the run.
    #[serde(skip)]
    pub engine: Engine,
    /// Runs the guest that `program` names. The caller who opens the run supplies it, because a saved run has no code.
    #[serde(skip)]
    pub guests: Option<Guests>,
    /// Loads `protocol`. The caller who opens the run supplies it; it is not saved with the run.
    #[serde(skip)]
    pub runtime: Runtime,
    #[cfg(splitbrain_unstable)]
    #[doc(hidden)]
    #[serde(skip)]
    pub non_exhaustive: crate::base::unstable::NonExhaustive,
}

/// Identifies the file of a guest, a user's own Raft program. A run with a guest can be opened only with that file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Program {
    /// The name of the file, for messages to the user.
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
            protocol: None,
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
            entries_per_message: None,
            pre_vote: false,
            check_quorum: false,
            service: Service::default(),
            reads: Reads::Log,
            lease_drift: 10_000,
            lease_look: None,
            task_timeout: Span::secs(10),
            backup_after: None,
            intermediate: Disks::Shared,
            coordinator: Coordination::Plain,
            host: Host::Service,
            program: None,
            seating: GuestOptions::default(),
            without: Vec::new(),
            judged: Vec::new(),
            engine: Engine::default(),
            guests: None,
            runtime: Runtime::default(),
            #[cfg(splitbrain_unstable)]
            no_op: false,
            #[cfg(splitbrain_unstable)]
            logs: Vec::new(),
            #[cfg(splitbrain_unstable)]
            stable_fingerprint: false,
            #[cfg(splitbrain_unstable)]
            bandwidth: None,
            #[cfg(splitbrain_unstable)]
            disk_bandwidth: None,
            #[cfg(splitbrain_unstable)]
            topology: None,
            #[cfg(splitbrain_unstable)]
            batching: false,
            #[cfg(splitbrain_unstable)]
            parallel_write: false,
            #[cfg(splitbrain_unstable)]
            map_reduce: MapReduce::Lab,
            #[cfg(splitbrain_unstable)]
            long_poll: false,
            #[cfg(splitbrain_unstable)]
            non_exhaustive: crate::base::unstable::NON_EXHAUSTIVE,
        }
    }
}

/// The choice between a single MapReduce coordinator and a replicated one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Coordination {
    /// A job is lost when its coordinator crashes (§3.3).
    #[default]
    Plain,
    /// A standby takes over when the coordinator crashes.
    Replicated,
}

/// The design that MapReduce follows.
#[cfg(splitbrain_unstable)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum MapReduce {
    /// MIT's lab: tasks time out one by one, and reduce tasks begin after the last map task.
    #[default]
    Lab,
    /// The paper: the coordinator pings workers, maps run near their input, and reduce tasks fetch while maps run.
    Paper,
}

/// Returns true for a field that has the default value of its type. Saved runs omit such fields.
pub(super) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Config {
    /// Returns the number of nodes of a kind in [`Config::others`], such as `participant`; 0 if the kind is not listed.
    pub fn other(&self, kind: &str) -> u16 {
        self.others.get(kind).copied().unwrap_or(0)
    }

    /// Checks that the settings are in range and fit together. The error says what is allowed.
    pub fn check(&self) -> Result<(), String> {
        // Fails unless `n`, the number of nodes of the kind `what`, is between `from` and `to`.
        let in_range = |what: &str, n: u16, from: u16, to: u16| {
            if (from..=to).contains(&n) {
                Ok(())
            } else {
                Err(format!("a cluster cannot have {n} {what}: use {from} to {to}"))
            }
        };
        let has_built_in_nodes =
            (self.servers, self.clients, self.workers) != (0, 0, 0) || !self.others.is_empty();
        if self.protocol.is_some() && has_built_in_nodes {
            return Err(
                "a cluster with a protocol has no other nodes: use 0 servers, clients and workers".into()
            );
        }
        // A user's protocol must load without an error.
        self.loaded().map_err(|error| format!("{error}"))?;
        // A cluster needs a server, unless it has nodes of other kinds or a user's protocol, or only runs jobs.
        let only_runs_jobs = self.workers > 0
            && self.clients == 0
            && self.coordinator == Coordination::Plain
            && self.program.is_none();
        let fewest_servers = u16::from(self.others.is_empty() && self.protocol.is_none() && !only_runs_jobs);
        in_range("servers", self.servers, fewest_servers, 101).map_err(|why| {
            match (self.servers, self.workers) {
                (0, 1..) => why + ", or run only jobs, with `clients: 0` and a plain coordinator",
                _ => why,
            }
        })?;
        let most_spares = if self.servers == 0 { 0 } else { 101 - self.servers.min(101) };
        in_range("spare servers", self.spares, 0, most_spares)?;
        in_range("clients", self.clients, 0, 32)?;
        in_range("workers", self.workers, 0, 32)?;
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
            ("election timeout", self.election_timeout),
        ];
        for (what, (from, to)) in ranges {
            if from > to || to > Span::secs(60) {
                return Err(format!(
                    "the {what} goes from {from} to {to}: it must not end before it begins, nor pass 60 s"
                ));
            }
        }
        for (what, span) in
            [("heartbeat", self.heartbeat), ("shortest election timeout", self.election_timeout.0)]
        {
            if span < Span::millis(1) || span > Span::secs(60) {
                return Err(format!("the {what} is {span}: use 1 ms to 60 s"));
            }
        }
        if let Some(limit) = self.max_raft_state
            && !(256..=1 << 32).contains(&limit)
        {
            return Err(format!(
                "a snapshot threshold of {limit} bytes is out of range: use 256 to {}, or null for no snapshots",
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
            return Err("a user's program does not support membership changes: use no spare servers".into());
        }
        #[cfg(splitbrain_unstable)]
        if self.program.is_some() && self.no_op {
            return Err(
                "a user's program decides itself whether it appends a no-op entry: switch that setting off"
                    .into(),
            );
        }
        // `Guests::program` is the hash of the guest's file that the caller has loaded.
        if self.seating.service && (self.program.is_none() || self.host != Host::Service || self.workers > 0)
        {
            return Err(
                "a user's own service needs its `program`, and a cluster without a tester or workers".into(),
            );
        }
        let loaded_hash = self.guests.as_ref().map(Guests::program);
        if let Some(Program { name, hash }) = &self.program
            && loaded_hash != Some(hash)
        {
            return Err(format!(
                "the servers of this run are the program `{name}` (#{hash}): open that file first, because the run does not contain it"
            ));
        }
        if self.snapshot_chunk == Some(0) {
            return Err("a snapshot cannot be sent in chunks of no bytes: use 1 or more, or null".into());
        }
        if self.entries_per_message == Some(0) {
            return Err("a message must have room for an entry: use 1 or more, or null for no limit".into());
        }
        if let Some(every) =
            self.lease_look.filter(|&every| every < Span::millis(1) || every > Span::secs(60))
        {
            return Err(format!(
                "a leader checks its lease every {every}: use 1 ms to 60 s, or null for every read"
            ));
        }
        if !self.judged.is_empty() && (self.servers == 0 || self.program.is_some()) {
            return Err(
                "liveness is checked only if the servers run the built-in Raft: leave out `judged`".into()
            );
        }
        self.judged.iter().try_for_each(|name| super::progress::named(name).map(drop))?;
        if self.task_timeout < Span::millis(1) || self.task_timeout > Span::secs(3_600) {
            return Err(format!("the task timeout is {}: use 1 ms to an hour", self.task_timeout));
        }
        #[cfg(splitbrain_unstable)]
        self.check_costs()?;
        Ok(())
    }

    /// Returns the part of the configuration that the simulator needs: the seed, the quality of links and the latency of disks.
    pub fn settings(&self) -> Settings {
        Settings { seed: self.seed, quality: self.quality(), disk_latency: self.disk_latency }
    }

    /// Returns the longest time that a small message takes at the beginning, between the sites that are farthest apart.
    pub fn longest_latency(&self) -> Span {
        #[cfg(splitbrain_unstable)]
        if let Some(longest) = self.topology.as_ref().and_then(|all| all.round_trips.iter().flatten().max()) {
            return self.latency.1 + Span(longest.0 / 2);
        }
        self.latency.1
    }

    /// Returns the quality that all links have at the beginning. It obeys the assumptions of the cluster's protocol.
    pub fn quality(&self) -> Quality {
        let quality = Quality {
            latency: self.latency,
            loss: Ratio::per_mille(self.loss),
            duplication: Ratio::per_mille(self.duplication),
            reordering: Ratio::per_mille(self.reordering),
            // The extra delay of a reordered message.
            long_delay: (Span::millis(200), Span::secs(2)),
            // Replies travel as requests do.
            replies: None,
        };
        match self.assuming() {
            Some(program) => super::protocol::within(quality, program.assumptions()),
            None => quality,
        }
    }
}

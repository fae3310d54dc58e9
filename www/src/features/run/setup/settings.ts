// The settings of a new run, in groups, and the groups that each system shows first.

import type { Config } from "splitbrain";
import type { System } from "../../../model/fault-table.js";

export interface Setting<T = unknown> {
  readonly label: string;
  readonly title?: string;
  /** The values to choose from, with their names. Other settings are numbers, or a shortest and a longest time. */
  readonly choices?: Readonly<Record<`${NonNullable<T> & (string | boolean)}`, string>>;
  readonly min?: number;
  readonly max?: number;
  /** How many of the engine's units the unit in the label has. */
  readonly unit?: number;
  /** Whether fractions of that unit are refused. */
  readonly isWhole?: boolean;
  /** What an empty field means. Other fields must not be empty. */
  readonly empty?: string;
}

const MS = 1000;
const ON_OFF = { false: "off", true: "on" };

/** The engine leaves these settings out of a configuration while they have these values. */
export const OMITTED = {
  spares: 0,
  noOp: false,
  batching: false,
  parallelWrite: false,
  service: "sessions",
  mapReduce: "lab",
} as const satisfies Partial<Config>;

export type Group = { readonly [K in keyof Config]?: Setting<Config[K]> };

export const NODES: Group = {
  servers: { label: "Servers", max: 9 },
  spares: { label: "Spare servers", title: "They stand by, until a change of the members adds them (§6)", max: 6 },
  clients: { label: "Clients", max: 6 },
  workers: { label: "MapReduce workers", max: 10 },
  seed: { label: "Seed", max: Number.MAX_SAFE_INTEGER },
};

/** The further kinds of node of a sharded service, by their names in `Config.others`. */
export const SHARD_NODES: Readonly<Record<string, Setting>> = {
  replica: {
    label: "Groups",
    title: "Each group is a Raft cluster of three replicas",
    min: 1,
    max: 5,
    unit: 3,
    isWhole: true,
  },
  controller: { label: "Controllers", title: "They move shards between the groups", min: 1, max: 3 },
  user: { label: "Clients", min: 1, max: 6 },
};

export const GROUPS = {
  Raft: {
    heartbeat: { label: "Heartbeat every, ms", min: 1, max: 10_000, unit: MS },
    electionTimeout: { label: "Election timeout, ms", unit: MS },
    preVote: {
      label: "Pre-votes",
      title:
        "A server asks whether it would be elected before it raises its term, so a server that rejoins does not disrupt the leader",
      choices: ON_OFF,
    },
    checkQuorum: {
      label: "Leader checks its quorum",
      title: "A leader that no majority answers steps down",
      choices: ON_OFF,
    },
    noOp: {
      label: "New leader adds a no-op",
      title:
        "A new leader appends an empty entry, so it commits the entries of earlier terms without waiting for a command (§8)",
      choices: ON_OFF,
    },
    batching: {
      label: "Batching",
      title: "Entries that arrive during a disk write share the next write and one message (dissertation §10.2.2)",
      choices: ON_OFF,
    },
    parallelWrite: {
      label: "Parallel write",
      title: "The leader sends entries to its followers while it writes them to its own disk (dissertation §10.2.1)",
      choices: ON_OFF,
    },
    entriesPerMessage: {
      label: "Entries in a message",
      title: "The most entries that a leader sends in one message; empty for all that the follower lacks",
      min: 1,
      max: 4e9,
      empty: "all",
    },
  },
  "Key/value service": {
    service: {
      label: "Key/value service",
      title:
        "With sessions the servers remember each client's last request (§8). " +
        "With versions a put names the version that it replaces, as in the course since 2025",
      choices: { sessions: "with sessions", versions: "with versions" },
    },
    reads: {
      label: "Reads",
      title:
        "Through the log; after a majority has confirmed the leader; without asking while a lease lasts; or at once from any server, which can be stale",
      choices: {
        log: "through the log",
        "read-index": "ReadIndex",
        lease: "under a lease",
        local: "local, maybe stale",
      },
    },
    leaseLook: {
      label: "Check the lease every, ms",
      title:
        "With reads under a lease: how often a leader checks whether its lease has expired; empty to check at every read",
      min: 1,
      unit: MS,
      empty: "read",
    },
    maxRaftState: {
      label: "Snapshot threshold, bytes",
      title: "A server whose log grows near this size takes a snapshot; empty for never (§7)",
      min: 256,
      max: 4e9,
      empty: "never",
    },
    snapshotChunk: {
      label: "Snapshot chunk, bytes",
      title: "The most bytes of a snapshot in one message; empty to send it whole",
      min: 1,
      max: 4e9,
      empty: "whole",
    },
  },
  MapReduce: {
    mapReduce: {
      label: "Jobs run",
      title:
        "In the paper, maps run near their input, reduce tasks fetch while maps still run, and the coordinator pings the workers",
      choices: { lab: "as in the lab", paper: "as in the paper" },
    },
    coordinator: {
      label: "Coordinator",
      title: "Plain: a crash of the coordinator ends the job (§3.3). Replicated: the Raft servers keep its state",
      choices: { plain: "plain", replicated: "replicated" },
    },
    backupAfter: {
      label: "Backup tasks after, s",
      title:
        "Near the end of a job, a task that has run for this long is also given to a second worker (§3.6); empty for never",
      min: 0.001,
      max: 3600,
      unit: 1e6,
      empty: "off",
    },
  },
  "Network and disks": {
    latency: { label: "Network, one hop, ms", unit: MS },
    diskLatency: { label: "Disk write, ms", unit: MS },
    loss: { label: "Messages lost, in 1000", max: 1000 },
    duplication: { label: "Messages duplicated, in 1000", max: 1000 },
    reordering: { label: "Messages reordered, in 1000", max: 1000 },
  },
} satisfies Record<string, Group>;
export type GroupName = keyof typeof GROUPS;

/** The group that is unfolded for each system. */
export const FIRST_GROUP: Readonly<Record<System, GroupName>> = {
  raft: "Raft",
  kv: "Key/value service",
  shards: "Raft",
  mapreduce: "MapReduce",
  protocol: "Raft",
};

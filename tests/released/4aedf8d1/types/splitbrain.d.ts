/// <reference lib="esnext.disposable" />
/* tslint:disable */
/* eslint-disable */

/** A node's number, or its name: `S1`, `C1`, `coordinator`, `store`, `W1`. */
export type NodeRef = NodeId | string;

/** An argument in which each node may be given by its name. */
export type WithNames<T> = {
    [K in keyof T]: K extends "node" | "client" | "from" | "to" | "vote" ? T[K] | string
        : K extends "voters" ? NodeRef[]
        : K extends "groups" ? NodeRef[][]
        : WithNames<T[K]>;
};



/** The settings with which a run begins. Missing ones are as in `Playground.defaultConfig()`. */
export interface Config {
    /** Raft servers, 1 to 101; 0 with a `protocol`, or with workers, a plain coordinator and no clients. */
    servers: number;
    /** Spare servers, which a membership change can add. */
    spares?: number;
    /** Clients of the key/value service, 0 to 32. */
    clients: number;
    /** MapReduce workers, 0 to 32; with none there is no MapReduce at all. */
    workers: number;
    /**
     * Nodes of each further kind, by the kind's name: `{"participant": 3}`. A sharded service has `replica` (three for each group),
     * `controller` and `user`. Only `splitbrain/extras` runs one.
     */
    others?: Record<string, number>;
    /**
     * A protocol in JavaScript, and the number of nodes that run it, 1 to 25. The cluster then has no servers, clients and workers. With `quiet`
     * the requests that it plans are left out. Only `splitbrain/extras` runs one: see `setProtocolInterpreter`.
     */
    protocol?: { nodes: number; script: { code: string }; quiet?: boolean };
    /** The seed of all random numbers, 0 to 2^53 - 1. */
    seed: number;
    /** The shortest and the longest time a message takes. */
    latency: [Micros, Micros];
    /** How many messages in a thousand are lost. */
    loss: number;
    /** How many messages in a thousand arrive twice. */
    duplication: number;
    /** How many messages in a thousand take up to two seconds more. */
    reordering?: number;
    /** The shortest and the longest time a write takes. */
    diskLatency: [Micros, Micros];
    /** How often an idle leader sends heartbeats. */
    heartbeat: Micros;
    /** The shortest and the longest election timeout. */
    electionTimeout: [Micros, Micros];
    /** The size of a server's Raft state, in bytes, near which it takes a snapshot; null if it never does. */
    maxRaftState?: number | null;
    /** The most bytes of a snapshot that one message carries; null if snapshots are sent whole. */
    snapshotChunk?: number | null;
    /** The most entries that one message carries; null if a follower is sent all that it lacks at once. */
    entriesPerMessage?: number | null;
    /** Whether a server asks if it would be elected before it raises its term. */
    preVote?: boolean;
    /** Whether a leader that no majority answers steps down. */
    checkQuorum?: boolean;
    /** Whether a new leader appends a no-op entry, and so commits the entries of earlier terms without waiting for a command. */
    noOp?: boolean;
    /** The state in which each server starts. `log` has the term of each entry, and `term` is by default the highest of all. */
    logs?: { log?: number[]; term?: number; vote?: NodeId; commit?: number; leader?: boolean; crashed?: boolean }[];
    /** The protection against repeated requests: sessions, or versions of the keys, as in MIT's labs since 2025. */
    service?: "sessions" | "versions";
    /** How reads are answered: by way of the log, by asking a majority who leads, under a lease, or locally, against the rules. */
    reads?: "log" | "read-index" | "lease" | "local";
    /** The largest drift between two clocks that leases allow for, in parts per million. */
    leaseDrift?: number;
    /** How often a leader looks whether its lease has ended; null if it looks at every read. */
    leaseLook?: Micros | null;
    /** The properties of progress that are checked in this run: `leader-in-time`, `followers-in-time`, `hand-over-in-time`, `leader-stays`. */
    judged?: string[];
    /** The guest, a user's own Raft program, that all servers run: see `setGuestProgram`. */
    program?: { name: string; hash: string };
    /**
     * The options with which the guest is run. Set the first three for a new run: the servers' dates differ by about an hour each,
     * `Snapshot` is called between two commands, as in MIT's tests, and a goroutine that waits in a loop lets the others run.
     * With `service` the program is a whole key/value service, and the clients run its `Clerk`.
     */
    seating?: { datesApart?: boolean; snapshotsBetween?: boolean; parksBusyWaits?: boolean; delaysGoroutines?: boolean; service?: boolean };
    /** How long a MapReduce task may be in progress before another worker gets it. */
    taskTimeout?: Micros;
    /** How long a task must be in progress before an idle worker makes a backup attempt at it; null for none. */
    backupAfter?: Micros | null;
    /** Where maps keep their output: in the shared file system, or on the disk of the worker that ran them. */
    intermediate?: "shared" | "local";
    /** Whether a job dies with its coordinator, or a standby takes over. */
    coordinator?: "plain" | "replicated";
    /** The host that executes committed commands: the service, or a tester that proposes commands itself. */
    host?: "service" | "tester";
    /** The names of rules that are off from the beginning. */
    without?: string[];
    /**
     * Whether the run's fingerprint leaves out the texts and lines of errors in users' code, which a later release may word otherwise.
     * Set it for a new run.
     */
    stableFingerprint?: boolean;
    /** The bytes that each node can send in a second, and also receive: 1,000 to 10^12, or null for no limit. */
    bandwidth?: number | null;
    /** The bytes that each disk can write in a second; null for no limit. */
    diskBandwidth?: number | null;
    /** The racks or regions in which the nodes stand. See also `Playground.preset`. */
    topology?: Topology | null;
    /** Whether waiting entries share a disk write and a message. */
    batching?: boolean;
    /** Whether a leader writes entries to its disk while it sends them to its followers. */
    parallelWrite?: boolean;
    /** Whether MapReduce works as in MIT's lab, or as in the paper. */
    mapReduce?: "lab" | "paper";
    /** Whether a free worker gets a waiting task at once. The paper's MapReduce always does that. */
    longPoll?: boolean;
}

/** The names that `Playground.preset` takes. */
export type PresetName = "one-data-centre" | "three-regions" | "five-regions" | "racks";

/** The settings of a preset. */
export type Preset = Pick<Config, "latency" | "diskLatency" | "electionTimeout" | "bandwidth" | "diskBandwidth" | "topology">;

/** The sites of a cluster. A site is a rack or a region. */
export interface Topology {
    /** The names of 1 to 32 sites. */
    sites: string[];
    /** The round trip between each two sites: the same in both directions, and 0 within a site. Half of it is added to `latency`. */
    roundTrips: Micros[][];
    /** The sites of nodes: `{ S1: "East US" }`. Otherwise the first node of each kind is in the first site, the second in the second, and so on. */
    placement?: Record<string, string>;
    /** The bytes that a site can send to all others in a second, and also receive from them; null for no limit. */
    bandwidth?: number | null;
}

/** One thing done to the cluster. Ratios are per mille. */
export type Action =
| Fault
| { do: "speed"; node: NodeId; percent: number }
| { do: "get"; client: NodeId; key: string }
| { do: "put" | "append"; client: NodeId; key: string; value: string }
| { do: "cas"; client: NodeId; key: string; expected?: string | null; value: string }
| { do: "delete"; client: NodeId; key: string }
| { do: "put-at"; client: NodeId; key: string; value: string; version: number }
| { do: "lock" | "unlock"; client: NodeId; key: string }
| { do: "load"; client: NodeId; every: Micros; keys: number; writes: number; hot?: number; cas?: number; deletes?: number; locks?: number }
| { do: "concurrent"; client: NodeId; requests: number; writes: number; valueBytes?: number }
| { do: "quiet"; client: NodeId }
| { do: "start"; node: NodeId; command: string }
| { do: "snapshot"; node: NodeId; index: number }
| { do: "transfer"; node: NodeId; to: NodeId }
| { do: "members"; node: NodeId; voters: NodeId[]; single?: boolean }
| { do: "ask"; node: NodeId; what: string }
| { do: "request"; node: NodeId; what: string; value: string }
| { do: "join" | "leave"; node: NodeId; group: number }
| { do: "network"; mode: "reliable" | "unreliable" | "reordering" }
| { do: "rule"; rule: string; on: boolean };

/** A duration in microseconds. */
type Span = Micros;
/** The shortest and the longest duration. */
type Range = [Span, Span];
/** A link delivers its messages, loses them, or keeps them until it is opened. */
type Gate = "open" | "cut" | "hold";
/** The `id` of one of `frame().flights`. */
type FlightId = number;
type FlightAction = "drop" | "duplicate" | "corrupt" | "deliver" | "hold" | "release" | { delay: Span } | { hurry: Span };

/** @deprecated These are Rust's names, in which release 1.0 wrote `Fault`. */
type Option<T> = T | null;
type Vec<T> = T[];
type String = string;
type i32 = number;
type u32 = number;
type u64 = number;



/** Virtual time: integer microseconds since the run began. */
export type Micros = number;
/** A node's number: servers first, from 0, then clients, the coordinator, the store, the workers. */
export type NodeId = number;



/** What a call throws if it cannot use its arguments. The call has then changed nothing. */
export interface EngineError extends Error {
    code: "invalid-argument" | "invalid-saved-run" | "invalid-story" | "invalid-file" | "refused";
    /** For `invalid-story`: the line, from 1, and the message without it. */
    line?: number;
    reason?: string;
}


/**
 * A branch of a run. A new branch begins when a user actions in the past.
 */
export interface Branch {
    /**
     * Its number, from 0.
     */
    id: number;
    /**
     * The branch from which it was forked; null for the first branch.
     */
    parent: number | null;
    /**
     * The moment at which it was forked.
     */
    forkedAt: Moment | null;
    /**
     * The action with which it began.
     */
    label: string;
    /**
     * The last moment that it has reached.
     */
    end: Moment;
    /**
     * True if this is the current branch.
     */
    current: boolean;
}

/**
 * A client that is not down.
 */
export interface Client {
    /**
     * The name of its session: the client's name, and the number of its life if it has crashed before.
     */
    session: string;
    /**
     * The client's incarnation: how often it has booted.
     */
    life: number;
    /**
     * The number that its next operation will have.
     */
    next: number;
    /**
     * The server that replied last, which is probably the leader.
     */
    leaderHint: NodeId | null;
    /**
     * Its random load, if it has one.
     */
    load: Load | null;
    /**
     * Its concurrent load, while it has one or still waits for answers to it.
     */
    concurrent?: ConcurrentLoad;
    /**
     * The locks that it has or wants.
     */
    locks: Lock[];
    /**
     * The operation for which it waits.
     */
    pending: Pending | null;
    /**
     * The number of operations that are queued behind that one.
     */
    queued: number;
    /**
     * The first eight of them, as users type them.
     */
    queue: string[];
}

/**
 * A client's session, with its last command.
 */
export interface Session {
    /**
     * The client.
     */
    client: NodeId;
    /**
     * The client's incarnation, from 1.
     */
    life: number;
    /**
     * The number of its last command.
     */
    number: number;
    /**
     * The reply to that command.
     */
    reply: string | null;
}

/**
 * A coordinator's role among its replicas.
 */
export interface Coordinator {
    /**
     * Its role: alone, in charge, taking over, or standing by.
     */
    seat: "alone" | "standby" | "taking-over" | "in-charge";
    /**
     * The latest epoch that it knows. The epoch grows by one each time a coordinator takes charge.
     */
    epoch: number;
    /**
     * The number of the job that was lost with its coordinator, until another job is accepted.
     */
    died: number | null;
    /**
     * True if a job was submitted that has no number yet.
     */
    claiming: boolean;
}

/**
 * A disk write that is not finished.
 */
export interface Write {
    /**
     * The time at which the node began the write.
     */
    startedAt: Micros;
    /**
     * The time at which the write will be durable; null while the disk is stalled.
     */
    doneAt: Micros | null;
    /**
     * A few words that say what is written.
     */
    what: string;
}

/**
 * A fault that led to a step without being among its causes, such as the crash before an election timeout.
 */
export interface BlamedFault {
    /**
     * The number of the fault's own step.
     */
    number: number;
    /**
     * The time of the fault.
     */
    at: Micros;
    /**
     * A sentence that names the fault and its effect.
     */
    text: string;
}

/**
 * A file that can be read.
 */
export interface StoredFile {
    /**
     * The name, for example `job-1/mr-3-7`.
     */
    name: string;
    /**
     * The node on whose disk it is.
     */
    at: NodeId;
    /**
     * The length in bytes.
     */
    bytes: number;
}

/**
 * A forecast of the run, which holds if the user does not act.
 */
export interface Ahead {
    /**
     * The time up to which the forecast goes.
     */
    until: Micros;
    /**
     * The marks that the timeline will get.
     */
    marks: Mark[];
}

/**
 * A group of replicas.
 */
export interface ShardGroup {
    /**
     * Its number, from 1.
     */
    group: number;
    /**
     * Its replicas.
     */
    replicas: NodeId[];
    /**
     * Each shard as the group has it, after the most commands that any of its replicas has applied.
     */
    shards: HeldShard[];
}

/**
 * A job as the page submits it.
 */
export interface JobInput {
    /**
     * The program. A `module` has the whole programming model, and needs `splitbrain/extras`. A `script` has that of release 1.0.
     */
    app: "word-count" | "inverted-index" | "sort" | "url-frequency" | "reverse-links" | "map-timing" | "reduce-timing" | "job-count" | "early-exit" | "crash" | { grep: { pattern: string } } | { script: { code: string } } | { module: { code: string; files?: Record<string, string>; params?: Record<string, string> } };
    /**
     * The number of reduce tasks, and so of output files: 1 to 1,000.
     */
    reduceTasks: number;
    /**
     * The records that the map function gets: whole inputs, which is the default, or single lines.
     */
    records?: "whole" | "lines";
    /**
     * True if a map task combines its pairs before it writes them, provided that the program can.
     */
    combine?: boolean;
    /**
     * True if a record is left out after the program has failed on it twice. If false, repeated failures make the job fail.
     */
    skipBadRecords?: boolean;
    /**
     * The inputs. Each input is one map task.
     */
    inputs: Text[];
}

/**
 * A job that is running or has ended.
 */
export interface Job {
    /**
     * Its number.
     */
    id: number;
    /**
     * The program's name.
     */
    app: string;
    /**
     * The source code, if the user wrote the program.
     */
    code: string | null;
    /**
     * The stage that the job has reached. A chain of jobs is done only after its last one.
     */
    phase: "loading" | "map" | "reduce" | "done" | "failed";
    /**
     * The number of inputs that are in the shared file system.
     */
    loaded: number;
    /**
     * The map tasks, by number.
     */
    maps: Task[];
    /**
     * The reduce tasks, by number.
     */
    reduces: Task[];
    /**
     * The time at which the job was submitted.
     */
    submittedAt: Micros;
    /**
     * The time at which the job ended.
     */
    doneAt: Micros | null;
    /**
     * The number of times that a task became idle again because of a timeout.
     */
    reissued: number;
    /**
     * The number of backup attempts that were started.
     */
    backups: number;
    /**
     * The number of completed maps that ran again because their output was lost.
     */
    lost: number;
    /**
     * The reason why the job failed, if it did.
     */
    failure: Failure | null;
    /**
     * The counters of the completed tasks.
     */
    counters: Counter[];
    /**
     * True if the output equals that of a sequential run; null until that is known.
     */
    equal: boolean | null;
    /**
     * True if the run may differ on another machine: a program has reached a limit that depends on the machine, or was not
     * run because there is no interpreter.
     */
    unportable: boolean;
}

/**
 * A key of a store. Long texts are cut and end in "…", unless the query has `whole`.
 */
export interface StoredKey {
    /**
     * The key.
     */
    key: string;
    /**
     * Its value.
     */
    value: string;
    /**
     * Its version; 0 in a service without versions.
     */
    version: number;
    /**
     * The index of the entry that wrote it last, if that is among the last 64.
     */
    written: number | null;
}

/**
 * A leader's record of one follower's log.
 */
export interface FollowerProgress {
    /**
     * The follower.
     */
    peer: NodeId;
    /**
     * The index of the next entry to send. This is a guess.
     */
    nextIndex: number;
    /**
     * The highest index that is known to be replicated on the follower.
     */
    matchIndex: number;
    /**
     * The mode in which the leader sends entries to this follower.
     */
    sending: "replicating" | "probing" | "installing";
}

/**
 * A load that keeps many requests open.
 */
export interface ConcurrentLoad {
    /**
     * The number of requests that it keeps open; 0 once it has been stopped.
     */
    requests: number;
    /**
     * The share of puts, per mille. The other operations are gets.
     */
    writes: number;
    /**
     * The length to which values are padded.
     */
    valueBytes: number;
    /**
     * The number of requests that are open now.
     */
    open: number;
}

/**
 * A lock that a client has, waits for or gives back.
 */
export interface Lock {
    /**
     * Its key.
     */
    key: string;
    /**
     * The client's progress with the lock, for example `has it`.
     */
    state: string;
    /**
     * True if the client holds it.
     */
    held: boolean;
}

/**
 * A log entry.
 */
export interface Entry {
    /**
     * Its index.
     */
    index: number;
    /**
     * Its term.
     */
    term: number;
    /**
     * The command as users type it, for example `put x 1`.
     */
    text: string;
    /**
     * The client that sent the command.
     */
    client: NodeId | null;
    /**
     * The number of the command in its client's session.
     */
    number: number | null;
    /**
     * The incarnation of that client, from 1.
     */
    life: number | null;
    /**
     * The key of the command, cut like the keys of a store.
     */
    key: string | null;
    /**
     * What applying the command did on this server; null if the server has not applied it.
     */
    outcome: "executed" | "skipped" | "refused" | null;
}

/**
 * A mark on the timeline.
 */
export interface Mark {
    /**
     * The time of the event.
     */
    at: Micros;
    /**
     * The step of the event.
     */
    step: number;
    /**
     * The kind of event.
     */
    kind: "election" | "leader" | "term" | "commit" | "fault" | "violation" | "job" | "role" | "feat" | "duplicate" | "snapshot" | "install" | "retry" | "lost-reply" | "task-timeout" | "worker-failed" | "breach";
    /**
     * The node, if the event concerns a single node.
     */
    node: NodeId | null;
    /**
     * The server's term after the event, if its term or role changed.
     */
    term: number | null;
    /**
     * The server's role after the event, if its role or term changed.
     */
    role: "follower" | "candidate" | "leader" | "down" | null;
    /**
     * The event in a few words.
     */
    text: string;
    /**
     * Its subject and verb only, for a place with little room: `S2 crashed`.
     */
    label: string;
    /**
     * For the kind `fault`, the `do` of the action that caused it, such as `crash` or `rule`, or `clock` if a clock was set. For a
     * `snapshot` that an action asked for, `ask`.
     */
    action: string | null;
}

/**
 * A message that is on its way.
 */
export interface Flight {
    /**
     * Its number.
     */
    id: number;
    /**
     * Its sender.
     */
    from: NodeId;
    /**
     * Its receiver.
     */
    to: NodeId;
    /**
     * The time at which it was sent.
     */
    sentAt: Micros;
    /**
     * The time at which it arrives, or would arrive if it were not lost; null while it is held.
     */
    arrivesAt: Micros | null;
    /**
     * The time since which it has moved at its present speed.
     */
    legSince: Micros;
    /**
     * Its position at that time, in thousandths of its way. A held message stays there.
     */
    legFrom: number;
    /**
     * True if it will be lost on the way.
     */
    lost: boolean;
    /**
     * The kind of message, such as `vote request`.
     */
    kind: string;
    /**
     * The letter on its mark. A heartbeat has none.
     */
    letter: string;
    /**
     * True if it is a reply to another message.
     */
    reply: boolean;
    /**
     * The outline of its mark: a box between servers, a disc to and from their clients, a sheet for MapReduce.
     */
    shape: "box" | "disc" | "sheet";
    /**
     * The sender's term, for messages between Raft servers.
     */
    term: number | null;
    /**
     * Its contents in one line.
     */
    text: string;
    /**
     * For a message of a user's protocol, its name with its first number or text: `accept 5`.
     */
    label?: string;
    /**
     * The step in which it was sent.
     */
    sentIn: number;
    /**
     * For a client's request and a server's reply to it, the operation.
     */
    operation: OperationId | null;
    /**
     * For a server's reply, the result of the operation; null for a redirect.
     */
    answer: string | null;
    /**
     * For an AppendEntries that is no heartbeat, the first and the last index of its entries.
     */
    entries: [number, number] | null;
    /**
     * For an InstallSnapshot, the last index that the snapshot replaces.
     */
    snapshot: number | null;
}

/**
 * A moment of a run, with everything that is drawn.
 */
export interface Frame {
    /**
     * This moment.
     */
    moment: Moment;
    /**
     * The furthest moment that this branch has reached.
     */
    end: Moment;
    /**
     * The leader with the highest term among the nodes that are not down.
     */
    leader: NodeId | null;
    /**
     * The servers that vote, for leaders and for entries.
     */
    members: Members;
    /**
     * The latest event in one sentence.
     */
    headline: string;
    /**
     * The importance of the headline, highest first. The page shows a more important one for longer.
     */
    headlineKind: "violation" | "decisive" | "event" | "step" | "state";
    /**
     * An explanation of the event, or a suggestion what to try next.
     */
    hint: string;
    /**
     * The section of the paper that has the relevant rule.
     */
    section: string | null;
    /**
     * The step that the headline describes.
     */
    headlineStep: number | null;
    /**
     * The names of the rules that are off.
     */
    rulesOff: string[];
    /**
     * A sentence that says where a replay first differed from the recorded run; null if it has not differed.
     */
    mismatch: string | null;
    /**
     * All nodes, in order.
     */
    nodes: Node[];
    /**
     * All messages that are on their way, oldest first. Under a concurrent load, a sample of them.
     */
    flights: Flight[];
    /**
     * The links that are not open.
     */
    links: Link[];
    /**
     * The links whose quality differs from the run's configuration.
     */
    qualities: LinkQuality[];
    /**
     * The number of properties that hold and that are violated.
     */
    verdict: Verdict;
    /**
     * The most serious violation so far. The properties of a user's protocol are not ranked, so it has none.
     */
    worst: Worst | null;
    /**
     * Whether the history of the clients is linearizable so far.
     */
    linearizability: Linearizability;
    /**
     * The request to drop the next reply, until a reply was dropped.
     */
    dropping: ReplyDrop | null;
    /**
     * The job that is running, or the last job that ran.
     */
    job: Job | null;
    /**
     * What is known of the user's protocol, if the nodes run one.
     */
    protocol?: ProtocolFrame;
    /**
     * The configurations and groups of a sharded service, if the cluster has one.
     */
    shards?: ShardsFrame;
}

/**
 * A moment of a run.
 */
export interface Moment {
    /**
     * The virtual time.
     */
    at: Micros;
    /**
     * The number of the last step.
     */
    step: number;
    /**
     * The number of the branch, from 0.
     */
    branch: number;
}

/**
 * A named counter.
 */
export interface Counter {
    /**
     * The name.
     */
    name: string;
    /**
     * The count.
     */
    value: number;
}

/**
 * A node on the path of an operation.
 */
export interface Station {
    /**
     * The node.
     */
    node: NodeId;
    /**
     * The time of the event.
     */
    at: Micros;
    /**
     * The step of the event.
     */
    step: number;
}

/**
 * A node's state in a generic form, which the page can draw without knowing the kind of node.
 */
export interface Shown {
    /**
     * The node's role or activity, in a word or two.
     */
    role: string;
    /**
     * The number that colours the node.
     */
    number: number;
    /**
     * The fields of its state, with their values.
     */
    fields: [string, string][];
}

/**
 * A node.
 */
export interface Node {
    /**
     * Its number.
     */
    id: NodeId;
    /**
     * The name: S1, C1, coordinator, store, W1.
     */
    name: string;
    /**
     * The kind of node.
     */
    kind: string;
    /**
     * The name of its rack or region, if the cluster has a topology.
     */
    site?: string;
    /**
     * The other nodes with which it can exchange messages, in order.
     */
    peers: NodeId[];
    /**
     * Its status: up, down or paused.
     */
    status: State;
    /**
     * The number of times that it has booted.
     */
    incarnation: number;
    /**
     * The timers that are running.
     */
    timers: Timer[];
    /**
     * The disk writes that are not finished, oldest first. Under a concurrent load, at most 32.
     */
    writes: Write[];
    /**
     * Additional time that the node needs to handle a message.
     */
    slow: Micros;
    /**
     * The drift of its clock, in parts per million: positive if it is too fast.
     */
    drift: number;
    /**
     * The shortest and the longest time that a disk write takes.
     */
    disk: [Micros, Micros];
    /**
     * True if its disk has stopped completing writes.
     */
    stalled: boolean;
    /**
     * The state on a server's disk. It is also shown while the server is down.
     */
    durable?: Durable;
    /**
     * The state of a server that is not down.
     */
    server?: Server;
    /**
     * The state of a client that is not down.
     */
    client?: Client;
    /**
     * True for a client, or a user of a sharded service, that is under a steady load.
     */
    loaded?: boolean;
    /**
     * The state of a node whose kind has no special drawing on the page.
     */
    shown?: Shown;
    /**
     * The requests that a user can make to the node with the action `ask`.
     */
    asks?: Asked[];
    /**
     * The state of a coordinator that is not down.
     */
    coordinator?: Coordinator;
    /**
     * The state of a worker that is not down.
     */
    worker?: Worker;
}

/**
 * A problem in a program that the user wrote.
 */
export interface ScriptProblem {
    /**
     * A sentence that says what is wrong.
     */
    message: string;
    /**
     * The line, from 1, if it is known.
     */
    line: number | null;
    /**
     * The column, from 1, if it is known.
     */
    column: number | null;
}

/**
 * A property and its present state.
 */
export interface Check {
    /**
     * The name of the property.
     */
    name: string;
    /**
     * What must hold.
     */
    sentence: string;
    /**
     * The section of the paper, or another source, that states the property.
     */
    citation: string;
    /**
     * True if the property has held so far.
     */
    holds: boolean;
    /**
     * The first violation, if there was one.
     */
    violation: Violation | null;
    /**
     * For a property of a user's protocol, what else is known of it. Its citation is `always` or `eventually`.
     */
    claim?: Claim;
}

/**
 * A property of a user's protocol.
 */
export interface Claim {
    /**
     * The line in which it is made.
     */
    line: number;
    /**
     * For an `eventually` property, whether it is true at this moment. It has to be only ten seconds after the last fault and request.
     */
    soNow: boolean | null;
}

/**
 * A request that a user can make to a node by name.
 */
export interface Asked {
    /**
     * Its name, as the action `ask` takes it.
     */
    name: string;
    /**
     * The label of its button.
     */
    title: string;
}

/**
 * A request that waits until its log entry is applied.
 */
export interface Waiting {
    /**
     * The client.
     */
    client: NodeId;
    /**
     * The number of the command.
     */
    number: number;
    /**
     * The index of its log entry.
     */
    index: number;
}

/**
 * A rule and its present state.
 */
export interface Rule {
    /**
     * The name, as the action `rule` uses it.
     */
    name: string;
    /**
     * The section of the paper that states the rule.
     */
    section: string;
    /**
     * The rule as a sentence.
     */
    sentence: string;
    /**
     * The protocol to which the rule belongs.
     */
    protocol: string;
    /**
     * The kind of guarantee that the rule protects: safety, liveness or cost.
     */
    kind: "safety" | "liveness" | "cost";
    /**
     * True if the rule is on now.
     */
    on: boolean;
}

/**
 * A running timer.
 */
export interface Timer {
    /**
     * The name, as the actions `fire` and `postpone` use it.
     */
    name: string;
    /**
     * The time at which it was set.
     */
    armedAt: Micros;
    /**
     * The time at which it fires.
     */
    firesAt: Micros;
}

/**
 * A server that is not down.
 */
export interface Server {
    /**
     * Its role.
     */
    role: Role;
    /**
     * Its current term.
     */
    term: number;
    /**
     * The server for which it voted in that term.
     */
    votedFor: NodeId | null;
    /**
     * The server that it believes to be the leader.
     */
    leaderHint: NodeId | null;
    /**
     * The highest index that it knows to be committed.
     */
    commitIndex: number;
    /**
     * The highest index applied to the store.
     */
    lastApplied: number;
    /**
     * The index of the last entry; 0 if there is none.
     */
    lastIndex: number;
    /**
     * The term of that entry.
     */
    lastTerm: number;
    /**
     * The index of the last entry that was replaced by a snapshot; 0 if there is no snapshot.
     */
    base: number;
    /**
     * The term of that entry.
     */
    baseTerm: number;
    /**
     * The size of that snapshot, in bytes.
     */
    snapshotBytes: number;
    /**
     * The number of bytes received of a snapshot that is sent in chunks; null if no snapshot is arriving.
     */
    receiving: number | null;
    /**
     * For a candidate: the servers that it asked for a vote, and their replies.
     */
    votes: Ballot[];
    /**
     * For a leader: what it knows of the followers' logs.
     */
    progress: FollowerProgress[];
    /**
     * The state on disk, which would survive a crash.
     */
    durable: Durable;
    /**
     * The number of keys in the store.
     */
    storeSize: number;
    /**
     * The first keys in order, with their values and versions. Long texts are cut and end in "…".
     */
    store: [string, string, number][];
    /**
     * The last command in the latest session of each client.
     */
    sessions: Session[];
    /**
     * The requests whose log entries are not applied yet.
     */
    waiting: Waiting[];
}

/**
 * A server's reply to an operation.
 */
export interface Answer {
    /**
     * The server.
     */
    node: NodeId;
    /**
     * True if the reply says that the operation is done; false if it only names the leader to ask.
     */
    done: boolean;
    /**
     * The time at which the reply was sent.
     */
    at: Micros;
    /**
     * The step in which it was sent.
     */
    step: number;
}

/**
 * A shard in one group.
 */
export interface HeldShard {
    /**
     * What the group does with it.
     */
    state: "absent" | "served" | "frozen";
    /**
     * The number of its keys.
     */
    keys: number;
}

/**
 * A steady random load.
 */
export interface Load {
    /**
     * The pause between two operations.
     */
    every: Micros;
    /**
     * The number of different keys.
     */
    keys: number;
    /**
     * The share of operations that are writes, per mille.
     */
    writes: number;
    /**
     * The share of operations that always use the first key, per mille.
     */
    hot: number;
    /**
     * The share of writes that are compare-and-set operations, per mille.
     */
    cas: number;
    /**
     * The share of writes that are deletions, per mille.
     */
    deletes: number;
    /**
     * The share of operations that take or release a lock instead, per mille.
     */
    locks: number;
}

/**
 * A step and its time.
 */
export interface When {
    /**
     * The time.
     */
    at: Micros;
    /**
     * The number of the step.
     */
    step: number;
}

/**
 * A step as the page describes it.
 */
export interface ToldStep {
    /**
     * The number of the step.
     */
    number: number;
    /**
     * The time of the step.
     */
    at: Micros;
    /**
     * The node, if the step concerns a single node.
     */
    node: NodeId | null;
    /**
     * The sentence that describes the step.
     */
    text: string;
    /**
     * The topic of the step.
     */
    kind: "election" | "replication" | "client" | "mapreduce" | "disk" | "fault" | "quiet";
    /**
     * The section of the paper that has the relevant rule.
     */
    section: string | null;
    /**
     * The step that caused it.
     */
    cause: number | null;
    /**
     * The changes in the state of the node, with the names that the papers use.
     */
    changes: string[];
    /**
     * The reasons that the node gave for its decisions.
     */
    notes: string[];
    /**
     * The fault behind a timeout or a lost message. Only `why` sets it, on the first step that has one.
     */
    fault?: BlamedFault;
}

/**
 * A task.
 */
export interface Task {
    /**
     * Its state.
     */
    state: "idle" | "running" | "done";
    /**
     * The worker that works on the task or has completed it.
     */
    worker: NodeId | null;
    /**
     * The worker that makes a backup attempt.
     */
    backup: NodeId | null;
    /**
     * The number of the last attempt.
     */
    attempt: number;
    /**
     * The number of times that the program failed in this task.
     */
    failures: number;
    /**
     * The name of its input (for a map) or of its output file (for a reduce).
     */
    input: string;
}

/**
 * A violation of a property.
 */
export interface Violation {
    /**
     * The number of the step.
     */
    step: number;
    /**
     * The time of the step.
     */
    at: Micros;
    /**
     * The names of the nodes.
     */
    where: string;
    /**
     * A sentence that describes the violation.
     */
    why: string;
    /**
     * The first breach of an assumption of the protocol, if the violation has followed one.
     */
    outside?: Breach;
}

/**
 * An assignment of the shards to groups.
 */
export interface ShardConfiguration {
    /**
     * Its number.
     */
    number: number;
    /**
     * The group of each shard.
     */
    owners: number[];
}

/**
 * An assumption of a protocol, and whether the run has kept it so far.
 */
export interface WatchedAssumption {
    /**
     * Its stable name, such as `links` or `own-1`.
     */
    id: string;
    /**
     * What it says, for people.
     */
    title: string;
    /**
     * The line of its `assume`.
     */
    line: number;
    /**
     * Its first breach up to this moment; null if there is none.
     */
    breach: Breach | null;
}

/**
 * An attempt at a task, with its result.
 */
export interface Attempt {
    /**
     * The task's phase.
     */
    phase: "map" | "reduce";
    /**
     * The task's number, from 0.
     */
    number: number;
    /**
     * The number of the attempt.
     */
    attempt: number;
    /**
     * The worker that made it.
     */
    worker: NodeId;
    /**
     * True if another worker was working on the task when this attempt began.
     */
    backup: boolean;
    /**
     * The time at which the attempt began.
     */
    from: Micros;
    /**
     * The time at which the worker finished the attempt or crashed.
     */
    to: Micros | null;
    /**
     * The time at which the attempt timed out.
     */
    overdueAt: Micros | null;
    /**
     * The result of the attempt.
     */
    end: "running" | "committed" | "late" | "failed" | "crashed" | "lost";
    /**
     * The reason for the result, if there is more to say.
     */
    note: string;
}

/**
 * An attempt at a task.
 */
export interface Assignment {
    /**
     * The task's phase.
     */
    phase: "map" | "reduce";
    /**
     * The task's number, from 0.
     */
    number: number;
    /**
     * The number of the attempt.
     */
    attempt: number;
    /**
     * The time at which the worker received it.
     */
    startedAt: Micros;
    /**
     * The step that the attempt has reached. The reading of a reduce task is the shuffle.
     */
    stage: "reading" | "computing" | "writing" | "renaming" | "reporting";
}

/**
 * An error in a user's protocol.
 */
export interface ProtocolMistake {
    /**
     * The line, from 1; null if no line is to blame.
     */
    line: number | null;
    /**
     * What is wrong and how to correct it.
     */
    message: string;
}

/**
 * An event on the path of an operation.
 */
export interface PathEvent {
    /**
     * What happened. `remembered` is an answer to a retry from the session table, and `read` an answer to a get without a log entry.
     */
    kind: "sent" | "request-lost" | "redirected" | "timed-out" | "logged" | "committed" | "executed" | "skipped" | "refused" | "remembered" | "read" | "reply-lost" | "returned";
    /**
     * The server; for `returned`, the client.
     */
    node: NodeId;
    /**
     * The index of the log entry, if the event is about one.
     */
    index: number | null;
    /**
     * The time of the event.
     */
    at: Micros;
    /**
     * The step of the event.
     */
    step: number;
}

/**
 * An event that contradicts an assumption.
 */
export interface Breach {
    /**
     * The stable name of the assumption.
     */
    id: string;
    /**
     * The number of the step.
     */
    step: number;
    /**
     * The time of the step.
     */
    at: Micros;
    /**
     * The node that it concerns most.
     */
    node: NodeId | null;
    /**
     * What happened, as a clause without a full stop.
     */
    why: string;
}

/**
 * An input of a job.
 */
export interface Text {
    /**
     * The input's name, which is also given to the map function.
     */
    name: string;
    /**
     * Its text.
     */
    text: string;
    /**
     * True if this text is bundled with the page. A saved run then contains only its hash.
     */
    bundled?: boolean;
    /**
     * The number of the text's first line in the file `name`, if the text is a part of that file. The default is 1.
     */
    firstLine?: number;
}

/**
 * An instructive event that a user can cause, such as a split vote.
 */
export interface Feat {
    /**
     * The name of the achievement.
     */
    name: string;
    /**
     * The section of the paper that explains it.
     */
    section: string;
    /**
     * The sentence that announces the achievement to the user.
     */
    sentence: string;
    /**
     * Instructions for causing the achievement.
     */
    hint: string;
    /**
     * Its occurrence in this run, up to the present moment; null if it has not happened.
     */
    managed: Managed | null;
}

/**
 * An operation and its path through the cluster. Fields for events that have not happened are empty.
 */
export interface Way {
    /**
     * The client that called the operation.
     */
    client: NodeId;
    /**
     * The client's incarnation, from 1.
     */
    life: number;
    /**
     * The number of the operation in that incarnation.
     */
    number: number;
    /**
     * The operation as users type it, for example `put x 1`. Long keys and values are shortened.
     */
    text: string;
    /**
     * Its key; null if `text` has it only shortened.
     */
    key: string | null;
    /**
     * The moment at which the client called it.
     */
    called: When;
    /**
     * The servers to which the client sent it.
     */
    attempts: Station[];
    /**
     * The logs that contain or contained its entry.
     */
    logged: Logged[];
    /**
     * The server that first knew that the entry was committed.
     */
    committed: Station | null;
    /**
     * The servers that applied it.
     */
    applied: Station[];
    /**
     * The replies that servers sent.
     */
    answers: Answer[];
    /**
     * The reply that the client accepted.
     */
    returned: Returned | null;
    /**
     * True if an action asked for it; false if it is a part of the client's load.
     */
    asked: boolean;
    /**
     * Its events, oldest first. Of the servers that do the same with an entry, only the first is listed.
     */
    path: PathEvent[];
}

/**
 * An operation that a client waits for.
 */
export interface Pending {
    /**
     * Its number.
     */
    number: number;
    /**
     * The operation as users type it, for example `put x 1`.
     */
    text: string;
    /**
     * The number of times that it was sent.
     */
    attempt: number;
    /**
     * The server that was asked last, or that will be asked next.
     */
    to: NodeId;
    /**
     * The time at which it was first sent.
     */
    since: Micros;
}

/**
 * An operation whose answer does not fit the order of the log.
 */
export interface UnexplainedOperation {
    /**
     * Its client.
     */
    client: NodeId;
    /**
     * The client's incarnation, from 1.
     */
    life: number;
    /**
     * Its number in that incarnation.
     */
    number: number;
    /**
     * The operation as users type it.
     */
    text: string;
    /**
     * The answer, cut after 120 characters.
     */
    reply: string;
    /**
     * The time of its return.
     */
    at: Micros;
    /**
     * The step of its return.
     */
    step: number;
}

/**
 * An operation with the times of its call, its effect and its return.
 */
export interface Interval {
    /**
     * Its client.
     */
    client: NodeId;
    /**
     * The client's incarnation, from 1.
     */
    life: number;
    /**
     * Its number in that incarnation.
     */
    number: number;
    /**
     * The operation as users type it, for example `put x 1`.
     */
    text: string;
    /**
     * True if an action asked for it; false if it is a part of the client's load.
     */
    asked: boolean;
    /**
     * The moment of its call.
     */
    called: When;
    /**
     * The times of its first eight timeouts.
     */
    retries: Micros[];
    /**
     * The reply that the client accepted.
     */
    returned: Returned | null;
    /**
     * The moment at which its client crashed while it waited.
     */
    abandoned: When | null;
    /**
     * Its linearization point; null if it has not taken effect, or if its answer is unexplained. A get has it from its return on.
     */
    point: LinearizationPoint | null;
    /**
     * True if its answer does not fit the order of the log.
     */
    unexplained: boolean;
}

/**
 * An output file.
 */
export interface OutputFile {
    /**
     * The name, for example `mr-out-3`.
     */
    name: string;
    /**
     * The contents.
     */
    text: string;
}

/**
 * Entries that a server's log no longer has.
 */
export interface Lost {
    /**
     * The time at which the log lost them.
     */
    at: Micros;
    /**
     * The step in which it lost them.
     */
    step: number;
    /**
     * The leader that replaced them with its own entries; none if the server crashed before they were on its disk.
     */
    leader: NodeId | null;
    /**
     * The lost entries of this section.
     */
    entries: Entry[];
}

/**
 * Identifies an operation.
 */
export interface OperationId {
    /**
     * Its client.
     */
    client: NodeId;
    /**
     * The client's incarnation, from 1.
     */
    life: number;
    /**
     * Its number in that incarnation.
     */
    number: number;
}

/**
 * One direction of a link that is cut or held.
 */
export interface Link {
    /**
     * The sender.
     */
    from: NodeId;
    /**
     * The receiver.
     */
    to: NodeId;
    /**
     * The state of the link.
     */
    state: Closed;
}

/**
 * Says which keys of each store are wanted.
 */
export interface MachineQuery {
    /**
     * The number of keys, at most 200.
     */
    keys: number;
    /**
     * A key that comes first, if the store has it.
     */
    key?: string;
    /**
     * The text with which all other keys must begin.
     */
    prefix?: string;
    /**
     * True to get long keys and values in full.
     */
    whole?: boolean;
}

/**
 * Says which reply to drop.
 */
export interface ReplyDrop {
    /**
     * The client; any client if it is left out.
     */
    client?: NodeId;
    /**
     * True if the server that answered is also cut off. The next leader then does not know that the entry is committed, so it puts the
     * retry into its log too.
     */
    isolate?: boolean;
}

/**
 * Statistics of the answers to clients in a range of time.
 */
export interface ServiceSummary {
    /**
     * The beginning of the range that was counted.
     */
    from: Micros;
    /**
     * Its end.
     */
    to: Micros;
    /**
     * The number of answers.
     */
    answers: number;
    /**
     * The number of answers in a second.
     */
    throughput: number;
    /**
     * The median latency, within 2 %; 0 if there was no answer.
     */
    median: Micros;
    /**
     * The 99th percentile, within 2 %.
     */
    p99: Micros;
}

/**
 * Statistics of the answers to clients, in periods of equal length. The lists have one item for each period.
 */
export interface Service {
    /**
     * The length of a period.
     */
    period: Micros;
    /**
     * The number of answers that clients received.
     */
    answers: number[];
    /**
     * The average time for which clients had waited; 0 if there was no answer.
     */
    average: Micros[];
    /**
     * The longest time for which a client had waited.
     */
    longest: Micros[];
    /**
     * The median of these times, within 2 %.
     */
    median: Micros[];
    /**
     * Their 99th percentile, within 2 %.
     */
    p99: Micros[];
}

/**
 * The end of an operation.
 */
export interface Returned {
    /**
     * The reply as text, with the whole value that a get has read. Programs should read `kind` and `value`.
     */
    reply: string;
    /**
     * The value that a get has read.
     */
    value?: string;
    /**
     * The kind of reply. `missing` is the reply to a get of a key that does not exist.
     */
    kind: "ok" | "value" | "missing" | "refused" | "maybe";
    /**
     * The version that a get has read, if keys have versions.
     */
    version?: number;
    /**
     * The time at which the client received it.
     */
    at: Micros;
    /**
     * The step in which the client received it.
     */
    step: number;
}

/**
 * The entry of an operation in a server's log.
 */
export interface Logged {
    /**
     * The server.
     */
    node: NodeId;
    /**
     * Its index.
     */
    index: number;
    /**
     * Its term.
     */
    term: number;
    /**
     * The time at which it was added to the log.
     */
    at: Micros;
    /**
     * The step in which it was added.
     */
    step: number;
}

/**
 * The members of the cluster. The other servers stand by.
 */
export interface Members {
    /**
     * The servers that vote.
     */
    voters: NodeId[];
    /**
     * The servers that will vote after the present joint change, or null. Until then a decision needs a majority of both sets.
     */
    next: NodeId[] | null;
}

/**
 * The moment at which an operation took effect.
 */
export interface LinearizationPoint {
    /**
     * The time.
     */
    at: Micros;
    /**
     * The step.
     */
    step: number;
    /**
     * A number that orders all points, also those of one step.
     */
    order: number;
}

/**
 * The most serious violation of a run.
 */
export interface Worst {
    /**
     * The name of the property.
     */
    name: string;
    /**
     * True for the five guarantees in Figure 3 of the Raft paper.
     */
    isInFigure3: boolean;
    /**
     * The time of the violation.
     */
    at: Micros;
    /**
     * A sentence that describes it.
     */
    text: string;
    /**
     * The nodes concerned.
     */
    nodes: NodeId[];
}

/**
 * The number of properties that hold and that are violated.
 */
export interface Verdict {
    /**
     * The number of checked properties that have held so far.
     */
    holds: number;
    /**
     * The number of properties that are violated.
     */
    broken: number;
}

/**
 * The occurrence of an achievement.
 */
export interface Managed {
    /**
     * The number of the step.
     */
    step: number;
    /**
     * A description in a few sentences.
     */
    text: string;
}

/**
 * The operations in a range of time.
 */
export interface ClientHistory {
    /**
     * The operations, in the order of their calls.
     */
    operations: Interval[];
    /**
     * False if some operations of the range are left out.
     */
    complete: boolean;
}

/**
 * The operations that are wanted besides the latest ones.
 */
export interface FurtherOperations {
    /**
     * The number of the latest operations that an action asked for. At least 64 are kept.
     */
    asked?: number;
    /**
     * One more operation, if it is still kept.
     */
    pinned?: OperationId;
    /**
     * True to cut each reply after 120 characters and to leave out its `value`, so that long values do not slow down a drawing.
     */
    shorten?: boolean;
}

/**
 * The output of a job.
 */
export interface JobOutput {
    /**
     * The output files, in order.
     */
    files: OutputFile[];
    /**
     * The number of lines in all files.
     */
    lines: number;
    /**
     * True if the output equals that of a sequential run.
     */
    equal: boolean;
}

/**
 * The parts of an operation's latency along its critical path. They add up to it exactly.
 */
export interface OperationTime {
    /**
     * The time of its messages, with redirects, and with their queueing for bandwidth.
     */
    network: Micros;
    /**
     * The time of the writes that saved its entry.
     */
    disk: Micros;
    /**
     * The rest: it waited for earlier writes or rounds of heartbeats, for a timeout, or for the end of a fault.
     */
    waiting: Micros;
}

/**
 * The progress of a call that stops when its time budget is used up.
 */
export interface Progress {
    /**
     * True if the target was reached. If false, call the method again.
     */
    done: boolean;
    /**
     * The moment that was reached.
     */
    moment: Moment;
    /**
     * The completed part of the way, in thousandths.
     */
    thousandths: number;
}

/**
 * The quality of one direction of a link, if it differs from the run's configuration. Ratios are in messages per thousand.
 */
export interface LinkQuality {
    /**
     * The sender.
     */
    from: NodeId;
    /**
     * The receiver.
     */
    to: NodeId;
    /**
     * The shortest and the longest time that a message takes.
     */
    latency: [Micros, Micros];
    /**
     * The share of messages that are lost.
     */
    loss: number;
    /**
     * The share of messages that arrive twice.
     */
    duplication: number;
    /**
     * The share of messages that are delayed, so that later ones overtake them.
     */
    reordering: number;
}

/**
 * The reason why a job failed.
 */
export interface Failure {
    /**
     * A sentence that says what was wrong.
     */
    message: string;
    /**
     * The task that failed.
     */
    task: string;
    /**
     * The kind of failure.
     */
    kind: "program" | "thrown" | "wrong" | "fuel" | "output" | "nondeterministic" | "memory" | "stack" | "unavailable";
    /**
     * The line of the user's program, from 1.
     */
    line: number | null;
    /**
     * The column, from 1.
     */
    column: number | null;
}

/**
 * The section of one server's log. If the server is down, this is the log on its disk.
 */
export interface LogRow {
    /**
     * The server.
     */
    server: NodeId;
    /**
     * The index of the first entry that the log contains, or of the next entry if the log is empty. Earlier entries were
     * replaced by a snapshot.
     */
    first: number;
    /**
     * The index of its last entry.
     */
    lastIndex: number;
    /**
     * The highest index that the server knows to be committed.
     */
    commitIndex: number;
    /**
     * The highest index that the server has applied.
     */
    lastApplied: number;
    /**
     * The highest index up to which the server's disk has the same log.
     */
    durableIndex: number;
    /**
     * The entries in this section.
     */
    entries: Entry[];
    /**
     * The entries that the log lost last; none if it has lost nothing, or has all of them again.
     */
    lost: Lost | null;
}

/**
 * The sizes of the largest files that are read, in bytes.
 */
export interface SizeLimits {
    history: number;
    log: number;
}

/**
 * The snapshot of a server.
 */
export interface ServerSnapshot {
    /**
     * The index of the last entry that it replaces.
     */
    index: number;
    /**
     * The term of that entry.
     */
    term: number;
    /**
     * Its size.
     */
    bytes: number;
    /**
     * The leader that sent it; null if the server took it itself.
     */
    from: NodeId | null;
    /**
     * The time at which the server took or installed it.
     */
    at: Micros;
    /**
     * The step in which it did.
     */
    step: number;
}

/**
 * The state machine of a server.
 */
export interface StateMachine {
    /**
     * The server.
     */
    server: NodeId;
    /**
     * True if the server is down. The state is then that of the snapshot on its disk, and empty if there is none.
     */
    onDisk: boolean;
    /**
     * The index of the last entry that the state includes.
     */
    applied: number;
    /**
     * The server's snapshot.
     */
    snapshot: ServerSnapshot | null;
    /**
     * The number of keys in the whole store.
     */
    keyCount: number;
    /**
     * The named key, then the recently written keys, newest first, then others in their order.
     */
    keys: StoredKey[];
    /**
     * True if further keys match.
     */
    more: boolean;
    /**
     * The last command in the latest session of each client.
     */
    sessions: Session[];
}

/**
 * The state of a candidate's request for one vote.
 */
export interface Ballot {
    /**
     * The voter.
     */
    voter: NodeId;
    /**
     * The voter's reply, or "asked" if there is none yet.
     */
    vote: "granted" | "refused" | "asked";
}

/**
 * The state of a worker.
 */
export interface Worker {
    /**
     * The attempt that it is making, if any.
     */
    task: Assignment | null;
    /**
     * Its present activity in a few words.
     */
    doing: string;
    /**
     * The number of attempts that it has finished since it booted.
     */
    done: number;
    /**
     * The computing speed in percent of the usual speed.
     */
    speed: number;
}

/**
 * The state on a server's disk.
 */
export interface Durable {
    /**
     * False if a guest, a user's own Raft, saved the state. Only the guest can read it, so the other fields mean nothing.
     */
    known: boolean;
    /**
     * The current term.
     */
    term: number;
    /**
     * The vote in that term.
     */
    votedFor: NodeId | null;
    /**
     * The index of the last entry.
     */
    lastIndex: number;
    /**
     * The index of the last entry that was replaced by a snapshot; 0 if there is no snapshot.
     */
    base: number;
}

/**
 * The states of a link that is not open.
 */
export type Closed = "cut" | "hold";

/**
 * The status of a node.
 */
export type State = "up" | "down" | "paused";

/**
 * The text of a file.
 */
export interface DecodedText {
    /**
     * It has no byte order mark, and its lines end with a line feed.
     */
    text: string;
    /**
     * What was guessed or is damaged, as sentences to show to the user.
     */
    note?: string;
}

/**
 * The three roles of a Raft server.
 */
export type Role = "follower" | "candidate" | "leader";

/**
 * What a frame says of a sharded service.
 */
export interface ShardsFrame {
    /**
     * The configuration that users follow.
     */
    current: ShardConfiguration;
    /**
     * The configuration that the shards move to; null if no change is open.
     */
    next: ShardConfiguration | null;
    /**
     * All groups, also those without a shard.
     */
    groups: ShardGroup[];
}

/**
 * What a frame says of a user's protocol.
 */
export interface ProtocolFrame {
    /**
     * The line of the handler that the last step called; null if it called none.
     */
    line: number | null;
    /**
     * The first error with which a node has crashed so far, or else why a property could not be decided.
     */
    failure: ProtocolMistake | null;
    /**
     * The names of the fields that a node keeps on its disk. The other fields of `Shown` are in its memory.
     */
    onDisk: string[];
    /**
     * The number of messages that nodes have sent to other nodes so far.
     */
    messages: number;
    /**
     * The time within which half of the answered requests were answered; null if none was.
     */
    median: Micros | null;
    /**
     * What the protocol states with `assume(…)`.
     */
    assumptions: WatchedAssumption[];
    /**
     * For each node of the protocol, by how many microseconds its clock is ahead of true time, or behind it if negative.
     */
    clocks: number[];
}

/**
 * Whether the history of the clients is linearizable so far.
 */
export interface Linearizability {
    /**
     * The verdict. It is `unknown` if an answer does not fit the order of the log, but another order may explain it.
     */
    verdict: "linearizable" | "violated" | "unknown" | "not-checked";
    /**
     * For `violated` and `unknown`, the operation with that answer.
     */
    operation: UnexplainedOperation | null;
}

export type Fault =
| {
    /** The process ends at once: volatile state, armed timers and writes that have not completed are gone. */
    do: "crash"; node: NodeId;
}
| {
    /** A crashed node boots from what its disk holds. */
    do: "restart"; node: NodeId;
}
| {
    /** The process stops taking inputs, and keeps them for later. */
    do: "pause"; node: NodeId;
}
| {
    /** A paused process goes on. */
    do: "resume"; node: NodeId;
}
| {
    /** The node takes `by` longer to handle each message. Zero restores its normal speed. */
    do: "slow"; node: NodeId; by: Span;
}
| {
    /** The node's clock runs fast (or slow, if negative) by `ppm` parts per million: -500,000 to 1,000,000. */
    do: "drift"; node: NodeId; ppm: number;
}
| {
    /** A running timer, such as `election` or `heartbeat`, fires now. */
    do: "fire"; node: NodeId; timer: string;
}
| {
    /** A running timer is delayed by `by`. */
    do: "postpone"; node: NodeId; timer: string; by: Span;
}
| {
    /** One direction of a link opens, is cut, or holds what is sent. Opening it releases what it held. */
    do: "link"; from: NodeId; to: NodeId; state: Gate;
}
| {
    /** Links change: of one pair, of all from or to a node, or of all nodes. What is left out stays as it is. `loss`, `duplication` and `reordering` count messages per thousand. */
    do: "quality"; from?: NodeId | null; to?: NodeId | null; latency?: Range | null; loss?: number | null; duplication?: number | null; reordering?: number | null;
}
| {
    /** Links between the groups are cut and those within each are opened. A node in no group keeps its links, so a client that is left out still reaches every side. In a world with holding partitions, the links hold their messages instead. */
    do: "partition"; groups: NodeId[][];
}
| {
    /** Every link of the node is cut, both ways, or holds its messages as in a partition. */
    do: "isolate"; node: NodeId;
}
| {
    /** Every link opens. */
    do: "heal";
}
| {
    /** The message in flight with the id `flight` is dropped, delayed or otherwise changed, as `fate` says. */
    do: "flight"; flight: FlightId; fate: FlightAction;
}
| {
    /** Writes of the node take this long from now on: the shortest and the longest time. */
    do: "disk"; node: NodeId; latency: Range;
}
| {
    /** The disk stops completing writes. */
    do: "stall"; node: NodeId;
}
| {
    /** A stalled disk completes its writes again. */
    do: "unstall"; node: NodeId;
}
| {
    /** The node crashes and its disk is emptied. Raft does not survive this, because it assumes stable storage. */
    do: "wipe"; node: NodeId;
}
| {
    /** The disk calls writes durable that are only in its cache: a crash loses them. Raft does not survive this either. */
    do: "lie"; node: NodeId;
}
| {
    /** Every disk writes down what is in its cache, and is honest again. */
    do: "flush";
}
| {
    /** From now on random numbers are drawn from another seed, at most 2^53 - 1. */
    do: "reseed"; seed: number;
};



/**
 * A run of a simulated cluster. It can be stepped forward and back, changed by actions, inspected and branched.
 *
 * Times are in microseconds, and fractions are rounded. Call `free()` when you are done with a run, or declare it with `using`.
 */
export class Playground {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Does an action, such as a crash or a client's put, at the present moment. In the past, this creates a new branch and switches to it.
     */
    act(action: WithNames<Action>): Moment;
    /**
     * Returns the timeline marks that will follow up to the time `at` if the user does not act before. Looks less far if the budget in
     * real milliseconds is used up. The run stays where it is.
     */
    ahead(at: Micros, budgetMs?: number): Ahead;
    /**
     * Returns the attempts at the tasks of the last job, in the order in which they began. Only the last 4,096 attempts are
     * kept.
     */
    attempts(): Attempt[];
    /**
     * Creates a branch named `label` with the actions of a saved run, and goes to the moment at which it leaves the present branch. Call
     * `seek` next. The saved run must have the same config as this run. `texts` are as in `fromScript`.
     */
    branchAs(json: string, texts: { name: string; text: string }[], label: string): Moment;
    /**
     * Returns all branches, oldest first.
     */
    branches(): Branch[];
    /**
     * Checks that a user's MapReduce program in JavaScript loads and has its functions, without running a job. Returns the problem, or
     * undefined if there is none.
     */
    checkScript(code: string): ScriptProblem | undefined;
    /**
     * Returns all checked properties with their present state.
     */
    checks(): Check[];
    /**
     * Returns the operations that overlap the time from `from` to `to`, with their linearization points, up to the present moment. If
     * there are more than `limit` or 2,000, returns only the latest of them. `shorten` is as in `FurtherOperations`.
     */
    clientHistory(from: Micros, to: Micros, limit: number, shorten?: boolean): ClientHistory;
    /**
     * Returns the config of this run.
     */
    config(): Config;
    /**
     * Returns the default config.
     */
    static defaultConfig(): Config;
    /**
     * Has the next answer to a client dropped as soon as it is in flight, which is recorded as an ordinary action. `null` withdraws the
     * request, and so does going back in time.
     */
    dropNextReply(how: WithNames<ReplyDrop> | null): void;
    /**
     * Returns all achievements, the instructive events that a user can cause in free play, with their occurrences in this run.
     */
    feats(): Feat[];
    /**
     * Returns up to `count` bytes of the file `name` on the disk of the node `at` as text, starting with byte `from`. Returns an empty
     * text if the file does not exist.
     */
    file(at: NodeId | string, name: string, from: number, count: number): string;
    /**
     * Returns all files in the shared file system and on the workers' disks, except for the inputs.
     */
    files(): StoredFile[];
    /**
     * Returns a hash of all steps up to the present moment, as 16 hexadecimal digits. It shows whether two runs took the same steps.
     */
    fingerprint(): string;
    /**
     * Like `frame`, with a hint that suits the system that the user looks at.
     */
    frameFor(focus: "raft" | "kv" | "mapreduce" | null): Frame;
    /**
     * Returns everything that the page draws of the present moment.
     */
    frame(): Frame;
    /**
     * Opens a run from its saved run, which is JSON text. The run is at its beginning; call `seek` with the saved run's `saved`
     * next. If the saved run contains only the hash of a text, the text is taken from `texts`. Programs in the saved run run only
     * if `programs` is true.
     */
    static fromScript(json: string, texts: { name: string; text: string }[], programs: boolean): Playground;
    /**
     * Returns the output of the last job, or undefined if the job is not done.
     */
    jobOutput(): JobOutput | undefined;
    /**
     * Returns up to `count` entries of every server's log, starting with index `from` (the first index is 1). More than 1,000
     * entries of a server are never returned.
     */
    logs(from: number, count: number): LogRow[];
    /**
     * Returns the timeline marks of this branch, starting with number `since` (the first number is 0). The list of a branch
     * only grows.
     */
    marks(since: number): Mark[];
    /**
     * Creates a new run. Missing fields of the config get their default values.
     */
    static open(config: WithNames<Partial<Config>>): Playground;
    /**
     * Splits the latency of the operation that returned in this step into network, disk and waiting. Returns null if `clientHistory` has
     * no such operation, or if the servers run a user's Raft. This replays the operation, so do not call it for every frame.
     */
    operationTime(step: number): OperationTime | null;
    /**
     * Like `operations`, with further ones that a steady load would push out of that list. The reply to a write is `ok`, not `done`.
     */
    operationsWith(count: number, further: WithNames<FurtherOperations>): Way[];
    /**
     * Returns the latest operations of clients, newest first, each with its path through the cluster. Returns at most
     * `count`, and never more than 256.
     */
    operations(count: number): Way[];
    /**
     * Returns the settings of a typical deployment, to be spread into a config.
     */
    static preset(name: PresetName): Preset;
    /**
     * Makes the engine trap, as a bug in it would. Only tests use this.
     */
    provokeTrap(): void;
    /**
     * Returns all rules of the protocols that a user can switch off, and whether each is on.
     */
    rules(): Rule[];
    /**
     * Runs a job sequentially, without a cluster. Returns the lines of its output.
     */
    static runLocally(job: JobInput): string;
    /**
     * Runs forward to a time, or until the optional budget in real milliseconds is used up. Each call makes some progress, even with a
     * budget of zero.
     */
    runUntil(at: Micros, budgetMs?: number): Progress;
    /**
     * Returns any branch of the run as a saved run, with the furthest moment of the branch as `saved`.
     */
    scriptOf(branch: number): string;
    /**
     * Returns this branch of the run as a saved run: versioned JSON with the present moment as `saved`.
     */
    script(): string;
    /**
     * Goes to any moment of this branch. Stops early when the optional budget in real milliseconds is used up: then call it again until the result
     * says `done`. If `step` is given, goes to the moment directly after that step.
     */
    seek(at: Micros, step?: number | undefined, budgetMs?: number): Progress;
    /**
     * Returns the throughput and the latencies in the periods of `service` that begin at `from` or later and before `to`, up to the
     * present moment. If no period begins there, it counts the one around `from`.
     */
    serviceBetween(from: Micros, to: Micros): ServiceSummary;
    /**
     * Returns how many answers clients received over time, and how long they had waited, up to the present moment.
     */
    service(): Service;
    /**
     * Returns the snapshot, some keys and the session table of every server.
     */
    stateMachines(query: MachineQuery): StateMachine[];
    /**
     * Goes back by exactly one step. At the beginning this does nothing.
     */
    stepBack(): Moment;
    /**
     * Takes one step forward.
     */
    step(): Moment;
    /**
     * Returns the steps of this branch after step `step`, up to the present moment, oldest first. If there are more than
     * `limit` or 500, returns only the newest of them.
     */
    stepsSince(step: number, limit: number): ToldStep[];
    /**
     * Submits a MapReduce job at the present moment.
     */
    submit(job: JobInput): Moment;
    /**
     * Switches to the beginning of another branch. Call `seek` to go on from there.
     */
    switchBranch(id: number): void;
    /**
     * Returns a `taskTimeout` that the tasks of a job meet on the healthy workers of a cluster: a multiple of 10 s, and at most an hour.
     */
    static taskTimeout(config: Partial<Config>, splitBytes: number[], reduceTasks: number): Micros;
    /**
     * Tries a job sequentially, without a cluster, to find errors before it is submitted. Returns the problem of its program, or
     * undefined if there is none. A failure on a single record is not reported if the job skips bad records. Throws if the job's size is
     * not allowed.
     */
    tryJob(job: JobInput): ScriptProblem | undefined;
    /**
     * Returns a step, then the step that caused it, then the cause of that one, and so on: at most 64 steps.
     */
    why(step: number): ToldStep[];
}

/**
 * Decodes a text file in UTF-8, UTF-16 or Windows-1252. Throws an error that says what the file is if it is no text.
 */
export function decodeTextFile(bytes: Uint8Array | number[]): DecodedText;

/**
 * Returns a random seed from 0 to 2^53 - 1.
 */
export function freshSeed(): number;

/**
 * Installs a panic hook that writes the panic's message and place to the console. This runs once, when the module is loaded.
 */
export function say_where_it_failed(): void;

/**
 * Sets the interpreter for user code in all runs: a function that takes a request as JSON and returns the answer as JSON.
 */
export function setInterpreter(run: (request: string) => string): void;

/**
 * Returns the size limits of files, so that a larger file can be refused before it is read.
 */
export function sizeLimits(): SizeLimits;

/**
 * Returns the version of the engine, which is also written into saved runs and links.
 */
export function version(): string;

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbg_playground_free: (a: number, b: number) => void;
    readonly decodeTextFile: (a: number, b: number) => [number, number, number];
    readonly freshSeed: () => [number, number, number];
    readonly playground_act: (a: number, b: any) => [number, number, number];
    readonly playground_ahead: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_attempts: (a: number) => [number, number, number];
    readonly playground_branchAs: (a: number, b: any, c: any, d: any) => [number, number, number];
    readonly playground_branches: (a: number) => [number, number, number];
    readonly playground_checkScript: (a: number, b: any) => [number, number, number];
    readonly playground_checks: (a: number) => [number, number, number];
    readonly playground_clientHistory: (a: number, b: any, c: any, d: any, e: any) => [number, number, number];
    readonly playground_config: (a: number) => [number, number, number];
    readonly playground_defaultConfig: () => [number, number, number];
    readonly playground_dropNextReply: (a: number, b: any) => [number, number];
    readonly playground_feats: (a: number) => [number, number, number];
    readonly playground_file: (a: number, b: any, c: any, d: any, e: any) => [number, number, number, number];
    readonly playground_files: (a: number) => [number, number, number];
    readonly playground_fingerprint: (a: number) => [number, number];
    readonly playground_frame: (a: number) => [number, number, number];
    readonly playground_frameFor: (a: number, b: any) => [number, number, number];
    readonly playground_fromScript: (a: any, b: any, c: number) => [number, number, number];
    readonly playground_jobOutput: (a: number) => [number, number, number];
    readonly playground_logs: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_marks: (a: number, b: any) => [number, number, number];
    readonly playground_open: (a: any) => [number, number, number];
    readonly playground_operationTime: (a: number, b: any) => [number, number, number];
    readonly playground_operations: (a: number, b: any) => [number, number, number];
    readonly playground_operationsWith: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_preset: (a: any) => [number, number, number];
    readonly playground_provokeTrap: (a: number) => void;
    readonly playground_rules: (a: number) => [number, number, number];
    readonly playground_runLocally: (a: any) => [number, number, number, number];
    readonly playground_runUntil: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_script: (a: number) => [number, number, number, number];
    readonly playground_scriptOf: (a: number, b: number) => [number, number, number, number];
    readonly playground_seek: (a: number, b: any, c: any, d: any) => [number, number, number];
    readonly playground_service: (a: number) => [number, number, number];
    readonly playground_serviceBetween: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_stateMachines: (a: number, b: any) => [number, number, number];
    readonly playground_step: (a: number) => [number, number, number];
    readonly playground_stepBack: (a: number) => [number, number, number];
    readonly playground_stepsSince: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_submit: (a: number, b: any) => [number, number, number];
    readonly playground_switchBranch: (a: number, b: any) => [number, number];
    readonly playground_taskTimeout: (a: any, b: any, c: any) => [number, number, number];
    readonly playground_tryJob: (a: number, b: any) => [number, number, number];
    readonly playground_why: (a: number, b: any) => [number, number, number];
    readonly say_where_it_failed: () => void;
    readonly setInterpreter: (a: any) => [number, number];
    readonly sizeLimits: () => [number, number, number];
    readonly version: () => [number, number];
    readonly __wbindgen_malloc: (a: number, b: number) => number;
    readonly __wbindgen_realloc: (a: number, b: number, c: number, d: number) => number;
    readonly __wbindgen_free: (a: number, b: number, c: number) => void;
    readonly __wbindgen_exn_store: (a: number) => void;
    readonly __externref_table_alloc: () => number;
    readonly __wbindgen_externrefs: WebAssembly.Table;
    readonly __externref_table_dealloc: (a: number) => void;
    readonly __wbindgen_start: () => void;
}

export type SyncInitInput = BufferSource | WebAssembly.Module;

/**
 * Instantiates the given `module`, which can either be bytes or
 * a precompiled `WebAssembly.Module`.
 *
 * @param {{ module: SyncInitInput }} module - Passing `SyncInitInput` directly is deprecated.
 *
 * @returns {InitOutput}
 */
export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;

/**
 * If `module_or_path` is {RequestInfo} or {URL}, makes a request and
 * for everything else, calls `WebAssembly.instantiate` directly.
 *
 * @param {{ module_or_path: InitInput | Promise<InitInput> }} module_or_path - Passing `InitInput` directly is deprecated.
 *
 * @returns {Promise<InitOutput>}
 */
export default function __wbg_init (module_or_path?: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;

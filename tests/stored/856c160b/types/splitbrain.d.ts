/// <reference lib="esnext.disposable" />
/* tslint:disable */
/* eslint-disable */

/** A kind of node. `node` runs a user's protocol, and `caller` is its client. */
export type NodeKind = "server" | "client" | "coordinator" | "store" | "worker" | "manager" | "participant"
| "node" | "caller" | "replica" | "controller" | "user" | (string & {});

/** A kind of message. An AppendEntries is `entries` or a `heartbeat`. A user's protocol has names of its own. */
export type MessageKind = "vote request" | "vote" | "refused vote" | "heartbeat" | "entries"
| "acknowledgement" | "refusal" | "snapshot" | "snapshot reply" | "pre-vote request" | "pre-vote"
| "refused pre-vote" | "take-over" | "call" | "reply" | "request" | "answer" | "request for a task"
| "assignment" | "answer without a task" | "report" | "receipt of a report" | "file creation"
| "piece of output" | "read request" | "file renaming" | "clean-up request"
| "receipt of a file request" | "piece of a file" | "report of a missing file" | "sign of life"
| "wake-up call" | "request for a reduce task" | "ping" | "answer to a ping" | "list of map outputs"
| "set of replicas" | "request for a vote" | "yes vote" | "no vote" | "commit" | "abort" | "receipt"
| "inquiry" | "freeze order" | "install order" | "delete order" | (string & {});



/** A node's number, or its name: `S1`, `C1`, `coordinator`, `store`, `W1`, `leader`. A partition or a link also takes `others`. */
export type NodeRef = NodeId | string;

/** An argument in which each node may be given by its name. */
export type WithNames<T> = {
    [K in keyof T]: K extends "node" | "client" | "from" | "to" | "vote" ? T[K] | string
        : K extends "voters" ? NodeRef[]
        : K extends "groups" ? NodeRef[][]
        : WithNames<T[K]>;
};



/** A picture that a story can ask for. */
export type StoryPicture = "ring" | "logs" | "service" | "flow" | "diagram";

/** One thing that a paragraph of a story is about, as its `show` lines name it. A `node` of null means all servers. */
export type StorySubject =
| { is: "node"; node: NodeId }
| { is: "entries"; node: NodeId | null; first: number; last: number }
| { is: "message"; flight: number; from: NodeId; to: NodeId; sentIn: number; name: string; isLost: boolean }
| { is: "key"; key: string }
| { is: "part"; node: NodeId | null; part: "store" | "table" | "snapshot" | "log-size" | "disk" }
| { is: "boxes"; column: "splits" | "maps" | "files" | "reduces" | "outputs"; task: number | null }
| { is: "code"; column: "maps" | "reduces"; task: number }
| { is: "file"; map: number; reduce: number }
| { is: "file-list" }
| { is: "step"; step: number }
| { is: "history" };

/** A part of the language of scenarios, with examples of what can be written. */
export interface Forms {
    title: string;
    about: string;
    /** What the entries are: whole lines, facts that stand in lines, or names that stand in both. */
    written: "lines" | "facts" | "names";
    entries: { example: string; means: string }[];
}



/** A user's program that can run as a server. */
export interface GuestProgram {
    /** Creates a process in which nothing has happened yet. All its randomness comes from the seed. */
    boot(seed: number): GuestInstance;
    /** Creates a process that goes on where another one was saved. */
    restore(saved: GuestSaved): GuestInstance;
    /** Set if the program is a whole key/value service and not only a Raft. */
    readonly service?: ServiceForm | undefined;
    /** Returns and clears the limit of the host at which a process was stopped: a short, stable phrase and a sentence. */
    takeLimit?(): { readonly cause: string; readonly why: string } | null;
    /**
     * Describes the race behind a failure at the time `at`; empty if none is found. `servers` is empty if the failure names none.
     * `failsAgain` repeats the run.
     */
    explainRace?(at: number, servers: Uint16Array, failsAgain: () => boolean): string;
}

/** A key/value service: replicated with `Append` (until 2024), replicated with versions, or a single server with versions. */
export type ServiceForm = "sessions" | "versions" | "single";

/** A process. */
export interface GuestInstance {
    /** Gives it an event at a virtual time in microseconds, and returns what it does until it waits. */
    feed(at: number, event: Uint8Array): Uint8Array;
    save(): GuestSaved;
    /** It is not needed any more. */
    release(): void;
}

/** A copy of a process's memory. */
export interface GuestSaved {
    /** How many bytes it takes besides earlier copies. */
    readonly bytes: number;
}



/** Events in the order of time, as columns. `none` is 65535 in 16 bits, 255 in 8 bits, and -1 in the others. */
export interface DiagramEvents {
    /** The step in which it happened, or in which the message was sent that did not arrive. */
    step: Float64Array;
    /** In microseconds, like all times. */
    at: Float64Array;
    /** The step that caused it. */
    cause: Float64Array;
    /** The place of what happened in `DiagramWords.whats`. */
    what: Uint8Array;
    /** Where it happened. A message that did not arrive belongs to its sender. */
    node: Uint16Array;
    /** The node at the other end of the message. */
    other: Uint16Array;
    /** When the message was sent. */
    sent: Float64Array;
    /** When it arrives, or would arrive if it were not lost. */
    due: Float64Array;
    /** The place of the message's kind in `DiagramWords.kinds`. */
    kind: Uint8Array;
    /** The sender's term. */
    term: Float64Array;
}

/** The number of events of each node in periods of equal length, from the beginning of the run. */
export interface DiagramCounts {
    /** The length of a period. */
    length: number;
    nodes: number;
    /** The counts of all nodes in the first period, then those in the second, and so on. */
    counts: Uint32Array;
}

/** What led to the violation of a protocol's property. */
export interface CausalChain {
    /** The sentences in order, each with the step after which it is told. The last one names the violation. */
    lines: { step: number; at: number; node: number | null; text: string }[];
    /** The steps of nodes that are a part of the chain. */
    steps: number[];
    /** Its messages that were lost on the way or are in flight. */
    undelivered: [sentInStep: number, to: number][];
    /** When it begins and ends, without the wait for the check of a liveness property. */
    from: number;
    to: number;
}

/** A step in words. */
export interface DiagramTold {
    text: string;
    section: string | null;
    changes: string[];
    notes: string[];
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
| { do: "max-raft-state"; bytes: number | null }
| { do: "deliver-all" | "drop-all"; between?: [NodeRef, NodeRef] | null }
| { do: "send-to"; client: NodeId; to: NodeId }
| JobMove
| { do: "transfer"; node: NodeId; to: NodeId }
| { do: "members"; node: NodeId; voters: NodeId[]; single?: boolean }
| { do: "ask"; node: NodeId; what: string }
| { do: "request"; node: NodeId; what: string; value: string }
| { do: "join" | "leave"; node: NodeId; group: number }
| { do: "network"; mode: "reliable" | "unreliable" | "reordering" }
| { do: "rule"; rule: string; on: boolean };

/** A move of a job that is driven by hand. */
export type JobMove =
| { do: "ask-for-task"; node: NodeId; reduce?: boolean }
| { do: "run-task"; node: NodeId; task: { phase: "map" | "reduce"; number: number }; until?: "read" | "written" | "renamed" | "reported" }
| { do: "time-out-task"; task: { phase: "map" | "reduce"; number: number } }
| { do: "time-out-worker"; node: NodeId };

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



/** Why a call has failed. */
export type EngineErrorCode = "invalid-argument" | "invalid-saved-run" | "invalid-story" | "invalid-file" | "refused";

/** What a call throws if it cannot use its arguments. The call has then changed nothing. */
export class EngineError extends Error {
    constructor(code: EngineErrorCode, message: string);
}

export interface EngineError extends Error {
    code: EngineErrorCode;
    /** For `invalid-story`: the line, from 1, and the message without it. */
    line?: number;
    reason?: string;
    /** For a story that has failed while it ran: the warnings about its lines, which may explain the failure. */
    warnings?: { line: number; text: string }[];
}


/**
 * A MapReduce program that a story contains.
 */
export interface StoryModule {
    code: string;
    /**
     * The language, if the story states it.
     */
    language?: "javascript" | "python";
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
 * A check that a node makes before it acts.
 */
export interface StepCheck {
    /**
     * Which check it is. Later versions may add codes.
     */
    code:
    | "request-term" | "vote-free" | "log-up-to-date" | "reply-term" | "is-candidate" | "majority-of-votes"
    | "previous-entry" | "no-conflict" | "leader-commit" | "is-leader" | "new-match" | "open-refusal"
    | "majority-of-replicas" | "own-term" | "new-snapshot" | "chunk-offset" | "snapshot-in-log" | "snapshot-due"
    | "new-request" | "pending-request" | "executed" | "new-task-request" | "job-running" | "task-available"
    | "same-job" | "known-attempt" | "task-open" | "attempt-running" | "new-files" | "complete-files" | "rule"
    | (string & {});
    /**
     * The check as a question, which passes with a yes. For the code `rule`, the rule that is off.
     */
    question: string;
    /**
     * The outcome with its values, as a sentence.
     */
    answer: string;
    /**
     * What the node did with it. It is skipped if its rule is off.
     */
    outcome: "passed" | "failed" | "skipped" | "not-reached";
    /**
     * True if it has failed, and that explains the result of the step.
     */
    decisive: boolean;
    /**
     * The values that it looks at.
     */
    values: NamedValue[];
    /**
     * The rule that is off, if the check is skipped.
     */
    rule: string | null;
    /**
     * The section of the paper that has the check.
     */
    section: string;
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
 * A coordinator.
 */
export interface FlowCoordinator {
    id: NodeId;
    name: string;
    status: FlowNode["status"];
    cutOff: boolean;
    /**
     * Null while it is down.
     */
    role: "alone" | "standby" | "taking-over" | "in-charge" | null;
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
 * A failure of a job's program.
 */
export interface JobProblem {
    message: string;
    kind: Failure["kind"];
    /**
     * The line of the program, from 1.
     */
    line: number | null;
    column: number | null;
    task: TaskRef | null;
    /**
     * What the program was working on.
     */
    record: QuotedRecord | null;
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
 * A field of a message, or a value that a check looks at.
 */
export interface NamedValue {
    /**
     * Its name, such as `prevLogIndex`.
     */
    name: string;
    /**
     * Its value.
     */
    value: number | boolean | string;
}

/**
 * A file on a disk.
 */
export interface ListedFile {
    name: string;
    bytes: number;
    source: RecordSource;
    /**
     * Null for a split, for a file that was written under its final name, and if the attempt is forgotten.
     */
    writer: FileWriter | null;
    /**
     * True for a temporary file of an attempt that no worker is making any more.
     */
    orphan: boolean;
    /**
     * For a final file with a writer: its temporary name.
     */
    renamedFrom: string | null;
    /**
     * For a temporary file: the name that the rename would give it.
     */
    finalName: string | null;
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
 * A flow, or its changes since an earlier update.
 */
export interface FlowUpdate {
    /**
     * The number of this update, from 1.
     */
    serial: number;
    /**
     * If false, `flow` has only the tasks that have changed, and its splits and its matrix are empty unless
     * they have changed.
     */
    isWhole: boolean;
    flow: Flow;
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
     * The program. A `module` has the whole programming model. A `script` has that of release 1.0.
     */
    app: "word-count" | "inverted-index" | "sort" | "url-frequency" | "reverse-links" | "map-timing" | "reduce-timing" | "job-count" | "early-exit" | "crash" | { grep: { pattern: string } } | { script: { code: string } } | { module: { code: string; files?: Record<string, string>; params?: Record<string, string>; language?: "javascript" | "python"; settings?: { name: string; value: string; step?: number }[]; repeatedParams?: Record<string, string[]>; binaryFiles?: Record<string, string>; encodings?: Record<string, string>; revision?: number } };
    /**
     * The number of reduce tasks, and so of output files: 1 to 1,000. A module may have 0: each map then
     * writes an output file. A step whose settings state a number uses that one.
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
     * True if a record is left out after the program has failed on it twice. If false, repeated failures
     * make the job fail.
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
     * The language of the code, if the program states it.
     */
    language?: "javascript" | "python";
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
     * True if the run may differ on another machine: a program has reached a limit that depends on the
     * machine, or was not run because there is no interpreter.
     */
    unportable: boolean;
}

/**
 * A key and a value.
 */
export interface JobPair {
    key: string;
    value: string;
    /**
     * As in `RecordRow`.
     */
    group?: string;
}

/**
 * A key in its reduce task.
 */
export interface ReduceLineage {
    reduce: number;
    stage: "waiting" | "shuffling" | "grouped" | "written";
    counted: CountedAttempt | null;
    /**
     * The first 200 values in the files that were fetched.
     */
    values: string[];
    count: number;
    /**
     * The first of `outputs`.
     */
    output: OutputLine | null;
    /**
     * The first 20 records that its call wrote.
     */
    outputs: OutputLine[];
    outputCount: number;
}

/**
 * A key in one map task.
 */
export interface MapLineage {
    map: number;
    file: string;
    /**
     * Null while the files are renamed but not yet reported.
     */
    counted: CountedAttempt | null;
    /**
     * The first 20 lines.
     */
    lines: InputLine[];
    lineCount: number;
    /**
     * The first 50 values before the combiner.
     */
    emitted: string[];
    emittedCount: number;
    /**
     * The first 50 values in the intermediate file.
     */
    written: string[];
    writtenCount: number;
    /**
     * In a job without reduce tasks: the key's first 20 records in the map's output file.
     */
    outputs: OutputLine[];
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
 * A key with its first values, and the number of all.
 */
export interface JobGroup {
    key: string;
    values: string[];
    count: number;
}

/**
 * A key, with the number and the size of its pairs.
 */
export interface HeavyKey {
    key: string;
    pairs: number;
    bytes: number;
}

/**
 * A kind of message.
 */
export interface DiagramKind {
    name: string;
    letter: string;
    reply: boolean;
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
 * A line from which a key came.
 */
export interface InputLine {
    /**
     * Its number in its file.
     */
    line: number;
    /**
     * A long line is cut around the key.
     */
    text: string;
    /**
     * Where the key stands in `text`, in UTF-16 units. A program may emit a key that stands nowhere.
     */
    ranges: [number, number][];
    /**
     * The number of pairs with the key that the line gave; 0 after a text search.
     */
    pairs: number;
}

/**
 * A line of a split, a pair, a group or a record of output.
 */
export interface RecordRow {
    /**
     * For a split: `file:line`.
     */
    key: string;
    /**
     * For a split: the line. For a group: its first values, with commas.
     */
    value: string;
    /**
     * For a split: the line's number in its file.
     */
    line: number | null;
    partition: number | null;
    /**
     * For a group: its first 50 values.
     */
    values: string[] | null;
    /**
     * For a group: the number of its values.
     */
    count: number | null;
    /**
     * For a record that reduce has emitted: the key of that call. Such a record has a tab before its value.
     */
    group?: string;
}

/**
 * A line of a split, with its number in its file.
 */
export interface SplitLine {
    line: number;
    text: string;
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
    kind: "election" | "leader" | "term" | "commit" | "fault" | "violation" | "job" | "role" | "feat" | "duplicate" | "snapshot" | "install" | "retry" | "lost-reply" | "task-timeout" | "worker-failed" | "breach" | "stale-snapshot";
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
     * For the kind `fault`, the `do` of the action that caused it, such as `crash` or `rule`, or `clock` if
     * a clock was set. For a `snapshot` that an action asked for, `ask`.
     */
    action: string | null;
}

/**
 * A message in a step.
 */
export interface StepMessage {
    /**
     * Its number, as in the `flights` of a frame.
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
     * The kind of message, such as `vote request`.
     */
    kind: MessageKind;
    /**
     * Its contents in one line.
     */
    text: string;
    /**
     * Why it is lost, if this step loses it. `incomplete` means that its sender crashed while transmitting it.
     */
    loss?: "cut" | "random" | "dropped" | "receiver-down" | "corrupt" | "incomplete";
}

/**
 * A message in flight that carries data to an attempt that reads, or from one that writes.
 */
export interface AttemptTransfer {
    /**
     * Its id among the flights of the frame.
     */
    flight: number;
    /**
     * For a reduce that reads: the map. For a map that writes: the partition. Otherwise 0.
     */
    part: number;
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
    kind: MessageKind;
    /**
     * The letter on its mark. A heartbeat has none.
     */
    letter: string;
    /**
     * True if it is a reply to another message.
     */
    reply: boolean;
    /**
     * The outline of its mark: a box between servers, a disc to and from their clients, a sheet for
     * MapReduce.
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
    /**
     * Its fields, while the cluster is driven by hand.
     */
    rpc?: Rpc;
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
     * The servers' present maxraftstate in bytes; null if they take no snapshots by themselves.
     */
    maxRaftState: number | null;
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
     * Why the leader has not committed its next entries; null if there is no leader, or if it has committed all.
     */
    uncommitted: string | null;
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
    /**
     * The last move, while the cluster is driven by hand.
     */
    byHand?: ByHand;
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
 * A node that takes part in jobs.
 */
export interface FlowNode {
    id: NodeId;
    name: string;
    status: "up" | "down" | "paused";
    /**
     * True if the network separates it from the job.
     */
    cutOff: boolean;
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
    kind: NodeKind;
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
 * A pair, with the reduce task that would get it. That is 0 if the job has none.
 */
export interface PreviewPair {
    key: string;
    value: string;
    partition: number;
}

/**
 * A place in a job that has records.
 */
export type RecordSource = { kind: "split"; map: number } | { kind: "emitted"; map: number } | { kind: "intermediate"; map: number; reduce: number } | { kind: "temporary"; phase: "map" | "reduce"; number: number; attempt: number; part: number } | { kind: "groups"; reduce: number } | { kind: "output"; reduce: number | null };

/**
 * A possible answer to a question.
 */
export interface Choice {
    text: string;
    right: boolean;
    /**
     * Why it is right, or why a user would choose it and what is wrong with that.
     */
    why: string | null;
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
 * A program with several steps or rounds, as far as it has run.
 */
export interface Chain {
    steps: ChainStep[];
    /**
     * A job for each round that has begun. The last is the present job.
     */
    jobs: ChainJob[];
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
     * For a property of a user's protocol, what else is known of it. Its citation is `always` or
     * `eventually`.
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
     * For an `eventually` property, whether it is true at this moment. It has to be only ten seconds after
     * the last fault and request.
     */
    soNow: boolean | null;
}

/**
 * A question, to which the run gives the answer.
 */
export interface Question {
    /**
     * When it is asked.
     */
    at: number;
    step: number;
    text: string;
    /**
     * The possible answers. Exactly one is right.
     */
    choices: Choice[];
    /**
     * When the run has given the answer.
     */
    answeredAt: number;
    answeredStep: number;
    /**
     * The step that decided it: from this step until the answer, what the right answer says was true.
     */
    decidedStep: number;
}

/**
 * A reason why a job can be wrong on a real cluster.
 */
export interface JobFinding {
    kind: FindingKind;
    title: string;
    /**
     * The name of the step; null if the program has only one.
     */
    step: string | null;
    key: string | null;
    /**
     * The two results that differ; none for a warning.
     */
    results: TrialResult[];
    remedy: string;
    /**
     * The whole finding in a few sentences.
     */
    text: string;
}

/**
 * A record of `map`, or a group of `combine`, `partition` or `reduce`.
 */
export type QuotedRecord = { kind: "input"; file: string; line: number | null; text: string } | { kind: "group"; key: string; values: string[]; count: number };

/**
 * A request or a reply, as the Raft paper writes it.
 */
export interface Rpc {
    /**
     * Its name, such as `AppendEntries`.
     */
    name: string;
    /**
     * Its fields, each like `prevLogIndex 2`. A message that the paper lacks has one line of text.
     */
    fields: string[];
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
 * A run with another protocol.
 */
export interface Rerun {
    /**
     * The run, saved at the same time as the one before.
     */
    script: string;
    /**
     * The number of actions that are left out, because the message, the timer or the node that they need is
     * not there.
     */
    leftOut: number;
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
 * A scenario that was run to its end, or to the moment at which its goal begins.
 */
export interface Story {
    title: string;
    /**
     * Where in the papers its subject is described.
     */
    paper: string;
    /**
     * The address of the bug report that it reproduces. It begins with `https://`.
     */
    report: string | null;
    /**
     * The panel that opens beside it, such as `logs`.
     */
    panel: string | null;
    /**
     * The picture that it asks for, with `picture` or with `panel kv`.
     */
    picture: StoryPicture | null;
    /**
     * What is selected, such as `S2`.
     */
    select: string | null;
    /**
     * The job's key or the client's operation that is highlighted.
     */
    follow: string | null;
    beats: Beat[];
    end: StoryEnd;
    /**
     * The run, as a `Playground` opens it.
     */
    script: string;
    questions: Question[];
    /**
     * The sentence to take along.
     */
    take: string | null;
    goal: Goal | null;
    /**
     * What runs differently than in an earlier release because a bug was fixed, as a sentence.
     */
    corrected: string | null;
    /**
     * The second run, if the story has a line `again with RULE`.
     */
    again?: StorySecondRun;
    /**
     * For the author: the lines of both runs that are valid but probably wrong. Left out if there are none.
     */
    warnings?: { line: number; text: string }[];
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
     * The size of its Raft state, which is compared with maxraftstate; null for a user's own Raft.
     */
    stateBytes: number | null;
    /**
     * The last snapshot that it ignored, until it crashes or has a new snapshot.
     */
    staleSnapshot: StaleSnapshot | null;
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
 * A setting's field in a form for a new run. Its limits may be narrower than those of the engine.
 */
export interface FormField {
    /**
     * The setting.
     */
    name: keyof Config;
    /**
     * The setting's default value.
     */
    default: unknown;
    /**
     * The group that the field is in.
     */
    group: "nodes" | "raft" | "service" | "mapreduce" | "network";
    /**
     * The field's position in that group.
     */
    position: number;
    /**
     * The label, which names the unit of a number.
     */
    label: string;
    /**
     * The tooltip.
     */
    title: string | null;
    /**
     * The words to choose from, each with its label. Empty for a switch, a number or a range.
     */
    choices: [string, string][];
    /**
     * The smallest number, in the engine's units.
     */
    min: number | null;
    /**
     * The largest number, in the engine's units.
     */
    max: number | null;
    /**
     * How many of the engine's units the unit in the label has.
     */
    unit: number | null;
    /**
     * What an empty field means; null if the field must not be empty.
     */
    empty: string | null;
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
 * A slice of a file's text.
 */
export interface FileText {
    name: string;
    /**
     * The size of the whole file.
     */
    bytes: number;
    /**
     * It ends with a line or with the file, unless one line is longer than the limit.
     */
    text: string;
    /**
     * The offset of the next slice; null at the end of the file.
     */
    next: number | null;
}

/**
 * A snapshot that a server ignored, because it had applied all of its entries.
 */
export interface StaleSnapshot {
    /**
     * The leader that sent it.
     */
    from: NodeId;
    /**
     * The index of its last entry.
     */
    index: number;
    /**
     * The highest index that the server had applied.
     */
    applied: number;
    /**
     * The time at which it arrived.
     */
    at: Micros;
    /**
     * The step in which it arrived.
     */
    step: number;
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
 * A step of a program.
 */
export interface ChainStep {
    name: string;
    /**
     * The number of its rounds; null if a counter decides.
     */
    rounds: number | null;
}

/**
 * A step: one event with everything that it caused.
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
     * The kind of event that the step handles. `write` is the completion of a disk write.
     */
    event: "start" | "message" | "lost-message" | "timer" | "write" | "configuration" | "action";
    /**
     * The step that caused it.
     */
    cause: number | null;
    /**
     * The name of the timer that has fired.
     */
    timer: string | null;
    /**
     * The message that has arrived.
     */
    received: StepMessage | null;
    /**
     * The messages that have left the node. Those that wait for a disk write leave in the step of that write.
     */
    sent: StepMessage[];
    /**
     * The messages that this step loses. One that is lost as it leaves is also in `sent`.
     */
    lost: StepMessage[];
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
 * A task with its attempts and its output.
 */
export interface FlowTask {
    phase: "map" | "reduce";
    number: number;
    /**
     * What the coordinator believes: a task whose worker has crashed is running until its timeout.
     */
    state: "idle" | "running" | "done";
    /**
     * Oldest first. A run remembers the last 4,096 attempts of a job.
     */
    attempts: FlowAttempt[];
    /**
     * The `attempt` whose output counts.
     */
    counted: number | null;
    /**
     * Its files under their final names.
     */
    output: TaskOutput | null;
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
 * A time in which a node was down; `to` is null while it is.
 */
export interface DiagramOutage {
    node: number;
    from: number;
    to: number | null;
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
 * A worker.
 */
export interface FlowWorker {
    id: NodeId;
    name: string;
    status: FlowNode["status"];
    cutOff: boolean;
    /**
     * In per cent of the usual speed.
     */
    speed: number;
    /**
     * Its task in the latest job.
     */
    task: TaskRef | null;
    attempt: number | null;
    /**
     * Its reduce task while `task` is a map.
     */
    beside: TaskRef | null;
    /**
     * True if the coordinator has marked it as failed.
     */
    dead: boolean;
    /**
     * Null while it is down.
     */
    doing: AttemptActivity["doing"] | "idle" | null;
}

/**
 * An action that a goal allows, and how often.
 */
export interface Allowed {
    what: string;
    most: number | null;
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
 * An assumption of a protocol.
 */
export interface StatedAssumption {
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
 * An attempt at a task.
 */
export interface FlowAttempt {
    /**
     * Identifies the attempt among those at its task.
     */
    attempt: number;
    /**
     * Its place among them, from 1.
     */
    ordinal: number;
    worker: NodeId;
    backup: boolean;
    from: Micros;
    to: Micros | null;
    end: "running" | "committed" | "late" | "failed" | "crashed" | "lost";
    /**
     * The reason for its end, if there is more to say.
     */
    note: string;
    /**
     * The time of its timeout, as long as the coordinator waits for it.
     */
    deadline: Micros | null;
    /**
     * The time at which it timed out, or its worker was marked as failed.
     */
    overdueAt: Micros | null;
    /**
     * Null unless its worker is making it now.
     */
    activity: AttemptActivity | null;
    temporary: TemporaryFiles | null;
    /**
     * The name of its temporary files, without the number of the part at the end.
     */
    temporaryPrefix: string;
    /**
     * The time at which its temporary files got their final names.
     */
    renamedAt: Micros | null;
    /**
     * For a reduce with an activity: the maps whose files have fully arrived.
     */
    fetched: number[] | null;
    /**
     * For a reduce with an activity: the maps whose files it is asking for.
     */
    fetching: number[] | null;
    transfers: AttemptTransfer[];
    /**
     * Null unless it is a map in the paper's MapReduce.
     */
    read: SplitRead | null;
    /**
     * For a reduce: the end of its shuffle.
     */
    fetchedAt: Micros | null;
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
     * What happened. `remembered` is an answer to a retry from the session table, and `read` an answer to a
     * get without a log entry.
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
     * The number of the text's first line in the file `name`, if the text is a part of that file. The
     * default is 1.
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
     * Its linearization point; null if it has not taken effect, or if its answer is unexplained. A get has
     * it from its return on.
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
 * Asks for a slice of a file's text.
 */
export interface FileTextQuery {
    source: RecordSource;
    /**
     * The node whose copy is wanted. By default it is the copy that the job uses.
     */
    node?: NodeId;
    /**
     * In bytes.
     */
    offset: number;
    /**
     * At most 65,536 bytes are returned.
     */
    limit: number;
}

/**
 * Asks for some of the files on a disk.
 */
export interface FileQuery {
    /**
     * Storage or a worker. It may be down.
     */
    node: NodeId;
    offset: number;
    /**
     * At most 500 files are returned.
     */
    limit: number;
}

/**
 * Asks for some records of a source.
 */
export interface RecordQuery {
    source: RecordSource;
    /**
     * Only records with this text in their key or value, in upper or lower case. Those whose key equals it
     * come first.
     */
    search?: string;
    /**
     * `value` compares numbers as numbers, and groups by their size.
     */
    sort?: "file" | "key" | "value";
    descending?: boolean;
    offset?: number;
    /**
     * The default is 100.
     */
    limit?: number;
    /**
     * True if long values are not cut.
     */
    whole?: boolean;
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
     * The leader that replaced them with its own entries; none if the server crashed before they were on its
     * disk.
     */
    leader: NodeId | null;
    /**
     * The lost entries of this section.
     */
    entries: Entry[];
}

/**
 * Every record of a job. A list is null if its file or its groups do not exist at this moment.
 */
export interface AllRecords {
    version: string;
    /**
     * By map.
     */
    splits: SplitLine[][];
    /**
     * By map, before the combiner.
     */
    emitted: (JobPair[] | null)[];
    /**
     * By map, and then by reduce task.
     */
    intermediate: (JobPair[] | null)[][];
    temporary: TemporaryRecords[];
    /**
     * By reduce task. They grow during the shuffle.
     */
    groups: (JobGroup[] | null)[];
    /**
     * By reduce task, or by map if there is none.
     */
    outputs: (JobPair[] | null)[];
    /**
     * Null if the program fails in a map task.
     */
    sizes: FinalSizes | null;
}

/**
 * From where a map reads its split.
 */
export interface SplitRead {
    /**
     * A worker with a replica, or the store.
     */
    from: NodeId;
    locality: "local" | "rack" | "remote";
}

/**
 * How a key gets its reduce task.
 */
export interface Partitioning {
    /**
     * `hash` and `host` give `hash % reduces`. `range` gives `firstByte * reduces / 128`, rounded down.
     * `program` is the user's own `partition`. `in-turn` deals pairs out without regard to their keys, while
     * the rule `partition-by-hash` is off. `none` is for a job without reduce tasks.
     */
    by: "hash" | "host" | "range" | "program" | "in-turn" | "none";
    reduces: number;
    reduce: number | null;
    /**
     * The key, or the host of a URL.
     */
    hashed: string | null;
    hash: number | null;
    /**
     * At most 127.
     */
    firstByte: number | null;
}

/**
 * How far a trial has come.
 */
export interface TrialProgress {
    /**
     * From 0 to 1.
     */
    fraction: number;
    /**
     * Null until the trial has ended.
     */
    trial: JobTrial | null;
}

/**
 * How far a user has come with the goal of a story.
 */
export interface Judged {
    state: "open" | "solved" | "failed";
    /**
     * When this was decided; the run's end while the goal is open.
     */
    at: number;
    step: number;
    /**
     * The number of actions that count until then.
     */
    spent: number;
    /**
     * How many of them belong to each item of the allowance.
     */
    done: number[];
    /**
     * What is missing or what was not allowed, as a sentence; empty if the goal is reached.
     */
    why: string;
    /**
     * When the goal will be reached if nothing changes, because what it wants is true and must only last;
     * null while it is not.
     */
    due: number | null;
}

/**
 * How the lines of a key were found, from the most to the least certain way.
 */
export type LinesBy = "record" | "line-alone" | "text-search";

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
 * Names a task of a job.
 */
export interface TaskRef {
    phase: "map" | "reduce";
    /**
     * From 0.
     */
    number: number;
}

/**
 * One call of `map`.
 */
export interface PreviewRecord {
    file: string;
    line: number;
    /**
     * The first argument of `map`.
     */
    key: string;
    text: string;
    /**
     * True if the record is a large split, of which `map` got only the first lines.
     */
    cut: boolean;
    /**
     * The first 200.
     */
    pairs: PreviewPair[];
    pairCount: number;
    logs: string[];
    problem: JobProblem | null;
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
 * One round of one step.
 */
export interface ChainJob {
    id: number;
    /**
     * The index of the step, from 0.
     */
    step: number;
    /**
     * The index of the round in that step, from 0.
     */
    round: number;
    submittedAt: Micros;
    /**
     * The program's own counters; null until the job is done.
     */
    counters: Counter[] | null;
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
     * True if the server that answered is also cut off. The next leader then does not know that the entry is
     * committed, so it puts the retry into its log too.
     */
    isolate?: boolean;
}

/**
 * Some records of a source.
 */
export interface RecordPage {
    version: string;
    /**
     * The name of the file or the task.
     */
    name: string;
    exists: boolean;
    /**
     * For emitted pairs: their size in the format of intermediate files.
     */
    bytes: number;
    /**
     * The number of all records.
     */
    total: number;
    /**
     * The number of those that match the search.
     */
    matching: number;
    /**
     * True if the file ends in a part of a record.
     */
    torn: boolean;
    rows: RecordRow[];
}

/**
 * Something that a node did in a step.
 */
export interface StepReaction {
    /**
     * Its kind. Later versions may add codes.
     */
    code:
    | "restore" | "new-term" | "new-role" | "vote" | "count-vote" | "set-timer" | "stop-timer" | "delete" | "append"
    | "save" | "progress" | "commit" | "apply" | "skip" | "snapshot" | "return" | "task" | "file" | "ignore"
    | "send" | "accept" | "acknowledge" | "refuse" | (string & {});
    /**
     * What the node did, without a subject: `resets its election timer`.
     */
    text: string;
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
     * The end of that range.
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
     * The 99th percentile of the latencies, within 2 %.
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
     * The median of the waiting times, within 2 %.
     */
    median: Micros[];
    /**
     * The 99th percentile of the waiting times, within 2 %.
     */
    p99: Micros[];
}

/**
 * The attempt that has written a file.
 */
export interface FileWriter {
    worker: NodeId;
    /**
     * Identifies the attempt among those at its task.
     */
    attempt: number;
    /**
     * Its place among them, from 1.
     */
    ordinal: number;
}

/**
 * The attempt whose output counts for a task.
 */
export interface CountedAttempt {
    attempt: number;
    /**
     * Its place among the attempts at the task, from 1.
     */
    ordinal: number;
    worker: NodeId;
    backup: boolean;
}

/**
 * The bytes that a job has moved. A task counts with its furthest living or counted attempt, so lost work
 * makes the numbers fall.
 */
export interface JobBytes {
    /**
     * Read by map tasks.
     */
    input: number;
    /**
     * Fetched by reduce tasks.
     */
    shuffle: number;
    /**
     * Written by reduce tasks.
     */
    output: number;
}

/**
 * The data that a trial has used. Keys and pairs are summed over the jobs that it has tried.
 */
export interface TrialCoverage {
    keys: number;
    allKeys: number;
    pairs: number;
    allPairs: number;
    /**
     * The input that was split in other places.
     */
    bytes: number;
    allBytes: number;
    /**
     * Each round of each step is a job.
     */
    jobs: number;
    allJobs: number;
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
 * The failure of a job, and the records that it has skipped.
 */
export interface JobProblems {
    version: string;
    failure: JobProblem | null;
    /**
     * The first 20.
     */
    skipped: JobProblem[];
    skippedCount: number;
}

/**
 * The files of the latest job on one disk.
 */
export interface FileListing {
    /**
     * The number of all its files.
     */
    total: number;
    /**
     * The size of all its files.
     */
    bytes: number;
    /**
     * The number of all its orphans.
     */
    orphans: number;
    /**
     * The files that were asked for. Temporary files come first, then output, intermediate files and splits.
     */
    files: ListedFile[];
}

/**
 * The first records of a job with their pairs.
 */
export interface JobPreview {
    records: PreviewRecord[];
    /**
     * True if the input has more records.
     */
    more: boolean;
    /**
     * An error in the program's text, or else the problem of the first record that has one.
     */
    problem: JobProblem | null;
    /**
     * What the program printed while it was loaded.
     */
    logs: string[];
    /**
     * Sentences about code that has no effect, or that would be wrong on a cluster.
     */
    notes: string[];
    /**
     * The right form of each function that may have a wrong one, with its line.
     */
    advice?: string[];
}

/**
 * The input of a map task.
 */
export interface FlowSplit {
    /**
     * The name of the file that it is a part of.
     */
    name: string;
    firstLine: number;
    lines: number;
    bytes: number;
    /**
     * True once it is in the store.
     */
    loaded: boolean;
    /**
     * The workers that have it on their disks.
     */
    replicas: NodeId[];
}

/**
 * The keys of a partition, over those of its intermediate files that exist.
 */
export interface HeavyKeys {
    version: string;
    pairs: number;
    keys: number;
    bytes: number;
    /**
     * The keys with the most pairs.
     */
    heaviest: HeavyKey[];
}

/**
 * The last move. The frame's headline describes it.
 */
export interface ByHand {
    /**
     * The number of moves since `by-hand` was switched on.
     */
    moves: number;
    /**
     * The moment before the last move; null before the first one.
     */
    undo: Moment | null;
    /**
     * The moment after the next move of this branch; null if there is none.
     */
    redo: Moment | null;
    /**
     * The nodes that the last move has changed.
     */
    changed: ChangedNode[];
    /**
     * The moves of a job that are possible now; absent if there are none.
     */
    jobMoves?: JobMove[];
}

/**
 * The latest job and the nodes that run it, at one moment.
 */
export interface Flow {
    /**
     * Null before the first job. While no coordinator is in charge, it is the job as the last one knew it.
     */
    job: FlowJob | null;
    /**
     * The input of each map task.
     */
    splits: FlowSplit[];
    maps: FlowTask[];
    reduces: FlowTask[];
    /**
     * The size of the file `mr-M-R` in bytes, at the index `M * reduces.length + R`; 0 if it is empty or not
     * there.
     */
    matrix: Uint32Array;
    coordinators: FlowCoordinator[];
    store: FlowNode;
    workers: FlowWorker[];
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
     * The servers that will vote after the present joint change, or null. Until then a decision needs a
     * majority of both sets.
     */
    next: NodeId[] | null;
}

/**
 * The moment at which a story ends.
 */
export interface StoryEnd {
    at: number;
    step: number;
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
 * The numbers of pairs and groups that the job will have in the end, for a layout that does not jump.
 */
export interface FinalSizes {
    intermediate: number[][];
    groups: number[];
    outputs: number[];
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
     * True to cut each reply after 120 characters and to leave out its `value`, so that long values do not
     * slow down a drawing.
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
 * The output of a task.
 */
export interface TaskOutput {
    /**
     * The store, or a worker.
     */
    at: NodeId;
    bytes: number;
    /**
     * It is unreachable while its node is down or cut off, and lost if its disk was wiped or the coordinator
     * has given it up.
     */
    state: "available" | "unreachable" | "lost";
}

/**
 * The parts of an operation's latency along its critical path. They add up to it exactly.
 */
export interface OperationTime {
    /**
     * The time that the messages took, with redirects, and with their queueing for bandwidth.
     */
    network: Micros;
    /**
     * The time that the writes of the operation's entry took.
     */
    disk: Micros;
    /**
     * The remaining time, in which the operation waited for earlier writes or rounds of heartbeats, for a
     * timeout, or for the end of a fault.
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
 * The protocol that the nodes of a story run.
 */
export interface StoryProgram {
    /**
     * Its text, after the story's changes.
     */
    code: string;
    nodes: number;
    /**
     * The name of the example protocol that the story's head gives; null if it gives none.
     */
    shelf: string | null;
    /**
     * True if the text is that of an example protocol. Any other text runs only with `programs`.
     */
    isOurs: boolean;
}

/**
 * The quality of one direction of a link, if it differs from the run's configuration. Ratios are in messages
 * per thousand.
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
 * The record of a key in an output file.
 */
export interface OutputLine {
    file: string;
    line: number;
    value: string;
    text: string;
}

/**
 * The records of a temporary file.
 */
export interface TemporaryRecords {
    phase: "map" | "reduce";
    number: number;
    attempt: number;
    part: number;
    pairs: JobPair[];
}

/**
 * The second run of a story. Its beats begin at the story's checkpoint.
 */
export interface StorySecondRun {
    /**
     * The name of the rule that is off in the first run, and on in this one.
     */
    rule: string;
    story: Story;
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
     * The index of the first entry that the log contains, or of the next entry if the log is empty. Earlier
     * entries were replaced by a snapshot.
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
 * The settings and the totals of a job.
 */
export interface FlowJob {
    id: number;
    /**
     * The program's name, such as `word-count` or `script`.
     */
    app: string;
    records: "whole" | "lines";
    /**
     * True if the job asks for a combiner.
     */
    combine: boolean;
    phase: "loading" | "map" | "reduce" | "done" | "failed";
    /**
     * An unfinished job waits while none of its replicated coordinators is in charge, and is aborted if it
     * was lost with a coordinator.
     */
    control: "running" | "waiting" | "aborted";
    intermediate: "shared" | "local";
    mapReduce: "lab" | "paper";
    /**
     * The silence after which a worker is marked as failed. Null in the lab, where tasks time out instead.
     */
    pingTimeout: Micros | null;
    taskTimeout: Micros;
    backupAfter: Micros | null;
    submittedAt: Micros;
    doneAt: Micros | null;
    mapsDone: number;
    reducesDone: number;
    inputBytes: number;
    inputLines: number;
    /**
     * The pairs of the completed maps, before the combiner.
     */
    pairsEmitted: number;
    /**
     * The same after the combiner; null if no combiner has run.
     */
    pairsCombined: number | null;
    skippedRecords: number;
    /**
     * The size of each reduce task's intermediate files.
     */
    partitionBytes: number[];
    bytes: JobBytes;
    /**
     * True if the output equals that of a sequential run; null until that is known.
     */
    equal: boolean | null;
    /**
     * The task that made the job fail.
     */
    failed: TaskRef | null;
    /**
     * Null unless the program has several steps or rounds.
     */
    chain: Chain | null;
    /**
     * Changes whenever a record, a lineage or a list of files may change.
     */
    version: string;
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
     * True if the server is down. The state is then that of the snapshot on its disk, and empty if there is
     * none.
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
 * The state of the search for a lineage.
 */
export interface LineageProgress {
    /**
     * From 0 to 1.
     */
    fraction: number;
    /**
     * Null until the search has ended.
     */
    lineage: Lineage | null;
}

/**
 * The state on a server's disk.
 */
export interface Durable {
    /**
     * False if a guest, a user's own Raft, saved the state. Only the guest can read it, so the other fields
     * mean nothing.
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
 * The temporary files of an attempt.
 */
export interface TemporaryFiles {
    at: NodeId;
    bytes: number;
    /**
     * The size of each file.
     */
    parts: number[];
    /**
     * True if no worker is making the attempt any more.
     */
    abandoned: boolean;
}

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
 * The way of one key through a job, as far as it has come.
 */
export interface Lineage {
    version: string;
    key: string;
    /**
     * True if a map that has output has emitted the key.
     */
    found: boolean;
    /**
     * If it was not found: similar keys that do occur.
     */
    near: string[];
    /**
     * The number of maps without output. Nothing is said about them.
     */
    mapsPending: number;
    /**
     * The number of its pairs before the combiner.
     */
    emitted: number;
    /**
     * The number of its pairs in intermediate files.
     */
    written: number;
    lineCount: number;
    mapCount: number;
    /**
     * All maps that have emitted it.
     */
    emittedBy: number[];
    /**
     * The number of pairs that each of these has emitted.
     */
    emittedCounts: number[];
    /**
     * The first 50 of these maps.
     */
    maps: MapLineage[];
    /**
     * The least certain way in which lines were found.
     */
    linesBy: LinesBy;
    partition: Partitioning;
    /**
     * A sentence for each of Hadoop's shuffle settings that is in force in this step.
     */
    shuffle: string[];
    /**
     * Null if the key has no single reduce task.
     */
    reduce: ReduceLineage | null;
    /**
     * In a chain: the earlier jobs, from the last to the first. It is empty until every map has output.
     */
    origins: Origin[];
}

/**
 * What a few short runs have shown of a protocol.
 */
export interface ProtocolTrial {
    /**
     * False if the protocol cannot run: it does not load, or it keeps state where the engine cannot see it.
     */
    runs: boolean;
    /**
     * Why it cannot run, or else the first error of a handler or a property in those runs.
     */
    mistake: ProtocolMistake | null;
    /**
     * The fields of a node, such as `acceptor.promised`.
     */
    fields: string[];
    /**
     * The time of the last request that it plans, in microseconds.
     */
    planned: number;
    /**
     * What it states with `assume(…)`.
     */
    assumptions: StatedAssumption[];
    /**
     * The names of the properties that it declares.
     */
    properties: string[];
    /**
     * The names of its nodes, without the client.
     */
    names: string[];
}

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
     * For each node of the protocol, by how many microseconds its clock is ahead of true time, or behind it
     * if negative.
     */
    clocks: number[];
}

/**
 * What a key depends on in an earlier job of its chain.
 */
export interface Origin {
    job: number;
    /**
     * The first 20 keys whose reduce calls wrote a line that the key depends on.
     */
    keys: string[];
    keyCount: number;
    /**
     * The first 20 records of that job's input for which map emitted one of these keys, each as its place
     * and its text.
     */
    lines: [string, string][];
    lineCount: number;
}

/**
 * What a move has changed at one node.
 */
export interface ChangedNode {
    /**
     * The node.
     */
    node: NodeId;
    /**
     * Its changed fields, each like `currentTerm 1 → 2`. A crash and a restart list none.
     */
    fields: string[];
    /**
     * The index of the first entry that the move has written to its log.
     */
    firstNewIndex: number | null;
}

/**
 * What a server's program printed in one step. If it ended there, this has the whole trace.
 */
export interface Printed {
    at: number;
    step: number;
    text: string;
}

/**
 * What a server's program says of itself.
 */
export interface Inside {
    /**
     * Its state: the fields of the program's own struct, as Go prints them.
     */
    state: string;
    /**
     * Where each goroutine stands in the source code, as Go prints it.
     */
    goroutines: string;
    /**
     * The goroutines in the user's own code: what each waits for, and its functions from the innermost on.
     */
    stacks: { waits: string; frames: { name: string; place: string }[] }[];
}

/**
 * What a step gives under one condition.
 */
export interface TrialResult {
    /**
     * Such as “With the values reversed”.
     */
    condition: string;
    /**
     * The first values that reduce gets for the key, if those were varied.
     */
    values: string[];
    /**
     * Some of the key's lines in their real order, with the first that differs. “…” stands for more.
     */
    lines: string[];
    /**
     * The error, if the program fails under this condition.
     */
    failure: string | null;
}

/**
 * What a task has counted and skipped. Both are empty until the task is completed.
 */
export interface TaskReport {
    version: string;
    counters: Counter[];
    /**
     * The first 20.
     */
    skipped: JobProblem[];
    skippedCount: number;
}

/**
 * What a worker does in an attempt.
 */
export interface AttemptActivity {
    /**
     * The reading of a reduce task is the shuffle.
     */
    doing: "reading" | "computing" | "writing" | "renaming" | "reporting";
    /**
     * The bytes that are read or written; 0 in the other steps.
     */
    done: number;
    /**
     * The bytes to read or to write.
     */
    total: number;
    /**
     * While a reduce reads: the number of maps whose completion it waits for.
     */
    awaited: number;
    /**
     * The beginning of the computing time.
     */
    since: Micros | null;
    /**
     * The end of the computing time.
     */
    until: Micros | null;
}

/**
 * What arrived or fired in a step, the checks that the node made, and what it then did.
 */
export interface Explanation {
    /**
     * The number of the step.
     */
    step: number;
    /**
     * The time of the step.
     */
    at: Micros;
    /**
     * The node, if the step concerns a single node.
     */
    node: NodeId | null;
    /**
     * What arrived or fired. For a step that is no input of the three systems, this is the summary.
     */
    title: string;
    /**
     * The step in one sentence.
     */
    summary: string;
    /**
     * The fields of the input, with the paper's names.
     */
    fields: NamedValue[];
    /**
     * The checks, in the order in which the node makes them.
     */
    checks: StepCheck[];
    /**
     * What the node then did.
     */
    reactions: StepReaction[];
    /**
     * The reasons that the node gave and that belong to no check, such as those of an extension.
     */
    notes: string[];
    /**
     * The part of the paper that describes this input.
     */
    section: string | null;
    /**
     * True for a disk write, an action that only lets a message or a timer through, and a heartbeat or another
     * repetition that changes nothing. Only steps that are explained together count as repetitions.
     */
    routine: boolean;
}

/**
 * What happens to a job's output when a cluster does things differently.
 */
export interface JobTrial {
    /**
     * At most one of each kind, apart from warnings.
     */
    findings: JobFinding[];
    /**
     * Says what was varied and on how much of the data, and what could not be tried.
     */
    varied: string;
    /**
     * False if something could not be varied, so that a lack of findings says little.
     */
    conclusive: boolean;
    /**
     * Remarks that do not make the output wrong, such as on rounding or on code that has no effect.
     */
    notes: string[];
    /**
     * The right form of each function that may have a wrong one, with its line.
     */
    advice?: string[];
    /**
     * True if a line of the output can have the same items in another order.
     */
    reorders?: boolean;
    coverage: TrialCoverage;
}

/**
 * What is said at one moment of a story.
 */
export interface Beat {
    at: number;
    step: number;
    text: string;
    /**
     * What the `show` lines before it have named. Left out if it has none.
     */
    subjects?: StorySubject[];
}

/**
 * What the numbers in `DiagramEvents` mean.
 */
export interface DiagramWords {
    whats: ("start" | "receive" | "miss" | "alarm" | "write" | "configure" | "ask" | "fault" | "crash" | "lose" | "fly")[];
    kinds: DiagramKind[];
}

/**
 * What the output depends on, or the mistake that the program makes.
 */
export type FindingKind = "value-order" | "split" | "reduce-tasks" | "combiner" | "last-key" | "no-tab" | "hash-seed" | "warning";

/**
 * What the user is to do from the end of a story.
 */
export interface Goal {
    at: number;
    step: number;
    task: string;
    /**
     * What helps, from little to much.
     */
    hints: string[];
    /**
     * The number of actions that the solution needs.
     */
    par: number;
    /**
     * The virtual time that the user has, in microseconds.
     */
    within: number;
    /**
     * The actions that are allowed, by the name of the action in a saved run. Some actions have several
     * names: `cut`, `open` and `hold` for a link, `links` for the quality of links, `drop`, `duplicate`,
     * `corrupt`, `deliver`, `hold`, `release` and `delay` for a message. `anything` stands for each action
     * that the list does not name. If `most` is null, there is no limit, and the action is not counted.
     */
    allowance: Allowed[];
    /**
     * A run that reaches the goal, as a `Playground` opens it.
     */
    solution: string;
    /**
     * What is done in it, in words: a sentence for each action.
     */
    deeds: string[];
}

/**
 * Whether the history of the clients is linearizable so far.
 */
export interface Linearizability {
    /**
     * The verdict. It is `unknown` if an answer does not fit the order of the log, but another order may
     * explain it.
     */
    verdict: "linearizable" | "violated" | "unknown" | "not-checked";
    /**
     * For `violated` and `unknown`, the operation with that answer.
     */
    operation: UnexplainedOperation | null;
}

/** The settings with which a run begins. Missing ones are as in `Playground.defaultConfig()`. */
export interface Config {
    /**
     * The number of Raft servers, 1 to 101. It may be 0 if the cluster has `others` or a `protocol`, or
     * has workers, a plain coordinator and no clients.
     */
    servers: number;
    /**
     * The number of spare servers, which a membership change can add. Servers and spares together are at
     * most 101.
     */
    spares?: number;
    /**
     * The number of clients of the key/value service, 0 to 32.
     */
    clients: number;
    /**
     * The number of MapReduce workers, 0 to 32. A cluster with workers also has a coordinator and a
     * store.
     */
    workers: number;
    /**
     * The number of nodes of each other kind, by the kind's name, such as `participant`; at most 32 of
     * each. A sharded service has `replica` (three for each group), `controller` and `user`.
     */
    others?: Record<string, number>;
    /**
     * A protocol that a user has written in JavaScript, and the number of nodes that run it, 1 to 25.
     * The cluster then has only those nodes and their client. With `quiet`, the requests that the
     * protocol plans are left out. In JavaScript, call `setProtocolInterpreter` first.
     */
    protocol?: { nodes: number; script: { code: string }; quiet?: boolean };
    /**
     * The seed of all random numbers, 0 to 2^53 - 1, which JSON can hold exactly.
     */
    seed: number;
    /**
     * The shortest and the longest time a message takes.
     */
    latency: [Micros, Micros];
    /**
     * How many messages in a thousand are lost.
     */
    loss: number;
    /**
     * How many messages in a thousand arrive twice.
     */
    duplication: number;
    /**
     * How many messages in a thousand take up to two seconds longer.
     */
    reordering?: number;
    /**
     * The shortest and the longest time a write takes.
     */
    diskLatency: [Micros, Micros];
    /**
     * The interval between the heartbeats of an idle leader.
     */
    heartbeat: Micros;
    /**
     * The shortest and the longest election timeout.
     */
    electionTimeout: [Micros, Micros];
    /**
     * The size of a server's Raft state, in bytes, near which it takes a snapshot; `null` if it never
     * does.
     */
    maxRaftState?: number | null;
    /**
     * The most bytes of a snapshot that one message carries; `null` if snapshots are sent whole.
     */
    snapshotChunk?: number | null;
    /**
     * The most entries that one message carries; `null` for no limit on their number.
     */
    entriesPerMessage?: number | null;
    /**
     * True if a server asks whether it would be elected before it raises its term.
     */
    preVote?: boolean;
    /**
     * True if a leader steps down when no majority answers it.
     */
    checkQuorum?: boolean;
    /**
     * The protection against repeated requests: client sessions, or versions of the keys, as in MIT's
     * labs since 2025.
     */
    service?: "sessions" | "versions";
    /**
     * The way to answer reads: through the log, after a majority has confirmed the leader, under a
     * lease, or locally. Local reads switch the rule `reads-through-the-log` off.
     */
    reads?: "log" | "read-index" | "lease" | "local";
    /**
     * The largest drift between two clocks that leases allow for, in parts per million.
     */
    leaseDrift?: number;
    /**
     * The interval at which a leader checks whether its lease has ended; `null` if it checks at every
     * read.
     */
    leaseLook?: Micros | null;
    /**
     * The timeout after which a MapReduce task is given to another worker.
     */
    taskTimeout?: Micros;
    /**
     * The time after which an idle worker may begin a backup attempt at a running task; `null` for no
     * backups.
     */
    backupAfter?: Micros | null;
    /**
     * Where map tasks keep their output: in the shared file system, or on the disk of the worker that
     * ran them.
     */
    intermediate?: "shared" | "local";
    /**
     * One MapReduce coordinator as in the paper, or one with a standby that takes over after a crash.
     * Two need servers, because they keep their state in the key/value service.
     */
    coordinator?: "plain" | "replicated";
    /**
     * The host that executes committed commands: the key/value service, or a tester that proposes
     * commands itself.
     */
    host?: "service" | "tester";
    /**
     * The guest, a user's own Raft program, that all servers run; left out if they run our Raft. In
     * JavaScript, see `setGuestProgram`.
     */
    program?: { name: string; hash: string };
    /**
     * The options with which the guest is run. Set the first three for a new run: the servers' dates
     * differ by about an hour each, `Snapshot` is called between two commands, as in MIT's tests, and a
     * goroutine that waits in a loop lets the others run. With `service` the program is a whole
     * key/value service, and the clients run its `Clerk`.
     */
    seating?: { datesApart?: boolean; snapshotsBetween?: boolean; parksBusyWaits?: boolean; delaysGoroutines?: boolean; service?: boolean };
    /**
     * The names of rules that are off from the beginning.
     */
    without?: string[];
    /**
     * The liveness properties that are checked in this run: `leader-in-time`, `followers-in-time`,
     * `hand-over-in-time`, `leader-stays`. Otherwise only sweeps check them.
     */
    judged?: string[];
    /**
     * True if a new leader appends a no-op entry, so that it commits the entries of earlier terms
     * without waiting for a command (§8).
     */
    noOp?: boolean;
    /**
     * True if the run's fingerprint leaves out the texts and lines of the errors in users' code, which a
     * later release may word otherwise. Set it for a new run.
     */
    stableFingerprint?: boolean;
    /**
     * The state in which each server starts; empty if all start with empty logs. `log` has the term of
     * each entry, and `term` is by default the highest of all.
     */
    logs?: { log?: number[]; term?: number; vote?: NodeId; commit?: number; leader?: boolean; crashed?: boolean }[];
    /**
     * The bytes that each node can send in a second, and also receive: 1,000 to 10^12, or `null` for no
     * limit.
     */
    bandwidth?: number | null;
    /**
     * The bytes that each disk can write in a second; `null` for no limit.
     */
    diskBandwidth?: number | null;
    /**
     * The racks or regions in which the nodes stand; `null` if all links are alike. In JavaScript, see
     * also `Playground.preset`.
     */
    topology?: Topology | null;
    /**
     * True if waiting entries share a disk write and a message (dissertation §10.2.2).
     */
    batching?: boolean;
    /**
     * True if a leader writes entries to its disk while it sends them to its followers (dissertation
     * §10.2.1).
     */
    parallelWrite?: boolean;
    /**
     * The design of MapReduce: that of MIT's lab, or that of the paper.
     */
    mapReduce?: "lab" | "paper";
    /**
     * True if a free worker gets a waiting task at once. The paper's MapReduce always does that.
     */
    longPoll?: boolean;
    /**
     * The processor time that a server takes for each message that arrives, at most 60 s. It handles one
     * message at a time, and the others wait.
     */
    serviceTime?: Micros;
    /**
     * The revision of the protocols, by default the latest. With 1 they take the steps of release 1.3, and
     * with 0 those of 1.2.
     */
    revision?: number;
    /**
     * True, as it is by default, if a leader raises `nextIndex` when it sends (dissertation §10.2.2).
     * Otherwise that rises only on success, as in Figure 2.
     */
    pipelining?: boolean;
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
    /** A running timer, such as `election` or `heartbeat`, fires now. By hand, it fires at its deadline. */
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
}
| {
    /** While this is `on`, messages and timers wait until an action asks for them. */
    do: "by-hand"; on: boolean;
}
| {
    /** By hand, messages are delivered until none is left: all, or those `between` two nodes. */
    do: "deliver-all"; between?: [NodeId, NodeId] | null;
};



/**
 * The diagram of a run up to some moment.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export class Diagram {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns the events and the messages in flight between two virtual times (microseconds), or only counts
     * if there are too many.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    between(from: number, to: number): DiagramEvents | DiagramCounts;
    /**
     * Returns what led to the violation of a protocol's property; null if the property has held as far as
     * the diagram goes.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    causalChain(property: string): CausalChain | null;
    /**
     * Switches to the changed run in `script`.
     * The events are kept if the runs differ only after the diagram's end; otherwise it starts again.
     * `texts` and `programs` are as in `open`.
     *
     * # Errors
     * If the text is not a saved run.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    follow(script: string, texts: string[], programs: boolean): void;
    /**
     * Extends the diagram towards the time `at` (microseconds) and the step numbered `step`, by about 16,000
     * steps at most. Returns true when it has reached them.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    goOn(at: number, step: number): boolean;
    /**
     * Opens the diagram of a run from its saved run, with no events yet: `goOn` adds them. `texts` are the
     * job inputs that the saved run names by their hashes. Programs that users have written run only if
     * `programs` is true.
     *
     * # Errors
     * If the text is not a saved run.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    static open(script: string, texts: string[], programs: boolean): Diagram;
    /**
     * Returns the times in which nodes were down.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    outages(): DiagramOutage[];
    /**
     * Like `words`, but the kinds of message also include those of this run's protocol, if a user has
     * written it.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    ownWords(): DiagramWords;
    /**
     * Describes the step numbered `step`; null if there is none. With `to`, describes the step's message to
     * that node that did not arrive.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    tell(step: number, to?: number | null): DiagramTold | null;
    /**
     * Returns the virtual time at which the diagram ends so far, in microseconds.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    until(): number;
    /**
     * Returns the names for the numbers in the columns `what` and `kind` of `DiagramEvents`.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    static words(): DiagramWords;
}

/**
 * Answers questions about the latest job of a run, at the run's present moment. It holds only caches, so it
 * never changes the run.
 */
export class JobReader {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns every record of a small job; null if there is no job, or if it has more than `limit` input
     * lines or pairs.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    allRecords(run: Playground, limit: number): AllRecords | null;
    /**
     * Returns a slice of a file as it is stored; null if there is no such file.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    fileText(run: Playground, query: FileTextQuery): FileText | null;
    /**
     * Lists the job's files on the disk of Storage or of a worker; null if there is no job.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    files(run: Playground, query: FileQuery): FileListing | null;
    /**
     * Like `flow`, but leaves out what the caller has from the update with the number `serial`.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    flowSince(run: Playground, serial: number): FlowUpdate | null;
    /**
     * Returns the job's tasks, attempts and file sizes, and the nodes that run it; null if the run has no
     * workers.
     */
    flow(run: Playground): Flow | null;
    /**
     * Returns the keys with the most pairs in the intermediate files of a reduce task; null if there is no
     * job.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    heaviestKeys(run: Playground, reduce: number, limit: number): HeavyKeys | null;
    /**
     * Follows a key through the job to its end, or for about `milliseconds` of real time; null if there is
     * no job. Call it again until the answer has a lineage, which describes the moment of the first call.
     * Another key, or `afresh`, ends a search that is under way.
     */
    lineage(run: Playground, key: string, milliseconds?: number, afresh?: boolean | null): LineageProgress | null;
    /**
     * Creates a reader with empty caches.
     */
    constructor();
    /**
     * Returns the findings and the notes of `trial` as sentences.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    notes(run: Playground): string[];
    /**
     * Returns why the job failed and which records it skipped, with the records quoted; null if there is no
     * job.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    problems(run: Playground): JobProblems | null;
    /**
     * Returns some records of a file, or some groups of a reduce task; null if there is no job.
     */
    records(run: Playground, query: RecordQuery): RecordPage | null;
    /**
     * Returns what a completed task has counted and skipped; null if there is no job.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    task(run: Playground, task: TaskRef): TaskReport | null;
    /**
     * Tries whether the output depends on something that a real cluster may do differently; null unless the
     * job of a module is done. With `milliseconds`, it stops after about that much real time: call it again
     * until the answer has a trial.
     */
    trial(run: Playground, milliseconds?: number): TrialProgress | null;
}

/**
 * A run of a simulated cluster. It can be stepped forward and back, changed by actions, inspected and
 * branched.
 *
 * Times are in microseconds, and fractions are rounded. Call `free()` when you are done with a run, or
 * declare it with `using`.
 */
export class Playground {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Does an action, such as a crash or a client's put, at the present moment. In the past, this creates a
     * new branch and switches to it. `leader` and `others` name nodes as in a story. A partition that cuts
     * nothing is done, with a warning on the console.
     */
    act(action: WithNames<Action>): Moment;
    /**
     * Returns the timeline marks that will follow up to the time `at` if the user does not act before. Looks
     * less far if the budget in real milliseconds is used up. The run stays where it is.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    ahead(at: Micros, budgetMs?: number): Ahead;
    /**
     * Returns the attempts at the tasks of the last job, in the order in which they began. Only the last
     * 4,096 attempts are kept.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    attempts(): Attempt[];
    /**
     * Creates a branch named `label` with the actions of a saved run, and goes to the moment at which it
     * leaves the present branch. Call `seek` next. The saved run must have the same config as this run.
     * `texts` are as in `fromScript`.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    branchAs(json: string, texts: { name: string; text: string }[], label: string): Moment;
    /**
     * Returns all branches, oldest first.
     */
    branches(): Branch[];
    /**
     * Checks that a user's MapReduce program in JavaScript loads and has its functions, without running a
     * job. Returns the problem, or undefined if there is none.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    checkScript(code: string): ScriptProblem | undefined;
    /**
     * Returns all checked properties with their present state.
     */
    checks(): Check[];
    /**
     * Returns the operations that overlap the time from `from` to `to`, with their linearization points, up
     * to the present moment. If there are more than `limit` or 2,000, returns only the latest of them.
     * `shorten` is as in `FurtherOperations`.
     */
    clientHistory(from: Micros, to: Micros, limit: number, shorten?: boolean): ClientHistory;
    /**
     * Returns the config of this run.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    config(): Config;
    /**
     * Returns the default config.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    static defaultConfig(): Config;
    /**
     * Has the next answer to a client dropped as soon as it is in flight, which is recorded as an ordinary
     * action. `null` withdraws the request, and so does going back in time.
     */
    dropNextReply(how: WithNames<ReplyDrop> | null): void;
    /**
     * Explains the steps from `first` to `last`, or up to the present moment, oldest first. If there are more
     * than 500, returns only the oldest of them.
     */
    explainSteps(first: number, last?: number): Explanation[];
    /**
     * Explains a step: what arrived or fired, the checks that the node made, and what it then did.
     */
    explain(step: number): Explanation;
    /**
     * Returns all achievements, the instructive events that a user can cause in free play, with their
     * occurrences in this run.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    feats(): Feat[];
    /**
     * Returns up to `count` bytes of the file `name` on the disk of the node `at` as text, starting with
     * byte `from`. Returns an empty text if the file does not exist.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    file(at: NodeId | string, name: string, from: number, count: number): string;
    /**
     * Returns all files in the shared file system and on the workers' disks, except for the inputs.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    files(): StoredFile[];
    /**
     * Returns a hash of all steps up to the present moment, as 16 hexadecimal digits. It shows whether two
     * runs took the same steps.
     */
    fingerprint(): string;
    /**
     * Returns the settings that the page's form for a new run offers, with their labels and limits.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    static formFields(): FormField[];
    /**
     * Like `frame`, with a hint that suits the system that the user looks at.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    frameFor(focus: "raft" | "kv" | "mapreduce" | null): Frame;
    /**
     * Returns everything that the page draws of the present moment.
     */
    frame(): Frame;
    /**
     * Opens a run from its saved run, which is JSON text. The run is at its beginning; call `seek` with the
     * saved run's `saved` next. If the saved run contains only the hash of a text, the text is taken from
     * `texts`. Programs in the saved run run only if `programs` is true.
     */
    static fromScript(json: string, texts: { name: string; text: string }[], programs: boolean): Playground;
    /**
     * Returns the output of the last job, or undefined if the job is not done.
     */
    jobOutput(): JobOutput | undefined;
    /**
     * Returns up to `count` entries of every server's log, starting with index `from` (the first index is
     * 1). More than 1,000 entries of a server are never returned.
     */
    logs(from: number, count: number): LogRow[];
    /**
     * Returns the timeline marks of this branch, starting with number `since` (the first number is 0). The
     * list of a branch only grows.
     */
    marks(since: number): Mark[];
    /**
     * Returns the time of the next event or recorded action. Before it no step is taken, unless the user
     * acts, so the present frame can be drawn for any earlier time.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    nextEventAt(): Micros;
    /**
     * Creates a new run. Missing fields of the config get their default values.
     */
    static open(config: WithNames<Partial<Config>>): Playground;
    /**
     * Splits the latency of the operation that returned in this step into network, disk and waiting. Returns
     * null if `clientHistory` has no such operation, or if the servers run a user's Raft. This replays the
     * operation, so do not call it for every frame.
     */
    operationTime(step: number): OperationTime | null;
    /**
     * Like `operations`, with further ones that a steady load would push out of that list. The reply to a
     * write is `ok`, not `done`.
     */
    operationsWith(count: number, further: WithNames<FurtherOperations>): Way[];
    /**
     * Returns the latest operations of clients, newest first, each with its path through the cluster.
     * Returns at most `count`, and never more than 256.
     */
    operations(count: number): Way[];
    /**
     * Returns the settings of a typical deployment, to be spread into a config.
     */
    static preset(name: PresetName): Preset;
    /**
     * Makes the engine trap, as a bug in it would. Only tests use this.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    provokeTrap(): void;
    /**
     * Returns all rules of the protocols that a user can switch off, and whether each is on.
     */
    rules(): Rule[];
    /**
     * Runs a job sequentially, without a cluster. Returns the lines of its output.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    static runLocally(job: JobInput): string;
    /**
     * Runs forward to a time, or until the optional budget in real milliseconds is used up. Each call makes
     * some progress, even with a budget of zero. Until it is `done`, a long run may go back to check its past.
     */
    runUntil(at: Micros, budgetMs?: number): Progress;
    /**
     * Returns any branch of the run as a saved run, with the furthest moment of the branch as `saved`.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    scriptOf(branch: number): string;
    /**
     * Returns this branch of the run as a saved run: versioned JSON with the present moment as `saved`.
     */
    script(): string;
    /**
     * Goes to any moment of this branch. Stops early when the optional budget in real milliseconds is used
     * up: then call it again until the result says `done`. If `step` is given, goes to the moment directly
     * after that step.
     */
    seek(at: Micros, step?: number | undefined, budgetMs?: number): Progress;
    /**
     * Returns the throughput and the latencies in the periods of `service` that begin at `from` or later and
     * before `to`, up to the present moment. If no period begins there, it counts the one around `from`.
     */
    serviceBetween(from: Micros, to: Micros): ServiceSummary;
    /**
     * Returns how many answers clients received over time, and how long they had waited, up to the present
     * moment.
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
     * Takes one step forward. `stepsSince` says what has happened in it.
     */
    step(): Moment;
    /**
     * Returns the steps of this branch after step `step`, up to the present moment, oldest first. If there
     * are more than `limit` or 500, returns only the newest of them.
     */
    stepsSince(step: number, limit?: number): ToldStep[];
    /**
     * Submits a MapReduce job at the present moment.
     */
    submit(job: JobInput): Moment;
    /**
     * Switches to the beginning of another branch. Call `seek` to go on from there.
     */
    switchBranch(id: number): void;
    /**
     * Estimates a `taskTimeout` for a job on the healthy workers of a cluster: a multiple of 10 s, and at
     * most an hour. The estimate assumes that the maps emit five times their input.
     */
    static taskTimeout(config: Partial<Config>, splitBytes: number[], reduceTasks: number): Micros;
    /**
     * Tries a job sequentially, without a cluster, to find errors before it is submitted. Returns the
     * problem of its program, or undefined if there is none. A failure on a single record is not reported if
     * the job skips bad records. Throws if the job's size is not allowed.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    tryJob(job: JobInput): ScriptProblem | undefined;
    /**
     * Returns a step, then the step that caused it, then the cause of that one, and so on: at most 64 steps.
     */
    why(step: number): ToldStep[];
}

/**
 * Translates one line of a scenario, such as `crash leader`, to actions for the moment at which `script` was
 * saved.
 *
 * # Errors
 * If the saved run is not a run, or the line is not an action that can be done at that moment.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function acts(script: string, line: string, programs?: boolean | null): Action[];

/**
 * Decodes a text file in UTF-8, UTF-16 or Windows-1252. Throws an error that says what the file is if it is
 * no text.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function decodeTextFile(bytes: Uint8Array | number[]): DecodedText;

/**
 * Runs a job without a cluster, and returns the problem that would make it fail, with the record quoted;
 * null if there is none. Throws if the job's size is not allowed.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function findJobProblem(job: JobInput): JobProblem | null;

/**
 * Returns a random seed from 0 to 2^53 - 1.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function freshSeed(): number;

/**
 * Returns the state and the goroutine stacks of the user's program on the server `node`; null if it is down
 * or runs our Raft. The run does not change.
 *
 * # Errors
 * None that a caller could cause.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function inside(run: Playground, node: number): Inside | null;

/**
 * Returns the bytes that the latest job has read, shuffled and written so far; null if there is no job.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function jobBytes(run: Playground): JobBytes | null;

/**
 * Checks how far a run has come with the goal of a scenario. `text` is the scenario, and `script` the run,
 * which must begin as the scenario's own does. The other arguments are those that `story` got.
 *
 * # Errors
 * If the text is not a scenario with a goal, or the saved run is not a run.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function judge(text: string, script: string, programs?: boolean | null, code?: string | null, nodes?: number | null): Judged;

/**
 * Returns every kind of line that a scenario can have, with examples, as a reference for authors.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function language(): Forms[];

/**
 * Returns true if a job's mapper may emit other pairs for its splits than for whole files, as a script does
 * that skips its first line.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function needsWholeFiles(job: JobInput): boolean;

/**
 * Runs `map` on the first `limit` records of a job, without a cluster, and returns what it emits and prints
 * for each.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function previewJob(job: JobInput, limit: number): JobPreview;

/**
 * Returns the latest texts that the user's program on the server `node` has printed up to this moment,
 * oldest first, also if the server is down.
 *
 * # Errors
 * None that a caller could cause.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function printed(run: Playground, node: number): Printed[];

/**
 * Returns the number of nodes that a protocol states with `cluster(…)`; nothing if it states none, or fails
 * before it does. This runs the code outside of its handlers.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function protocolNodes(code: string): number | undefined;

/**
 * Installs a panic hook that writes the panic's message and place to the console. This runs once, when the
 * module is loaded.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function say_where_it_failed(): void;

/**
 * Registers the user's Raft program for later runs. `hash` is the hash of its file, by which saved runs
 * refer to it.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function setGuestProgram(hash: string, program: GuestProgram): void;

/**
 * Sets the interpreter for user code in all runs: a function that takes a request as JSON and returns the
 * answer as JSON.
 */
export function setInterpreter(run: (request: string) => string): void;

/**
 * Sets the interpreter for runs whose nodes are a protocol in JavaScript: the function `runProtocol` of
 * `splitbrain/script`.
 *
 * # Errors
 * If it is no function.
 */
export function setProtocolInterpreter(run: (request: Uint8Array) => Uint8Array): void;

/**
 * Returns the size limits of files, so that a larger file can be refused before it is read.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function sizeLimits(): SizeLimits;

/**
 * Runs the scenario in `text`, and returns the story for the page: its texts, questions and goal, and the
 * recorded run. A second run is played and checked too, and returned in `again`.
 *
 * A story whose nodes run a protocol needs `setProtocolInterpreter` first. Unless that protocol is an
 * unchanged example, it runs only if `programs` is true. `code` is a program from outside: for a story
 * without one, or in the place of the story's own with its changes. `nodes` run it, unless the story says
 * how many. With `stableFingerprint`, a run that can have a user's code gets that setting of `Config`.
 *
 * # Errors
 * If the text is not a valid scenario, or if the run differs from what the scenario expects. The error gives
 * the line and what is wrong there.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function story(text: string, programs?: boolean | null, code?: string | null, nodes?: number | null, stableFingerprint?: boolean | null): Story;

/**
 * Returns the settings in a story's head, unchecked and without its protocol. It runs nothing.
 *
 * # Errors
 * If a text or a program in the story has no end.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function storyConfig(text: string): Config;

/**
 * Like `storyJobPrograms`, but returns each program with its language.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function storyJobModules(text: string): StoryModule[] | undefined;

/**
 * Returns undefined unless a story's jobs need `setInterpreter`. Otherwise returns its own MapReduce
 * programs, which run only with `programs`.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function storyJobPrograms(text: string): string[] | undefined;

/**
 * Returns true if a story is valid and submits only built-in programs.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function storyJobsAreBuiltIn(text: string): boolean;

/**
 * Returns the protocol of a story without running any of it; null if the story has none. `code` and `nodes`
 * are as for `story`.
 *
 * # Errors
 * If a line of the head that describes the protocol is wrong.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function storyProgram(text: string, code?: string | null, nodes?: number | null): StoryProgram | null;

/**
 * Loads the protocol `code` for so many nodes, and tries it in a few short runs. Returns whether it can run,
 * its first error and its fields. Do this before you open a run with it.
 *
 * # Errors
 * None that a caller could cause.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function tryProtocol(code: string, nodes: number): ProtocolTrial;

/**
 * Returns the error message for a `word` that is not `what`, such as “a story”. It offers the nearest of the
 * `valid` words.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function unknownWord(what: string, word: string, valid: string[]): string;

/**
 * Returns the version of the engine, which is also written into saved runs and links.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function version(): string;

/**
 * Repeats the saved run `script` with the protocol `code` on so many nodes, to show what an edit changes.
 * The seed is the same, and so are the actions (faults and requests) and their times.
 *
 * # Errors
 * If the text is not the saved run of a protocol, or the new protocol does not load.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function withProtocol(script: string, code: string, nodes: number): Rerun;

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbg_diagram_free: (a: number, b: number) => void;
    readonly __wbg_jobreader_free: (a: number, b: number) => void;
    readonly __wbg_playground_free: (a: number, b: number) => void;
    readonly acts: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly decodeTextFile: (a: number, b: number) => [number, number, number];
    readonly diagram_between: (a: number, b: number, c: number) => [number, number, number];
    readonly diagram_causalChain: (a: number, b: number, c: number) => [number, number, number];
    readonly diagram_follow: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number];
    readonly diagram_goOn: (a: number, b: number, c: number) => number;
    readonly diagram_open: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly diagram_outages: (a: number) => [number, number, number];
    readonly diagram_ownWords: (a: number) => [number, number, number];
    readonly diagram_tell: (a: number, b: number, c: number) => [number, number, number];
    readonly diagram_until: (a: number) => number;
    readonly diagram_words: () => [number, number, number];
    readonly findJobProblem: (a: any) => [number, number, number];
    readonly freshSeed: () => [number, number, number];
    readonly inside: (a: number, b: number) => [number, number, number];
    readonly jobBytes: (a: number) => [number, number, number];
    readonly jobreader_allRecords: (a: number, b: number, c: number) => [number, number, number];
    readonly jobreader_fileText: (a: number, b: number, c: any) => [number, number, number];
    readonly jobreader_files: (a: number, b: number, c: any) => [number, number, number];
    readonly jobreader_flow: (a: number, b: number) => [number, number, number];
    readonly jobreader_flowSince: (a: number, b: number, c: number) => [number, number, number];
    readonly jobreader_heaviestKeys: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly jobreader_lineage: (a: number, b: number, c: any, d: any, e: number) => [number, number, number];
    readonly jobreader_new: () => number;
    readonly jobreader_notes: (a: number, b: number) => [number, number];
    readonly jobreader_problems: (a: number, b: number) => [number, number, number];
    readonly jobreader_records: (a: number, b: number, c: any) => [number, number, number];
    readonly jobreader_task: (a: number, b: number, c: any) => [number, number, number];
    readonly jobreader_trial: (a: number, b: number, c: any) => [number, number, number];
    readonly judge: (a: number, b: number, c: number, d: number, e: number, f: number, g: number, h: number) => [number, number, number];
    readonly language: () => [number, number, number];
    readonly needsWholeFiles: (a: any) => [number, number, number];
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
    readonly playground_explain: (a: number, b: any) => [number, number, number];
    readonly playground_explainSteps: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_feats: (a: number) => [number, number, number];
    readonly playground_file: (a: number, b: any, c: any, d: any, e: any) => [number, number, number, number];
    readonly playground_files: (a: number) => [number, number, number];
    readonly playground_fingerprint: (a: number) => [number, number];
    readonly playground_formFields: () => [number, number, number];
    readonly playground_frame: (a: number) => [number, number, number];
    readonly playground_frameFor: (a: number, b: any) => [number, number, number];
    readonly playground_fromScript: (a: any, b: any, c: number) => [number, number, number];
    readonly playground_jobOutput: (a: number) => [number, number, number];
    readonly playground_logs: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_marks: (a: number, b: any) => [number, number, number];
    readonly playground_nextEventAt: (a: number) => [number, number, number];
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
    readonly previewJob: (a: any, b: any) => [number, number, number];
    readonly printed: (a: number, b: number) => [number, number, number];
    readonly protocolNodes: (a: number, b: number) => number;
    readonly say_where_it_failed: () => void;
    readonly setGuestProgram: (a: number, b: number, c: any) => void;
    readonly setInterpreter: (a: any) => [number, number];
    readonly setProtocolInterpreter: (a: any) => [number, number];
    readonly sizeLimits: () => [number, number, number];
    readonly story: (a: number, b: number, c: number, d: number, e: number, f: number, g: number) => [number, number, number];
    readonly storyConfig: (a: number, b: number) => [number, number, number];
    readonly storyJobModules: (a: number, b: number) => [number, number, number];
    readonly storyJobPrograms: (a: number, b: number) => [number, number];
    readonly storyJobsAreBuiltIn: (a: number, b: number) => number;
    readonly storyProgram: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly tryProtocol: (a: number, b: number, c: number) => [number, number, number];
    readonly unknownWord: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number];
    readonly version: () => [number, number];
    readonly withProtocol: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly __wbindgen_malloc: (a: number, b: number) => number;
    readonly __wbindgen_realloc: (a: number, b: number, c: number, d: number) => number;
    readonly __wbindgen_free: (a: number, b: number, c: number) => void;
    readonly __wbindgen_exn_store: (a: number) => void;
    readonly __externref_table_alloc: () => number;
    readonly __wbindgen_externrefs: WebAssembly.Table;
    readonly __externref_table_dealloc: (a: number) => void;
    readonly __externref_drop_slice: (a: number, b: number) => void;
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

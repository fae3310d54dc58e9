/// <reference lib="esnext.disposable" />
/* tslint:disable */
/* eslint-disable */

/** A model of your own, such as `new Model(code)` of `splitbrain/script`. States and operations are JSON. */
export interface OwnModel {
    initial(): string;
    /** The state after `{ f, input, output, pending, process, key }`; undefined if the answer is impossible. */
    step(state: string, operation: string): string | undefined;
    /** Whether the operation changes no state at all. */
    reads(operation: string): boolean;
}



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
    /** Creates a process in which nothing has happened yet. All its chance comes from the seed. */
    boot(seed: number): GuestInstance;
    /** Creates a process that goes on where another one was saved. */
    restore(saved: GuestSaved): GuestInstance;
    /** Set if the program is a whole key/value service and not only a Raft. */
    readonly service?: ServiceForm | undefined;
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

/** A step in words. */
export interface DiagramTold {
    text: string;
    section: string | null;
    changes: string[];
    notes: string[];
}



/** How far a search through orders of events goes. */
export interface OrderLimits {
    /** The most events in a row. */
    depth: number;
    /** The most states. A million take about 100 MB. */
    states: number;
    /** The most timers that run out, the most messages that are lost and the most servers that crash in one order; null for any number. */
    alarms: number | null;
    losses: number | null;
    crashes: number | null;
}



/** Something that the course's tester or the student wrote into the record of a test. */
export interface TestNote {
    /** A fault or its end; a check by the tester, with its result if it has one; what the tester says of the test; the student's own. */
    kind: "fault" | "check" | "passed" | "failed" | "test" | "own";
    /** The name of its row, such as `Server 0`. */
    tag: string;
    text: string;
    /** Empty if there is no more than the text. */
    details: string;
    /** Like the times of operations. */
    from: number;
    to: number;
}



/** The facts of one part of the logs in corrected order, as columns of one length. */
export interface LogFacts {
    /** Microseconds since the first fact. It never falls. */
    at: Float64Array;
    file: Uint32Array;
    /** From 1. */
    line: Uint32Array;
    /** The place of the line's writer in `LogsReport.servers`. */
    server: Uint32Array;
    /** The place of what happened in `kinds`. */
    kind: Uint8Array;
    /** -1 if it is not told. */
    term: Float64Array;
    /** 0 if it is not told, 1 for a follower, 2 for a candidate, 3 for a leader. */
    role: Uint8Array;
    /** The other server, or -1. */
    other: Int32Array;
    /** The fact that sent what this one received, or -1. The message between the two is that fact's. */
    cause: Int32Array;
    /** The place of the message's kind in `messages`, or -1. */
    message: Int32Array;
    kinds: string[];
    messages: LogMessage[];
    /** The time of the first fact in microseconds since 1970, to be printed as UTC. Null if the lines tell no time of day. */
    origin: number | null;
    /** False if the lines tell no time. The facts are then a millisecond apart. */
    hasClock: boolean;
}



/** The first difference between two runs. */
export interface Difference {
    here: DifferentSide;
    there: DifferentSide;
}

/** One run's part in a difference. */
export interface DifferentSide {
    /** The first act that the other run does not have. */
    act: DifferentStep | null;
    /** The first step that differs and is no act. If the acts made no difference, neither run has one. */
    step: DifferentStep | null;
}

/** A step in a sentence. */
export interface DifferentStep {
    at: number;
    step: number;
    text: string;
}



/** The settings with which a run begins. Missing ones are as in `Playground.defaultConfig()`. */
export interface Config {
    /** Raft servers, 1 to 101; 0 with a `protocol`. */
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
    /** The shortest and the longest election time-out. */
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
    /** The protection against repeated requests: sessions, or versions of the keys, as in MIT's labs since 2025. */
    service?: "sessions" | "versions";
    /** How reads are answered: by way of the log, by asking a majority who leads, under a lease, or locally, against the rules. */
    reads?: "log" | "read-index" | "lease" | "local";
    /** The largest drift between two clocks that leases allow for, in parts per million. */
    leaseDrift?: number;
    /** How often a leader looks whether its lease has ended; null if it looks at every read. */
    leaseLook?: Micros | null;
    /** The properties of progress that are judged in this run: `leader-in-time`, `followers-in-time`, `hand-over-in-time`, `leader-stays`. */
    judged?: string[];
    /** The guest, a user's own Raft program, that all servers run: see `setGuestProgram`. */
    program?: { name: string; hash: string };
    /**
     * The options with which the guest is run. Set both for a new run: the servers' dates differ by about an hour each, and `Snapshot` is called
     * between two commands, as in MIT's tests. With `service` the program is a whole key/value service, and the clients run its `Clerk`.
     */
    seating?: { datesApart?: boolean; snapshotsBetween?: boolean; service?: boolean };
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

/** Rust's names, in which `Fault` is written. */
type Option<T> = T | null;
type Vec<T> = T[];
type String = string;
type i32 = number;
type u32 = number;
type u64 = number;
type Span = Micros;
type Range = [Span, Span];
type Gate = "open" | "cut" | "hold";
type FlightId = number;
type FlightAction = "drop" | "duplicate" | "corrupt" | "deliver" | "hold" | "release" | { delay: Span } | { hurry: Span };



/** Virtual time: integer microseconds since the run began. */
export type Micros = number;
/** A node's number: servers first, from 0, then clients, the coordinator, the store, the workers. */
export type NodeId = number;



/** What a history is one of. */
export type HistoryModel = "register" | "kv" | "queue" | "versions" | "stack" | "set" | "priority-queue" | "max-priority-queue" | "lock" | "etcd";

/** Called now and then: steps taken, keys decided, keys in all. */
export type HistoryProgress = (steps: number, decided: number, of: number) => void;



/** What the course's tester prints behind a test. */
export interface Figures {
    /** How long it took, in microseconds: virtual here, real in the handout. */
    took: number;
    /** Requests sent. */
    rpcs: number;
    /** Their size and that of the replies, each in its own project's encoding; null in lab 1 and in the handout of lab 3. */
    bytes: number | null;
    /** Commands committed; in lab 3 operations of clients that returned, in lab 1 tasks completed. */
    commits: number;
}

/** Why a test did not pass, and where it was seen. */
export interface LabFailure {
    why: string;
    at: number;
    step: number;
    /** Whether a correct Raft may fail so too. */
    unlucky: boolean;
}

/** What is said of a test on a seed. */
export interface LabReport {
    name: string;
    suite: string;
    seed: number;
    verdict: { kind: "passed" } | { kind: "failed" | "unlucky"; failure: LabFailure };
    figures: Figures;
    handout: Figures | null;
    steps: number;
}



/** What the futures of one search have in common. */
export interface Terms {
    /** How long each lasts, in microseconds of virtual time. */
    lasts: number;
    /** What may go wrong. If this is empty, the futures differ only by chance. */
    troubles: ("crashes" | "partitions" | "messages" | "timers" | "disks")[];
    /** Whether every client sends one operation after another. Otherwise clients go on as they do now. */
    busy: boolean;
}

/** A share of all futures, estimated from those that were run, in thousandths. `least` and `most` hold in 95 of 100 searches. */
export interface Share {
    seen: number;
    least: number;
    most: number;
}


/**
 * A branch of a run. A new branch begins when a user acts in the past.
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
 * A claim of a user's protocol.
 */
export interface Claim {
    /**
     * The line in which it is made.
     */
    line: number;
    /**
     * For an `eventually` claim, whether it is true at this moment. It has to be only ten seconds after the last fault and request.
     */
    soNow: boolean | null;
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
 * A file, and what was found in it.
 */
export interface LogFile {
    /**
     * The file's name.
     */
    name: string;
    /**
     * The number of its lines.
     */
    lines: number;
    /**
     * The number of its lines that tell a fact.
     */
    facts: number;
    /**
     * The form as which it was read, if any fits.
     */
    form: string | null;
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
 * A group or a test.
 */
export interface LogPart {
    /**
     * The part's name.
     */
    name: string;
    /**
     * The number of its facts.
     */
    facts: number;
    /**
     * True if a property is broken in it.
     */
    broken: boolean;
}

/**
 * A history that was judged, as far as the steps allowed.
 */
export interface JudgedHistory {
    verdict: "yes" | "no" | "undecided";
    steps: number;
    keys: JudgedKey[];
    model: HistoryModel | "own";
    /**
     * What was assumed or passed over when the file was read. Show it with the verdict.
     */
    notes: string[];
    /**
     * An assumption on which a “no” may rest. It is removed by this `initial`, or by `nilIsUnknown` if that is null.
     */
    doubt: HistoryDoubt | null;
    /**
     * Set if the search reached its limit of memory. If it is stuck, more steps do not help.
     */
    shortage: MemoryShortage | null;
}

/**
 * A job as the page submits it.
 */
export interface JobInput {
    /**
     * The program.
     */
    app: "word-count" | "inverted-index" | "sort" | "url-frequency" | "reverse-links" | "map-timing" | "reduce-timing" | "job-count" | "early-exit" | "crash" | { grep: { pattern: string } } | { script: { code: string } };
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
     * The stage that the job has reached.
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
     * The number of times that a task became idle again because of a time-out.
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
 * A kind of message.
 */
export interface DiagramKind {
    name: string;
    letter: string;
    reply: boolean;
}

/**
 * A kind of message.
 */
export interface LogMessage {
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
 * A line at which the servers did what our Raft would not.
 */
export interface LogStop {
    /**
     * The line.
     */
    place: LogPlace;
    /**
     * The index of the line's fact.
     */
    fact: number;
    /**
     * What the servers did, and what our Raft does instead.
     */
    why: string;
}

/**
 * A line of a file.
 */
export interface LogPlace {
    /**
     * The file's index, in the order in which the files were added.
     */
    file: number;
    /**
     * The line's number, from 1.
     */
    line: number;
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
    kind: "election" | "leader" | "term" | "commit" | "fault" | "violation" | "job" | "role" | "feat";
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
}

/**
 * A meaning that a sentence can be given.
 */
export interface LogMeaning {
    /**
     * The word that begins a line of a lesson.
     */
    name: string;
    /**
     * The meaning in plain words.
     */
    title: string;
    /**
     * What the slots of such a sentence can be.
     */
    fields: LogField[];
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
}

/**
 * A mistake in a user's protocol.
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
     * All messages that are on their way, oldest first.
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
     * The disk writes that are not finished, oldest first.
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
 * A piece of a line.
 */
export interface LogPiece {
    /**
     * The text.
     */
    text: string;
    /**
     * True for a number or an id, which can be given a field.
     */
    slot: boolean;
}

/**
 * A possible answer to a question.
 */
export interface Choice {
    text: string;
    right: boolean;
    /**
     * Why it is right, or why a person would choose it and what is wrong with that.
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
     * For a claim of a user's protocol, what else is known of it. Its citation is `always` or `eventually`.
     */
    claim?: Claim;
}

/**
 * A property, with the place in the paper that states it.
 */
export interface BrokenRule {
    name: string;
    sentence: string;
    citation: string;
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
 * A run that breaks a property.
 */
export interface HuntFind {
    property: string;
    why: string;
    script: string;
}

/**
 * A run that was made smaller.
 */
export interface SmallRun {
    acts: number;
    servers: number;
    clients: number;
    /**
     * The run, which opens where the property breaks.
     */
    script: string;
    /**
     * What happens in it, in words.
     */
    beats: string[];
    /**
     * The run as a scenario: a test that fails if the property holds.
     */
    test: string;
}

/**
 * A run under faults.
 */
export interface Trial {
    /**
     * The seed.
     */
    seed: number;
    /**
     * What went wrong first; null if everything held until the end.
     */
    broken: TrialFailure | null;
    /**
     * How long it ran, in microseconds of virtual time.
     */
    took: number;
    /**
     * The run, which opens where it ended.
     */
    script: string;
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
     * The number of acts that are left out, because the message, the timer or the node that they need is not there.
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
     * Where in the papers its claim stands.
     */
    paper: string;
    /**
     * The address of the bug report that it tells. It begins with `https://`.
     */
    report: string | null;
    /**
     * The panel that opens beside it, such as `logs`.
     */
    panel: string | null;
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
     * What goes another way than in an earlier release because a mistake was corrected, as a sentence.
     */
    corrected: string | null;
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
 * A test of the course.
 */
export interface LabTest {
    /**
     * The lab or the part of one: 1, 2A to 2D, 3A and 3B.
     */
    suite: string;
    /**
     * What the course prints before it runs.
     */
    name: string;
    /**
     * Its function in the course's code. One function of lab 3 is three tests.
     */
    function: string;
    /**
     * What the handout prints behind it; null if its year did not have the test.
     */
    handout: Figures | null;
}

/**
 * A test that was run: what is said of it, and the run as a script that a `Playground` opens.
 */
export interface LabOutcome {
    report: LabReport;
    script: string;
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
}

/**
 * All lines that differ only in their numbers and ids.
 */
export interface LogSentence {
    /**
     * The number of these lines.
     */
    count: number;
    /**
     * The first of them.
     */
    place: LogPlace;
    /**
     * That line, without the clock and the host before it.
     */
    pieces: LogPiece[];
    /**
     * The meaning that a form or the lesson gives it.
     */
    meaning: string | null;
    /**
     * What its words suggest.
     */
    guess: LogGuess;
}

/**
 * All that is told about the logs and their chosen part.
 */
export interface LogsReport {
    /**
     * The files, in the order in which they were added.
     */
    files: LogFile[];
    /**
     * The servers of the chosen part.
     */
    servers: string[];
    /**
     * The groups or tests that the logs have.
     */
    parts: LogPart[];
    /**
     * The index of the chosen part.
     */
    part: number;
    /**
     * What was put right about the clocks, and where that was not possible.
     */
    clocks: string;
    /**
     * What else could change an answer.
     */
    remarks: string[];
    /**
     * One verdict for each property, over all parts.
     */
    verdicts: LogVerdict[];
    /**
     * What happened in the chosen part.
     */
    story: LogBeat[];
}

/**
 * An act that a goal allows, and how often.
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
 * An assumption on which a “no” may rest.
 */
export interface HistoryDoubt {
    text: string;
    initial: string | null;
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
     * True if this text is bundled with the page. A script then contains only its hash.
     */
    bundled?: boolean;
}

/**
 * An instructive event that a user can cause, such as a split vote.
 */
export interface Feat {
    /**
     * The name of the feat.
     */
    name: string;
    /**
     * The section of the paper that explains it.
     */
    section: string;
    /**
     * The sentence that announces the feat to the user.
     */
    sentence: string;
    /**
     * Instructions for causing the feat.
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
     * The operation as users type it, for example `put x 1`.
     */
    text: string;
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
}

/**
 * An operation of a history.
 */
export interface HistoryOperation {
    /**
     * The process that called.
     */
    process: number;
    key: string | null;
    /**
     * In words: `x: read → 1`.
     */
    text: string;
    /**
     * Whether it leaves the object as it is.
     */
    reads: boolean;
    /**
     * In the file's own unit; in microseconds in the history of a run, and of a test if its record is timed.
     */
    called: number;
    /**
     * null if nobody learned what came of it.
     */
    returned: number | null;
    /**
     * The line of the file, from 1; null in the history of a run or of a test.
     */
    line: number | null;
    /**
     * In the history of a run: which operation it is, and the steps of its call and its return.
     */
    origin: OperationOrigin | null;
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
 * An order of events that breaks a property.
 */
export interface OrdersFind {
    property: string;
    why: string;
    /**
     * The number of its events.
     */
    events: number;
    /**
     * A run in which exactly these events happen. It opens where the property is broken.
     */
    script: string;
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
 * How a future ended.
 */
export interface Future {
    seed: number;
    /**
     * The server that leads at its end.
     */
    leader: number | null;
    /**
     * The number of operations that were answered.
     */
    answers: number;
    /**
     * The longest time that a client waited, or still waits, for an answer, in microseconds.
     */
    waited: number;
    /**
     * The property that was broken. The future ends there.
     */
    broken: FutureViolation | null;
    /**
     * What a user's protocol has spent.
     */
    costs?: FutureCosts;
}

/**
 * How a history is read and judged.
 */
export interface HistoryOptions {
    /**
     * Without it, the calls in the file decide.
     */
    model?: HistoryModel | undefined;
    /**
     * What a register, or each key of a store, holds at first, written as in EDN.
     */
    initial?: string | undefined;
    /**
     * Whether a read of nil fits any value, as in Jepsen.
     */
    nilIsUnknown?: boolean | undefined;
    /**
     * The field that says which object a call is about, if that is not `key`.
     */
    key?: string | undefined;
    /**
     * The MiB for the states of the search: 1024, and at most 3072.
     */
    memory?: number | undefined;
}

/**
 * How far a person has come with the goal of a story.
 */
export interface Judged {
    state: "open" | "solved" | "failed";
    /**
     * When this was decided; the run's end while the goal is open.
     */
    at: number;
    step: number;
    /**
     * The number of acts that count until then.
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
     * When the goal will be reached if nothing changes, because what it wants is true and must only last; null while it is not.
     */
    due: number | null;
}

/**
 * How far a search through orders of events has come.
 */
export interface OrdersProgress {
    /**
     * The moment from which the search goes, in microseconds.
     */
    from: number;
    /**
     * The number of different states so far.
     */
    states: number;
    /**
     * Every order of so many events has been tried.
     */
    depth: number;
    done: boolean;
    /**
     * Whether no state within the limits was left out.
     */
    complete: boolean;
    /**
     * The shortest order that breaks a property; null if there is none so far.
     */
    found: OrdersFind | null;
}

/**
 * How far the search for a run that breaks a property has come.
 */
export interface HuntProgress {
    /**
     * The number of runs that were tried.
     */
    tried: number;
    /**
     * How many of them had too many steps and were given up, so that not all their claims were judged.
     */
    givenUp: number;
    /**
     * What breaks in the run that was found, and that run.
     */
    found: HuntFind | null;
    /**
     * Whether the property matters outside the servers, which ends the search.
     */
    done: boolean;
}

/**
 * Lines that contradict a property.
 */
export interface LogFinding {
    /**
     * What the lines say.
     */
    sentence: string;
    /**
     * The lines. The last one breaks the property.
     */
    places: LogPlace[];
    /**
     * The index of the part.
     */
    part: number;
    /**
     * The index of the last line's fact in that part.
     */
    fact: number;
    /**
     * How many more lines say the same.
     */
    repeats: number;
    /**
     * The name of the rule of Raft that prevents this.
     */
    rule: string | null;
    /**
     * The name of the story that shows it.
     */
    story: string | null;
    /**
     * What to check in one's own code.
     */
    advice: string;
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
 * One sentence of what happened.
 */
export interface LogBeat {
    /**
     * The sentence.
     */
    sentence: string;
    /**
     * The index of the fact that tells it.
     */
    fact: number;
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
}

/**
 * The answer for one property, with its reasons.
 */
export interface LogVerdict {
    /**
     * The property's name, such as `election-safety`.
     */
    property: string;
    /**
     * The property in plain words.
     */
    title: string;
    /**
     * The answer.
     */
    outcome: LogOutcome;
    /**
     * How much was seen, what broke, or why the logs do not tell.
     */
    sentence: string;
    /**
     * What breaks the property. If the outcome is unknown: what looks like a breach, and may have another cause.
     */
    findings: LogFinding[];
}

/**
 * The answer for one property.
 */
export type LogOutcome = "holds" | "broken" | "unknown";

/**
 * The elections of a log as a story.
 */
export interface LogPlay {
    /**
     * The story's text.
     */
    story: string;
    /**
     * The number of terms whose election it plays.
     */
    elections: number;
    /**
     * The first line at which the servers did what our Raft would not.
     */
    stop: LogStop | null;
    /**
     * What the story leaves out or has to assume.
     */
    remarks: string[];
}

/**
 * The end of an operation.
 */
export interface Returned {
    /**
     * The reply.
     */
    reply: string;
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
 * The first thing that went wrong in a run under faults.
 */
export interface TrialFailure {
    /**
     * The property that was broken; null if a condition of a test did not hold.
     */
    rule: BrokenRule | null;
    why: string;
    at: number;
    step: number;
}

/**
 * The identity of an operation in a run, and the steps of its call and its return.
 */
export interface OperationOrigin {
    client: number;
    life: number;
    number: number;
    calledStep: number;
    returnedStep: number | null;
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
 * The moment at which a story ends.
 */
export interface StoryEnd {
    at: number;
    step: number;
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
 * The occurrence of a feat.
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
 * The progress of the search for a long wait.
 */
export interface WaitProgress {
    /**
     * The number of runs that were tried.
     */
    tried: number;
    /**
     * The name of the client that waits.
     */
    client: string;
    /**
     * The shortest run so far, if there is one.
     */
    script: string | null;
    /**
     * The faults of that run, in words.
     */
    faults: string[];
    /**
     * True if all runs were tried, or no run can be shorter.
     */
    done: boolean;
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
     * The name on the shelf that the story's head gives; null if it gives none.
     */
    shelf: string | null;
    /**
     * True if the text is that of a protocol on the shelf. Any other text runs only with `programs`.
     */
    isOurs: boolean;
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
 * The report that a search reached its limit of memory.
 */
export interface MemoryShortage {
    text: string;
    stuck: boolean;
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
 * The three roles of a Raft server.
 */
export type Role = "follower" | "candidate" | "leader";

/**
 * The verdict on a history file.
 */
export interface HistoryReport {
    verdict: "yes" | "no" | "undecided";
    /**
     * The verdict and its reasons, as lines of text.
     */
    text: string;
    /**
     * What Porcupine's page draws, if it was asked for.
     */
    drawing: string | null;
}

/**
 * The violation with which a future ended.
 */
export interface FutureViolation {
    property: string;
    sentence: string;
    why: string;
    at: number;
    step: number;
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
     * Why it cannot run, or else the first mistake of a handler or a claim in the trial.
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
     * The first mistake with which a node has crashed so far.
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
 * What a slot can be.
 */
export interface LogField {
    /**
     * The word that marks it in a lesson.
     */
    name: string;
    /**
     * The field in plain words.
     */
    title: string;
    /**
     * True if the sentence cannot have its meaning without this field.
     */
    required: boolean;
}

/**
 * What a user's protocol has spent in a future. After its faults such a future goes on until its `eventually` claims are judged.
 */
export interface FutureCosts {
    requests: number;
    /**
     * The number of messages between the nodes while the future lasted, without the calm after it.
     */
    messages: number;
    /**
     * The time within which half of the requests were answered, in microseconds.
     */
    median: number;
    steps: number;
    /**
     * True if the future had too many steps and was given up, so that not all its claims were judged.
     */
    givenUp: boolean;
}

/**
 * What is said at one moment of a story.
 */
export interface Beat {
    at: number;
    step: number;
    text: string;
}

/**
 * What is said of the operations of one key.
 */
export interface JudgedKey {
    key: string | null;
    /**
     * How many there are.
     */
    operations: number;
    verdict: "yes" | "no" | "undecided";
    /**
     * Places of operations: the one linearization, or the longest partial ones, longest first.
     */
    orders: number[][];
    /**
     * The operation that nothing explains.
     */
    blamed: number | null;
    /**
     * It, and what cannot be placed before it either.
     */
    unplaced: number[];
    /**
     * What the key holds after the longest partial linearization.
     */
    held: string | null;
}

/**
 * What the numbers in `DiagramEvents` mean.
 */
export interface DiagramWords {
    whats: ("start" | "receive" | "miss" | "alarm" | "write" | "configure" | "ask" | "fault" | "crash" | "lose" | "fly")[];
    kinds: DiagramKind[];
}

/**
 * What the person is to do from the end of a story.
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
     * The number of acts that the solution needs.
     */
    par: number;
    /**
     * The virtual time that the person has, in microseconds.
     */
    within: number;
    /**
     * The acts that are allowed, by the name of the act in a script. Some acts have several names: `cut`, `open` and `hold` for a link,
     * `links` for the quality of links, `drop`, `duplicate`, `corrupt`, `deliver`, `hold`, `release` and `delay` for a message. `anything`
     * stands for each act that the list does not name. If `most` is null, there is no limit, and the act is not counted.
     */
    allowance: Allowed[];
    /**
     * A run that reaches the goal, as a `Playground` opens it.
     */
    solution: string;
    /**
     * What is done in it, in words: a sentence for each act.
     */
    deeds: string[];
}

/**
 * What the record of a test tells besides its operations.
 */
export interface TestRecord {
    /**
     * The test's function in the course's code, such as `TestReElection3A`; null if the record does not name it.
     */
    test: string | null;
    /**
     * The numbers of the clients. The process of an operation is a place in this list.
     */
    clients: number[];
    /**
     * In the order of their beginnings.
     */
    notes: TestNote[];
    /**
     * `exact`: microseconds since the earliest moment. `estimated`: the same, but those of notes are estimated from the operations
     * before and after them. `order`: they only tell the order.
     */
    times: "exact" | "estimated" | "order";
    model: HistoryModel;
}

/**
 * What the words of a sentence suggest. A guess is never used until a person accepts it.
 */
export interface LogGuess {
    /**
     * The name of a meaning.
     */
    meaning: string | null;
    /**
     * The name of a field for each slot, in the order of the slots.
     */
    fields: (string | null)[];
}

export type Fault =
| { do: "crash"; node: NodeId }
| { do: "restart"; node: NodeId }
| { do: "pause"; node: NodeId }
| { do: "resume"; node: NodeId }
| { do: "slow"; node: NodeId; by: Span }
| { do: "drift"; node: NodeId; ppm: i32 }
| { do: "fire"; node: NodeId; timer: String }
| { do: "postpone"; node: NodeId; timer: String; by: Span }
| { do: "link"; from: NodeId; to: NodeId; state: Gate }
| { do: "quality"; from?: Option<NodeId>; to?: Option<NodeId>; latency?: Option<Range>; loss?: Option<u32>; duplication?: Option<u32>; reordering?: Option<u32> }
| { do: "partition"; groups: Vec<Vec<NodeId>> }
| { do: "isolate"; node: NodeId }
| { do: "heal" }
| { do: "flight"; flight: FlightId; fate: FlightAction }
| { do: "disk"; node: NodeId; latency: Range }
| { do: "stall"; node: NodeId }
| { do: "unstall"; node: NodeId }
| { do: "wipe"; node: NodeId }
| { do: "lie"; node: NodeId }
| { do: "flush" }
| { do: "reseed"; seed: u64 };



/**
 * The diagram of a run up to some moment.
 */
export class Diagram {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns the events and the messages in flight between two virtual times (microseconds), or only counts if there are too many.
     *
     * # Errors
     * None that a caller could cause.
     */
    between(from: number, to: number): DiagramEvents | DiagramCounts;
    /**
     * Switches to the changed run in `script`.
     * The events are kept if the runs differ only after the diagram's end; otherwise it starts again.
     * `texts` and `programs` are as in `open`.
     *
     * # Errors
     * If the text is not a script.
     */
    follow(script: string, texts: string[], programs: boolean): void;
    /**
     * Extends the diagram towards the time `at` (microseconds) and the step numbered `step`, by about 16,000 steps at most.
     * Returns true when it has reached them.
     */
    goOn(at: number, step: number): boolean;
    /**
     * Opens the diagram of a run from its script, with no events yet: `goOn` adds them. `texts` are the job inputs that the script names
     * by their hashes. Programs that users have written run only if `programs` is true.
     *
     * # Errors
     * If the text is not a script.
     */
    static open(script: string, texts: string[], programs: boolean): Diagram;
    /**
     * Returns the times in which nodes were down.
     *
     * # Errors
     * None that a caller could cause.
     */
    outages(): DiagramOutage[];
    /**
     * Like `words`, but the kinds of message also include those of this run's protocol, if a user has written it.
     *
     * # Errors
     * None that a caller could cause.
     */
    ownWords(): DiagramWords;
    /**
     * Describes the step numbered `step`; null if there is none. With `to`, describes the step's message to that node that did not arrive.
     *
     * # Errors
     * None that a caller could cause.
     */
    tell(step: number, to?: number | null): DiagramTold | null;
    /**
     * Returns the virtual time at which the diagram ends so far, in microseconds.
     */
    until(): number;
    /**
     * Returns the names for the numbers in the columns `what` and `kind` of `DiagramEvents`.
     *
     * # Errors
     * None that a caller could cause.
     */
    static words(): DiagramWords;
}

/**
 * A history of operations.
 */
export class History {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Checks if the history is linearizable, in at most `steps` steps, and returns the verdict on the whole and on each key. Calls
     * `progress` now and then.
     *
     * # Errors
     * If an operation of a test is not understood, or any exception that `progress` throws.
     */
    judge(steps: number, progress: HistoryProgress): JudgedHistory;
    /**
     * Returns all operations that clients called in a run, up to the moment at which its script was saved. If the script contains only the
     * hash of a text, the text is taken from `texts`. Programs that users have written run only if `programs` is true. `progress` gets the
     * number of steps taken as its first argument, and the number of all steps as both others.
     *
     * # Errors
     * If the text is not a script, or any exception that `progress` throws.
     */
    static ofRun(script: string, texts: string[], programs: boolean, progress: HistoryProgress): History;
    /**
     * Reads the bytes of a history file in any known form and encoding. With `own`, a user's model in JavaScript, it is judged by that
     * model.
     *
     * # Errors
     * If the file is not a history, or an option does not fit it.
     */
    static open(bytes: Uint8Array | number[], options: HistoryOptions, own?: OwnModel | null): History;
    /**
     * Returns the operations in the order of their calls.
     *
     * # Errors
     * None that a caller could cause.
     */
    operations(): HistoryOperation[];
    /**
     * Reads a history of a `model` in Jepsen's EDN format, as lines of JSON with one operation each, or from the HTML page that the tester
     * of MIT's course writes. Such a page tells its model itself.
     *
     * # Errors
     * If the text is not a history. The error gives line, column, what was expected and what was found.
     */
    static read(text: string, model: HistoryModel): History;
    /**
     * If the history was read from the page of one of MIT's tests, returns what that has besides its operations: the test's name, its
     * clients and its notes. Null for any other history.
     *
     * # Errors
     * None that a caller could cause.
     */
    record(): TestRecord | null;
    /**
     * Judges the history in at most `steps` steps, and tells the verdict as text.
     * With `draws`, the result also has the data for Porcupine's visualization.
     *
     * # Errors
     * If there is no history to judge, or any exception that `progress` throws.
     */
    report(steps: number, draws: boolean, progress: HistoryProgress): HistoryReport;
    /**
     * Returns the history as Jepsen's EDN, as lines of JSON, or as the data for Porcupine's visualization. The last form
     * includes the result of a check in at most `steps` steps.
     *
     * # Errors
     * If the format does not exist, or any exception that `progress` throws.
     */
    write(form: "edn" | "lines" | "porcupine", steps: number, progress: HistoryProgress): string;
}

/**
 * The search for a run that breaks a property.
 */
export class Hunt {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Continues the search for about `milliseconds` of real time, and returns its progress and what it has found.
     *
     * # Errors
     * If the run that was found cannot be written as a script, or its protocol hides state.
     */
    advance(milliseconds: number): HuntProgress;
    /**
     * Creates a search for a run that breaks a property, which starts from the current moment of `run`. `seed` determines which runs it
     * tries.
     *
     * # Errors
     * If the seed is not a whole number from 0 to 2^53 - 1.
     */
    constructor(run: Playground, seed: number);
}

/**
 * The search for the shortest run in which a client waits longer than a limit.
 */
export class LongWait {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Continues the search for about `milliseconds` of real time, and returns its progress and what it has found.
     *
     * # Errors
     * If the run that was found cannot be written as a script.
     */
    advance(milliseconds: number): WaitProgress;
    /**
     * Creates a search that starts from the run's present moment and tries up to `runs` runs. `limit` is the wait to exceed, in
     * microseconds of virtual time.
     *
     * # Errors
     * If the limit is not between 1 ms and a minute, or no client is running.
     */
    constructor(run: Playground, limit: number, runs: number);
}

/**
 * A search through every order of events from the moment at which a run was saved.
 */
export class Orders {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Continues the search for about `milliseconds` of real time, and returns its progress and what it has found.
     *
     * # Errors
     * If the run of a violation cannot be made.
     */
    advance(milliseconds: number): OrdersProgress;
    /**
     * Begins a search from the moment at which the script was saved. If `quiet` is true, the run first goes on until no message is
     * in flight: each of them could arrive at any time, which multiplies the states. If the script contains only the hash of a
     * text, the text is taken from `texts`.
     *
     * # Errors
     * If the text is not a script, or if its cluster cannot be searched. The error says why.
     */
    constructor(script: string, texts: string[], quiet: boolean, limits: OrderLimits);
}

/**
 * A run of a simulated cluster. It can be stepped forward and back, changed by actions, inspected and branched.
 */
export class Playground {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Does an action, such as a crash or a client's put, at the present moment. In the past, this creates a new branch and switches to it.
     */
    act(action: Action): Moment;
    /**
     * Returns the timeline marks that will follow up to the time `at` if the user does not act before. Looks less far if the budget in
     * real milliseconds is used up. The run stays where it is.
     */
    ahead(at: Micros, budgetMs: number): Ahead;
    /**
     * Returns the attempts at the tasks of the last job, in the order in which they began. Only the last 4,096 attempts are
     * kept.
     */
    attempts(): Attempt[];
    /**
     * Creates a branch named `label` with the acts of a script, and goes to the moment at which it leaves the present branch. Call
     * `seek` next. The script must have the same config as this run. `texts` are as in `fromScript`.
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
     * Returns the config of this run.
     */
    config(): Config;
    /**
     * Returns the default config.
     */
    static defaultConfig(): Config;
    /**
     * Returns all feats, the instructive events that a user can cause in free play, with their occurrences in this run.
     */
    feats(): Feat[];
    /**
     * Returns up to `count` bytes of the file `name` on the disk of the node `at` as text, starting with byte `from`. Returns an empty
     * text if the file does not exist.
     */
    file(at: NodeId, name: string, from: number, count: number): string;
    /**
     * Returns all files in the shared file system and on the workers' disks, except for the inputs.
     */
    files(): StoredFile[];
    /**
     * Returns a hash of all steps up to the present moment, as 16 hexadecimal digits. It shows whether two runs took the same steps.
     */
    fingerprint(): string;
    /**
     * Returns everything that the page draws of the present moment.
     */
    frame(): Frame;
    /**
     * Opens a run from its script, which is JSON text. The run is at its beginning; call `seek` with the script's `saved`
     * next. If the script contains only the hash of a text, the text is taken from `texts`. Programs in the script run only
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
    static open(config: Partial<Config>): Playground;
    /**
     * Returns the latest operations of clients, newest first, each with its path through the cluster. Returns at most
     * `count`, and never more than 256.
     */
    operations(count: number): Way[];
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
     * Runs forward to a time, or until the budget in real milliseconds is used up. Each call makes some progress, even with a
     * budget of zero.
     */
    runUntil(at: Micros, budgetMs: number): Progress;
    /**
     * Returns any branch of the run as a script, with the furthest moment of the branch as `saved`.
     */
    scriptOf(branch: number): string;
    /**
     * Returns this branch of the run as a script: versioned JSON with the present moment as `saved`.
     */
    script(): string;
    /**
     * Goes to any moment of this branch. Stops early when the budget in real milliseconds is used up: then call it again until the result
     * says `done`. If `step` is given, goes to the moment directly after that step.
     */
    seek(at: Micros, step: number | undefined, budgetMs: number): Progress;
    /**
     * Returns how many answers clients received over time, and how long they had waited, up to the present moment.
     */
    service(): Service;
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
     * Tries a job sequentially, without a cluster, to find mistakes before it is submitted. Returns the problem of its program, or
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
 * The logs of some servers. Add the files, call `advance` until it returns 1, and ask.
 */
export class ServerLogs {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Adds a file.
     *
     * # Errors
     * If it is no text. Nothing changes then.
     */
    add(name: string, bytes: Uint8Array | number[]): void;
    /**
     * Reads about so many bytes more. Returns the share that is done, which is 1 only when all is read and judged.
     */
    advance(bytes: number): number;
    /**
     * Chooses the part that is shown: a group, or one test of several.
     *
     * # Errors
     * If there is no such part.
     */
    choose(part: number): void;
    /**
     * Returns the facts of the chosen part.
     *
     * # Errors
     * None that a caller could cause.
     */
    facts(): LogFacts;
    /**
     * Returns the line of a lesson that gives a sentence a meaning. `fields` names what each of its slots is.
     *
     * # Errors
     * If there is no such sentence, meaning or field, or if the fields do not fit the meaning.
     */
    lessonLine(sentence: number, meaning: string, fields: (string | null)[]): string;
    /**
     * Returns up to `count` lines of a file, beginning with the line `from`. Lines count from 1.
     */
    lines(file: number, from: number, count: number): string[];
    /**
     * Returns the meanings that a sentence can be given.
     *
     * # Errors
     * None that a caller could cause.
     */
    meanings(): LogMeaning[];
    /**
     * Creates logs without a file.
     */
    constructor();
    /**
     * Writes the elections of the chosen part as a story, and runs it. The story ends at the first line at which the servers did what our
     * Raft would not.
     *
     * # Errors
     * If the logs name more servers than a cluster can have.
     */
    play(): LogPlay;
    /**
     * Returns the verdicts and what happened. Until all is read it has no parts and no verdicts.
     *
     * # Errors
     * None that a caller could cause.
     */
    report(): LogsReport;
    /**
     * Returns the different sentences of the logs, for teaching. Their order does not depend on the lesson.
     *
     * # Errors
     * None that a caller could cause.
     */
    sentences(): LogSentence[];
    /**
     * Sets the whole lesson, or none with an empty text. Reading begins anew.
     *
     * # Errors
     * If a line of the lesson is wrong. Nothing changes then.
     */
    teach(lesson: string): void;
    /**
     * Tells a fact of the chosen part in one sentence. Returns an empty text if there is no such fact.
     */
    tell(fact: number): string;
}

/**
 * The search for the smallest run that breaks a property.
 */
export class Smaller {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Tries smaller runs for about this many milliseconds of real time. Returns false if no smaller run is left to try.
     */
    advanceFor(milliseconds: number): boolean;
    /**
     * Tries one smaller run. Returns false if no smaller run is left to try.
     */
    advance(): boolean;
    /**
     * Begins to shrink the run in `script`. It must have been saved at or after the moment at which it breaks the named property or claim.
     *
     * # Errors
     * If the script is not a run, or if the property holds in it.
     */
    constructor(script: string, property: string);
    /**
     * Returns the smallest run so far: its size, its script, its story in words, and a test that repeats it.
     *
     * # Errors
     * If the run cannot be written as a script or as a scenario.
     */
    result(): SmallRun;
    /**
     * The number of acts in the smallest run so far.
     */
    readonly acts: number;
    /**
     * The number of runs that were tried.
     */
    readonly tried: number;
}

/**
 * Translates one line of a scenario, such as `crash leader`, to acts for the moment at which `script` was saved.
 *
 * # Errors
 * If the script is not a run, or the line is not a deed that can be done at that moment.
 */
export function acts(script: string, line: string): Action[];

/**
 * Returns the first difference between the runs in the scripts `here` and `there`; null if they are equal. Both are
 * followed for a minute beyond the moments at which they were saved. `texts` are the job inputs that the scripts name by
 * hash. Programs that users have written run only if `programs` is true.
 *
 * # Errors
 * If a text is not a script, or if the runs began with different configurations.
 */
export function difference(here: string, there: string, texts: string[], programs: boolean): Difference | null;

/**
 * Returns a random seed from 0 to 2^53 - 1.
 */
export function freshSeed(): number;

/**
 * Runs the future of one seed and returns it as a JSON script, a recorded run that the page can open at the future's end.
 *
 * # Errors
 * If the terms are malformed, or the seed is not a whole number from 0 to 2^53 - 1.
 */
export function future(run: Playground, terms: Terms, seed: number): string;

/**
 * Runs the futures of `count` seeds, from `from` on, beginning at the moment at which the run stands. The run does not change.
 *
 * # Errors
 * If the terms are malformed, or a seed is not a whole number from 0 to 2^53 - 1.
 */
export function futures(run: Playground, terms: Terms, from: number, count: number): Future[];

/**
 * Returns the state and the goroutine stacks of the user's program on the server `node`; null if it is down or runs our Raft.
 * The run does not change.
 *
 * # Errors
 * None that a caller could cause.
 */
export function inside(run: Playground, node: number): Inside | null;

/**
 * Judges how far a run has come with the goal of a scenario. `text` is the scenario, and `script` the run, which must begin as the
 * scenario's own does. The other arguments are those that `story` got.
 *
 * # Errors
 * If the text is not a scenario with a goal, or the script is not a run.
 */
export function judge(text: string, script: string, programs?: boolean | null, code?: string | null, nodes?: number | null): Judged;

/**
 * Returns every form of line that a scenario can have, with examples, as a reference for authors.
 */
export function language(): Forms[];

/**
 * Returns the latest texts that the user's program on the server `node` has printed up to this moment, oldest first, also if the server is
 * down.
 *
 * # Errors
 * None that a caller could cause.
 */
export function printed(run: Playground, node: number): Printed[];

/**
 * Runs the test called `name` with this seed, and returns its report and the recorded run. The rules of the protocols that `without` names
 * are switched off. `chapters` are the input texts of MapReduce, which only the tests of lab 1 need. If `program` gives a name, the
 * servers run the user's Raft that was passed to `setGuestProgram`; otherwise they run ours.
 *
 * # Errors
 * If the test or a rule does not exist, if a test of lab 1 has no chapters, or if the seed is not a whole number from 0 to
 * 2^53 - 1.
 */
export function run(name: string, seed: number, without: string[], chapters: string[], program?: string | null): LabOutcome;

/**
 * Installs a panic hook that writes the panic's message and place to the console. This runs once, when the module is loaded.
 */
export function say_where_it_failed(): void;

/**
 * Returns the tests that judge the key/value service that was passed to `setGuestProgram`; none if that program is only a Raft.
 *
 * # Errors
 * None that a caller could cause.
 */
export function serviceTests(): LabTest[];

/**
 * Registers the user's Raft program for later runs. `hash` is the hash of its file, by which scripts refer to it.
 */
export function setGuestProgram(hash: string, program: GuestProgram): void;

/**
 * Sets the interpreter for user code in all runs: a function that takes a request as JSON and returns the answer as JSON.
 */
export function setInterpreter(run: (request: string) => string): void;

/**
 * Sets the interpreter for runs whose nodes are a protocol in JavaScript: the function `runProtocol` of `splitbrain/script`.
 *
 * # Errors
 * If it is no function.
 */
export function setProtocolInterpreter(run: (request: Uint8Array) => Uint8Array): void;

/**
 * Estimates the probability of each outcome, with its bounds. `hits` has each outcome's count among a total of `of` futures.
 *
 * # Errors
 * None that a caller could cause.
 */
export function shares(hits: Uint32Array | number[], of: number): Share[];

/**
 * Runs the scenario in `text`, and returns the story for the page: its texts, questions and goal, and the recorded run.
 *
 * A story whose nodes run a protocol needs `setProtocolInterpreter` first. Unless that protocol is on the shelf as it is, it runs only
 * if `programs` is true. `code` is a program from outside: for a story without one, or in the place of the story's own with its changes.
 * `nodes` run it, unless the story says how many.
 *
 * # Errors
 * If the text is not a valid scenario, or if the run differs from what the scenario expects. The error gives the line and
 * what is wrong there.
 */
export function story(text: string, programs?: boolean | null, code?: string | null, nodes?: number | null): Story;

/**
 * Returns the protocol of a story without running any of it; null if the story has none. `code` and `nodes` are as for `story`.
 *
 * # Errors
 * If a line of the head that describes the protocol is wrong.
 */
export function storyProgram(text: string, code?: string | null, nodes?: number | null): StoryProgram | null;

/**
 * Returns all tests in the course's order.
 *
 * # Errors
 * None that a caller could cause.
 */
export function tests(): LabTest[];

/**
 * Runs the user's program that was passed to `setGuestProgram` as the servers of a cluster, under the faults of this seed, until a
 * property is broken or `seconds` of virtual time are over. Some seeds choose a scripted test instead, which ignores `seconds`, as all do for a key/value service. `program`
 * is the program's name for messages. Returns the run and its first failure, if any.
 *
 * # Errors
 * If no program was set, or if the seed is not a whole number from 0 to 2^53 - 1.
 */
export function trial(seed: number, program: string, seconds: number): Trial;

/**
 * Loads the protocol `code` for so many nodes, and tries it in a few short runs. Returns whether it can run, its first mistake and its
 * fields. Do this before you open a run with it.
 *
 * # Errors
 * None that a caller could cause.
 */
export function tryProtocol(code: string, nodes: number): ProtocolTrial;

/**
 * Returns the version of the engine, which is also written into scripts and links.
 */
export function version(): string;

/**
 * Repeats the recorded run in `script` with the protocol `code` on so many nodes, to show what an edit changes. The seed is the same, and
 * so are the acts (faults and requests) and their times.
 *
 * # Errors
 * If the text is not the script of a protocol, or the new protocol does not load.
 */
export function withProtocol(script: string, code: string, nodes: number): Rerun;

/**
 * Converts the run in `script` to the text of a scenario with this title, to which an author can add explanations.
 *
 * # Errors
 * If the script is not a run, or if the run cannot be written as a scenario that leads to the same state.
 */
export function writeStory(script: string, title: string): string;

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbg_diagram_free: (a: number, b: number) => void;
    readonly __wbg_history_free: (a: number, b: number) => void;
    readonly __wbg_hunt_free: (a: number, b: number) => void;
    readonly __wbg_longwait_free: (a: number, b: number) => void;
    readonly __wbg_orders_free: (a: number, b: number) => void;
    readonly __wbg_playground_free: (a: number, b: number) => void;
    readonly __wbg_serverlogs_free: (a: number, b: number) => void;
    readonly __wbg_smaller_free: (a: number, b: number) => void;
    readonly acts: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly diagram_between: (a: number, b: number, c: number) => [number, number, number];
    readonly diagram_follow: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number];
    readonly diagram_goOn: (a: number, b: number, c: number) => number;
    readonly diagram_open: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly diagram_outages: (a: number) => [number, number, number];
    readonly diagram_ownWords: (a: number) => [number, number, number];
    readonly diagram_tell: (a: number, b: number, c: number) => [number, number, number];
    readonly diagram_until: (a: number) => number;
    readonly diagram_words: () => [number, number, number];
    readonly difference: (a: number, b: number, c: number, d: number, e: number, f: number, g: number) => [number, number, number];
    readonly freshSeed: () => [number, number, number];
    readonly future: (a: number, b: any, c: number) => [number, number, number, number];
    readonly futures: (a: number, b: any, c: number, d: number) => [number, number, number];
    readonly history_judge: (a: number, b: number, c: any) => [number, number, number];
    readonly history_ofRun: (a: number, b: number, c: number, d: number, e: number, f: any) => [number, number, number];
    readonly history_open: (a: number, b: number, c: any, d: number) => [number, number, number];
    readonly history_operations: (a: number) => [number, number, number];
    readonly history_read: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly history_record: (a: number) => [number, number, number];
    readonly history_report: (a: number, b: number, c: number, d: any) => [number, number, number];
    readonly history_write: (a: number, b: number, c: number, d: number, e: any) => [number, number, number, number];
    readonly hunt_advance: (a: number, b: number) => [number, number, number];
    readonly hunt_new: (a: number, b: number) => [number, number, number];
    readonly inside: (a: number, b: number) => [number, number, number];
    readonly judge: (a: number, b: number, c: number, d: number, e: number, f: number, g: number, h: number) => [number, number, number];
    readonly language: () => [number, number, number];
    readonly longwait_advance: (a: number, b: number) => [number, number, number];
    readonly longwait_new: (a: number, b: number, c: number) => [number, number, number];
    readonly orders_advance: (a: number, b: number) => [number, number, number];
    readonly orders_new: (a: number, b: number, c: number, d: number, e: number, f: any) => [number, number, number];
    readonly playground_act: (a: number, b: any) => [number, number, number];
    readonly playground_ahead: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_attempts: (a: number) => [number, number, number];
    readonly playground_branchAs: (a: number, b: any, c: any, d: any) => [number, number, number];
    readonly playground_branches: (a: number) => [number, number, number];
    readonly playground_checkScript: (a: number, b: any) => [number, number, number];
    readonly playground_checks: (a: number) => [number, number, number];
    readonly playground_config: (a: number) => [number, number, number];
    readonly playground_defaultConfig: () => [number, number, number];
    readonly playground_feats: (a: number) => [number, number, number];
    readonly playground_file: (a: number, b: any, c: any, d: any, e: any) => [number, number, number, number];
    readonly playground_files: (a: number) => [number, number, number];
    readonly playground_fingerprint: (a: number) => [number, number];
    readonly playground_frame: (a: number) => [number, number, number];
    readonly playground_fromScript: (a: any, b: any, c: number) => [number, number, number];
    readonly playground_jobOutput: (a: number) => [number, number, number];
    readonly playground_logs: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_marks: (a: number, b: any) => [number, number, number];
    readonly playground_open: (a: any) => [number, number, number];
    readonly playground_operations: (a: number, b: any) => [number, number, number];
    readonly playground_provokeTrap: (a: number) => void;
    readonly playground_rules: (a: number) => [number, number, number];
    readonly playground_runLocally: (a: any) => [number, number, number, number];
    readonly playground_runUntil: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_script: (a: number) => [number, number, number, number];
    readonly playground_scriptOf: (a: number, b: number) => [number, number, number, number];
    readonly playground_seek: (a: number, b: any, c: any, d: any) => [number, number, number];
    readonly playground_service: (a: number) => [number, number, number];
    readonly playground_step: (a: number) => [number, number, number];
    readonly playground_stepBack: (a: number) => [number, number, number];
    readonly playground_stepsSince: (a: number, b: any, c: any) => [number, number, number];
    readonly playground_submit: (a: number, b: any) => [number, number, number];
    readonly playground_switchBranch: (a: number, b: any) => [number, number];
    readonly playground_tryJob: (a: number, b: any) => [number, number, number];
    readonly playground_why: (a: number, b: any) => [number, number, number];
    readonly printed: (a: number, b: number) => [number, number, number];
    readonly run: (a: number, b: number, c: number, d: number, e: number, f: number, g: number, h: number, i: number) => [number, number, number];
    readonly say_where_it_failed: () => void;
    readonly serverlogs_add: (a: number, b: number, c: number, d: number, e: number) => [number, number];
    readonly serverlogs_advance: (a: number, b: number) => number;
    readonly serverlogs_choose: (a: number, b: number) => [number, number];
    readonly serverlogs_facts: (a: number) => [number, number, number];
    readonly serverlogs_lessonLine: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number, number, number];
    readonly serverlogs_lines: (a: number, b: number, c: number, d: number) => [number, number];
    readonly serverlogs_meanings: (a: number) => [number, number, number];
    readonly serverlogs_new: () => number;
    readonly serverlogs_play: (a: number) => [number, number, number];
    readonly serverlogs_report: (a: number) => [number, number, number];
    readonly serverlogs_sentences: (a: number) => [number, number, number];
    readonly serverlogs_teach: (a: number, b: number, c: number) => [number, number];
    readonly serverlogs_tell: (a: number, b: number) => [number, number];
    readonly serviceTests: () => [number, number, number];
    readonly setGuestProgram: (a: number, b: number, c: any) => void;
    readonly setInterpreter: (a: any) => [number, number];
    readonly setProtocolInterpreter: (a: any) => [number, number];
    readonly shares: (a: number, b: number, c: number) => [number, number, number];
    readonly smaller_acts: (a: number) => number;
    readonly smaller_advance: (a: number) => number;
    readonly smaller_advanceFor: (a: number, b: number) => number;
    readonly smaller_new: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly smaller_result: (a: number) => [number, number, number];
    readonly smaller_tried: (a: number) => number;
    readonly story: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number, number];
    readonly storyProgram: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly tests: () => [number, number, number];
    readonly trial: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly tryProtocol: (a: number, b: number, c: number) => [number, number, number];
    readonly version: () => [number, number];
    readonly withProtocol: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly writeStory: (a: number, b: number, c: number, d: number) => [number, number, number, number];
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

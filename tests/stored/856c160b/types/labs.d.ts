/// <reference lib="esnext.disposable" />
/* tslint:disable */
/* eslint-disable */

/** A history that is drawn as bars. `initial` is what every key holds at first, if the text says so. */
export interface DrawnHistory { clients: string[]; bars: DrawnBar[]; initial: string | null }

/** An operation as it is written, from one column to another. `end` is null if the client got no answer. */
export interface DrawnBar { client: number; label: string; start: number; end: number | null }



/** A model of your own, such as `new Model(code)` of `splitbrain/script`. States and operations are JSON. */
export interface OwnModel {
    initial(): string;
    /** The state after `{ f, input, output, pending, process, key }`; undefined if the answer is impossible. */
    step(state: string, operation: string): string | undefined;
    /** Whether the operation changes no state at all. */
    reads(operation: string): boolean;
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



/** The bounds of the model checker. */
export interface OrderLimits {
    /** The maximum number of events in a row. */
    depth: number;
    /** The maximum number of states. A million take about 100 MB. */
    states: number;
    /** The maximum numbers of timeouts, lost messages and crashes in one order of events; null for no limit. */
    alarms: number | null;
    losses: number | null;
    crashes: number | null;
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
    /** -1 if it is not logged. */
    term: Float64Array;
    /** 0 if it is not logged, 1 for a follower, 2 for a candidate, 3 for a leader. */
    role: Uint8Array;
    /** The other server, or -1. */
    other: Int32Array;
    /** The fact that sent what this one received, or -1. The message between the two is that fact's. */
    cause: Int32Array;
    /** The place of the message's kind in `messages`, or -1. */
    message: Int32Array;
    kinds: string[];
    messages: LogMessage[];
    /** The time of the first fact in microseconds since 1970, to be printed as UTC. Null if the lines have no time of day. */
    origin: number | null;
    /** False if the lines have no time. The facts are then a millisecond apart. */
    hasClock: boolean;
}



/** The first difference between two runs. */
export interface Difference {
    here: DifferentSide;
    there: DifferentSide;
}

/** One run's part in a difference. */
export interface DifferentSide {
    /** The first action that the other run does not have. */
    act: DifferentStep | null;
    /** The first step that differs and is no action. If the actions made no difference, neither run has one. */
    step: DifferentStep | null;
}

/** A step in a sentence. */
export interface DifferentStep {
    at: number;
    step: number;
    text: string;
}



/** The options of a random search. */
export interface Terms {
    /** The duration of each run, in microseconds of virtual time. */
    lasts: number;
    /** The fault categories to inject. Without any, the runs differ only in their random timing. */
    troubles: ("crashes" | "partitions" | "messages" | "timers" | "disks")[];
    /** Whether every client sends one operation after another. Otherwise clients keep doing what they do now. */
    busy: boolean;
}

/** An estimated probability, in thousandths. `least` and `most` bound its 95 % confidence interval. */
export interface Share {
    seen: number;
    least: number;
    most: number;
}



/** What a history is one of. */
export type HistoryModel = "register" | "kv" | "queue" | "versions" | "stack" | "set" | "priority-queue" | "max-priority-queue" | "lock" | "etcd";

/** Why an answer is impossible. “At `at` `operation` `finding`” is a sentence; `at` is in microseconds, and `cause` is a stable phrase. */
export interface HistoryDiagnosis { cause: string; at: number; key: string; operation: string; finding: string }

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

/**
 * A counterexample after shrinking.
 */
export interface SmallRun {
    acts: number;
    servers: number;
    clients: number;
    /**
     * The saved run, which opens at the violation.
     */
    script: string;
    /**
     * A description of each event.
     */
    beats: string[];
    /**
     * The ids of the protocol's assumptions that the run breaks.
     */
    breached: string[];
    /**
     * The run as a scenario: a test that fails if the property holds.
     */
    test: string;
    /**
     * A story with `protocol given` that fails while the bug is there, and passes after the fix. Empty if
     * the nodes run no protocol.
     */
    regression: string;
}

/**
 * A counterexample: an order of events that violates a property.
 */
export interface OrdersFind {
    property: string;
    why: string;
    /**
     * The number of its events.
     */
    events: number;
    /**
     * A saved run with exactly these events. It opens at the violation.
     */
    script: string;
}

/**
 * A counterexample: its seed, the violated property, the reason, and the saved run as JSON.
 */
export interface SearchFind {
    seed: number;
    property: string;
    why: string;
    script: string;
}

/**
 * A counterexample: the violated property, the reason, and the saved run as JSON.
 */
export interface HuntFind {
    property: string;
    why: string;
    script: string;
}

/**
 * A drawing, with the answers that need no search.
 */
export interface DrawingAnswers {
    drawing: Drawing;
    assumptions: string[];
    /**
     * The reasons why no run can start from the drawing. If there is one, `entries` is empty.
     */
    contradictions: Contradiction[];
    candidacies: Candidacy[];
    entries: EntryVerdict[];
    /**
     * The rows that `repairsBy` takes: the running leaders, or else the servers that may win, best first.
     */
    leaders: number[];
}

/**
 * A fault that no property covers, such as separate clusters that lead at once.
 */
export interface LogAlert {
    /**
     * The kind of fault: `separate-clusters`, `shared-id`, `wrong-cluster` or `failed-start`.
     */
    id: string;
    /**
     * What to do about it.
     */
    advice: string;
    /**
     * What the lines say.
     */
    sentence: string;
    /**
     * The lines.
     */
    places: LogPlace[];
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
     * The number of its lines that contain a fact.
     */
    facts: number;
    /**
     * The log format in which it was read, if any matches.
     */
    form: string | null;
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
     * True if a property is violated in it.
     */
    broken: boolean;
    /**
     * The servers that wrote its lines.
     */
    servers: string[];
}

/**
 * A history that was checked, as far as the steps allowed.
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
     * An assumption on which a “no” may rest. It is removed by this `initial`, or by `nilIsUnknown` if that
     * is null. With “undecided”, the history is linearizable if it began with `initial`, as `keys` show.
     */
    doubt: HistoryDoubt | null;
    /**
     * Set if the search reached its limit of memory. If it is stuck, more steps do not help.
     */
    shortage: MemoryShortage | null;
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
 * A line that could not be played.
 */
export interface FailedLine {
    code: "invalid-argument" | "refused" | "timeout" | "expectation-failed";
    /**
     * The line, from 1.
     */
    line: number;
    reason: string;
}

/**
 * A meaning that a sentence can be given.
 */
export interface LogMeaning {
    /**
     * The word that begins a pattern.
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
 * A period without a leader.
 */
export interface LogOutage {
    /**
     * Who had no leader, when and for how long.
     */
    sentence: string;
    /**
     * Whether that is known of the cluster.
     */
    scope: LogScope;
    /**
     * The servers whose lines show it.
     */
    servers: string[];
    /**
     * The first line that shows it.
     */
    from: LogMoment;
    /**
     * The last sign of the old leader, if no line tells when it failed. The outage began between this
     * and `from`.
     */
    earliest: LogMoment | null;
    /**
     * The line that ends it. `None` if the logs end first.
     */
    to: LogMoment | null;
    /**
     * The line that ends it, or else the last one that shows it.
     */
    until: LogMoment;
    /**
     * Its position if the gravest outage comes first, from 0.
     */
    rank: number;
    /**
     * `None` without time stamps.
     */
    length: LogLength | null;
    /**
     * Why it began.
     */
    cause: LogCause;
    /**
     * What else contributed, or made it last.
     */
    factors: LogCause[];
    /**
     * The warnings shortly before it and during it.
     */
    warnings: LogWarning[];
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
 * A property, with the place in the paper that states it.
 */
export interface BrokenRule {
    name: string;
    sentence: string;
    citation: string;
}

/**
 * A reason for an outage.
 */
export interface LogCause {
    /**
     * Such as `lost-quorum` or `unknown`. `docs/addons/incidents.md` lists them.
     */
    id: string;
    /**
     * Such as `lost quorum`.
     */
    title: string;
    /**
     * What the lines say.
     */
    sentence: string;
    /**
     * How the cause follows from the lines.
     */
    basis: LogBasis;
    /**
     * A few of these lines.
     */
    places: LogPlace[];
    /**
     * The name of the story that shows it, such as `raft/check-quorum`.
     */
    lesson: string;
    /**
     * What to check.
     */
    advice: string;
}

/**
 * A reason why Raft cannot reach a state.
 */
export interface Contradiction {
    /**
     * The rule, with its section of the paper.
     */
    rule: string;
    /**
     * The argument.
     */
    why: string;
    /**
     * The row and the column of each cell concerned, from 0.
     */
    cells: [number, number][];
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
 * A sentence with its evidence.
 */
export interface LogStatement {
    /**
     * The sentence.
     */
    sentence: string;
    /**
     * How it follows from the lines.
     */
    basis: LogBasis;
    /**
     * A few of these lines. A sentence about what the logs lack has none.
     */
    places: LogPlace[];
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
 * A test that was run: what is said of it, and the run as a saved run that a `Playground` opens.
 */
export interface LabOutcome {
    report: LabReport;
    /**
     * The name of the property that a failed test violated, such as `election-safety` or `linearizability`;
     * null if another condition of the test did not hold.
     */
    property: string | null;
    script: string;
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
     * The meaning that a built-in format or the user's patterns give it.
     */
    meaning: string | null;
    /**
     * What its words suggest.
     */
    guess: LogGuess;
}

/**
 * An assumption on which a “no” may rest.
 */
export interface HistoryDoubt {
    text: string;
    initial: string | null;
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
 * How a history is read and checked.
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
 * How a leader repairs one follower. Its `nextIndex` starts just after its last entry, as after an election.
 */
export interface Repair {
    /**
     * The follower's row, from 0.
     */
    row: number;
    /**
     * What happens to the log, or why there is no repair. The sentence goes on from the follower's name.
     */
    summary: string;
    /**
     * The requests with the fast back-up; empty if there is no repair.
     */
    fast: RepairRound[];
    /**
     * The requests if each refusal lowers `nextIndex` by one; empty if there is no repair.
     */
    slow: RepairRound[];
}

/**
 * How a sentence follows from its lines.
 */
export type LogBasis = "logged" | "inferred";

/**
 * How often a search has injected one kind of fault.
 */
export interface FaultCount {
    id: string;
    label: string;
    count: number;
    /**
     * Why the search leaves this kind out; null if it does not.
     */
    excluded: string | null;
}

/**
 * Lines at the level ERROR or above that differ only in numbers and ids.
 */
export interface LogUnmatchedError {
    /**
     * Who logged it, how often and when, with one quotation.
     */
    sentence: string;
    /**
     * The number of lines.
     */
    count: number;
    /**
     * The quoted line.
     */
    place: LogPlace;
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
     * The lines. The last one violates the property.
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
 * One AppendEntries request with its reply. The indexes are those of the drawing.
 */
export interface RepairRound {
    /**
     * The index of the entry before the new ones.
     */
    prevLogIndex: number;
    /**
     * The term of that entry; 0 if it is before the first column.
     */
    prevLogTerm: number;
    /**
     * True if the request passes the consistency check.
     */
    accepted: boolean;
    /**
     * What the follower does. The sentence goes on from its name.
     */
    reply: string;
    /**
     * The leader's `nextIndex` after the reply.
     */
    nextIndex: number;
    /**
     * The follower's log after the request.
     */
    log: number[];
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
     * The index of the fact that it describes.
     */
    fact: number;
    /**
     * That fact's time, such as `06:04:50.123`. `None` without time stamps.
     */
    time: string | null;
}

/**
 * One server's answer to a candidate.
 */
export interface PredictedVote {
    /**
     * True if the server grants its vote. A crashed server does not.
     */
    granted: boolean;
    /**
     * A sentence with the reason.
     */
    why: string;
}

/**
 * One way to read a text as logs.
 */
export interface LogReading {
    /**
     * The answer that chooses this reading.
     */
    label: string;
    /**
     * The logs as rows of plain terms, such as `S1: 1 1 2`.
     */
    rows: string;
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
     * How much was seen, what was violated, or why there is no verdict.
     */
    sentence: string;
    /**
     * What violates the property. If the outcome is unknown: what looks like a violation, and may have
     * another cause.
     */
    findings: LogFinding[];
}

/**
 * The answer for one property.
 */
export type LogOutcome = "holds" | "broken" | "unknown";

/**
 * The answer to whether a state can arise.
 */
export type Reachability = { verdict: "reachable"; steps: string[]; story: string; servers: Drawing['servers'] } | { verdict: "impossible"; reasons: Contradiction[] } | { verdict: "not-found"; why: string };

/**
 * The answers about a drawn history. Bars are named by their indexes.
 */
export interface DrawnHistoryAnswers {
    drawing: DrawnHistory;
    /**
     * The name of each bar in sentences: its label, made unique.
     */
    names: string[];
    /**
     * How each bar was read.
     */
    operations: HistoryOperation[];
    /**
     * What was assumed or left out. Show it with the verdict.
     */
    notes: string[];
    /**
     * The bars whose results are asked for.
     */
    unknown: number[];
    /**
     * Each possible combination of those results, with an order of the bars that gives it. The list is empty
     * if the history is not linearizable.
     */
    outcomes: { values: string[]; order: number[] }[];
    conflict: { bars: number[]; text: string } | null;
}

/**
 * The costs of a user's protocol in one random run. After the faults, the run continues until its liveness
 * properties are checked.
 */
export interface FutureCosts {
    requests: number;
    /**
     * The number of messages between the nodes during the run, without the recovery phase.
     */
    messages: number;
    /**
     * The time within which half of the requests were answered, in microseconds.
     */
    median: number;
    steps: number;
    /**
     * True if the run exceeded the step limit, so that its liveness properties were not checked.
     */
    givenUp: boolean;
    /**
     * True if the run broke an assumption, and was checked only up to there.
     */
    discarded: boolean;
}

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
 * The first line that shows a leader.
 */
export interface LogLeaderChange {
    /**
     * The leader's name.
     */
    server: string;
    /**
     * Its term, if the lines tell it.
     */
    term: number | null;
    /**
     * The line's time.
     */
    time: LogMoment;
    /**
     * Such as `s1 became leader in term 3.`, without the time.
     */
    sentence: string;
}

/**
 * The first thing that went wrong in a run under faults.
 */
export interface TrialFailure {
    /**
     * The property that was broken; null if a condition of a test did not hold.
     */
    rule: BrokenRule | null;
    /**
     * The name of that property, or `linearizability` for a wrong answer of a key/value service.
     */
    property: string | null;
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
 * The length of an outage, in microseconds.
 */
export interface LogLength {
    /**
     * Such as `10.8 s` or `at least 20 ms`.
     */
    text: string;
    /**
     * From the first line that shows the outage to its end, or to the last line.
     */
    least: number;
    /**
     * `None` if its beginning or its end is outside the logs.
     */
    most: number | null;
    /**
     * An estimate, if the leader failed without a line: `least` and the election timeout in which its
     * followers waited.
     */
    likely: number | null;
}

/**
 * The logs of a cluster, with whatever else is known of its servers.
 */
export interface Drawing {
    /**
     * The label of each row.
     */
    names: string[];
    /**
     * The rows. Their commit indexes count columns.
     */
    servers: (NonNullable<Config['logs']>[number] & { log: number[] })[];
    /**
     * The index of each column; empty if they count from 1.
     */
    indexes: number[];
    /**
     * The number of servers in the cluster, drawn or not, if the line `servers: 5` states it.
     */
    size?: number;
}

/**
 * The number of runs that were discarded because of one assumption.
 */
export interface DiscardedRuns {
    id: string;
    title: string;
    count: number;
}

/**
 * The progress of a guided search.
 */
export interface HuntProgress {
    /**
     * The number of runs that were tried.
     */
    tried: number;
    /**
     * How many of them exceeded the step limit, so that their liveness properties were not checked.
     */
    givenUp: number;
    /**
     * How many broke an assumption, and were checked only up to there. Present only for a user's protocol,
     * as is `faults`.
     */
    discarded?: number;
    faults?: FaultCount[];
    /**
     * The best counterexample so far.
     */
    found: HuntFind | null;
    /**
     * Whether the violation is visible outside the servers, which ends the search.
     */
    done: boolean;
}

/**
 * The progress of the model checker.
 */
export interface OrdersProgress {
    /**
     * The moment at which the search starts, in microseconds.
     */
    from: number;
    /**
     * The number of different states so far.
     */
    states: number;
    /**
     * Every order of this many events has been tried.
     */
    depth: number;
    done: boolean;
    /**
     * Whether no state within the limits was left out.
     */
    complete: boolean;
    /**
     * The shortest counterexample; null if there is none so far.
     */
    found: OrdersFind | null;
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
     * The shortest counterexample so far, as a saved run.
     */
    script: string | null;
    /**
     * A description of each fault of that run.
     */
    faults: string[];
    /**
     * True if all runs were tried, or no run can be shorter.
     */
    done: boolean;
}

/**
 * The reason why a history is not linearizable.
 */
export interface HistoryFailure {
    /**
     * The first operation whose answer nothing explains.
     */
    blamed: HistoryOperation;
    /**
     * At most 20 other operations that fit into no order with it.
     */
    unplaced: HistoryOperation[];
}

/**
 * The report on the logs and their chosen part.
 */
export interface LogsReport {
    /**
     * What must be said before all else, over all parts.
     */
    alerts: LogAlert[];
    /**
     * When the chosen part had no leader, and why.
     */
    incident: LogIncident;
    /**
     * How the servers that write were told apart, over all parts.
     */
    identities: LogIdentity[];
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
     * What was corrected about the clocks, and where that was not possible.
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
 * The report that a search reached its limit of memory.
 */
export interface MemoryShortage {
    text: string;
    stuck: boolean;
}

/**
 * The result if one server is the only candidate of a new term.
 */
export interface Candidacy {
    /**
     * True if the drawn servers that vote for the candidate are a majority of the whole cluster.
     */
    wins: boolean;
    /**
     * True if the servers that are not drawn decide the election. `wins` is then false.
     */
    depends: boolean;
    /**
     * The answer of each drawn server, in order; empty if the candidate has crashed.
     */
    votes: PredictedVote[];
}

/**
 * The result of one random run.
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
     * The violation, if any. The run ends there.
     */
    broken: FutureViolation | null;
    /**
     * Present only for a user's protocol.
     */
    costs?: FutureCosts;
    /**
     * The injected faults. Present only for a user's protocol.
     */
    faults?: FaultCount[];
}

/**
 * The runs of one call of `searchProtocol`.
 */
export interface SearchOptions {
    /**
     * The first seed.
     */
    from: number;
    /**
     * The most runs.
     */
    count: number;
    /**
     * The distance from one seed to the next; 1 by default.
     */
    step?: number;
    /**
     * No further run begins after this much real time.
     */
    milliseconds?: number;
    /**
     * The id of an assumption to drop.
     */
    without?: string | null;
}

/**
 * The time of a line.
 */
export interface LogMoment {
    /**
     * Such as `06:04:50.123`, with the date if the part covers several days. Without time stamps, such
     * as `line 12`.
     */
    text: string;
    /**
     * The time in the diagram: microseconds since the part's first fact.
     */
    at: number;
    /**
     * The index of the line's fact.
     */
    fact: number;
    /**
     * The line.
     */
    place: LogPlace;
}

/**
 * The time that a part covers.
 */
export interface LogPeriod {
    /**
     * Its first fact.
     */
    from: LogMoment;
    /**
     * Its last fact.
     */
    to: LogMoment;
    /**
     * Such as `2024-05-01 06:04:12 to 06:05:30 (78 s)`.
     */
    text: string;
}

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
    model: HistoryModel | "own";
    /**
     * The number of operations.
     */
    operations: number;
    /**
     * The number of keys.
     */
    keys: number;
    steps: number;
    /**
     * What was assumed or passed over when the file was read.
     */
    notes: string[];
    doubt: HistoryDoubt | null;
    shortage: MemoryShortage | null;
    /**
     * Set if the verdict is “no”.
     */
    failure: HistoryFailure | null;
    /**
     * Set if the history is drawn as bars.
     */
    drawn?: DrawnHistoryAnswers;
}

/**
 * The verdict on consecutive entries of one term.
 */
export interface EntryVerdict {
    /**
     * The term of the entries.
     */
    term: number;
    /**
     * The first and the last column of the entries, from 0.
     */
    columns: [number, number];
    /**
     * The verdict.
     */
    safety: Safety;
    /**
     * The argument.
     */
    why: string;
}

/**
 * The violation that ended a random run.
 */
export interface FutureViolation {
    property: string;
    sentence: string;
    why: string;
    at: number;
    step: number;
}

/**
 * The warnings of one kind by one server about one peer.
 */
export interface LogWarning {
    /**
     * The lines' meaning, such as `slow-disk`.
     */
    id: string;
    /**
     * The server that wrote them.
     */
    server: string;
    /**
     * Such as `s1 could not reach s2 (14 lines).`, without the times.
     */
    sentence: string;
    /**
     * The number of lines.
     */
    count: number;
    /**
     * The first of them.
     */
    from: LogMoment;
    /**
     * The last of them.
     */
    to: LogMoment;
    /**
     * A few of them.
     */
    places: LogPlace[];
}

/**
 * The ways in which a text can be read as logs.
 */
export interface LogReadings {
    /**
     * Sentences that say how the first reading was made, and what it leaves out.
     */
    notes: string[];
    /**
     * What to ask the user, if there are several readings.
     */
    question: string | null;
    /**
     * True if no reading is the default, so that the questions about logs refuse the text.
     */
    mustChoose: boolean;
    /**
     * At least one reading. The default comes first.
     */
    readings: LogReading[];
}

/**
 * What a run says about a user's program.
 */
export interface Judgement {
    /**
     * A skipped run has reached a limit of the simulator. "unlucky" does not occur, because such a run is
     * repeated.
     */
    verdict: "passed" | "failed" | "unlucky" | "skipped";
    /**
     * Null if the run passed.
     */
    finding: RunFinding | null;
    /**
     * Under faults only `took` is measured.
     */
    figures: Figures;
    servers: number;
    /**
     * The saved run, which opens at the failure unless the finding has a trace.
     */
    script: string;
}

/**
 * What a slot can be.
 */
export interface LogField {
    /**
     * The word that marks it in a pattern.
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
 * What one call of `searchProtocol` has tried and found.
 */
export interface SearchBatch {
    /**
     * The number of all runs, with a failing one.
     */
    runs: number;
    /**
     * How many of them exceeded the step limit.
     */
    givenUp: number;
    /**
     * The runs that broke an assumption, and were checked only up to there.
     */
    discardedBy: DiscardedRuns[];
    /**
     * How many runs broke the dropped assumption; null if none was dropped.
     */
    outside: number | null;
    faults: FaultCount[];
    found: SearchFind | null;
}

/**
 * What the record of a test has besides its operations.
 */
export interface TestRecord {
    /**
     * The test's function in the course's code, such as `TestReElection3A`; null if the record does not name
     * it.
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
     * `exact`: microseconds since the earliest moment. `estimated`: the same, but those of notes are
     * estimated from the operations before and after them. `order`: they only give the order.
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
    /**
     * Why the guess may well be wrong. A draft pattern file then has it as a comment.
     */
    doubt: string | null;
}

/**
 * When a part had no leader, and why.
 */
export interface LogIncident {
    /**
     * A short form of the first sentence, if it matters more than any outage that has ended.
     */
    headline: string | null;
    /**
     * The sentences of the first paragraph.
     */
    summary: LogStatement[];
    /**
     * From the first to the last understood line. `None` without time stamps.
     */
    period: LogPeriod | null;
    /**
     * The leaders, oldest first. Of very many, the first and the last ones.
     */
    leaders: LogLeaderChange[];
    /**
     * The number of leaders that `leaders` leaves out.
     */
    leaders_omitted: number;
    /**
     * The periods without a leader, oldest first. Of very many, the longest ones and the last.
     */
    outages: LogOutage[];
    /**
     * The number of periods that `outages` leaves out.
     */
    outages_omitted: number;
    /**
     * The warnings that belong to none of `outages`.
     */
    warnings: LogWarning[];
    /**
     * Sentences that name the lines or logs that would tell more.
     */
    missing: string[];
    /**
     * The errors of all files that no pattern matches: the fatal ones, and then the most frequent.
     */
    errors: LogUnmatchedError[];
    /**
     * The number of lines with such errors that `errors` leaves out.
     */
    errors_omitted: number;
}

/**
 * Where a server's name comes from.
 */
export interface LogIdentity {
    /**
     * The name that is shown.
     */
    server: string;
    /**
     * What identifies it: `line`, `column`, `label`, `prefix` or `file`.
     */
    source: string;
    /**
     * True if the lines may be those of several servers.
     */
    guessed: boolean;
    /**
     * Its other names, ids and addresses.
     */
    aliases: string[];
    /**
     * All of this in plain words, with the reason for a guess.
     */
    sentence: string;
}

/**
 * Whether an entry survives every future.
 */
export type Safety = "safe" | "can-be-lost" | "unknown";

/**
 * Whether one row can occur beside the leader's, without regard to the other rows.
 */
export interface FollowerVerdict {
    /**
     * The follower's row, from 0.
     */
    row: number;
    /**
     * The verdict. Its `servers` begin with the leader and the follower; its cells are those of the drawing.
     */
    reachability: Reachability;
}

/**
 * Who had no leader.
 */
export type LogScope = "cluster" | "servers";

/**
 * Why a job has no output.
 */
export interface UnfinishedJob {
    code: "timeout" | "job-failed" | "refused";
    reason: string;
}

/**
 * Why a run did not pass.
 */
export interface RunFinding {
    /**
     * The course's test would fail too, or only our run has shown this bug, or the simulator cannot decide.
     */
    class: "course" | "missed" | "limit";
    /**
     * Set for the class `missed` if the run with the course's conditions had no verdict.
     */
    courseUnknown?: boolean;
    /**
     * A short phrase that stays the same in later releases, such as `election safety` or `too many RPCs`.
     */
    cause: string;
    why: string;
    /**
     * The virtual time in microseconds.
     */
    at: number;
    /**
     * The property that a checker found violated; null for any other cause.
     */
    rule: BrokenRule | null;
    /**
     * Set if only a run with the course's conditions has failed, which cannot be saved: what the servers
     * printed in it.
     */
    trace?: string[];
}

/**
 * A history of operations.
 */
export class History {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Names the bug in the history of one of MIT's tests. Null for any other history, or if `steps` steps
     * find no wrong answer.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    diagnose(steps: number): HistoryDiagnosis | null;
    /**
     * Checks if the history is linearizable, in at most `steps` steps, and returns the verdict on the whole
     * and on each key. Calls `progress` now and then.
     *
     * # Errors
     * If an operation of a test is not understood, or any exception that `progress` throws.
     */
    judge(steps: number, progress: HistoryProgress): JudgedHistory;
    /**
     * Returns all operations that clients called in a run, up to the moment at which it was saved. If the
     * saved run contains only the hash of a text, the text is taken from `texts`. Programs that users have
     * written run only if `programs` is true. `progress` gets the number of steps taken as its first
     * argument, and the number of all steps as both others.
     *
     * # Errors
     * If the text is not a saved run, or any exception that `progress` throws.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    static ofRun(script: string, texts: string[], programs: boolean, progress: HistoryProgress): History;
    /**
     * Reads the bytes of a history file in any known format and encoding. With `own`, a user's model in
     * JavaScript, it is checked against that model.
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
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    operations(): HistoryOperation[];
    /**
     * Reads a history of a `model` in Jepsen's EDN format, as lines of JSON with one operation each, or from
     * the HTML page that the tester of MIT's course writes. Such a page names its model itself.
     *
     * # Errors
     * If the text is not a history. The error gives line, column, what was expected and what was found.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    static read(text: string, model: HistoryModel): History;
    /**
     * If the history was read from the page of one of MIT's tests, returns what that has besides its
     * operations: the test's name, its clients and its notes. Null for any other history.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    record(): TestRecord | null;
    /**
     * Checks the history in at most `steps` steps, and returns the verdict as text.
     * With `draws`, the result also has the data for Porcupine's visualization.
     *
     * # Errors
     * If there is no history to check, or any exception that `progress` throws.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    report(steps: number, draws: boolean, progress: HistoryProgress): HistoryReport;
    /**
     * Returns the history as Jepsen's EDN, as lines of JSON, or as the data for Porcupine's visualization.
     * The last format includes the result of a check in at most `steps` steps.
     *
     * # Errors
     * If the format does not exist, or any exception that `progress` throws.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    write(form: "edn" | "lines" | "porcupine", steps: number, progress: HistoryProgress): string;
}

/**
 * A guided search for a counterexample.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export class Hunt {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Continues the search for about `milliseconds` of real time, and returns its progress with any
     * counterexample.
     *
     * # Errors
     * If the counterexample cannot be replayed or saved, as when a protocol keeps state that the
     * engine cannot see.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    advance(milliseconds: number): HuntProgress;
    /**
     * Starts a search from the current moment of `run`. `seed` determines which runs it tries.
     *
     * # Errors
     * If the seed is not a whole number from 0 to 2^53 - 1.
     */
    constructor(run: Playground, seed: number);
}

/**
 * The search for the shortest run in which a client waits longer than a limit.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export class LongWait {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Continues the search for about `milliseconds` of real time, and returns its progress with any
     * counterexample.
     *
     * # Errors
     * If the counterexample cannot be replayed or saved, as when a protocol keeps state that the
     * engine cannot see.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    advance(milliseconds: number): WaitProgress;
    /**
     * Creates a search that starts from the run's present moment and tries up to `runs` runs. `limit` is the
     * wait to exceed, in microseconds of virtual time.
     *
     * # Errors
     * If the limit is not between 1 ms and a minute, or no client is running.
     */
    constructor(run: Playground, limit: number, runs: number);
}

/**
 * A bounded model checker. It tries every order of events from the moment at which a run was saved.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export class Orders {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Continues the search for about `milliseconds` of real time, and returns its progress with any
     * counterexample.
     *
     * # Errors
     * If the counterexample cannot be replayed or saved, as when a protocol keeps state that the
     * engine cannot see.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    advance(milliseconds: number): OrdersProgress;
    /**
     * Starts a search from the moment at which the run in `script` was saved. If `quiet` is true, the run
     * first goes on until no message is in flight: each of them could arrive at any time, which multiplies
     * the states. If the saved run contains only the hash of a text, the text is taken from `texts`.
     *
     * # Errors
     * If the text is not a saved run, or if its cluster cannot be searched. The error says why.
     */
    constructor(script: string, texts: string[], quiet: boolean, limits: OrderLimits);
}

/**
 * The logs of some servers. Add the files, call `advance` until it returns 1, and ask.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export class ServerLogs {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Adds a file.
     *
     * # Errors
     * If it is no text. Nothing changes then.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    add(name: string, bytes: Uint8Array | number[]): void;
    /**
     * Reads about so many bytes more. Returns the share that is done, which is 1 only when all is read and
     * checked.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    advance(bytes: number): number;
    /**
     * Chooses the part that is shown: a group, or one test of several.
     *
     * # Errors
     * If there is no such part.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    choose(part: number): void;
    /**
     * Returns the facts of the chosen part.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    facts(): LogFacts;
    /**
     * Returns the log pattern that gives a sentence a meaning. `fields` names what each of its slots is.
     *
     * # Errors
     * If there is no such sentence, meaning or field, or if the fields do not fit the meaning.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    lessonLine(sentence: number, meaning: string, fields: (string | null)[]): string;
    /**
     * Returns up to `count` lines of a file, beginning with the line `from`. Lines count from 1.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    lines(file: number, from: number, count: number): string[];
    /**
     * Returns the meanings that a sentence can be given.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    meanings(): LogMeaning[];
    /**
     * Creates logs without a file.
     */
    constructor();
    /**
     * Returns the line of a fact of the chosen part.
     *
     * # Errors
     * If there is no such fact.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    place(fact: number): LogPlace;
    /**
     * Writes the elections of the chosen part as a story, and runs it. The story ends at the first line at
     * which the servers did what our Raft would not.
     *
     * # Errors
     * If the logs name more servers than a cluster can have.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    play(): LogPlay;
    /**
     * Returns the verdicts and what happened. Until all is read it has no parts and no verdicts.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    report(): LogsReport;
    /**
     * Returns the different sentences of the logs, from which patterns can be made. Their order does not
     * depend on the patterns.
     *
     * # Errors
     * None that a caller could cause.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    sentences(): LogSentence[];
    /**
     * Sets the log patterns, or none with an empty text. Reading begins anew.
     *
     * # Errors
     * If a line of the patterns is invalid. Nothing changes then.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    teach(lesson: string): void;
    /**
     * Describes a fact of the chosen part in one sentence. Returns an empty text if there is no such fact.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    tell(fact: number): string;
}

/**
 * The shrinker: it searches for the smallest run that violates the same property.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export class Smaller {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Tries smaller runs for about this many milliseconds of real time. Returns false if no smaller run is
     * left to try.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    advanceFor(milliseconds: number): boolean;
    /**
     * Tries one smaller run. Returns false if no smaller run is left to try.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    advance(): boolean;
    /**
     * Starts to shrink the run in `script`. The run must have been saved at or after the violation of the
     * named property.
     *
     * # Errors
     * If the text is not a saved run, or if the property holds in it.
     */
    constructor(script: string, property: string);
    /**
     * Returns the smallest run so far: its size, the saved run, a description, and a test that replays it.
     *
     * # Errors
     * If the run cannot be saved, or written as a scenario.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    result(): SmallRun;
    /**
     * The number of actions in the smallest run so far.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    readonly acts: number;
    /**
     * The number of runs that were tried.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    readonly tried: number;
}

/**
 * Reads bars such as `C1: |--Wx1--|`, and returns a valid order, the conflict, or the possible results of
 * each `?`. Throws if it cannot read them.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function askAboutHistory(text: string): DrawnHistoryAnswers;

/**
 * Reads rows such as `S1: 1 1 2`, and says who can win and which entries are safe. `drawing.servers` can be
 * the `logs` of a configuration.
 */
export function askAboutLogs(rows: string): DrawingAnswers;

/**
 * Searches for a run from empty logs to these.
 */
export function canArise(rows: string): Reachability;

/**
 * Says for each follower whether it can occur beside the leader, without regard to the other rows. Returns
 * no verdicts unless exactly one row is a leader.
 */
export function canFollowersArise(rows: string): FollowerVerdict[];

/**
 * Returns the first difference between the runs in the saved runs `here` and `there`; null if they are
 * equal. Both are followed for a minute beyond the moments at which they were saved. `texts` are the job
 * inputs that the saved runs name by hash. Programs that users have written run only if `programs` is true.
 *
 * # Errors
 * If a text is not a saved run, or if the runs began with different configurations.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function difference(here: string, there: string, texts: string[], programs: boolean): Difference | null;

/**
 * Returns a story in which the server of this row, from 0, asks for votes.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function electionStory(rows: string, row: number): string;

/**
 * Simulates the random run of one seed, and returns it as a saved run that opens at its end.
 *
 * # Errors
 * If the options are malformed, or the seed is not a whole number from 0 to 2^53 - 1.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function future(run: Playground, terms: Terms, seed: number): string;

/**
 * Simulates one random run from the current moment of `run` for each of `count` seeds, starting with `from`.
 * `run` does not change.
 *
 * # Errors
 * If the options are malformed, or a seed is not a whole number from 0 to 2^53 - 1.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function futures(run: Playground, terms: Terms, from: number, count: number): Future[];

/**
 * Returns true if a text is meant as a drawn history. It may still be malformed.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function isDrawnHistory(text: string): boolean;

/**
 * Runs the test called `name` on the program that was passed to `setGuestProgram`, with this seed and with
 * the conditions that the course had in `year`. A test that fails runs again as the course has it, to find
 * its class. `program` is the program's name for messages.
 *
 * # Errors
 * If no program was set, if the test does not exist, or if the seed is not a whole number from 0 to
 * 2^53 - 1.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function judgeTest(name: string, seed: number, program: string, year: number): Judgement;

/**
 * Like `trial`, but returns the class and the cause of a failure. The course has no such test, so the class
 * is never `course`.
 *
 * # Errors
 * If no program was set, or if the seed is not a whole number from 0 to 2^53 - 1.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function judgeUnderFaults(seed: number, program: string, seconds: number): Judgement;

/**
 * Returns a number of servers, above that of the rows, with which these logs can arise. Returns undefined if
 * none is found, or if the rows state their cluster's size.
 */
export function largerCluster(rows: string): number | undefined;

/**
 * Returns a story that loses the entry of this term and column, from 0.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function lossStory(rows: string, term: number, column: number): string;

/**
 * Plays a story with its programs, and returns the run at its end, or where its goal begins. With
 * `again`, plays its second run if it has one.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function openStory(text: string, again: boolean): Playground;

/**
 * Plays lines of a story on a run, and returns the one that has failed, if any.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function playLines(run: Playground, lines: string): FailedLine | null;

/**
 * Returns each way to read a drawing of logs, and notes on what is left out. Throws if there is no way.
 * `askAboutLogs` takes the first reading, unless `mustChoose` is true.
 */
export function readLogs(text: string): LogReadings;

/**
 * Returns a story in which a leader repairs one follower. Both are rows, from 0.
 */
export function repairStory(rows: string, leader: number, follower: number, fast_backup: boolean): string;

/**
 * Returns the AppendEntries requests with which the server of this row, from 0, repairs each other log.
 */
export function repairsBy(rows: string, leader: number): Repair[];

/**
 * Formats a drawing as rows.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function rowsOfDrawing(drawing: Drawing): string;

/**
 * Returns the rows of a generated exercise.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function rowsOfExercise(seed: number, may_be_impossible: boolean): string;

/**
 * Returns the rows of a run's present moment.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function rowsOfRun(run: Playground): string;

/**
 * Runs the test called `name` with this seed, and returns its report and the recorded run. The rules of the
 * protocols that `without` names are switched off. `chapters` are the input texts of MapReduce, which only
 * the tests of lab 1 need. If `program` gives a name, the servers run the user's Raft that was passed to
 * `setGuestProgram`; otherwise they run ours.
 *
 * # Errors
 * If the test or a rule does not exist, if a test of lab 1 has no chapters, or if the seed is not a whole
 * number from 0 to 2^53 - 1.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function run(name: string, seed: number, without: string[], chapters: string[], program?: string | null): LabOutcome;

/**
 * Runs the protocol `code` on so many nodes under the faults of one seed after the other, and stops at the
 * first violation. A seed always gives the same run, so callers can divide the seeds among workers.
 *
 * # Errors
 * If the options are malformed, or the protocol does not load, lacks the dropped assumption, or hides state
 * from the engine.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function searchProtocol(code: string, nodes: number, options: SearchOptions): SearchBatch;

/**
 * Returns the tests for the key/value service that was passed to `setGuestProgram`; none if that program is
 * only a Raft.
 *
 * # Errors
 * None that a caller could cause.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function serviceTests(): LabTest[];

/**
 * Estimates the probability of each outcome, with its bounds. `hits` has each outcome's count among a total
 * of `of` runs.
 *
 * # Errors
 * None that a caller could cause.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function shares(hits: Uint32Array | number[], of: number): Share[];

/**
 * Takes the next step. Returns false if there is none up to the deadline.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function stepUntil(run: Playground, deadline: number): boolean;

/**
 * Writes a run as a story, with the narration that `openStory` and `playLines` got.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function storyOfRun(run: Playground, title?: string | null): string;

/**
 * Returns all tests in the course's order.
 *
 * # Errors
 * None that a caller could cause.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function tests(): LabTest[];

/**
 * Formats a drawn history, and inserts columns where a label does not fit. Throws if a client's bars overlap.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function textOfHistory(drawing: DrawnHistory): string;

/**
 * Returns the bars of a generated exercise.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function textOfHistoryExercise(seed: number): string;

/**
 * Runs the user's program that was passed to `setGuestProgram` as the servers of a cluster, under the faults
 * of this seed, until a property is broken or `seconds` of virtual time are over. Some seeds choose a
 * scripted test instead, which ignores `seconds`, as all do for a key/value service. `program` is the
 * program's name for messages. Returns the run and its first failure, if any.
 *
 * # Errors
 * If no program was set, or if the seed is not a whole number from 0 to 2^53 - 1.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function trial(seed: number, program: string, seconds: number): Trial;

/**
 * Waits until a client can be given an operation. Returns false after a timeout.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function waitForClient(run: Playground, client: number, deadline: number): boolean;

/**
 * Waits until the job that has just been submitted has ended. Returns null if it has its output.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function waitForJob(run: Playground, deadline: number): UnfinishedJob | null;

/**
 * Waits until a leader is connected to a majority, and returns its name; nothing after a timeout.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function waitForLeader(run: Playground, deadline: number): string | undefined;

/**
 * Waits for the reply to the operation that a client has just been given; null after a timeout.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function waitForReply(run: Playground, client: number, deadline: number): Returned | null;

/**
 * Converts the run in `script` to the text of a scenario with this title, to which an author can add
 * explanations. `shown` becomes the lines `picture`, `select` and `follow`.
 *
 * # Errors
 * If the saved run is not a run, or if the run cannot be written as a scenario that leads to the same state.
 *
 * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
 */
export function writeStory(script: string, title: string, programs?: boolean | null, shown?: { picture?: StoryPicture | undefined; select?: string | undefined; follow?: string | undefined } | null): string;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbg_diagram_free: (a: number, b: number) => void;
    readonly __wbg_history_free: (a: number, b: number) => void;
    readonly __wbg_hunt_free: (a: number, b: number) => void;
    readonly __wbg_jobreader_free: (a: number, b: number) => void;
    readonly __wbg_longwait_free: (a: number, b: number) => void;
    readonly __wbg_orders_free: (a: number, b: number) => void;
    readonly __wbg_playground_free: (a: number, b: number) => void;
    readonly __wbg_serverlogs_free: (a: number, b: number) => void;
    readonly __wbg_smaller_free: (a: number, b: number) => void;
    readonly acts: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly askAboutHistory: (a: number, b: number) => [number, number, number];
    readonly askAboutLogs: (a: number, b: number) => [number, number, number];
    readonly canArise: (a: number, b: number) => [number, number, number];
    readonly canFollowersArise: (a: number, b: number) => [number, number, number];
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
    readonly difference: (a: number, b: number, c: number, d: number, e: number, f: number, g: number) => [number, number, number];
    readonly electionStory: (a: number, b: number, c: number) => [number, number, number, number];
    readonly findJobProblem: (a: any) => [number, number, number];
    readonly freshSeed: () => [number, number, number];
    readonly future: (a: number, b: any, c: number) => [number, number, number, number];
    readonly futures: (a: number, b: any, c: number, d: number) => [number, number, number];
    readonly history_diagnose: (a: number, b: number) => [number, number, number];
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
    readonly isDrawnHistory: (a: number, b: number) => number;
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
    readonly judgeTest: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number, number];
    readonly judgeUnderFaults: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly language: () => [number, number, number];
    readonly largerCluster: (a: number, b: number) => [number, number, number];
    readonly longwait_advance: (a: number, b: number) => [number, number, number];
    readonly longwait_new: (a: number, b: number, c: number) => [number, number, number];
    readonly lossStory: (a: number, b: number, c: number, d: number) => [number, number, number, number];
    readonly needsWholeFiles: (a: any) => [number, number, number];
    readonly openStory: (a: number, b: number, c: number) => [number, number, number];
    readonly orders_advance: (a: number, b: number) => [number, number, number];
    readonly orders_new: (a: number, b: number, c: number, d: number, e: number, f: any) => [number, number, number];
    readonly playLines: (a: number, b: number, c: number) => [number, number, number];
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
    readonly readLogs: (a: number, b: number) => [number, number, number];
    readonly repairStory: (a: number, b: number, c: number, d: number, e: number) => [number, number, number, number];
    readonly repairsBy: (a: number, b: number, c: number) => [number, number, number];
    readonly rowsOfDrawing: (a: any) => [number, number, number, number];
    readonly rowsOfExercise: (a: number, b: number) => [number, number, number, number];
    readonly rowsOfRun: (a: number) => [number, number, number, number];
    readonly run: (a: number, b: number, c: number, d: number, e: number, f: number, g: number, h: number, i: number) => [number, number, number];
    readonly say_where_it_failed: () => void;
    readonly searchProtocol: (a: number, b: number, c: number, d: any) => [number, number, number];
    readonly serverlogs_add: (a: number, b: number, c: number, d: number, e: number) => [number, number];
    readonly serverlogs_advance: (a: number, b: number) => number;
    readonly serverlogs_choose: (a: number, b: number) => [number, number];
    readonly serverlogs_facts: (a: number) => [number, number, number];
    readonly serverlogs_lessonLine: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number, number, number];
    readonly serverlogs_lines: (a: number, b: number, c: number, d: number) => [number, number];
    readonly serverlogs_meanings: (a: number) => [number, number, number];
    readonly serverlogs_new: () => number;
    readonly serverlogs_place: (a: number, b: number) => [number, number, number];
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
    readonly sizeLimits: () => [number, number, number];
    readonly smaller_acts: (a: number) => number;
    readonly smaller_advance: (a: number) => number;
    readonly smaller_advanceFor: (a: number, b: number) => number;
    readonly smaller_new: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly smaller_result: (a: number) => [number, number, number];
    readonly smaller_tried: (a: number) => number;
    readonly stepUntil: (a: number, b: number) => number;
    readonly story: (a: number, b: number, c: number, d: number, e: number, f: number, g: number) => [number, number, number];
    readonly storyConfig: (a: number, b: number) => [number, number, number];
    readonly storyJobModules: (a: number, b: number) => [number, number, number];
    readonly storyJobPrograms: (a: number, b: number) => [number, number];
    readonly storyJobsAreBuiltIn: (a: number, b: number) => number;
    readonly storyOfRun: (a: number, b: number, c: number) => [number, number, number, number];
    readonly storyProgram: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly tests: () => [number, number, number];
    readonly textOfHistory: (a: any) => [number, number, number, number];
    readonly textOfHistoryExercise: (a: number) => [number, number, number, number];
    readonly trial: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly tryProtocol: (a: number, b: number, c: number) => [number, number, number];
    readonly unknownWord: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number];
    readonly version: () => [number, number];
    readonly waitForClient: (a: number, b: number, c: number) => number;
    readonly waitForJob: (a: number, b: number) => [number, number, number];
    readonly waitForLeader: (a: number, b: number) => [number, number];
    readonly waitForReply: (a: number, b: number, c: number) => [number, number, number];
    readonly withProtocol: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly writeStory: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number, number, number];
    readonly _ZN12wasm_bindgen7convert8closures1_6invoke17h383fe474d5e595faE: (a: number, b: number) => number;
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

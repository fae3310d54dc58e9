import { type Action, type Config, type Failure, type Frame, type JobInput, type JobOutput, type Micros, type Moment, Playground, type PresetName, type Returned, type WithNames } from "splitbrain/labs";
export { EngineError } from "splitbrain/labs";
/** A simulated second, in microseconds. */
export declare const SECOND: Micros;
declare const OPERATIONS: readonly ["get", "put", "append", "cas", "delete", "put-at"];
/** An action to which a client gets one reply. */
export type Operation = WithNames<Extract<Action, {
    do: (typeof OPERATIONS)[number];
}>>;
/** A config that may name a preset or an example protocol. */
export interface NamedConfig extends Omit<WithNames<Partial<Config>>, "protocol"> {
    /** A typical deployment. The other settings override it. */
    preset?: PresetName;
    /** The protocol that the nodes run, or the name of an example such as `paxos`. */
    protocol?: Config["protocol"] | string;
}
/** A job whose program is an example. */
export interface ExampleJob extends Omit<JobInput, "app"> {
    /** The name that `splitbrain job` takes, such as `mean` or `pagerank`. */
    app: string;
}
/**
 * A `Playground` that can also wait, and play the lines of stories. A `timeout` is in simulated microseconds: by default
 * 30 seconds, and an hour for a job.
 */
export interface Simulation extends Playground {
    /**
     * Plays one or more lines of a story: an action such as `crash leader`, `until a leader`, `wait 1 s`,
     * `expect S1 leads`, or narration after `>`. An action takes no time.
     */
    do(lines: string): void;
    /** Runs for a duration in microseconds. */
    runFor(duration: Micros): void;
    /** Takes steps until the condition holds, and returns that frame. */
    until(condition: (frame: Frame) => boolean, timeout?: Micros): Frame;
    /** Runs until a leader is connected to a majority, and returns its name. */
    untilLeader(timeout?: Micros): string;
    /**
     * Has a client do an operation after its earlier ones, and runs until the reply. After a timeout, the client keeps
     * retrying.
     */
    call(operation: Operation, timeout?: Micros): Returned;
    /** Submits a job, runs until it has ended, and returns its output. */
    runJob(job: JobInput | ExampleJob, timeout?: Micros): JobOutput;
    /** Submits a job, and does not wait. */
    submit(job: JobInput | ExampleJob): Moment;
    /**
     * Returns a link to the present moment: `#run=…`, after the address of a playground if you give one. The attribute
     * `story` of a figure takes it.
     */
    link(playground?: string): Promise<string>;
    /** Returns the run up to the present moment as the text of a story, with its narration. */
    story(title?: string): string;
}
/** A call that has ended without a result. The run can go on. */
export declare class SimulationError extends Error {
    readonly code: "timeout" | "job-failed" | "refused" | "invalid-argument" | "expectation-failed";
    /** For `job-failed`: the task, and the place in the program. */
    readonly failure?: Failure | undefined;
    readonly name = "SimulationError";
    constructor(code: "timeout" | "job-failed" | "refused" | "invalid-argument" | "expectation-failed", message: string, 
    /** For `job-failed`: the task, and the place in the program. */
    failure?: Failure | undefined);
}
/**
 * Opens a run: a new cluster with a config, or the end of a story, which is given by its text or by a name such as
 * `raft/election`. The first call loads the engine, and the interpreter for jobs and protocols in JavaScript.
 */
export declare function simulate(start?: WithNames<Partial<Config>> | NamedConfig | string): Promise<Simulation>;

import { type Action, type Config, type Failure, type Frame, type JobInput, type JobOutput, type Micros, Playground, type Returned, type WithNames } from "splitbrain/labs";
/** A simulated second, in microseconds. */
export declare const SECOND: Micros;
declare const OPERATIONS: readonly ["get", "put", "append", "cas", "delete", "put-at"];
/** An action to which a client gets one reply. */
export type Operation = WithNames<Extract<Action, {
    do: (typeof OPERATIONS)[number];
}>>;
/** A `Playground` that can also wait. A `timeout` is in simulated microseconds: by default 30 seconds, and an hour for a job. */
export interface Simulation extends Playground {
    /** Runs for a duration in microseconds. */
    runFor(duration: Micros): void;
    /** Takes steps until the condition holds, and returns that frame. */
    until(condition: (frame: Frame) => boolean, timeout?: Micros): Frame;
    /** Runs until a leader is connected to a majority, and returns its name. */
    untilLeader(timeout?: Micros): string;
    /** Has a client do an operation after its earlier ones, and runs until the reply. After a timeout, the client keeps retrying. */
    call(operation: Operation, timeout?: Micros): Returned;
    /** Submits a job, runs until it has ended, and returns its output. */
    runJob(job: JobInput, timeout?: Micros): JobOutput;
}
/** A wait that has ended without a result. The run can go on. */
export declare class SimulationError extends Error {
    readonly code: "timeout" | "job-failed" | "refused" | "invalid-argument";
    /** For `job-failed`: the task, and the place in the program. */
    readonly failure?: Failure | undefined;
    readonly name = "SimulationError";
    constructor(code: "timeout" | "job-failed" | "refused" | "invalid-argument", message: string, 
    /** For `job-failed`: the task, and the place in the program. */
    failure?: Failure | undefined);
}
/** Opens a run. The first call loads the engine, and the interpreter for jobs and protocols in JavaScript. */
export declare function simulate(config?: WithNames<Partial<Config>>): Promise<Simulation>;
export {};

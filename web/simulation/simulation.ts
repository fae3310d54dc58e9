// `splitbrain/simulation`: a run for tests, scripts and tutorials. It takes the lines and the names of stories, waits for
// results, and turns into a figure. It runs on the extras, so it adds nothing to what the page loads.

import initEngine, {
  openStory,
  Playground,
  playLines,
  presentTime,
  setInterpreter,
  setProtocolInterpreter,
  stepUntil,
  storyOfRun,
  waitForJob,
  waitForLeader,
  waitForReply,
} from "@splitbrain/shared/internal/extras.js";
import { languageOf } from "@splitbrain/shared/jobs/language.js";
import { encode, PREFIX, ShareError } from "@splitbrain/shared/link.js";
// This file's declarations are published, so they name the published types. The manual's import map has the extras under
// this name. It is also their file name, which every module resolution of TypeScript finds.
import type {
  Action,
  Config,
  Failure,
  Frame,
  JobInput,
  JobOutput,
  Micros,
  Moment,
  PresetName,
  Playground as PublishedPlayground,
  Reply,
  WithNames,
} from "splitbrain/labs";
import initInterpreter, { run as runProgram, runProtocol } from "splitbrain/script";
import { exampleCluster, exampleJob, exampleStory } from "./examples.js";
import { warnOfJob, warnOfOutcome } from "./job-warnings.js";

export { EngineError } from "splitbrain/labs";

/** A simulated second, in microseconds. */
export const SECOND: Micros = 1_000_000;

const DEFAULT_TIMEOUT = 30 * SECOND;
const DEFAULT_JOB_TIMEOUT = 3_600 * SECOND;
type Verb = Exclude<Extract<Action, { key: string }>["do"], "lock" | "unlock">;
/** The names are the keys of a record, so that the compiler finds a missing one. */
const OPERATIONS = Object.keys({
  get: true,
  put: true,
  append: true,
  cas: true,
  delete: true,
  "put-at": true,
} satisfies Record<Verb, true>) as readonly Verb[];
const NO_RECORDS =
  'an input has several lines, so the job needs `records`: write `records: "lines"` to call map for each line, as ' +
  'the page and stories do, or `records: "whole"` to call it once for each input';
type Module = Extract<JobInput["app"], { module: unknown }>["module"];

/** An action to which a client gets one reply. */
export type Operation = WithNames<Extract<Action, { do: (typeof OPERATIONS)[number] }>>;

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
export interface Simulation extends PublishedPlayground {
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
  call(operation: Operation, timeout?: Micros): Reply;
  /** Submits a job, runs until it has ended, and returns its output. */
  runJob(job: JobInput | ExampleJob, timeout?: Micros): JobOutput;
  /** Submits a job, and does not wait. */
  submit(job: JobInput | ExampleJob): Moment;
  /**
   * Returns a link to the present moment: `#run=…`, after the address of a playground if you give one. The attribute
   * `story` of a figure takes it.
   */
  link(playground?: string): Promise<string>;
  /**
   * Returns the run up to the present moment as the text of a story, with its narration. It leaves out `show` lines,
   * with a warning on the console.
   */
  story(title?: string): string;
}

/** A call that has ended without a result. The run can go on. */
export class SimulationError extends Error {
  override readonly name = "SimulationError";

  constructor(
    readonly code: "timeout" | "job-failed" | "refused" | "invalid-argument" | "expectation-failed",
    message: string,
    /** For `job-failed`: the task, and the place in the program. */
    readonly failure?: Failure,
  ) {
    super(message);
  }
}

let isLoaded = false;

/**
 * Opens a run: a new cluster with a config, or the end of a story, which is given by its text or by a name such as
 * `raft/election`. The first call loads the engine, and the interpreter for jobs and protocols in JavaScript.
 */
export async function simulate(start: WithNames<Partial<Config>> | NamedConfig | string = {}): Promise<Simulation> {
  if (!isLoaded) {
    await Promise.all([initEngine(), initInterpreter()]);
    setInterpreter(runJavaScript);
    setProtocolInterpreter(runProtocol);
    isLoaded = true;
  }

  const run = typeof start === "string" ? await runOfStory(start) : Playground.open(configOf(start));
  const submit = run.submit.bind(run);
  const calls: Omit<Simulation, Exclude<keyof Playground, "submit">> = {
    do: (lines) => play(run, asText("a line such as `crash leader`", lines)),
    runFor: (duration) => void run.runUntil(after(run, duration)),
    until: (condition, timeout = DEFAULT_TIMEOUT) => until(run, condition, after(run, timeout)),
    untilLeader: (timeout = DEFAULT_TIMEOUT) => untilLeader(run, after(run, timeout)),
    call: (operation, timeout = DEFAULT_TIMEOUT) => call(run, operation, after(run, timeout)),
    runJob: (job, timeout = DEFAULT_JOB_TIMEOUT) => runJob(run, jobInputOf(job), after(run, timeout)),
    submit: (job) => {
      const input = jobInputOf(job);
      const moment = submit(input);
      warnOfJob(input);
      return moment;
    },
    link: (playground = "") => link(run, playground),
    story: (title) => storyOfRun(run, title === undefined ? title : asText("a title", title)),
  };
  return Object.assign(run, calls);
}

async function runOfStory(story: string): Promise<Playground> {
  const isName = !/\s/.test(story);
  const text = isName ? await exampleStory(story) : story;
  return openStory(text, story.startsWith("with/"));
}

/** Replaces the names of a preset and of a protocol by their settings. */
function configOf(config: NamedConfig): WithNames<Partial<Config>> {
  // The engine checks everything else, also whether untyped code has passed an object at all.
  if (config?.preset === undefined && typeof config?.protocol !== "string") return config as Partial<Config>;

  const { preset, protocol, ...settings } = config;
  const ofPreset = preset === undefined ? {} : Playground.preset(preset);
  const ofProtocol = typeof protocol === "string" ? exampleCluster(protocol) : { protocol };
  return { ...ofPreset, ...ofProtocol, ...settings };
}

function jobInputOf(job: JobInput | ExampleJob): JobInput {
  if (typeof job?.app === "string") return exampleJob(job.app, job);
  const input = job as JobInput;
  if (lacksRecords(input)) throw new SimulationError("invalid-argument", NO_RECORDS);
  return input;
}

/**
 * Returns true if the output can depend on `records`, and the job does not state it. A program for lines that gets a
 * whole input may read only its first row. The job may be malformed, which the engine then reports.
 */
function lacksRecords(job: JobInput): boolean {
  const module = (job?.app as { module?: Module } | undefined)?.module;
  if (typeof module?.code !== "string" || job.records !== undefined || !Array.isArray(job.inputs)) return false;
  // A program in Python gets lines in any case.
  if (languageOf(module) === "python") return false;
  return job.inputs.some((input) => typeof input?.text === "string" && /[\r\n]/.test(input.text.trimEnd()));
}

/** Checks an argument from untyped code, because the engine traps if it gets another type in place of a string. */
function asText(what: string, value: unknown): string {
  if (typeof value === "string") return value;
  throw new SimulationError("invalid-argument", `${what} must be a string`);
}

function play(run: Playground, lines: string): void {
  const began = presentTime(run);
  const failed = playLines(run, lines);
  if (!failed) return;

  // A job that has failed is the likely reason why a fact never came true.
  const { job } = run.frame();
  const hasJustFailed = job?.phase === "failed" && (job.doneAt ?? 0) >= began;
  if (failed.code === "timeout" && hasJustFailed && job.failure) throw jobFailed(job.failure);

  const line = lines.split("\n")[failed.line - 1]?.trim();
  throw new SimulationError(failed.code, `\`${line}\`: ${failed.reason}`);
}

async function link(run: Playground, playground: string): Promise<string> {
  const [address] = asText("the address of a playground", playground).split("#");
  try {
    return `${address}${PREFIX}${await encode(run.script())}`;
  } catch (error) {
    if (!(error instanceof ShareError)) throw error;
    throw new SimulationError(
      "refused",
      "this run is too long for a link: save `script()` as a file, which a figure also takes",
    );
  }
}

/**
 * Runs a job's program. If a module cannot be loaded and may be in Python, its error names `enablePython`, which replaces
 * this interpreter.
 */
function runJavaScript(request: string): string {
  const answer = runProgram(request);
  const failed: Failure | undefined = answer.startsWith('{"failed"') ? JSON.parse(answer).failed : undefined;
  if (failed?.kind !== "program") return answer;
  const { module, call } = JSON.parse(request);
  // The message of a later call can be part of a saved run's fingerprint.
  const isSubmission = module && call === "check" && !module.position;
  if (!isSubmission || module.language === "javascript") return answer;

  const hint = "a program in Python needs `enablePython()` of splitbrain/python, in Node";
  const message = module.language === "python" ? hint : `${failed.message} (${hint})`;
  return JSON.stringify({ failed: { ...failed, message } });
}

/** Returns the time that lies `duration` after the run's present moment. */
function after(run: Playground, duration: Micros): Micros {
  if (typeof duration === "number" && duration >= 0) return presentTime(run) + Math.round(duration);
  throw new SimulationError("invalid-argument", `${duration} is not a duration: use a number of microseconds from 0`);
}

function timedOut(run: Playground, what: string): SimulationError {
  const { moment, headline } = run.frame();
  return new SimulationError(
    "timeout",
    `timed out at ${moment.at / SECOND} s while waiting for ${what}: repair the faults, or pass a longer timeout. ${headline}`,
  );
}

function until(run: Playground, condition: (frame: Frame) => boolean, deadline: Micros): Frame {
  if (typeof condition !== "function")
    throw new SimulationError("invalid-argument", '`until` takes a function: for a fact, use `do("until a leader")`');

  for (let hasTime = true; ; hasTime = stepUntil(run, deadline)) {
    const frame = run.frame();
    if (condition(frame)) return frame;
    if (!hasTime) throw timedOut(run, "the condition");
  }
}

function untilLeader(run: Playground, deadline: Micros): string {
  const leader = waitForLeader(run, deadline);
  if (leader === undefined) throw timedOut(run, "a leader with a majority");
  return leader;
}

function call(run: Playground, operation: Operation, deadline: Micros): Reply {
  if (operation?.do === undefined)
    throw new SimulationError(
      "invalid-argument",
      '`call` takes an object like `{ do: "get", client: "C1", key: "x" }`',
    );
  if (!OPERATIONS.includes(operation.do))
    throw new SimulationError(
      "invalid-argument",
      `\`${operation.do}\` has no reply: pass it to \`act\`, or use ${OPERATIONS.join(", ")}`,
    );

  // Takes the steps that are due now, such as the start of a node.
  run.runUntil(0);
  const { operation: handle, steps } = run.act(operation);
  const client = steps[0]?.node ?? null;
  if (!handle || client === null) throw new SimulationError("refused", "this client takes no such operation");

  const returned = waitForReply(run, client, handle.step, deadline) && run.operation(handle)?.returned;
  if (!returned) throw timedOut(run, `the reply to ${run.frame().nodes[client]?.name}'s ${operation.do}`);
  return returned;
}

function runJob(run: Playground, input: JobInput, deadline: Micros): JobOutput {
  const earlier = run.frame().job;
  if (earlier && earlier.phase !== "done" && earlier.phase !== "failed")
    throw new SimulationError("refused", `job ${earlier.id} is still running: wait for it with \`until\``);

  run.submit(input);
  const unfinished = waitForJob(run, deadline);

  const failure = unfinished?.code === "job-failed" && run.frame().job?.failure;
  if (failure) {
    warnOfOutcome(run, input);
    throw jobFailed(failure);
  }
  if (unfinished && unfinished.code !== "timeout") throw new SimulationError(unfinished.code, unfinished.reason);
  const output = !unfinished && run.jobOutput();
  if (!output) throw timedOut(run, "the job");
  if (output.files.every(({ text }) => text === "")) warnOfOutcome(run, input);
  return output;
}

function jobFailed(failure: Failure): SimulationError {
  const { task, line, message } = failure;
  const place = line ? ` in line ${line}` : "";
  return new SimulationError("job-failed", `${task} failed${place}: ${message}`, failure);
}

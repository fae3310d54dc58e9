// One MapReduce job: a coordinator and its workers, started as the course's tests start them, with one folder, one
// network and one clock. The job answers each process's records (from mapreduce_test.go) and file operations.

import { seconds } from "@splitbrain/shared/format.js";
import type { Program } from "../runtime/program.js";
import { EventQueue, MILLISECOND, Rng, SECOND } from "../system/event-queue.js";
import { textOf } from "../system/fields.js";
import { type Disk, Files, resolve } from "../system/files.js";
import { type Operation, USER_ID } from "../system/globals.js";
import { shortPath } from "../system/system-calls.js";
import { type Application, type Inputs, REDUCE_TASKS } from "./applications.js";
import type { FaultPoint, Faults, Phase } from "./faults.js";
import { Network } from "./network.js";
import { type Ending, type JobContext, JobProcess } from "./process.js";
import { JobHistory } from "./trace.js";
import { type Layout, WORKING_DIRECTORY } from "./years.js";

/** A job is stopped after this many file operations, messages and time-outs. An ordinary one has fewer than 20,000. */
export const MAX_STEPS = 1_000_000;
/** How long, and for how many steps, workers may go on after the coordinator's exit. It is longer than any stall. */
const AFTERWARDS = { time: 30 * SECOND, steps: 20_000 };

export interface Setup {
  readonly application: Application;
  readonly layout: Layout;
  inputs(rng: Rng, directory: string): Inputs;
  readonly workers: number;
  /** How many of the first workers are not replaced when they end. */
  readonly unreplaced?: number;
  /** How long a call of map or reduce takes. `subject` is its file or key. */
  duration(rng: Rng, phase: Phase, subject: string): number;
  /** Creates the faults of one run. In a test with faults, a worker that ends is replaced after a second. */
  readonly faults?: (rng: Rng) => Faults;
  /** Set for a failure that was saved when a busy wait still ended its process. */
  readonly stopsBusyWaits?: boolean;
  /** Whether there are fault points after a worker's first message in a task, and in a task that is first seen at a call. */
  readonly faultsAnywhere?: boolean;
}

/** A call of map or reduce for a file or a key, from its start to its return. */
export interface ApplicationCall {
  readonly worker: string;
  readonly phase: Phase;
  readonly subject: string;
  readonly from: number;
  readonly to: number;
}

/** The socket that is offered to a program with the API of 2026. */
const SOCKET = "/tmp/5840-mr-socket";
/**
 * Where the course's skeletons listen. Any other socket is found because the program removes its file before it
 * listens.
 */
const DEFAULT_SOCKETS = [
  ["unix", SOCKET],
  ["unix", `/var/tmp/5840-mr-${USER_ID}`],
  ["unix", `/var/tmp/824-mr-${USER_ID}`],
  ["tcp", "127.0.0.1:1234"],
] as const;

/** How each fault point is worded. */
const FAULT_POINTS: Readonly<Record<FaultPoint["kind"], string>> = {
  start: "at the start of its task",
  call: "in a call of the application",
  write: "in the middle of writing",
  rename: "right before a rename",
  report: "right before its report",
};

/** The microseconds after the removal of a file at which a process is asked whether it listens there now. */
const PROBE_DELAY = 10;

const DISK: Disk = {
  bytes: 128 * 1024 * 1024,
  directories: ["/tmp", "/var", "/var/tmp", "/src", "/src/main", WORKING_DIRECTORY],
  needsParents: true,
};

const FIRST_PID = 4000;

export class Job implements JobContext {
  readonly program: Program;
  readonly setup: Setup;
  readonly events = new EventQueue();
  readonly folder = new Files(DISK, this.events);
  readonly history = new JobHistory(this.events);
  readonly network: Network;
  readonly inputs: Inputs;
  readonly coordinator: JobProcess;
  readonly workers: JobProcess[] = [];
  readonly calls: ApplicationCall[] = [];
  /** When `Done()` returned true; null while it has not. */
  doneAt: number | null = null;
  /** Whether the program has the API of 2026, in which its functions take the name of a socket. */
  takesSocket = false;
  /** Whether an explanation of a failure may infer that the coordinator has counted a late report. */
  blamesLateReports = true;
  /** The processes that were seen to listen on a socket. */
  readonly listeners = new Set<JobProcess>();
  /** The first name that the coordinator has not found in its own directory, although the workers' directory has it. */
  strayName: string | null = null;
  /**
   * The names that the coordinator has removed. Before the workers start, it is asked again whether it listens at one
   * of them.
   */
  readonly #removed = new Set<string>();
  readonly #rng: Rng;
  readonly #faults: Faults | null;
  /** The number of each worker's calls of map and reduce that have not returned. */
  readonly #openCalls = new Map<JobProcess, number>();

  constructor(program: Program, setup: Setup, seed: number) {
    this.program = program;
    this.setup = setup;
    this.#rng = new Rng(seed);
    this.#faults = setup.faults?.(new Rng(this.#rng.bits())) ?? null;
    this.network = new Network(this.events, this.#rng, (call) => this.history.noteCall(call));
    const { layout } = setup;
    for (const path of [layout.coordinator, layout.workers])
      if (!this.folder.has(path)) this.folder.makeDirectory(path);
    this.inputs = setup.inputs(this.#rng, layout.inputs);
    for (const [file, contents] of this.inputs) this.folder.put(resolve(`${layout.workers}/${file}`), contents);
    this.coordinator = new JobProcess(this, "coordinator", FIRST_PID, this.#rng.bits(), layout.coordinator);
    this.events.at(0, () => this.coordinator.start());
    this.events.at(SECOND - MILLISECOND, () => {
      for (const [kind, address] of DEFAULT_SOCKETS) this.#probe(this.coordinator, kind, address);
      for (const name of this.#removed) this.#probe(this.coordinator, "unix", name);
    });
    for (let i = 0; i < setup.workers; i++)
      this.events.at(SECOND + this.#rng.between(1, 20 * MILLISECOND), () => this.startWorker());
  }

  get processes(): JobProcess[] {
    return [this.coordinator, ...this.workers];
  }

  get hasListened(): boolean {
    return this.listeners.has(this.coordinator);
  }

  /** A process that was stopped in an endless loop before the job was done. */
  get looping(): JobProcess | undefined {
    return this.doneAt === null ? this.processes.find(({ ending }) => ending?.kind === "looped") : undefined;
  }

  /** Runs the job until `isOver`, or until a time or a number of steps is reached, or until it cannot go on. */
  run(time: number, isOver: () => boolean, steps = MAX_STEPS): void {
    const canGoOn = () => this.events.steps < steps && this.program.refusal === null && !this.looping;
    while (!isOver() && canGoOn() && this.events.step(time));
  }

  /** Like `run`, for a while after the coordinator's exit. */
  runAfterwards(isOver: () => boolean, { time, steps } = AFTERWARDS): void {
    this.run((this.coordinator.ending?.at ?? 0) + time, isOver, Math.min(MAX_STEPS, this.events.steps + steps));
  }

  /** Writes a path as the workers see it. */
  nameOf(path: string): string {
    return shortPath(path, this.setup.layout.workers);
  }

  /** Frees the memory of all processes. */
  release(): void {
    for (const process of this.processes) process.release();
  }

  onRecord(process: JobProcess, kind: string, fields: readonly Uint8Array[]): void {
    const first = textOf(fields[0]);
    const second = kind === "data" ? "" : textOf(fields[1]);
    if (kind === "ready") this.#assignRole(process);
    else if (kind === "takes socket") this.takesSocket = true;
    else if (kind === "unsuitable") this.program.refusal = `Splitbrain cannot run this MapReduce: ${first}`;
    else if (kind === "listens") this.#publish(process, first, second);
    else if (kind === "dialed") this.network.dial(process, first, second);
    else if (kind === "data") this.#write(process, first, fields[1] ?? new Uint8Array());
    else if (kind === "close") this.network.close(process, first);
    else if (kind === "map" || kind === "reduce") this.#call(process, kind, first, second, fields.slice(2).map(textOf));
    else if (kind === "done") {
      this.doneAt = this.events.now;
      process.note("says that the job is done: Done() returns true");
    }
  }

  /** Lets a file operation take its time, and a fault come before it. */
  onOperation(process: JobProcess, operation: Operation): void {
    const { kind, file } = operation;
    // Go looks at a socket's directory before it listens. That must be over when the probe comes.
    const isQuick =
      kind === "stat" && file !== null && this.folder.has(file.path) && this.folder.find(file.path).isDirectory;
    const proceed = () =>
      process.after(isQuick ? 1 : this.#rng.between(20, 200), () => this.#complete(process, operation));
    const attempt = this.history.current(process.name);
    if (kind === "write" || kind === "rename") {
      if (attempt) this.#pass(process, kind, attempt.phase, proceed);
      else this.#passLaterWrite(process, kind, operation, proceed);
    } else if (!attempt && file && kind === "open to read" && process !== this.coordinator) {
      const isInput = [...this.inputs.keys()].some((input) => file.path.endsWith(input.slice(input.lastIndexOf("/"))));
      const { phase } = this.history.begin(process.name, isInput ? "map" : "reduce");
      this.#pass(process, "start", phase, proceed);
    } else proceed();
  }

  onEnd(process: JobProcess, ending: Ending): void {
    process.note(`${ending.verb} ${ending.details}`.trimEnd());
    this.history.finish(process.name, ending);
    this.network.leave(process);
    if (process === this.coordinator || this.#faults === null) return;
    if (this.workers.indexOf(process) < (this.setup.unreplaced ?? 0)) return;
    this.events.after(SECOND, () => {
      if (this.coordinator.ending === null && this.doneAt === null) this.startWorker();
    });
  }

  startWorker(): void {
    const number = this.workers.length + 1;
    const worker = new JobProcess(this, `W${number}`, FIRST_PID + number, this.#rng.bits(), this.setup.layout.workers);
    this.workers.push(worker);
    worker.start();
  }

  /** Gives a process its role when it is ready for events. */
  #assignRole(process: JobProcess): void {
    process.note(`starts as process ${process.pid}`);
    this.network.join(process);
    if (process === this.coordinator) process.send("coordinate", SOCKET, String(REDUCE_TASKS), ...this.inputs.keys());
    else process.send("work", SOCKET);
  }

  /**
   * Completes a file operation. Go removes a missing file with a failing `unlink` and `rmdir`, after which the program
   * may listen there.
   */
  #complete(process: JobProcess, operation: Operation): void {
    const { kind, file } = operation;
    const wasMissing = file !== null && !this.folder.has(file.path);
    if (file !== null) this.#noteFile(process, kind, file, wasMissing);
    process.complete(operation);
    if (file === null || (kind !== "unlink" && kind !== "rmdir")) return;
    if (!wasMissing) this.network.withdraw(file.name);
    else process.after(PROBE_DELAY, () => this.#probe(process, "unix", file.name));
    if (process === this.coordinator) this.#removed.add(file.name);
  }

  /** Records what may explain a failure later. */
  #noteFile(
    process: JobProcess,
    kind: string,
    { name, path }: NonNullable<Operation["file"]>,
    wasMissing: boolean,
  ): void {
    if (kind === "open to read") this.history.noteRead(process.name, path, wasMissing);
    if (kind === "unlink" && !wasMissing) this.history.noteRemoval(process.name, path);
    // A coordinator that fails to clean up does no harm.
    if (process !== this.coordinator || !wasMissing || kind === "unlink" || kind === "rmdir") return;
    if (this.folder.has(resolve(`${this.setup.layout.workers}/${name}`))) this.strayName ??= name;
  }

  /** Asks a process whether the user's code listens at an address. If so, the record "listens" follows. */
  #probe(process: JobProcess, kind: string, address: string): void {
    if (!this.network.isOpen(address)) process.send("probe", kind, address);
  }

  #publish(process: JobProcess, kind: string, address: string): void {
    if (this.network.isOpen(address)) return;
    this.listeners.add(process);
    process.note(`listens on ${address}`);
    this.network.publish(process, kind, address);
    // A socket has a file, which some workers look for.
    const path = resolve(address.startsWith("/") ? address : `${process.directory}/${address}`);
    if (kind === "unix" && this.folder.has(resolve(`${path}/..`))) this.folder.put(path, "");
  }

  /**
   * Passes on what a process has written to a connection. A worker's first message after map or reduce ends its
   * attempt.
   */
  #write(process: JobProcess, connection: string, bytes: Uint8Array): void {
    const send = () => this.network.write(process, connection, bytes);
    const attempt = this.history.current(process.name);
    if (!attempt || this.#openCalls.get(process) || !this.network.isClient(process, connection)) {
      send();
      return;
    }
    this.#pass(process, "report", attempt.phase, () => {
      this.history.finish(process.name, "reported");
      send();
    });
  }

  /**
   * Answers a worker's call of map or reduce, named `call`. `rest` is the contents of the file, or the values of the
   * key.
   */
  #call(worker: JobProcess, phase: Phase, call: string, subject: string, rest: readonly string[]): void {
    const { application } = this.setup;
    const current = this.history.current(worker.name);
    const isSameTask = current?.phase === phase && (phase === "reduce" || current.subjects.length === 0);
    const previous = this.history.latest(worker.name);
    const isNewTask = !isSameTask && (previous?.phase !== phase || this.history.hasAskedAgain(previous));
    if (!isSameTask) this.history.finish(worker.name, "reported");
    const attempt = isSameTask ? current : this.history.begin(worker.name, phase);
    attempt.subjects.push(subject);
    if (phase === "reduce") this.history.reductions.push({ attempt, key: subject, values: rest });
    const given = phase === "map" ? `${rest[0]?.length} bytes` : `${rest.length} value${rest.length === 1 ? "" : "s"}`;
    worker.note(`calls ${phase} for ${JSON.stringify(subject)} with ${given}`);
    const result = phase === "map" ? application.map(subject, rest[0] ?? "").flat() : [application.reduce(rest)];
    const count = (change: number) => this.#openCalls.set(worker, (this.#openCalls.get(worker) ?? 0) + change);
    count(1);
    const answer = (delay: number) => {
      const duration = delay + this.setup.duration(this.#rng, phase, subject);
      this.calls.push({ worker: worker.name, phase, subject, from: this.events.now, to: this.events.now + duration });
      worker.after(duration, () => {
        count(-1);
        worker.send("result", call, ...result);
      });
    };
    const enter = () => this.#pass(worker, "call", phase, answer, subject);
    // A task whose input was not opened for reading only, or came in a reply, starts here.
    if (this.setup.faultsAnywhere && isNewTask) this.#pass(worker, "start", phase, enter);
    else enter();
  }

  /** Takes a process through a write or a rename after the message that was taken for its report. */
  #passLaterWrite(process: JobProcess, kind: "write" | "rename", { openedAt }: Operation, proceed: () => void): void {
    const attempt = this.setup.faultsAnywhere ? this.history.latest(process.name) : undefined;
    const assignedAt = (attempt && this.history.assignments.get(attempt)?.at) ?? 0;
    // A file that was open before the task, such as a log, is not the task's output.
    if (attempt === undefined || (openedAt !== null && openedAt < assignedAt)) {
      proceed();
      return;
    }
    this.#pass(process, kind, attempt.phase, proceed);
    if (process.ending?.kind === "crashed") this.history.noteLaterCrash(attempt);
  }

  /** Takes a worker through a fault point. Unless it crashes, it goes on with `proceed`, which gets any delay. */
  #pass(
    worker: JobProcess,
    kind: FaultPoint["kind"],
    phase: Phase,
    proceed: (delay: number) => void,
    subject = "",
  ): void {
    const at = this.events.now;
    const fault = this.#faults?.({ kind, phase, worker: worker.name, at, subject });
    if (!fault) proceed(0);
    else if (fault.kind === "crash") worker.crash(FAULT_POINTS[kind]);
    else if (fault.kind === "delay") {
      worker.note(`is slow: that call takes ${seconds(fault.duration)} longer`);
      proceed(fault.duration);
    } else {
      worker.note(`stalls for ${seconds(fault.duration)} ${FAULT_POINTS[kind]}`);
      this.history.current(worker.name)?.stalls.push({ from: at, to: at + fault.duration });
      worker.stall(fault.duration, () => {
        worker.note("goes on");
        proceed(0);
      });
    }
  }
}

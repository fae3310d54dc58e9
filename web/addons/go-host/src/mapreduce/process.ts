// One process of a job: the coordinator or a worker. It exchanges events and records with mapreduce_test.go in the
// program. All that the process does goes through one queue, so a stall holds back all of it, in order.

import { WITHOUT_TURNS } from "../runtime/busy-waits.js";
import { crashOf } from "../runtime/crash.js";
import { MAX_CALL_WORK } from "../runtime/instance.js";
import { classifyGuessedLoops } from "../runtime/loop-classifier.js";
import { Process } from "../runtime/process.js";
import type { Program } from "../runtime/program.js";
import { longLoopAt } from "../runtime/remarks.js";
import type { EventQueue } from "../system/event-queue.js";
import { traceOfExit } from "../system/exit-trace.js";
import { type Field, joinFields, splitFields, textOf } from "../system/fields.js";
import type { Files } from "../system/files.js";
import type { Operation } from "../system/globals.js";
import { type Identity, SystemCalls } from "../system/system-calls.js";
import { locationIn, type Waiting, waitingIn } from "./source-lines.js";
import type { JobHistory } from "./trace.js";

/** How many of the last printed lines are kept, to explain the end of a process. */
const KEPT_LINES = 400;

/** How a process has ended. "crashed" is the simulation's doing, and all others are the program's. */
export interface Ending {
  readonly kind: "exited" | "crashed" | "gave up" | "panicked" | "looped";
  readonly at: number;
  /** The words before and after the time in a sentence: “panicked”, and “in worker.go:12: index out of range”. */
  readonly verb: string;
  readonly details: string;
}

/** What a process needs of its job. */
export interface JobContext {
  readonly program: Program;
  readonly events: EventQueue;
  readonly folder: Files;
  readonly history: JobHistory;
  readonly setup: { readonly stopsBusyWaits?: boolean };
  onRecord(process: JobProcess, kind: string, fields: readonly Uint8Array[]): void;
  onOperation(process: JobProcess, operation: Operation): void;
  onEnd(process: JobProcess, ending: Ending): void;
}

export class JobProcess implements Identity {
  readonly name: string;
  readonly pid: number;
  readonly directory: string;
  ending: Ending | null = null;
  readonly #job: JobContext;
  readonly #process: Process;
  readonly #queue: (() => void)[] = [];
  #isBusy = false;
  #isStalled = false;
  /** Whether the Go code has stopped for good. The records that it has emitted before may still be in the queue. */
  #hasStopped = false;
  /** The time of the process's time-out that is in the event queue. */
  #due: number | null = null;
  /** The path of our file in the program's stack traces. */
  #ourFile = "";
  #stacks = "";
  readonly #printed: string[] = [];
  #printedAt = 0;
  #partialLine = "";

  constructor(job: JobContext, name: string, pid: number, seed: number, directory: string) {
    this.#job = job;
    this.name = name;
    this.pid = pid;
    this.directory = directory;
    const machine = job.program.takeMachine();
    machine.load(job.program.initialMemory);
    if (job.program.lines) machine.stopWithin(job.program.lines.own);
    this.#process = Process.create(machine, seed, this, null, new SystemCalls(job.folder, this));
    if (!job.setup.stopsBusyWaits) this.#process.busyWaits = job.program.busyWaitsOn(machine, WITHOUT_TURNS);
  }

  /** Starts the program. It emits the record "ready" when it can be sent events. */
  start(): void {
    this.#enter((process) =>
      process.start(["mr", "-test.run", "^TestSplitbrain$"], {
        ...this.#job.program.environment,
        SPLITBRAIN_MAPREDUCE: "1",
      }),
    );
  }

  /** Sends an event. One that comes before the record "ready" is dropped. */
  send(...fields: readonly Field[]): void {
    this.#enter((process) => {
      process.inbox = joinFields(fields);
      process.announceEvent();
    });
  }

  /** Performs a file operation, and lets the goroutine that asked for it go on. */
  complete({ callback, perform }: Operation): void {
    this.#enter((process) => process.callGo(callback, perform()));
  }

  /** Does something as a step of this process: at once, or after its stall, or never if it has ended. */
  do(action: () => void): void {
    this.#queue.push(action);
    this.#drain();
  }

  /** Like `do`, after a delay. */
  after(delay: number, action: () => void): void {
    this.#job.events.after(delay, () => this.do(action));
  }

  /** Holds the whole process still for a while. `resume` is its first step after that. */
  stall(duration: number, resume: () => void): void {
    this.#isStalled = true;
    this.#queue.unshift(resume);
    this.#job.events.after(duration, () => {
      this.#isStalled = false;
      this.#drain();
    });
  }

  /** Kills the process. `when` says what it was doing, such as “in the middle of writing”. */
  crash(when: string): void {
    this.#end({ kind: "crashed", at: this.#job.events.now, verb: "crashed", details: when });
  }

  /** Asks the process which of the user's goroutines wait for another one. A stalled or ended process reports none. */
  waiting(): Waiting[] {
    return waitingIn(this.stacks(), this.#ourFile);
  }

  /** Asks the process for the stack traces of its goroutines. They are empty if it is stalled or has ended. */
  stacks(): string {
    this.#stacks = "";
    this.send("stacks");
    return this.#stacks;
  }

  /** The last lines that the process has printed. */
  get printed(): readonly string[] {
    return this.#printed;
  }

  /** Frees the memory for another process, unless the end of the process has done so. */
  release(): void {
    this.#hasStopped = true;
    if (this.#process.machine.user === this.#process) this.#job.program.giveBack(this.#process.machine);
  }

  // ── Calls of the program ───────────────────────────────────────────────────────────────────────────────────────

  emit(bytes: Uint8Array): void {
    const [first, ...fields] = splitFields(bytes.slice());
    const kind = textOf(first);
    if (kind === "ready") this.#ourFile = textOf(fields[0]);
    if (kind === "stacks") this.#stacks = textOf(fields[0]);
    else this.#queue.push(() => this.#job.onRecord(this, kind, fields));
  }

  print(bytes: Uint8Array): void {
    const lines = (this.#partialLine + textOf(bytes)).split("\n");
    this.#partialLine = lines.pop() ?? "";
    this.#printedAt = this.#job.events.now;
    for (const line of lines) {
      if (this.#printed.push(line) > KEPT_LINES) this.#printed.shift();
      this.#job.history.notePrint(this.name, line);
    }
  }

  request(operation: Operation): void {
    this.#queue.push(() => this.#job.onOperation(this, operation));
  }

  note(text: string): void {
    this.#job.history.note(this.name, text);
  }

  // ── Running ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Works off the queue, unless an outer call does so already. */
  #drain(): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    while (this.#queue.length > 0 && !this.#isStalled && this.ending === null) this.#queue.shift()?.();
    this.#isBusy = false;
  }

  /** Queues a call into the Go code, which runs until all its goroutines wait. */
  #enter(call: (process: Process) => void): void {
    this.do(() => {
      if (this.#hasStopped) return;
      const ending = this.#run(call);
      this.#job.program.remarks.noteLacking(this.#process.lacked);
      if (ending === null) return this.#planTimeout();
      this.#hasStopped = true;
      this.#queue.push(() => this.#end(ending));
    });
  }

  /** Makes a call into the Go code. Returns how the process has ended; null if it goes on. */
  #run(call: (process: Process) => void): Ending | null {
    const process = this.#process;
    const at = this.#job.events.now;
    process.now = at;
    process.workLeft = MAX_CALL_WORK;
    try {
      call(process);
    } catch (error) {
      const { names, lines } = this.#job.program;
      const { isOutOfWork, reason } = crashOf(error, process, names);
      if (!isOutOfWork) return { kind: "panicked", at, verb: "broke down", details: `(${reason})` };
      const { machine, busyWaits } = process;
      const location = locationIn(
        (busyWaits ? lines?.trace(machine) : lines?.traceOfOlderRun(machine)) ?? "",
        this.#ourFile,
      );
      if (busyWaits) this.#job.program.remarks.limit ??= longLoopAt(location);
      // The compiler may give a loop's jump the line of a statement beside it.
      const near = location && `, near ${location}`;
      return { kind: "looped", at, verb: "was stopped", details: `in a loop that never waits${near}` };
    }
    classifyGuessedLoops(this.#job.program, process);
    return process.exitCode === null ? null : this.#explainExit(process.exitCode, at);
  }

  /** Tells a panic, a `log.Fatal` and an `os.Exit` apart, and finds the line of each. */
  #explainExit(code: number, at: number): Ending {
    if (code === 0) return { kind: "exited", at, verb: "exited", details: "" };
    const { lines } = this.#job.program;
    const trace = lines ? traceOfExit(this.#process.machine, lines) : "";
    const printed = this.#printed.join("\n");
    const panic = trace === "" ? /^(?:panic|fatal error): (.*)/m.exec(printed) : null;
    const location = locationIn(panic ? printed.slice(panic.index) : trace, this.#ourFile);
    const where = location && `in ${location}`;
    if (panic) return { kind: "panicked", at, verb: "panicked", details: `${where}: ${panic[1]}` };
    if (!/^log\.(\(\*Logger\)\.)?Fatal/m.test(trace))
      return { kind: "gave up", at, verb: `exited with code ${code}`, details: where };
    // A log that goes elsewhere has printed nothing, and an older line would mislead.
    const message = this.#printedAt === at ? this.#printed.at(-1)?.replace(/^[\d/]{10} [\d:.]+ /, "") : undefined;
    return { kind: "gave up", at, verb: "called log.Fatal", details: message ? `${where}: “${message}”` : where };
  }

  /** Puts the process's time-out into the event queue, if it is a new one. */
  #planTimeout(): void {
    const { due } = this.#process;
    if (due === this.#due) return;
    this.#due = due;
    if (due === null) return;
    this.#job.events.at(due, () =>
      this.#enter((process) => {
        if (this.#due !== due) return;
        this.#due = null;
        process.wake();
      }),
    );
  }

  #end(ending: Ending): void {
    if (this.#partialLine !== "") this.#job.history.notePrint(this.name, this.#partialLine);
    this.ending = ending;
    this.release();
    this.#job.onEnd(this, ending);
  }
}

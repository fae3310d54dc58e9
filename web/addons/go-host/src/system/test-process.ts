// One process of a Go test: the test itself, or a server that it has started. It exchanges events and records with
// go/processes/system.go.
//
// All processes of a test share one processor, so the work of each moves the common clock. A process keeps the
// processor until all its goroutines wait. One that never waits is suspended at its next tick, and goes on after the
// events that are due.

import { type Listener, Process } from "../runtime/process.js";
import type { Program } from "../runtime/program.js";
import type { WorkClock } from "../runtime/work-clock.js";
import { type EventQueue, MILLISECOND } from "./event-queue.js";
import { type Field, joinFields, splitFields, textOf } from "./fields.js";
import type { SystemCalls } from "./system-calls.js";

/** A process that has not waited for this long is suspended at its ticks. */
const TIME_SLICE = MILLISECOND;
/** A process that has not waited for this long is asked for frequent ticks. */
const BUSY_AFTER = 25 * MILLISECOND;

/** What a process needs of its test. */
export interface TestContext {
  readonly program: Program;
  readonly events: EventQueue;
  readonly workClock: WorkClock;
  onLine(line: string, at: number): void;
  onRandom(process: TestProcess, bytes: Uint8Array): void;
  onRecord(process: TestProcess, kind: string, name: string, fields: readonly Uint8Array[]): void;
  /** The process has exited, or has trapped with `error`. Its memory can be read during the call. */
  onEnd(process: TestProcess, error?: unknown): void;
}

export class TestProcess implements Listener {
  readonly process: Process;
  /** The last line that the process has printed, and when. */
  lastLine = { text: "", at: 0 };
  hasEnded = false;
  readonly #test: TestContext;
  readonly #decoder = new TextDecoder();
  /** The start of a line whose end has not come yet. */
  #partialLine = "";
  /** The time of the process's time-out that is in the event queue. */
  #due: number | null = null;
  /** When all its goroutines last waited. */
  #awakeSince = 0;

  constructor(test: TestContext, seed: number, system: SystemCalls) {
    this.#test = test;
    const machine = test.program.takeMachine();
    machine.load(test.program.initialMemory);
    this.process = Process.create(machine, seed, this, test.workClock, system);
    this.process.busyWaits = test.program.busyWaitsOn(machine, test.workClock.guessing);
  }

  start(args: readonly string[], environment: Readonly<Record<string, string>>): void {
    this.#enter(() => this.process.start(args, environment));
  }

  /** Sends an event. A suspended process fetches it at its next tick, or when it waits. */
  send(...event: readonly Field[]): void {
    if (this.hasEnded) return;
    this.#addToInbox(event);
    if (!this.process.machine.isSuspended) this.#enter(() => this.process.announceEvent());
  }

  /** Tells Go's runtime that no event will ever come. */
  reportDeadlock(): void {
    this.#enter(() => this.process.reportDeadlock());
  }

  /** Ends the process, and frees its memory for another one. */
  kill(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.#flush();
    this.#test.program.giveBack(this.process.machine);
  }

  print(bytes: Uint8Array): void {
    const lines = (this.#partialLine + this.#decoder.decode(bytes, { stream: true })).split("\n");
    this.#partialLine = lines.pop() ?? "";
    for (const line of lines) this.#printLine(line);
  }

  emit(bytes: Uint8Array): void {
    // Our file for a Raft can be in the program too. Its records are for the engine, which a test runs without.
    if (!this.#test.program.hasServers) return;
    this.#test.events.advanceTo(this.process.now);
    const [first, name, ...fields] = splitFields(bytes.slice());
    const kind = textOf(first);
    if (kind === "tick") this.#tick();
    else this.#test.onRecord(this, kind, textOf(name), fields);
  }

  onRandom(bytes: Uint8Array): void {
    this.#test.onRandom(this, bytes);
  }

  #tick(): void {
    const awake = this.process.now - this.#awakeSince;
    if (awake >= BUSY_AFTER) this.#addToInbox(["busy", ""]);
    if (awake >= TIME_SLICE) this.process.machine.suspend();
  }

  #addToInbox(event: readonly Field[]): void {
    const { process } = this;
    process.inbox = joinFields([...(process.inbox ? splitFields(process.inbox) : []), joinFields(event)]);
  }

  /** Gives the process the processor for one call into the Go code, and plans its next call. */
  #enter(call: () => void): void {
    if (this.hasEnded) return;
    const { process } = this;
    const { program, events, workClock } = this.#test;
    process.now = events.now;
    if (!process.machine.isSuspended) this.#awakeSince = events.now;
    workClock.switchTo(process.machine);
    try {
      call();
    } catch (error) {
      this.#end(error);
      return;
    }
    program.remarks.noteLacking(process.lacked);
    events.advanceTo(process.now);
    if (process.exitCode !== null) this.#end();
    else if (process.machine.isSuspended) events.after(0, () => this.#enter(() => process.machine.proceed()));
    else if (process.inbox !== null) events.after(0, () => this.#announce());
    else this.#planTimeout();
  }

  #announce(): void {
    if (!this.hasEnded && !this.process.machine.isSuspended) this.#enter(() => this.process.announceEvent());
  }

  /** Puts the process's time-out into the event queue, if it is a new one. */
  #planTimeout(): void {
    const { process } = this;
    const { due } = process;
    if (due === this.#due) return;
    this.#due = due;
    if (due === null) return;
    this.#test.events.at(due, () => {
      if (this.#due !== due) return;
      this.#due = null;
      // A process that runs looks at its timers itself.
      if (!this.hasEnded && !process.machine.isSuspended) this.#enter(() => process.wake());
    });
  }

  #end(error?: unknown): void {
    this.#test.program.remarks.noteLacking(this.process.lacked);
    this.#test.events.advanceTo(this.process.now);
    this.#flush();
    this.#test.onEnd(this, error);
    this.kill();
  }

  #flush(): void {
    if (this.#partialLine !== "") this.#printLine(this.#partialLine);
    this.#partialLine = "";
  }

  #printLine(text: string): void {
    this.lastLine = { text, at: this.process.now };
    this.#test.onLine(text, this.process.now);
  }
}

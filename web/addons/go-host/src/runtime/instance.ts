// A Go program as one server of the cluster. Events go in and records come out. What they mean is a matter of the
// engine and of our Go file.

import { describeBlockedState } from "../diagnosis/deadlock.js";
import { traceOfExit } from "../system/exit-trace.js";
import { type BusyWaits, type SavedWaits, WITHOUT_TURNS } from "./busy-waits.js";
import { crashOf } from "./crash.js";
import type { Journal } from "./journal.js";
import type { HeldLock } from "./locks.js";
import { classifyGuessedLoops } from "./loop-classifier.js";
import type { Contents } from "./machine.js";
import { Process, type SavedProcess } from "./process.js";
import type { Program } from "./program.js";
import { hasFailedLookup, isOutOfMemory, labPlaceIn } from "./reason.js";
import { HEADER, Records } from "./records.js";
import { hostNameLimitAt, longLoopAt, MEMORY_LIMIT } from "./remarks.js";
import { initialSynchronization, type SavedSynchronization, Synchronization } from "./synchronization.js";

/**
 * How many bytes of code a process may go through in loops during one call. Endless loops take about a second for that.
 * The number is the same everywhere, so that a process is stopped at the same place on a slow machine.
 */
export const MAX_CALL_WORK = 2_000_000_000;

/**
 * The one event that is for the host. It comes before the start, and says how the program is run: `GuestOptions` in the
 * engine.
 */
const OPTIONS_EVENT = 200;
/** The event that asks a copy of the process for its state and its goroutines. */
const REPORT_EVENT = 6;
/** The event that starts a client. Any other first event starts a server, whose number follows the first byte. */
const BOOT_CLERK_EVENT = 8;

/**
 * The panic with which splitbrain_test.go refuses a lab. The programs beside stored failures print it, so it is part
 * of the wire format.
 */
const REFUSAL = /Splitbrain cannot run this (?:Raft|service): .*/;

/**
 * The environment variables of a process; null in an older run without the event `OPTIONS_EVENT`, which must replay
 * unchanged.
 */
type Environment = Readonly<Record<string, string>> | null;

type Phase = "new" | "running" | "over";

export interface Saved {
  /** The bytes that this save added to the one before it. */
  readonly bytes: number;
  readonly phase: Phase;
  readonly environment: Environment;
  readonly process: SavedProcess;
  /** Undefined in a run that does not park busy waits. */
  readonly waits: SavedWaits | undefined;
  readonly synchronization: SavedSynchronization | undefined;
}

export class Instance {
  /** Set before the first event, and only while a failed run is repeated. */
  journal: Journal | null = null;
  readonly #program: Program;
  readonly #records: Records;
  readonly #process: Process;
  #phase: Phase;
  #environment: Environment = null;
  /** The last known contents of the memory, with which the next save shares pages. */
  #saved: Contents;

  /**
   * Creates an instance that starts with its first event. All its random numbers come from `seed`.
   * `program.initialMemory` is the memory of the program before it has run.
   */
  static boot(program: Program, seed: number): Instance {
    const machine = program.takeMachine();
    machine.load(program.initialMemory);
    const records = new Records();
    return new Instance(program, records, Process.create(machine, seed, records), "new", program.initialMemory);
  }

  /** Creates an instance that continues from a snapshot made by `save`. */
  static restore(program: Program, { process, phase, environment, waits, synchronization }: Saved): Instance {
    const records = new Records();
    const restored = Process.restore(program.takeMachine(), process, records);
    const instance = new Instance(program, records, restored, phase, process.contents);
    instance.#setEnvironment(environment);
    if (waits) instance.#parkBusyWaits()?.restore(waits);
    if (synchronization) instance.#watchSynchronization(synchronization);
    return instance;
  }

  /**
   * `records` collects the process's output. `saved` is what its memory holds now, with which the first save shares
   * pages.
   */
  private constructor(program: Program, records: Records, process: Process, phase: Phase, saved: Contents) {
    this.#program = program;
    this.#records = records;
    this.#process = process;
    this.#phase = phase;
    this.#saved = saved;
  }

  /** The memory that the program uses, in bytes. */
  get bytes(): number {
    return this.#process.machine.size;
  }

  /**
   * Gives the process an event; an empty event means that its time-out is due. Runs until the process waits, and
   * returns its output, encoded as in `records.ts`. `at` is the virtual time in microseconds. A process that has exited
   * or crashed returns nothing.
   */
  feed(at: number, event: Uint8Array): Uint8Array<ArrayBuffer> {
    if (this.#phase === "over") return new Uint8Array();
    const process = this.#process;
    if (event[0] === OPTIONS_EVENT) {
      this.#applyOptions(event);
      return new Uint8Array();
    }
    process.now = at;
    process.workLeft = MAX_CALL_WORK;
    const held = event[0] === REPORT_EVENT ? process.synchronization?.heldIfBlocked(1000 * at) : undefined;
    try {
      this.#deliver(event);
      // `pollState` makes the program fetch any event in its inbox, and report the changes of its Raft state.
      if (process.exitCode === null) process.pollState();
      // An event that was not fetched is dropped, because a snapshot does not include the inbox.
      process.inbox = null;
    } catch (error) {
      this.#recordCrash(error);
      return this.#records.take();
    }
    if (held?.length) this.#recordBlockedState(held, 1000 * at);
    this.#program.remarks.noteLacking(process.lacked);
    classifyGuessedLoops(this.#program, process);
    if (process.exitCode !== null) {
      this.#phase = "over";
      this.#records.add("exit", process.exitCode);
    }
    // `due` is the time of the process's next time-out. The record asks the engine to wake the process then.
    if (process.due !== null) this.#records.add("timer", process.due);
    const records = this.#records.take();
    if (process.exitCode !== null) this.#noteExit(new TextDecoder().decode(records));
    return records;
  }

  /** Takes a snapshot of the waiting process, from which `restore` makes a new instance. */
  save(): Saved {
    const process = this.#process.save(this.#saved);
    this.#saved = process.contents;
    const waits = this.#process.busyWaits?.save();
    const synchronization = this.#process.synchronization?.save();
    return {
      bytes: process.contents.image.added,
      phase: this.#phase,
      environment: this.#environment,
      process,
      waits,
      synchronization,
    };
  }

  /** Frees the memory for another instance. This one must not be used any more. */
  release(): void {
    if (this.#process.machine.user !== this.#process) throw new Error("an instance is released once only");
    this.#program.giveBack(this.#process.machine);
  }

  /**
   * Applies the options event. After its first byte it has three 64-bit numbers: the microseconds by which the
   * process's date is ahead, 1 if the program is to get the setting `SPLITBRAIN_SNAPSHOTS`, and 1 if busy waits are
   * parked. A further byte 1 lets goroutines be delayed.
   */
  #applyOptions(event: Uint8Array): void {
    const numbers = new DataView(event.buffer, event.byteOffset + 1);
    this.#process.advanceDate(Number(numbers.getBigInt64(0, true)));
    // With this setting, the goroutine that reads the `applyCh` calls `Snapshot` between two commands, as in MIT's
    // tests.
    this.#setEnvironment(numbers.getBigInt64(8, true) === 1n ? { SPLITBRAIN_SNAPSHOTS: "between" } : {});
    if (numbers.getBigInt64(16, true) !== 1n) return;
    this.#parkBusyWaits();
    this.#watchSynchronization(initialSynchronization(event[HEADER] === 1));
  }

  #watchSynchronization(saved: SavedSynchronization): void {
    const process = this.#process;
    const { lines } = this.#program;
    process.synchronization = lines && new Synchronization(process.machine, lines, process.random, saved);
    if (process.synchronization) process.synchronization.journal = this.journal;
  }

  #recordBlockedState(held: readonly HeldLock[], now: number): void {
    const { lines, remarks } = this.#program;
    if (!lines) return;
    const { isDeadlock, text } = describeBlockedState(held, this.#records.traces, lines, now);
    this.#records.add("locks", 0, text);
    if (isDeadlock) remarks.deadlocks.push(text);
  }

  #parkBusyWaits(): BusyWaits | null {
    this.#process.busyWaits = this.#program.busyWaitsOn(this.#process.machine, WITHOUT_TURNS);
    return this.#process.busyWaits;
  }

  /** Tells the program if the last output of the process shows that the run has no verdict. */
  #noteExit(output: string): void {
    this.#program.refusal ??= REFUSAL.exec(output)?.[0] ?? null;
    if (this.#process.busyWaits && isOutOfMemory(output)) this.#program.remarks.limit ??= MEMORY_LIMIT;
    if (!hasFailedLookup(output)) return;
    // A panic prints its trace, but `log.Fatal` does not.
    const { lines, remarks } = this.#program;
    const trace = lines && traceOfExit(this.#process.machine, lines);
    remarks.limit ??= hostNameLimitAt(labPlaceIn(trace || output));
  }

  /**
   * Sets the environment variables. Unless they are null, an endless loop is then stopped in the user's own code, whose
   * range is `program.lines.own`.
   */
  #setEnvironment(environment: Environment): void {
    this.#environment = environment;
    if (environment && this.#program.lines) this.#process.machine.stopWithin(this.#program.lines.own);
  }

  /** Runs the process: starts it on its first event, hands it a later one, or wakes it if the event is empty. */
  #deliver(event: Uint8Array): void {
    if (event.length > 0) this.#process.inbox = event;
    if (this.#phase === "new") {
      this.#phase = "running";
      if (this.journal && event[0] !== BOOT_CLERK_EVENT) this.journal.server = event[1] ?? null;
      this.#process.start(["raft"], { ...this.#program.environment, ...this.#environment });
    } else if (event.length > 0) this.#process.pollState();
    else this.#process.wake();
  }

  /** Ends the process after a trap, and adds a record that says why and where it stopped. */
  #recordCrash(error: unknown): void {
    const { isOutOfWork, reason, functions } = crashOf(error, this.#process, this.#program.names);
    this.#phase = "over";
    this.#program.remarks.noteLacking(this.#process.lacked);
    // `program.lines` is Go's table of source lines. An older run (no environment) lists only function names, to replay
    // unchanged.
    const lines = this.#environment && this.#program.lines;
    const { machine, busyWaits } = this.#process;
    if (isOutOfWork) {
      const trace = (busyWaits ? lines?.trace(machine) : lines?.traceOfOlderRun(machine)) ?? functions.join("\n");
      if (busyWaits) this.#program.remarks.limit ??= longLoopAt(labPlaceIn(trace));
      this.#records.add("spent", 0, trace);
    } else this.#records.add("broken", 0, [reason, ...functions].join("\n"));
  }
}

// A running Go program: its machine, its clock, its random generator, and its references to host values. It runs only
// when it is called, until all of its goroutines wait. Its clock and its random numbers depend only on the seed and the
// calls, so it can be repeated exactly.

import { type Caller, globalObject, goObject, type Operation } from "../system/globals.js";
import { SystemCalls } from "../system/system-calls.js";
import { EPOCH } from "../system/time-zones.js";
import { unsupportedFeatureOf } from "../system/unsupported.js";
import type { BusyWaits } from "./busy-waits.js";
import type { LoopClassifier } from "./loop-classifier.js";
import type { Contents, Machine } from "./machine.js";
import { References } from "./references.js";
import type { Synchronization } from "./synchronization.js";
import { GoFunction, type HostError, JsObject, MissingFeature, type Value } from "./values.js";
import type { WorkClock } from "./work-clock.js";

/**
 * Nanoseconds that pass with each look at the clock. A loop that waits for a time would never end if the clock stood
 * still.
 */
const CLOCK_READ_NANOS = 1_000;
const EPOCH_SECONDS = EPOCH / 1000;
const SECOND = 1_000_000_000;
const MILLISECOND = 1_000_000;
const MICROSECOND = 1_000;

/**
 * Where a program finds its arguments. Go keeps 8192 bytes free for them; half of that is for the texts, and half for
 * their addresses.
 */
const ARGUMENTS = 4096;
const MAX_ARGUMENT_BYTES = 4096;

/** What comes out of a program. The bytes are valid during the call only. */
export interface Listener {
  print(bytes: Uint8Array): void;
  emit(bytes: Uint8Array): void;
  /** Takes a file operation, to perform it later. Without this, it is performed at once. */
  request?(operation: Operation): void;
  /** Sees the random bytes that the program gets. */
  onRandom?(bytes: Uint8Array): void;
}

/** The plain part of a process, which is copied as a whole. */
interface State {
  /** Virtual time in nanoseconds. */
  now: number;
  /** Nanoseconds by which this process's date is ahead. */
  skew: number;
  randomState: number;
  /** Go keeps one time-out at a time. */
  timer: { readonly id: number; readonly due: number } | null;
  timers: number;
  exitCode: number | null;
  lacked: string | null;
}

export interface SavedProcess {
  readonly contents: Contents;
  readonly state: Readonly<State>;
  readonly references: References;
  readonly system: SystemCalls;
}

/** The indexes of the global object and of `syscall/js`'s own object among the references. */
const GLOBAL = 5;
const GO = 6;

/**
 * The event for the first function that a program hands out. It has no arguments, and is the same one always, which
 * saves references.
 */
const POLL_STATE = new JsObject({ id: 1, this: null, args: new JsObject({ length: 0 }, true) }, true);
/** Go has no function 0. This number stands for a deadlock. */
const DEADLOCK = new JsObject({ id: 0 }, true);

export class Process implements Caller {
  readonly machine: Machine;
  readonly references: References;
  readonly system: SystemCalls;
  /** The event that the program is to fetch. */
  inbox: Uint8Array | null = null;
  /**
   * Parks the goroutines that wait in a loop. Without it such a loop runs until the work is used up. `save` leaves it
   * out.
   */
  busyWaits: BusyWaits | null = null;
  /** Only for a process with `busyWaits`. `save` leaves it out too. */
  synchronization: Synchronization | null = null;
  /** Set in a copy that only classifies a loop. Its clock stands still. */
  #classifier: LoopClassifier | null = null;
  /** The value of the program's global `hooks`; null if it is not known. */
  #hooks: number | null = null;
  readonly #state: State;
  /**
   * Says how long work takes, and lets goroutines take turns. Without it the computer is infinitely fast. It is not
   * saved.
   */
  #workClock: WorkClock | null = null;
  readonly #listener: Listener;
  /** The event of `announceEvent`. It is the same one always, which saves references. */
  #announcement: JsObject | undefined;

  /** Creates a process on a machine that holds the program's initial memory. */
  static create(
    machine: Machine,
    seed: number,
    listener: Listener,
    workClock: WorkClock | null = null,
    system = new SystemCalls(),
  ): Process {
    const state = { now: 0, skew: 0, randomState: seed, timer: null, timers: 0, exitCode: null, lacked: null };
    // The indexes of these values are part of `syscall/js`.
    const references = new References([
      Number.NaN,
      0,
      null,
      true,
      false,
      globalObject(system.identity.pid),
      goObject(),
    ]);
    const process = new Process(machine, state, references, system, listener);
    process.#workClock = workClock;
    // Each process's date is ahead by a random part of a millisecond, so that processes do not all read the same date.
    process.#state.skew = process.#nextRandom() % MILLISECOND;
    return process;
  }

  /** Loads a snapshot made by `save` into a machine, and returns the process that continues from it. */
  static restore(machine: Machine, saved: SavedProcess, listener: Listener): Process {
    machine.load(saved.contents);
    return new Process(machine, { ...saved.state }, saved.references.copy(), saved.system.copy(), listener);
  }

  /** Makes this process the machine's user, so that the program's calls come to it. */
  private constructor(machine: Machine, state: State, references: References, system: SystemCalls, listener: Listener) {
    this.machine = machine;
    machine.user = this;
    this.references = references;
    this.system = system;
    this.#state = state;
    this.#listener = listener;
  }

  /**
   * Takes a snapshot that shares unchanged pages with `before`. Only a process that waits can be saved: while it runs,
   * a part of it is on the browser's own stack.
   */
  save(before: Contents): SavedProcess {
    return {
      contents: this.machine.save(before.image),
      state: { ...this.#state, lacked: this.lacked },
      references: this.references.copy(),
      system: this.system.copy(),
    };
  }

  /** The code with which the program has exited; null while it has not. */
  get exitCode(): number | null {
    return this.#state.exitCode;
  }

  /** A phrase for something that the program has used although the simulator lacks it; null if there is nothing. */
  get lacked(): string | null {
    return this.#state.lacked ?? unsupportedFeatureOf(this.machine.unsupported);
  }

  /** The time at which the process wants to be woken, in microseconds; null if it waits for nothing. */
  get due(): number | null {
    if (this.exitCode !== null) return null;
    const due = Math.min(
      this.#state.timer?.due ?? Infinity,
      this.busyWaits?.due ?? Infinity,
      this.synchronization?.due ?? Infinity,
    );
    return due === Infinity ? null : Math.ceil(due / MICROSECOND);
  }

  /** The virtual time in microseconds. */
  get now(): number {
    return Math.floor(this.#state.now / MICROSECOND);
  }

  /** Advances the clock to `micros`. It never goes back: a process that was busy for long may be ahead already. */
  set now(micros: number) {
    this.#state.now = Math.max(this.#state.now, micros * MICROSECOND);
  }

  /** Puts the date ahead by so many microseconds. The clock of timers stays. */
  advanceDate(micros: number): void {
    this.#state.skew += micros * MICROSECOND;
  }

  /** Sets how many bytes of code the program may execute in loops before it is stopped. */
  set workLeft(work: number) {
    this.machine.work = work;
  }

  // ── Calls into the program ─────────────────────────────────────────────────────────────────────────────────────

  /**
   * Starts the program with the command-line arguments `args` and these environment variables, and runs it until it
   * waits.
   */
  start(args: readonly string[], environment: Readonly<Record<string, string>> = {}): void {
    const { bytes, view } = this.machine;
    let at = ARGUMENTS;
    // Appends a zero-terminated text to the arguments in Go's memory, and returns its address.
    const appendString = (text: string): number => {
      const from = at;
      const encoded = new TextEncoder().encode(`${text}\0`);
      if (at + encoded.length > ARGUMENTS + MAX_ARGUMENT_BYTES) throw new RangeError("the arguments are too long");
      bytes.set(encoded, at);
      at = (at + encoded.length + 7) & ~7;
      return from;
    };
    const settings = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
    // As in C: the addresses of the arguments, a zero, the addresses of the environment variables, and another zero.
    const addresses = [...args.map(appendString), 0, ...settings.map(appendString), 0];
    for (const [i, address] of addresses.entries()) view.setBigUint64(at + 8 * i, BigInt(address), true);
    this.#updateHooks();
    this.machine.run(args.length, at);
  }

  /** Runs a restored process until `classifier` makes it trap, or until it waits. It is of no further use. */
  runClassifier(classifier: LoopClassifier): void {
    this.#classifier = classifier;
    this.#updateHooks();
    this.wake();
  }

  /** Wakes the process because its time-out is due. */
  wake(): void {
    this.#state.timer = null;
    this.machine.resume();
  }

  /**
   * Calls the first function that the program has handed out. In splitbrain_test.go it fetches the event in the inbox,
   * and reports changes of the Raft's state.
   */
  pollState(): void {
    this.#sendEvent(POLL_STATE);
  }

  /**
   * Calls the function `splitbrainWake` of our Go file, which fetches the inbox. Does nothing until the program has set
   * that function.
   */
  announceEvent(): void {
    const wake = (this.references.at(GLOBAL) as JsObject).members.get("splitbrainWake");
    if (!(wake instanceof GoFunction)) return;
    this.#announcement ??= new JsObject({ id: wake.id, this: null, args: new JsObject({ length: 0 }, true) }, true);
    this.#sendEvent(this.#announcement);
  }

  /**
   * Tells Go's runtime that no event will ever come. Call it if the process has no time-out. Go prints what its
   * goroutines wait for, and exits.
   */
  reportDeadlock(): void {
    this.#sendEvent(DEADLOCK);
  }

  /** Calls a function that the program has handed out, and returns its result. */
  callGo({ id }: GoFunction, args: readonly Value[]): Value {
    const event = new JsObject({ id, this: null, args: [...args], result: undefined });
    // The goroutines of a process with a work clock may never all wait.
    this.#sendEvent(event, this.#workClock ? "answerCaller" : "resume");
    return event.members.get("result");
  }

  /** Hands an event to Go's runtime, and runs the program with the machine's method `run`. */
  #sendEvent(event: JsObject, run: "resume" | "answerCaller" = "resume"): void {
    this.#goObject.members.set("_pendingEvent", event);
    this.machine[run]();
  }

  // ── Calls of the program ───────────────────────────────────────────────────────────────────────────────────────

  /**
   * Returns the virtual time in nanoseconds. Each reading advances it a little, and by the time that the work since the
   * last one took.
   */
  readClock(): number {
    const state = this.#state;
    if (this.#classifier) return state.now;
    state.now += CLOCK_READ_NANOS;
    if (this.#workClock) state.now += this.#workClock.timeOfWork(state.now);
    return this.busyWaits?.shownTime(state.now) ?? state.now;
  }

  /** Returns the answer to a hook of `loop-hooks.ts`. */
  answerHook(hook: number): boolean {
    const ask = (part: BusyWaits | Synchronization | LoopClassifier | null) =>
      part !== null && (part.hooks & hook) !== 0 && part.answer(hook, this.#state.now);
    if (!this.busyWaits) this.machine.named.passes.value = 2 ** 31 - 1;
    const answer = ask(this.busyWaits) || ask(this.synchronization) || ask(this.#classifier);
    this.#updateHooks();
    return answer;
  }

  #updateHooks(): void {
    const hooks = (this.busyWaits?.hooks ?? 0) | (this.synchronization?.hooks ?? 0) | (this.#classifier?.hooks ?? 0);
    if (hooks !== this.#hooks) this.machine.named.hooks.value = hooks;
    this.#hooks = hooks;
  }

  /** Returns a random number from 0 to 1 that follows from the seed. */
  readonly random = (): number => this.#nextRandom() / 2 ** 32;

  /** Reads the clock as a date: the time since 1970. */
  readDate(): { readonly seconds: number; readonly nanoseconds: number } {
    const time = this.readClock() + this.#state.skew;
    return { seconds: EPOCH_SECONDS + Math.floor(time / SECOND), nanoseconds: time % SECOND };
  }

  /** Sets the process's only time-out, in place of an earlier one, and returns its number. */
  setTimer(milliseconds: number): number {
    const id = ++this.#state.timers;
    this.#state.timer = { id, due: this.#state.now + milliseconds * MILLISECOND };
    return id;
  }

  /** Cancels the time-out, unless a newer one has replaced the one with this number. */
  clearTimer(id: number): void {
    if (this.#state.timer?.id === id) this.#state.timer = null;
  }

  exit(code: number): void {
    this.#state.exitCode = code;
    this.#state.timer = null;
  }

  /** Fills the bytes with random numbers that follow from the seed. */
  fillRandom(bytes: Uint8Array): void {
    for (let i = 0; i < bytes.length; i += 4) {
      const drawn = this.#nextRandom();
      for (let j = 0; j < 4 && i + j < bytes.length; j++) bytes[i + j] = drawn >>> (8 * j);
    }
    this.#listener.onRandom?.(bytes);
  }

  print(bytes: Uint8Array): void {
    this.#listener.print(bytes);
  }

  emit(bytes: Uint8Array): void {
    this.#listener.emit(bytes);
  }

  request(operation: Operation): void {
    if (this.#listener.request) this.#listener.request(operation);
    else this.callGo(operation.callback, operation.perform());
  }

  errorValue(error: HostError): Value {
    if (error instanceof MissingFeature) this.#state.lacked ??= error.feature;
    return error.value;
  }

  /** The object through which `syscall/js` receives its events. */
  get #goObject(): JsObject {
    return this.references.at(GO) as JsObject;
  }

  /**
   * Returns the next 32 random bits (the generator “splitmix32”). Any seed is good, and similar seeds give unrelated
   * numbers.
   */
  #nextRandom(): number {
    this.#state.randomState = (this.#state.randomState + 0x9e3779b9) | 0;
    let bits = this.#state.randomState;
    bits = Math.imul(bits ^ (bits >>> 16), 0x21f0aaad);
    bits = Math.imul(bits ^ (bits >>> 15), 0x735a2d97);
    return (bits ^ (bits >>> 15)) >>> 0;
  }
}

// Watches the places at which the goroutines of a server synchronize, and delays some of them there: at their start,
// before a lock, and before a send or a `select`. Without delays, a goroutine runs until it blocks, and no message can
// arrive between two of its locks.
//
// A delay asks the goroutine to yield, which it does at its next check of the stack, and parks it there. Times are
// nanoseconds.

import { applyMessageOf } from "./apply-message.js";
import { type CallSite, callSites, isOfUser, positionsOf } from "./call-sites.js";
import { Goroutines } from "./goroutines.js";
import type { Action, Journal, RecordedDelay } from "./journal.js";
import type { LineTable } from "./lines.js";
import { ARGUMENT, follow, type HeldLock, isBlocking } from "./locks.js";
import { HOOK } from "./loop-hooks.js";
import type { Machine } from "./machine.js";

/** The longest delay. It is long enough for a reply and the next request to pass on the course's unreliable network. */
const MAX_DELAY = 50_000_000;
/** All delays of a process together take at most this part of the time, so that they seldom cause an election. */
const SHARE = 1 / 4;
/**
 * The nth call at a call site is delayed with probability `scale` / n, clamped, so that hot paths do not use up the
 * budget.
 */
const DELAY_PROBABILITY = { scale: 2, min: 1 / 100, max: 1 / 2 };
/**
 * The calls from our Go file that may be delayed. The tester needs the others, such as `GetState`, to return at once.
 */
const MAY_WAIT = /\.(serve|takeSnapshot)$/;
const MAX_FRAMES = 64;

interface Delay {
  readonly goroutine: number;
  readonly until: number;
}

/** The state of a `Synchronization`. It is plain data, so that a snapshot can copy it. */
export interface SavedSynchronization {
  readonly hasDelays: boolean;
  readonly held: HeldLock[];
  /** How often each code position has been reached. */
  readonly visits: Map<number, number>;
  /** The delays of the parked goroutines, in the order of their ends. */
  readonly delays: Delay[];
  /** The time from which on the delays so far are within `SHARE`. */
  paidAt: number;
}

export const initialSynchronization = (hasDelays: boolean): SavedSynchronization => ({
  hasDelays,
  held: [],
  visits: new Map(),
  delays: [],
  paidAt: 0,
});

/** Returns the code position of the first call outside the package `sync`. */
const positionOfCaller = (stack: readonly CallSite[]): number =>
  stack.find(({ owner }) => owner !== "sync")?.position ?? 0;

/** Returns true for a caller whose locks explain no race: the course's `Persister`, and our `GetState` after each event. */
const isRoutine = ({ caller }: CallSite): boolean => /\(\*Persister\)|\(\*splitbrain\)\.watch$/.test(caller);

export class Synchronization {
  /** Set only while a failed run is repeated. */
  journal: Journal | null = null;
  readonly #machine: Machine;
  readonly #lines: LineTable;
  readonly #goroutines: Goroutines;
  readonly #random: () => number;
  readonly #state: SavedSynchronization;
  /** The delay of the goroutine that has been asked to yield. */
  #pending: Delay | null = null;

  /** `random` returns a number from 0 to 1. */
  constructor(machine: Machine, lines: LineTable, random: () => number, saved: SavedSynchronization) {
    this.#machine = machine;
    this.#lines = lines;
    this.#goroutines = new Goroutines(machine, lines);
    this.#random = random;
    this.#state = structuredClone(saved);
  }

  /** The hooks that the program must call now, as a set of bits. */
  get hooks(): number {
    const { hasDelays, delays } = this.#state;
    let hooks = HOOK.swap | HOOK.add;
    if (hasDelays) hooks |= HOOK.send | HOOK.select | HOOK.start;
    if (this.#pending) hooks |= HOOK.yield;
    if (this.#pending || delays.length > 0) hooks |= HOOK.idle;
    return hooks;
  }

  /** When the next delay ends. */
  get due(): number | undefined {
    return this.#state.delays[0]?.until;
  }

  save(): SavedSynchronization {
    return structuredClone(this.#state);
  }

  /** Returns all locks that are held, if one of them has blocked other goroutines for long; otherwise none. */
  heldIfBlocked(now: number): HeldLock[] {
    const { held } = this.#state;
    return held.some((lock) => isBlocking(lock, this.#machine, now)) ? [...held] : [];
  }

  /** Handles a hook. Returns true if it has parked or woken a goroutine. */
  answer(hook: number, now: number): boolean {
    if (hook === HOOK.yield) return this.#park();
    if (hook === HOOK.idle) return this.#wake(now);

    const stack = callSites(this.#machine, this.#lines, 2);
    if (hook === HOOK.start) {
      // A function that has no caller is the start of a goroutine.
      if (stack.length === 0) this.#drawDelay("start", this.#machine.named.loop.value, now);
    } else if (hook === HOOK.send || hook === HOOK.select) {
      this.#beforeChannel(hook === HOOK.select, stack, now);
    } else {
      this.#beforeAtomic(hook, stack, now);
    }
    return false;
  }

  /** May delay a goroutine that is about to send or to select. */
  #beforeChannel(isSelect: boolean, stack: readonly CallSite[], now: number): void {
    const delay = this.#drawDelay(isSelect ? "select" : "send", positionOfCaller(stack), now);
    const message = this.journal && applyMessageOf(this.#machine, isSelect);
    if (message) this.journal?.deliveries.push({ ...message, ...this.#action(stack, delay?.until ?? now) });
  }

  #action(stack: readonly CallSite[], at: number): Action {
    return { goroutine: this.#goroutines.id, at, positions: positionsOf(stack) };
  }

  /**
   * Either delays a goroutine that is about to lock a mutex, or records what the atomic operation does to the locks.
   */
  #beforeAtomic(hook: number, stack: readonly CallSite[], now: number): void {
    const machine = this.#machine;
    const isUsersLock = stack[0]?.lockMethod === "Mutex.Lock" && isOfUser(stack);
    if (isUsersLock && this.#drawDelay("lock", positionOfCaller(stack), now)) {
      // The swap fails, so `Lock` calls `lockSlow`, which checks the stack before it takes the lock.
      machine.view.setInt32(machine.stackPointer() + ARGUMENT.old, -1, true);
    } else {
      const isTaken = follow(this.#state.held, hook, machine, this.#goroutines, { since: now, stack });
      if (isTaken && this.journal && this.due !== undefined && !stack.some(isRoutine))
        this.journal.locks.push(this.#action(stack, now));
    }
  }

  /** Returns the delay of the running goroutine at this code position; null if it gets none. */
  #drawDelay(before: RecordedDelay["before"], place: number, now: number): Delay | null {
    const state = this.#state;
    if (!state.hasDelays) return null;

    const visit = (state.visits.get(place) ?? 0) + 1;
    state.visits.set(place, visit);
    const { scale, min, max } = DELAY_PROBABILITY;
    const probability = Math.min(max, Math.max(min, scale / visit));
    if (this.#random() >= probability) return null;

    const goroutine = this.#goroutines.current;
    const isOverBudget = state.paidAt > now + MAX_DELAY / SHARE;
    if (isOverBudget || !this.#mayWait(goroutine)) return null;

    const length = Math.ceil(MAX_DELAY * this.#random());
    state.paidAt = Math.max(state.paidAt, now) + length / SHARE;
    if (this.journal) {
      const positions = before === "start" ? [place] : positionsOf(callSites(this.#machine, this.#lines, MAX_FRAMES));
      const recorded = { goroutine: this.#goroutines.id, at: now, until: now + length, before, positions };
      if (this.journal.omits(recorded)) return null;
      this.journal.delays.push(recorded);
    }
    this.#pending = { goroutine, until: now + length };
    this.#goroutines.askToWait(goroutine);
    return this.#pending;
  }

  /** Returns true if a goroutine may be delayed now. One that holds a lock would only stall the others. */
  #mayWait(goroutine: number): boolean {
    const holdsLock = this.#state.held.some((lock) => lock.goroutine === goroutine);
    if (!this.#goroutines.canSuspend || holdsLock) return false;

    const isOurs = ({ caller }: CallSite) => caller.includes("(*splitbrain)");
    const ours = callSites(this.#machine, this.#lines, MAX_FRAMES).find(isOurs);
    return ours === undefined || MAY_WAIT.test(ours.caller);
  }

  /** Parks the goroutine that yields, if it is the one that was asked to. Returns true if it is. */
  #park(): boolean {
    const delay = this.#pending;
    this.#pending = null;
    if (delay?.goroutine !== this.#goroutines.yielding) return false;

    const { delays } = this.#state;
    const index = delays.findLastIndex(({ until }) => until <= delay.until) + 1;
    delays.splice(index, 0, delay);
    return true;
  }

  /** Wakes the first goroutine whose delay has ended. Returns true if there is one. */
  #wake(now: number): boolean {
    this.#pending = null;
    const { delays } = this.#state;
    const [delay] = delays;
    if (!delay || delay.until > now) return false;

    delays.shift();
    this.#goroutines.choose(delay.goroutine, "idle");
    return true;
  }
}

// Watches the places at which the goroutines of a server synchronize, and delays some of them there: at their start, before a lock, and
// before a send or a `select`. Without delays, a goroutine runs until it blocks, and no message can arrive between two of its locks.
//
// A delay asks the goroutine to give way, which it does at its next check of the stack, and parks it there. Times are nanoseconds.

import { type CallSite, callSites, isOfUser } from "./call-sites.js";
import { Goroutines } from "./goroutines.js";
import type { LineTable } from "./lines.js";
import { ARGUMENT, describeHeld, follow, type HeldLock } from "./locks.js";
import { HOOK } from "./loop-hooks.js";
import type { Machine } from "./machine.js";

/** Long enough for a reply and the next request to pass on the course's unreliable network. */
const MAX_DELAY = 50_000_000;
/** All delays of a process together take at most this part of the time, so that they seldom cause an election. */
const SHARE = 1 / 4;
/** The nth call at a call site is delayed with probability `scale` / n, clamped, so that hot paths do not use up the budget. */
const DELAY_PROBABILITY = { scale: 2, min: 1 / 100, max: 1 / 2 };
/** The calls from our Go file that may be delayed. The tester needs the others, such as `GetState`, to return at once. */
const MAY_WAIT = /\.(serve|takeSnapshot)$/;
const MAX_FRAMES = 64;

interface Delay {
  readonly goroutine: number;
  readonly until: number;
}

/** Plain data, so that a snapshot can copy it. */
export interface SavedSynchronization {
  readonly hasDelays: boolean;
  readonly held: HeldLock[];
  /** By code position. */
  readonly visits: Map<number, number>;
  /** In the order of their ends. */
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

export class Synchronization {
  readonly #machine: Machine;
  readonly #lines: LineTable;
  readonly #goroutines: Goroutines;
  readonly #random: () => number;
  readonly #state: SavedSynchronization;
  /** The delay of the goroutine that has been asked to give way. */
  #pending: Delay | null = null;

  /** `random` returns a number from 0 to 1. */
  constructor(machine: Machine, lines: LineTable, random: () => number, saved: SavedSynchronization) {
    this.#machine = machine;
    this.#lines = lines;
    this.#goroutines = new Goroutines(machine, lines);
    this.#random = random;
    this.#state = structuredClone(saved);
  }

  /** The hooks that it needs now. */
  get hooks(): number {
    const { hasDelays, delays } = this.#state;
    return (
      HOOK.swap |
      HOOK.add |
      (hasDelays ? HOOK.send | HOOK.start : 0) |
      (this.#pending ? HOOK.yield : 0) |
      (this.#pending || delays.length > 0 ? HOOK.idle : 0)
    );
  }

  /** When the next delay ends. */
  get due(): number | undefined {
    return this.#state.delays[0]?.until;
  }

  save(): SavedSynchronization {
    return structuredClone(this.#state);
  }

  describeHeld(now: number): string {
    return describeHeld(this.#state.held, this.#machine, this.#lines, now);
  }

  answer(hook: number, now: number): boolean {
    if (hook === HOOK.yield) return this.#park();
    if (hook === HOOK.idle) return this.#wake(now);
    const machine = this.#machine;
    const stack = callSites(machine, this.#lines, 2);
    const place = stack.find(({ owner }) => owner !== "sync")?.position ?? 0;
    if (hook === HOOK.start) {
      if (stack.length === 0) this.#drawDelay(machine.named.loop.value, now);
    } else if (hook === HOOK.send) this.#drawDelay(place, now);
    else if (stack[0]?.lockMethod === "Mutex.Lock" && isOfUser(stack) && this.#drawDelay(place, now))
      // The swap fails, so `Lock` calls `lockSlow`, which checks the stack before it takes the lock.
      machine.view.setInt32(machine.stackPointer() + ARGUMENT.old, -1, true);
    else follow(this.#state.held, hook, machine, { goroutine: this.#goroutines.current, since: now, stack });
    return false;
  }

  /** Returns true if the running goroutine is delayed at this code position. */
  #drawDelay(place: number, now: number): boolean {
    const state = this.#state;
    if (!state.hasDelays) return false;
    const visit = (state.visits.get(place) ?? 0) + 1;
    state.visits.set(place, visit);
    const { scale, min, max } = DELAY_PROBABILITY;
    if (this.#random() >= Math.min(max, Math.max(min, scale / visit))) return false;
    const goroutine = this.#goroutines.current;
    if (state.paidAt > now + MAX_DELAY / SHARE || !this.#mayWait(goroutine)) return false;
    const length = Math.ceil(MAX_DELAY * this.#random());
    state.paidAt = Math.max(state.paidAt, now) + length / SHARE;
    this.#pending = { goroutine, until: now + length };
    this.#goroutines.askToWait(goroutine);
    return true;
  }

  /** A goroutine that holds a lock would only stall the others. */
  #mayWait(goroutine: number): boolean {
    if (!this.#goroutines.canSuspend || this.#state.held.some((lock) => lock.goroutine === goroutine)) return false;
    const isOurs = ({ caller }: CallSite) => caller.includes("(*splitbrain)");
    const ours = callSites(this.#machine, this.#lines, MAX_FRAMES).find(isOurs);
    return ours === undefined || MAY_WAIT.test(ours.caller);
  }

  #park(): boolean {
    const [delay, { delays }] = [this.#pending, this.#state];
    this.#pending = null;
    if (delay?.goroutine !== this.#goroutines.yielding) return false;
    delays.splice(delays.findLastIndex(({ until }) => until <= delay.until) + 1, 0, delay);
    return true;
  }

  #wake(now: number): boolean {
    this.#pending = null;
    const delay = (this.due ?? Infinity) <= now ? this.#state.delays.shift() : undefined;
    if (delay) this.#goroutines.choose(delay.goroutine, "idle");
    return delay !== undefined;
  }
}

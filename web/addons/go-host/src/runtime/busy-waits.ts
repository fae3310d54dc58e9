// Finds the loops in which a user's goroutine waits without blocking, and parks the goroutine there. Natively such a
// loop keeps one core busy while the other goroutines and the clock go on. Here it would stop both.
//
// A goroutine that goes through many passes without blocking is searched for a repetition (`repetition.ts`). A loop
// that is once known as a busy wait is parked after a few passes, until something can have changed (`parked.ts`).

import { Goroutines, type RESULTS } from "./goroutines.js";
import type { LineTable } from "./lines.js";
import { HOOK } from "./loop-hooks.js";
import type { Machine } from "./machine.js";
import { hasWaiters, nextWaiter, noneParked, noteChange, type Parked, type Waiter } from "./parked.js";
import type { Evidence, Remarks } from "./remarks.js";
import { type Finding, type Pass, RepetitionSearch } from "./repetition.js";

/** The passes from one call of the hook to the next, before and after the process's first busy wait is found. */
const INTERVAL = { usual: 256, watchful: 16 };
/**
 * The passes without blocking after which a goroutine is first searched. Each further search comes after twice as many.
 */
const FIRST_SEARCH = 8192;
/** The most passes that are watched in a row. A pass of a busy wait may contain a loop over the log. */
const MAX_WATCHED = 4096;
/**
 * A known loop is parked when its stack has repeated this often; a loop that never repeats, after `GUESSED_PASSES`
 * passes.
 */
const REPEATS = 3;
const GUESSED_PASSES = 16;
/** A process with less work left is about to be stopped, and gets `RENEWED_WORK` if its loop can be parked. */
const LAST_WORK = 200_000_000;
const RENEWED_WORK = 2_000_000_000;

/** When a loop that never repeats is taken for a busy wait. */
export interface Guessing {
  /** After this many passes without blocking, if it keeps polling. */
  readonly pollingPasses: number;
  /** Whether also when the process has nearly no work left. */
  readonly atLastWork: boolean;
}

/** For a process without turns, whose only other choice is to stop. */
export const WITHOUT_TURNS: Guessing = { pollingPasses: 250_000, atLastWork: true };

interface Loop {
  readonly head: number;
  readonly evidence: Evidence;
  readonly place: string;
}

/** A polling loop that never repeats, with a goroutine that is parked in it. */
export interface GuessedLoop extends Loop {
  readonly goroutine: number;
  /** The positions of its jumps, and of those of the loops inside it. */
  readonly positions: ReadonlySet<number>;
}

/** What a goroutine has done since it last blocked. */
interface Streak {
  passes: number;
  /** Its polls since the last search, which is about half of its passes ago. */
  polls: number;
  nextSearch: number;
  /** Whether it was already asked to yield at the last call of the hook. */
  wasAsked: boolean;
}

/** All that remains while the process is idle. It is plain data. */
export interface SavedWaits {
  /** The known busy waits, by the position of each jump in them. */
  readonly loops: Map<number, Loop>;
  /** How often a copy of the memory has shown that the loop at a position computes. */
  readonly refuted: Map<number, number>;
  readonly streaks: Map<number, Streak>;
  readonly parked: Parked;
  interval: number;
}

/** The goroutine that is watched pass by pass: in a search, or in a known loop. */
interface Watch {
  readonly goroutine: number;
  readonly subject: RepetitionSearch | Loop;
  /** What it was parked as, if it has just been woken. */
  readonly woken: Waiter | null;
  readonly hashes: number[];
  passes: number;
  /** The time that the clock shows to it; null until it looks. */
  time: number | null;
}

export class BusyWaits {
  readonly #machine: Machine;
  readonly #lines: LineTable;
  readonly #goroutines: Goroutines;
  readonly #remarks: () => Remarks;
  readonly #guessing: Guessing;
  #state: SavedWaits = { loops: new Map(), refuted: new Map(), streaks: new Map(), parked: noneParked(), interval: 0 };
  #watch: Watch | null = null;
  /** Whether the goroutine that yields now is to be parked. */
  #isParking = false;

  /** `remarks` returns where the loops are reported. */
  constructor(machine: Machine, lines: LineTable, remarks: () => Remarks, guessing: Guessing) {
    this.#machine = machine;
    this.#lines = lines;
    this.#goroutines = new Goroutines(machine, lines);
    this.#remarks = remarks;
    this.#guessing = guessing;
  }

  /** The time in nanoseconds at which parked goroutines look again; null if there are none. */
  get due(): number | null {
    return this.#state.parked.due;
  }

  get guessedLoops(): GuessedLoop[] {
    const { loops, parked } = this.#state;
    return parked.waiters.flatMap(({ goroutine, head }) => {
      const loop = loops.get(head);
      if (loop?.evidence !== "polls") return [];
      const positions = [...loops.keys()].filter((position) => loops.get(position)?.head === head);
      return [{ ...loop, goroutine, positions: new Set(positions) }];
    });
  }

  save(): SavedWaits {
    return structuredClone(this.#state);
  }

  restore(saved: SavedWaits): void {
    this.#state = structuredClone(saved);
  }

  /** Returns the time that the clock shows to the running goroutine, when it is really `now`. */
  shownTime(now: number): number {
    if (this.#watch === null) return now;
    this.#watch.time ??= now;
    return this.#watch.time;
  }

  /** The hooks that it needs now. */
  get hooks(): number {
    const { streaks, parked } = this.#state;
    return (
      HOOK.pass |
      HOOK.resume |
      (streaks.size > 0 ? HOOK.block : 0) |
      (this.#watch ? HOOK.gosched | HOOK.ready | HOOK.schedule : 0) |
      (this.#isParking ? HOOK.yield : 0) |
      (hasWaiters(parked) || parked.due !== null ? HOOK.schedule | HOOK.idle : 0)
    );
  }

  /** Handles a call of a hook at the time `now` in nanoseconds, and returns the answer. */
  answer(hook: number, now: number): boolean {
    if (hook === HOOK.pass) return this.#onPass(now);
    if (hook === HOOK.schedule) return this.#onSchedule(now);
    if (hook === HOOK.idle) return this.#wakeNext(now, "idle");
    if (hook === HOOK.resume) this.#goroutines.resume();
    else if (hook === HOOK.block) this.#state.streaks.delete(this.#goroutines.current);
    // A loop may hold a lock except for a moment in each pass. The goroutine that it has just woken must run in that
    // moment.
    else if (hook === HOOK.ready && this.#watch) this.#goroutines.askToYield(this.#watch.goroutine);
    return hook === HOOK.gosched || hook === HOOK.yield;
  }

  #onPass(now: number): boolean {
    const { loop, jump, passes } = this.#machine.named;
    const position = loop.value;
    const jumped = jump.value;
    const pass = { position, block: jumped & 0xffff, registers: jumped >>> 16, depth: this.#machine.stackPointer() };
    const isSuspended = this.#watch ? this.#follow(this.#watch, pass, now) : this.#sample(pass, now);
    this.#state.interval = this.#watch ? 1 : this.#state.loops.size > 0 ? INTERVAL.watchful : INTERVAL.usual;
    passes.value = this.#state.interval;
    return isSuspended;
  }

  /**
   * Counts the passes of a goroutine that is not watched, and begins to watch it if they are suspicious. Returns true
   * if it is suspended.
   */
  #sample(pass: Pass, now: number): boolean {
    const { streaks, loops, refuted, interval } = this.#state;
    const { polls } = this.#machine.named;
    const goroutine = this.#goroutines.current;
    const streak = streaks.get(goroutine) ?? { passes: 0, polls: 0, nextSearch: FIRST_SEARCH, wasAsked: false };
    streaks.set(goroutine, streak);
    streak.passes += interval;
    streak.polls += polls.value;
    polls.value = 0;
    if (!this.#goroutines.canSuspend) return false;
    const known = loops.get(pass.position);
    // A loop that prints cannot be watched for long, because each print goes through the scheduler.
    if (known?.head === pass.position && known.evidence !== "repeats" && streak.passes > MAX_WATCHED)
      return this.#park({ goroutine, head: known.head, hash: 0, since: now, lookedAt: now });
    const isDue = streak.passes >= Math.max(streak.nextSearch, FIRST_SEARCH * 2 ** (refuted.get(pass.position) ?? 0));
    if (isDue || (!known && this.#isAtLastWork)) {
      streak.nextSearch = 2 * streak.passes;
      const length = this.#isAtLastWork ? GUESSED_PASSES : Math.min(MAX_WATCHED, streak.passes / 64);
      this.#beginWatch(goroutine, new RepetitionSearch(this.#goroutines, goroutine, length), null);
      return false;
    }
    // The goroutine's turn is over, but its loop calls nothing that would notice.
    const isAsked = this.#goroutines.isAskedToYield(goroutine);
    const yields = isAsked && streak.wasAsked;
    streak.wasAsked = isAsked && !yields;
    if (yields) this.#goroutines.suspend(goroutine, pass.position);
    else if (known) this.#beginWatch(goroutine, known, null);
    return yields;
  }

  #beginWatch(goroutine: number, subject: Watch["subject"], woken: Waiter | null): void {
    this.#watch = { goroutine, subject, woken, hashes: [], passes: 0, time: null };
  }

  /** Takes a pass of the watched goroutine. Returns true if it is parked. */
  #follow(watch: Watch, pass: Pass, now: number): boolean {
    const { goroutine, subject, woken, hashes } = watch;
    if (subject instanceof RepetitionSearch) {
      const finding = subject.add(pass);
      if (finding) this.#conclude(goroutine, finding, subject.hasCopied);
      return false;
    }
    if (++watch.passes > MAX_WATCHED || hashes.length > 4 * GUESSED_PASSES) this.#watch = null;
    if (pass.position !== subject.head) return false;
    const hash = this.#goroutines.hash(goroutine, pass.registers);
    hashes.push(hash);
    const repeats = subject.evidence === "repeats";
    if (repeats ? hashes.filter((other) => other === hash).length < REPEATS : hashes.length < GUESSED_PASSES)
      return false;
    // A stack that differs for another reason than the time shows that the goroutine has got on.
    const isSame = woken !== null && (!repeats || watch.time !== null || hashes.includes(woken.hash));
    if (!isSame) noteChange(this.#state.parked);
    // A restored process knows its loops, but the run in which it goes on may not.
    this.#remarks().noteLoop(subject.place, subject.evidence);
    return this.#park({ goroutine, head: subject.head, hash, since: isSame ? woken.since : now, lookedAt: now });
  }

  /** Ends a search. If the loop is a busy wait, it is known from now on, and is watched until it can be parked. */
  #conclude(goroutine: number, { cycle, repeats }: Finding, hasCopied: boolean): void {
    const { loops, refuted, streaks } = this.#state;
    const streak = streaks.get(goroutine);
    const evidence = repeats ? "repeats" : this.#guess(streak);
    if (streak) streak.polls = 0;
    this.#watch = null;
    if (evidence === null) {
      if (hasCopied) for (const position of cycle.positions) refuted.set(position, (refuted.get(position) ?? 0) + 1);
      return;
    }
    const { position: head, block } = cycle.head;
    if (this.#isAtLastWork && !loops.has(head)) this.#machine.work = RENEWED_WORK;
    const loop = { head, evidence, place: this.#lines.placeOfLoop(head, block) };
    for (const position of cycle.positions) loops.set(position, loop);
    this.#remarks().noteLoop(loop.place, evidence);
    this.#beginWatch(goroutine, loop, null);
  }

  /** Returns why a loop that does not repeat is taken for a busy wait; null if it is not. */
  #guess({ passes, polls }: Pick<Streak, "passes" | "polls"> = { passes: 0, polls: 0 }): Evidence | null {
    const isPolling = polls > 0 && polls >= passes / 2 / MAX_WATCHED;
    if (isPolling && (passes >= this.#guessing.pollingPasses || this.#isAtLastWork)) return "polls";
    return this.#isAtLastWork ? "lasts" : null;
  }

  get #isAtLastWork(): boolean {
    return this.#guessing.atLastWork && this.#machine.work < LAST_WORK;
  }

  #park(waiter: Waiter): true {
    const { goroutine, head } = waiter;
    const { runner } = this.#machine.named;
    this.#goroutines.suspend(goroutine, head);
    this.#state.parked.waiters.push(waiter);
    this.#state.streaks.delete(goroutine);
    if (Number(runner.value) === goroutine) runner.value = 0n;
    this.#watch = null;
    this.#isParking = true;
    return true;
  }

  /** The running goroutine has stopped. Returns true if a parked one runs next. */
  #onSchedule(now: number): boolean {
    if (!this.#isParking) noteChange(this.#state.parked);
    this.#isParking = false;
    const watch = this.#watch;
    // The end of a turn or a print has cut a search short.
    const finding = watch?.subject instanceof RepetitionSearch ? watch.subject.giveUp() : null;
    if (watch && finding) this.#conclude(watch.goroutine, finding, false);
    this.#watch = null;
    return this.#wakeNext(now, "schedule");
  }

  #wakeNext(now: number, hook: keyof typeof RESULTS): boolean {
    const waiter = nextWaiter(this.#state.parked, now, hook === "idle");
    if (waiter === undefined) return false;
    this.#goroutines.choose(waiter.goroutine, hook);
    const loop = this.#state.loops.get(waiter.head);
    if (loop) this.#beginWatch(waiter.goroutine, loop, waiter);
    this.#state.interval = 1;
    this.#machine.named.passes.value = 1;
    return true;
  }
}

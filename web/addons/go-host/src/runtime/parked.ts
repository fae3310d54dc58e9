// The goroutines that are parked in busy waits, and when each of them looks again. Only another goroutine or the clock
// can end such a wait. So they all run in a “round” when others have run, and after a short time. Times are
// nanoseconds.

const MILLISECOND = 1_000_000;
/**
 * A goroutine looks again after this part of the time for which it has waited, within these bounds. Students sleep for
 * 10 ms too.
 */
const DELAY = { part: 1 / 8, min: MILLISECOND, max: 10 * MILLISECOND };
/**
 * A goroutine that has waited for this long joins only one round in each `DELAY.max`. Handlers that wait for ever can
 * be hundreds.
 */
const LONG_WAIT = 1000 * MILLISECOND;
/** After this many rounds in a row time must pass, because goroutines may keep each other busy for ever. */
const MAX_ROUNDS = 32;

export interface Waiter {
  readonly goroutine: number;
  /** The code position of its loop. */
  readonly head: number;
  /** The hash of its stack. */
  readonly hash: number;
  /** Since when it has done nothing but wait, and when it looked last. */
  readonly since: number;
  readonly lookedAt: number;
}

/** Plain data, so that a snapshot can copy it. */
export interface Parked {
  waiters: Waiter[];
  /** The waiters whose turn in the current round has not come yet. */
  round: Waiter[];
  roundAt: number;
  /** The rounds since the process was last idle. */
  rounds: number;
  /** How many more rounds are needed until every goroutine has seen the last change. */
  roundsLeft: number;
  /** When the process must be woken; null if no goroutine is parked. */
  due: number | null;
}

export const noneParked = (): Parked => ({ waiters: [], round: [], roundAt: 0, rounds: 0, roundsLeft: 0, due: null });

export const hasWaiters = ({ waiters, round }: Parked): boolean => waiters.length + round.length > 0;

/**
 * Notes that a goroutine may have changed what others wait for. One kind of loop may pass the change on to another,
 * unnoticed.
 */
export function noteChange(parked: Parked): void {
  const { waiters } = parked;
  parked.roundsLeft = waiters.some(({ head }) => head !== waiters[0]?.head) ? 2 : 1;
}

/**
 * Removes and returns the goroutine that looks next; undefined if none does now. `isIdle` says that no other goroutine
 * can run.
 */
export function nextWaiter(parked: Parked, now: number, isIdle: boolean): Waiter | undefined {
  const mayStart = isIdle ? parked.rounds < MAX_ROUNDS : now - parked.roundAt >= DELAY.min;
  if (parked.round.length === 0 && parked.roundsLeft > 0 && mayStart) startRound(parked, now, isIdle);
  const next = parked.round.shift();
  if (next === undefined && isIdle) planRound(parked, now);
  return next;
}

function startRound(parked: Parked, now: number, isIdle: boolean): void {
  const checksAgain = ({ since, lookedAt }: Waiter) => now - since < LONG_WAIT || now - lookedAt >= DELAY.max;
  parked.round = parked.waiters.filter(checksAgain);
  parked.waiters = parked.waiters.filter((waiter) => !checksAgain(waiter));
  parked.roundAt = now;
  parked.roundsLeft--;
  if (isIdle) parked.rounds++;
}

function planRound(parked: Parked, now: number): void {
  const wasCutOff = parked.rounds >= MAX_ROUNDS;
  const latest = parked.waiters.reduce((time, { since }) => Math.max(time, since), 0);
  const delay = wasCutOff ? DELAY.min : Math.min(DELAY.max, Math.max(DELAY.min, (now - latest) * DELAY.part));
  parked.due = parked.waiters.length > 0 ? now + Math.ceil(delay) : null;
  parked.rounds = 0;
}

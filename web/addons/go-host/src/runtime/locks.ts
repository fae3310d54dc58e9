// Records who holds the user's locks, which Go does not. It follows the atomic operations of `sync.Mutex` and
// `sync.RWMutex`, because their methods are mostly inlined. Recording does not change a run.

import { type CallSite, isOfUser } from "./call-sites.js";
import type { Goroutines } from "./goroutines.js";
import { HOOK } from "./loop-hooks.js";
import type { Machine } from "./machine.js";

export interface HeldLock {
  /** The address of a mutex's state, or of the count of readers. */
  readonly address: number;
  /** The address of the goroutine that took the lock. */
  readonly goroutine: number;
  /** That goroutine's number in stack traces. */
  readonly holder: number;
  /** When the lock was taken, in nanoseconds. */
  readonly since: number;
  readonly stack: readonly CallSite[];
}

/** Where an atomic operation has its arguments, from the stack pointer. */
export const ARGUMENT = { address: 8, old: 16, new: 20 };
/** The state of a locked mutex has this bit. */
const LOCKED = 1;
/** A mutex's state has the number of its waiters above this many bits. */
const WAITER_SHIFT = 3;
/**
 * The number of locks that are recorded. A program may leak a read lock at each call, and the oldest ones tell most.
 */
const MAX_HELD = 64;
/** A lock that has been held for fewer nanoseconds explains no failure. */
const MIN_HELD_TIME = 100_000_000;

/** Updates `held` for the atomic operation that `stack` is about to call. Returns true if it takes a lock. */
export function follow(
  held: HeldLock[],
  hook: number,
  machine: Machine,
  goroutines: Goroutines,
  { since, stack }: Pick<HeldLock, "since" | "stack">,
): boolean {
  const goroutine = goroutines.current;
  const address = machine.view.getUint32(machine.stackPointer() + ARGUMENT.address, true);
  const method = stack[0]?.lockMethod ?? "";
  if (method === "Mutex.Unlock" || method === "RWMutex.RUnlock") {
    release(held, address, goroutine);
  } else if (takesLock(hook, method, address, machine) && held.length < MAX_HELD && isOfUser(stack)) {
    held.push({ address, goroutine, holder: goroutines.id, since, stack });
    return true;
  }
  return false;
}

/** Removes the goroutine's latest lock at an address, or else another's, because any goroutine may unlock a mutex. */
function release(held: HeldLock[], address: number, goroutine: number): void {
  let index = held.findLastIndex((lock) => lock.address === address && lock.goroutine === goroutine);
  if (index < 0) index = held.findLastIndex((lock) => lock.address === address);
  if (index >= 0) held.splice(index, 1);
}

/** Returns true if the atomic operation that `method` is about to call takes the lock at `address`. */
function takesLock(hook: number, method: string, address: number, machine: Machine): boolean {
  // `lockSlow` adds to the state when the mutex is handed to a waiter that has starved.
  if (hook !== HOOK.swap) return method === "Mutex.lockSlow" || method === "RWMutex.RLock";
  if (!method.startsWith("Mutex.")) return false;

  const { view } = machine;
  const top = machine.stackPointer();
  const expected = view.getInt32(top + ARGUMENT.old, true);
  const next = view.getInt32(top + ARGUMENT.new, true);
  const willSwap = view.getInt32(address, true) === expected;
  const setsLocked = (next & ~expected & LOCKED) !== 0;
  return willSwap && setsLocked;
}

/** Returns true if a lock has been held for long, and other goroutines have to wait for it. */
export const isBlocking = (lock: HeldLock, machine: Machine, now: number): boolean =>
  now - lock.since >= MIN_HELD_TIME && isAwaited(lock, machine);

export const isReadLock = ({ stack }: HeldLock): boolean => stack[0]?.lockMethod === "RWMutex.RLock";

const isWriteLock = ({ stack }: HeldLock): boolean => stack.some((site) => site.isWriteLock);

/**
 * Returns true if another goroutine waits for the lock. A write lock always counts, because its mutex does not show
 * waiting readers.
 */
function isAwaited(lock: HeldLock, { view }: Machine): boolean {
  const state = view.getInt32(lock.address, true);
  // A writer that waits makes the count of readers negative.
  if (isReadLock(lock)) return state < 0;
  const waiters = state >> WAITER_SHIFT;
  return waiters > 0 || isWriteLock(lock);
}

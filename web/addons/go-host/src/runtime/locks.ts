// Records who holds the user's locks, which Go does not. It follows the atomic operations of `sync.Mutex` and `sync.RWMutex`, because
// their methods are mostly inlined. Recording does not change a run.

import { seconds } from "@splitbrain/shared/format.js";
import { type CallSite, isOfUser } from "./call-sites.js";
import { type LineTable, placeOf } from "./lines.js";
import { HOOK, isOfLab } from "./loop-hooks.js";
import type { Machine } from "./machine.js";

export interface HeldLock {
  /** The address of a mutex's state, or of the count of readers. */
  readonly address: number;
  readonly goroutine: number;
  /** In nanoseconds. */
  readonly since: number;
  readonly stack: readonly CallSite[];
}

/** Where an atomic operation has its arguments, from the stack pointer. */
export const ARGUMENT = { address: 8, old: 16, new: 20 };
/** A mutex's state has this bit, and the number of its waiters above `WAITER_SHIFT` bits. */
const LOCKED = 1;
const WAITER_SHIFT = 3;
/** A program may leak a read lock at each call. The oldest ones tell most. */
const MAX_HELD = 64;
/** A lock that has been held for fewer nanoseconds explains no failure. */
const LONG = 100_000_000;

/** Updates `held` for the atomic operation that `stack` is about to call. */
export function follow(
  held: HeldLock[],
  hook: number,
  machine: Machine,
  { goroutine, since, stack }: Omit<HeldLock, "address">,
): void {
  const { view } = machine;
  const top = machine.stackPointer();
  const address = view.getUint32(top + ARGUMENT.address, true);
  const method = stack[0]?.lockMethod ?? "";
  if (method === "Mutex.Unlock" || method === "RWMutex.RUnlock") {
    const own = held.findLastIndex((lock) => lock.address === address && lock.goroutine === goroutine);
    const index = own >= 0 ? own : held.findLastIndex((lock) => lock.address === address);
    if (index >= 0) held.splice(index, 1);
    return;
  }
  const [old, next] = [view.getInt32(top + ARGUMENT.old, true), view.getInt32(top + ARGUMENT.new, true)];
  // `lockSlow` adds to the state when the mutex is handed to a waiter that has starved.
  const isTaken =
    hook === HOOK.swap
      ? method.startsWith("Mutex.") && view.getInt32(address, true) === old && (next & ~old & LOCKED) !== 0
      : method === "Mutex.lockSlow" || method === "RWMutex.RLock";
  if (isTaken && held.length < MAX_HELD && isOfUser(stack)) held.push({ address, goroutine, since, stack });
}

/** Describes the two oldest locks that other goroutines have to wait for; empty if none has been held for long. */
export function describeHeld(held: readonly HeldLock[], { view }: Machine, lines: LineTable, now: number): string {
  const isRead = ({ stack }: HeldLock) => stack[0]?.lockMethod === "RWMutex.RLock";
  const isAwaited = (lock: HeldLock) => {
    const state = view.getInt32(lock.address, true);
    return isRead(lock) ? state < 0 : state >> WAITER_SHIFT > 0 || lock.stack.some(({ isWriteLock }) => isWriteLock);
  };
  const long = held.filter((lock) => now - lock.since >= LONG && isAwaited(lock));
  // The record has a reader or a writer of an `RWMutex` from the time when it begins to wait, so only the first is certain.
  const certain = long.filter(
    (lock, i) => i === 0 || !(isRead(lock) || lock.stack.some(({ isWriteLock }) => isWriteLock)),
  );
  return certain
    .slice(0, 2)
    .map((lock) => {
      const calls = lock.stack.flatMap(({ position }) => lines.frameAt(position)?.calls ?? []);
      const places = calls
        .filter(({ name }) => isOfLab(name) && !/wrap\d+$/.test(name))
        .map((call) => placeOf(call, ""));
      return `the ${isRead(lock) ? "read " : ""}lock that it took at ${seconds(lock.since / 1000)} in ${places.slice(0, 2).join(", called from ")}`;
    })
    .join(", and ");
}

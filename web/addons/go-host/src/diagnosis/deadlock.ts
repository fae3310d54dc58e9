// Lists the goroutines of a server that is stuck: what each holds, from `runtime/locks.ts`, and what it waits for, from
// Go's stack traces.

import { seconds } from "@splitbrain/shared/format.js";
import { isUsersCall, labCallsAt, placesOf, positionsOf } from "../runtime/call-sites.js";
import { type LineTable, type Place, shortName } from "../runtime/lines.js";
import { type HeldLock, isReadLock } from "../runtime/locks.js";
import { framesIn } from "../runtime/stack-trace.js";

/** A goroutine that has kept a lock for this many nanoseconds, and waits at a channel, is taken to wait for ever. */
const STUCK_AFTER = 1_000_000_000;
/** Where a mutex has the semaphore of each kind of waiter, by the end of the name of the function that waits. */
const SEMAPHORES: Readonly<Record<string, number>> = { Mutex: 4, RWMutex: 8, RWMutexR: 12 };
/** Where an `RWMutex` has its count of readers. */
const READER_COUNT = 16;

/** The phrases for Go's reasons of a wait, other than a lock. `rpc` is our own. */
const WAITS: Readonly<Record<string, string>> = {
  "chan send": "to send on a channel",
  "chan receive": "to receive from a channel",
  select: "at a select",
  "sync.Cond.Wait": "for a condition variable",
  "sync.WaitGroup.Wait": "for a WaitGroup",
  sleep: "for the end of a sleep",
  rpc: "for the reply to an RPC",
};

export interface BlockedState {
  /** False if a holder may still go on, as after a sleep or an RPC. */
  readonly isDeadlock: boolean;
  /** What follows the server's name, with a line for each goroutine and without the last full stop. */
  readonly text: string;
}

interface Goroutine {
  readonly id: number;
  readonly name: string;
  readonly reason: string;
  /** The user's calls, the innermost first. */
  readonly calls: readonly Place[];
  /** The mutex that it waits for. `kind` is a key of `SEMAPHORES`. */
  readonly awaited: { readonly mutex: number; readonly kind: string } | null;
}

/** Describes the goroutines in `traces`, except those that hold nothing and only sleep or wait for a reply. */
export function describeBlockedState(
  recorded: readonly HeldLock[],
  traces: string,
  lines: LineTable,
  now: number,
): BlockedState {
  const goroutines = traces.split("\n\n").flatMap((trace) => goroutineIn(trace) ?? []);
  const held = withoutWaiters(recorded, goroutines);
  const mutexes = [...new Set([...held.map(mutexOf), ...goroutines.flatMap(({ awaited }) => awaited?.mutex ?? [])])];
  const nameOf = (mutex: number) => (mutexes.length > 1 ? `lock ${mutexes.indexOf(mutex) + 1}` : "the lock");
  const callsOf = (lock: HeldLock) => labCallsAt(positionsOf(lock.stack), lines);
  const describeLock = (lock: HeldLock) =>
    `${nameOf(mutexOf(lock))}, taken ${isReadLock(lock) ? "for reading " : ""}at ${seconds(lock.since / 1000)} in ${placesOf(callsOf(lock))}`;

  // Our Go file uses a goroutine for many calls, so one that has left the functions of a lock is not its holder.
  const holderOf = (lock: HeldLock) =>
    goroutines.find(
      ({ id, calls }) =>
        id === lock.holder && callsOf(lock).some(({ name }) => calls.some((call) => call.name === name)),
    );
  // A read lock can be leaked at each call of one function.
  const leaked = new Map(
    held
      .filter((lock) => !holderOf(lock))
      .reverse()
      .map((lock) => [placesOf(callsOf(lock)), lock]),
  );
  const ofHolders = [...leaked.values()].map((lock) => `A call has returned without releasing ${describeLock(lock)}`);
  const ofOthers: string[] = [];
  for (const goroutine of goroutines) {
    const { name, reason, calls, awaited } = goroutine;
    const what = awaited ? `for ${nameOf(awaited.mutex)}` : (WAITS[reason] ?? `(${reason})`);
    const waits = `waits ${what} in ${placesOf(calls)}`;
    const locks = held.filter((lock) => holderOf(lock) === goroutine);
    if (locks.length > 0) ofHolders.push(`${name} holds ${locks.map(describeLock).join(", and ")}. It ${waits}`);
    else if (reason !== "sleep" && reason !== "rpc") ofOthers.push(`${name} ${waits}`);
  }

  const isDeadlock = held.every((lock) => {
    const holder = holderOf(lock);
    return !holder || holder.awaited || (holder.reason.startsWith("chan ") && now - lock.since >= STUCK_AFTER);
  });
  const items = counted([...ofHolders, ...ofOthers]).map((item) => `\n- ${item}`);
  return { isDeadlock, text: `is ${isDeadlock ? "deadlocked" : "blocked"}:${items.join(".")}` };
}

/** Parses the trace of one goroutine; null if it has no call in the user's code. */
function goroutineIn(trace: string): Goroutine | null {
  const [, id, reason = ""] = /^goroutine (\d+) \[([^,\]]+)/.exec(trace) ?? [];
  const calls = framesIn(trace)
    .filter(({ call }) => !call.startsWith("created by "))
    .map(({ call, path, line }) => ({ name: call.slice(0, call.lastIndexOf("(")), file: path, line }))
    .filter(isUsersCall);
  const outermost = calls.at(-1);
  if (!outermost) return null;

  const [, kind = "", semaphore] = /runtime_Semacquire(\w+)\((0x[\da-f]+)/.exec(trace) ?? [];
  const offset = SEMAPHORES[kind];
  return {
    id: Number(id),
    name: trace.includes("(*splitbrain).apply(") ? "The tester's reader of applyCh" : shortName(outermost.name),
    reason: trace.includes("labrpc.(*ClientEnd).Call(") ? "rpc" : reason,
    calls,
    awaited: offset === undefined ? null : { mutex: Number(semaphore) - offset, kind },
  };
}

const mutexOf = (lock: HeldLock): number => lock.address - (isReadLock(lock) ? READER_COUNT : 0);

/** Removes the readers and the writer that only wait for an `RWMutex`. They are recorded before they get it. */
function withoutWaiters(recorded: readonly HeldLock[], goroutines: readonly Goroutine[]): HeldLock[] {
  const waiting = goroutines
    .filter(({ awaited }) => awaited?.kind.startsWith("RW"))
    .map(({ id, awaited }) => recorded.findLast((lock) => lock.holder === id && mutexOf(lock) === awaited?.mutex));
  return recorded.filter((lock) => !waiting.includes(lock));
}

/** Merges equal lines, and adds their number. */
function counted(items: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1);
  return [...counts].map(([item, count]) => (count > 1 ? `${item} (${count} goroutines)` : item));
}

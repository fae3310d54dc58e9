// Reads the running goroutine's stack while a program is in a hook before a call. That happens at each lock, so each
// site is looked up once.

import { FIRST_POSITION, type LineTable, type Place, placeOf } from "./lines.js";
import { isOfLab } from "./loop-hooks.js";
import type { Machine } from "./machine.js";

/** A code position at which a function is called. */
export interface CallSite {
  readonly position: number;
  readonly frameSize: number;
  /**
   * The method of a `Mutex` or `RWMutex` that makes the call, even if it is inlined, such as `Mutex.Lock`; empty for
   * any other code.
   */
  readonly lockMethod: string;
  /** Whether the call is inside `RWMutex.Lock`. */
  readonly isWriteLock: boolean;
  /** The name of the function that contains the call. */
  readonly caller: string;
  readonly owner: "sync" | "user" | "other";
}

const RETURN_ADDRESS_BYTES = 8;
/** The name of a lock's method, such as `sync.(*Mutex).Lock`, with its type and its method. */
const LOCK_METHOD = /^(?:internal\/)?sync\.\(\*(\w*Mutex)\)\.(\w+)$/;

/** The call sites of each program that have been looked up, by their code positions. */
const sites = new WeakMap<LineTable, Map<number, CallSite | null>>();

/** Returns the innermost call sites: those in the package `sync`, and then `count` more. */
export function callSites(machine: Machine, lines: LineTable, count: number): CallSite[] {
  const known = sites.get(lines) ?? new Map<number, CallSite | null>();
  if (known.size === 0) sites.set(lines, known);

  const stack: CallSite[] = [];
  let at = machine.stackPointer();
  let left = count;
  while (left > 0) {
    // A return address is the block after the call.
    const position = machine.view.getUint32(at, true) - FIRST_POSITION - 1;
    if (!known.has(position)) known.set(position, siteAt(lines, position));
    const site = known.get(position);
    if (!site) break;

    stack.push(site);
    if (site.owner !== "sync") left--;
    at += site.frameSize + RETURN_ADDRESS_BYTES;
  }
  return stack;
}

/** Returns true if the first caller outside the package `sync` is the user's code. */
export const isOfUser = (stack: readonly CallSite[]): boolean =>
  stack.find(({ owner }) => owner !== "sync")?.owner === "user";

export const positionsOf = (stack: readonly CallSite[]): number[] => stack.map(({ position }) => position);

/** Returns true for code that the user wrote. The compiler generates functions such as `gowrap1` for `go` and `defer`. */
export const isUsersCall = ({ name, file }: Place): boolean =>
  isOfLab(name) && !/wrap\d+$/.test(name) && file.endsWith(".go") && !file.endsWith("splitbrain_test.go");

/** Returns the user's calls at these code positions, the inlined ones too. */
export const labCallsAt = (positions: readonly number[], lines: LineTable): Place[] =>
  positions.flatMap((position) => lines.frameAt(position)?.calls ?? []).filter(isUsersCall);

/** Describes the two innermost calls: `lock (raft.go:40), called from ticker (raft.go:150)`. */
export const placesOf = (calls: readonly Place[]): string =>
  calls
    .slice(0, 2)
    .map((call) => placeOf(call, ""))
    .join(", called from ");

/** Looks up the call site at a code position. Returns null at the bottom of a stack. */
function siteAt(lines: LineTable, position: number): CallSite | null {
  const { calls = [], size = -1 } = lines.frameAt(position) ?? {};
  const names = calls.map(({ name }) => name);
  const caller = names.at(-1);
  if (caller === undefined || caller === "runtime.goexit" || size < 0) return null;

  const methods = names.flatMap((name) => lockMethodOf(name) ?? []);
  return {
    position,
    frameSize: size,
    lockMethod: methods[0] ?? "",
    isWriteLock: methods.includes("RWMutex.Lock"),
    caller,
    owner: ownerOf(caller),
  };
}

/** Shortens the name of a lock's method, as to `Mutex.Lock`. Returns null for any other function. */
function lockMethodOf(name: string): string | null {
  const [, type, method] = LOCK_METHOD.exec(name) ?? [];
  return type ? `${type}.${method}` : null;
}

function ownerOf(name: string): CallSite["owner"] {
  if (/^(internal\/)?sync\./.test(name)) return "sync";
  return isOfLab(name) ? "user" : "other";
}

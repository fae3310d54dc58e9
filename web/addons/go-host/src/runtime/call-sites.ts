// Reads the running goroutine's stack while a program is in a hook before a call. That happens at each lock, so each site is looked up once.

import { FIRST_POSITION, type LineTable } from "./lines.js";
import { isOfLab } from "./loop-hooks.js";
import type { Machine } from "./machine.js";

/** A code position at which a function is called. */
export interface CallSite {
  readonly position: number;
  readonly frameSize: number;
  /** The method of a `Mutex` or `RWMutex` that makes the call, even if it is inlined, such as `Mutex.Lock`; empty for any other code. */
  readonly lockMethod: string;
  /** Whether the call is inside `RWMutex.Lock`. */
  readonly isWriteLock: boolean;
  /** The name of the function that contains the call. */
  readonly caller: string;
  readonly owner: "sync" | "user" | "other";
}

const sites = new WeakMap<LineTable, Map<number, CallSite | null>>();

/** Returns the innermost call sites: those in the package `sync`, and then `count` more. */
export function callSites(machine: Machine, lines: LineTable, count: number): CallSite[] {
  const known = sites.get(lines) ?? new Map<number, CallSite | null>();
  if (known.size === 0) sites.set(lines, known);
  const stack: CallSite[] = [];
  for (let at = machine.stackPointer(), left = count; left > 0; ) {
    // A return address is the block after the call.
    const position = machine.view.getUint32(at, true) - FIRST_POSITION - 1;
    if (!known.has(position)) known.set(position, siteAt(lines, position));
    const site = known.get(position);
    if (!site) break;
    stack.push(site);
    if (site.owner !== "sync") left--;
    at += site.frameSize + 8;
  }
  return stack;
}

/** Returns true if the first caller outside the package `sync` is the user's code. */
export const isOfUser = (stack: readonly CallSite[]): boolean =>
  stack.find(({ owner }) => owner !== "sync")?.owner === "user";

/** Returns null at the bottom of a stack. */
function siteAt(lines: LineTable, position: number): CallSite | null {
  const { calls = [], size = -1 } = lines.frameAt(position) ?? {};
  const names = calls.map(({ name }) => name);
  const caller = names.at(-1);
  if (caller === undefined || caller === "runtime.goexit" || size < 0) return null;
  const methods = names.flatMap(
    (name) => /^(?:internal\/)?sync\.\(\*(\w*Mutex)\)(\.\w+)$/.exec(name)?.slice(1).join("") ?? [],
  );
  return {
    position,
    frameSize: size,
    lockMethod: methods[0] ?? "",
    isWriteLock: methods.includes("RWMutex.Lock"),
    caller,
    owner: /^(internal\/)?sync\./.test(caller) ? "sync" : isOfLab(caller) ? "user" : "other",
  };
}

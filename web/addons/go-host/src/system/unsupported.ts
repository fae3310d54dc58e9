// What Go for WebAssembly refuses within its own library, so that no call reaches the host. The rewritten program notes
// a call of such a function, because a run that fails after it says nothing about the user's code. It also drops
// `O_SYNC`, which files in memory do not need.

import { signed } from "../runtime/code.js";
import { OP } from "../runtime/instructions.js";
import { call, get, STACK_POINTER, set, type Wrapper } from "../runtime/preemption.js";

export const OTHER_PROGRAMS = "other programs (os/exec)";

/** Each function by its name in the module, with a phrase for what it needs. */
const MISSING: readonly (readonly [string, string])[] = [
  ["os_exec.__Cmd_.Start", OTHER_PROGRAMS],
  ["os.StartProcess", OTHER_PROGRAMS],
  ["os.__Process_.signal", "signals"],
  ["os.Pipe", "pipes"],
  ["os_user.Current", "user accounts (os/user)"],
];

/** Go's `O_SYNC`, and where `syscall.Open` finds its flags: after the return address and the path. */
const O_SYNC = 0o10_000;
const OPEN_FLAGS_AT = 24;

/** Returns the phrase for a value of the global that the detours set; null while they have not. */
export const unsupportedFeatureOf = (mark: number): string | null => MISSING[mark - 1]?.[1] ?? null;

/**
 * Returns the detours of a program whose functions have these names. `global` is the number of the global for `unsupportedFeatureOf`.
 */
export function unsupportedWrappers(names: ReadonlyMap<number, string>, global: number): Wrapper[] {
  const flags = [...get(STACK_POINTER), OP.i64Load, 3, OPEN_FLAGS_AT];
  const notSync = [OP.i64Const, 0, OP.i64Const, ...signed(O_SYNC + 1), OP.i64Sub];
  const prefixes = new Map<string, readonly number[]>([
    ...MISSING.map(([name], i) => [name, [OP.i32Const, ...signed(i + 1), ...set(global)]] as const),
    ["syscall.Open", [...get(STACK_POINTER), ...flags, ...notSync, OP.i64And, OP.i64Store, 3, OPEN_FLAGS_AT]],
  ]);
  return [...names].flatMap(([callee, name]) => {
    const prefix = prefixes.get(name);
    // The 0 says that there are no local variables.
    return prefix ? [{ callee, from: /./, body: [0, ...prefix, ...call(callee), OP.end] }] : [];
  });
}

// What lets the goroutines of a test take turns although they never all wait. Go's runtime for WebAssembly has no
// thread that interrupts a goroutine, so the rewritten program does it: a “turn” is a fixed amount of work (see
// `code.ts`), and when one is used up, the running goroutine is asked to yield. A process gets turns only from a
// `WorkClock`. Without them nothing in this file has any effect.
//
// The functions here return WebAssembly code. A Go function takes the block to resume at, and returns 1 if its
// goroutine was suspended. Its caller pushes an 8-byte return address on Go's stack, which the function removes when it
// returns.

import { Writer } from "./binary.js";
import { signed } from "./code.js";
import { EMPTY, OP } from "./instructions.js";

/** The work in one turn. */
export const TURN = 400_000;

/** Go's globals with the stack pointer and with the address of the running goroutine. */
export const STACK_POINTER = 0;
export const GOROUTINE = 2;
/**
 * Where a goroutine has the limit of its stack, and its thread. A thread begins with the address of the scheduler's own
 * goroutine.
 */
export const STACK_LIMIT = 16;
export const THREAD = 48;
/**
 * This limit (`stackPreempt` in Go's runtime) makes a goroutine yield at the next call of a function that checks its
 * stack.
 */
export const STACK_PREEMPT = -1314;
const REQUEST_YIELD = [OP.i64Const, 0, OP.i64Const, ...signed(-STACK_PREEMPT), OP.i64Sub];

/** The numbers of the globals that the rewritten module has for turns. */
export interface TurnGlobals {
  readonly work: number;
  /** How many more turns the program may start. */
  readonly turns: number;
  /** The goroutine whose call of the host is answered at once; 0 if there is none. */
  readonly caller: number;
  /** A goroutine that has come to the end of a turn, and has neither waited nor ended since; 0 if none is known. */
  readonly runner: number;
  /** The goroutine that gets no further turn; 0 if there is none. */
  readonly excluded: number;
}

/** A new function that is called in place of one of Go's. */
export interface Wrapper {
  /** The number of Go's function. */
  readonly callee: number;
  /** Matches the names of the functions whose calls take the detour. */
  readonly from: RegExp;
  readonly body: readonly number[];
}

export const withNumber = (op: number, number: number) => [op, ...new Writer().number(number).written];
export const get = (global: number) => withNumber(OP.globalGet, global);
export const set = (global: number) => withNumber(OP.globalSet, global);
/** Calls a Go function from its start. */
export const call = (callee: number) => [OP.i32Const, 0, ...withNumber(OP.call, callee)];
/** Replaces the 64-bit address on the operand stack by the 64 bits that are `offset` bytes behind it. */
const load = (offset: number) => [OP.i32WrapI64, OP.i64Load, 3, offset];
/** Adds 8 to Go's stack pointer or subtracts 8, by the instruction `op`. */
export const moveStack = (op: number) => [...get(STACK_POINTER), OP.i32Const, 8, op, ...set(STACK_POINTER)];

/** Returns the code that starts the next turn, if there is one, and then returns 0 from the function that it is in. */
export const nextTurn = ({ work, turns, runner, excluded }: TurnGlobals): readonly number[] => [
  ...[...get(turns), OP.if, EMPTY, ...get(GOROUTINE), ...get(excluded), OP.i64Ne, OP.if, EMPTY],
  ...[...get(turns), OP.i32Const, 1, OP.i32Sub, ...set(turns)],
  ...[...get(work), OP.i64Const, ...signed(TURN), OP.i64Add, ...set(work)],
  // The scheduler's own goroutine cannot yield.
  ...[...get(GOROUTINE), ...get(GOROUTINE), ...load(THREAD), ...load(0), OP.i64Ne, OP.if, EMPTY],
  ...[...get(GOROUTINE), OP.i32WrapI64, ...REQUEST_YIELD, OP.i64Store, 3, STACK_LIMIT],
  ...[...get(runner), OP.i64Const, 0, OP.i64Eq, OP.if, EMPTY, ...get(GOROUTINE), ...set(runner), OP.end, OP.end],
  ...[OP.i32Const, 0, OP.return, OP.end, OP.end],
];

/**
 * Returns the detours of a program whose functions have these names. A call takes the first one that fits. A detour
 * that needs a function without a name is left out. The code `onBlock` runs when a goroutine waits or ends.
 */
export function wrappersOf(
  names: ReadonlyMap<number, string>,
  globals: TurnGlobals,
  onBlock: readonly number[],
): Wrapper[] {
  const numbers = new Map([...names].map(([number, name]) => [name, number]));
  const wrappers: Wrapper[] = [];
  const add = (name: string, from: RegExp, body: (callee: number) => readonly number[]) => {
    const callee = numbers.get(name);
    if (callee !== undefined) wrappers.push({ callee, from, body: body(callee) });
  };
  add("runtime.gopark", /^runtime\.handleEvent$/, (park) => parkUnlessCaller(park, globals));
  // To wait for the garbage collector is no pause of the program's own.
  add("runtime.gopark", /^(?!runtime\.gcParkAssist$)/, (park) => forgetRunnerAndCall(park, globals, onBlock));
  add("runtime.goexit1", /./, (exit) => forgetRunnerAndCall(exit, globals, onBlock));
  const yieldFunction = numbers.get("runtime.Gosched");
  // `Mutex.Unlock` uses the first, and the labs' `killed` the second. Go uses neither where a goroutine must not give
  // way.
  if (yieldFunction !== undefined)
    for (const name of ["sync_atomic.AddInt32", "sync_atomic.LoadInt32"])
      add(name, /./, (callee) => callAndYield(callee, yieldFunction, globals));
  return wrappers;
}

/** Returns the code after which the running goroutine is not the `runner`. */
const forgetRunner = (runner: number): readonly number[] => [
  ...[...get(GOROUTINE), ...get(runner), OP.i64Eq, OP.if, EMPTY],
  ...[OP.i64Const, 0, ...set(runner), OP.end],
];

/**
 * Returns a function that calls `callee`, with which a goroutine waits or ends. That goroutine is then no longer the
 * `runner`.
 */
const forgetRunnerAndCall = (
  callee: number,
  { runner }: TurnGlobals,
  onBlock: readonly number[],
): readonly number[] => [
  // No local variables.
  ...[0, ...forgetRunner(runner)],
  ...[...onBlock, ...call(callee), OP.end],
];

/**
 * Returns a function that parks a goroutine, unless it is the `caller`. The host answers a print or a use of a file
 * with an event, and Go parks the goroutine that has handled an event until all others wait. Among clients that never
 * wait, a print would never return.
 */
const parkUnlessCaller = (park: number, { caller, runner }: TurnGlobals): readonly number[] => [
  // No local variables.
  ...[0, ...get(GOROUTINE), ...get(caller), OP.i64Eq, OP.if, EMPTY],
  ...[...moveStack(OP.i32Add), OP.i32Const, 0, OP.return, OP.end],
  ...[...forgetRunner(runner), ...call(park), OP.end],
];

/**
 * Returns a function that calls `callee`, and then `yieldFunction` if the goroutine's turn is over. Atomic operations do not
 * check the stack, so a loop that only locks, looks and unlocks would never yield.
 */
const callAndYield = (callee: number, yieldFunction: number, { turns }: TurnGlobals): readonly number[] => [
  // No local variables.
  ...[0, ...call(callee), OP.if, EMPTY, OP.i32Const, 1, OP.return, OP.end],
  ...[...get(turns), OP.if, EMPTY, ...get(GOROUTINE), ...load(STACK_LIMIT), ...REQUEST_YIELD, OP.i64Eq, OP.if, EMPTY],
  // The return address is still there, and serves a second time.
  ...[...moveStack(OP.i32Sub), ...call(yieldFunction), OP.return, OP.end, OP.end],
  ...[OP.i32Const, 0, OP.end],
];

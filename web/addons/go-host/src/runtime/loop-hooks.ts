// The code through which a rewritten program tells `busy-waits.ts` about the passes of the user's loops and about Go's
// scheduler, and `synchronization.ts` about locks and channels. A “hook” calls the host, and does something only if the
// host answers with 1. So a process whose host never does runs as without them.
//
// The functions here return WebAssembly code; `preemption.ts` explains how Go's functions are called.

import { signed } from "./code.js";
import { EMPTY, F32, F64, I32, I64, OP } from "./instructions.js";
import { call, get, moveStack, STACK_POINTER, set, withNumber } from "./preemption.js";

/** What a program tells its host. Each value is also a bit of the global `hooks`, which switches that hook on. */
export const HOOK = {
  /**
   * The count of `passes` has run out. The answer 1 says that the host has suspended the goroutine. This hook is always
   * on.
   */
  pass: 1,
  /** A suspended goroutine goes on. This hook is always on. */
  resume: 2,
  /** The goroutine waits or ends. */
  block: 4,
  /** The goroutine calls `runtime.Gosched`. The answer 1 makes the call return at once. */
  gosched: 8,
  /** The goroutine makes another one runnable. */
  ready: 16,
  /** The goroutine yields. The answer 1 parks it. */
  yield: 32,
  /** The scheduler looks for a goroutine. The answer 1 says that the host has chosen one. */
  schedule: 64,
  /** The scheduler has found no goroutine. The answer 1 says that the host has chosen one. */
  idle: 128,
  /** The lab's code or a mutex is about to call `CompareAndSwapInt32`, or `AddInt32`. */
  swap: 256,
  add: 512,
  /** The lab's code is about to send on a channel. */
  send: 1024,
  /** A function starts with which a goroutine of the lab may begin. The global `loop` has its code position. */
  start: 2048,
  /** The lab's code is about to select. */
  select: 4096,
} as const;

/**
 * The import through which hooks call the host. Go passes it an address on a stack, which is never as low as a value of
 * `HOOK`.
 */
export const HOOK_IMPORT = "runtime.resetMemoryDataView";

/** The globals that the hooks add to a program, with their types. */
export const HOOK_GLOBALS = {
  hooks: I32,
  answer: I32,
  /** How many passes of the user's loops go by until the hook `pass` is called. */
  passes: I32,
  /** How often the user's code has called a function of `POLLS`. */
  polls: I32,
  /** The code position to which the loop of that pass jumps back. */
  loop: I32,
  /** The block from which it jumps, and above these 16 bits the number of the function's registers. */
  jump: I32,
  /** 1 if the next function that starts must load its registers from the stack. */
  restores: I32,
};

type Globals = Readonly<Record<keyof typeof HOOK_GLOBALS, number>>;

/**
 * Go keeps its registers in local variables. A hook stores them under the stack pointer, beneath two return addresses.
 */
export const MAX_REGISTERS = 48;
export const REGISTERS_GAP = 16;

/** The instructions that store and load a register, by its type. */
const ACCESS: Readonly<Record<number, { readonly store: number; readonly load: number }>> = {
  [I64]: { store: OP.i64Store, load: OP.i64Load },
  [F32]: { store: OP.f32Store, load: OP.f32Load },
  [F64]: { store: OP.f64Store, load: OP.f64Load },
};

/** The first parts of the paths of Go's own packages, and of the functions that its compiler makes. */
const STANDARD = `archive bufio bytes cmp compress container context crypto database debug embed encoding errors expvar flag fmt go hash html
  image index internal io iter log maps math mime net os path plugin reflect regexp runtime slices sort strconv strings structs sync syscall
  testing text time type unicode unique vendor weak`;
/**
 * The functions that are not the user's: Go's, ours, and those of Porcupine, which computes for long and polls a flag
 * meanwhile.
 */
const FOREIGN = new RegExp(`^(${STANDARD.split(/\s+/).join("|")})[._/]|^[^.]*$|splitbrain|porcupine\\.`);
/** The functions with which a loop looks at what other goroutines or the clock have done. */
const POLLS = /^((internal_)?sync[._]|time\.(Now|Since|Until)$|runtime\.(select|Gosched$|chanlen$))/;

const HOOK_BEFORE: Readonly<Record<string, number>> = {
  "sync_atomic.CompareAndSwapInt32": HOOK.swap,
  "sync_atomic.AddInt32": HOOK.add,
  "runtime.chansend1": HOOK.send,
  "runtime.selectgo": HOOK.select,
};

/** Returns true for the name of a function of the user, other than the course's network and encoding. */
export const isOfLab = (name: string): boolean => !FOREIGN.test(name) && !/lab(rpc|gob)\./.test(name);

/** What is inserted into one function. */
export interface Insertions {
  readonly atStart: readonly number[];
  readonly beforeCall?: (callee: number) => readonly number[];
  /** `position` is the code position to which Go's jump leads back, and `block` the block that the jump is in. */
  readonly beforeJumpBack?: (position: number, block: number) => readonly number[];
}

export class LoopHooks {
  readonly #names: ReadonlyMap<number, string>;
  readonly #globals: Globals;
  readonly #host: number;
  /** The code for the start of some of Go's functions, by name. */
  readonly #starts: ReadonlyMap<string, readonly number[]>;

  /**
   * Returns the hooks for a program with these function names; null if it lacks one that they need. `host` is the
   * number of `HOOK_IMPORT`.
   */
  static of(names: ReadonlyMap<number, string>, globals: Globals, host: number): LoopHooks | null {
    const numbers = new Map([...names].map(([number, name]) => [name, number]));
    const park = numbers.get("runtime.park_m");
    const needed = ["asyncPreempt", "asyncPreempt2", "goschedImpl", "findRunnable", "beforeIdle"];
    if (host < 0 || park === undefined || !needed.every((name) => numbers.has(`runtime.${name}`))) return null;
    return new LoopHooks(names, globals, host, park);
  }

  private constructor(names: ReadonlyMap<number, string>, globals: Globals, host: number, park: number) {
    this.#names = names;
    this.#globals = globals;
    this.#host = host;
    const leave = [...moveStack(OP.i32Add), OP.i32Const, 0, OP.return];
    this.#starts = new Map([
      ["runtime.asyncPreempt", [...this.#ask(HOOK.resume), OP.return]],
      ["runtime.Gosched", this.#atStart(HOOK.gosched, leave)],
      ["runtime.ready", this.#atStart(HOOK.ready, [])],
      // Both functions take the goroutine as their first argument, and never return.
      ["runtime.goschedImpl", this.#atStart(HOOK.yield, [...call(park), OP.return])],
      ["runtime.findRunnable", this.#atStart(HOOK.schedule, leave)],
      ["runtime.beforeIdle", this.#atStart(HOOK.idle, leave)],
    ]);
  }

  /** Returns the code that calls a hook if it is on, and then runs `action` if the answer is 1. */
  hook(hook: number, action: readonly number[] = []): readonly number[] {
    return [
      ...[...get(this.#globals.hooks), OP.i32Const, ...signed(hook), OP.i32And, OP.if, EMPTY],
      ...[...this.#ask(hook), OP.if, EMPTY, ...action, OP.end, OP.end],
    ];
  }

  /**
   * Returns what is inserted into the function with this number, whose local variables have the types `locals`;
   * undefined if nothing is. `index` is its number without the imports, as in a code position.
   */
  insertionsFor(number: number, index: number, locals: readonly number[]): Insertions | undefined {
    const name = this.#names.get(number) ?? "";
    const atStart = this.#starts.get(name);
    if (atStart) return { atStart };
    const beforeCall = (callee: number) => {
      const hook = HOOK_BEFORE[this.#names.get(callee) ?? ""];
      return hook === undefined ? [] : this.hook(hook);
    };
    if (/^(internal_)?sync\.__(RW)?Mutex_\./.test(name)) return { atStart: [], beforeCall };
    const ofLoops = FOREIGN.test(name) ? undefined : this.#insertionsForUser(locals);
    if (!isOfLab(name)) return ofLoops;
    // The compiler wraps the call of each `go` statement that has a receiver or arguments.
    const start = /\.(gowrap|func)?\d+$/.test(name)
      ? [OP.i32Const, ...signed((index & 0x7fff) << 16), ...set(this.#globals.loop), ...this.#atStart(HOOK.start, [])]
      : [];
    return {
      ...ofLoops,
      atStart: [...(ofLoops?.atStart ?? []), ...start],
      beforeCall: (callee) => [...(ofLoops?.beforeCall?.(callee) ?? []), ...beforeCall(callee)],
    };
  }

  /** A function that is resumed in a later block has passed its hook already. */
  #atStart(hook: number, action: readonly number[]): readonly number[] {
    return [OP.localGet, 0, OP.i32Eqz, OP.if, EMPTY, ...this.hook(hook, action), OP.end];
  }

  #insertionsForUser(locals: readonly number[]): Insertions | undefined {
    const { passes, polls, loop, jump, restores } = this.#globals;
    const stores: number[] = [];
    const loads: number[] = [];
    let count = 0;
    for (const [i, type] of locals.entries()) {
      // The one variable of 32 bits is a copy of the stack pointer, which every start of the function renews.
      if (type === I32) continue;
      const access = ACCESS[type];
      if (access === undefined || ++count > MAX_REGISTERS) return undefined;
      const address = [...get(STACK_POINTER), OP.i32Const, ...signed(REGISTERS_GAP + 8 * count), OP.i32Sub];
      // The variable 0 is the parameter. The two zeros are the alignment and the offset.
      stores.push(...address, ...withNumber(OP.localGet, i + 1), access.store, 0, 0);
      loads.push(...address, access.load, 0, 0, ...withNumber(OP.localSet, i + 1));
    }
    const store = (global: number, value: number) => [OP.i32Const, ...signed(value), ...set(global)];
    const change = (global: number, op: number) => [...get(global), OP.i32Const, 1, op, ...set(global)];
    return {
      atStart: [...get(restores), OP.if, EMPTY, ...loads, ...store(restores, 0), OP.end],
      beforeCall: (callee) => (POLLS.test(this.#names.get(callee) ?? "") ? change(polls, OP.i32Add) : []),
      beforeJumpBack: (position, block) => [
        ...[...change(passes, OP.i32Sub), ...get(passes), OP.i32Const, 0, OP.i32LeS, OP.if, EMPTY],
        ...[...stores, ...store(loop, position), ...store(jump, (count << 16) | block)],
        ...[...this.#ask(HOOK.pass), OP.if, EMPTY, OP.i32Const, 1, OP.return, OP.end, OP.end],
      ],
    };
  }

  /** Returns the code that calls the host, and leaves the answer on the operand stack. */
  #ask(hook: number): readonly number[] {
    return [OP.i32Const, ...signed(hook), ...withNumber(OP.call, this.#host), ...get(this.#globals.answer)];
  }
}

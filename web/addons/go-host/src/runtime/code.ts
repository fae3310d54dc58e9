// Rewrites the code of one function, so that the host decides how long a program may run and how much memory it sees.
//
// Every way back in the code, that is every further pass of a loop, uses up work: as much as the passed code is long.
// Without work left, the program traps. That is nearly as good as counting instructions, and costs less than 3 % of the
// time.

import { MalformedModule, Reader, type Writer } from "./binary.js";
import { EMPTY, OP, skipOperands } from "./instructions.js";
import type { Insertions } from "./loop-hooks.js";
import { Nesting } from "./nesting.js";

/** What each pass of a loop uses up besides its length, so that even an empty loop is soon stopped. */
const LOOP_PASS_COST = 10;
/**
 * What a pass of Go's scheduler uses up besides its length. It is a short loop that runs one goroutine after another,
 * and each takes long. Without this, a program that waits with `runtime.Gosched()` would run for half a minute.
 */
const SCHEDULER_PASS_COST = 1000;
/** The most local variables that browsers allow in a function. */
const MAX_LOCALS = 50_000;

/** The numbers of what the rewritten module has in addition, as they are written in the binary. */
export interface Additions {
  /** The global that holds the work that is left. */
  readonly work: Uint8Array;
  /** The global that holds the size of the memory as the program sees it. */
  readonly pages: Uint8Array;
  /** The function that grows the memory. */
  readonly grow: Uint8Array;
  /** The function that decides whether a program without work left stops at a code position. */
  readonly stops: Uint8Array;
  /**
   * Returns the function that is called in place of `callee` in the function being rewritten; undefined if the call
   * stays as it is.
   */
  readonly wrapperCall: (callee: number, functionIndex: number) => Uint8Array | undefined;
  /** Returns the hooks of a function whose local variables have the types `locals`; undefined if it gets none. */
  readonly insertions: (functionIndex: number, locals: readonly number[]) => Insertions | undefined;
}

/**
 * Copies a function's body from `code` to `out` with two changes: each backward branch first uses up work, and
 * `memory.size`, `memory.grow` and a few calls are replaced by the `additions`. `Nesting` tracks the open blocks, to
 * find out where a branch leads.
 */
export function rewriteBody(code: Reader, functionIndex: number, additions: Additions, out: Writer): void {
  const { pages, grow } = additions;
  let copied = code.at;
  /**
   * Copies the code up to offset `before` to the output, appends `bytes`, and sets copying to resume at offset `after`.
   */
  const insert = (before: number, bytes: readonly number[], after: number) => {
    out.append(code.bytes.subarray(copied, before)).append(bytes);
    copied = after;
  };

  const hooks = additions.insertions(functionIndex, readLocals(code));
  if (hooks) insert(code.at, hooks.atStart, code.at);
  const nesting = new Nesting();
  /** The constant that the last instruction gave; -1 if it gave none. */
  let constant = -1;
  /** The last call of a function that is known only when the program runs. */
  let indirectCall = -1;
  /**
   * Inserts instructions that use up work before the backward branch at offset `branch`, which leads to offset
   * `target`. Go's scheduler costs more. It is recognized as a loop with an indirect call that is not in the one loop
   * through which Go compiles a function's jumps.
   */
  const spendBefore = (branch: number, target: number) => {
    const isScheduler = !nesting.hasJumps && indirectCall > target;
    const cost = branch - target + (isScheduler ? SCHEDULER_PASS_COST : LOOP_PASS_COST);
    // `nesting.block` is the number of the block to which the jump leads. With the function's number it names a
    // position in the code.
    const position = ((functionIndex & 0x7fff) << 16) | nesting.block;
    insert(branch, spendInstructions(additions, cost, position), branch);
    if (hooks?.beforeJumpBack && nesting.isJump)
      insert(branch, hooks.beforeJumpBack(position, nesting.currentBlock), branch);
  };
  while (!code.isAtEnd) {
    const start = code.at;
    const op = code.byte();
    const previousConstant = constant;
    constant = -1;
    switch (op) {
      case OP.i32Const:
        constant = smallConstant(code);
        break;
      case OP.localSet:
        // Go jumps by storing the target block's number in a local variable. `nesting` keeps that number until `forget`
        // below.
        nesting.set(code.number(), previousConstant);
        // The branch of a jump follows at once, so nothing may forget what was set.
        continue;
      case OP.block:
      case OP.if:
        code.skipNumber();
        nesting.open();
        break;
      case OP.loop:
        code.skipNumber();
        nesting.openLoop(code);
        break;
      case OP.end:
        nesting.close(code.at);
        break;
      case OP.branch:
      case OP.branchIf: {
        const label = code.number();
        const target = nesting.targetOf(label);
        if (target !== null) spendBefore(start, target);
        // Go sends even a forward jump through its branch table. A direct branch saves that, and a function without
        // loops is left with none.
        const shortcut = nesting.shortcutOf(label);
        if (shortcut !== null) {
          insert(start, [op], code.at);
          out.number(shortcut);
        }
        break;
      }
      case OP.branchTable: {
        let target: number | null = null;
        // A table has `count` labels and a default one. It uses up work if any of them leads backward.
        for (let count = code.number(); count >= 0; count--) target = nesting.targetOf(code.number()) ?? target;
        if (target !== null) spendBefore(start, target);
        break;
      }
      case OP.call: {
        const callee = code.number();
        if (hooks?.beforeCall) insert(start, hooks.beforeCall(callee), start);
        const wrapperCall = additions.wrapperCall(callee, functionIndex);
        if (wrapperCall) insert(start, [OP.call, ...wrapperCall], code.at);
        break;
      }
      case OP.callIndirect:
        indirectCall = start;
        skipOperands(op, code);
        break;
      case OP.memorySize:
        code.skipNumber();
        insert(start, [OP.globalGet, ...pages], code.at);
        break;
      case OP.memoryGrow:
        code.skipNumber();
        insert(start, [OP.call, ...grow], code.at);
        break;
      default:
        skipOperands(op, code);
    }
    nesting.forget();
  }
  out.append(code.bytes.subarray(copied, code.end));
}

/**
 * Returns the instructions that subtract `amount` from the work left. If none is left, they trap, provided that `stops`
 * accepts `position`: the function's number in the upper 16 bits, and the block's in the lower.
 */
const spendInstructions = ({ work, stops }: Additions, amount: number, position: number): readonly number[] => [
  ...[OP.globalGet, ...work, OP.i64Const, ...signed(amount), OP.i64Sub, OP.globalSet, ...work],
  ...[OP.globalGet, ...work, OP.i64Const, 0, OP.i64LtS, OP.if, EMPTY],
  ...[OP.i32Const, ...signed(position), OP.call, ...stops, OP.if, EMPTY, OP.unreachable, OP.end, OP.end],
];

/**
 * Reads the declarations of a function's local variables, and returns the type of each. A group of them is a count and
 * a type.
 */
function readLocals(code: Reader): number[] {
  const types: number[] = [];
  for (let groups = code.number(); groups > 0; groups--) {
    const count = code.number();
    const type = code.number();
    if (types.length + count > MAX_LOCALS) throw new MalformedModule("a function has too many variables");
    for (let i = 0; i < count; i++) types.push(type);
  }
  return types;
}

/** Encodes a number that is not negative as signed LEB128, the form of an instruction's constant. */
export function signed(value: number): readonly number[] {
  const bytes: number[] = [];
  let rest = value;
  while (rest >= 0x40) {
    bytes.push((rest & 0x7f) | 0x80);
    rest >>= 7;
  }
  return [...bytes, rest];
}

/** Reads the operand of `i32.const`. Returns -1 if it is negative or takes more than three bytes. */
function smallConstant(code: Reader): number {
  const start = code.at;
  code.skipNumber();
  const isNegative = ((code.bytes[code.at - 1] ?? 0) & 0x40) !== 0;
  if (code.at - start > 3 || isNegative) return -1;
  return new Reader(code.bytes, start, code.at).number();
}

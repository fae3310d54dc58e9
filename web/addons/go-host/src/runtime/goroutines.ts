// Reads and changes goroutines in the memory of a program that is in a hook (see `loop-hooks.ts`). The layouts are
// those of `g` and `m` in Go's runtime.
//
// On other systems a signal interrupts a loop: `asyncPreempt` saves the registers on the stack, and calls
// `asyncPreempt2`, which yields. The garbage collector knows the first function, and takes every word in its
// caller's frame for a possible pointer. Programs for WebAssembly contain both functions but never call them. So the
// host writes the frames of such an interruption.

import { FIRST_POSITION, type LineTable } from "./lines.js";
import { MAX_REGISTERS, REGISTERS_GAP } from "./loop-hooks.js";
import type { Machine } from "./machine.js";
import { STACK_LIMIT, STACK_PREEMPT, THREAD } from "./preemption.js";

/** Where a goroutine has the two ends of its stack. */
export const STACK = { low: 0, high: 8 };
/**
 * The range in which a goroutine has its status, depending on the version of Go. Only pointers and zeros precede the
 * status there.
 */
const STATUS_RANGE = { from: 112, to: 192 };
const STATUS = { runnable: 1, running: 2 };
/** How far the goroutine's number and the reason of a wait are behind the status. */
const ID = 8;
const WAIT_REASON = 32;
/** Upper bounds for the sizes of a goroutine and of a thread. */
const GOROUTINE_BYTES = 512;
const THREAD_BYTES = 2048;
/**
 * Where `findRunnable` and `beforeIdle` have their results, from the stack pointer at their start: a goroutine, then
 * flags.
 */
export const RESULTS = { schedule: 8, idle: 24 };

/** The code positions of the frames of an interruption. */
interface Interruption {
  readonly preempt: number;
  readonly yieldFunction: number;
  /**
   * `asyncPreempt` has no frame here, so any function with a frame of the right size stands in for it. That function
   * never runs.
   */
  readonly spacer: { readonly position: number; readonly size: number };
  /** Where a goroutine has its status. */
  readonly status: number;
}

const interruptions = new WeakMap<LineTable, Interruption | null>();

export class Goroutines {
  readonly #machine: Machine;
  readonly #lines: LineTable;

  constructor(machine: Machine, lines: LineTable) {
    this.#machine = machine;
    this.#lines = lines;
  }

  /** The address of the running goroutine. */
  get current(): number {
    return Number(this.#machine.named.goroutine.value);
  }

  /** The number that the running goroutine has in stack traces; 0 if it is not known. Unlike an address, it is never reused. */
  get id(): number {
    return this.canSuspend ? this.#addressAt(this.current + this.#interruption.status + ID) : 0;
  }

  /** In the hook `yield`, the goroutine that yields. The running one is the scheduler's. */
  get yielding(): number {
    return this.#addressAt(this.#machine.stackPointer() + 8);
  }

  /** Whether this version of Go lets the host suspend the running goroutine. */
  get canSuspend(): boolean {
    if (!interruptions.has(this.#lines)) interruptions.set(this.#lines, this.#findInterruption());
    return interruptions.get(this.#lines) !== null;
  }

  /** Returns true if the goroutine has been asked to yield, and has not done so yet. */
  isAskedToYield(goroutine: number): boolean {
    return this.#machine.view.getInt32(goroutine + STACK_LIMIT, true) === STACK_PREEMPT;
  }

  /** Makes the goroutine yield at its next call of a function that checks its stack. */
  askToYield(goroutine: number): void {
    this.#machine.view.setBigInt64(goroutine + STACK_LIMIT, BigInt(STACK_PREEMPT), true);
  }

  /** Like `askToYield`, for a goroutine that is then parked. */
  askToWait(goroutine: number): void {
    this.askToYield(goroutine);
    this.#clearWaitReason(goroutine);
  }

  /** Returns a hash of the running goroutine's stack and of its `registers` registers. */
  hash(goroutine: number, registers: number): number {
    const { view } = this.#machine;
    const top = this.#machine.stackPointer();
    let hash = top;
    const absorb = (from: number, to: number) => {
      for (let at = from; at < to; at += 4) {
        hash = Math.imul(hash ^ view.getInt32(at, true), 0x9e3779b1);
        hash ^= hash >>> 15;
      }
    };
    absorb(top - REGISTERS_GAP - 8 * registers, top - REGISTERS_GAP);
    absorb(top, this.#addressAt(goroutine + STACK.high));
    return hash;
  }

  /**
   * Returns a copy of the memory, without what the runtime changes under the running goroutine: its free stack, and its
   * random generator.
   */
  copyMemory(goroutine: number): Int32Array {
    const copy = this.#machine.bytes.slice(0, this.#machine.size);
    const thread = this.#addressAt(goroutine + THREAD);
    copy.fill(0, this.#addressAt(goroutine + STACK.low), this.#machine.stackPointer());
    copy.fill(0, goroutine, goroutine + GOROUTINE_BYTES);
    copy.fill(0, thread, thread + THREAD_BYTES);
    return new Int32Array(copy.buffer);
  }

  /** Interrupts the running goroutine, so that it yields, and later goes on at the code position `position`. */
  suspend(goroutine: number, position: number): void {
    const { preempt, yieldFunction, spacer } = this.#interruption;
    const { view, named } = this.#machine;
    let top = this.#machine.stackPointer();
    const push = (address: number) => {
      top -= 8;
      view.setBigUint64(top, BigInt(FIRST_POSITION + address), true);
    };
    push(position);
    push(preempt);
    top -= spacer.size;
    push(spacer.position);
    push(preempt);
    named.stack.value = top;
    // When all functions have returned, Go goes on at the address under the stack pointer.
    push(yieldFunction);
    this.#clearWaitReason(goroutine);
  }

  /** Removes the frames of the interruption, when `asyncPreempt2` has returned. */
  resume(): void {
    const { named } = this.#machine;
    named.stack.value += this.#interruption.spacer.size + 3 * 8;
    named.restores.value = 1;
  }

  /** Makes a parked goroutine the result of the scheduler's function that is in a hook. */
  choose(goroutine: number, hook: keyof typeof RESULTS): void {
    const { view } = this.#machine;
    const results = this.#machine.stackPointer() + RESULTS[hook];
    view.setBigUint64(results, BigInt(goroutine), true);
    view.setUint16(results + 8, 0, true);
    // The caller of `beforeIdle` changes the status itself.
    if (hook === "schedule") view.setUint32(goroutine + this.#interruption.status, STATUS.runnable, true);
  }

  /** Go never clears the reason, and a stack trace would show that of an earlier wait. */
  #clearWaitReason(goroutine: number): void {
    this.#machine.view.setUint8(goroutine + this.#interruption.status + WAIT_REASON, 0);
  }

  get #interruption(): Interruption {
    const interruption = interruptions.get(this.#lines);
    if (!interruption) throw new Error("a goroutine is suspended only after `canSuspend`");
    return interruption;
  }

  #findInterruption(): Interruption | null {
    const preempt = this.#lines.positionOf("runtime.asyncPreempt");
    const yieldFunction = this.#lines.positionOf("runtime.asyncPreempt2");
    // Go keeps about 650 bytes of a stack free for functions that do not check it.
    const spacer = this.#lines.runtimeFrameOfSize(8 * MAX_REGISTERS, 8 * MAX_REGISTERS + 96);
    if (preempt === null || yieldFunction === null || spacer === null) return null;
    for (let status = STATUS_RANGE.from; status < STATUS_RANGE.to; status += 8)
      if (this.#addressAt(this.current + status) === STATUS.running) return { preempt, yieldFunction, spacer, status };
    return null;
  }

  #addressAt(at: number): number {
    return this.#machine.view.getUint32(at, true);
  }
}

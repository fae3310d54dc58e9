// Watches a goroutine pass by pass, to find out whether it only repeats itself. Meanwhile the clock stands still for it
// and `runtime.Gosched` does nothing, so a loop that waits for a time or yields repeats itself too.

import type { Goroutines } from "./goroutines.js";

/** One jump back in a loop of the user. */
export interface Pass {
  /** The code position to which it leads, and the block that it is in. */
  readonly position: number;
  readonly block: number;
  /** The stack pointer, which is higher in a caller than in its callee. */
  readonly depth: number;
  readonly registers: number;
}

/** The jumps of a loop and of the loops inside it. */
export interface Cycle {
  readonly head: Pass;
  readonly positions: ReadonlySet<number>;
}

/**
 * The result of a search: with `repeats`, the goroutine would go through the cycle for ever if nothing else happened.
 */
export interface Finding {
  readonly cycle: Cycle;
  readonly repeats: boolean;
}

export class RepetitionSearch {
  /** Whether the memory has been copied, which takes some milliseconds. */
  hasCopied = false;
  readonly #goroutines: Goroutines;
  readonly #goroutine: number;
  readonly #maxPasses: number;
  readonly #passes: Pass[] = [];
  /** The index of the first pass with each hash. */
  readonly #seen = new Map<number, number>();
  /** The memory at the first pass whose hash came a second time. */
  #candidate: { readonly hash: number; readonly from: number; readonly memory: Int32Array } | null = null;

  constructor(goroutines: Goroutines, goroutine: number, maxPasses: number) {
    this.#goroutines = goroutines;
    this.#goroutine = goroutine;
    this.#maxPasses = maxPasses;
  }

  /** Takes the next pass. Returns null while the search goes on. */
  add(pass: Pass): Finding | null {
    const hash = this.#goroutines.hash(this.#goroutine, pass.registers) ^ pass.position;
    const index = this.#passes.push(pass) - 1;
    if (this.#candidate?.hash === hash) {
      const { from, memory } = this.#candidate;
      const repeats = areEqual(memory, this.#goroutines.copyMemory(this.#goroutine));
      return { cycle: cycleOf(this.#passes.slice(from)), repeats };
    }
    if (index >= (this.hasCopied ? 2 : 1) * this.#maxPasses) return this.giveUp();
    const first = this.#seen.get(hash);
    if (first === undefined) this.#seen.set(hash, index);
    else if (this.#candidate === null) {
      this.#candidate = { hash, from: first, memory: this.#goroutines.copyMemory(this.#goroutine) };
      this.hasCopied = true;
    }
    return null;
  }

  /** Returns what is known without a repetition; null if no pass was seen. */
  giveUp(): Finding | null {
    return this.#passes.length > 0 ? { cycle: cycleOf(this.#passes), repeats: false } : null;
  }
}

/** The head is the jump of the outermost loop: in the outermost function, it leads to the earliest block. */
function cycleOf(passes: readonly Pass[]): Cycle {
  const head = passes.reduce((best, pass) =>
    (best.depth - pass.depth || pass.position - best.position) < 0 ? pass : best,
  );
  return { head, positions: new Set(passes.map(({ position }) => position)) };
}

function areEqual(a: Int32Array, b: Int32Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

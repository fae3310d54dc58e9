// The blocks and loops around a place in the code of a function, and where a branch leads back to.
//
// Go compiles all loops of a function into one, and all jumps into passes of it:
//
//     loop  block block block  (go to the end of one of the blocks, by a number in a local variable)  end …  end …  end …  end
//
// A jump sets the variable and branches to the loop. Most jumps lead forward, and the few others lead back to the end
// of an earlier block, not to the start of the loop. So the number that was set must be looked at.

import { Reader } from "./binary.js";
import { EMPTY, OP } from "./instructions.js";

/** The state of the one loop through which Go compiles all jumps of a function (“Go's loop of all jumps”). */
interface Jumps {
  /** How many blocks and loops are open around its content. */
  readonly depth: number;
  /** How many blocks it begins with. */
  readonly count: number;
  /** The local variable that says where a jump leads. */
  readonly variable: number;
  /** The block behind whose end a jump leads, for each value of the variable. */
  readonly blocks: readonly number[];
  /** Where the blocks that have ended end. */
  readonly ends: number[];
  /** How many blocks and loops are open around the code after the last of these ends. */
  level: number;
}

/** What is open and no loop. */
const BLOCK = -1;

export class Nesting {
  /** Where each open loop starts, from the outermost one on; `BLOCK` for a block. */
  readonly #loopStarts: number[] = [];
  #jumps: Jumps | null = null;
  /** The value that the last instruction has put into the variable of jumps. */
  #jumpNumber = -1;

  /** Whether the code is in Go's loop of all jumps. */
  get hasJumps(): boolean {
    return this.#jumps !== null;
  }

  /** Whether the next branch is one of Go's jumps, with a known target. */
  get isJump(): boolean {
    return this.#jumpNumber >= 0;
  }

  /**
   * The number that was just stored in the variable of jumps, which selects the next branch's target; 0 if it is not
   * known.
   */
  get block(): number {
    return Math.max(0, this.#jumpNumber);
  }

  /** The last number of a block that begins in the same place as the code here; 0 outside Go's loop of all jumps. */
  get currentBlock(): number {
    // The last entry of the branch table is its default.
    return Math.max(0, this.#jumps?.blocks.lastIndexOf(this.#jumps.ends.length - 1, -2) ?? 0);
  }

  /** Opens a block or an `if`. */
  open(): void {
    this.#loopStarts.push(BLOCK);
  }

  /**
   * Opens a loop whose content begins at `code.at`. If it is Go's loop of all jumps, advances `code` past the branch
   * table.
   */
  openLoop(code: Reader): void {
    this.#loopStarts.push(code.at);
    if (this.#jumps === null) this.#jumps = this.#readJumps(code);
  }

  /** Closes the innermost block or loop. `at` is the byte offset after its `end`. */
  close(at: number): void {
    this.#loopStarts.pop();
    const depth = this.#loopStarts.length;
    if (this.#jumps === null || depth >= this.#jumps.level) return;
    // One of the blocks of Go's loop, or the loop itself, has ended. Its end is a possible target of jumps.
    this.#jumps.level = depth;
    this.#jumps.ends.push(at);
    if (depth < this.#jumps.depth) this.#jumps = null;
  }

  /**
   * Records that `constant` (-1 if unknown) is stored in a local variable. Only the variable that selects a jump's
   * target matters.
   */
  set(variable: number, constant: number): void {
    this.#jumpNumber = variable === this.#jumps?.variable ? constant : -1;
  }

  /** Forgets the constant that `set` noted. It holds only for the instruction right after it. */
  forget(): void {
    this.#jumpNumber = -1;
  }

  /**
   * Returns the byte offset to which a branch leads back; null if it leads forward. The `label` 0 means the innermost
   * block or loop.
   */
  targetOf(label: number): number | null {
    const labelDepth = this.#loopStarts.length - 1 - label;
    const start = this.#loopStarts[labelDepth] ?? BLOCK;
    if (start === BLOCK) return null;
    if (this.#jumps === null || labelDepth !== this.#jumps.depth - 1) return start;
    // One of Go's jumps leads back only if its target block has already ended. An unknown target counts as the loop's
    // start.
    const block = this.#jumps.blocks[this.#jumpNumber];
    return block === undefined ? start : (this.#jumps.ends[block] ?? null);
  }

  /**
   * If a branch to `label` is one of Go's jumps and leads forward, returns the label of the block behind which it
   * arrives; else null.
   */
  shortcutOf(label: number): number | null {
    const innermost = this.#loopStarts.length - 1;
    if (this.#jumps === null || innermost - label !== this.#jumps.depth - 1) return null;
    const { blocks, ends, depth, count } = this.#jumps;
    const block = blocks[this.#jumpNumber];
    // The block 0 is the innermost, and ends first.
    return block === undefined || block < ends.length || block >= count
      ? null
      : innermost - (depth + count - 1 - block);
  }

  /**
   * If Go's loop of all jumps begins here, reads its blocks and its branch table. Else returns null and leaves `code`
   * as it is.
   */
  #readJumps(code: Reader): Jumps | null {
    const ahead = new Reader(code.bytes, code.at, code.end);
    let count = 0;
    let op = ahead.byte();
    for (; op === OP.block; op = ahead.byte()) {
      if (ahead.byte() !== EMPTY) return null;
      count++;
    }
    if (count === 0 || op !== OP.localGet) return null;
    const variable = ahead.number();
    if (ahead.byte() !== OP.branchTable) return null;
    const blocks: number[] = [];
    for (let i = ahead.number(); i >= 0; i--) blocks.push(ahead.number());
    code.at = ahead.at;
    const depth = this.#loopStarts.length;
    for (let i = 0; i < count; i++) this.open();
    return { depth, count, variable, blocks, ends: [], level: depth + count };
  }
}

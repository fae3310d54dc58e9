// The lines of the source code in which a stopped program stands. Go keeps a table of them in every program's memory,
// for its own traces (`pcHeader` and `_func` in its runtime; the format is that of Go 1.20 and later).
//
// A code position is the number of a function in the upper 16 bits, and the number of a block within it in the lower
// ones.

import { Reader } from "./binary.js";
import { addressOfTrees } from "./inlining.js";
import type { Machine } from "./machine.js";

/** The first bytes of the table: its version, and the sizes of an instruction and of an address. */
const MAGIC = 0x0801_0000_ffff_fff1n;
/** Go counts its functions from this position on, in the table and in the return addresses on its stacks. */
export const FIRST_POSITION = 0x1000 << 16;
const MAX_FRAMES = 20;

/** Where the header has the number of functions and the start of each part. */
const HEADER = { count: 8, names: 32, units: 40, files: 48, values: 56, functions: 64 };
/**
 * Where the record of a function has its name, its tables of values by block, its list of files, its special role, and
 * its further data.
 */
const FUNCTION = {
  name: 4,
  frameSize: 16,
  file: 20,
  line: 24,
  tableCount: 28,
  unit: 32,
  kind: 40,
  dataCount: 43,
  tables: 44,
  inlinedCall: 52,
};
/**
 * Which of a function's further tables and data are about inlined calls, and the layout of an entry in its tree of
 * them.
 */
const INLINED = { table: 2, data: 3, size: 16, name: 4, callerBlock: 8 };
const NOT_INLINED = -1;
const UNKNOWN_LINE = 1;

/** A line of the source code, with the full name of its function. */
export interface Place {
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

interface Call extends Place {
  /** Its entry in the tree of inlined calls. */
  readonly index: number;
}

/** Returns the name of a function without its package and its receiver. */
export const shortName = (name: string): string => name.replace(/^(.*\/)?[^.]*\.(\(.*?\)\.)?/, "");

/** Returns “function (file:line)”, without the package, the receiver and the folder. `qualifier` stands before the file. */
export const placeOf = ({ name, file, line }: Place, qualifier: string): string =>
  `${shortName(name)} (${qualifier}${file.slice(file.lastIndexOf("/") + 1)}:${line})`;

const folderOf = (file: string) => file.slice(0, file.lastIndexOf("/"));

export class LineTable {
  /** The code positions of the user's own package. Go puts the functions of a package together. */
  readonly own: { readonly from: number; readonly to: number };
  /** The whole memory. `#bytes` and `#view` begin at the table. */
  readonly #memory: DataView;
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  /** The address of each function's record, by the function's number. */
  readonly #records = new Map<number, number>();

  /** Where the trees of inlined calls begin; null if they were not found. */
  readonly #trees: number | null;

  /** Reads the table from a machine in which the program has not started; null if it has none of a known format. */
  static of({ bytes, view, size }: Machine): LineTable | null {
    for (let at = 0; at + 8 <= size; at += 8)
      if (bytes[at] === 0xf1 && view.getBigUint64(at, true) === MAGIC)
        try {
          return new LineTable(bytes.slice(0, size), at);
        } catch {
          // Other data begins with the same bytes.
        }
    return null;
  }

  /**
   * Indexes the functions of the table at the address `header` in `memory`, and finds the user's package: the one with
   * splitbrain_test.go in it.
   */
  private constructor(memory: Uint8Array, header: number) {
    this.#memory = new DataView(memory.buffer);
    this.#bytes = memory.subarray(header);
    this.#view = new DataView(memory.buffer, header);
    const count = this.#uint32At(HEADER.count);
    const table = this.#uint32At(HEADER.functions);
    // Older versions of Go list positions here, and newer ones the numbers of functions.
    const shift = this.#uint32At(table + 8 * (count - 1)) > 0xffff ? 16 : 0;
    // Each entry of the list has 8 bytes: the function, then the offset of its record.
    for (let at = table; at < table + 8 * count; at += 8)
      this.#records.set((this.#uint32At(at) >>> shift) - (FIRST_POSITION >>> 16), table + this.#uint32At(at + 4));
    this.#trees = addressOfTrees(this.#memory, header, header + this.#uint32At(HEADER.names), (at) =>
      this.#areTreesAt(at),
    );
    const files = [...this.#records].map(([number, record]) => ({ number, file: this.#fileAtBlock(record, 0) }));
    const ourTestFile = files.find(({ file }) => file.endsWith("/splitbrain_test.go"));
    const numbers = files
      .filter(({ file }) => ourTestFile && folderOf(file) === folderOf(ourTestFile.file))
      .map(({ number }) => number);
    // If the user's package is not found, the range covers all functions.
    this.own = { from: (numbers[0] ?? 0) << 16, to: ((numbers.at(-1) ?? 0x7ffe) + 1) << 16 };
  }

  /**
   * Returns the stack trace of the goroutine that was stopped in a loop, in Go's own format. It starts at the position
   * `stoppedAt`, and follows the return addresses on Go's stack for at most `maxFrames` frames.
   */
  trace(machine: Machine, maxFrames = MAX_FRAMES): string {
    return this.#trace(machine, maxFrames, (record, block) => this.#callsAt(record, block));
  }

  /**
   * Like `trace`, but code that was inlined from the same package has the caller's name and the callee's line. The text
   * is part of the runs that earlier releases saved.
   */
  traceOfOlderRun(machine: Machine): string {
    return this.#trace(machine, MAX_FRAMES, (record, last) => {
      const folder = folderOf(this.#fileAtBlock(record, 0));
      let block = last;
      while (block > 0 && folderOf(this.#fileAtBlock(record, block)) !== folder) block--;
      return [this.#callAt(record, block, NOT_INLINED, this.#nameOf(record))];
    });
  }

  /**
   * Returns “function (file:line)” for the loop that jumps from the block `from` back to the code position `position`.
   */
  placeOfLoop(position: number, from: number): string {
    const record = this.#records.get(position >>> 16);
    if (record === undefined) return "an unknown function";
    // Both ends of the jump may be in inlined calls. The loop is in the innermost call that they share, and begins at
    // the earlier line.
    const ends = [position & 0xffff, from].map((block) => this.#callsAt(record, block));
    const shared = ends.flatMap(
      (calls) => calls.find(({ index }) => ends.every((others) => others.some((other) => other.index === index))) ?? [],
    );
    const [first] = shared.filter(({ line }) => line > UNKNOWN_LINE).sort((a, b) => a.line - b.line);
    if (first !== undefined) return placeOf(first, "");
    // The compiler gives a loop without a condition and a body no line, so the code before it stands in.
    let block = position & 0xffff;
    while (block > 0 && this.#valueAtBlock(record + FUNCTION.line, block) <= UNKNOWN_LINE) block--;
    return placeOf(this.#callsAt(record, block).at(-1) as Call, "near ");
  }

  /** Returns the calls that are active at a code position, the innermost first, and the size of their frame. */
  frameAt(position: number): { readonly calls: readonly Call[]; readonly size: number } | undefined {
    const record = this.#records.get(position >>> 16);
    const block = position & 0xffff;
    if (record === undefined) return undefined;
    return { calls: this.#callsAt(record, block), size: this.#valueAtBlock(record + FUNCTION.frameSize, block) };
  }

  /** Returns the code position at which the function `name` starts; null if there is no such function. */
  positionOf(name: string): number | null {
    for (const [number, record] of this.#records) if (this.#nameOf(record) === name) return number << 16;
    return null;
  }

  /**
   * Returns a position in an ordinary function of Go's runtime at which the frame has `min` to `max` bytes; null if
   * there is none.
   */
  runtimeFrameOfSize(min: number, max: number): { readonly position: number; readonly size: number } | null {
    // This block is behind the check of the stack, and a function with a large frame has many more.
    const block = 8;
    for (const [number, record] of this.#records) {
      const size = this.#valueAtBlock(record + FUNCTION.frameSize, block);
      const isOrdinary = this.#view.getUint16(record + FUNCTION.kind, true) === 0;
      if (size >= min && size <= max && isOrdinary && /^runtime\.[a-z]\w*$/.test(this.#nameOf(record)))
        return { position: (number << 16) | block, size };
    }
    return null;
  }

  #trace(
    { view, size, stoppedAt, stackPointer }: Machine,
    maxFrames: number,
    callsAt: (record: number, block: number) => Call[],
  ): string {
    const lines = ["goroutine 0 [running]:"];
    let position = stoppedAt;
    let frame = stackPointer();
    for (
      let record = this.#records.get(position >>> 16);
      record && lines.length <= maxFrames;
      record = this.#records.get(position >>> 16)
    ) {
      // The goroutine began in a function that the compiler has made.
      if (/^runtime\.goexit$|\.gowrap\d+$/.test(this.#nameOf(record))) break;
      for (const { name, file, line } of callsAt(record, position & 0xffff))
        lines.push(`${name}(...)\n\t${file}:${line}`);
      // The return address follows the frame, and is the block after the call.
      frame += this.#valueAtBlock(record + FUNCTION.frameSize, position & 0xffff) + 8;
      if (frame < 8 || frame > size) break;
      position = view.getUint32(frame - 8, true) - FIRST_POSITION - 1;
    }
    return lines.join("\n");
  }

  /**
   * Returns the calls that are active in a block of a function: the inlined ones from the innermost on, and last the
   * function itself.
   */
  #callsAt(record: number, last: number): Call[] {
    const calls: Call[] = [];
    const tree = this.#treeOf(record);
    let block = last;
    while (this.#trees !== null && tree !== null && calls.length < MAX_FRAMES) {
      const index = this.#valueAtBlock(record + FUNCTION.inlinedCall, block);
      if (index === NOT_INLINED) break;
      const entry = this.#trees + tree + INLINED.size * index;
      calls.push(this.#callAt(record, block, index, this.#nameAt(this.#memory.getUint32(entry + INLINED.name, true))));
      block = this.#memory.getUint32(entry + INLINED.callerBlock, true);
    }
    return [...calls, this.#callAt(record, block, NOT_INLINED, this.#nameOf(record))];
  }

  #callAt(record: number, block: number, index: number, name: string): Call {
    const line = this.#valueAtBlock(record + FUNCTION.line, block);
    return { index, name, file: this.#fileAtBlock(record, block), line };
  }

  /** Returns the offset of a function's tree of inlined calls among all trees; null if it has none. */
  #treeOf(record: number): number | null {
    const tables = this.#uint32At(record + FUNCTION.tableCount);
    if (tables <= INLINED.table || this.#view.getUint8(record + FUNCTION.dataCount) <= INLINED.data) return null;
    const offset = this.#uint32At(record + FUNCTION.tables + 4 * (tables + INLINED.data));
    return offset === 0xffff_ffff ? null : offset;
  }

  /**
   * Returns true if the trees of inlined calls begin at the address `start`: the first entry of each names a function.
   */
  #areTreesAt(start: number): boolean {
    const trees = [...this.#records.values()].slice(0, 200).flatMap((record) => this.#treeOf(record) ?? []);
    const names = this.#uint32At(HEADER.names);
    const end = this.#uint32At(HEADER.units);
    return trees.every((tree) => {
      const entry = start + tree;
      if (entry + INLINED.size > this.#memory.byteLength) return false;
      const name = names + this.#memory.getUint32(entry + INLINED.name, true);
      return name > names && name < end && this.#bytes[name - 1] === 0;
    });
  }

  #nameOf = (record: number): string => this.#nameAt(this.#uint32At(record + FUNCTION.name));
  #nameAt = (offset: number): string => this.#stringAt(this.#uint32At(HEADER.names) + offset);

  /** The source file of a block, in the function whose record is at `record`; empty if it is not known. */
  #fileAtBlock(record: number, block: number): string {
    const number = this.#valueAtBlock(record + FUNCTION.file, block);
    if (number < 0) return "";
    // `number` is an index into the file list of the function's compilation unit. That list holds offsets of file
    // names.
    const fileEntry = this.#uint32At(HEADER.units) + 4 * (this.#uint32At(record + FUNCTION.unit) + number);
    return this.#stringAt(this.#uint32At(HEADER.files) + this.#uint32At(fileEntry));
  }

  /**
   * Returns a function's value for a block, such as its line or frame size; -1 if there is no table. The table's offset
   * is stored at `field`. It is a list of pairs: a change of the value, with the sign in its lowest bit, and the number
   * of blocks for which the value holds.
   */
  #valueAtBlock(field: number, block: number): number {
    if (this.#uint32At(field) === 0) return -1;
    const reader = new Reader(this.#bytes, this.#uint32At(HEADER.values) + this.#uint32At(field));
    let value = -1;
    for (let end = 0; end <= block; end += reader.number()) {
      const change = reader.number();
      if (change === 0 && end > 0) break;
      value += -(change & 1) ^ (change >>> 1);
    }
    return value;
  }

  #uint32At = (at: number): number => this.#view.getUint32(at, true);
  #stringAt = (at: number): string => new TextDecoder().decode(this.#bytes.subarray(at, this.#bytes.indexOf(0, at)));
}

// The lines of the source code in which a stopped program stands. Go keeps a table of them in every program's memory, for its own traces
// (`pcHeader` and `_func` in its runtime; the format is that of Go 1.20 and later).
//
// A code position is the number of a function in the upper 16 bits, and the number of a block within it in the lower ones.

import { Reader } from "./binary.js";
import type { Machine } from "./machine.js";

/** The first bytes of the table: its version, and the sizes of an instruction and of an address. */
const MAGIC = 0x0801_0000_ffff_fff1n;
/** Go counts its functions from this position on, in the table and in the return addresses on its stacks. */
export const FIRST_POSITION = 0x1000 << 16;
const MAX_FRAMES = 20;

/** Where the header has the number of functions and the start of each part. */
const HEADER = { count: 8, names: 32, units: 40, files: 48, values: 56, functions: 64 };
/** Where the record of a function has its name, its tables of values by block, and its list of files. */
const FUNCTION = { name: 4, frameSize: 16, file: 20, line: 24, unit: 32 };

const folderOf = (file: string) => file.slice(0, file.lastIndexOf("/"));

export class LineTable {
  /** The code positions of the user's own package. Go puts the functions of a package together. */
  readonly own: { readonly from: number; readonly to: number };
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  /** The address of each function's record, by the function's number. */
  readonly #records = new Map<number, number>();

  /** Reads the table from a machine in which the program has not started; null if it has none of a known format. */
  static of({ bytes, view, size }: Machine): LineTable | null {
    for (let at = 0; at + 8 <= size; at += 8)
      if (bytes[at] === 0xf1 && view.getBigUint64(at, true) === MAGIC)
        try {
          return new LineTable(bytes.slice(at, size));
        } catch {
          // Other data begins with the same bytes.
        }
    return null;
  }

  /** Indexes the functions of the table at the start of `bytes`, and finds the user's package: the one with splitbrain_test.go in it. */
  private constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer);
    const [count, table] = [this.#uint32At(HEADER.count), this.#uint32At(HEADER.functions)];
    // Older versions of Go list positions here, and newer ones the numbers of functions.
    const shift = this.#uint32At(table + 8 * (count - 1)) > 0xffff ? 16 : 0;
    // Each entry of the list has 8 bytes: the function, then the offset of its record.
    for (let at = table; at < table + 8 * count; at += 8)
      this.#records.set((this.#uint32At(at) >>> shift) - (FIRST_POSITION >>> 16), table + this.#uint32At(at + 4));
    const files = [...this.#records].map(([number, record]) => ({ number, file: this.#fileAtBlock(record, 0) }));
    const ourTestFile = files.find(({ file }) => file.endsWith("/splitbrain_test.go"));
    const numbers = files
      .filter(({ file }) => ourTestFile && folderOf(file) === folderOf(ourTestFile.file))
      .map(({ number }) => number);
    // If the user's package is not found, the range covers all functions.
    this.own = { from: (numbers[0] ?? 0) << 16, to: ((numbers.at(-1) ?? 0x7ffe) + 1) << 16 };
  }

  /**
   * Returns the stack trace of the goroutine that was stopped in a loop, in Go's own format. It starts at the position `stoppedAt`, and
   * follows the return addresses on Go's stack for at most `maxFrames` frames.
   */
  trace({ view, size, stoppedAt, stackPointer }: Machine, maxFrames = MAX_FRAMES): string {
    const lines = ["goroutine 0 [running]:"];
    let [position, frame] = [stoppedAt, stackPointer()];
    for (
      let record = this.#records.get(position >>> 16);
      record && lines.length <= maxFrames;
      record = this.#records.get(position >>> 16)
    ) {
      const name = this.#stringAt(this.#uint32At(HEADER.names) + this.#uint32At(record + FUNCTION.name));
      // The goroutine began in a function that the compiler has made.
      if (/^runtime\.goexit$|\.gowrap\d+$/.test(name)) break;
      lines.push(`${name}(...)\n\t${this.#fileAndLine(record, position & 0xffff)}`);
      // The return address follows the frame, and is the block after the call.
      frame += this.#valueAtBlock(record + FUNCTION.frameSize, position & 0xffff) + 8;
      if (frame < 8 || frame > size) break;
      position = view.getUint32(frame - 8, true) - FIRST_POSITION - 1;
    }
    return lines.join("\n");
  }

  /**
   * Returns `file:line` for a block of the function whose record is at `record`. For code inlined from another package, it uses the block
   * before.
   */
  #fileAndLine(record: number, block: number): string {
    const file = this.#fileAtBlock(record, block);
    if (block > 0 && folderOf(file) !== folderOf(this.#fileAtBlock(record, 0)))
      return this.#fileAndLine(record, block - 1);
    return `${file}:${this.#valueAtBlock(record + FUNCTION.line, block)}`;
  }

  /** The source file of a block, in the function whose record is at `record`; empty if it is not known. */
  #fileAtBlock(record: number, block: number): string {
    const number = this.#valueAtBlock(record + FUNCTION.file, block);
    if (number < 0) return "";
    // `number` is an index into the file list of the function's compilation unit. That list holds offsets of file names.
    const fileEntry = this.#uint32At(HEADER.units) + 4 * (this.#uint32At(record + FUNCTION.unit) + number);
    return this.#stringAt(this.#uint32At(HEADER.files) + this.#uint32At(fileEntry));
  }

  /**
   * Returns a function's value for a block, such as its line or frame size; -1 if there is no table. The table's offset is stored at
   * `field`. It is a list of pairs: a change of the value, with the sign in its lowest bit, and the number of blocks for which the value
   * holds.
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

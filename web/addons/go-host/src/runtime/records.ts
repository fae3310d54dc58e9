// What comes out of one call of a process, in order. A record is a byte that says what it is, three whole numbers of 64
// bits, and data.

import { Writer } from "./binary.js";
import type { Listener } from "./process.js";

/** The host's own records. Those of the Go program have smaller numbers. */
export const RECORD = {
  /** The process wants to be woken at this time, in microseconds. */
  timer: 200,
  /** The process has ended with this exit code. */
  exit: 201,
  /** The process has written this text. */
  text: 202,
  /**
   * The process did not pause within its limit of work, and was stopped. The data are the names of the functions that
   * were running.
   */
  spent: 203,
  /** The process has crashed. The data are the reason, and the names of the functions that were running. */
  broken: 204,
  /** In the answer to a question about the process: its goroutines, if it has held a lock for long. */
  locks: 205,
} as const;

/** The length of a record or an event without its data. */
export const HEADER = 25;

/** The first two bytes of the program's record with its stack traces: the kind, and the start of the first number. */
const TRACES = { kind: 10, number: 1 };

export class Records implements Listener {
  /** The stack traces of all goroutines, if the program has been asked for them. */
  traces = "";
  readonly #output = new Writer(1024);
  /** Text that has no record yet. Go writes some lines in many small parts, which become one record. */
  readonly #text = new Writer();

  /** Adds a record of the host itself, with a number or with text. */
  add(kind: keyof typeof RECORD, number: number, text = ""): void {
    this.#flushText();
    this.#appendRecord(RECORD[kind], number, new TextEncoder().encode(text));
  }

  /** Collects printed text, which becomes one record when another record follows or all are taken. */
  print(bytes: Uint8Array): void {
    this.#text.append(bytes);
  }

  /** Adds a record that the program has written. */
  emit(bytes: Uint8Array): void {
    if (bytes[0] === TRACES.kind && bytes[1] === TRACES.number)
      this.traces = new TextDecoder().decode(bytes.subarray(HEADER));
    this.#flushText();
    this.#writeLength(bytes.length);
    this.#output.append(bytes);
  }

  /** Removes and returns all records so far, each after its length. */
  take(): Uint8Array<ArrayBuffer> {
    this.#flushText();
    const taken = new Uint8Array(this.#output.written);
    this.#output.length = 0;
    return taken;
  }

  #flushText(): void {
    if (this.#text.length > 0) this.#appendRecord(RECORD.text, 0, this.#text.written);
    this.#text.length = 0;
  }

  /** Appends a record: its length, a header with `kind` and `number`, then the data. */
  #appendRecord(kind: number, number: number, data: Uint8Array): void {
    const header = new DataView(new ArrayBuffer(HEADER));
    header.setUint8(0, kind);
    header.setBigInt64(1, BigInt(number), true);
    this.#writeLength(HEADER + data.length);
    this.#output.append(new Uint8Array(header.buffer)).append(data);
  }

  /** Writes a record's length as four bytes, lowest first. */
  #writeLength(length: number): void {
    this.#output.append([length & 0xff, (length >>> 8) & 0xff, (length >>> 16) & 0xff, length >>> 24]);
  }
}

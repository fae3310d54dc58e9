// Reading and writing the WebAssembly binary format: bytes, numbers of variable length (LEB128), names, sections.

/** The bytes end too early or contradict themselves. */
export class MalformedModule extends Error {}

const text = new TextDecoder();

export class Reader {
  /**
   * Reads `bytes` from the offset `at` up to, but not including, `end`. Reading past `end` throws `MalformedModule`.
   */
  constructor(
    readonly bytes: Uint8Array,
    public at = 0,
    readonly end = bytes.length,
  ) {}

  get isAtEnd(): boolean {
    return this.at >= this.end;
  }

  byte(): number {
    if (this.at >= this.end) throw new MalformedModule("the bytes end too early");
    return this.bytes[this.at++] ?? 0;
  }

  /** Reads an unsigned LEB128 number of up to 32 bits. */
  number(): number {
    let value = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      const byte = this.byte();
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return value;
    }
    throw new MalformedModule("a number is too long");
  }

  /** Skips a LEB128 number of any length. */
  skipNumber(): void {
    while (this.byte() >= 0x80);
  }

  /** Reads the next `length` bytes, without copying them. */
  take(length: number): Uint8Array {
    const from = this.at;
    this.skip(length);
    return this.bytes.subarray(from, this.at);
  }

  skip(length: number): void {
    if (length > this.end - this.at) throw new MalformedModule("the bytes end too early");
    this.at += length;
  }

  /** Reads a UTF-8 text that has its length before it. */
  name(): string {
    return text.decode(this.take(this.number()));
  }

  /** Returns a reader of the next `length` bytes, and skips them in this reader. */
  part(length: number): Reader {
    const from = this.at;
    this.skip(length);
    return new Reader(this.bytes, from, this.at);
  }
}

/** Bytes that grow at their end. */
export class Writer {
  #bytes: Uint8Array;
  length = 0;

  /** `capacity` is the buffer's initial capacity in bytes. */
  constructor(capacity = 64) {
    this.#bytes = new Uint8Array(capacity);
  }

  byte(value: number): this {
    this.#reserve(1);
    this.#bytes[this.length++] = value;
    return this;
  }

  /** Appends a number of up to 32 bits as unsigned LEB128. */
  number(value: number): this {
    let rest = value;
    while (rest >= 0x80) {
      this.byte((rest & 0x7f) | 0x80);
      rest = Math.floor(rest / 0x80);
    }
    return this.byte(rest);
  }

  append(bytes: Uint8Array | readonly number[]): this {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.length);
    this.length += bytes.length;
    return this;
  }

  /** Appends the length of `bytes`, then the bytes. */
  sized(bytes: Uint8Array): this {
    return this.number(bytes.length).append(bytes);
  }

  /** The bytes written so far, not copied. They are valid only until the next write. */
  get written(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }

  /** Grows the buffer, if needed, so that `more` further bytes fit. */
  #reserve(more: number): void {
    if (this.length + more <= this.#bytes.length) return;
    const larger = new Uint8Array(Math.max(this.#bytes.length * 2, this.length + more));
    larger.set(this.written);
    this.#bytes = larger;
  }
}

/** The numbers of the sections that we read. */
export const SECTION = {
  custom: 0,
  type: 1,
  import: 2,
  function: 3,
  memory: 5,
  global: 6,
  export: 7,
  start: 8,
  code: 10,
} as const;

export interface Section {
  readonly id: number;
  readonly body: Uint8Array;
}

/**
 * Splits a module into its sections, after the eight bytes of its header. Throws `MalformedModule` if a section is cut
 * short.
 */
export function sectionsOf(bytes: Uint8Array): Section[] {
  const reader = new Reader(bytes, 8);
  const sections: Section[] = [];
  while (!reader.isAtEnd) sections.push({ id: reader.byte(), body: reader.take(reader.number()) });
  return sections;
}

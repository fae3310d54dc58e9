// The random values that a test has made. The tests of shards put and append such values, and print only their
// concatenation.
//
// The testers make a string of n characters from 2n bytes of `crypto/rand`, as the start of their URL-safe base64.
// Those bytes come from the host. So the host knows where each append begins and ends in a value, and when the test
// made it.

import { toBase64url } from "@splitbrain/shared/base64.js";

/** A string with the virtual time, in microseconds, at which the test made it. */
export interface Made {
  readonly text: string;
  /** Null if the text is so short that the test may have made it several times. */
  readonly at: number | null;
}

/** The longest value of the tests has 1,000 characters. */
const MAX_DRAW_BYTES = 2000;
/** A program may draw random numbers without end. Later draws are not kept, and then a value is not split. */
const MAX_KEPT_BYTES = 2_000_000;
const MIN_UNIQUE_CHARS = 4;

export class RandomStrings {
  readonly #draws: { readonly bytes: Uint8Array; readonly at: number }[] = [];
  #keptBytes = 0;
  /** The time at which each string was first made. It is computed when a failure needs it. */
  #times: Map<string, number> | null = null;

  /** Keeps a copy of random bytes that the test got at the virtual time `at`. */
  add(bytes: Uint8Array, at: number): void {
    if (bytes.length === 0 || bytes.length % 2 !== 0 || bytes.length > MAX_DRAW_BYTES) return;
    this.#keptBytes += bytes.length;
    if (this.#keptBytes <= MAX_KEPT_BYTES) this.#draws.push({ bytes: bytes.slice(), at });
    this.#times = null;
  }

  /** Splits a value into the strings that the test has made; null if it has other text too. */
  split(value: string): Made[] | null {
    this.#times ??= new Map([...this.#draws].reverse().map(({ bytes, at }) => [textOf(bytes), at]));
    const times = this.#times;
    // A long string is tried first, because its first character is likely to be a string too.
    const lengths = [...new Set(this.#draws.map(({ bytes }) => bytes.length / 2))].sort((a, b) => b - a);
    const parts: Made[] = [];
    for (let from = 0; from < value.length; ) {
      const text = lengths.map((length) => value.slice(from, from + length)).find((start) => times.has(start));
      if (text === undefined) return null;
      parts.push({ text, at: text.length < MIN_UNIQUE_CHARS ? null : (times.get(text) ?? null) });
      from += text.length;
    }
    // The alphabet has only 64 characters, so almost any text matches the random strings of length 1. No test appends
    // those and longer ones to the same value, so a split that has both is a false match.
    const single = parts.filter(({ text }) => text.length === 1).length;
    return single === 0 || single === parts.length ? parts : null;
  }
}

const textOf = (bytes: Uint8Array): string => toBase64url(bytes).slice(0, bytes.length / 2);

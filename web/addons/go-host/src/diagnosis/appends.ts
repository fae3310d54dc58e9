// Compares the value that a test of 2020 to 2024 expected with the one that it read, and names the write that makes the
// difference.

import { count, seconds } from "@splitbrain/shared/format.js";
import { type Evidence, type Finding, getReturns, LOST, type Message, quoted, short } from "./finding.js";

/** A write that is a part of the expected value. */
interface Write {
  readonly kind: "put" | "append";
  readonly text: string;
  /** The operation in words, with its client and its time where they are known. */
  readonly name: string;
}

/** The value that the client c appends in its round r, in the tests without shards: `x c r y`. */
const NUMBERED = /x (\d+) \d+ y/g;

/** Names the append of a numbered value with its client. */
export const numberedAppend = (text: string): string => `client ${text.split(" ")[1]}'s append of “${text}”`;

/** Explains why the get of `key` is wrong. */
export function compareValues(
  key: string,
  expected: string,
  received: string,
  message: Message,
  evidence: Evidence,
): Finding {
  const get = `${getReturns(key, message, evidence)} ${quoted(received)}`;
  const writes = writesOf(key, expected, evidence);
  const { missing, repeated } = differences(writes, received);
  if (repeated)
    return { cause: `repeated ${repeated.kind}`, why: `${get}, in which ${repeated.name} took effect twice` };
  const [lost, ...later] = missing;
  if (lost) {
    const more = later.length > 0 ? `, and ${count(later.length, "later append")}` : "";
    return { cause: `lost ${lost.kind}`, why: `${get}. That lacks ${lost.name}${more}: ${LOST}` };
  }
  if (received === "") return { cause: "lost put", why: `${get} in place of ${quoted(expected)}: ${LOST}` };
  let same = 0;
  while (same < expected.length && expected[same] === received[same]) same++;
  const [has, needs] = [received, expected].map((value) => `“${value.length > same ? short(value.slice(same)) : ""}”`);
  const why =
    same === 0
      ? `${get} in place of ${quoted(expected)}`
      : `${get}. After ${count(same, "right character")} it has ${has} in place of ${needs}`;
  return { cause: "wrong value", why };
}

/** Returns the writes that make up the expected value, in their order; none if they are not known. */
function writesOf(key: string, expected: string, { strings }: Evidence): Write[] {
  const numbered = expected.match(NUMBERED) ?? [];
  if (numbered.join("") === expected)
    return numbered.map((text) => ({ kind: "append", text, name: numberedAppend(text) }));
  // The tests of shards put a random value, and then only append to it.
  return (strings.split(expected) ?? []).map(({ text, at }, index) => {
    const kind = index === 0 ? "put" : "append";
    const when = at === null ? `write ${index + 1} to that key` : `called at ${seconds(at)}`;
    return { kind, text, name: `“${kind} ${short(key)} ${short(text)}” (${when})` };
  });
}

/**
 * Finds the writes that the received value lacks, and the first one that it has twice. Both are empty if it has text of
 * no write.
 */
function differences(writes: readonly Write[], received: string): { missing: Write[]; repeated?: Write | undefined } {
  const missing: Write[] = [];
  let repeated: Write | undefined;
  if (writes.every(({ text }) => text.length === 1)) {
    // Writes of one character can only be told apart by their order, so the value must have only one kind of
    // difference.
    const expected = writes.map(({ text }) => text).join("");
    const lacking = unmatched(expected, received);
    if (lacking) return { missing: lacking.flatMap((index) => writes[index] ?? []) };
    const extra = unmatched(received, expected);
    const isEcho = extra?.every((index) => received[index] === received[index - 1]);
    return { missing, repeated: extra && isEcho ? writes[(extra[0] ?? 0) - 1] : undefined };
  }
  let explained = 0;
  for (const write of writes) {
    const times = received.split(write.text).length - 1;
    if (times === 0) missing.push(write);
    if (times > 1) repeated ??= write;
    explained += times * write.text.length;
  }
  return explained === received.length ? { missing, repeated } : { missing: [] };
}

/**
 * Returns the indexes of the characters that must be deleted from `whole` to give `part`; null if no deletions do that.
 */
function unmatched(whole: string, part: string): number[] | null {
  const indexes: number[] = [];
  for (let index = 0; index < whole.length; index++)
    if (whole[index] !== part[index - indexes.length]) indexes.push(index);
  return whole.length - indexes.length === part.length ? indexes : null;
}

// The key/value picture's words for commands, messages, sizes and the lines of a store, in the room that it has.

import { bytes, cut, grouped } from "@splitbrain/shared/format.js";
import type { ClientOperation, Command } from "@splitbrain/shared/internal/engine.js";
import { argumentsOf, inFull, shorthand } from "../command-words.js";
import type { SubjectOf } from "../spotlight.js";

/**
 * Returns the first form of a command that has at most `letters` letters: `append x 1`, `x+1`, `append x`, `app x` or
 * `app`.
 */
export function commandIn(command: Command, letters: number): string {
  if (!("key" in command)) return shorthand(command);

  const [key] = argumentsOf(command);
  const brief = command.kind.slice(0, 3);
  const forms = [inFull(command), shorthand(command), `${command.kind} ${key}`, `${brief} ${key}`];
  return forms.find((form) => form.length <= letters) ?? brief;
}

/**
 * Returns a message's name with what tells it from others: its place among equal messages, or its number if it is the
 * request of one of the `numbered` operations.
 */
export function nameInStory(
  { flight, from, sentIn, name }: SubjectOf<"message">,
  ordinals: ReadonlyMap<number, number>,
  numbered: readonly ClientOperation[],
): string {
  const isSentThen = ({ path }: ClientOperation) => path.some(({ kind, step }) => kind === "sent" && step === sentIn);
  const operation = numbered.find((operation) => operation.client === from && isSentThen(operation));
  if (operation) return `#${operation.number} ${name}`;

  const ordinal = ordinals.get(flight);
  return ordinal ? `${["1st", "2nd", "3rd"][ordinal - 1]} ${name}` : name;
}

/** Returns `key: value` in about `letters` letters. */
export function pairIn(key: string, value: string, letters: number): string {
  const colon = letters < 7 ? ":" : ": ";
  if (key.length + colon.length + value.length <= letters) return `${key}${colon}${value || '""'}`;

  const name = cut(key, Math.max(4, letters - colon.length - Math.min(value.length, 5)));
  const left = Math.max(3, letters - name.length - colon.length);
  // An append changes the end of a value. The engine has cut the end off a very long one.
  const shown =
    value.length <= left || value.endsWith("…") ? cut(value, left) : `…${[...value].slice(1 - left).join("")}`;
  return `${name}${colon}${shown || '""'}`;
}

/** Sizes below this are written to the byte, so that each entry changes them. */
const EXACT_BYTES = 10_000;

export const sizeInWords = (size: number): string => (size < EXACT_BYTES ? `${grouped(size)} B` : bytes(size));

/** Returns a log's size against `maxraftstate`: `1,320 of 1,500 B`, or `12 KB of 20 MB`. */
export function sizeAgainst(size: number, limit: number | null): string {
  if (limit === null) return sizeInWords(size);
  const sharesUnit = Math.max(size, limit) < EXACT_BYTES;
  return `${sharesUnit ? grouped(size) : sizeInWords(size)} of ${sizeInWords(limit)}`;
}

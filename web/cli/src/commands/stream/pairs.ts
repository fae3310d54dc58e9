// A pair as a line of Hadoop Streaming: the key, a tab and the value.
//
// Almost every text is written as it is, backslashes included, so that a mapper or a reducer in another language can be on the other side.
// Only a text that would break the line, or that would be read as something else, is written as a JSON string.

/** Control characters, and halves of surrogate pairs, which UTF-8 cannot hold. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it looks for them
const UNWRITABLE = /[\x00-\x1f\p{Surrogate}]/u;
/** A quick test that every text passes which is unwritable or begins with a quote. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it looks for them
const SUSPECT = /[\x00-\x1f"\ud800-\udfff]/;
const LIKE_JSON = /^(?:["[{\-\d]|true$|false$)/;
const INTEGER = /^-?\d+$/;

/** Returns a key, or the result of a reduce, as a field of a line. */
export const fieldOf = (text: string): string =>
  SUSPECT.test(text) && needsQuotes(text) ? JSON.stringify(text) : text;

/** The reverse of `fieldOf`. A field that `fieldOf` would not have quoted keeps its quotes, such as the word `"Ahoy"` from another mapper. */
export function textOf(field: string): string {
  if (!field.startsWith('"') || !field.includes("\\")) return field;
  try {
    const text: string = JSON.parse(field);
    return JSON.stringify(text) === field && needsQuotes(text) ? text : field;
  } catch {
    return field;
  }
}

const needsQuotes = (text: string): boolean => UNWRITABLE.test(text) || textOf(text) !== text;

/** Returns a value that is a text as a field. All other values are written as JSON, so a text that looks like JSON gets quotes. */
export const fieldOfTextValue = (text: string): string =>
  LIKE_JSON.test(text) || UNWRITABLE.test(text) ? JSON.stringify(text) : text;

/**
 * Returns the value in a field. Another mapper can write what only looks like JSON, such as `2024-05-01` or `007`, and numbers that
 * JavaScript cannot hold. Those are texts.
 */
export function valueIn(field: string, parse: (json: string) => unknown): unknown {
  if (!LIKE_JSON.test(field)) return field;
  const number = Number(field);
  if (String(number) === field && Number.isFinite(number)) return number;
  try {
    const value = parse(field);
    const isLossy = typeof value === "number" && (INTEGER.test(field) || !Number.isFinite(value));
    return isLossy ? field : value;
  } catch {
    return field;
  }
}

/** Returns the field of a line's key. As in Hadoop, a line without a tab is a key with an empty value. */
export function keyField(line: string): string {
  const tab = line.indexOf("\t");
  return tab < 0 ? line : line.slice(0, tab);
}

/** Compares texts by their bytes in UTF-8, as Hadoop and `LC_ALL=C sort` do. JavaScript's `<` puts emoji before U+E000 to U+FFFF. */
export function compareBytes(one: string, other: string): number {
  const length = Math.min(one.length, other.length);
  let at = 0;
  while (at < length && one.charCodeAt(at) === other.charCodeAt(at)) at++;
  return (one.codePointAt(at) ?? -1) - (other.codePointAt(at) ?? -1);
}

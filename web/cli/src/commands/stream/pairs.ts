// A pair as a line of Hadoop Streaming: the key, a tab and the value.
//
// Almost every text is written as it is, backslashes included, so that a mapper or a reducer in another language can be
// on the other side. Only a text that would break the line, or that would be read as something else, is written as a
// JSON string.
// So no text begins with a control character, and one of those marks what no text could say: see `MARK`.

/** Control characters, and halves of surrogate pairs, which UTF-8 cannot hold. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it looks for them
const UNWRITABLE = /[\x00-\x1f\p{Surrogate}]/u;
/** A quick test that every text passes which is unwritable or begins with a quote. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it looks for them
const SUSPECT = /[\x00-\x1f"\ud800-\udfff]/;
const LIKE_JSON = /^(?:["[{\-\d]|true$|false$)/;
const INTEGER = /^-?\d+$/;

/**
 * Begins a key that is an array or null, and a value that is null or infinite. From another mapper, `null` and `[1]`
 * are texts.
 */
const MARK = "\x1f";

/**
 * Returns the field for the JSON of a key. Its first word makes the order of bytes that of
 * core/src/protocols/mapreduce/programs/keys.rs.
 */
export const fieldOfJsonKey = (json: string): string => `${MARK}${sortable(JSON.parse(json))} ${json}`;

const DOUBLE = Buffer.alloc(8);

function sortable(part: unknown): string {
  if (Array.isArray(part)) return `T${part.map(sortable).join("")}!`;
  // `"` and two digits stand for a character that does not sort after the `!` at the end.
  if (typeof part === "string")
    return `S${part.replace(/[^#-\uffff]/g, (low) => `"${Buffer.from(low).toString("hex")}`)}!`;
  if (typeof part !== "number") return part === null ? "A" : part ? "C" : "B";
  DOUBLE.writeDoubleBE(part);
  const bits = DOUBLE.readBigUInt64BE();
  return `N${BigInt.asUintN(64, part < 0 ? ~bits : bits | (1n << 63n))
    .toString(16)
    .padStart(16, "0")
    .replace(/0+$/, "")}!`;
}

export const jsonKeyIn = (field: string): string | undefined =>
  field.startsWith(MARK) ? /^.(?:A|T[^ ]*!) (.*)/s.exec(field)?.[1] : undefined;

/** Returns a key as the output shows it. */
export const keyText = (field: string): string => jsonKeyIn(field) ?? textOf(field);

export function keyIn(field: string, parse: (json: string) => unknown): unknown {
  const json = jsonKeyIn(field);
  return json === undefined ? textOf(field) : parse(json);
}

const MARKED: ReadonlyMap<string, unknown> = new Map(
  ["null", "1e999", "-1e999"].map((json) => [MARK + json, JSON.parse(json)]),
);

/** Returns a key, or the result of a reduce, as a field of a line. */
export const fieldOf = (text: string): string =>
  SUSPECT.test(text) && needsQuotes(text) ? JSON.stringify(text) : text;

/**
 * The reverse of `fieldOf`. A field that `fieldOf` would not have quoted keeps its quotes, such as the word `"Ahoy"`
 * from another mapper.
 */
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

/** Returns the field for a value, which is a text or JSON. A text that looks like JSON gets quotes. */
export function fieldOfValue(text: string, isJson: boolean): string {
  if (isJson) return text === "null" || text.endsWith("e999") ? MARK + text : text;
  return LIKE_JSON.test(text) || UNWRITABLE.test(text) ? JSON.stringify(text) : text;
}

/**
 * Returns the value in a field. Another mapper can write what only looks like JSON, such as `2024-05-01` or `007`, and
 * numbers that JavaScript cannot hold. Those are texts.
 */
export function valueIn(field: string, parse: (json: string) => unknown): unknown {
  if (!LIKE_JSON.test(field)) return field.startsWith(MARK) && MARKED.has(field) ? MARKED.get(field) : field;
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

/**
 * Compares texts by their bytes in UTF-8, as Hadoop and `LC_ALL=C sort` do. JavaScript's `<` puts emoji before U+E000
 * to U+FFFF.
 */
export function compareBytes(one: string, other: string): number {
  const length = Math.min(one.length, other.length);
  let at = 0;
  while (at < length && one.charCodeAt(at) === other.charCodeAt(at)) at++;
  return (one.codePointAt(at) ?? -1) - (other.codePointAt(at) ?? -1);
}

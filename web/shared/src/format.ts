// Times, sizes, names and sentences as people read them.

/** A moment of virtual time: `1.482 s`. */
export const seconds = (micros: number): string => `${(micros / 1e6).toFixed(3)} s`;

/** A length of virtual time in the unit that suits it: `850 µs`, `3.2 ms`, `212 ms`, `1.5 s`. */
export function span(micros: number): string {
  if (micros < 1000) return `${Math.round(micros)} µs`;
  if (micros < 10_000) return `${trim(micros / 1000, 1)} ms`;
  if (micros < 1_000_000) return `${Math.round(micros / 1000)} ms`;
  return `${trim(micros / 1e6, micros < 10_000_000 ? 2 : 1)} s`;
}

/** Formats a number with at most `digits` digits after the point, without trailing zeros. */
export const trim = (value: number, digits: number) => String(Number(value.toFixed(digits)));

/** A size in bytes: `640 B`, `12 KB`, `1.2 MB`. */
export function bytes(n: number): string {
  if (n < 1000) return `${n} B`;
  if (n < 1_000_000) return `${Math.round(n / 1000)} KB`;
  return `${trim(n / 1e6, 1)} MB`;
}

/** Formats a number with commas: `12,000`. A frame has dozens of whole numbers, for which `toLocaleString` is too slow. */
export const grouped = (n: number): string =>
  Number.isSafeInteger(n) ? `${n}`.replace(/\B(?=(\d{3})+$)/g, ",") : n.toLocaleString("en");

/** Formats a number with its noun in the singular or the plural: `1 server`, `3 servers`. */
export const count = (n: number, one: string, many = `${one}s`): string => `${grouped(n)} ${n === 1 ? one : many}`;

/** Joins names for a sentence: `S1`, `S1 and S2`, `S1, S2 and S3`. */
export function list(names: readonly string[], word: "and" | "or" = "and"): string {
  if (names.length < 2) return names.join("");
  return `${names.slice(0, -1).join(", ")} ${word} ${names.at(-1)}`;
}

/** Returns the text with its first letter in upper case. */
export const capital = (text: string) => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

/**
 * The names on screen of the rules and properties whose identifiers do not read well. Saved runs and stories
 * contain the identifiers, so those stay.
 */
const TITLES = new Map(
  Object.entries({
    "one-vote-a-term": "One vote per term",
    "single-vote": "One vote per term",
    "random-election-timeout": "Random election timeouts",
    "reset-timer-only-when": "No extra timer resets",
    "stand-again": "Retry elections",
    "removed-disturb-nobody": "Ignore removed servers",
    "lease-lasts-to-next-look": "Lease outlasts the next check",
    "reads-confirmed": "Check leadership before reads",
    "reads-through-the-log": "No local reads",
    "duplicate-detection": "Detect duplicates",
    "versions-checked": "Check versions",
    "reissue-after-timeout": "Reassign after a timeout",
    "counters-once": "Count each task once",
    "kept-before-counted": "Store before counting",
  }),
);

/** A name of the engine's in words: `leader-append-only` is `Leader append only`. */
export const inWords = (name: string): string => TITLES.get(name) ?? capital(name.replaceAll(/[-_]/g, " "));

/** A message of the engine's as a sentence: it begins with a capital and ends with a full stop. */
export const sentence = (message: string): string => `${capital(message)}${/[.!?]$/.test(message) ? "" : "."}`;

/** Splits a text into sentences. A sentence ends at one of `endMarks` that is followed by a space. */
export const sentencesOf = (text: string, endMarks: "." | ".?" = "."): string[] =>
  text.split(new RegExp(`(?<=[${endMarks}]) `));

/** The message of something that was thrown. */
export const errorText = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** At most `length` characters. The last one is an ellipsis if the text is longer. */
export const cut = (text: string, length: number): string =>
  text.length <= length ? text : `${text.slice(0, Math.max(0, length - 1))}…`;

/**
 * Returns evenly spaced round values between `from` and `to` for the ticks of an axis, at most about `most` of them.
 */
export function ticks(from: number, to: number, most: number): number[] {
  const rough = (to - from) / Math.max(1, most);
  const power = 10 ** Math.floor(Math.log10(Math.max(rough, 1e-9)));
  const every = Math.max(1, ([1, 2, 5, 10].find((m) => m * power >= rough) ?? 10) * power);
  const out: number[] = [];
  for (let at = Math.ceil(from / every) * every; at <= to; at += every) out.push(at);
  return out;
}

/**
 * Formats a tick's time: in milliseconds if the axis ends (`end`, in microseconds) before one second, else in seconds.
 */
export const tickLabel = (micros: number, end: number): string =>
  end < 1_000_000 ? `${Math.round(micros / 1000)} ms` : `${trim(micros / 1e6, 3)} s`;

/** Puts quotation marks around a text, unless it has its own, as a string in JSON does. */
export const inQuotes = (text: string): string => (/^".*"$/s.test(text) ? text : `“${text}”`);

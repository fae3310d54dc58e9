// Splits typed text into lines, commands and words, with the quoting of a POSIX shell. Nothing is expanded.

/**
 * A quoted stretch or an escaped character. Phones type curly quotes for straight ones. A backslash never joins two
 * lines, because a path may end with one.
 */
export const QUOTED = String.raw`"(?:[^"\\]|\\.)*"|'[^']*'|“[^”]*”|\\[^\n]`;

/** A character that needs quotes or a backslash to be part of a word. */
const SPECIAL = /[\s;="'“\\]/;
const QUOTED_PARTS = new RegExp(QUOTED, "gs");
/** A quoted stretch within one line, or an escaped character. */
const QUOTED_IN_LINE = String.raw`"(?:[^"\\\n]|\\[^\n])*"|'[^'\n]*'|“[^”\n]*”|\\[^\n]`;
/** A line. Only a quote that begins a word can hold a line break, so apostrophes in two lines do not join them. */
const LINES = new RegExp(String.raw`(?:(?<![^\s=(,;])(?:${QUOTED})|${QUOTED_IN_LINE}|[^\n])+`, "gs");
/** A command, which ends at a semicolon that is not quoted. */
const COMMANDS = new RegExp(`(?:${QUOTED}|[^;])+`, "gs");
/** A word, after the white space before it. */
const WORDS = new RegExp(String.raw`(\s*)((?:${QUOTED}|\S)+)`, "gsy");

export interface Word {
  /** The word as it was typed. A keyword is compared with this, so that quotes make it an ordinary value. */
  readonly typed: string;
  readonly text: string;
  /** The white space before the word. */
  readonly gap: string;
}

/** Returns the lines of a text that are not blank, with their numbers from 1. */
export function splitLines(text: string): { number: number; line: string }[] {
  const matches = [...text.matchAll(LINES)].filter(([line]) => line.trim() !== "");
  return matches.map(({ 0: line, index }) => ({ number: text.slice(0, index).split("\n").length, line }));
}

/** Returns the commands between the semicolons of a line. */
export function splitCommands(line: string): string[] | { error: string } {
  const unquoted = line.replace(QUOTED_PARTS, "");
  const [open] = /["'“\\]/.exec(unquoted) ?? [];
  if (open === "\\") return { error: "The line ends with a backslash. Type \\\\ for a literal one." };
  if (open) return { error: `The quote ${open} is never closed. Close it, or type \\${open} for a literal one.` };

  const commands = line.match(COMMANDS) ?? [];
  return commands.filter((command) => command.trim() !== "");
}

export function splitWords(command: string): Word[] {
  const matches = [...command.matchAll(WORDS)];
  return matches.map(([, gap = "", typed = ""]) => ({ typed, gap, text: typed.replace(QUOTED_PARTS, unquote) }));
}

/**
 * Returns true if a word loses quotes or backslashes that were probably meant as text, as `{"a":1}` and `C:\Users` do.
 * Quotes around the whole word, and a backslash before a special character, are taken as intended.
 */
export function losesCharacters({ typed }: Word): boolean {
  const isIntended = (part: string) => (part[0] === "\\" ? SPECIAL.test(part.slice(1)) : part === typed);
  return !(typed.match(QUOTED_PARTS) ?? []).every(isIntended);
}

function unquote(part: string): string {
  if (part[0] === "\\") return part.slice(1);
  const inner = part.slice(1, -1);
  // Only double quotes have escapes, and only for these four characters.
  return part[0] === '"' ? inner.replace(/\\(["\\$`])/g, "$1") : inner;
}

/** Returns `text` as one word. */
export const quote = (text: string): string => (SPECIAL.test(text) ? `"${text.replace(/["\\]/g, "\\$&")}"` : text);

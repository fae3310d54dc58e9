// Splits a typed line into commands and words, with the quoting of a POSIX shell. Nothing is expanded.

/** A quoted stretch or an escaped character. Phones type curly quotes for straight ones. */
export const QUOTED = String.raw`"(?:[^"\\]|\\.)*"|'[^']*'|“[^”]*”|\\.`;

const QUOTED_PARTS = new RegExp(QUOTED, "gs");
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

function unquote(part: string): string {
  if (part[0] === "\\") return part.slice(1);
  const inner = part.slice(1, -1);
  // Only double quotes have escapes, and only for these four characters.
  return part[0] === '"' ? inner.replace(/\\(["\\$`])/g, "$1") : inner;
}

/** Returns `text` as one word. */
export const quote = (text: string): string =>
  /[\s;="'“\\]/.test(text) ? `"${text.replace(/["\\]/g, "\\$&")}"` : text;

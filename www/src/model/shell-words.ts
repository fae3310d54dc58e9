// Splits a typed line into commands and words, with the quoting of a POSIX shell. Nothing is expanded.

/** A quoted stretch or an escaped character. Phones type curly quotes for straight ones. */
export const QUOTED = String.raw`"(?:[^"\\]|\\.)*"|'[^']*'|“[^”]*”|\\.`;

export interface Word {
  /** The word as it was typed. A keyword is compared with this, so that quotes make it an ordinary value. */
  readonly typed: string;
  readonly text: string;
  /** The white space before it. */
  readonly gap: string;
}

/** Returns the commands between the semicolons of a line. */
export function splitCommands(line: string): string[] | { error: string } {
  const [open] = /["'“\\]/.exec(line.replace(new RegExp(QUOTED, "gs"), "")) ?? [];
  if (open === "\\") return { error: "The line ends with a backslash. Type \\\\ for a literal one." };
  if (open) return { error: `The quote ${open} is never closed. Close it, or type \\${open} for a literal one.` };
  return (line.match(new RegExp(`(?:${QUOTED}|[^;])+`, "gs")) ?? []).filter((command) => command.trim() !== "");
}

export const splitWords = (command: string): Word[] =>
  [...command.matchAll(new RegExp(String.raw`(\s*)((?:${QUOTED}|\S)+)`, "gsy"))].map(([, gap = "", typed = ""]) => ({
    typed,
    gap,
    text: typed.replace(new RegExp(QUOTED, "gs"), unquote),
  }));

function unquote(part: string): string {
  if (part[0] === "\\") return part.slice(1);
  return part[0] === '"' ? part.slice(1, -1).replace(/\\(["\\$`])/g, "$1") : part.slice(1, -1);
}

/** Returns `text` as one word. */
export const quote = (text: string): string =>
  /[\s;="'“\\]/.test(text) ? `"${text.replace(/["\\]/g, "\\$&")}"` : text;

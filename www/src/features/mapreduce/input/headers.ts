// Which inputs have their header skipped. A draft holds the skipped lines themselves, and not a switch, so a table that
// begins with another line never loses its first row.

import { headerIn, type InputFile, mayHaveHeader } from "@splitbrain/shared/jobs/splits.js";

/** A longer line is known by its start, because the lines are stored with every change of the form. */
const MAX_HEADER_LENGTH = 1_000;

const firstLineOf = ({ text }: InputFile): string => headerIn(text).line.slice(0, MAX_HEADER_LENGTH);

/** Returns the files that can have a header. */
const withFirstLine = (files: readonly InputFile[]): InputFile[] =>
  files.filter((file) => mayHaveHeader(file) && firstLineOf(file) !== "");

/** Returns the lines that a draft must hold to skip the header of each of these files. */
export const headersOf = (files: readonly InputFile[]): string[] => [...new Set(withFirstLine(files).map(firstLineOf))];

/** The advice remembers its findings for each file, so a file must stay the same object. */
const marked = new WeakMap<InputFile, InputFile>();

function withSkippedHeader(file: InputFile): InputFile {
  const copy = marked.get(file) ?? { ...file, skipsHeader: true };
  marked.set(file, copy);
  return copy;
}

/** Marks the files that begin with one of `headers`. */
export function markHeaders(files: readonly InputFile[], headers: readonly string[]): InputFile[] {
  const lines = new Set(headers);
  const isSkipped = (file: InputFile) => mayHaveHeader(file) && lines.has(firstLineOf(file));
  return files.map((file) => (isSkipped(file) ? withSkippedHeader(file) : file));
}

/** Returns the names of the files whose header is skipped. */
export const skippedIn = (files: readonly InputFile[]): string[] =>
  files.flatMap(({ name, skipsHeader }) => (skipsHeader ? name : []));

/** Returns how many of the files that can have a header have it skipped. */
export function skippingOf(files: readonly InputFile[]): "none" | "some" | "all" {
  const skipped = skippedIn(files).length;
  if (skipped === 0) return "none";
  return skipped < withFirstLine(files).length ? "some" : "all";
}

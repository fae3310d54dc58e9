// Cuts files into splits, each of which is the input of one map task. A split keeps its file's name and line numbers.

import type { InputText } from "../internal/engine.js";
import type { Language } from "./language.js";
import type { Example, Records } from "./programs.js";

export interface InputFile {
  readonly name: string;
  /** In NFC. Without that, one word would count as two: with a composed and with a decomposed accent. */
  readonly text: string;
  /** The size of the text in UTF-8, or of a file that is not text. */
  readonly bytes: number;
  /** What was assumed when the file was read, in sentences that do not name it. */
  readonly notes?: readonly string[];
  /** Whether every copy of the page has this file, so that a saved run needs only its hash. */
  readonly bundled?: boolean;
  /** The text before NFC, if that has changed it. */
  readonly unnormalized?: string;
  /** The file's own bytes, unless they are the UTF-8 of the text before NFC. */
  readonly original?: Uint8Array;
  /** Python's name of the encoding, unless that is plain UTF-8. */
  readonly encoding?: string;
  /** Why the file has no text, as a sentence. Such a file can only be a side file of Python. */
  readonly notText?: string;
  /** For a part of a pasted text, the number of its first line in the whole text. */
  readonly firstLine?: number;
  /** Whether a job leaves out the file's header, and any empty lines above it. */
  readonly skipsHeader?: boolean;
}

export interface SplitOptions {
  readonly records: Records;
  /** The default is JavaScript. */
  readonly language?: Language;
  /** Null or absent for the user's own program. */
  readonly example?: Example | null;
  readonly splitBytes?: number;
}

/** A small input gets about this many splits, so that every worker has work. */
const WANTED_SPLITS = 12;
const MIN_SPLIT_BYTES = 16 << 10;
/** The word count of such a split takes under 3 s of virtual time, and a task times out after 10 s. */
export const MAX_SPLIT_BYTES = 256 << 10;

export const inputFile = (name: string, text: string): InputFile => ({ name, text, bytes: utf8Length(text) });

/** Returns a file with a user's text, which may not be in NFC. */
export function normalizedFile(name: string, text: string): InputFile {
  const normalized = text.normalize("NFC");
  return normalized === text ? inputFile(name, text) : { ...inputFile(name, normalized), unnormalized: text };
}

/** Returns the text that a program gets. Throws an error for the user if the file has none. */
export function textFor({ name, text, unnormalized, notText }: InputFile, language: Language | undefined): string {
  if (notText) throw new Error(`${name}: ${notText} Remove it, or open it by its name in a Python program.`);
  return language === "python" ? (unnormalized ?? text) : text;
}

const utf8Length = (text: string) => (/[\x80-\uffff]/.test(text) ? new TextEncoder().encode(text).length : text.length);

export const totalBytes = (files: readonly InputFile[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0);

/** Returns each part of a pasted text as a file. An empty line ends a part. */
export function pastedFiles(text: string): InputFile[] {
  const parts: { firstLine: number; lines: string[] }[] = [];
  let isInPart = false;
  for (const [index, line] of text
    .replace(/^\ufeff/, "")
    .split(/\r\n?|\n/)
    .entries()) {
    const hasText = line.trim() !== "";
    if (hasText && !isInPart) parts.push({ firstLine: index + 1, lines: [] });
    if (hasText) parts.at(-1)?.lines.push(line);
    isInPart = hasText;
  }

  const endsWithLineBreak = !isInPart;
  return parts.map(({ firstLine, lines }, index) => {
    const end = index === parts.length - 1 && endsWithLineBreak ? "\n" : "";
    return { ...normalizedFile(pastedName(index + 1), lines.join("\n") + end), firstLine };
  });
}

const pastedName = (part: number): string => `pasted-${String(part).padStart(3, "0")}`;

/** Whether this is the name of a part of a pasted text. */
export const isPasted = ({ name }: { readonly name: string }): boolean => /^pasted-\d{3,}$/.test(name);

/** A pasted text is one document to its owner, so only its first part can begin with a header. */
export const mayHaveHeader = (file: { readonly name: string }): boolean =>
  !isPasted(file) || file.name === pastedName(1);

/**
 * Returns the line that is skipped as a header, which is the first with any text. `end` is the position after it, and
 * `lines` counts it and the empty lines above it.
 */
export function headerIn(text: string): { line: string; end: number; lines: number } {
  const first = text.search(/\S|$/);
  const above = text.slice(0, first);
  const end = text.indexOf("\n", first) + 1 || text.length;
  return { line: text.slice(above.lastIndexOf("\n") + 1, end).trimEnd(), end, lines: lineBreaksIn(above) + 1 };
}

/** Whether a cut cannot change the output. A program that gets whole files may need all of a file at once. */
export const mayCut = ({ records, example }: SplitOptions): boolean =>
  records === "lines" || example?.group === "paper";

/** Throws an error for the user if a file is not text. */
export function inputsOf(files: readonly InputFile[], options: SplitOptions): InputText[] {
  const usual = Math.min(MAX_SPLIT_BYTES, Math.max(MIN_SPLIT_BYTES, totalBytes(files) / WANTED_SPLITS));
  const splitBytes = mayCut(options) ? (options.splitBytes ?? usual) : Number.POSITIVE_INFINITY;
  return files.flatMap((file) => {
    // A part of a bundled file would have a hash that no other copy of the page knows.
    if (file.bundled && !file.skipsHeader) return { name: file.name, text: file.text, bundled: true };
    const text = textFor(file, options.language);
    return splitsOf({ ...file, text }, splitBytes);
  });
}

/**
 * Cuts a file into splits of about equal size. Each cut is at the end of a line, so a long line makes its split larger.
 */
function splitsOf(file: InputFile, splitBytes: number): InputText[] {
  const { name, text, bytes } = file;
  const length = Math.ceil(text.length / Math.max(1, Math.ceil(bytes / splitBytes)));
  const lineEnd = (from: number) => text.indexOf("\n", from) + 1 || text.length;
  const splits: InputText[] = [];
  const skipped = file.skipsHeader ? headerIn(text) : { end: 0, lines: 0 };
  let start = skipped.end;
  let firstLine = (file.firstLine ?? 1) + skipped.lines;
  do {
    const part = text.slice(start, lineEnd(start + length - 1));
    splits.push(firstLine === 1 ? { name, text: part } : { name, text: part, firstLine });
    start += part.length;
    if (start < text.length) firstLine += lineBreaksIn(part);
  } while (start < text.length);
  return splits;
}

/** Cuts splits further at line ends, until there are `wanted` of them or each has one line. */
export function subdivide(splits: readonly InputText[], wanted: number): InputText[] {
  if (splits.length === 0 || splits.length >= wanted) return [...splits];

  const plans = splits.map((split) => ({ split, lines: split.text.split(/(?<=\n)/), parts: 1 }));
  const linesPerPart = ({ lines, parts }: (typeof plans)[number]): number => lines.length / parts;
  for (let total = splits.length; total < wanted; total++) {
    const longest = plans.reduce((one, other) => (linesPerPart(other) > linesPerPart(one) ? other : one));
    if (linesPerPart(longest) > 1) longest.parts++;
  }
  return plans.flatMap(({ split, lines, parts }) => equalParts(split, lines, parts));
}

function equalParts(split: InputText, lines: readonly string[], parts: number): InputText[] {
  const startOf = (part: number): number => Math.ceil((part * lines.length) / parts);
  return Array.from({ length: parts }, (_, part) => {
    const text = lines.slice(startOf(part), startOf(part + 1)).join("");
    return part === 0 ? { ...split, text } : { ...split, text, firstLine: (split.firstLine ?? 1) + startOf(part) };
  });
}

/** Puts the splits of each file together again. */
export function joinSplits(splits: readonly InputText[]): InputText[] {
  const files: InputText[] = [];
  for (const split of splits) {
    const last = files.at(-1);
    if (last?.name === split.name && (split.firstLine ?? 1) > 1) last.text += split.text;
    else files.push({ ...split });
  }
  return files;
}

export function lineBreaksIn(text: string): number {
  let breaks = 0;
  for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) breaks++;
  return breaks;
}

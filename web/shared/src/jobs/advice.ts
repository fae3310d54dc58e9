// Finds what in an input could make a job's output surprising. It only advises: the input and the options stay as they
// are.

import { bytes, count, cut } from "../format.js";
import { isBuiltIn } from "./programs.js";
import { type InputFile, lineBreaksIn, MAX_SPLIT_BYTES, mayCut, mayHaveHeader, type SplitOptions } from "./splits.js";

export interface Advice {
  readonly kind:
    | "header"
    | "preamble"
    | "quoted-line-break"
    | "quoted-delimiter"
    | "access-log"
    | "no-urls"
    | "needs-lines"
    | "large-record"
    | "damaged";
  readonly text: string;
  /** The name of a program that suits the input better. */
  readonly example?: string;
}

/** The kind of a file is guessed from this many characters at its start. */
const HEAD_LENGTH = 1 << 14;
const HEAD_LINES = 20;
const MAX_PREAMBLE_LINES = 8;
const LARGE_RECORD_BYTES = 4 * MAX_SPLIT_BYTES;
const DELIMITERS: Readonly<Record<string, string>> = { ",": "comma", ";": "semicolon", "\t": "tab", "|": "bar" };
const QUOTED = /"[^"]*"/g;
/** A line in the Common Log Format whose request has a path and no host. */
const SERVER_LOG = /\] "[A-Z]+ \/\S* HTTP\//;

type Adviser = (files: readonly InputFile[], options: SplitOptions) => Advice | null;

export function adviceFor(files: readonly InputFile[], options: SplitOptions): Advice[] {
  // A script is written for a pipe, so it parses a table itself. Skipping the header for it too would lose a row.
  const onTables = options.language === "python" ? [] : [header, preamble, quotedLineBreak, quotedDelimiter];
  return [...onTables, urls, needsLines, largeRecord, damage].flatMap((advise) => advise(files, options) ?? []);
}

/** Returns the first line of a file if it looks like the header of a table: names, above rows with as many columns. */
export function headerOf(file: InputFile): string | null {
  const table = tableIn(file);
  if (!table) return null;
  const [names = [], ...rows] = table.rows;
  // R and pandas leave the name of their first column empty, and a row may end with a delimiter.
  const areNames = names.every((name, i) =>
    name.trim() === "" ? i === 0 || i === names.length - 1 : !isNumeric(name) || /^\d{4}$/.test(name),
  );
  const namesNumbers = names.some((name, i) => !isNumeric(name) && rows.some((row) => isNumeric(row[i])));
  const isWordy = names.every((name) => !/\d/.test(name));
  return areNames && (namesNumbers || (isWordy && hasTableName(file))) ? table.firstLine : null;
}

export const isNumeric = (cell = "") => /^\s*[-+$€£]?\.?\d[\d.,:/ eET%+Z-]*$/.test(cell);

export const hasTableName = ({ name }: InputFile) => /\.(csv|tsv)(\.gz)?$/i.test(name);

/**
 * Returns the first rows of a file if most have the same number of columns. A quoted cell keeps only its letters and
 * digits.
 */
export function tableIn({ text }: InputFile) {
  const head = text.slice(0, HEAD_LENGTH);
  const unquoted = head.replace(QUOTED, (cell) => cell.replace(/[^\p{L}\d.]/gu, ""));
  const lines = unquoted.split("\n", HEAD_LINES).filter((line) => line !== "");
  if (lines.length < 2 || /^\s*[[{<]/.test(head)) return null;
  const tables = Object.keys(DELIMITERS).map((delimiter) => ({
    delimiter,
    rows: lines.map((line) => line.split(delimiter)),
  }));
  const table = tables.find(({ rows }) => {
    const columns = rows[0]?.length ?? 0;
    return columns > 1 && rows.filter(({ length }) => length === columns).length >= 0.8 * rows.length;
  });
  return table ? { ...table, firstLine: head.split("\n", 1)[0] ?? "" } : null;
}

/** Names the first of some files, and counts the others. */
const named = ([first, ...others]: readonly InputFile[]) =>
  `${first?.name}${others.length > 0 ? ` and ${count(others.length, "other file")}` : ""}`;

const header: Adviser = (files, { example }) => {
  const looksLikeTable = (file: InputFile) => headerOf(file) !== null;
  const skipped = files.filter(({ skipsHeader }) => skipsHeader);
  const others = skipped.some(looksLikeTable) ? skipped.filter((file) => !looksLikeTable(file)) : [];
  if (others.length > 0)
    return {
      kind: "header",
      text: `The first line of ${named(others)} is skipped too, but does not look like a header.`,
    };

  // This example looks for its table's header itself.
  if (example?.sample === "sales") return null;
  const tables = files.filter((file) => !file.skipsHeader && mayHaveHeader(file) && looksLikeTable(file));
  if (!tables[0]) return null;
  const line = cut(headerOf(tables[0]) ?? "", 32);
  return {
    kind: "header",
    text: `The first line of ${named(tables)} looks like a header: “${line}”. Unless you skip it, map gets it as data.`,
  };
};

/** Spreadsheets often export a title or notes above the header. */
const preamble: Adviser = (files) => {
  for (const file of files.filter((one) => hasTableName(one) && headerOf(one) === null)) {
    const lines = file.text.slice(0, HEAD_LENGTH).split("\n");
    for (let above = 1; above <= MAX_PREAMBLE_LINES; above++) {
      if (!lines[above] || headerOf({ ...file, text: lines.slice(above).join("\n") }) === null) continue;
      return {
        kind: "preamble",
        text: `The header of ${file.name} seems to be in line ${above + 1}. Only line 1 can be skipped, so map must ignore the other lines above the data.`,
      };
    }
  }
  return null;
};

/** Returns the first quoted cell of a table that `isWanted`. */
function findQuoted(files: readonly InputFile[], isWanted: (cell: string, delimiter: string) => boolean) {
  for (const file of files) {
    const delimiter = tableIn(file)?.delimiter;
    if (!delimiter) continue;
    // Only a quote at the start of a cell opens a quoted cell.
    for (const { 0: cell, index } of file.text.matchAll(new RegExp(`(?<=^|[${delimiter}])(?:"[^"]*")+`, "gm")))
      if (isWanted(cell, delimiter))
        return { where: `Line ${lineBreaksIn(file.text.slice(0, index)) + 1} of ${file.name}`, delimiter };
  }
  return null;
}

const quotedLineBreak: Adviser = (files, { records }) => {
  const found = records === "lines" && findQuoted(files, (cell) => cell.includes("\n"));
  if (!found) return null;
  return {
    kind: "quoted-line-break",
    text: `${found.where} has a line break inside quotes, so map gets that row in pieces. To keep it whole, make whole files the records.`,
  };
};

const quotedDelimiter: Adviser = (files) => {
  const tables = files.filter((file) => hasTableName(file) || headerOf(file) !== null);
  const found = findQuoted(tables, (cell, delimiter) => cell.includes(delimiter));
  if (!found) return null;
  const { where, delimiter } = found;
  return {
    kind: "quoted-delimiter",
    text: `${where} has a ${DELIMITERS[delimiter]} inside quotes. A program that uses split(${JSON.stringify(delimiter)}) would cut that cell in two.`,
  };
};

const urls: Adviser = (files, { example }) => {
  if (example?.name !== "url-frequency" && example?.name !== "reverse-links") return null;
  const logs = files.filter(({ text }) => SERVER_LOG.test(text.slice(0, HEAD_LENGTH)));
  if (example.name === "url-frequency" && logs.length > 0)
    return {
      kind: "access-log",
      text:
        `The requests in ${named(logs)} are paths, such as /index.html. ` +
        "This program counts only full URLs, so it would count the referrers and not the requests.",
      example: "requests-by-page",
    };
  if (files.length === 0 || files.some(({ text }) => /https?:\/\//.test(text))) return null;
  return {
    kind: "no-urls",
    text: "The input has no URL that begins with http:// or https://, so the output will be empty.",
  };
};

const needsLines: Adviser = (_, { records, example }) => {
  const readsRows = example?.group === "javascript" && (example.sample === "web-log" || example.sample === "sales");
  if (!readsRows || records === "lines") return null;
  return {
    kind: "needs-lines",
    text: "This program takes each record for one line, so it misses the rest of a whole file. Make lines the records.",
  };
};

const largeRecord: Adviser = (files, options) => {
  const large = files.filter((file) => file.bytes > LARGE_RECORD_BYTES && (!mayCut(options) || hasLongLine(file)));
  if (large.length === 0) return null;
  const text = mayCut(options)
    ? `A line of over ${bytes(LARGE_RECORD_BYTES)} in ${named(large)} cannot be split, so one map task reads all of it.`
    : `The records are whole files, so one map task reads all of ${large[0]?.name} (${bytes(large[0]?.bytes ?? 0)}). To split it, make lines the records.`;
  return { kind: "large-record", text };
};

function hasLongLine({ text }: InputFile): boolean {
  for (let start = 0; text.length - start > LARGE_RECORD_BYTES; ) {
    const next = text.lastIndexOf("\n", start + LARGE_RECORD_BYTES) + 1;
    if (next <= start) return true;
    start = next;
  }
  return false;
}

const damage: Adviser = (files, { example }) => {
  const file = example && isBuiltIn(example) ? files.find(({ text }) => text.includes("\ufffd")) : undefined;
  if (!file) return null;
  const line = lineBreaksIn(file.text.slice(0, file.text.indexOf("\ufffd"))) + 1;
  return {
    kind: "damaged",
    text:
      `Line ${line} of ${file.name} has the character \ufffd, a sign of damaged text. ` +
      "A built-in program fails at such a record, unless bad records are skipped.",
  };
};

// Finds what in an input could make a job's output surprising. It only advises: the input and the options stay as they
// are.

import makeTableReader from "../../../modules/script/src/module/table.js";
import { bytes, count, cut } from "../format.js";
import { isBuiltIn } from "./programs.js";
import { type InputFile, lineBreaksIn, MAX_SPLIT_BYTES, mayCut, mayHaveHeader, type SplitOptions } from "./splits.js";

export interface Advice {
  readonly kind:
    | "header"
    | "preamble"
    | "quoted-line-break"
    | "quoted-delimiter"
    | "second-header"
    | "total"
    | "ragged"
    | "join-ids"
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
/** The last row is looked for in this much of the end of a file, since blank rows may follow it. */
const TAIL_LENGTH = 1 << 12;
const TAIL_LINES = 10;
/** Rows of another length are looked for in this much of a table, because reading all of a large one takes seconds. */
const RAGGED_LENGTH = 1 << 18;
const MAX_PREAMBLE_LINES = 8;
const LARGE_RECORD_BYTES = 4 * MAX_SPLIT_BYTES;
const { SEPARATORS, splitRows } = makeTableReader();
/** A table with tabs or semicolons often has a decimal comma in each row, so these two are tried first. */
const SEPARATORS_BY_RANK = ["\t", ";", ",", "|"];
/** What programs and spreadsheets write for a missing value. */
const NO_VALUE = /^(?:n\/?a|nan|null|-|#[A-Z/0]+[!?]?)$/i;
const TOTAL = /^(?:(?:grand |sub)?totals?|sum):?$/i;
/** The examples that would read only the first line of a whole file, besides those for logs. */
const READ_ONE_LINE = ["filter", "mutual-friends"];
/** A line in the Common Log Format whose request has a path and no host. */
const SERVER_LOG = /\] "[A-Z]+ \/\S* HTTP\//;

type Adviser = (files: readonly InputFile[], options: SplitOptions) => Advice | null;

export function adviceFor(files: readonly InputFile[], options: SplitOptions): Advice[] {
  // A script is written for a pipe, so it parses a table itself. Skipping the header for it too would lose a row.
  const onTables =
    options.language === "python" ? [] : [header, preamble, secondHeader, quotedLineBreak, quotedDelimiter, ragged];
  const onExamples = [joinIds, urls, needsLines];
  return [...onTables, total, ...onExamples, largeRecord, damage].flatMap((advise) => advise(files, options) ?? []);
}

/** Remembers the answer for each file. Several advisers ask the same, and a job can have thousands of files. */
function oncePerFile<Answer>(find: (file: InputFile) => Answer): (file: InputFile) => Answer {
  const answers = new WeakMap<InputFile, Answer>();
  return (file) => {
    if (!answers.has(file)) answers.set(file, find(file));
    return answers.get(file) as Answer;
  };
}

/** Returns the first line of a file if it looks like the header of a table: names, above rows with as many columns. */
export const headerOf = oncePerFile((file): string | null => {
  const table = tableIn(file);
  if (!table || table.firstLine === null) return null;
  const [names = [], ...others] = table.rows;
  // Files that were joined have a header each.
  const rows = others.filter((row) => row.join() !== names.join());
  const isName = (name: string, i: number): boolean => {
    // R and pandas leave the name of their first column empty, and each row may end with a delimiter.
    if (name === "") return i === 0 || (i === names.length - 1 && rows.every((row) => !row[i]));
    return !isFigure(name) && !NO_VALUE.test(name) && !rows.some((row) => row[i] === name);
  };
  const namesNumbers = names.some((name, i) => !isNumeric(name) && rows.some((row) => isNumeric(row[i])));
  const isWordy = names.every((name) => !/\d/.test(name));
  return names.every(isName) && (namesNumbers || (isWordy && hasTableName(file))) ? table.firstLine : null;
});

/** Returns the number of lines above the header of a table, such as a title; null if it has no header. */
export const linesAboveHeader = oncePerFile((file): number | null => {
  if (headerOf(file) !== null) return 0;
  if (!hasTableName(file)) return null;
  const lines = file.text.slice(0, HEAD_LENGTH).split("\n", MAX_PREAMBLE_LINES + 1);
  for (let above = 1; above < lines.length; above++) {
    if (lines[above]?.trim() === "") continue;
    // This saves reading a table without a header many times.
    const hasFigure = lines[above]?.split(/[,;\t|]/).some(isFigure);
    if (!hasFigure && headerOf(headAfter(file, above)) !== null) return above;
  }
  return null;
});

/** Returns the start of a file without its first lines. */
export function headAfter(file: InputFile, lines: number): InputFile {
  if (lines === 0) return file;
  const kept = file.text.slice(0, HEAD_LENGTH).split("\n").slice(lines);
  return { ...file, text: kept.join("\n") };
}

export const isNumeric = (cell = "") => /^\s*[-+$€£]?\.?\d[\d.,:/ eET%+Z-]*$/.test(cell);

/** Whether a cell is a number that names no column, as a year can. */
const isFigure = (cell: string) => isNumeric(cell) && !/^\s*\d{4}\s*$/.test(cell);

export const hasTableName = ({ name }: InputFile) => /\.(csv|tsv)(\.gz)?$/i.test(name);

/**
 * Returns the first rows of a file if most have the same number of columns. `firstLine` is the line that skipping the
 * header leaves out, if that is exactly the first row.
 */
export const tableIn = oncePerFile(({ text }) => {
  const lines = text.slice(0, HEAD_LENGTH).split("\n", HEAD_LINES);
  const head = lines.join("\n");
  if (/^\s*[[{<]/.test(head)) return null;
  for (const delimiter of SEPARATORS_BY_RANK.filter((one) => head.includes(one))) {
    const rows = [...splitRows(head, delimiter)].filter(({ isOpen }) => !isOpen);
    const columns = rows[0]?.cells.length ?? 0;
    const regular = rows.filter(({ cells }) => cells.length === columns);
    if (rows.length < 2 || columns < 2 || regular.length < 0.8 * rows.length) continue;
    const headerIndex = lines.findIndex((line) => line.trim() !== "");
    const firstLine = rows[0]?.next === headerIndex + 1 ? (lines[headerIndex] ?? null) : null;
    return { delimiter, rows: rows.map(({ cells }) => cells), firstLine };
  }
  return null;
});

/** Returns the delimiter of a table, which may begin below a title. */
const delimiterOf = (file: InputFile) => tableIn(headAfter(file, linesAboveHeader(file) ?? 0))?.delimiter;

/** Returns the number that the user sees for a line of a file, given the number of lines above it. */
const lineNumber = ({ firstLine = 1 }: InputFile, above: number): number => firstLine + above;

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
  for (const file of files) {
    const above = linesAboveHeader(file);
    if (!above) continue;
    return {
      kind: "preamble",
      text:
        `The header of ${file.name} seems to be in line ${above + 1}. ` +
        "Only the first line can be skipped, so map must ignore the other lines above the data.",
    };
  }
  return null;
};

/** A header can have two rows, such as names and their units. */
const secondHeader: Adviser = (files) => {
  const hasNumber = (row: readonly string[]) => row.some((cell) => isNumeric(cell));
  for (const file of files.filter((one) => headerOf(one) !== null)) {
    const [, second = [], ...others] = tableIn(file)?.rows ?? [];
    if (hasNumber(second) || others.length < 2 || !others.every(hasNumber)) continue;
    return {
      kind: "second-header",
      text: `The row below the header of ${file.name} has no number. If it belongs to the header, remove it: map gets it as data.`,
    };
  }
  return null;
};

/** Spreadsheets often have a row of sums below the data. */
const total: Adviser = (files, { language, example }) => {
  if (language === "python" && !example) return null;
  for (const file of files) {
    const delimiter = delimiterOf(file);
    if (!delimiter) continue;
    const lastLines = file.text.slice(-TAIL_LENGTH).split("\n").slice(-TAIL_LINES);
    const last = [...splitRows(lastLines.join("\n"), delimiter)].at(-1);
    const label = last?.cells.find((cell) => cell !== "") ?? "";
    if (!TOTAL.test(label)) continue;
    return {
      kind: "total",
      text: `The last row of ${file.name} begins with “${label}”. If it sums up the others, remove it: map gets it as data.`,
    };
  }
  return null;
};

/** Returns the first line of a table in which a quoted cell has a line break, and the first with the delimiter. */
const quotedCellsIn = oncePerFile((file) => {
  const lines: { lineBreak?: number; delimiter?: number } = {};
  const delimiter = file.text.includes('"') && delimiterOf(file);
  if (!delimiter) return lines;

  // Reading every row of a large table takes seconds.
  const mayHaveLineBreak = isBetweenQuotes("\n", file.text);
  const mayHaveDelimiter = isBetweenQuotes(delimiter, file.text);
  for (const { cells, first, next, isOpen } of splitRows(file.text, delimiter, { onlyQuoted: true })) {
    const isComplete = mayHaveLineBreak ? lines.lineBreak && lines.delimiter : !mayHaveDelimiter || lines.delimiter;
    if (isComplete) break;
    if (next > first + 1 && !isOpen) lines.lineBreak ??= lineNumber(file, first);
    if (cells.some((cell) => cell.includes(delimiter))) lines.delimiter ??= lineNumber(file, first);
  }
  return lines;
});

/** Whether a character stands after an odd number of quotes. A stray quote also puts the end of its line there. */
function isBetweenQuotes(character: string, text: string): boolean {
  for (const [quoted] of text.matchAll(/"[^"]*"?/g)) if (quoted.includes(character)) return true;
  return false;
}

function findQuoted(files: readonly InputFile[], sought: "lineBreak" | "delimiter") {
  for (const file of files) {
    const line = quotedCellsIn(file)[sought];
    if (line) return { where: `Line ${line} of ${file.name}`, delimiter: delimiterOf(file) ?? "" };
  }
  return null;
}

export const hasQuotedLineBreak = (files: readonly InputFile[]): boolean => findQuoted(files, "lineBreak") !== null;

const quotedLineBreak: Adviser = (files, { records }) => {
  const found = records === "lines" && findQuoted(files, "lineBreak");
  if (!found) return null;
  return {
    kind: "quoted-line-break",
    text: `${found.where} has a line break inside quotes, so map gets that row in pieces. To keep it whole, make whole files the records.`,
  };
};

const quotedDelimiter: Adviser = (files, { example }) => {
  if (example?.code?.includes("parseRows(")) return null;
  const tables = files.filter((file) => hasTableName(file) || headerOf(file) !== null);
  const found = findQuoted(tables, "delimiter");
  if (!found) return null;
  const { where, delimiter } = found;
  return {
    kind: "quoted-delimiter",
    text: `${where} has a ${SEPARATORS[delimiter]} inside quotes. A program that uses split(${JSON.stringify(delimiter)}) would cut that cell in two.`,
  };
};

/** Returns the first row of a table that has more or fewer cells than the table's first row. */
const raggedRowIn = oncePerFile((file) => {
  const above = linesAboveHeader(file);
  if (above === null && !hasTableName(file)) return null;
  const lines = file.text
    .slice(0, RAGGED_LENGTH)
    .split("\n")
    .slice(above ?? 0);
  // The last line is cut short.
  if (file.text.length > RAGGED_LENGTH) lines.pop();
  const text = lines.join("\n");
  // If many rows differ, the file does not look like a table, and only its name says that it is one.
  const delimiter = delimiterOf(file) ?? SEPARATORS_BY_RANK.find((one) => lines[0]?.includes(one));
  if (!delimiter) return null;

  let columns: number | undefined;
  for (const { cells, first, isOpen } of splitRows(text, delimiter)) {
    columns ??= cells.length;
    if (!isOpen && cells.length !== columns)
      return { line: lineNumber(file, (above ?? 0) + first), cells: cells.length, columns };
  }
  return null;
});

/** The examples check their rows themselves, or read no columns. */
const ragged: Adviser = (files, { example }) => {
  if (example) return null;
  for (const file of files) {
    const row = raggedRowIn(file);
    if (!row) continue;
    return {
      kind: "ragged",
      text:
        `Line ${row.line} of ${file.name} has ${count(row.cells, "cell")}, but the first row has ${row.columns}. ` +
        "If a cell is missing or cut in two, the later ones are in the wrong columns.",
    };
  }
  return null;
};

/** Spreadsheets and pandas can write the id 1 as 1.0, or drop its leading zeros. */
const joinIds: Adviser = (files, { example }) => {
  if (example?.sample !== "exercise/join") return null;
  const spellings = new Map<number, string>();
  for (const [id = ""] of files.flatMap((file) => tableIn(file)?.rows ?? [])) {
    const number = Number(id.normalize("NFKC"));
    if (id === "" || !Number.isSafeInteger(number)) continue;
    const other = spellings.get(number) ?? id;
    if (other !== id)
      return {
        kind: "join-ids",
        text: `This program compares ids as texts, so “${cut(other, 32)}” does not match “${cut(id, 32)}”. Write them alike.`,
      };
    spellings.set(number, id);
  }
  return null;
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
  const readsLog = example?.group === "javascript" && example.sample === "web-log";
  const readsOneLine = readsLog || READ_ONE_LINE.includes(example?.name ?? "");
  if (!readsOneLine || records === "lines") return null;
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
  const line = lineNumber(file, lineBreaksIn(file.text.slice(0, file.text.indexOf("\ufffd"))));
  return {
    kind: "damaged",
    text:
      `Line ${line} of ${file.name} has the character \ufffd, a sign of damaged text. ` +
      "A built-in program fails at such a record, unless bad records are skipped.",
  };
};

// Splits a class sheet into rows: CSV with commas, semicolons or tabs, a table in Markdown, or a list of lines.

import { parse } from "csv-parse/sync";

export interface SheetRow {
  /** The line of the file on which it begins, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** All of them separate cells at once. A row is searched as a whole, so a cell that is split in two does no harm. */
const DELIMITERS = [",", ";", "\t"];
/** The empty lines at the end of a file, and the zero bytes after them, which decoding has replaced. */
const PADDING = /(?<!\n)\n+\ufffd*$/;
/** A cell with a link and nothing else. */
const LINK_CELL = /^\S*#(story|run)=\S*$/;
/** The usual titles of columns. A first row without one may be a student who has handed in nothing. */
const COLUMN_TITLE =
  /^((first|last|full|student|user) ?)?(name|id)$|^(student|e-?mail( address)?|timestamp|link|url|solution)s?$/i;
/** A line above a list, such as “# Week 3”, “Solutions:” or “Hello,”. */
const HEADING = /^#|[:,]$/;

/** Returns true if the text has the form in which a spreadsheet saves it, whatever its file is called. */
export function isSpreadsheet(text: string): boolean {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  const hasColumns = (delimiter: string): boolean =>
    lines.every((line) => line.includes(delimiter)) &&
    lines.some((line) => line.split(delimiter).some((cell) => LINK_CELL.test(cell)));
  return lines.length > 1 && DELIMITERS.some(hasColumns);
}

/** Returns the rows of CSV. Throws if a quotation mark is not closed, because the rows after it would be lost. */
export function spreadsheetRows(text: string): SheetRow[] {
  const rows: SheetRow[] = [];
  let line = 1;
  const keep = (cells: string[], { lines }: { lines: number }): null => {
    rows.push({ line, cells: cells.map((cell) => cell.trim()) });
    line = lines + 1;
    return null;
  };
  const options = { delimiter: DELIMITERS, relax_column_count: true, relax_quotes: true, on_record: keep };
  try {
    // Excel may name its delimiter in a first line.
    const namesDelimiter = /^"?sep=."?\n/.test(text);
    if (namesDelimiter) line++;
    parse(text.replace(PADDING, ""), { ...options, from_line: line });
  } catch {
    throw new Error(`a quotation mark in the row at line ${line} is not closed`);
  }
  // In a sheet of one column, an empty line is a student's empty cell.
  const hasOneColumn = rows.every(({ cells }) => cells.length === 1);
  return hasOneColumn ? rows : rows.filter(hasText);
}

/** Returns each line that is not empty as a row of one cell. */
export function listRows(text: string): SheetRow[] {
  const rows = text.split("\n").map((line, i) => ({ line: i + 1, cells: [line.trim()] }));
  return rows.filter(hasText);
}

/** Returns the rows of the tables in Markdown, without their headers. */
export function tableRows(text: string): SheetRow[] {
  const lines = text.split("\n");
  const isRule = (line = ""): boolean => /^[\s|:-]+$/.test(line) && line.includes("|") && line.includes("-");
  const rows: SheetRow[] = [];
  let isInTable = false;
  for (const [i, line] of lines.entries()) {
    if (isRule(line)) isInTable = true;
    else if (line.trim() === "") isInTable = false;
    else if (isInTable) rows.push({ line: i + 1, cells: line.split("|").map((cell) => cell.trim()) });
  }
  return rows.filter(hasText);
}

/** Returns true if a first row without a link says what the others are. */
export function isHeader({ cells }: SheetRow): boolean {
  const isHeading = cells.length === 1 && cells.some((cell) => HEADING.test(cell));
  return isHeading || cells.some((cell) => COLUMN_TITLE.test(cell));
}

const hasText = ({ cells }: SheetRow): boolean => cells.some((cell) => cell !== "");

// What an operand of `--solution` hands in. A class has a submission for each row, and a mail one for each run.
//
// A student who is left out would count as solved in the exit code. So a row is a submission even without a run, and a
// note names whatever is passed over on an assumption.

import { existsSync } from "node:fs";
import { decodeLossy, withLineFeeds } from "@splitbrain/shared/decode.js";
import { cut, errorText } from "@splitbrain/shared/format.js";
import { forEngine, orNamedRefusal } from "../io/encoding.js";
import { decodeText, MAX_TEXT, nameOf, readBytes } from "../io/input.js";
import { type FoundLink, isJson, isStory, linksIn } from "./story-links.js";
import { isSavedMail, mailsIn } from "./story-mails.js";
import { isHeader, isSpreadsheet, listRows, type SheetRow, spreadsheetRows, tableRows } from "./story-sheets.js";

/** The reason why a student has handed in no run. */
export class NoSolution extends Error {}

export interface Submission {
  /** Where it is, such as `class.csv:3`. */
  readonly name: string;
  /** Who has handed it in: the other cells of its row, or the sender of its mail. */
  readonly label?: string;
  /** The saved run, or why there is none. */
  readonly content: string | Error;
}

interface Submissions {
  /** Never empty. */
  readonly submissions: readonly Submission[];
  readonly notes: readonly string[];
}

const MAX_LABEL_LENGTH = 60;

const ONLY_STORY = "this link has only a story. Ask for the link of “Share your solution”";
const PERHAPS_HEADER = "this row has no link. If it is the header, call one of its columns “name” or “link”";

/** Reads an operand, which is a link, a saved run, or a file with links. `position` counts the operands from 1. */
export async function submissionsIn(operand: string, position: number): Promise<Submissions> {
  const [typed] = existsSync(operand) ? [] : await linksIn(operand);
  if (typed) return only({ name: `link ${position}`, content: runIn(typed) });

  const name = nameOf(operand);
  try {
    const found = await inFile(name, readSubmissions(operand));
    if (found.submissions.length === 0) throw new Error("it is not a saved run, and has no link to one");
    return found;
  } catch (error) {
    const why = errorText(error).replace(`${name} cannot be read: `, "").replace(`${name}: `, "");
    return only({ name, content: new Error(why) });
  }
}

/** Links are ASCII, so a class sheet is read whatever the encoding of its names. A saved run needs every byte. */
function readSubmissions(file: string): string {
  if (/\.(xlsx?|ods|numbers)$/i.test(file)) throw new Error("save this sheet as CSV, and name that file");
  const bytes = forEngine(readBytes(file, MAX_TEXT));
  const text = orNamedRefusal(nameOf(file), () => decodeLossy(bytes));
  return isJson(text) ? decodeText(file, bytes) : withLineFeeds(text);
}

async function inFile(name: string, text: string): Promise<Submissions> {
  // The input of a job may quote a link.
  if (isJson(text)) return only({ name, content: text });
  if (isSavedMail(text)) return inMails(name, text);
  if (/\.[ct]sv$/i.test(name) || isSpreadsheet(text)) return inRows(name, spreadsheetRows(text));

  const links = await linksIn(text);
  const table = tableRows(text);
  const tableLines = new Set(table.map(({ line }) => line));
  const isTable = links.length > 0 && links.every((link) => tableLines.has(link.line) || isStory(link));
  if (isTable && links.some(({ line }) => tableLines.has(line))) return inRows(name, table, false);

  const lines = listRows(text);
  const quoted = new Set(lines.filter(({ cells }) => cells[0]?.startsWith(">")).map(({ line }) => line));
  return quoted.size === 0 && isList(lines.length, links) ? inRows(name, lines) : inProse(name, links, quoted);
}

/** Returns true if most lines have a link. One run among other words is a mail, even if it quotes the task. */
function isList(lineCount: number, links: readonly FoundLink[]): boolean {
  const linesWithLink = new Set(links.map(({ line }) => line)).size;
  const runs = links.filter((link) => !isStory(link));
  const isMail = runs.length < 2 && linesWithLink <= 2 && linesWithLink < lineCount;
  return linesWithLink > 1 && 2 * linesWithLink > lineCount && !isMail;
}

async function inRows(file: string, rows: readonly SheetRow[], mayHaveHeader = true): Promise<Submissions> {
  const submissions: Submission[] = [];
  for (const [i, row] of rows.entries()) {
    const links = (await Promise.all(row.cells.map(linksIn))).flat();
    const isFirst = mayHaveHeader && i === 0;
    if (isFirst && links.length === 0 && isHeader(row)) continue;

    const place = { name: `${file}:${row.line}`, label: labelOf(row) };
    submissions.push(...ofStudent(place, links, isFirst ? PERHAPS_HEADER : "this row has no link"));
  }
  return { submissions, notes: [] };
}

async function inMails(file: string, text: string): Promise<Submissions> {
  const mails = await mailsIn(text);
  const submissions = mails.flatMap(({ sender, links }, i) => {
    const name = mails.length > 1 ? `${file}, mail ${i + 1}` : file;
    return ofStudent({ name, label: sender }, links, "this mail has no link and no saved run");
  });
  return { submissions, notes: [] };
}

/** Returns the runs in one student's row or mail, or else why it has none. The task may stand beside them. */
function ofStudent(place: Omit<Submission, "content">, links: readonly FoundLink[], ifNone: string): Submission[] {
  const runs = new Set(links.filter((link) => !isStory(link)).map(({ content }) => content));
  if (runs.size === 0) return [{ ...place, content: new NoSolution(links.length > 0 ? ONLY_STORY : ifNone) }];
  return [...runs].map((run, i) => ({
    name: runs.size > 1 ? `${place.name}, run ${i + 1}` : place.name,
    label: place.label,
    content: run instanceof Error ? new NoSolution(run.message) : run,
  }));
}

/** Reads any other text, such as a mail that was pasted into a file. `quoted` has the lines that begin with “>”. */
function inProse(file: string, links: readonly FoundLink[], quoted: ReadonlySet<number>): Submissions {
  const runs = links.filter((link) => !isStory(link));
  const unquotedStories = links.filter((link) => isStory(link) && !quoted.has(link.line));
  // A reply quotes the link that was handed out. Among several runs, it may be what another student has handed in.
  const counted = runs.length === 0 ? links : runs.length === 1 ? runs : [...runs, ...unquotedStories];
  const submissions = counted
    .toSorted((one, other) => one.line - other.line)
    .map((link) => ({ name: counted.length > 1 ? `${file}:${link.line}` : file, content: runIn(link) }));

  const advice = "To get a line for each student of a class, save it as CSV.";
  if (counted.length > 1) return { submissions, notes: [`Only the links in ${file} are counted. ${advice}`] };
  const [task] = runs.length === 1 ? unquotedStories : [];
  const notes = task ? [`${file} is read as one mail that quotes the task in line ${task.line}. ${advice}`] : [];
  return { submissions, notes };
}

/** Returns what a row says besides its links. */
function labelOf({ cells }: SheetRow): string | undefined {
  const isWord = (word: string): boolean => word !== "" && !/:\/\/|#(story|run)/.test(word);
  const texts = cells.map((cell) => cell.split(/\s+/).filter(isWord).join(" "));
  return cut(texts.filter((text) => text !== "").join(", "), MAX_LABEL_LENGTH) || undefined;
}

const only = (submission: Submission): Submissions => ({ submissions: [submission], notes: [] });

const runIn = (link: FoundLink): string | Error => (isStory(link) ? new NoSolution(ONLY_STORY) : link.content);

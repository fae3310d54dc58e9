// Recognises Splitbrain's files by their contents: single files, and the files of folders without a manifest. Release
// 86b51139 and earlier ones wrote no manifest, and some archives drop hidden files.

import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { FAILURE_CLASSES } from "@splitbrain/shared/failure-class.js";
import { failureIn, raftIn } from "@splitbrain/shared/saved-run.js";
import { hashOf, type Recogniser } from "../io/output.js";
import { TABLES } from "./go-labs/grade/class-table.js";
import { asJson, feedbackFiles } from "./go-labs/grade/feedback.js";
import type { Sheet } from "./go-labs/grade/marks.js";
import { storedFeedback, storedTables } from "./go-labs/grade/stored-gradings.js";
import { namesIn } from "./go-labs/repository.js";

/** Adds a checksum to Porcupine's data, as a last field that its page ignores. Edited data must not be replaced. */
export const signedDrawing = (json: string): string =>
  json.replace(/\}$/, `,"Checksum":"${hashOf(json).slice(0, 8)}"}`);

export const isDrawing: Recogniser = (contents) => {
  const text = String(contents);
  return text.startsWith('{"Partitions":[') && signedDrawing(text.replace(/,"Checksum":"\w+"\}$/, "}")) === text;
};

/** Recognises a program that Go has built for WebAssembly. Its source can build it again. */
export const isGoProgram: Recogniser = (contents) =>
  String(contents.subarray(0, 4)) === "\0asm" && contents.includes("Go build ID:");

/**
 * Adds a comment with a checksum below the title of a story. People edit stories, and an edited one must not be
 * replaced.
 */
export const withChecksum = (story: string): string =>
  story.replace("\n", `\n# Written by splitbrain check, ${hashOf(story).slice(0, 8)}\n`);

export const isStory: Recogniser = (contents) => {
  const text = String(contents);
  return withChecksum(text.replace(/\n.*\n/, "\n")) === text;
};

/** Ends Markdown or SVG with a comment that has its checksum. A post-mortem that was edited must not be replaced. */
export const signedReport = (text: string): string =>
  `${text}\n<!-- Written by splitbrain check, ${hashOf(text).slice(0, 8)} -->\n`;

export const isReport: Recogniser = (contents) =>
  signedReport(String(contents).replace(/\n.*\n$/, "")) === String(contents);

/**
 * Recognises what `splitbrain test` keeps. A program is ours only if a folder was built, which also leaves the list of
 * last failures.
 */
export const isTestOutput: Recogniser = (contents, path) => {
  if (path.endsWith(".failed")) return /^(\[(\{"test":.*\})?\]\n)?$/.test(String(contents));
  if (path.endsWith(".wasm") && !existsSync(path.replace(/wasm$/, "failed"))) return false;
  return isOfFailure(contents, path);
};

/** The words in the files of stored gradings, each with today's. */
const REWORDED: readonly (readonly [string | RegExp, string])[] = [
  ["a real bug that the course's tests miss.", "a real bug, found by a check or a fault that we added."],
  ["This is a real bug, found by", "This was found by"],
  ["missed: a real bug, found by", "missed: found by"],
  ["This is a real bug. The simulator", "The simulator"],
  ["This is a limit of the simulator, and says nothing about your code.", FAILURE_CLASSES.limit.sentence],
  ["This is not a failure.", "This is neither a pass nor a failure."],
  ["not tested, which is no failure.", "not tested, so it may pass or fail."],
  [/would give (?=[\d.]+ NOT TESTED)/g, "would give at most "],
];

/**
 * Recognises what `splitbrain grade` and `splitbrain merge` write. Feedback and tables must be exactly what their
 * sheets give.
 */
export const isGradingOutput: Recogniser = (contents, path) => {
  const name = basename(path);
  const folder = dirname(path);
  if (name === "sheet.json") return isJsonWith(["student", "basis", "items"], contents);
  if (/^shard-\d+-of-\d+\.json$/.test(name)) return isJsonWith(["shard", "settings", "entrants"], contents);
  const text = REWORDED.reduce((text, [earlier, today]) => text.replaceAll(earlier, today), String(contents));
  if (Object.hasOwn(TABLES, name))
    return (
      classesIn(folder, sheetIn).some((sheets) => text === TABLES[name]?.(sheets, [])) ||
      classesIn(folder, storedSheetIn).some((sheets) => text === storedTables(sheets)[name])
    );
  if (basename(dirname(folder)) !== "students") return isOfFailure(contents, path);
  const gradebook = dirname(dirname(folder));
  const student = basename(folder);
  return (
    text === feedbackFiles(sheetIn(gradebook, student).items)[name] ||
    text === storedFeedback(storedSheetIn(gradebook, student))[name]
  );
};

/**
 * Recognises a results.json for Gradescope that has no score, such as the one that a script writes before it starts the
 * command.
 */
export const isEmptyResults: Recogniser = (contents) => {
  const { score, tests } = JSON.parse(String(contents));
  return score === undefined && Array.isArray(tests) && tests.length === 0;
};

/**
 * Recognises a failed run, its trace, the output and the history of a failed Go test, and the program that a failed run
 * beside it names.
 */
function isOfFailure(contents: Buffer, path: string): boolean {
  if (path.endsWith(".wasm")) {
    const hash = hashOf(contents).slice(0, 16);
    const runs = namesIn(dirname(path)).filter((name) => /-\d+\.json$/.test(name));
    return runs.some((name) => raftIn(readFileSync(join(dirname(path), name), "utf8"))?.hash === hash);
  }
  const text = String(contents);
  // A history is ours only beside the output of its test.
  if (path.endsWith(".history"))
    return /^\[?\{"(Partitions|History)":/.test(text) && existsSync(path.replace(/history$/, "txt"));
  // The output of `go test` itself ends with a line about the package, which ours lacks.
  if (path.endsWith(".txt"))
    return /^=== RUN |^(panic|fatal error|stopped): /m.test(text) && !/^(FAIL|ok +)\t/m.test(text);
  if (!path.endsWith(".log")) return raftIn(text)?.hash !== undefined;
  return text === `${failureIn(readFileSync(path.replace(/log$/, "json"), "utf8"))?.trace.join("\n")}\n`;
}

function isJsonWith(fields: readonly string[], contents: Buffer): boolean {
  const value: object = JSON.parse(String(contents));
  return fields.every((field) => field in value) && asJson(value) === String(contents);
}

type SheetReader = (gradebook: string, student: string) => Sheet;

const sheetIn: SheetReader = (gradebook, student) =>
  JSON.parse(readFileSync(join(gradebook, "staff", student, "sheet.json"), "utf8"));

/** The files that release 86b51139 made from a sheet have U+FFFD in the place of a control character. */
const storedSheetIn: SheetReader = (gradebook, student) =>
  JSON.parse(JSON.stringify(sheetIn(gradebook, student)), (_, value: unknown) =>
    typeof value === "string" ? value.replaceAll(/[^\P{Cc}\n\t]/gu, "\uFFFD") : value,
  );

/**
 * Returns the lists of sheets that the tables can be of: all, or those in class.txt, since students who have left keep
 * their folders.
 */
function classesIn(gradebook: string, read: SheetReader): Sheet[][] {
  const all = namesIn(join(gradebook, "staff"))
    .filter((student) => existsSync(join(gradebook, "staff", student, "sheet.json")))
    .map((student) => read(gradebook, student));
  const file = join(gradebook, "class.txt");
  const [table = ""] = existsSync(file) ? readFileSync(file, "utf8").split("\n\n") : [];
  const rowOf = ({ student }: Sheet) => table.indexOf(`\n${student.replaceAll(/\s+/g, " ")}  `);
  return [all, all.filter((sheet) => rowOf(sheet) >= 0).sort((a, b) => rowOf(a) - rowOf(b))];
}

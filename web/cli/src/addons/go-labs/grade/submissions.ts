// Lists the submissions of a class (students' repositories and built .wasm files), and turns each into a program.

import { readdirSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { count, list } from "@splitbrain/shared/format.js";
import { UsageError } from "../../../command.js";
import { InputError, isFolder, MAX_PROGRAM, readBytes } from "../../../io/input.js";
import { BuildError, type Built, build } from "../build.js";
import { yearOfFolder } from "../course-year.js";
import { digestOf, goFilesIn, type LabLocation, locateLab, sourcesIn } from "../repository.js";
import { LABS, type Lab } from "../table.js";
import { skippedLines } from "./class-table.js";
import type { RubricItem } from "./rubric.js";

export interface Submission {
  /** The name of the folder, or of the file without its ending. */
  readonly student: string;
  readonly path: string;
  readonly isRepository: boolean;
  /** A hash of its contents. */
  readonly digest: string;
}

/** An entry in the folder of a class that is no submission. */
export interface Skipped {
  readonly name: string;
  readonly reason: "archive" | "hidden" | "metadata" | "other";
}

/** The digest of a submission with a file or folder that cannot be read. Nobody can tell whether it has changed. */
export const UNREADABLE = "unreadable";

const PROGRAM = /\.wasm$/i;
const ARCHIVE = /\.(zip|tar|tgz|gz|bz2|xz|zst|7z|rar)$/i;

/** What to build of a submission. */
export interface Target {
  readonly lab: Lab;
  /** Whether it is for the Go tests in the folder, which need no host file. */
  readonly own: boolean;
  readonly year: number;
  /** The folder with the staff's copies of the test files, which is laid out as `src` is. */
  readonly staffTests: string | undefined;
}

/**
 * Lists the submissions and the other entries of a folder, sorted by name. Throws `UsageError` if there is no
 * submission, or two of one name.
 */
export function classIn(folder: string): { submissions: Submission[]; skipped: Skipped[] } {
  if (!isFolder(folder))
    throw new UsageError(`${folder} is not a folder. Name the one that has a subfolder for each student.`);
  const submissions: Submission[] = [];
  const skipped: Skipped[] = [];
  for (const name of readdirSync(folder).sort()) {
    const path = join(folder, name);
    const isRepository = isFolder(path);
    const reason = reasonToSkip(name, isRepository);
    const student = isRepository ? name : name.replace(PROGRAM, "");
    if (reason) skipped.push({ name, reason });
    else submissions.push({ student, path, isRepository, digest: digestIfReadable(path) });
  }
  if (submissions.length === 0)
    throw new UsageError(`${folder} has no submissions: neither a subfolder nor a .wasm file.`, skippedLines(skipped));
  // Some file systems would put the results of “Ann” and “ann” into one folder.
  const names = submissions.map(({ student }) => student.toLowerCase());
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice !== undefined) throw new UsageError(`${folder} has two submissions of “${twice}”. Rename or remove one.`);
  return { submissions, skipped };
}

function reasonToSkip(name: string, isRepository: boolean): Skipped["reason"] | null {
  if (name.startsWith(".")) return "hidden";
  if (name === "__MACOSX") return "metadata";
  if (isRepository || PROGRAM.test(name)) return null;
  return ARCHIVE.test(name) ? "archive" : "other";
}

/** Returns the hash of a submission. One that cannot be read must not stop the others: its build says what is wrong. */
function digestIfReadable(path: string): string {
  try {
    return digestOf(path);
  } catch {
    return UNREADABLE;
  }
}

/**
 * Throws `UsageError` if most submissions have the course's tests of an earlier year than the rubric's. A student could
 * delete tests, so the submissions never choose the year.
 */
export function refuseEarlierYear(submissions: readonly Submission[], [first]: readonly RubricItem[]): void {
  if (!first) return;
  const { lab, selection } = first;
  const years = submissions.flatMap(({ path, isRepository }) => {
    try {
      const location = isRepository && locateLab(lab, path, selection.year);
      return (location && yearOfFolder(location.folder)) || [];
    } catch {
      // The build says what cannot be read.
      return [];
    }
  });
  const earlier = years.filter((year) => year < selection.year);
  if (2 * earlier.length <= years.length) return;

  const some = count(earlier.length, "submission has", "submissions have");
  const found = list([...new Set(earlier)].sort().map(String));
  throw new UsageError(
    `${some} the course's tests of ${found}, but the default is ${selection.year}. Give the year of your class with --year.`,
  );
}

/** Returns true if an entry is an archive, and no submission has its name. It may then be a student's only submission. */
export function isStillPacked({ name, reason }: Skipped, students: ReadonlySet<string>): boolean {
  return reason === "archive" && !students.has(name.replace(ARCHIVE, "").replace(/\.tar$/i, ""));
}

/** Checks the value of `--tests`, and returns the real path of its folder that is laid out as `src` is. */
export function staffTestsIn(given: string): string {
  const folder = isFolder(join(given, "src")) ? join(given, "src") : given;
  const sources = isFolder(folder) ? sourcesIn(folder) : [];
  if (!sources.some((path) => path.includes("/")))
    throw new UsageError(
      `--tests names a folder with Go files at their places in a repository, such as ${given}/raft1/raft_test.go.`,
    );
  const work = LABS.flatMap((lab) => lab.folders.map((name) => `${name}/${lab.work}`)).find((path) =>
    sources.includes(path),
  );
  if (work !== undefined)
    throw new UsageError(
      `${join(folder, work)} would replace each student's own work. Keep only the tests' files in ${given}.`,
    );
  return realpathSync(folder);
}

/** Returns the program of a submission, built if it is a repository. Throws `BuildError`. */
export async function programOf(
  { path, isRepository }: Submission,
  { lab, own, year, staffTests }: Target,
  signal: AbortSignal,
): Promise<Built> {
  try {
    if (!isRepository && own && staffTests !== undefined)
      throw new BuildError(["This program is built already, so the staff's tests cannot be put into it."]);
    if (!isRepository) return { bytes: readProgram(path), notes: [] };
    const repository = realpathSync(path);
    const location = locateLab(lab, repository, year);
    if (!location)
      throw new BuildError([`There are no Go files in src/${lab.folders.join(" or src/")}.`], "setup", "no lab folder");
    const replaced = staffTests === undefined ? {} : replacements(location, staffTests);
    const recipe = { folder: location.folder, repository, hostFiles: own ? {} : lab.hostFiles, replaced };
    return await build(recipe, signal);
  } catch (error) {
    const { syscall, code } = error as NodeJS.ErrnoException;
    // The system's own message has a path of this computer.
    throw syscall ? new BuildError([`A file cannot be read or written (${code}).`]) : error;
  }
}

/** Reads a built program. One that is too large or unreadable must not stop the other submissions. */
function readProgram(path: string): Uint8Array<ArrayBuffer> {
  try {
    return readBytes(path, MAX_PROGRAM);
  } catch (error) {
    // The results hold no path of this computer.
    throw error instanceof InputError ? new BuildError([`The file ${error.problem}`]) : error;
  }
}

/**
 * Returns the overlay that removes the student's test files from the lab's folder, and puts each of the staff's files
 * at its place.
 */
function replacements({ root, folder }: LabLocation, staffTests: string): Record<string, string> {
  const theirs = goFilesIn(folder).filter((name) => name.endsWith("_test.go"));
  return Object.fromEntries([
    ...theirs.map((name) => [join(folder, name), ""]),
    ...sourcesIn(staffTests).map((path) => [join(root, path), join(staffTests, path)]),
  ]);
}

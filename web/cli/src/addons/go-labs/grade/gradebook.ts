// The gradebook is the folder that `splitbrain grade` and `splitbrain merge` write:
//
//   class.txt, *.csv                  the tables of the class
//   students/<name>/                  what that student may see
//   staff/<name>/                     sheet.json, which has their marks with the seeds, and the files of the failures
//   shard-2-of-3.json                 a receipt: it says that a shard is complete, and of which grading

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { type Outcome, UsageError } from "../../../command.js";
import { isFolder } from "../../../io/input.js";
import { hashOf, OutputFolder } from "../../../io/output.js";
import type { Shard } from "../../../option-values.js";
import { isGradingOutput } from "../../recognisers.js";
import { namesIn } from "../repository.js";
import { LABS } from "../table.js";
import { classLines, resultsJson, TABLES } from "./class-table.js";
import { asJson, FEEDBACK_FILES, feedbackFiles } from "./feedback.js";
import { distinctMarks, isUntested, type MarkedItem, type Sheet } from "./marks.js";
import { isGraded } from "./points.js";
import { isStillPacked, type Skipped } from "./submissions.js";

/** A student, and the hash of their submission. */
export interface SubmissionId {
  readonly student: string;
  readonly digest: string;
}

export interface Receipt {
  readonly shard: Shard;
  /** All that decides marks except the submissions, such as the seeds. A key is the setting's name in messages. */
  readonly settings: Readonly<Record<string, string>>;
  /** The whole class, in the order of the table. */
  readonly entrants: readonly SubmissionId[];
  /** It is left out if nothing was skipped. */
  readonly skipped?: readonly Skipped[];
}

/** A student whose results are to be written. `mayWrite` says if a file beside their sheet can get this name. */
export interface Planned {
  readonly student: string;
  readonly mayWrite: (name: string) => boolean;
}

const SHEET = "sheet.json";
const RECEIPT = /^shard-\d+-of-\d+\.json$/;

/** Returns a shard's share of the class: every nth student, so that the shares are about equal. */
export const shareOf = <One>(all: readonly One[], { index, of }: Shard): One[] =>
  all.filter((_, i) => i % of === index - 1);

/** Returns the hash of all that decides a student's marks. */
export const basisOf = (settings: Receipt["settings"], { digest }: SubmissionId): string =>
  hashOf(JSON.stringify([settings, digest]));

export class Gradebook {
  readonly #top: OutputFolder;

  constructor(readonly folder: string) {
    this.#top = new OutputFolder(folder, isGradingOutput);
  }

  /**
   * Throws `UsageError` if the folder has the grades of another class, or for an item that is not among `items`. This
   * grading would replace them, and not renew them.
   */
  refuseOtherGrading(entrants: readonly SubmissionId[], items: readonly Pick<MarkedItem, "name">[]): void {
    const graded = this.#top.subfolder("staff").names();
    const sheets = graded.flatMap((student) => this.#anySheetOf(student) ?? []);
    const refusal = (what: string) =>
      new UsageError(
        `${this.folder} has the grades ${what}. Give --out another folder, or give it this one to replace them.`,
      );

    const students = new Set(entrants.map(({ student }) => student));
    if (sheets.length > 0 && !sheets.some(({ student }) => students.has(student))) throw refusal("of another class");
    const names = new Set(items.map(({ name }) => name));
    const other = sheets.flatMap((sheet) => sheet.items).find(({ name }) => !names.has(name));
    if (other) throw refusal(`for “${other.name}”`);
  }

  /**
   * Checks that all planned files can be written. Then removes what would say that the work is complete: the tables,
   * and the receipt.
   */
  begin(shard: Shard | null, planned: readonly Planned[]): void {
    const closing = [...Object.keys(TABLES), ...(shard ? [receiptName(shard)] : [])];
    this.#top.check(closing);
    this.#refuseOtherUse();
    for (const { student, mayWrite } of planned) {
      const staff = this.#folderOf("staff", student);
      staff.check([SHEET, ...staff.names().filter(mayWrite)]);
      this.#folderOf("students", student).check(FEEDBACK_FILES);
    }
    this.#top.remove(closing);
  }

  /** Returns a student's sheet if there is one with this basis, and null otherwise. */
  sheetOf(student: string, basis: string): Sheet | null {
    const sheet = this.#anySheetOf(student);
    return sheet?.basis === basis && sheet.student === student ? sheet : null;
  }

  /** Removes the results that were written for a student. Returns their folder for the staff. */
  clear(student: string): OutputFolder {
    const staff = this.#folderOf("staff", student);
    const own = this.#folderOf("students", student);
    const marks = this.#anySheetOf(student)?.items.flatMap(({ marks }) => marks) ?? [];
    // Without a manifest, only the sheet tells which files are ours.
    const failures = marks.flatMap(({ file }) => (file ? [file, file.replace(/json$/, "log")] : []));
    const named = [...failures, ...LABS.map(({ name }) => `${name}.wasm`)];
    // The sheet goes first, because it says that the student is done. Feedback without a manifest is recognised only
    // while it is there.
    own.adopt(FEEDBACK_FILES);
    staff.remove([SHEET, ...staff.listed(), ...staff.names().filter((name) => named.includes(name))]);
    own.remove(FEEDBACK_FILES);
    for (const folder of [own, staff]) {
      folder.removeTemporary();
      folder.compact();
    }
    return staff;
  }

  /** Replaces a student's feedback. Without a sheet, the student is not done. */
  writeFeedback(student: string, items: readonly MarkedItem[]): void {
    const own = this.#folderOf("students", student);
    for (const [name, text] of Object.entries(feedbackFiles(items))) own.write(name, text);
    own.compact();
  }

  /** Writes a student's feedback, and last their sheet, which shows that the student is done. */
  enter(sheet: Sheet): void {
    const staff = this.#folderOf("staff", sheet.student);
    this.writeFeedback(sheet.student, sheet.items);
    staff.write(SHEET, asJson(sheet));
    staff.compact();
  }

  /** Returns the names of the files beside a student's sheet. */
  filesOf(student: string): string[] {
    return readdirSync(this.#folderOf("staff", student).path, { withFileTypes: true })
      .filter((entry) => entry.isFile() && entry.name !== SHEET && !entry.name.startsWith("."))
      .map(({ name }) => name);
  }

  /** Copies a student's results from another gradebook. */
  copyFrom(other: Gradebook, sheet: Sheet): void {
    const from = other.#folderOf("staff", sheet.student).path;
    // They are read first, because a link can make both folders the same.
    const files = other.filesOf(sheet.student).map((name) => [name, readFileSync(join(from, name))] as const);
    const staff = this.clear(sheet.student);
    for (const [name, contents] of files) staff.write(name, contents);
    this.enter(sheet);
  }

  /** Writes the tables of the class. Returns their text, with exit code 1 if a student's total is missing or not final. */
  close(sheets: readonly Sheet[], skipped: readonly Skipped[]): Outcome {
    for (const [name, table] of Object.entries(TABLES)) this.#top.write(name, table(sheets, skipped));
    this.#top.compact();
    const students = new Set(sheets.map(({ student }) => student));
    const isFinal = ({ items }: Sheet) => isGraded(items) && !distinctMarks(items).some(isUntested);
    const isComplete = sheets.every(isFinal) && !skipped.some((entry) => isStillPacked(entry, students));
    return {
      lines: [...classLines(sheets, skipped), `The results are in ${this.folder}.`],
      json: { out: this.folder, shard: null, ...resultsJson(sheets, skipped) },
      exitCode: isComplete ? 0 : 1,
    };
  }

  /** Writes the receipt of a shard that is complete. */
  sign(receipt: Receipt): void {
    this.#top.write(receiptName(receipt.shard), asJson(receipt));
    this.#top.compact();
  }

  /** Reads all receipts. Throws `UsageError` if one is damaged. */
  receipts(): Receipt[] {
    const names = existsSync(this.folder) ? namesIn(this.folder) : [];
    return names.filter((name) => RECEIPT.test(name)).map((name) => receiptIn(this.folder, name));
  }

  #folderOf(side: "staff" | "students", student: string): OutputFolder {
    return this.#top.subfolder(side).subfolder(student);
  }

  #anySheetOf(student: string): Sheet | null {
    try {
      const sheet: Sheet = JSON.parse(readFileSync(join(this.#folderOf("staff", student).path, SHEET), "utf8"));
      return sheet.items.every(({ marks }) => Array.isArray(marks)) ? sheet : null;
    } catch {
      return null;
    }
  }

  /**
   * Refuses a folder whose `staff` or `students` has files, but none of ours. It serves another purpose, and others may
   * read it.
   */
  #refuseOtherUse(): void {
    const sides = ["staff", "students"].map((side) => this.#top.subfolder(side));
    const folders = sides.flatMap((side) => [side, ...side.names().map((name) => side.subfolder(name))]);
    const files = folders
      .filter(({ path }) => isFolder(path))
      .flatMap(({ path }) => namesIn(path).map((name) => join(path, name)))
      .filter((path) => !isFolder(path));
    const isOurs = (path: string) => basename(path) === SHEET || /-\d+\.(json|log|txt)$/.test(path);
    if (files.length > 0 && !files.some(isOurs) && !folders.some((folder) => folder.hasManifest()))
      throw new UsageError(`${this.folder} has ${files[0]}, and is not a folder of grades: give --out another one.`);
  }
}

const receiptName = ({ index, of }: Shard): string => `shard-${index}-of-${of}.json`;

/** Reads the receipt `name` in a folder. Throws `UsageError` if it is damaged. */
function receiptIn(folder: string, name: string): Receipt {
  try {
    const receipt: Receipt = JSON.parse(readFileSync(join(folder, name), "utf8"));
    // A student's name becomes the name of a folder.
    const hasPlainNames = receipt.entrants.every(
      ({ student }) => /^[^.]/.test(student) && basename(student) === student,
    );
    if (receiptName(receipt.shard) === name && Object.keys(receipt.settings).length > 0 && hasPlainNames)
      return receipt;
  } catch {
    // The sentence below is about every kind of damage.
  }
  throw new UsageError(`${join(folder, name)} is damaged. Remove it, and grade that shard again.`);
}

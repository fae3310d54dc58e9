// The *gradebook* is the folder that `splitbrain grade` and `splitbrain merge` write:
//
//   class.txt, class.csv, rules.csv   the tables of the class
//   students/<name>/                  what that student may see
//   staff/<name>/                     sheet.json, which has their marks with the seeds, and the files of the failures
//   shard-2-of-3.json                 a *receipt*: it says that a shard is complete, and of which grading

import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { errorText } from "../parse-and-format/format.js";
import { TABLES } from "./class-table.js";
import { Misuse, type Outcome } from "./command.js";
import { asJson, feedbackFiles } from "./feedback.js";
import { isJudged, type Sheet } from "./marks.js";
import { hashOf, namesIn } from "./repository.js";

/** The `index`th of `of` shares of a class, counted from 1. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

/** A student, and the hash of their submission. */
export interface Entrant {
  readonly student: string;
  readonly digest: string;
}

export interface Receipt {
  readonly shard: Shard;
  /** All that decides marks except the submissions, such as the seeds. A key is the setting's name in messages. */
  readonly settings: Readonly<Record<string, string>>;
  /** The whole class, in the order of the table. */
  readonly entrants: readonly Entrant[];
}

/** Returns a shard's share of the class: every nth student, so that the shares are about equal. */
export const shareOf = <One>(all: readonly One[], { index, of }: Shard): One[] =>
  all.filter((_, i) => i % of === index - 1);

/** Returns the hash of all that decides an entrant's marks. */
export const basisOf = (settings: Receipt["settings"], { digest }: Entrant): string =>
  hashOf(JSON.stringify([settings, digest]));

export class Gradebook {
  constructor(readonly folder: string) {}

  /** Creates the folder, and removes what would say that this work is complete: the tables, and the receipt of `shard`. */
  begin(shard: Shard | null): void {
    try {
      mkdirSync(this.folder, { recursive: true });
    } catch (error) {
      throw new Misuse(`The results cannot be written into ${this.folder}: ${errorText(error)}.`);
    }
    for (const name of [...Object.keys(TABLES), ...(shard ? [receiptName(shard)] : [])])
      rmSync(join(this.folder, name), { force: true });
  }

  /** Returns a student's sheet if there is one with this basis, and null otherwise. */
  sheetOf(student: string, basis: string): Sheet | null {
    try {
      const sheet: Sheet = JSON.parse(readFileSync(join(this.#staffFolder(student), "sheet.json"), "utf8"));
      return sheet.basis === basis && sheet.student === student ? sheet : null;
    } catch {
      return null;
    }
  }

  /** Removes a student's earlier results. Returns their folder for the staff, which is empty now. */
  clear(student: string): string {
    for (const side of ["staff", "students"])
      rmSync(join(this.folder, side, student), { recursive: true, force: true });
    mkdirSync(this.#staffFolder(student), { recursive: true });
    return this.#staffFolder(student);
  }

  /** Writes a student's feedback, and last their sheet, which shows that the student is done. */
  enter(sheet: Sheet): void {
    const folder = join(this.folder, "students", sheet.student);
    mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(feedbackFiles(sheet))) writeFileSync(join(folder, name), text);
    writeWhole(join(this.#staffFolder(sheet.student), "sheet.json"), asJson(sheet));
  }

  /** Copies a student's results from another gradebook. */
  copyFrom(other: Gradebook, sheet: Sheet): void {
    cpSync(other.#staffFolder(sheet.student), this.clear(sheet.student), { recursive: true });
    this.enter(sheet);
  }

  /** Writes the tables of the class. Returns their text, with exit code 1 if a submission is not judged. */
  close(sheets: readonly Sheet[]): Outcome {
    for (const [name, table] of Object.entries(TABLES)) writeWhole(join(this.folder, name), table(sheets));
    const text = `${TABLES["class.txt"](sheets)}The results are in ${this.folder}.`;
    return { text, exitCode: sheets.every(({ items }) => items.every(isJudged)) ? 0 : 1 };
  }

  /** Writes the receipt of a shard that is complete. */
  sign(receipt: Receipt): void {
    writeWhole(join(this.folder, receiptName(receipt.shard)), asJson(receipt));
  }

  /** Reads all receipts. Throws `Misuse` if one is damaged. */
  receipts(): Receipt[] {
    const names = existsSync(this.folder) ? namesIn(this.folder) : [];
    return names.filter((name) => /^shard-\d+-of-\d+\.json$/.test(name)).map((name) => receiptIn(this.folder, name));
  }

  /** Returns the path of a student's folder for the staff. */
  #staffFolder(student: string): string {
    return join(this.folder, "staff", student);
  }
}

/** Returns the name of the file of a shard's receipt. */
const receiptName = ({ index, of }: Shard): string => `shard-${index}-of-${of}.json`;

/** Reads the receipt `name` in a folder. Throws `Misuse` if it is damaged. */
function receiptIn(folder: string, name: string): Receipt {
  try {
    const receipt: Receipt = JSON.parse(readFileSync(join(folder, name), "utf8"));
    // A student's name becomes the name of a folder that is emptied.
    const hasPlainNames = receipt.entrants.every(
      ({ student }) => /^[^.]/.test(student) && basename(student) === student,
    );
    if (receiptName(receipt.shard) === name && Object.keys(receipt.settings).length > 0 && hasPlainNames)
      return receipt;
  } catch {
    // The sentence below is about every kind of damage.
  }
  throw new Misuse(`${join(folder, name)} is damaged. Grade that shard again.`);
}

/** Writes a file so that it is whole or absent, also if the process is killed. */
function writeWhole(path: string, text: string): void {
  writeFileSync(`${path}.part`, text);
  renameSync(`${path}.part`, path);
}

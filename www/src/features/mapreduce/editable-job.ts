// An author's job, with the reader's changes to its code and its input.

import type { JobInput } from "@splitbrain/shared/internal/engine.js";
import { languageOf, type Program } from "@splitbrain/shared/jobs/language.js";
import { readRun, type SavedRun } from "@splitbrain/shared/saved-run.js";
import type { Connection } from "../../engine/connection.js";
import type { Draft } from "../../ui/drafts/draft.js";
import { draftAt } from "../../ui/drafts/store.js";
import { moduleOf } from "./job-draft.js";
import { runToEnd } from "./run.js";
import { jobsIn, type SavedJob } from "./saved-jobs.js";

export interface EditableFile {
  readonly name: string;
  readonly firstLine?: number;
  readonly draft: Draft;
}

/** The number of records, and of keys, for which `printed` runs the program. */
const MAX_PRINTING_CALLS = 200;

export class EditableJob {
  readonly code: Draft;
  readonly #inputs: readonly EditableFile[];
  readonly #sideFiles: readonly EditableFile[];
  readonly #saved: SavedJob;
  readonly #run: SavedRun;

  /** Takes the job of `savedRun`. The reader's texts are stored under `scope`. */
  constructor(savedRun: string, scope: string) {
    const [job, ...others] = jobsIn(savedRun);
    const module = job && moduleOf(job);
    if (!module || others.length > 0 || job.inputs.some(({ text }) => text === undefined))
      throw new Error("The panel “code” needs a story with lines of “text” and exactly one “submit program”.");

    const draftOf = (part: string, original = ""): Draft => {
      const draft = draftAt(`splitbrain.code-panel/${scope}/${part}`);
      draft.original = original;
      return draft;
    };
    this.code = draftOf("program", module.code);
    this.#inputs = job.inputs.map(({ name, firstLine, text }, index) => ({
      name,
      firstLine,
      draft: draftOf(`input ${index} ${name}`, text),
    }));
    this.#sideFiles = Object.entries(module.files ?? {}).map(([name, text]) => ({
      name,
      draft: draftOf(`side ${name}`, text),
    }));
    this.#saved = job;
    this.#run = readRun(savedRun);
  }

  get files(): EditableFile[] {
    return [...this.#inputs, ...this.#sideFiles];
  }

  get program(): Program {
    return { code: this.code.text, language: languageOf({ ...moduleOf(this.#saved), code: this.code.original }) };
  }

  /** Returns the job with the reader's texts, or with the author's originals. */
  version(which: "text" | "original"): JobInput {
    const { records, combine, reduce_tasks: reduceTasks, skip_bad_records: skipBadRecords } = this.#saved;
    const code = this.code[which];
    const files = Object.fromEntries(this.#sideFiles.map(({ name, draft }) => [name, draft[which]]));
    const inputs = this.#inputs.map(({ name, firstLine = 1, draft }) => ({ name, firstLine, text: draft[which] }));
    const saved = moduleOf(this.#saved);
    // The author's program keeps its results. One that the reader has edited is new, and gets the latest revision.
    const revision = code === this.code.original ? (saved?.revision ?? 0) : undefined;
    const module = { ...saved, code, files, revision };
    return { app: { module }, inputs, records, combine, reduceTasks, skipBadRecords };
  }

  /** Brings the author's texts back, and sets the reader's aside. */
  restore(): void {
    for (const draft of [this.code, ...this.files.map((file) => file.draft)]) draft.replace(draft.original);
  }

  /** Returns what a version in JavaScript prints, first in `map` and then in `reduce`. A run does not keep that. */
  async printed(connection: Connection, job: JobInput): Promise<string[]> {
    const mayPrint = this.program.language === "javascript" && moduleOf(job)?.code.includes("console");
    if (!mayPrint) return [];

    const { logs, records, more, problem, reduce } = await connection.jobs.preview(job, MAX_PRINTING_CALLS);
    const isPartial = more || records.some(({ cut }) => cut);
    // With a part of the input, or without the job's combiner, `reduce` would print other values than it has in the job.
    const hasAllValues = !isPartial && !job.combine && (!problem || job.skipBadRecords);
    const groups = hasAllValues ? (reduce?.groups ?? []) : [];
    const lines = [...logs, ...[...records, ...groups].flatMap((call) => call.logs)];
    const isCut = isPartial || (reduce?.keyCount ?? 0) > MAX_PRINTING_CALLS;
    return isCut
      ? [
          ...lines,
          `… The rest is not shown, after ${MAX_PRINTING_CALLS} records or keys, or the first lines of a file.`,
        ]
      : lines;
  }

  /** Runs a version to its end on a new cluster. The author's other actions, such as a crash, keep their times. */
  async run(connection: Connection, job: JobInput): Promise<void> {
    await connection.open(this.#run.config);
    connection.pause();
    for (const { at, act } of this.#run.acts) {
      await connection.seek(at);
      await (act.do === "submit" ? connection.submit(job) : connection.actUnchecked(act));
    }
    await runToEnd(connection);
  }
}

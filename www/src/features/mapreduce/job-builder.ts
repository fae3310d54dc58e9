// Makes the job that a draft stands for. Every frame compares that job with the run's, so the costly steps are cached.

import type { InputText, JobInput } from "@splitbrain/shared/internal/engine.js";
import { missingTable } from "@splitbrain/shared/jobs/join-tables.js";
import type { Program } from "@splitbrain/shared/jobs/language.js";
import { exampleNamed, hasMarkedWords, PLAIN_WORD_COUNT } from "@splitbrain/shared/jobs/programs.js";
import { separate, sideFileNames } from "@splitbrain/shared/jobs/side-data.js";
import { type InputFile, pastedFiles } from "@splitbrain/shared/jobs/splits.js";
import type { SubmittedJob } from "@splitbrain/shared/saved-run.js";
import { memo } from "../../model/memo.js";
import { markHeaders } from "./input/headers.js";
import { loadedSample } from "./input/samples.js";
import { moduleFilesOf, readableFiles, splitsOf } from "./input/splits.js";
import { type Difference, differenceBetween } from "./job-difference.js";
import { engineAppOf, type JobDraft, languageIn, paramsOf, sourceOf } from "./job-draft.js";
import { reduceTasksOf } from "./program/reduce-tasks.js";

/** What a job needs besides its draft. */
export interface Surroundings {
  /** The user's own program. */
  readonly code: string;
  readonly pasted: string;
  /** The number of workers in the open run. */
  readonly workers?: number;
}

export class JobBuilder {
  readonly #marks = memo<boolean>();
  readonly #files = memo<readonly InputFile[]>();
  readonly #splits = memo<InputText[]>();

  constructor(private readonly surroundings: () => Surroundings) {}

  /** Returns the code of the draft's program; null if it exists only in Rust. */
  source(draft: JobDraft): string | null {
    const { program, combine, reduceTasks } = draft;
    const isPlain = program === "word-count" && !combine && reduceTasks > 0 && !this.hasMarkedWords(draft);
    return isPlain ? PLAIN_WORD_COUNT : sourceOf(draft, this.surroundings().code);
  }

  /** Returns the draft's program. Its code is empty if it exists only in Rust. */
  program(draft: JobDraft): Program {
    return { code: this.source(draft) ?? "", language: languageIn(draft) };
  }

  /** Whether the input has words that the plain word count would cut apart. No sample has any. */
  hasMarkedWords({ input, files, brought }: JobDraft): boolean {
    if (input !== "own" && input !== "run") return false;
    const { pasted } = this.surroundings();
    return this.#marks([input, files, brought, pasted], () => {
      const texts = input === "own" ? [...files, { text: pasted }] : brought;
      return texts.some(({ text }) => hasMarkedWords(text));
    });
  }

  sideFileNames(draft: JobDraft): string[] {
    const program = this.program(draft);
    return sideFileNames(program, paramsOf(draft, program));
  }

  /** Returns the files before they are cut. There are none if the splits came with a run, or a sample is on its way. */
  files(draft: JobDraft): readonly InputFile[] {
    const { input, files, headers } = draft;
    const { pasted } = this.surroundings();
    const sample = input === "own" || input === "run" ? null : loadedSample(input);
    const from = [input, sample, files, pasted, headers, languageIn(draft), this.sideFileNames(draft).join()];
    return this.#files(from, () => {
      const own = input === "own" ? [...readableFiles(draft, this.program(draft)), ...pastedFiles(pasted)] : [];
      return markHeaders(sample ?? own, headers);
    });
  }

  /** Returns the files whose lines are records, which side files are not. */
  inputFiles(draft: JobDraft): readonly InputFile[] {
    const program = this.program(draft);
    const files = this.files(draft);
    return attempt(() => separate(program, files, paramsOf(draft, program)).inputs) ?? files;
  }

  /** Returns the same list until the input changes. Throws an error for the user. */
  splits(draft: JobDraft): InputText[] {
    const { input, brought, missing, records, program, cluster } = draft;
    const files = this.files(draft);
    const workers = cluster.workers ?? this.surroundings().workers;
    // How whole files and the user's files are split depends on the program.
    const cutFor = [(records === "whole" || input === "own") && program, input === "own" && workers];
    const from = [files, brought, missing, records, ...cutFor];
    return this.#splits(from, () => splitsOf(draft, files, this.program(draft), workers));
  }

  /** Throws an error for the user. */
  job(draft: JobDraft): JobInput {
    const { records, combine, skipBadRecords } = draft;
    const program = this.program(draft);
    const inputs = this.splits(draft);
    const names = inputs.map(({ name }) => name);
    const missing = missingTable(exampleNamed(draft.program), names);
    if (missing) throw new Error(missing);

    const app = engineAppOf(draft, program, moduleFilesOf(draft, this.files(draft), program));
    return { app, reduceTasks: reduceTasksOf(draft, program).count, records, combine, skipBadRecords, inputs };
  }

  /** Returns the first part in which the draft differs from a job of a run; null if it is that job. */
  differenceFrom(draft: JobDraft, saved: SubmittedJob): Difference | null {
    // A job that has run had an input, and valid settings.
    if (!attempt(() => this.splits(draft))) return "input";
    const job = attempt(() => this.job(draft));
    if (!job) return "settings";

    // A number that the program or its settings state overrides the submitted one.
    const { isFixed } = reduceTasksOf(draft, this.program(draft));
    return differenceBetween(isFixed ? { ...job, reduceTasks: saved.reduce_tasks } : job, saved);
  }
}

/** Returns null if a step refuses the draft. Run then shows the reason. */
function attempt<T>(step: () => T): T | null {
  try {
    return step();
  } catch {
    return null;
  }
}

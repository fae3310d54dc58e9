// The job that Run would submit, as the user has set it up.

import { errorText } from "@splitbrain/shared/format.js";
import type { InputText, JobInput } from "@splitbrain/shared/internal/engine.js";
import { outputName } from "@splitbrain/shared/jobs/file-names.js";
import type { Language, Program } from "@splitbrain/shared/jobs/language.js";
import { buildModule, type ModuleParts } from "@splitbrain/shared/jobs/module/build.js";
import { parseSettings, type Setting } from "@splitbrain/shared/jobs/module/settings.js";
import { planFor } from "@splitbrain/shared/jobs/plan.js";
import { appOf, codeOf, DEFAULT_PATTERN, exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { type SampleName, sampleNamed } from "@splitbrain/shared/jobs/samples.js";
import { hasCombiner } from "@splitbrain/shared/jobs/scripts.js";
import { type Params, paramsIn } from "@splitbrain/shared/jobs/side-data.js";
import type { InputFile } from "@splitbrain/shared/jobs/splits.js";
import type { Cluster, Timeouts } from "./cluster.js";
import { inputChange } from "./input/choice.js";

export const MAX_REDUCE_TASKS = 100;

export interface JobDraft extends Timeouts {
  /** The name of an example, `OWN_PROGRAM`, or "run" for `broughtProgram`. */
  readonly program: string;
  /** The language of the user's own program. */
  readonly language: Language;
  /** What the distributed grep looks for. */
  readonly pattern: string;
  /** The parameters that the user has set. An empty one has its default. */
  readonly params: Params;
  /** Hadoop's settings as the user has typed them, for each `program`: those of one would break another. */
  readonly settings: Readonly<Record<string, string | undefined>>;
  /** A sample, "own" for `files` and the pasted text, or "run" for `brought`. */
  readonly input: SampleName | "own" | "run";
  readonly files: readonly InputFile[];
  /** The names of the user's files that a reload has lost. */
  readonly missing: readonly string[];
  /** The input of a job that came with a link or a lesson, or the output of an earlier job. */
  readonly brought: readonly InputText[];
  /** The program of such a job. */
  readonly broughtProgram: Program;
  readonly broughtSideFiles: readonly InputFile[];
  /** The encoding of each file of `brought` that was not plain UTF-8. */
  readonly broughtEncodings: Readonly<Record<string, string>>;
  /** The output that the user expects, such as an assignment's solution. It is no part of the job. */
  readonly expected: { readonly name: string; readonly text: string } | null;
  /** The header lines that are skipped. An input that begins with another line keeps it. */
  readonly headers: readonly string[];
  /** With 0, the job has no shuffle. */
  readonly reduceTasks: number;
  readonly records: "whole" | "lines";
  readonly combine: boolean;
  readonly skipBadRecords: boolean;
  /** What the user wants changed in the cluster of the open run. */
  readonly cluster: Partial<Cluster>;
}

/** The name of the user's own program in a draft. Stored drafts have this word, so it cannot change. */
export const OWN_PROGRAM = "script";

export const NO_PROGRAM: Program = { code: "", language: "javascript" };

export const FIRST_DRAFT: JobDraft = {
  program: "word-count",
  language: "javascript",
  pattern: DEFAULT_PATTERN,
  input: "short-texts",
  files: [],
  missing: [],
  brought: [],
  broughtProgram: NO_PROGRAM,
  broughtSideFiles: [],
  broughtEncodings: {},
  params: {},
  settings: {},
  expected: null,
  headers: [],
  reduceTasks: sampleNamed("short-texts").reduceTasks,
  records: exampleNamed("word-count")?.records ?? "lines",
  combine: false,
  skipBadRecords: false,
  cluster: {},
  taskTimeout: null,
  stretchedTimeout: null,
};

export const isOutput = ({ input, brought }: Pick<JobDraft, "input" | "brought">): boolean =>
  input === "run" && brought[0]?.name === outputName(0);

/**
 * Returns what changes when the user chooses a program. An example brings its sample, unless the user has brought an
 * input.
 */
export function choiceOf(program: string, draft: JobDraft): Partial<JobDraft> {
  const example = exampleNamed(program);
  // A large input of the user's switches an example's combiner on. That may be wrong for what the user goes on to
  // write, such as a mean.
  if (!example)
    return draft.input === "own" && exampleNamed(draft.program)?.combine === false
      ? { program, combine: false }
      : { program };
  const { sample, records, combine } = example;
  const isChosen = draft.input === "own" || isOutput(draft);
  const input = isChosen && example.group !== "challenges" ? {} : inputChange(sample, program);
  // Every example needs its shuffle.
  const reduceTasks = draft.reduceTasks || sampleNamed(sample).reduceTasks;
  return {
    program,
    records,
    reduceTasks,
    combine: combine || (draft.combine && example.hasCombiner),
    params: {},
    skipBadRecords: false,
    ...input,
  };
}

/**
 * Returns what changes when the user's own program takes the place of `before`. Python begins with Hadoop's defaults,
 * and gets every line.
 */
export function codeChange(before: Program, { code, language }: Program): Partial<JobDraft> {
  if (language !== "python") return {};
  const plan = planFor([], { records: "lines", code, language });
  if (before.language !== "python") return { records: "lines", headers: [], ...plan };
  return plan.combine === hasCombiner(before.code) ? {} : { combine: plan.combine };
}

/** Returns the code of the draft's program; null if it exists only in Rust. `own` is the user's own program. */
export function sourceOf({ program, pattern, broughtProgram }: JobDraft, own: string): string | null {
  const example = exampleNamed(program);
  if (example) return codeOf(example, pattern);
  return program === "run" ? broughtProgram.code : own;
}

export function languageIn({ program, language, broughtProgram }: JobDraft): Language {
  if (program === "run") return broughtProgram.language;
  return exampleNamed(program)?.language ?? language;
}

/**
 * Returns the draft's program as the engine takes it. Throws an error for the user if grep has no pattern, or if the
 * settings cannot be read.
 */
export function engineAppOf(draft: JobDraft, program: Program, files: ModuleParts): JobInput["app"] {
  const { settings, problem } = settingsOf(draft);
  if (problem) throw new Error(`Correct the Hadoop settings, under Cluster. ${problem}`);

  const example = exampleNamed(draft.program);
  const app = example && appOf(example, draft);
  if (app && !moduleOf({ app }) && settings.length === 0) return app;
  return { module: buildModule(program, { ...files, params: paramsOf(draft, program), settings }) };
}

/** Returns Hadoop's settings for the draft's program, or none and the reason. */
export function settingsOf(draft: JobDraft): { settings: Setting[]; problem?: string } {
  try {
    return { settings: parseSettings(draft.settings[draft.program] ?? "") };
  } catch (error) {
    return { settings: [], problem: errorText(error) };
  }
}

/** Returns each parameter that has a field, with the text of its default. */
export function paramFieldsOf(draft: JobDraft, program: Program): Map<string, string> {
  // A job from a terminal can have parameters that its text does not show, such as the short name of an option.
  const brought = draft.program === "run" ? Object.keys(draft.params) : [];
  return new Map([...brought.map((name) => [name, ""] as const), ...paramsIn(program)]);
}

/** Returns the parameters of `program` that the user has set. */
export function paramsOf(draft: JobDraft, program: Program): Params {
  const fields = paramFieldsOf(draft, program);
  return Object.fromEntries(Object.entries(draft.params).filter(([name, value]) => value !== "" && fields.has(name)));
}

type Module = Extract<JobInput["app"], { module: unknown }>["module"];

/** Returns the code of a job with its side data; null if its program is built in. */
export function moduleOf({ app }: Pick<JobInput, "app">): Module | null {
  if (typeof app === "string" || "grep" in app) return null;
  return "script" in app ? app.script : app.module;
}

// Compares two jobs by value: the program, the contents of the inputs, and the settings. The cluster is no part of a
// job, because it must not change the output.

import type { InputText, JobInput } from "@splitbrain/shared/internal/engine.js";
import { languageOf } from "@splitbrain/shared/jobs/language.js";
import { joinSplits } from "@splitbrain/shared/jobs/splits.js";
import type { SubmittedJob } from "@splitbrain/shared/saved-run.js";
import { memo } from "../../model/memo.js";
import { moduleOf } from "./job-draft.js";

export type Difference = "program" | "input" | "settings";

type Job = Pick<JobInput, "app" | "records" | "combine">;

/** An edit of the program leaves the inputs as they are, and they may have megabytes. */
const lastComparison = memo<boolean>();

/** Returns the first part in which a job differs from one that a run holds; null if they are the same job. */
export function differenceBetween(job: JobInput, saved: SubmittedJob): Difference | null {
  if (!isSame(programOf(job), programOf(saved))) return "program";

  const keepsCuts = dependsOnCuts(job);
  const hasSameInputs = lastComparison([job.inputs, saved.inputs, keepsCuts], () =>
    isSame(inputsOf(job.inputs, keepsCuts), inputsOf(saved.inputs, keepsCuts), plainFile),
  );
  const sideFileAsKept = moduleOf(job)?.language === "python" ? wellFormed : plainFile;
  if (!hasSameInputs || !isSame(sideFilesOf(job), sideFilesOf(saved), sideFileAsKept)) return "input";

  const ofJob = [settingsOf(job), job.reduceTasks, job.skipBadRecords ?? false];
  const ofSaved = [settingsOf(saved), saved.reduce_tasks, saved.skip_bad_records ?? false];
  return isSame(ofJob, ofSaved) ? null : "settings";
}

/** A value that is made only of lists. JSON would copy each text to compare it. */
type Nested = string | number | boolean | undefined | readonly Nested[];

/** `saved` may be `one` as it is, or as the engine keeps a text that it gets. */
function isSame(one: Nested, saved: Nested, asKept = wellFormed): boolean {
  if (Array.isArray(one) && Array.isArray(saved))
    return one.length === saved.length && one.every((item, i) => isSame(item, saved[i], asKept));
  return one === saved || (typeof one === "string" && asKept(one) === saved);
}

/** The engine replaces half of a surrogate pair. */
const wellFormed = (text: string): string => text.replace(/\p{Surrogate}/gu, "\ufffd");

/** In a file, it also removes a byte order mark and makes the line ends LF. Only Python's side files stay as they are. */
const plainFile = (text: string): string => wellFormed(text.replace(/^\ufeff+/, "").replace(/\r\n?/g, "\n"));

const sortedEntries = (record: Readonly<Record<string, Nested>> = {}): [string, Nested][] =>
  Object.entries(record).sort(([one], [other]) => (one < other ? -1 : 1));

function programOf(job: Job): Nested {
  const { app } = job;
  const module = moduleOf(job);
  if (module) return [languageOf(module), module.code];
  return typeof app === "object" && "grep" in app ? ["grep", app.grep.pattern] : String(app);
}

/** A program in JavaScript that takes whole records gets each split in one call. */
function dependsOnCuts(job: Job): boolean {
  const module = moduleOf(job);
  return module !== null && languageOf(module) === "javascript" && job.records !== "lines";
}

/** A text that comes with the page is known by its name, and a saved run leaves its content out. */
function inputsOf(splits: readonly Partial<InputText>[], keepsCuts: boolean): Nested {
  const texts = splits.map(({ name = "", text, firstLine = 1, bundled = text === undefined }) => ({
    name,
    firstLine,
    bundled,
    text: bundled ? "" : (text ?? ""),
  }));
  return (keepsCuts ? texts : joinSplits(texts)).map(({ name, firstLine, bundled, text }) => [
    name,
    firstLine,
    bundled,
    text,
  ]);
}

function sideFilesOf(job: Job): Nested {
  const { files, binaryFiles, encodings } = moduleOf(job) ?? {};
  return [files, binaryFiles, encodings].map((record) => sortedEntries(record));
}

function settingsOf(job: Job): Nested {
  const { params, repeatedParams, settings = [] } = moduleOf(job) ?? {};
  return [
    job.records ?? "whole",
    job.combine ?? false,
    sortedEntries(params),
    sortedEntries(repeatedParams),
    settings.map(({ name, value, step }) => [name, value, step ?? undefined]),
  ];
}

// The drafts that could show a job of a run in the form. The job's own code and splits always can. A name, such as that
// of an example or a sample, is only a candidate: the caller takes it if it gives the same job.

import type { InputText } from "@splitbrain/shared/internal/engine.js";
import { isHadoopName } from "@splitbrain/shared/jobs/hadoop-names.js";
import { languageOf } from "@splitbrain/shared/jobs/language.js";
import { sideFilesIn } from "@splitbrain/shared/jobs/module/build.js";
import { formatSettings } from "@splitbrain/shared/jobs/module/settings.js";
import { codeOf, EXAMPLES, PLAIN_WORD_COUNT } from "@splitbrain/shared/jobs/programs.js";
import { SAMPLES, type SampleName } from "@splitbrain/shared/jobs/samples.js";
import { collectionsIn } from "@splitbrain/shared/saved-run.js";
import { headersOf } from "./input/headers.js";
import { loadedSample } from "./input/samples.js";
import { type JobDraft, moduleOf, OWN_PROGRAM } from "./job-draft.js";
import type { SavedJob } from "./saved-jobs.js";

/** Returns the samples whose texts a job names without holding them. They must be loaded before it can be shown. */
export const samplesNamedIn = ({ inputs }: SavedJob): SampleName[] =>
  collectionsIn(JSON.stringify(inputs.filter(({ text }) => text === undefined)));

/**
 * Returns changes of `draft`, the most familiar first. The preview runs a draft's program without a question, so the
 * job's own code is among them only if `mayRunCode`.
 */
export function draftsOf(job: SavedJob, draft: JobDraft, mayRunCode: boolean): JobDraft[] {
  const base = { ...draft, ...optionsOf(job), expected: null, cluster: {} };
  const ofCode = mayRunCode ? broughtProgramOf(job, draft) : {};
  const programs = [...namedPrograms(job, draft), ...(moduleOf(job) ? [ofCode] : [])];
  const inputs = [...namedInputs(job), broughtInputOf(job)];
  return programs.flatMap((program) => inputs.map((input) => ({ ...base, ...program, ...input })));
}

function optionsOf(job: SavedJob): Partial<JobDraft> {
  const { reduce_tasks: reduceTasks, records = "whole", combine = false, skip_bad_records = false } = job;
  const module = moduleOf(job);
  const params = { ...module?.params, ...module?.repeatedParams };
  return { reduceTasks, records, combine, skipBadRecords: skip_bad_records, params };
}

/** Returns the draft's settings with those of the job for `program`, but without those that come from parameters. */
function settingsFor(program: string, job: SavedJob, draft: JobDraft): JobDraft["settings"] {
  const { settings = [], params = {} } = moduleOf(job) ?? {};
  const typed = settings.filter(({ name, value }) => !isHadoopName(name) || params[name] !== value);
  const lines = typed.map((setting) => formatSettings([setting]));
  return { ...draft.settings, [program]: lines.join("\n") || undefined };
}

function namedPrograms(job: SavedJob, draft: JobDraft): Partial<JobDraft>[] {
  const { app } = job;
  const example = (program: string) => ({ program, settings: settingsFor(program, job, draft) });
  if (typeof app === "string") return [example(app)];
  if ("grep" in app) return [{ ...example("grep"), pattern: app.grep.pattern }];

  const code = moduleOf(job)?.code;
  const name = code === PLAIN_WORD_COUNT ? "word-count" : EXAMPLES.find((one) => codeOf(one) === code)?.name;
  return [...(name ? [example(name)] : []), { program: OWN_PROGRAM }];
}

/** Returns the job's code as the draft's program; nothing if the program is built in. */
export function broughtProgramOf(job: SavedJob, draft: JobDraft): Partial<JobDraft> {
  const module = moduleOf(job);
  if (!module) return {};
  const broughtProgram = { code: module.code, language: languageOf(module) };
  return { program: "run", broughtProgram, settings: settingsFor("run", job, draft) };
}

/** Returns each sample that has the job's first input, with and without its headers. */
function namedInputs({ inputs: [first] }: SavedJob): Partial<JobDraft>[] {
  return SAMPLES.flatMap(({ name: input }) => {
    const files = loadedSample(input) ?? [];
    if (!files.some(({ name }) => name === first?.name)) return [];
    return [[], headersOf(files)].map((headers) => ({ input, headers }));
  });
}

/** Returns the job's splits and side files as the draft's input. */
export function broughtInputOf(job: SavedJob): Partial<JobDraft> {
  const module = moduleOf(job);
  const ofSamples = samplesNamedIn(job).flatMap((sample) => loadedSample(sample) ?? []);
  const bundled = new Map(ofSamples.map(({ name, text }) => [name, text]));
  const brought = job.inputs.map(
    ({ name, text, firstLine = 1 }): InputText =>
      text === undefined
        ? { name, firstLine, text: bundled.get(name) ?? "", bundled: true }
        : { name, firstLine, text },
  );
  const broughtSideFiles = sideFilesIn(module ?? {});
  return { input: "run", brought, broughtSideFiles, broughtEncodings: module?.encodings ?? {}, headers: [] };
}

// The choices of the next job as they are stored. The program and the pasted text are drafts of their own, and files are
// too large for these entries.

import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { SAMPLES } from "@splitbrain/shared/jobs/samples.js";
import { MAX_TIMEOUT, MAX_WORKERS, MIN_TIMEOUT } from "./cluster.js";
import { type JobDraft, MAX_REDUCE_TASKS, OWN_PROGRAM } from "./job-draft.js";

/** What a new tab begins with. Lines of the user's files stay out of it, because it outlives the files. */
export type StoredChoices = Partial<JobDraft> & { readonly skipHeader?: boolean };

/** What a reload of the same tab begins with. */
export interface TabEntry {
  readonly choices: Partial<JobDraft>;
  /** Whether the form shows the job of the run, and the user has not changed it. */
  readonly followsRun: boolean;
  /** Whether the user has set up the job. */
  readonly isOwn: boolean;
  /** The key of the entry in IndexedDB that has the rest; null if there is no rest. */
  readonly key: string | null;
  /** The names of the files in that entry. */
  readonly names: readonly string[];
}

export const optionsKey = (scope: string): string => `splitbrain.job-options/${scope}`;

type Checks = Readonly<Record<string, (value: unknown) => boolean>>;

const isBoolean = (value: unknown) => typeof value === "boolean";
const isString = (value: unknown) => typeof value === "string";
const areStrings = (value: unknown) => Array.isArray(value) && value.every(isString);
const recordOf = (isValid: (value: unknown) => boolean) => (record: unknown) =>
  record instanceof Object && Object.values(record).every(isValid);
const between = (least: number, most: number) => (value: unknown) =>
  Number.isInteger(value) && Number(value) >= least && Number(value) <= most;
const oneOf =
  (...names: unknown[]) =>
  (value: unknown) =>
    names.includes(value);

/** A longer expected output is not kept, because each change of the draft writes the whole entry. */
const MAX_EXPECTED_LENGTH = 200_000;

function isExpectedOutput(value: unknown): boolean {
  const { name, text } = Object(value);
  return typeof name === "string" && typeof text === "string" && text.length <= MAX_EXPECTED_LENGTH;
}

const CHOICES: Checks = {
  program: (name) => name === OWN_PROGRAM || name === "run" || exampleNamed(String(name)) !== undefined,
  pattern: isString,
  params: recordOf((value) => [value].flat().every(isString)),
  settings: recordOf((text) => text === undefined || isString(text)),
  input: oneOf("own", "run", ...SAMPLES.map(({ name }) => name)),
  expected: isExpectedOutput,
  reduceTasks: between(0, MAX_REDUCE_TASKS),
  records: oneOf("whole", "lines"),
  combine: isBoolean,
  skipBadRecords: isBoolean,
  taskTimeout: (choice) => choice === "automatic" || between(MIN_TIMEOUT, MAX_TIMEOUT)(choice),
  stretchedTimeout: between(MIN_TIMEOUT, MAX_TIMEOUT),
};
const OF_TAB: Checks = {
  ...CHOICES,
  headers: areStrings,
  missing: areStrings,
  broughtProgram: (program) =>
    isString(Object(program).code) && oneOf("javascript", "python")(Object(program).language),
};
const CLUSTER: Checks = {
  mapReduce: oneOf("lab", "paper"),
  workers: between(1, MAX_WORKERS),
  backupTasks: isBoolean,
  intermediate: oneOf("shared", "local"),
  coordinator: oneOf("plain", "replicated"),
};

const validFields = (object: object, checks: Checks) =>
  Object.fromEntries(
    Object.entries(object).filter(([name, value]) => Object.hasOwn(checks, name) && checks[name]?.(value)),
  );

const choicesIn = (fields: Partial<JobDraft>, checks: Checks): Partial<JobDraft> => ({
  ...validFields(fields, checks),
  cluster: validFields(fields.cluster ?? {}, CLUSTER),
});

/** `skipHeader` says whether the header of the pasted text or of the sample is skipped. */
export const entryOf = (draft: JobDraft, skipHeader: boolean): string =>
  JSON.stringify({ ...choicesIn(draft, CHOICES), skipHeader });

/** Returns null if there is no entry or it is damaged. A field that this release does not understand is left out. */
export function storedChoicesIn(entry: string | null): StoredChoices | null {
  try {
    const fields = JSON.parse(entry ?? "");
    return choicesIn(fields, { ...CHOICES, skipHeader: isBoolean });
  } catch {
    return null;
  }
}

export const tabEntryOf = (entry: TabEntry): string =>
  JSON.stringify({ ...entry, choices: choicesIn(entry.choices, OF_TAB) });

/** Returns null if there is no entry or it is damaged. */
export function tabEntryIn(entry: string | null): TabEntry | null {
  try {
    const { choices, followsRun, isOwn, key, names } = JSON.parse(entry ?? "");
    return { choices: choicesIn(choices, OF_TAB), followsRun, isOwn, key, names: [...names] };
  } catch {
    return null;
  }
}

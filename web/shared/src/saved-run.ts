// The type of a saved run, and the one reader of its JSON outside the engine. It also finds what must be known before
// the engine opens a run: the moment to show, its user programs and its input texts.

import { count, list, seconds } from "./format.js";
import type { Action, Branch, Config, JobInput, Micros, Moment } from "./internal/engine.js";
import type { Language } from "./jobs/language.js";

/** A saved run, as `core/src/sim/timeline/saved_run.rs` writes it. The page adds `branches`, `task` and `place`. */
export interface SavedRun {
  /** The version of the format. */
  readonly splitbrain: number;
  readonly engine: string;
  readonly config: Config;
  readonly acts: readonly Recorded[];
  readonly saved: Pick<Moment, "at" | "step">;
  readonly fingerprint: string | null;
  readonly failure?: { readonly why: string; readonly trace: string[] };
  readonly branches?: readonly SharedBranch[];
  readonly task?: string;
  /** The tab in which the run was saved. Releases up to 1.5 recorded none, and nor do the command and the library. */
  readonly place?: string;
  /** Only in the record of a failed test of a user's MapReduce, which the engine does not open. */
  readonly job?: { readonly name: string; readonly seed: number; readonly year?: number; readonly revision?: number };
}

/** An action as a saved run records it: when it was done, and after which step. */
export interface Recorded {
  readonly at: Micros;
  readonly after: number;
  readonly act: SavedAction;
}

export type SavedAction = Action | { readonly do: "submit"; readonly job: SubmittedJob };

/** A job as a saved run has it. A text that comes with the page has only its name and its hash. */
export interface SubmittedJob extends Readonly<Pick<JobInput, "app" | "records" | "combine">> {
  readonly skip_bad_records?: boolean;
  readonly reduce_tasks: number;
  readonly inputs: readonly { readonly name: string; readonly text?: string; readonly firstLine?: number }[];
}

/** A branch of a shared run. The rest of the saved run describes the current branch. */
export interface SharedBranch extends Omit<Branch, "id"> {
  readonly leftAt?: Moment;
  /** How many actions it has in common with the current branch. */
  readonly common: number;
  /** The actions after those. */
  readonly acts: readonly Recorded[];
}

/** Parses a saved run that the engine has written. It checks no field, and throws if the text is not JSON. */
export const readRun = (json: string): SavedRun => JSON.parse(json);

/**
 * Parses a text that should be a saved run. Returns no fields if it is null or not JSON; the engine reports that error
 * later. In a user's file any field may have another type, so check it before use.
 */
export function tryReadRun(json: string | null): Partial<SavedRun> {
  try {
    return readRun(json ?? "{}") ?? {};
  } catch {
    return {};
  }
}

/** The actions of a saved run that the engine has written; none for null. */
export const actionsIn = (json: string | null): readonly Recorded[] => tryReadRun(json).acts ?? [];

/** Returns true if a file that begins like this is a saved run. */
export const beginsSavedRun = (start: string): boolean => /^[\s\ufffd]*\{\s*"splitbrain"\s*:/.test(start);

/** Returns true if the beginning of a file has a saved run's list of actions. A tool may have sorted the fields. */
export const hasActionsField = (start: string): boolean => /"acts"\s*:/.test(start);

/** Adds to a valid saved run the text of the story whose task it is meant to solve. */
export const withTask = (json: string, task: string): string => JSON.stringify({ ...readRun(json), task });

/** The text of the story whose task the run is meant to solve; undefined if it has none. */
export function taskIn(json: string): string | undefined {
  const { task } = tryReadRun(json);
  return typeof task === "string" ? task : undefined;
}

/** The moment at which a run was saved; null if it names none. */
export function savedMoment(json: string): { at: number; step: number } | null {
  const { at, step } = tryReadRun(json).saved ?? {};
  return typeof at === "number" && typeof step === "number" ? { at, step } : null;
}

/** Returns a valid saved run without the actions after the moment at which it was saved. */
export function withoutLaterActions(json: string): string {
  const run = readRun(json);
  return JSON.stringify({ ...run, acts: run.acts.filter(({ after }) => after < run.saved.step) });
}

/** Counts the actions of a valid saved run that follow the step with this number. */
export function countActionsAfter(json: string, step: number): number {
  return actionsIn(json).filter(({ after }) => after >= step).length;
}

/** Returns true if a client is put under load in a saved run. */
export function hasLoadIn(json: string | null): boolean {
  return actionsIn(json).some(({ act }) => act.do === "load" || act.do === "concurrent");
}

export const fingerprintOf = (json: string): string | null => tryReadRun(json).fingerprint ?? null;

/** Why a test of a user's Raft failed in this run, and what its servers printed; null if the saved run does not say. */
export function failureIn(json: string): { why: string; trace: string[] } | null {
  const { why, trace } = tryReadRun(json).failure ?? {};
  return typeof why === "string" && Array.isArray(trace) ? { why, trace } : null;
}

/** The configuration in a saved run; an empty one if it is missing or the JSON is invalid. */
export const configIn = (json: string): Partial<Config> => tryReadRun(json).config ?? {};

/** The user's Raft that runs as the servers of this run, if there is one. */
export const raftIn = (json: string): Config["program"] => configIn(json).program;

/**
 * The test of a user's MapReduce, by its title, with the seed and the year in which it failed; null if the file is no
 * record of such a failure. Release 86b51139 saved no year, and none until 1.2 saved the revision of its faults.
 */
export function jobIn(json: string): { name: string; seed: number; year: number | null; revision: number } | null {
  const { name, seed, year, revision } = tryReadRun(json).job ?? {};
  if (typeof name !== "string" || typeof seed !== "number") return null;
  return {
    name,
    seed,
    year: typeof year === "number" ? year : null,
    revision: typeof revision === "number" ? revision : 0,
  };
}

/** The user's protocol that the nodes of this run follow, if there is one. */
export const protocolIn = (json: string) => configIn(json).protocol;

/** A user program as a run or a story has it. Those of release 1.1 state no language. */
export interface StoredProgram {
  readonly code: string;
  readonly language?: Language | null;
}

/** A user program in a run, and the times at which jobs with it are submitted. */
export interface Program extends StoredProgram {
  readonly times: readonly number[];
}

/** The most programs that a run may have. A person must be able to read all of them before running them. */
const MAX_PROGRAMS = 20;
const TIMES_LISTED = 3;

/**
 * Returns each program in a run once. The whole saved run is searched, so that no program can run that the user has not
 * seen. A run in which none is found gets no interpreter. Throws an error if there are too many programs.
 */
export function programsIn(json: string, limit = MAX_PROGRAMS): Program[] {
  const found = new Map<string, StoredProgram & { times: number[] }>();
  /** Records a program and, unless `when` is null, a time at which it is submitted. */
  const addProgram = ({ code, language }: StoredProgram, when: number | null) => {
    const key = JSON.stringify([code, language]);
    const program = found.get(key) ?? { code, language, times: [] };
    if (when !== null) program.times.push(when);
    found.set(key, program);
  };
  /** Searches a JSON value recursively for programs. `at` is the time of the nearest enclosing object that has one. */
  const visit = (value: unknown, at: number | null) => {
    if (typeof value !== "object" || value === null) return;
    const when = "at" in value && typeof value.at === "number" ? value.at : at;
    for (const [name, inner] of Object.entries(value)) {
      const code: unknown = name === "script" || name === "module" ? inner?.code : undefined;
      if (typeof code === "string") addProgram(inner, when);
      // The engine also reads a text that is written as a list of bytes.
      else if (Array.isArray(code))
        addProgram({ ...inner, code: new TextDecoder().decode(Uint8Array.from(code)) }, when);
      else visit(inner, when);
    }
  };
  try {
    visit(readRun(json), null);
  } catch {
    // The saved run is no JSON or is nested too deeply. The engine reports that.
  }
  if (found.size > limit)
    throw new Error(
      `This run contains ${count(found.size, "different program")}, and this page opens runs with up to ${limit}, ` +
        "because each must be read before it runs. Ask for a run with fewer",
    );
  return [...found.values()];
}

/** Returns each program in a run that needs no more consent, however many it has. */
export const allProgramsIn = (json: string): Program[] => programsIn(json, Number.POSITIVE_INFINITY);

/** The times at which jobs with a program are submitted: `, submitted at 1.000 s and 2.000 s`. */
export function submissions({ times }: Program): string {
  if (times.length === 0) return "";
  const listed = times.slice(0, TIMES_LISTED).map(seconds);
  const more = times.length - listed.length;
  return `, submitted at ${list(more > 0 ? [...listed, count(more, "other moment")] : listed)}`;
}

/** The texts that come with the page. */
export type Collection = "chapters" | "eighths" | "addresses" | "web-log" | "sort-records";

const COLLECTIONS: readonly (readonly [Collection, RegExp])[] = [
  ["chapters", /^chapter-\d/],
  ["eighths", /^chapters-\d/],
  ["addresses", /^address-\d/],
  ["web-log", /^proxy-\d\.log$/],
  ["sort-records", /^records-\d/],
];

/** Returns the collections of bundled texts that a saved run names without including their content. */
export function collectionsIn(json: string): Collection[] {
  const missing: string[] = [];
  try {
    JSON.parse(json, (_, value) => {
      if (typeof value?.name === "string" && !("text" in value)) missing.push(value.name);
      return value;
    });
  } catch {
    // The saved run is no JSON or is nested too deeply. The engine reports that.
  }
  return COLLECTIONS.flatMap(([collection, name]) => (missing.some((one) => name.test(one)) ? collection : []));
}

// The field `branches` of a shared run. The rest of the JSON is the saved run of the current branch, which is all that
// the engine and the command read.

import type { Moment } from "@splitbrain/shared/internal/engine.js";
import { actionsIn, readRun, type SharedBranch, tryReadRun } from "@splitbrain/shared/saved-run.js";
import type { Consent } from "./consent.js";
import type { SuspendedBranch, SuspendedRun } from "./session-run.js";

/** Each branch is replayed when the run is opened. */
const MAX_SHARED_BRANCHES = 100;
/** The most characters of all branches together, each with its common past. A short link must not fill the memory. */
const MAX_EXPANDED_LENGTH = 200_000_000;

/** Returns `savedRun`, the saved run of the current branch, with all `branches`. */
export function withBranches(savedRun: string, branches: readonly SuspendedBranch[]): string {
  const run = readRun(savedRun);
  const shared = branches.map(({ id: _, script: own = savedRun, ...about }): SharedBranch => {
    const acts = actionsIn(own);
    const firstOther = acts.findIndex((act, i) => JSON.stringify(act) !== JSON.stringify(run.acts[i]));
    const common = firstOther < 0 ? acts.length : firstOther;
    return { ...about, common, acts: acts.slice(common) };
  });
  return JSON.stringify({ ...run, branches: shared });
}

const isMoment = (moment: Partial<Moment> | null | undefined): boolean =>
  [moment?.at, moment?.step].every((number) => Number.isSafeInteger(number) && Number(number) >= 0);

function isSound(branch: SharedBranch | null, id: number): boolean {
  if (!branch) return false;
  const { parent, forkedAt, label, end, leftAt, common, acts } = branch;
  const hasParent = Number.isInteger(parent) && Number(parent) >= 0 && Number(parent) < id && isMoment(forkedAt);
  const hasActs = Number.isInteger(common) && Array.isArray(acts);
  return (id === 0 || hasParent) && hasActs && typeof label === "string" && isMoment(end) && isMoment(leftAt ?? end);
}

/** Reads a run with several branches; null for any other text. Throws if the branches are damaged. */
export function readBranches(json: string, programs: Consent): SuspendedRun | null {
  const { branches, ...run } = tryReadRun(json);
  if (!branches) return null;

  const { acts: currentActs, saved } = run;
  const areSound =
    Array.isArray(branches) &&
    branches.length <= MAX_SHARED_BRANCHES &&
    branches.every(isSound) &&
    branches.filter(({ current }) => current).length === 1 &&
    Array.isArray(currentActs) &&
    saved !== undefined &&
    isMoment(saved);
  if (!areSound) throw new Error("The list of this run's branches is damaged. Ask for the link or the file again.");
  const savedRun = JSON.stringify(run);
  if (savedRun.length * branches.length > MAX_EXPANDED_LENGTH)
    throw new Error("This run's branches are too large to open.");

  const expanded = branches.map(({ common, acts, ...about }: SharedBranch, id): SuspendedBranch => {
    const own = { ...run, acts: [...currentActs.slice(0, common), ...acts], saved: about.end, fingerprint: null };
    return { ...about, id, script: about.current ? savedRun : JSON.stringify(own) };
  });
  return { script: savedRun, programs, ...saved, branches: expanded };
}

/** Returns true if a run with these branches could be opened again. */
export const canShare = (savedRun: string, branches: readonly unknown[]): boolean =>
  branches.length <= MAX_SHARED_BRANCHES && savedRun.length * branches.length <= MAX_EXPANDED_LENGTH;

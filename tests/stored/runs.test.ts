// A run that a release has saved opens in every later one, whole, and ends where it ended.

import { languageOf } from "@splitbrain/shared/jobs/language.js";
import { actionsIn, allProgramsIn, readRun } from "@splitbrain/shared/saved-run.js";
import { expect } from "vitest";
import { readBranches } from "../../www/src/engine/shared-branches.js";
import { engine, labs } from "./modules.js";
import { type Homework, having, type Saved, some, stillOpens } from "./releases.js";

const BUDGET_MS = 120_000;

/** Replays a run and expects its recorded end. Returns the run as it is saved again. */
function replay({ script, end, fingerprint, broken }: Saved, name: string): string {
  // In Node, only the extras are given Python.
  const hasPython = allProgramsIn(script).map(languageOf).includes("python");
  const run = (hasPython ? labs : engine).Playground.fromScript(script, [], true);

  // The engine compares a replay with its run at the moment at which that was saved.
  const { saved } = readRun(script);
  run.seek(saved.at, saved.step, BUDGET_MS);
  expect(run.frame().mismatch, name).toBeNull();

  const { step } = run.seek(end.at, end.step, BUDGET_MS).moment;
  expect([step, run.fingerprint()], name).toEqual([end.step, fingerprint]);
  if (broken !== undefined) expect(run.frame().verdict.broken, name).toBe(broken);

  const savedAgain = run.script();
  run.free();
  return savedAgain;
}

/** Expects the recorded end of a run, also after it has been opened and saved again. */
function expectEnd(recorded: Saved, name: string): void {
  const script = replay(recorded, name);
  expect(actionsIn(script), name).toHaveLength(actionsIn(recorded.script).length);
  replay({ ...recorded, script }, `${name}, saved again`);
}

/** Expects of a bare saved run that it reaches the moment at which it was saved, with its own fingerprint. */
function expectSavedMoment(script: string, name: string): void {
  const { saved, fingerprint } = readRun(script);
  expectEnd({ script, end: saved, fingerprint: fingerprint ?? expect.unreachable(name) }, name);
}

stillOpens("each saved run ends where it ended", ({ files, json }) => {
  for (const file of files("runs", ".json")) expectEnd(json(`runs/${file}`), file);
});

stillOpens(
  "the run that job saved ends where it ended",
  ({ text }) => expectSavedMoment(text("folders/output/_run.json"), "_run.json"),
  having("folders/output"),
);

stillOpens(
  "each branch of a shared run ends where it ended",
  ({ files, json }) => {
    for (const file of some(files("runs", ".json").filter((name) => name.startsWith("branches-")))) {
      const { script, branches: fingerprints = [] } = json<Saved>(`runs/${file}`);
      const branches = readBranches(script, "run")?.branches ?? [];
      expect(branches, file).toHaveLength(fingerprints.length);
      for (const [i, { script: own = "", end }] of some([...branches.entries()]))
        expectEnd({ script: own, end, fingerprint: fingerprints[i] ?? "" }, `${file}, branch ${i}`);
    }
  },
  having("runs/branches-jobs.json"),
);

stillOpens(
  "the run of each solution ends where it ended",
  ({ json, text }) => {
    for (const [task, { solutions }] of some(Object.entries(json<Homework>("homework.json"))))
      for (const name of Object.keys(solutions)) {
        const file = `homework/${task}/${name}.json`;
        expectSavedMoment(text(file), file);
      }
  },
  having("homework.json"),
);

/** Returns the saved runs in a tab's session storage. A large run is in IndexedDB, and browser.test.ts opens it. */
function runsIn(storage: Record<string, string>): string[] {
  const savedRuns: string[] = [];
  const collect = (key: string, value: unknown) => {
    if (key === "script" && typeof value === "string") savedRuns.push(value);
    return value;
  };
  for (const [key, session] of Object.entries(storage))
    if (key.startsWith("splitbrain.run")) JSON.parse(session, collect);
  return savedRuns;
}

stillOpens(
  "each run that a tab kept ends where it ended",
  ({ json }) => {
    for (const [i, script] of some(runsIn(json("session.json"))).entries()) expectSavedMoment(script, `run ${i}`);
  },
  having("session.json"),
);

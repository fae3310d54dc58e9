// A run that a release has saved opens in every later one, whole, and ends where it ended.

import { languageOf } from "@splitbrain/shared/jobs/language.js";
import { allProgramsIn } from "@splitbrain/shared/saved-run.js";
import { expect } from "vitest";
import { engine, labs } from "./modules.js";
import { having, type Saved, stillOpens } from "./promise.js";

function expectEnd({ script, end, fingerprint, broken }: Saved, name: string): void {
  const { config, acts } = JSON.parse(script);
  // In Node, only the extras are given Python.
  const hasPython = allProgramsIn(script).map(languageOf).includes("python");
  const run = (hasPython ? labs : engine).Playground.fromScript(script, [], true);
  const { step } = run.runUntil(end.at, 120_000).moment;
  expect([step, run.fingerprint()], name).toEqual([end.step, fingerprint]);
  if (broken !== undefined) expect(run.frame().verdict.broken, name).toBe(broken);
  // A field that is read and then forgotten would be lost when the run is saved again.
  expect(JSON.parse(run.script()), name).toMatchObject({ config, acts });
  run.free();
}

stillOpens("each saved run ends where it ended", ({ files, json }) => {
  for (const file of files("runs", ".json")) expectEnd(json(`runs/${file}`), file);
});

stillOpens(
  "the run that job saved ends where it ended",
  ({ text }) => {
    const script = text("folders/output/_run.json");
    const { saved, fingerprint } = JSON.parse(script);
    expectEnd({ script, end: saved, fingerprint }, "_run.json");
  },
  having("folders/output"),
);

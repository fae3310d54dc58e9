// Compares the CPU time of a step in the WebAssembly engines of several checkouts, each with its published build. They
// take turns in one process, so other work on the machine slows all of them alike. The first is the reference.
//
//   node tools/bench-step.mjs ../splitbrain-1.5.0 .

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const WARM_UP_ROUNDS = 10;
const ROUNDS = 41;
const { config, acts } = JSON.parse(readFileSync(new URL("../tests/bench/busy.json", import.meta.url), "utf8"));

/** Each takes some steps from the moment `from`, and returns the moment after them. */
const METHODS = {
  "a step within runUntil": (run, from) => run.runUntil(from.at + 5e6).moment,
  "a call of step": (run) => Array.from({ length: 300 }, () => run.step()).at(-1),
};

async function open(checkout) {
  const engine = await import(pathToFileURL(join(checkout, "web/pkg/splitbrain.js")));
  await engine.default({ module_or_path: readFileSync(join(checkout, "web/pkg/splitbrain_bg.wasm")) });
  const run = engine.Playground.open(config);
  for (const act of acts) run.act(act);
  // The first frame makes the run keep its records, as in the page.
  run.frame();
  return run;
}

function microsecondsPerStep(run, takeSteps) {
  const from = run.runUntil(0).moment;
  const began = process.cpuUsage();
  const to = takeSteps(run, from);
  const { user, system } = process.cpuUsage(began);
  return (user + system) / (to.step - from.step);
}

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

const checkouts = process.argv.length > 2 ? process.argv.slice(2) : ["."];
for (const [name, takeSteps] of Object.entries(METHODS)) {
  const runs = [];
  for (const checkout of checkouts) runs.push(await open(checkout));
  const takeTurns = () => runs.map((run) => microsecondsPerStep(run, takeSteps));
  const rounds = Array.from({ length: WARM_UP_ROUNDS + ROUNDS }, takeTurns).slice(WARM_UP_ROUNDS);

  for (const [index, checkout] of checkouts.entries()) {
    const cost = median(rounds.map((round) => round[index]));
    const ratio = median(rounds.map((round) => round[index] / round[0]));
    console.log(`${cost.toFixed(2).padStart(7)} µs  ${ratio.toFixed(2)} times  ${name} in ${checkout}`);
  }
}

// Measures the size of the engine's memory after a long run under load, which records all that the page draws, and the
// CPU time of going back in that run. The run then goes on to ten times as many steps.
//
//   node tools/bench-memory.mjs [steps]

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const STEPS = Number(process.argv[2] ?? 2e6);
const SEEKS = 10;
/** A time limit for one call of the engine that is never reached. */
const BUDGET_MS = 600_000;
const LOADS = [
  { name: "1,000 open puts", batching: false, maxMegabytes: 120 },
  { name: "1,000 open puts with batching", batching: true, maxMegabytes: 250 },
];

function cpuMilliseconds(work) {
  const began = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(began);
  return (user + system) / 1000;
}

for (const { name, batching, maxMegabytes } of LOADS) {
  // A module's memory never shrinks, so the query gives each load an instance of its own.
  const { default: start, Playground } = await import(`../web/pkg/splitbrain.js?batching=${batching}`);
  const { memory } = await start({ module_or_path: readFileSync("web/pkg/splitbrain_bg.wasm") });
  const run = Playground.open({ servers: 3, clients: 2, workers: 0, seed: 1, maxRaftState: 20e6, batching });
  run.frame();
  let { moment } = run.runUntil(1e6, BUDGET_MS);
  run.act({ do: "concurrent", client: "C2", requests: 1000, writes: 1000, valueBytes: 1024 });

  const runTo = (step) => {
    while (moment.step < step) moment = run.runUntil(moment.at + 100_000, BUDGET_MS).moment;
  };
  const measure = () => memory.buffer.byteLength / 1e6;

  const visited = [];
  for (let part = 1; part <= SEEKS; part++) {
    runTo((STEPS * part) / SEEKS);
    visited.push({ ...moment, fingerprint: run.fingerprint() });
  }
  const megabytes = measure();

  const seeks = [];
  const stepsBack = [];
  for (const { at, step, fingerprint } of visited.reverse()) {
    seeks.push(cpuMilliseconds(() => run.seek(at, step, BUDGET_MS)));
    assert.equal(run.fingerprint(), fingerprint);
    stepsBack.push(cpuMilliseconds(() => run.stepBack()));
  }
  const afterSeeks = measure();

  run.seek(moment.at, moment.step, BUDGET_MS);
  runTo(10 * STEPS);

  for (const row of [
    {
      name: `${name}, memory after ${STEPS.toLocaleString("en")} steps`,
      value: megabytes,
      unit: "MB",
      aim: `≤ ${maxMegabytes}`,
    },
    { name: `${name}, memory after ${SEEKS} seeks`, value: afterSeeks, unit: "MB" },
    { name: `${name}, memory after ten times the steps`, value: measure(), unit: "MB", aim: `≤ ${2 * maxMegabytes}` },
    { name: `${name}, slowest seek`, value: Math.max(...seeks), unit: "ms of CPU", aim: "≤ 1,500" },
    { name: `${name}, slowest step back`, value: Math.max(...stepsBack), unit: "ms of CPU" },
  ])
    console.log(JSON.stringify(row));
}

// Reads two inputs from the standard input, and prints the CPU seconds that the library takes for the second. The first
// is tiny, and starts the library.

import assert from "node:assert/strict";
import { json } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { CLUSTER, jobInputOf, SHARES } from "./features.mjs";

const { simulate } = await import(pathToFileURL("web/pkg/simulation.js"));
const { Playground } = await import(pathToFileURL("web/pkg/labs.node.js"));

async function cpuSeconds(work) {
  const began = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(began);
  return (user + system) / 1e6;
}

async function measure({ story, savedRun, job, goesBack }) {
  const run = await simulate(CLUSTER);
  if (story) return cpuSeconds(() => simulate(story));
  if (savedRun) {
    const { at, step } = JSON.parse(savedRun).saved;
    return cpuSeconds(() => assert.equal(Playground.fromScript(savedRun, [], false).seek(at, step).moment.step, step));
  }

  const seconds = await cpuSeconds(() => assert.ok(run.runJob(jobInputOf(job)).equal));
  if (!goesBack) return seconds;
  const end = run.frame().moment.at;
  return cpuSeconds(() => {
    for (const share of SHARES) {
      run.seek(share * end);
      run.stepBack();
    }
  });
}

const [tiny, input] = await json(process.stdin);
await measure(tiny);
console.log(await measure(input));

// Longer proofs than `make test` has time for: prints their figures.
//
//   CHROME=… node tests/go/proofs.mjs

import assert from "node:assert/strict";
import { fingerprintsInChromium } from "./support/browser.mjs";
import { failures, seat, trial } from "./support/cluster.mjs";

const cpu = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
};

async function proof(claim, work) {
  const before = cpu();
  await work();
  console.log(`${claim}: ${(cpu() - before).toFixed(0)} s of CPU`);
}

const seeds = Array.from({ length: 50 }, (_, i) => i + 1);
const fingerprints = () => seeds.map((seed) => JSON.parse(trial(seed, 10).script).fingerprint);

seat("raft");
await proof("50 seeds of 10 s have the same fingerprints twice, and in Chromium", async () => {
  const first = fingerprints();
  assert.equal(new Set(first).size, seeds.length);
  assert.deepEqual(fingerprints(), first);
  assert.deepEqual(await fingerprintsInChromium(seeds, 10), first);
});
await proof("500 seeds of 20 s have no failure", () => {
  for (let seed = 1; seed <= 500; seed++) assert.equal(trial(seed, 20).broken, null, `seed ${seed}`);
});
for (const name of ["second", "millisecond", "nanosecond"])
  await proof(`chance that is seeded by the ${name} raises no alarm on 100 seeds of the lab on elections`, () => {
    seat(name);
    assert.deepEqual(failures(/^Test \(2A\)/, 100), []);
  });

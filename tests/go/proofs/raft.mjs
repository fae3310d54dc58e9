// What is claimed of the tests of Raft: they are repeatable, and they pass a correct Raft.

import assert from "node:assert/strict";
import { fingerprintsInChromium } from "../support/browser.mjs";
import {
  assertPasses,
  assertSurvives,
  failures,
  loadGuest,
  RAFT_TESTS,
  range,
  runUnderFaults,
} from "../support/cluster.mjs";

export default [
  {
    claim: "Raft: 50 seeds of 10 s have the same fingerprints twice, and in Chromium",
    async run() {
      loadGuest("raft");
      const seeds = range(1, 50);
      const fingerprints = () => seeds.map((seed) => JSON.parse(runUnderFaults(seed, 10).script).fingerprint);
      const first = fingerprints();
      assert.equal(new Set(first).size, seeds.length);
      assert.deepEqual(fingerprints(), first);
      assert.deepEqual(await fingerprintsInChromium(seeds, 10), first);
    },
  },
  ...[1, 101, 201, 301, 401].map((from) => ({
    claim: `Raft: a correct one survives the faults of the seeds ${from} to ${from + 99}`,
    run: () => assertSurvives("raft", range(from, from + 99)),
  })),
  ...range(1, 20).map((seed) => ({
    claim: `Raft: a correct one passes the course's tests with seed ${seed}`,
    run: () => assertPasses("raft", RAFT_TESTS, [seed]),
  })),
  {
    claim: "Raft: a correct one passes the lab on elections with 200 seeds",
    run: () => assertPasses("raft", () => RAFT_TESTS().filter(({ suite }) => suite === "2A"), range(1, 200)),
  },
  ...["second", "millisecond", "nanosecond"].map((name) => ({
    claim: `Raft: a random generator that is seeded by the ${name} raises no alarm on 100 seeds of the lab on elections`,
    run() {
      loadGuest(name);
      assert.deepEqual(failures(/^Test \(2A\)/, 100), []);
    },
  })),
];

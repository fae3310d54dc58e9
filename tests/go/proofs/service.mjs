// What is claimed of the tests of a key/value service as the guest: they find each planted bug, and they pass a correct
// service.

import assert from "node:assert/strict";
import { serviceTests } from "splitbrain/extras";
import * as hidden from "../hidden-bugs.mjs";
import { bugs, harmlessVariants } from "../service-bugs.mjs";
import { assertFound, assertPasses, assertSurvives, loadGuest, range, verdictOf } from "../support/cluster.mjs";

/**
 * Returns the proof that a correct service passes all of the course's tests, and the faults at the worst moments, with
 * these seeds.
 */
const passes = (name, from, to = from) => ({
  claim: `service: ${name} passes everything with ${from === to ? `seed ${from}` : `the seeds ${from} to ${to}`}`,
  run() {
    assertPasses(name, serviceTests, range(from, to));
    assertSurvives(name, range(from, to));
  },
});

export default [
  ...Object.entries({ ...bugs, ...hidden.bugs }).map(([name, bug]) => ({
    claim: `service: the bug of ${name} is found`,
    // A run of Raft alone takes a tenth of the time.
    run: () => assertFound(name, bug, bug.folder === "raft" ? 100 : 10),
  })),
  {
    claim: "service: the test of speed has the course's limit, and our delays do not count against it",
    run() {
      loadGuest("pausing");
      assert.equal(verdictOf("TestSpeed3A"), "passed");
      assert.equal(verdictOf("TestSpeed3B"), "failed, course: operations too slow");
    },
  },
  ...range(1, 20).flatMap((seed) => [passes("kvraft", seed), passes("kvraft1", seed)]),
  ...[1, 51, 101, 151].map((from) => passes("kvsrv1", from, from + 49)),
  ...["kvraft-2026", ...Object.keys(harmlessVariants)].map((name) => passes(name, 1)),
];

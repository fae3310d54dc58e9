// Our key/value services in Go as the servers and the clients of the cluster. It needs the programs of build.mjs.
// proofs/service.mjs has every test, the faults at the worst moments, and every planted bug.

import assert from "node:assert/strict";
import { test } from "node:test";
import { serviceTests } from "splitbrain/extras";
import { bugs } from "./service-bugs.mjs";
import { assertFound, assertPasses, open, seek } from "./support/cluster.mjs";

for (const [name, suites] of [
  ["kvraft", ["3A", "3B"]],
  ["kvraft1", ["4B", "4C"]],
])
  test(`${name} is known by its form, and passes the tests of partitions and of sending snapshots`, () => {
    assertPasses(name, () => serviceTests().filter((one) => /OnePartition|SnapshotRPC/.test(one.function)), [1]);
    assert.deepEqual([...new Set(serviceTests().map(({ suite }) => suite))], suites);
  });

test("an append that is done twice is found, and its saved run opens at the read that shows it", () => {
  const savedRun = assertFound("no-sessions", bugs["no-sessions"], 10);
  const { saved, fingerprint } = JSON.parse(savedRun);
  const run = open(savedRun);
  seek(run, saved);
  assert.equal(run.fingerprint(), fingerprint);
  assert.match(run.stepsSince(saved.step - 1, 1)[0].text, /^C\d got .* Its “get k” returns/);
  assert.throws(() => run.act({ do: "delete", client: 3, key: "k" }), /your Clerk has no method/);
});

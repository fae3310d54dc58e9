// The lock and the sharded service of 2026 under the tests in their folders. proofs/form-2026.mjs has all bugs, and 20 seeds.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertFound, assertPasses } from "./support/form-2026.mjs";

test("a correct lock passes", () => assertPasses("kvsrv1/lock", 1, "ManyClientsUnreliable"));

test("two holders of a lock are named, although the test then hangs", () => {
  const { failure } = assertFound("maybe-is-yes", 1);
  assert.equal(failure.class, "course");
  assert.ok(failure.at < 20, "the test is stopped soon after it has failed");
});

test("a correct sharded service passes our extra test", () => assertPasses("shardkv1", 1, "worst"));

test("a lost put is named, and splitbrain check reads the history beside the failure", () => {
  const { failure, command } = assertFound("frozen-writes", 1);
  const { status, stdout } = command(`check ${failure.file.replace(/txt$/, "history")}`);
  assert.equal(status, 1);
  assert.match(stdout, /not linearizable/i);
});

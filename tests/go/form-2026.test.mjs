// The lock and the sharded service of 2026 under the tests in their folders. proofs/form-2026.mjs has all bugs, and 20 seeds.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertFound, assertPasses } from "./support/form-2026.mjs";

test("two holders of a lock are named, although the test then hangs", () => {
  const { failure } = assertFound("maybe-is-yes", 1);
  assert.equal(failure.class, "course");
  assert.ok(failure.at < 20, "the test is stopped soon after it has failed");
});

test("a correct sharded service passes our extra test", () => assertPasses("shardkv1", 1, "worst"));

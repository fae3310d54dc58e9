// The lock of 2026 under the tests in its folder. proofs/form-2026.mjs has the sharded service too, all bugs, and 20
// seeds.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertFound } from "./support/form-2026.mjs";

test("two holders of a lock are named, although the test then hangs", () => {
  const { failure } = assertFound("maybe-is-yes", 1);
  assert.equal(failure.class, "course");
  assert.ok(failure.at < 20, "the test is stopped soon after it has failed");
});

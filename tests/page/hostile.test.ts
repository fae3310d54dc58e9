// Programs that mean no good: one for each resource that such a program can use up. `make proofs` runs all of them in
// the page, and the tests of the interpreter run all of them without it.

import { expect } from "vitest";
import { hostile, runHostile } from "./support/hostile.js";
import { test } from "./support/visit.js";

const endings = [...new Set(hostile.map(({ ends }) => ends))];

test("there is a list of them, which end in many ways", () => {
  expect(hostile.length).toBeGreaterThan(100);
  expect(endings.length).toBeGreaterThan(6);
});

test("a program that uses up a resource ends with a clear sentence, and the page stays", async ({ arrive }) => {
  const firstOf = (ending: string) => hostile.find(({ ends }) => ends === ending) ?? expect.unreachable(ending);
  await runHostile(arrive, ["fuel", "memory", "stack", "output"].map(firstOf));
});

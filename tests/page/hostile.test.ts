// Programs that mean no good: some for each way in which such a program ends. `make proofs` runs all of them in the page, and the tests
// of the interpreter run all of them without it.

import { expect } from "vitest";
import { hostile, runHostile } from "./support/hostile.js";
import { test } from "./support/visit.js";

/** How many programs there are for each way to end. */
const SOME = 2;

const ways = [...new Set(hostile.map(({ ends }) => ends))];

test("there is a list of them, which end in many ways", () => {
  expect(hostile.length).toBeGreaterThan(100);
  expect(ways.length).toBeGreaterThan(6);
});

for (const way of ways) {
  test(`a program that ends with “${way}” does so with a clear sentence, and the page stays`, async ({ arrive }) => {
    await runHostile(arrive, hostile.filter(({ ends }) => ends === way).slice(0, SOME));
  });
}

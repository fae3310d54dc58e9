// Programs that mean no good: one for each way in which such a program ends. `make proofs` runs all of them in the
// page, and the tests of the interpreter run all of them without it.

import { expect } from "vitest";
import { hostile, runHostile } from "./support/hostile.js";
import { test } from "./support/visit.js";

const ways = [...new Set(hostile.map(({ ends }) => ends))];

test("there is a list of them, which end in many ways", () => {
  expect(hostile.length).toBeGreaterThan(100);
  expect(ways.length).toBeGreaterThan(6);
});

test("each way to end has a clear sentence, and the page stays", async ({ arrive }) => {
  const firstOfEachWay = ways.flatMap((way) => hostile.find(({ ends }) => ends === way) ?? []);
  await runHostile(arrive, firstOfEachWay);
});

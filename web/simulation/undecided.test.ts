// A property on which the checker has given up is not said to hold.

import { expect, test, vi } from "vitest";
import { simulate } from "./simulation.js";

vi.setConfig({ testTimeout: 60_000 });

/** Each read needs a write of its own, and one is missing. The search tries the equal writes in every combination. */
const code = `
  for (const name of ["put", "get"]) ask(name, () => {});
  const request = (name, value, began, ended, answer) =>
    ({ request: "r" + began, by: "N2", name, value, began, ended, answer, answered: ended > 0 });
  const history = [
    ...Array.from({ length: 40 }, (_, i) => request("put", i % 2, i + 1)),
    ...Array.from({ length: 41 }, (_, i) => request("get", 0, 100 + 2 * i, 101 + 2 * i, i % 2)),
  ];
  always("hard", () => linearizable(history, { write: "put", read: "get" }));
  always("easy", () => true);
`;

test("an undecided property neither holds nor is violated", async () => {
  const run = await simulate({ servers: 0, clients: 0, workers: 0, protocol: { nodes: 3, script: { code } } });
  run.do('wait 10 ms\nexpect "easy" holds');

  for (const fact of ["all properties hold", '"hard" holds', '"hard" is broken', '"hard"'])
    expect(() => run.do(`expect ${fact}`), fact).toThrow("“hard” is undecided: cannot tell");
  expect(run.checks().slice(0, 2)).toMatchObject([
    { name: "hard", holds: false, violation: null },
    { name: "easy", holds: true },
  ]);
  expect(run.frame().verdict).toEqual({ holds: 2, broken: 0 });
});

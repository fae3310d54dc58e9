// The course's tests of labs 1 to 3, on the module with which the page runs them.

import init, { run, tests } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { chapters } from "../../www/build/texts.js";

await init();

/** tests/wasm runs the first seed. */
const SEED = 2;
const MOBY_DICK = chapters().map(({ text }) => text);

for (const lab of ["1", "2A", "2B", "2C", "2D", "3A", "3B"]) {
  test(`lab ${lab} passes`, () => {
    const names = tests().flatMap(({ suite, name }) => (suite === lab ? [name] : []));
    const verdicts = names.map((name) => [name, run(name, SEED, [], lab === "1" ? MOBY_DICK : []).report.verdict]);
    expect(names).not.toEqual([]);
    expect(verdicts).toEqual(names.map((name) => [name, { kind: "passed" }]));
  });
}

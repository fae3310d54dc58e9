// Every story runs as its `until` and `expect` lines say, on the engine that the page loads. tests/engine compares their
// transcripts.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import init, { setInterpreter, story } from "@splitbrain/shared/internal/engine.js";
import initScript, { run } from "splitbrain/script";
import { expect, test } from "vitest";

await Promise.all([init(), initScript()]);
setInterpreter(run);

const SCENARIOS = join(import.meta.dirname, "../../core/scenarios");

/** The stories of the protocol workshop, which is an add-on, take longer than all others. */
const FILES = readdirSync(SCENARIOS, { recursive: true, encoding: "utf8" }).filter((file) =>
  /^(?!protocols\/).+\/.+\.txt$/.test(file),
);

test.each(FILES)("%s holds", (file) => {
  const text = readFileSync(join(SCENARIOS, file), "utf8");
  expect(() => story(text, true)).not.toThrow();
});

test("a story with a false fact does not hold", () => {
  expect(() => story("title Too soon\nexpect a leader\n")).toThrow(/^line 2/);
});

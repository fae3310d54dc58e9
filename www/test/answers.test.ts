import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ANSWERS } from "../src/features/lessons/answers.js";

test("every answer has a story that shows it", () => {
  const scenarios = join(import.meta.dirname, "../../core/scenarios");
  const missing = ANSWERS.filter(({ story }) => !existsSync(join(scenarios, `${story}.txt`)));
  expect(missing).toEqual([]);
  expect(new Set(ANSWERS.map(({ question }) => question)).size).toBe(ANSWERS.length);
});

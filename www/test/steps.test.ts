import type { Step } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { joinSteps } from "../src/engine/join.js";
import type { View } from "../src/model/view.js";

const steps = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) => ({ number: from + i })) as Step[];
const old = { steps: steps(1, 32), frame: { moment: { branch: 0 } } } as unknown as View;
const numbers = (added: Parameters<typeof joinSteps>[1]) => joinSteps(old, added).map(({ number }) => number);

test("the list of steps has no gap, however far a single call went", () => {
  expect(numbers({ branch: 0, after: 32, list: steps(33, 40) })).toEqual(steps(1, 40).map(({ number }) => number));
  // 512 steps later the engine remembers only the last 500.
  expect(numbers({ branch: 0, after: 32, list: steps(45, 544) })[0]).toBe(45);
  expect(numbers({ branch: 0, after: 32, list: [] })).toHaveLength(32);
  expect(numbers({ branch: 0, after: 10, list: steps(11, 12) })).toHaveLength(12);
  expect(numbers({ branch: 1, after: 0, list: steps(1, 3) })).toHaveLength(3);
});

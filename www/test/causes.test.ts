import type { Step } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { inBrief } from "../src/features/run/steps/causes.js";

const kinds = ["quiet", "disk", "election", "election", "election", "election", "quiet"];
const chain = kinds.map((kind, i) => ({ kind, number: 70 - 10 * i }) as Step);
const numbers = (steps: Step[]) => inBrief(steps).map(({ number }) => number);

test("a summary of causes has the first notable step and the last ones", () => {
  expect(numbers(chain)).toEqual([20, 50, 70]);
  expect(numbers([])).toEqual([]);
});

test("a fault takes the place of everything before its timeout", () => {
  const fault = { number: 25, at: 0, text: "S1 crashed." };
  expect(numbers(chain.map((step) => (step.number === 30 ? { ...step, fault } : step)))).toEqual([25, 30, 50, 70]);
});

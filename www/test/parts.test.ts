import { expect, test } from "vitest";
import reference from "../../docs/embedding.md?raw";
import { ALL, CONTROLS, PANELS, partsOf } from "../src/model/parts.js";

test("an author chooses controls and panels, and is told of a name that there is not", () => {
  const chosen = partsOf("step, crash", " logs  kv ");
  expect([...chosen.controls]).toEqual(["step", "crash"]);
  expect(chosen.panels).toEqual(["logs", "kv"]);
  expect(partsOf(null, null)).toEqual({ all: false, controls: new Set(), panels: [] });
  expect(partsOf("all", null)).toBe(ALL);
  expect(() => partsOf("stpe", null)).toThrow(/no control “stpe”. Choose from: step,/);
  expect(() => partsOf(null, "log")).toThrow(/no panel “log”/);
});

test("the reference has every control with its meaning, and every panel", () => {
  for (const [name, means] of Object.entries(CONTROLS)) expect(reference).toContain(`| \`${name}\` | ${means} |`);
  for (const panel of PANELS) expect(reference).toContain(`\`${panel}\``);
});

import { expect, test } from "vitest";
import { verdictOf } from "../src/features/analysis/timeline/verdict.js";
import type { View } from "../src/model/view.js";

function verdictWith(linearizability: View["frame"]["linearizability"]["verdict"], holds: boolean) {
  const frame = { verdict: { holds: 1, broken: 0 }, linearizability: { verdict: linearizability, operation: null } };
  const checks = [{ name: "one value", holds, violation: null }];
  return verdictOf({ frame, checks, config: {} } as unknown as View, "clients");
}

test("a check that cannot decide does not pass", () => {
  expect(verdictWith("unknown", true)).toMatchObject({
    isUndecided: true,
    text: "Cannot tell: linearizability",
  });
  expect(verdictWith("not-checked", false)).toMatchObject({
    isUndecided: true,
    text: "Cannot tell: one value",
  });
  expect(verdictWith("linearizable", true).isUndecided).toBeUndefined();
});

import type { Branch, Entry, LogRow } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { commonStep, compareLogs, otherOf } from "../src/features/analysis/compare/differences.js";

const branch = (id: number, parent: number | null, step = 0, current = false): Branch => ({
  id,
  parent,
  forkedAt: parent === null ? null : { at: step, step, branch: parent },
  label: "",
  end: { at: 0, step: 0, branch: id },
  current,
});

test("two branches have the steps before the first fork on the way between them in common", () => {
  const branches = [branch(0, null), branch(1, 0, 50), branch(2, 1, 70), branch(3, 0, 20), branch(4, 2, 90)];
  expect(commonStep(branches, 0, 1)).toBe(50);
  expect(commonStep(branches, 4, 1)).toBe(70);
  expect(commonStep(branches, 3, 4)).toBe(20);
  expect(commonStep(branches, 2, 4)).toBe(90);
});

test("a branch is compared with the one that it left, the first one with the latest", () => {
  const branches = [branch(0, null), branch(1, 0, 50), branch(2, 1, 70, true), branch(3, 0, 20)];
  expect(otherOf(branches, null)?.id).toBe(1);
  expect(otherOf(branches, 3)?.id).toBe(3);
  expect(otherOf([branch(0, null, 0, true), branch(1, 0, 50), branch(2, 1, 70)], null)?.id).toBe(2);
  expect(otherOf([branch(0, null, 0, true)], null)).toBeUndefined();
});

test("an entry is compared with the one at its index in the other run", () => {
  const entry = (index: number, term: number, text: string): Entry => ({
    index,
    term,
    text,
    command: null,
    client: 5,
    number: index,
    incarnation: 1,
    key: null,
    outcome: null,
  });
  const row = (first: number, commitIndex: number, ...entries: Entry[]): LogRow => ({
    lost: null,
    server: 0,
    first,
    lastIndex: entries.at(-1)?.index ?? first - 1,
    commitIndex,
    lastApplied: commitIndex,
    durableIndex: commitIndex,
    entries,
  });
  const here = row(2, 3, entry(2, 1, "put x 1"), entry(3, 1, "put y 1"), entry(4, 1, "put z 1"));
  const there = row(1, 2, entry(1, 1, "get x"), entry(2, 1, "put x 1"), entry(3, 2, "put y 1"));
  const [compared] = compareLogs([here], [there], 1, 5);
  expect(compared?.here.map(({ state }) => state)).toEqual(["saved", "same", "differs", "differs", "none"]);
  expect(compared?.there.map(({ state }) => state)).toEqual(["same", "same", "differs", "missing", "none"]);
  expect(compared?.there.map(({ committed }) => committed)).toEqual([true, true, false, false, false]);
});

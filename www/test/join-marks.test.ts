import type { Mark } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { joinMarks, RECENT_MARKS } from "../src/engine/join.js";
import { DEFAULT_MIX, loaded } from "../src/model/load.js";
import { MarkIndex } from "../src/model/mark-index.js";
import { advance, connectTo, viewOf } from "./connection.js";

const ALL = Array.from(
  { length: 200_000 },
  (_, step) => ({ kind: step % 997 === 0 ? "leader" : "commit", step, at: step * 20_000, node: 0 }) as Mark,
);

test.for([700, ALL.length])("marks that come %i at a time are thinned evenly, except rare and recent ones", (count) => {
  let marks: readonly Mark[] = [];
  for (let from = 0; from < ALL.length; from += count) {
    marks = joinMarks({ marks }, { branch: 0, from, list: ALL.slice(from, from + count) });
    expect(MarkIndex.of(marks).ofKind("commit").length).toBeLessThan(2.2 * RECENT_MARKS);
  }
  expect(marks.slice(-RECENT_MARKS)).toEqual(ALL.slice(-RECENT_MARKS));
  expect(MarkIndex.of(marks).ofKind("leader")).toEqual(ALL.filter(({ kind }) => kind === "leader"));
  const gaps = marks.map(({ step }, i) => step - (marks[i - 1]?.step ?? 0));
  expect(Math.max(...gaps)).toBeLessThan(ALL.length / 500);
});

test("the page does not fetch marks again after it has thinned them", async () => {
  const connection = await connectTo("kv");
  const clients = viewOf(connection).frame.nodes.filter(({ client }) => client);
  await connection.act(...loaded(clients, 2, { ...DEFAULT_MIX, every: 5_000 }));
  await advance(connection, 600e6);
  const { marks } = viewOf(connection);
  expect(marks.length).toBeGreaterThan(RECENT_MARKS);
  expect(marks.length).toBeLessThan(2 * RECENT_MARKS);
  await connection.refresh();
  expect(viewOf(connection).marks).toBe(marks);
});

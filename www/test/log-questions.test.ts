// The short answers of "Ask about logs", and the size of cluster that they are about.

import init, * as wasm from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import type { Extras } from "../src/engine/worker/contract.js";
import { countSafe, orderOfLogs, safetyOf, winnersOf } from "../src/features/addons/log-questions/answers.js";
import {
  type Answers,
  quickAnswers,
  searchedAnswers,
  startingServers,
} from "../src/features/addons/log-questions/ask.js";
import { verdictOf } from "../src/features/addons/log-questions/reachability.js";
import { drawingIn } from "../src/features/addons/server-logs/files.js";

await init();
const extras = wasm as unknown as Extras;

async function ask(rows: string): Promise<Answers> {
  return searchedAnswers(extras, await quickAnswers(extras, rows.replaceAll("/", "\n")));
}

test.each([
  ["S1: [1][2] ← longest\nS2: [1]", true],
  ["12:00:01 node 1 became chief in epoch 2\n12:00:02 node 2 follows 1", false],
  ["S1: starting election for term 2\nS2: voted for S1", false],
])("Server logs tells a drawing from a server's output: %j", async (text, isDrawing) => {
  const file = { name: "pasted", content: new Blob([text]), isExample: false };
  expect(await drawingIn([file], extras)).toBe(isDrawing ? text : null);
});

test.each([
  ["S1: 2 3 3/S2: 2 5 5 5 leader", "Yes, with a third server", "S2, and perhaps S1"],
  ["S1: 4 5 5/S2: 4 6 6 6", "Yes, with a third server", "S2, and perhaps S1"],
  ["S1: 2 3 3/S2: 2 5 5 5 leader/servers: 2", "No", "S2"],
  ["S1: 2 3 3/S2: 2 5 5 5 leader/servers: 5", "Yes, with 5 servers", "It depends on the logs that are not drawn"],
  ["1/2/3", "Not with 3 servers, but with 5", "S2 and S3"],
  ["1 3/2 3", "No", "S1 and S2"],
  ["1 4 leader term 4/1 2/1 1 2", "No, not all rows together", "S1 and S3"],
  ["17 term 50/17 term 50/17 18/17 18/17 18", "Yes", "S3, S4 and S5"],
])("%s: %s", async (rows, verdict, winners) => {
  const answers = await ask(rows);
  expect([verdictOf(answers), winnersOf(answers)]).toEqual([verdict, winners]);
});

test.each([
  ["1 2 leader/1", "Up to index 2 of term 2, if there are only 2 servers"],
  ["1 2 4 leader/1 2/1 2/1", "Up to index 2 of term 2, if there are only 4 servers"],
  ["1 2 leader/1/servers: 2", "Up to index 2 of term 2"],
  ["1 2 leader/1/servers: 3", "At least up to index 1 of term 1"],
])("the safe entries of %s: %s", async (rows, safety) => {
  expect(safetyOf(await ask(rows))).toBe(safety);
});

test("with an assumed third server, the leader's own entries are not safe, and a run starts with all three", async () => {
  const answers = await ask("S1: 2 3 3/S2: 2 5 5 5 leader");
  expect(countSafe(answers)).toBeLessThan(2);
  expect(answers.drawing.size).toBeUndefined();

  const logs = startingServers(answers) ?? [];
  expect(logs).toHaveLength(3);
  wasm.Playground.open({ servers: 3, logs }).free();
});

test.each([
  ["1 4/1 2 2/1 2 2 2/1 4 4/1 2 3", "S2 < S3 < S5 < S1 < S4"],
  ["1 2/empty/1 2/servers: 5", "S2 < S1 = S3"],
  ["1 1/1 2 crashed/1", "S3 < S1"],
])("the order of the logs %s: %s", async (rows, order) => {
  expect(orderOfLogs(await ask(rows))).toBe(order);
});

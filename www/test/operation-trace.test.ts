import type { ClientOperation, PathEvent } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { followedOperation, highlightOf, isOperation, stopsOf } from "../src/model/operation-trace.js";

const at = (step: number) => ({ at: step * 1000, step });
const operation: ClientOperation = {
  client: 3,
  incarnation: 1,
  number: 7,
  text: "put x 1",
  command: { kind: "put", key: "x", value: "1", version: null },
  key: "x",
  asked: true,
  path: [],
  called: at(10),
  attempts: [
    { node: 1, ...at(10) },
    { node: 0, ...at(13) },
  ],
  logged: [
    { node: 0, index: 4, term: 2, ...at(14) },
    { node: 2, index: 4, term: 2, ...at(16) },
    { node: 1, index: 5, term: 3, ...at(17) },
  ],
  committed: { node: 0, ...at(18) },
  applied: [{ node: 0, ...at(18) }],
  answers: [
    { node: 1, done: false, ...at(12) },
    { node: 0, done: true, ...at(18) },
  ],
  returned: { reply: "ok", kind: "ok", ...at(20) },
};

type Event = [kind: PathEvent["kind"], node: number, index?: number];
const stops = (...events: Event[]) =>
  stopsOf(
    { ...operation, path: events.map(([kind, node, index = null], step) => ({ kind, node, index, ...at(step) })) },
    (node) => `S${node + 1}`,
  );
const stopTexts = (...events: Event[]) =>
  stops(...events)
    .map(({ text }) => text)
    .join(" → ");

test("a retry after a lost reply is told without what the next stop implies, and each stop keeps its step", () => {
  const first: Event[] = [
    ["sent", 0],
    ["logged", 0, 7],
    ["committed", 0, 7],
    ["executed", 0, 7],
    ["reply-lost", 0],
    ["timed-out", 0],
  ];
  const second: Event[] = [
    ["sent", 1],
    ["logged", 1, 8],
    ["committed", 1, 8],
    ["skipped", 1, 8],
    ["returned", 3],
  ];
  expect(stopTexts(...first, ...second)).toBe(
    "sent to S1 → committed at 7 → reply lost → sent again, to S2 → committed at 8 → duplicate: skipped → ok",
  );
  expect(stops(...first, ...second).map(({ step }) => step)).toEqual([0, 2, 4, 6, 8, 9, 10]);
});

test("an entry that was never committed is told, and so is each server that was asked in vain", () => {
  expect(stopTexts(["sent", 0], ["logged", 0, 7], ["timed-out", 0], ["sent", 1], ["redirected", 1], ["sent", 2])).toBe(
    "sent to S1 → logged at 7 → S1: no answer → S2: not the leader → sent again, to S3",
  );
  expect(stopTexts(["sent", 1], ["redirected", 1])).toBe("S2: not the leader");
  expect(stopTexts(["sent", 1], ["redirected", 1], ["sent", 2])).toBe("S2: not the leader → sent to S3");
  expect(stopTexts(["sent", 1], ["request-lost", 1], ["timed-out", 1])).toBe("S2: no answer");
});

test("attempts that failed in the same way at the same server are one stop", () => {
  const attempts = Array.from({ length: 20 }, (): Event[] => [
    ["sent", 1],
    ["redirected", 1],
  ]).flat();
  expect(stopTexts(["sent", 0], ["timed-out", 0], ...attempts, ["sent", 2], ["read", 2], ["returned", 3])).toBe(
    "S1: no answer → S2: not the leader ×20 → sent again, to S3 → read at S3, without an entry → ok",
  );
  const silent: Event[] = [
    ["sent", 0],
    ["timed-out", 0],
  ];
  expect(stopTexts(...silent, ...silent, ...attempts, ...silent, ["sent", 2])).toBe(
    "S1: no answer ×3 → S2: not the leader ×20 → sent again, to S3",
  );
});

test("without a choice the user's newest operation is followed, and never one of the load", () => {
  const load = { ...operation, number: 8, asked: false };
  expect(followedOperation([load, operation], null)).toBe(operation);
  expect(followedOperation([load, operation], { client: 3, number: 8 })).toBe(load);
  expect(followedOperation([load, operation], { client: 3, number: 1 })).toBeUndefined();
});

test("an operation lights up everyone who had to do with it, and is meant by its name or by any of its entries", () => {
  expect(highlightOf(operation).nodes).toEqual([3, 1, 0, 2]);
  expect(highlightOf(operation).entries).toHaveLength(3);
  expect(isOperation(operation, { client: 3, number: 7 })).toBe(true);
  expect(isOperation(operation, { client: 3, number: 7, incarnation: 2 })).toBe(false);
  expect(isOperation(operation, { node: 1, index: 5, term: 3 })).toBe(true);
  expect(isOperation(operation, { node: 1, index: 4, term: 2 })).toBe(false);
});

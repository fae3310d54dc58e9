import type { Flight } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import type { Context } from "../src/features/run/ring/context.js";
import { meaning } from "../src/features/run/ring/strokes.js";
import { isLasso, splitByLasso } from "../src/model/geometry/lasso.js";
import { dragResult } from "../src/model/message-drag.js";

const circle = (part: number, r = 50) =>
  Array.from({ length: 21 }, (_, i) => {
    const angle = (i / 20) * part * 2 * Math.PI;
    return { x: 100 + r * Math.cos(angle), y: 100 + r * Math.sin(angle) };
  });

test("a stroke that ends near its beginning is a lasso, and a bent one or a click is not", () => {
  expect([circle(1), circle(0.85)].map(isLasso)).toEqual([true, true]);
  expect([circle(0.5), circle(1, 5), [], [{ x: 1, y: 1 }]].map(isLasso)).toEqual([false, false, false, false]);
});

test("a lasso catches the servers inside it", () => {
  const servers = [
    { id: 0, at: { x: 100, y: 100 } },
    { id: 1, at: { x: 130, y: 120 } },
    { id: 2, at: { x: 145, y: 145 } },
    { id: 3, at: { x: 20, y: 100 } },
  ];
  expect(splitByLasso(circle(0.9), servers)).toEqual([
    [0, 1],
    [2, 3],
  ]);
});

// Half-way from (0, 0) to (300, 0), each with an edge of 50 pixels. The way between the edges takes 10 ms.
const flight = (changes: Partial<Flight> = {}): Flight =>
  ({ id: 7, legFrom: 0, legSince: 0, arrivesAt: 10_000, lost: false, ...changes }) as Flight;
const line = { from: { x: 0, y: 0 }, to: { x: 300, y: 0 }, insets: [50, 50] as const };
const to = (x: number, y: number, one = flight()) => {
  const { actions, words } = dragResult(one, 5_000, line, { from: { x: 150, y: 0 }, to: { x, y } }, "S2");
  return [words, ...actions.map((action) => ("fate" in action ? action.fate : null))];
};

test("a message that is pulled along its way arrives sooner or later, as far as it is pulled", () => {
  expect(to(200, 0)).toEqual(["arrives 2.5 ms sooner", { hurry: 2500 }]);
  expect(to(200, 30)).toEqual(["arrives 2.5 ms sooner", { hurry: 2500 }]);
  expect(to(100, 0)).toEqual(["arrives 2.5 ms later", { delay: 2500 }]);
  // Behind its sender too.
  expect(to(0, 0)).toEqual(["arrives 7.5 ms later", { delay: 7500 }]);
  expect(to(152, 2)).toEqual(["stays as it is"]);
});

test("a message is thrown away off its line, handed over on its receiver, and is held just before it", () => {
  expect(to(150, 80)).toEqual(["is lost", "drop"]);
  expect(to(280, 10)).toEqual(["arrives now", "deliver"]);
  expect(to(240, 0)).toEqual(["waits just before S2 until you release it", { hurry: 4500 }, "hold"]);
});

test("a held message goes on, and one that will be lost can only be handed over", () => {
  expect(to(200, 0, flight({ arrivesAt: null, legFrom: 500 }))).toEqual(["goes on from here", "release"]);
  expect(to(200, 0, flight({ lost: true }))).toEqual(["will still be lost"]);
  expect(to(290, 0, flight({ lost: true }))).toEqual(["arrives now", "deliver"]);
});

test("a line that begins at a message but crosses the ring separates servers, and a shorter stroke throws the message away", () => {
  const at = new Map([
    [0, { x: 0, y: -100 }],
    [1, { x: 87, y: 50 }],
    [2, { x: -87, y: 50 }],
  ]);
  const nodes = [...at.keys()].map((id) => ({ id, kind: "server", name: `S${id + 1}` }));
  const context = {
    frame: { nodes, flights: [{ ...flight(), from: 0, to: 1 }] },
    layout: { at, ring: { r: 100 }, inset: new Map() },
    now: 5_000,
  } as unknown as Context;
  const stroke = (x: number, y: number) => {
    const from = { x: 44, y: -25 };
    const to = { x, y };
    return meaning(context, { from, to, path: [from, to], line: false, flight: 7 }).description;
  };
  expect(stroke(-80, -45)).toBe("Partition: S2 and S3 apart from S1");
  expect(stroke(0, 10)).toMatch(/is lost$/);
  expect(stroke(80, 40)).toMatch(/just before S2 until you release it$/);
});

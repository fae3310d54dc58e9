import type { Flight } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { poseOf, travelled } from "../src/model/geometry/flight.js";

const flight = (change: Partial<Flight> = {}): Flight => ({
  id: 1,
  from: 0,
  to: 1,
  sentAt: 1000,
  arrivesAt: 5000,
  legSince: 1000,
  legFrom: 0,
  lost: false,
  kind: "entries",
  letter: "A",
  reply: false,
  shape: "box",
  term: 1,
  text: "",
  sentIn: 1,
  progress: 0,
  rpc: null,
  ...change,
});
const A = { x: 0, y: 0 };
const B = { x: 400, y: 0 };

test("a message that was moved goes on from there", () => {
  const moved = flight({ legSince: 3000, legFrom: 800 });
  expect([3000, 4000, 5000].map((now) => travelled(moved, now))).toEqual([0.8, 0.9, 1]);
  expect(travelled(flight({ arrivesAt: null, legFrom: 800 }), 9000)).toBe(0.8);
});

test("a message has come as far as time has passed, and never further than its way", () => {
  expect(travelled(flight(), 0)).toBe(0);
  expect(travelled(flight(), 2000)).toBe(0.25);
  expect(travelled(flight(), 9000)).toBe(1);
});

test("a message that arrives when it is sent does not divide by nothing", () => {
  expect(travelled(flight({ arrivesAt: 1000 }), 1000)).toBe(1);
});

test("a held message waits at one place whatever the time", () => {
  const held = flight({ arrivesAt: null });
  expect(poseOf(held, 2000, A, B, [0, 0])).toEqual(poseOf(held, 9_000_000, A, B, [0, 0]));
});

test("a lost message fades and is gone after its middle", () => {
  const lost = flight({ lost: true });
  expect(poseOf(lost, 1000, A, B, [0, 0])?.opacity).toBe(1);
  expect(poseOf(lost, 2500, A, B, [0, 0])?.opacity).toBeLessThan(0.5);
  expect(poseOf(lost, 3500, A, B, [0, 0])).toBeNull();
});

test("a message starts and ends outside the nodes", () => {
  expect(poseOf(flight(), 1000, A, B, [50, 60])?.at.x).toBe(50);
  expect(poseOf(flight(), 5000, A, B, [50, 60])?.at.x).toBe(340);
});

test("messages that cross keep to their own sides of the line", () => {
  const there = poseOf(flight(), 3000, A, B, [0, 0])?.at.y ?? 0;
  const back = poseOf(flight(), 3000, B, A, [0, 0])?.at.y ?? 0;
  expect(Math.sign(there)).toBe(-Math.sign(back));
});

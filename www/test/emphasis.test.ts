import type { Frame } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { operationName, operationNamed, selectionName, selectionNamed } from "../src/model/emphasis.js";

const nodes = [
  { id: 0, name: "S1", kind: "server" },
  { id: 3, name: "C1", kind: "client" },
];
const frame = { nodes } as Frame;

test.each([
  ["S1", { node: 0 }],
  ["message 17", { flight: 17 }],
])("the selection %s is read and written back", (name, selection) => {
  expect(selectionNamed(frame, name)).toEqual(selection);
  expect(selectionName(frame, selection)).toBe(name);
});

test.each([
  ["C1 2", { client: 3, number: 2, incarnation: 1 }],
  ["C1 2 life 3", { client: 3, number: 2, incarnation: 3 }],
])("the operation %s is read and written back", (name, operation) => {
  expect(operationNamed(frame, name)).toEqual(operation);
  expect(operationName(frame, operation)).toBe(name);
});

test("other names select nothing and are no operations", () => {
  for (const name of ["", "S9", "S1 2", "C2 1", "whale 4", "message -1"])
    expect([selectionNamed(frame, name), operationNamed(frame, name)], name).toEqual([null, null]);
});

// What a log entry says in its room. tests/page/entries.test.ts checks the drawn cells in other fonts.

import init, { type Action, type Command, Playground } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { inFull, shorthand, shorthandIn } from "../src/model/command-words.js";
import { type EntryContent, entryLabelOf, GAP, type Measure, wantedWidth } from "../src/model/entry-label.js";

await init();

const TYPE = { command: 11, term: 11 } as const;
const PUT: Command = { kind: "put", key: "x", value: "1", version: null };
const REQUEST = { client: "C1", number: 2 };

/** A font whose letters are `em` wide. */
const font =
  (em: number): Measure =>
  (text, size) =>
    text.length * em * size;

function textIn(entry: EntryContent, width: number, height: number): string {
  const { command, term, lines } = entryLabelOf(entry, { width, height, type: TYPE }, font(0.6));
  return [command, term].filter(Boolean).join(lines > 1 ? " / " : " ");
}

test("the engine's commands are written in full and short, and a key with a space stays whole", () => {
  const run = Playground.open({ servers: 1, clients: 1, workers: 0 });
  const actions: Action[] = [
    { do: "put", client: 1, key: "a b", value: "1" },
    { do: "put", client: 1, key: "a", value: "2" },
    { do: "append", client: 1, key: "a b", value: "3" },
    { do: "get", client: 1, key: "a b" },
    { do: "put", client: 1, key: "a c", value: "4" },
    { do: "cas", client: 1, key: "a", expected: null, value: "" },
    { do: "delete", client: 1, key: "a" },
  ];
  for (const action of actions) run.act(action);
  run.runUntil(5_000_000, 60_000);

  const commands = run.logs(1, 12).flatMap(({ entries }) => entries.flatMap(({ command }) => command ?? []));
  expect(commands.map((command) => [inFull(command), shorthand(command)])).toEqual([
    ['put "a b" 1', "a b=1"],
    ["put a 2", "a=2"],
    ['append "a b" 3', "a b+3"],
    ['get "a b"', "a b?"],
    ['put "a c" 4', "a c=4"],
    ['cas a nothing ""', "a~"],
    ["delete a", "a−"],
  ]);
  const asked = run.operations(actions.length).map(({ command }) => command);
  expect(asked.reverse()).toEqual(commands);
});

test.each<[Command, string, string]>([
  [{ kind: "no-op" }, "no-op", "no-op"],
  [{ ...PUT, version: 3 }, "put x 1 at 3", "x=1"],
  [{ kind: "opaque", value: "put a b" }, "put a b", "put a b"],
  [{ kind: "opaque", value: "{-7138402216 3 {k 17}}" }, "3 k 17", "3 k 17"],
  [{ kind: "members", voters: ["S1", "S2", "S3"], next: null }, "members S1 S2 S3", "S123"],
  [{ kind: "members", voters: ["S1", "S2"], next: ["S3", "S4"] }, "members S1 S2 → S3 S4", "→S34"],
  [{ kind: "members", voters: ["S9", "S10"], next: null }, "members S9 S10", "S9,10"],
])("%o reads “%s” or “%s”", (command, full, brief) => {
  expect([inFull(command), shorthand(command)]).toEqual([full, brief]);
});

test("a long key gives way before its value", () => {
  expect(shorthandIn({ ...PUT, key: "shopping cart" }, 7)).toBe("shop…=1");
});

test("a cell gives up its command before the number of its term", () => {
  const entry = { term: 2, command: PUT };
  expect([60, 46, 30, 20, 14].map((width) => textIn(entry, width, 32))).toEqual([
    "put x 1 / term 2",
    "x=1 / term 2",
    "x=1 / t2",
    "t2",
    "2",
  ]);
  expect([100, 72, 46, 30].map((width) => textIn(entry, width, 20))).toEqual([
    "put x 1 term 2",
    "put x 1 t2",
    "x=1 t2",
    "t2",
  ]);
});

test("a command of one letter does not crowd the term", () => {
  const room = { width: 58, height: 20, type: TYPE, spelling: "word" } as const;
  const label = entryLabelOf({ term: 1, command: { kind: "opaque", value: "a" } }, room, font(0.6));
  expect(label).toMatchObject({ term: "term 1", command: "" });
});

test("a request and a remark stand beside the term, and never replace it", () => {
  const entry = { term: 2, command: PUT, request: REQUEST };
  expect([90, 60, 40, 30].map((width) => textIn(entry, width, 32))).toEqual([
    "put x 1 / term 2 C1 #2",
    "put x 1 / t2 C1 #2",
    "x=1 / t2 #2",
    "x=1 / t2",
  ]);
  expect(textIn({ ...entry, remarks: ["duplicate: skipped", "skipped"] }, 110, 20)).toBe("skipped t2 C1 #2");
});

test.each([0.45, 0.6, 0.8])("with letters of %f em, every cell has its term, and its text fits", (em) => {
  const measure = font(em);
  const entry = { term: 12, command: { ...PUT, key: "shopping cart" }, request: REQUEST };
  for (const height of [15, 32, 56]) {
    const wanted = wantedWidth(entry, { height, type: TYPE }, measure);
    expect(entryLabelOf(entry, { width: wanted, height, type: TYPE }, measure).command).toBe('put "shopping cart" 1');

    for (let width = 18; width <= wanted; width++) {
      const label = entryLabelOf(entry, { width, height, type: TYPE }, measure);
      const term = measure(label.term, TYPE.term);
      const command = measure(label.command, TYPE.command);
      const needed = label.lines > 1 ? Math.max(term, command / (label.lines - 1)) : term + (command && GAP + command);
      expect(label.term).toMatch(/^(term |t)?12\b/);
      expect(needed, `${width} × ${height}`).toBeLessThanOrEqual(width);
    }
  }
});

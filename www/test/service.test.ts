import type { ClientOperation, Entry, LogRow, StateMachine } from "@splitbrain/shared/internal/engine.js";
import { nothing } from "lit";
import { expect, test } from "vitest";
import type { Context } from "../src/features/key-value/picture/context.js";
import { drawPager } from "../src/features/key-value/picture/titles.js";
import { clientCards } from "../src/model/service/client-cards.js";
import { isAppliedTwice, keyLines, sessionLines } from "../src/model/service/evidence.js";
import { layoutOfFigure, layoutOfService, rowTop } from "../src/model/service/layout.js";
import { columnsOf, plainWidth, startShowing, withRoomForCommands } from "../src/model/service/log-columns.js";
import { along, routeOf } from "../src/model/service/routes.js";
import { commandIn, pairIn, sizeAgainst } from "../src/model/service/wording.js";

const BOXES = [
  [390, 300],
  [620, 330],
  [870, 380],
  [930, 400],
  [1100, 580],
  [1900, 900],
] as const;
const contents = (servers: number, hasInstalled = false) => ({
  servers,
  hasClients: true,
  hasStore: true,
  hasTable: true,
  hasGauge: true,
  hasLoad: false,
  hasSites: false,
  hasInstalled,
});
const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => from + i);

test("a figure in a phone's column has room for an entry and its duplicate, and keeps a snapshot that exists", () => {
  const { log, column, duplicateColumn } = layoutOfFigure(326, 354, contents(3));
  expect(log).toBeGreaterThanOrEqual(column + duplicateColumn);
  expect(layoutOfFigure(326, 354, { ...contents(3), hasSnapshots: true }).snapshot).toBeGreaterThan(0);
});

test("3 to 9 servers fit into each box, with room for a duplicate beside an installed snapshot", () => {
  for (const [width, height] of BOXES)
    for (const servers of range(3, 9)) {
      const layout = layoutOfService(width, height, contents(servers, true));
      const where = `${servers} servers in ${width}×${height}`;
      expect(layout.width * layout.scale, where).toBeLessThanOrEqual(width);
      expect(layout.height * layout.scale, where).toBeLessThanOrEqual(height);
      expect(layout.log, where).toBeGreaterThanOrEqual(layout.duplicateColumn);
    }
});

test("entries are cards while there is room, then lines, then narrow cells", () => {
  const density = (width: number, height: number, servers: number) =>
    layoutOfService(width, height, contents(servers)).density;
  expect([density(930, 400, 3), density(930, 400, 5), density(930, 400, 9)]).toEqual(["card", "card", "line"]);
  expect([density(390, 300, 3), density(390, 300, 9)]).toEqual(["card", "narrow"]);
});

test("a message stays in the lane or in the gutter, and a reply takes its request's route back", () => {
  for (const [width, height] of BOXES) {
    const layout = layoutOfService(width, height, contents(5));
    const [request, reply] = [routeOf(layout, { x: 300 }, { row: 4 }), routeOf(layout, { row: 4 }, { x: 300 })];
    for (const route of [request, routeOf(layout, { row: 0 }, { row: 4 })])
      for (const part of range(0, 50)) {
        const { x, y } = along(route, part / 50).at;
        expect((x > 0 && x < layout.gutter) || (y > layout.clients && y < layout.clients + layout.lane)).toBe(true);
      }
    expect(along(request, 0).at.x).toBe(300);
    expect(along(request, 1).at.y).toBeGreaterThan(rowTop(layout, 4));
    expect(along(reply, 0.25).at.y).toBeCloseTo(along(request, 0.75).at.y);
  }
});

const entry = (index: number, more: Partial<Entry> = {}): Entry => ({
  index,
  term: 1,
  text: "put x 1",
  command: { kind: "put", key: "x", value: "1", version: null },
  key: "x",
  client: 3,
  incarnation: 1,
  number: index,
  outcome: "executed",
  ...more,
});
/** A log from `first` to `last`, of which the page has the entries from `from` on. */
const log = (first: number, last: number, from = first): LogRow => ({
  server: 0,
  first,
  lastIndex: last,
  commitIndex: last,
  lastApplied: last,
  durableIndex: last,
  entries: range(from, last).map((index) => entry(index)),
  lost: null,
});
const widths = { log: 400, column: 100, duplicateColumn: 130 };
const indexes = (...rows: LogRow[]) => columnsOf(rows, "latest", 0, widths).map(({ index }) => index);

test("the columns show the end of the longest log, and none for what all servers have folded", () => {
  expect(indexes(log(1, 0))).toEqual([1, 2, 3, 4]);
  expect(indexes(log(1, 5000, 4989), log(1, 2, 3))).toEqual([4997, 4998, 4999, 5000]);
  expect(indexes(log(9, 8), log(1, 8))).toEqual([5, 6, 7, 8]);
  expect(indexes(log(8, 8), log(9, 8))).toEqual([8, 9, 10, 11]);
  expect(indexes({ ...log(1, 8), entries: [...log(1, 7).entries, entry(8, { outcome: "skipped" })] })).toEqual([
    6, 7, 8,
  ]);
});

test("a long command takes the room of empty columns, but of no entry", () => {
  const wantedBy = ({ text }: Entry) => text.length * 6.7 + 12;
  const columnsWith = (text: string, entries: number) => {
    const rows = [{ ...log(1, entries), entries: range(1, entries).map((index) => entry(index, { text })) }];
    return withRoomForCommands(columnsOf(rows, "latest", 0, widths), rows, widths, wantedBy).length;
  };
  expect(columnsWith("put x 1", 1)).toBe(4);
  expect(columnsWith("put cart oranges", 1)).toBe(3);
  expect(columnsWith("put cart oranges", 4)).toBe(4);
});

test("the last committed entry stays in view, however many entries wait", () => {
  const shown = (commitIndex: number) =>
    columnsOf([{ ...log(1, 20), commitIndex }], "commit", commitIndex, widths).map(({ index }) => index);
  expect(shown(10)).toEqual([9, 10, 11, 12]);
  expect(shown(19)).toEqual([17, 18, 19, 20]);
  expect(shown(0)).toEqual([1, 2, 3, 4]);
});

test("the last committed entry stays in view when the servers have forgotten their commitIndex", () => {
  const shown = (...rows: LogRow[]) => columnsOf(rows, "commit", 8, widths).map(({ index }) => index);
  const restarted = { ...log(1, 8), commitIndex: 0 };
  expect(shown(restarted, restarted)).toEqual([5, 6, 7, 8]);
  expect(shown(restarted, log(1, 2))).toEqual([5, 6, 7, 8]);
});

test("entries beyond the last column get the pager, unless a load would make it flicker", () => {
  const hasPager = (client: object, isPlaying: boolean): boolean => {
    const view = { logs: { rows: [log(1, 8)], longest: 8 }, frame: { nodes: [{ client }], committed: 0 } };
    const context = { view, columns: columnsOf(view.logs.rows, "commit", 0, widths), layout: {} };
    return drawPager(context as unknown as Context, "commit", isPlaying, () => {}) !== nothing;
  };
  expect([hasPager({}, true), hasPager({}, false)]).toEqual([true, true]);
  expect([hasPager({ load: {} }, true), hasPager({ load: {} }, false)]).toEqual([false, true]);
});

test("only the second execution of a write counts as applied twice, also if the first is out of view", () => {
  const marks = (...entries: Entry[]) => entries.map((one) => isAppliedTwice(one, { ...log(1, 2), entries }, []));
  expect(marks(entry(1), entry(2, { number: 1 }))).toEqual([false, true]);
  for (const other of [
    { outcome: "skipped" },
    { incarnation: 2 },
    { client: 4 },
    { command: { kind: "get", key: "x" } },
  ] as const)
    expect(marks(entry(1), entry(2, { number: 1, ...other }))).toEqual([false, false]);
  const operation = { client: 3, incarnation: 1, number: 9, path: [{ kind: "executed", index: 1 }] } as ClientOperation;
  expect(isAppliedTwice(entry(9), log(9, 9), [operation])).toBe(true);
});

test("commands shrink to words, and the lines of a store have one form", () => {
  const append = { kind: "append", key: "v", value: "12345678" } as const;
  expect([17, 10, 8, 5, 4].map((letters) => commandIn(append, letters))).toEqual([
    "append v 12345678",
    "v+12345678",
    "append v",
    "app v",
    "app",
  ]);
  expect([pairIn("city", "New York", 14), pairIn("x", "", 14), pairIn("x", "abcdefgh", 8)]).toEqual([
    "city: New York",
    'x: ""',
    "x: …efgh",
  ]);
});

test("the log stays at a followed operation's entries until a snapshot has them", () => {
  expect(startShowing([7, 8], [log(1, 8)], widths)).toBe("latest");
  expect(startShowing([7, 8], [log(1, 90)], widths)).toBe(7);
  expect(startShowing([7, 40], [log(1, 90)], widths)).toBe(40);
  expect(startShowing([7, 8], [log(50, 90)], widths)).toBe("latest");
});

test("of 32 clients the followed one has a wide card, and the others take turns", () => {
  const shown = (start: number) => clientCards(range(1, 32), 378, 30, start);
  expect(shown(0).map(({ id, isWide }) => [id, isWide])).toEqual([
    [1, false],
    [2, false],
    [3, false],
    [30, true],
  ]);
  expect(shown(3).map(({ id }) => id)).toEqual([4, 5, 6, 30]);
  expect(clientCards([1, 2], 378, null).map(({ isWide }) => isWide)).toEqual([true, true]);
});

const machine: StateMachine = {
  server: 0,
  onDisk: false,
  applied: 8,
  snapshot: null,
  keyCount: 1000,
  keys: [
    ["x", 3],
    ["k10", 8],
    ["k9", 7],
    ["a", null],
  ].map(([key, written]) => ({ key: key as string, value: "", version: 0, written: written as number | null })),
  more: true,
  sessions: range(3, 9).map((client) => ({ client, incarnation: 1, number: 2, reply: "ok" })),
};
const followed = {
  client: 9,
  incarnation: 1,
  number: 2,
  key: "x",
  applied: [{ node: 0 }],
  path: [],
} as unknown as ClientOperation;

test("a store shows the followed key and the last writes, and lights the key only where the operation has arrived", () => {
  const lines = (server: number) =>
    keyLines({ ...machine, server }, followed, 3).map(({ key, emphasis }) => [key, emphasis]);
  expect(lines(0)).toEqual([
    ["k9", null],
    ["k10", "changed"],
    ["x", "followed"],
  ]);
  expect(lines(1).at(-1)).toEqual(["x", null]);
});

test("a table shows the followed request and the one that found a duplicate before any other", () => {
  const row = { ...log(1, 8), entries: [entry(8, { client: 6, number: 2, outcome: "skipped" })] };
  const lines = sessionLines(machine, row, [], followed, 2);
  expect(lines.map(({ client, emphasis, foundDuplicate }) => [client, emphasis, foundDuplicate])).toEqual([
    [6, "changed", true],
    [9, "followed", false],
  ]);
});

test("on a phone, the entry beside a duplicate gets only the room that is left, and that is enough for an append", () => {
  const layout = layoutOfService(390, 242, contents(3));
  const width = plainWidth(
    [false, true].map((hasDuplicate, index) => ({ index, hasDuplicate })),
    layout,
  );
  expect(width).toBe(layout.log - layout.duplicateColumn);
  expect(Math.min(width, layout.column)).toBeGreaterThanOrEqual(66);
});

test("a log's size is exact while it is small", () => {
  expect([sizeAgainst(1320, 1500), sizeAgainst(90, 20_000_000)]).toEqual(["1,320 of 1,500 B", "90 B of 20 MB"]);
});

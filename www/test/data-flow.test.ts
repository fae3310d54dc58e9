import { describe, expect, test } from "vitest";
import { lineCells, pairCells, printable, rowsOf, shownRows, wrapped } from "../src/features/mapreduce/flow/cells.js";
import { fitOf, layoutAcross, layoutDown, type Needs } from "../src/features/mapreduce/flow/layout.js";
import type { Box } from "../src/model/geometry/layout.js";

const measure = (text: string) => 7 * text.length;
const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const needing = (rows: number, lines: number): Needs => ({
  splitRows: () => rows,
  fileRows: () => rows,
  groupRows: (reduce) => rows * (reduce + 1),
  wrappedRows: () => rows,
  outputRows: () => rows,
  attemptLines: () => lines,
});

describe.each([
  [894, 340],
  [1000, 480],
  [660, 260],
  [374, 300],
  [290, 200],
])("a drawing of %i × %i", (width, height) => {
  test("keeps its boxes inside and apart, whatever they hold", () => {
    for (let maps = 1; maps <= 8; maps++)
      for (let reduces = 0; reduces <= 8; reduces++)
        for (const needs of [needing(0, 1), needing(2, 2), needing(40, 9)]) {
          const shape = { maps, reduces };
          const fit = fitOf({ width, height }, shape);
          if (!fit) continue;
          const size = { width: width / fit.scale, height: height / fit.scale };
          const layout = fit.isDown ? layoutDown(size.width, shape, needs, 26) : layoutAcross(size, shape, needs);
          const boxes = [layout.splits, layout.maps, ...layout.files, layout.reduces, layout.outputs].flat();
          const wrong = boxes.filter(
            (box, i) =>
              box.height < layout.row ||
              box.x + box.width > layout.width + 1 ||
              box.y + box.height > layout.height + 1 ||
              [...boxes.slice(i + 1), ...Object.values(layout.headings)].some((other) => overlap(box, other)),
          );
          expect(wrong, `${maps} × ${reduces}`).toEqual([]);
        }
  });

  test("has room for the first job, and summarizes one with many tasks", () => {
    expect(fitOf({ width, height }, { maps: 3, reduces: 2 })?.isDown).toBe(width < 600);
    expect(fitOf({ width, height }, { maps: 12, reduces: 4 })).toBeNull();
  });
});

test("beside the side box of a presentation, a job still flows across, and on a phone it flows down", () => {
  const besideBox = { width: 460, height: 250 };
  for (const reduces of [2, 3, 4]) {
    const shape = { maps: 3, reduces };
    expect(fitOf(besideBox, shape, 2.5)).toEqual({ isDown: false, scale: expect.closeTo(0.68) });
    // Without the enlargement, its records would be too small.
    expect(fitOf(besideBox, shape, 1)?.isDown).toBe(true);
    expect(fitOf({ width: 374, height: 400 }, shape, 2.5)?.isDown).toBe(true);
  }
});

test("a click on a word follows the key that the map made of it", () => {
  const keysOf = (line: string, ...emitted: string[]) =>
    lineCells(line, new Set(emitted), null, null).flatMap(({ key }) => key ?? []);
  expect(keysOf("The whale, the", "the", "whale")).toEqual(["the", "whale", "the"]);
  expect(keysOf("GET /a/b", "/a/b")).toEqual(["GET", "/a/b", "/a/b"]);
  expect(keysOf("a whale", "a whale")).toEqual(["a whale", "a whale"]);
  expect(keysOf("हिन्दी 鯨")).toEqual(["हिन्दी", "鯨"]);
});

test("a line is highlighted where the lineage finds the key, or as a whole if the key is not in its text", () => {
  const highlighted = (source: Parameters<typeof lineCells>[3]) =>
    lineCells("The whale the", new Set(), "the", source).flatMap(({ text, isHighlighted }) =>
      isHighlighted ? text : [],
    );
  expect(highlighted({ ranges: [[0, 3]] })).toEqual(["The"]);
  expect(highlighted({ ranges: [] }).join("")).toBe("The whale the");
  expect(highlighted("unknown")).toEqual(["the"]);
  expect(highlighted(null)).toEqual([]);
});

test("a full box counts what it leaves out, and keeps the followed key in sight", () => {
  const pairs = [..."abcdefghij"].map((key) => ({ key, value: "1" }));
  const shown = (followed: string | null) => {
    const { rows, more } = shownRows(rowsOf(pairCells(pairs, followed), 60, measure), 2);
    return `${rows
      .flat()
      .map(({ text }) => text)
      .join("")} +${more}`;
  };
  expect([shown(null), shown("h")]).toEqual(["abcd +6", "efgh +6"]);
});

test.for([
  ["whale", "[1,1]", "[1,1]"],
  ["Harbour", "fishnets", "\n fishnets"],
  ["2", "[shop,flour,salt]", "[shop,\n flour,salt]"],
  ["a", "unbreakable-and-long", "unbreakable-and-long"],
  ["a", "1,".repeat(30), "1,".repeat(30)],
] as const)("a long record continues on further lines, if a few are enough: %s %s", ([key, value, shown]) => {
  expect(pairCells([{ key, value }], null).map((cell) => wrapped(cell, 100, measure).value)).toEqual([shown]);
});

test("any text is shown as one short line", () => {
  expect(printable("Aln\t2020")).toBe("Aln 2020");
  expect(printable("a\nb\u202ec")).toBe("a␊bc");
  expect([...printable("🐳".repeat(5_000))]).toHaveLength(81);
  expect(printable("🐳".repeat(5_000))).toMatch(/^(🐳)+…$/u);
});

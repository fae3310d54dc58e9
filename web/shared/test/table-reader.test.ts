import { expect, test } from "vitest";
import makeTableReader from "../../modules/script/src/module/table.js";

const { parseRows, splitRows } = makeTableReader();
const RAIN = { place: "text", rain: "number" } as const;

test.each([
  ["pier,4", "pier", 4],
  ["pier;4,5", "pier", 4.5],
  ["pier\t-4.5e1", "pier", -45],
  ["pier|.5", "pier", 0.5],
  [' pier , "4" ', "pier", 4],
  ['pier,"4,5"', "pier", 4.5],
  ["pier,1.500", "pier", 1.5],
  ["pier;0,500", "pier", 0.5],
  ["pier,4,,", "pier", 4],
  ["pier,4,a note", "pier", 4],
  ["pier,Infinity\r\n", "pier", Number.POSITIVE_INFINITY],
  ['"Washington, D.C.",4', "Washington, D.C.", 4],
  ["Washington, D.C.;4", "Washington, D.C.", 4],
  ['"a;b",4', "a;b", 4],
  ['"the ""old"" pier",4', 'the "old" pier', 4],
  ['5" nail,4', '5" nail', 4],
  ['"Old" and "new",4', '"Old" and "new"', 4],
  ['"old,\n\npier",4', "old,\n\npier", 4],
  ["sep=;\nPlace ; RAIN\n;\n\npier;4", "pier", 4],
])("%j is the place %j with the rain %d", (text, place, rain) => {
  expect(parseRows(text, RAIN)).toEqual([{ place, rain }]);
});

test.each([
  ["pier,", "the cell for rain is empty"],
  [",4", "the cell for place is empty"],
  ["pier,n/a", 'rain must be a number such as 1234.5, but is "n/a"'],
  ["pier,0x10", 'but is "0x10"'],
  ["pier;1.234,5", 'but is "1.234,5"'],
  ["pier;1,500", "may have decimals or thousands"],
  ["pier;1.500", "may have decimals or thousands"],
  ['pier,"1,500"', "may have decimals or thousands"],
  ["pier,4,5", "the row has 3 cells between commas"],
  ["pier;7;4,5", "the row has 3 cells between semicolons"],
  ["pier 4", "a cell is missing"],
  ['"old', "a quoted cell is not closed"],
  ["rain,place", "the header has the columns in other places"],
  ['"a\nb",1\npier,', "line 3 of the text: the cell for rain is empty"],
])("%j is refused: %s", (text, cause) => {
  expect(() => parseRows(text, RAIN)).toThrow(cause);
});

test("an optional cell may be empty or missing, but a row is not cut short", () => {
  const columns = { node: "text", hops: "number", to: "optional" } as const;
  expect(parseRows("a\t1\t\nb\t2", columns).map(({ to }) => to)).toEqual(["", ""]);
  expect(() => parseRows("a,1,b,c", columns)).toThrow("put quotes around a cell that has a comma");
});

test("a separator that leaves too few cells is a part of a cell", () => {
  const columns = { day: "text", product: "text", units: "number" } as const;
  expect(parseRows("Mon;Tue,rope,2", columns)).toEqual([{ day: "Mon;Tue", product: "rope", units: 2 }]);
});

test("a given separator is the only one", () => {
  expect(parseRows("a;b,4", RAIN, ",")).toEqual([{ place: "a;b", rain: 4 }]);
  expect(() => parseRows("pier,4", RAIN, ";")).toThrow("a cell is missing");
});

test("a wrong call is refused with the right form", () => {
  expect(() => parseRows("a,1", ["place", "rain"] as never)).toThrow("parseRows takes a text and its columns");
  expect(() => parseRows("a 1", RAIN, " ")).toThrow("must be a comma");
});

test("each row knows its lines, and blank rows are left out", () => {
  expect([...splitRows('a,"b\nc"\n,\nd,"e', ",")]).toMatchObject([
    { cells: ["a", "b\nc"], first: 0, next: 2, isOpen: false },
    { cells: ["d"], first: 3, next: 4, isOpen: true },
  ]);
});

import { beforeAll, expect, test } from "vitest";
import { adviceFor } from "../src/jobs/advice.js";
import { inputFile, inputsOf } from "../src/jobs/splits.js";
import { hasSplitter, tableProgramFor } from "../src/jobs/table-program.js";
import { loadEngine, outputOf } from "./job-output.js";

beforeAll(loadEngine);

const programFor = (text: string, name = "t.csv") => tableProgramFor([inputFile(name, text)]);

/** Runs the program for a table on that table, with the options that the program asks for. */
function countsOf(text: string): string[] {
  const { code, records, hasHeader } = programFor(text) ?? expect.unreachable("no program");
  const inputs = inputsOf([{ ...inputFile("t.csv", text), skipsHeader: hasHeader }], { records });
  const [output = ""] = outputOf({ app: { module: { code } }, records, inputs, reduceTasks: 1 });
  return output.split("\n").slice(0, -1);
}

test.each([",", ";", "\t", "|"])("the program for a table splits its rows at %j, but not inside quotes", (mark) => {
  const rows = ["day,city,rain", '1,"Washington, D.C.",4', '2,"a ""b""",5', '3,5" nail,6'];
  const text = rows.join("\n").replaceAll(",", mark);
  expect(programFor(text)).toMatchObject({ hasHeader: true, records: "lines" });
  expect(hasSplitter(programFor(text)?.code ?? "")).toBe(true);
  expect(countsOf(text)).toEqual(['5" nail 1', `Washington${mark} D.C. 1`, 'a "b" 1']);
});

test.each([
  'shop,note,units\nmill,"call first\nthen deliver",3\npier,none,4\nmill,none,5\n,,\n',
  'shop;note;units\n;;\nmill;"a;\n\nb\nc";3,5\npier;none;4,5\n \nmill;none;5,5\n',
  "Orders,,\n,,\nshop,note,units\nmill,a,3\npier,b,4\nmill,c,5\n",
  "sep=;\nshop;units\nmill;3\npier;4\nmill;5\n",
  "mill;3,5\npier;4,5\nmill;5,5\n",
])("the program counts the rows of %j, and nothing else", (text) => {
  expect(countsOf(text)).toEqual(["mill 2", "pier 1"]);
});

test("a row with an empty cell is counted under a key that says so", () => {
  expect(countsOf("shop,units\nmill,3\n,4\n")).toEqual(["(empty) 1", "mill 1"]);
});

test("any names of columns become different identifiers", () => {
  const header = ',class,__proto__,Rain (mm),rain mm,2024,"a,b",]=f();//,Grö\u202eße,Number';
  const text = `${header}\n${"1,".repeat(9)}1`;
  const names = programFor(text)?.code.match(/\S+(?=: "optional")/g);
  expect(names?.join(" ")).toBe("column1 class __proto___3 rain_mm rain_mm_5 _2024 a_b f größe number");
  expect(countsOf(text)).toEqual(["1 1"]);
});

test("a table without a header gets numbered columns, and prose gets no program", () => {
  expect(programFor("1,a\n2,b")).toMatchObject({ hasHeader: false, code: expect.stringContaining("emit(row.column2") });
  expect(programFor("Well, yes\nOh, no", "t.txt")).toBeNull();
});

test("tables get one program only if they have the same columns", () => {
  const withSecond = (text: string) =>
    tableProgramFor([inputFile("a.csv", "shop,units\nmill,3"), inputFile("b.csv", text)]);
  expect(withSecond("Shop,Units\npier,4")).not.toBeNull();
  expect(withSecond("units,shop\n4,pier")).toBeNull();
  expect(withSecond("pier,4\nmill,5")).toBeNull();
});

const advice = (text: string) => adviceFor([{ ...inputFile("t.csv", text), skipsHeader: true }], { records: "lines" });

test("a delimiter inside quotes is found by its line", () => {
  expect(advice('a,b\n"x",1\n"y, z",2')).toMatchObject([
    { text: expect.stringMatching(/^Line 3 of t.csv has a comma/) },
  ]);
  expect(advice('a;b\n"y, z";2')).toEqual([]);
});

test.each(["city,rain\n,mm\nOslo,4\nRome,5", "Details,Values\ncity,rain\nOslo,4\nRome,5"])(
  "the second row of the header of %j is pointed out",
  (text) => {
    expect(advice(text)).toMatchObject([{ kind: "second-header" }]);
  },
);

test.each([
  ["a,b\n1,2\n3\n4,5\n6,7\n8,9", "Line 3 of t.csv has 1 cell, but the first row has 2"],
  ["a;b\n1;2;3\n4;5;6;7\n8", "Line 2 of t.csv has 3 cells, but the first row has 2"],
  [`a,b\n${"1,2\n".repeat(500)}\nParis, France,3\n`, "Line 503 of t.csv has 3 cells"],
])("a row of another length is found by its line (%#)", (text, words) => {
  expect(advice(text)).toEqual([{ kind: "ragged", text: expect.stringContaining(words) }]);
});

test("neither a blank row nor the end of the part that is examined counts as a short row", () => {
  expect(advice(`a,b\n\n${"100000000,2\n".repeat(30_000)}`)).toEqual([]);
});

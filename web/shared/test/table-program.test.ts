import { expect, test } from "vitest";
import { adviceFor } from "../src/jobs/advice.js";
import { exampleNamed } from "../src/jobs/programs.js";
import { inputFile } from "../src/jobs/splits.js";
import { tableProgramFor } from "../src/jobs/table-program.js";

const programFor = (text: string, name = "t.csv") => tableProgramFor([inputFile(name, text)]);
const load = (code = "") => new Function(`"use strict"; ${code}; return { map, cellsOf };`)();

function pairsOf(code: string | undefined, line: string): unknown[] {
  const pairs: unknown[] = [];
  load(code).map("t.csv:2", line, (...pair: unknown[]) => pairs.push(pair));
  return pairs;
}

test.each([",", ";", "\t", "|"])("the program for a table splits its rows at %j, but not inside quotes", (mark) => {
  const rows = ["day,city,rain", '1,"Washington, D.C.",4', "2,Oslo,5"].map((row) => row.replaceAll(",", mark));
  const { code, hasHeader } = programFor(rows.join("\n")) ?? {};
  expect(hasHeader).toBe(true);
  expect(pairsOf(code, rows[1] ?? "")).toEqual([[`Washington${mark} D.C.`, 1]]);
  const cells = load(code).cellsOf(["", '"a ""b"""', '5" nail', '""', ""].join(mark));
  expect(cells).toEqual(["", 'a "b"', '5" nail', "", ""]);
});

test("any names of columns become different identifiers", () => {
  const header = ',class,emit,Rain (mm),rain mm,2024,"a,b",]=f();//,Grö\u202eße,Number';
  const code = programFor(`${header}\n${"1,".repeat(9)}1`)?.code ?? "";
  expect(
    /const \[([^\]]*)\]/
      .exec(code)?.[1]
      ?.match(/[^\s,]+/g)
      ?.join(" "),
  ).toBe("column1 class_2 emit_3 rain_mm rain_mm_5 _2024 a_b f größe number");
  expect(pairsOf(code, "x,y")).toEqual([["x", 1]]);
});

test("a table without a header gets numbered columns, and prose gets no program", () => {
  expect(programFor("1,a\n2,b")).toMatchObject({ hasHeader: false, code: expect.stringContaining("emit(column2, 1)") });
  expect(programFor("Well, yes\nOh, no", "t.txt")).toBeNull();
});

test("a delimiter inside quotes is found by its line, and the example for tables reads it", () => {
  const advice = (text: string) =>
    adviceFor([{ ...inputFile("t.csv", text), skipsHeader: true }], { records: "lines" });
  expect(advice('a,b\n"x",1\n"y, z",2')).toMatchObject([
    { text: expect.stringMatching(/^Line 3 of t.csv has a comma/) },
  ]);
  expect(advice('a;b\n"y, z";2')).toEqual([]);
  const code = exampleNamed("sales-by-product")?.code ?? "";
  expect(pairsOf(code, 'Mon,"rope, long",2')).toEqual([["rope, long", { sum: 2, max: 2 }]]);
});

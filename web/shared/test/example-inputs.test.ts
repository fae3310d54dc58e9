// The examples on files as people and spreadsheets save them. Each gives the right result, or names the cause.

import { beforeAll, describe, expect, test } from "vitest";
import { adviceFor } from "../src/jobs/advice.js";
import { appOf, type Example, exampleNamed } from "../src/jobs/programs.js";
import { separate } from "../src/jobs/side-data.js";
import { inputFile, inputsOf } from "../src/jobs/splits.js";
import { loadEngine, outputOf } from "./job-output.js";

beforeAll(loadEngine);

type Texts = Readonly<Record<string, string>>;

const filesOf = (texts: Texts) => Object.entries(texts).map(([name, text]) => inputFile(name, text));

function linesOf(name: string, texts: Texts): string[] {
  const example = exampleNamed(name) as Example;
  const { records, combine, language } = example;
  const code = example.code ?? "";
  const { inputs, side } = separate({ code, language }, filesOf(texts));
  const files = Object.fromEntries([...side].map(([file, { text }]) => [file, text]));
  const app = side.size > 0 ? { module: { code, language, files } } : appOf(example);
  const [output = ""] = outputOf({ app, records, combine, reduceTasks: 1, inputs: inputsOf(inputs, { records }) });
  return output.split("\n").slice(0, -1);
}

function adviceOn(name: string, texts: Texts): string[] {
  const example = exampleNamed(name);
  return adviceFor(filesOf(texts), { records: "lines", example, language: example?.language }).map(({ text }) => text);
}

describe("tf-idf counts its files", () => {
  test("a word in both of two files scores 0", () => {
    expect(linesOf("tf-idf", { "a.txt": "the whale\n", "b.txt": "the ship\n" })).toEqual([
      `["ship","b.txt"]\t${Math.log(2)}`,
      '["the","a.txt"]\t0',
      '["the","b.txt"]\t0',
      `["whale","a.txt"]\t${Math.log(2)}`,
    ]);
  });

  test("a word that is twice in one of four files scores 2 log 4", () => {
    const lines = linesOf("tf-idf", { a: "sea\nsea\n", b: "tar\n", c: "tar\n", d: "tar\n" });
    expect(lines[0]).toBe(`["sea","a"]\t${2 * Math.log(4)}`);
  });

  test("two files with one name do not pass for one", () => {
    expect(() => linesOf("tf-idf", { "x/a.txt": "sea\n", "y/a.txt": "tar\n" })).toThrow("2 files named a.txt");
  });
});

test.each<[string, Texts, string]>([
  ["mean", { "gap.csv": "pier,4\npier,\npier,8\n" }, "the cell for rain is empty"],
  ["mean", { "gap.csv": "pier;4\npier; \n" }, "the cell for rain is empty"],
  ["mean", { "a.csv": "pier,4,5\n" }, "3 cells between commas"],
  ["secondary-sort", { "a.csv": "pier,,4\n" }, "the cell for day is empty"],
  ["sales-by-product", { "a.csv": "Mon,oil,\n" }, "the cell for units is empty"],
  ["sales-by-product", { "a.csv": "product,day,units\nrope,Mon,2\n" }, "the header has the columns in other places"],
  ["join", { "shops.csv": "1,\n", "sales.csv": "1,rope\n" }, "the cell for shop is empty"],
  ["breadth-first-search", { "a.tsv": "a\t\tb\n" }, "the cell for distance is empty"],
  ["k-means", { "a.csv": "1,\n", "centres.json": "[[0,0]]" }, "the cell for y is empty"],
  ["k-means", { "a.csv": "1,2\n", "centres.json": "[[0,null]]" }, "a centre has null"],
  ["matrix-product", { "a.jsonl": '["A",0,0,null]\n' }, 'write ["A" or "B",i,j,x]'],
  ["matrix-product", { "a.jsonl": '["a",0,0,1]\n' }, 'write ["A" or "B",i,j,x]'],
  ["pagerank", { "1.tsv": "a\t\tb\n" }, "the cell for rank is empty"],
  ["pagerank", { "1.tsv": "a 1 b\n" }, "a cell is missing"],
  ["pagerank", { "1.tsv": "a\t1\tb c\n" }, "write links as b,c"],
  ["pagerank", { "1.tsv": "a\t1\tb\na\t1\tc\n" }, "a has several rows"],
  ["breadth-first-search", { "1.tsv": "a\t0\tb;c\n" }, "write edges as b,c"],
  ["breadth-first-search", { "1.tsv": "a\t0\tb\na\t0\tc\n" }, "a has several rows"],
  ["filter", { "a.log": "/cart,500\n" }, "word 2 is no status code"],
])("%s fails on %j: %s", (name, texts, cause) => {
  expect(() => linesOf(name, texts)).toThrow(cause);
});

test.each<[string, Texts, string[]]>([
  ["mean", { "semi.csv": "pier;4,5\npier;7,5\n" }, ["pier 6"]],
  ["mean", { "a.tsv": 'Place\tRain\n"old pier"\t4\n\t\nold pier\t8\n\n' }, ["old pier 6"]],
  ["sales-by-product", { "cap.csv": "Day,Product,Units\nMon,rope,12\n" }, ["rope sum 12, max 12"]],
  ["sales-by-product", { "a.csv": '"DAY";"PRODUCT";"UNITS "\nMon;rope;1,5\n;;\n' }, ["rope sum 1.5, max 1.5"]],
  ["sales-by-product", { "a.csv": 'Mon,"rope, long",2\n\n' }, ["rope, long sum 2, max 2"]],
  ["join", { "Shops.csv": "1,Harbour\n", "sales.csv": "1,rope\n" }, ["1\tHarbour,rope"]],
  ["join", { "in/SHOPS (1).tsv": "1\tHarbour\n", "orders.csv": '"1";"rope"\n' }, ["1\tHarbour,rope"]],
  ["secondary-sort", { "a.csv": "pier;10;4,5\npier; 9; -2\n" }, ['["pier",9]\t-2', '["pier",10]\t4.5']],
  ["k-means", { "a.csv": "x;y\n1,5;2\n2,5;4\n\n", "centres.json": "[[0,0]]" }, ["0\t[2,3]"]],
  ["breadth-first-search", { "a.tsv": 'a\t0\t"b,c"\n\n' }, ["a\t0\tb,c", "b\t1\t", "c\t1\t"]],
  ["matrix-product", { a: '["A",0,0,2]\n\n["B",0,0,3]\n' }, ["[0,0]\t6", "[0,1]\t0", "[1,0]\t0"]],
  ["filter", { "a.log": " /cart\t500 \n\n/home  200\n" }, ["/cart\t500"]],
  ["mutual-friends", { a: "a: b, c \n\nb\tc a\n" }, ['["a","b"]\t["c"]', '["a","c"]\t[]', '["b","c"]\t[]']],
  ["stop-words", { a: "the  sea \n", "stop.txt": "on \r\nthe\r\n" }, ["sea 1"]],
  ["average-length", { a: "Éclair naïve\n" }, ["n 5.000", "é 6.000"]],
])("%s reads %j", (name, texts, lines) => {
  expect(linesOf(name, texts)).toEqual(lines);
});

test.each(['Page\tRank\tLinks\na\t1\t"b,c"\n\nb\t1\ta\n', 'a,1,"b, c,"\nb,1,a\n'])("pagerank reads %j", (text) => {
  const ranksOf = (graph: string) => linesOf("pagerank", { graph }).map((line) => line.split("\t", 2));
  expect(ranksOf(text)).toEqual(ranksOf("a\t1\tb,c\nb\t1\ta\n"));
});

test.each(["distinct", "top-k", "tf-idf", "pairs", "stripes"])("any blanks separate the words of %s", (name) => {
  const plain = linesOf(name, { a: "the whale dives\nthe ship\n", b: "sea\n" });
  expect(linesOf(name, { a: " the\u00a0whale\tdives \n  \nthe  ship\n\n", b: "sea\n" })).toEqual(plain);
});

describe("the advice names what a program cannot notice", () => {
  test.each<[string, Texts, string]>([
    ["join", { "shops.csv": "1.0,Pier\n2.0,Mill\n", "b.csv": "1,tar\n2,oil\n" }, "“1.0” does not match “1”"],
    ["join", { "shops.csv": "01,Pier\n02,Mill\n", "b.csv": "1,tar\n2,oil\n" }, "“01” does not match “1”"],
    ["join-python", { "shops.csv": "１,Pier\n2,Mill\n", "b.csv": "1,tar\n2,oil\n" }, "“１” does not match “1”"],
    ["pagerank-python", { "1.tsv": "a\t1\tb\nTotal\t1\t\n" }, "The last row of 1.tsv begins with “Total”"],
    ["mean", { "a.csv": "pier,1\nhill,2\nTotal,3\n" }, "The last row of a.csv begins with “Total”"],
    ["secondary-sort", { "a.csv": "pier;1;2\nhill;2;3\nSUM;3;5\n;;\n" }, "The last row of a.csv begins with “SUM”"],
  ])("%s on %j", (name, texts, cause) => {
    expect(adviceOn(name, texts)).toEqual([expect.stringContaining(cause)]);
  });

  test.each<[string, Texts]>([
    ["mean", { "gap.csv": "pier,4\npier,\npier,8\n" }],
    ["mean", { "gap.csv": "hill,n/a\npier,4\npier,8\n" }],
    ["mean", { "gap.csv": "pier,unknown\npier,4\npier,8\n" }],
    ["mean", { "gap.csv": "hill,\npier,4\npier,8\n" }],
    ["mean", { "a.csv": '"pier, old",4\npier,8\n' }],
    ["join", { "Shops.csv": "1,Harbour\n2,Mill\n", "sales.csv": "1,rope\n2,tar\n" }],
    ["distinct", { a: "the sea\nship\n" }],
    ["pagerank", { "1.tsv": "a\t1.51\tb,c\nb\t1\t\nc\t1\n" }],
  ])("%s gets no advice on %j", (name, texts) => {
    expect(adviceOn(name, texts)).toEqual([]);
  });
});

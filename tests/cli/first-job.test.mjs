// First attempts at a job: each works, or its first message leads to the fix.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Folder } from "./support.mjs";

const folder = new Folder({
  "words.txt": "a b a\nc b a\n",
  "even.csv": "u1,home\nu2,home\nu1,cart\nu2,search\n",
  "uneven.csv": "u1,home\nu2,home\nu1,cart\nu2,search\nu1,pay\n",
});

function job(code, options, exitCode) {
  folder.write("p.js", code);
  return folder.run(`splitbrain job p.js ${options} --out -`, exitCode);
}

const lastLine = ({ stderr }) => stderr.trimEnd().split("\n").at(-1);

const WORDS = 'for (const word of line.split(" "))';
const MAP = `function map(key, line, emit) { ${WORDS} emit(word, 1) }`;
const REDUCE = "function reduce(word, ones) { return ones.length }";
const EMIT = /Line 1: emit is the third parameter: write map\(key, value, emit\)/;
const TYPES = /p\.js:\d.*not TypeScript: remove the types/;

for (const [map, reduce, exitCode, advice] of [
  [
    "var map = function () { if (this.town) emit(this.town, 1) }",
    REDUCE,
    0,
    /Line 1: .*not “this”: write map\(key, value, emit\).*EMPTY/s,
  ],
  ['function map() { emit(this.split(" ")[0], 1) }', REDUCE, 1, /Line 1: .*not “this”/],
  ["function map(key, value, emit) { emit(this.town, 1) }", REDUCE, 1, /Line 1: .*not “this”/],
  ["function map(doc) { if (doc.town) emit(doc.town, 1) }", REDUCE, 0, EMIT],
  [`function map(key, line) { ${WORDS} emit(word, 1) }`, REDUCE, 1, EMIT],
  [`function map(line, emit) { ${WORDS} emit(word, 1) }`, REDUCE, 1, EMIT],
  [`const map = (emit, key, line) => { ${WORDS} emit(word, 1) }`, REDUCE, 1, EMIT],
  [MAP, "function reduce(word, ones) { emit(word, 1) }", 1, /Line 2: .*write reduce\(key, values, emit\)/],
  [
    `function* map(line) { ${WORDS} yield [word, 1] }`,
    REDUCE,
    0,
    /Line 1: .*“line”, is the key.*function\* map\(key, value\)/,
  ],
  ['const map = line => line.split(" ")', REDUCE, 0, /Line 1: This map cannot emit.*EMPTY/s],
  ["function map(key, line) { return [[line, 1]] }", REDUCE, 0, /Line 1: This map cannot emit.*EMPTY/s],
  ["const map = (key, line, emit) => line", REDUCE, 0, /Line 1: This map cannot emit.*EMPTY/s],
  [MAP, "function reduce(word, ones) { while (ones.hasNext()); }", 1, /“ones” is an array, and has no “hasNext”/],
  [MAP, "function reduce(word, ones) { return ones.size() }", 1, /“ones” is an array, and has no “size”/],
  [MAP, "function reduce(values) { return values.length }", 0, /Line 2: .*“values”, is the key.*reduce\(key, values/],
  [MAP, "const reduce = counts => counts.reduce((a, b) => a + b)", 1, /Line 2: .*“counts”, is the key/],
  [MAP, "const reduce = (all) => Math.max(...all)", 1, /Line 2: .*“all”, is the key/],
  [MAP, "const reduce = (values) => String(values)", 0, /Line 2: .*“values”, is the key/],
  ["function map(key: string, line: string, emit: any) {}", REDUCE, 2, TYPES],
  [MAP, "function reduce(word, ones): Count { return 1 }", 2, TYPES],
  [`function map(key, line) { ${WORDS} yield [word, 1] }`, REDUCE, 1, /Line 1: .*write function\*/],
  [`function map(key, line) { ${WORDS} yield word, 1 }`, REDUCE, 2, /p\.js:1.*write function\*/],
  ["function map(key, line) { Emit(line, 1) }", REDUCE, 1, EMIT],
  ["function map(key, line, emit) { this.emit(line, 1) }", REDUCE, 1, EMIT],
  ["function map(key, line, context) { context.write(line, 1) }", REDUCE, 1, /is a function: call context\(key/],
  ["function map(key, row, emit) { emit(row.town, 1) }", REDUCE, 1, /“row” is a line of text, and has no “town”/],
  ["function map(key, doc, emit) { if (doc.tags) emit(doc.tags, 1) }", REDUCE, 0, /has no “tags”.*EMPTY/s],
  [MAP, "const reduce = (a, b) => a + b", 0, /Line 2: “a” is the key, and “b” the array/],
  [MAP, "function reduce(a, b) { return Math.max(a, b); }", 1, /Line 2: “a” is the key/],
  ['const lines = require("readline")', "", 2, /no modules here.*defines map\(key, value, emit\)/],
  ["class Words extends Mapper {}", "", 2, /Mapper is not defined.*defines map\(key, value, emit\)/],
  ["export const steps = [\n{ map(line, emit) { emit(line, 1) } }]", "", 1, /Line 2: emit is the third/],
])
  test(`a wrong form is told the right one: ${map} ${reduce === REDUCE ? "" : reduce}`, () => {
    assert.match(job(`${map}\n${reduce}`, "words.txt", exitCode).stderr, advice);
  });

for (const code of [
  `${MAP}\nconst reduce = (key) => key`,
  `${MAP}\nfunction reduce(word) { return word }`,
  `${MAP}\nconst reduce = () => 1`,
  `function* map(key) { yield [fileName(), 1] }\n${REDUCE}`,
  `function map(key, row, emit) { row = { town: row }; emit(row.town, 1) }\n${REDUCE}`,
  `${MAP}\nconst reduce = (key, values) => key + values.length`,
  `export const steps = [{ name: "n", map(key, line, emit) { emit(line, this?.name ?? 1) } }]`,
  `function map(key, line, emit) { emit(/this/.test(key) ? 1 : \`this file\`, 1) }\n${REDUCE}`,
  `const map = (...all) => all[2](all[1], 1)\n${REDUCE}`,
  `function map(key, line, out) { const emit = (word) => out(word, "yield this"); emit(line) }\n${REDUCE}`,
  `function map(key, line, emit) { function* words() { yield line } for (const w of words()) emit(w, 1) }\n${REDUCE}`,
])
  test(`a right program gets no advice: ${code}`, () => {
    const result = job(code, "words.txt --strict --ordered", 0);
    assert.doesNotMatch(result.stderr, /Line \d/);
    assert.match(lastLine(result), /no problem/);
  });

test("a job whose program gets advice is not called free of problems", () => {
  for (const reduce of ["(ones) => [...ones].length", "(word, ones) => (1 / ones.lenght).toFixed(1)"])
    assert.match(lastLine(job(`${MAP}\nconst reduce = ${reduce}`, "words.txt", 0)), /seems to have a mistake/);
});

function stream(code, files, exitCode) {
  folder.write("p.js", code);
  return folder.run(`splitbrain stream all p.js ${files}`, exitCode);
}

test("stream gives the same advice", () => {
  for (const [code, advice] of [
    [`${MAP}\nconst reduce = (values) => values.length`, /Line 2: .*“values”, is the key/],
    [`const map = (key, line) => [line, 1]\n${REDUCE}`, /Line 1: This map cannot emit/],
    [`${MAP}\nconst reduce = (ones) => [...ones].length`, /Line 2: .*“ones”, is the key/],
    [`${MAP}\nconst reduce = (word, ones) =>\n  ones.lenght`, /Line 3: .*has no “lenght”, but it has “length”/],
    [`${MAP}\nconst reduce = (word, ones) => ones.size`, /Line 2: “ones” is an array/],
  ])
    assert.match(stream(code, "words.txt", 0).stderr, advice);
});

test("stream watches a reduce on the values as they were before its call", () => {
  const reduce = "function reduce(word, ones) { if (!ones.length) return ones.lenght; return ones.splice(0).length }";
  assert.equal(stream(`${MAP}\n${reduce}`, "words.txt", 0).stderr, "");
});

test("stream gives no advice on a map that emits for one of the files", () => {
  const code = 'function map(key, line, emit) { if (line.town ?? line.includes(",")) emit(line, 1) }';
  assert.match(stream(code, "words.txt", 0).stderr, /has no “town”/);
  for (const files of ["words.txt even.csv", "even.csv words.txt"]) assert.equal(stream(code, files, 0).stderr, "");
});

const FENCE = "```";
const UNCLOSED = "the program ends too early: a bracket is not closed";

for (const [code, cause] of [
  [`function map(key, line, emit) {\n  ${WORDS} {\n    emit(word, 1);\n}\n\n${REDUCE}\n`, `${UNCLOSED}.*“}”`],
  [`${MAP}\nconst reduce = (word, ones) => Math.max(...ones // the largest`, `${UNCLOSED}.*“\\)”`],
  [`export const steps = [{ map() {} },\n`, `${UNCLOSED}.*“]”`],
  [`${FENCE}js\n${MAP}\n${REDUCE}\n${FENCE}\n`, "is Markdown"],
  [`${MAP}\nconst reduce = (word, ones) => \`\${ones.length}\`;\n${FENCE}`, "is Markdown"],
  [`${MAP}\n${REDUCE}\nmodule.exports = { map, reduce };\n`, "p.js:3.*Remove this line"],
  [`exports.map = map;\n${MAP}\n${REDUCE}`, "p.js:1.*Remove this line"],
])
  test(`a program that does not load is told the cause: ${code}`, () => {
    for (const run of [job, stream]) assert.match(run(code, "words.txt", 2).stderr, new RegExp(cause));
  });

for (const code of [
  `${MAP}\n/* ${REDUCE}`,
  `${MAP}\nconst text = \`{`,
  `${MAP}}`,
  `${MAP}\nJSON.parse("{")`,
  `${MAP}\nexports.reduce = (word, ones) => ones.length`,
  "module.exports = {\n  map(key, line, emit) { emit(line, 1) },\n}",
])
  test(`a program that does not load is told no false cause: ${code}`, () => {
    for (const run of [job, stream]) {
      const { stderr } = run(code, "words.txt", 2);
      assert.match(stderr, /(Syntax|Reference)Error/);
      assert.doesNotMatch(stderr, /bracket|Remove/);
    }
  });

const VISITS = 'const map = (key, line, emit) => emit(...line.split(","));';
const OTHER_ORDER = /^The items of a line can come in another order/;

for (const reduce of ['pages.join(" > ")', "pages", "Object.fromEntries(pages.map((page) => [page, 1]))"])
  test(`items that can change places get one verdict, whatever the shape of the data: ${reduce}`, () => {
    const code = `${VISITS} const reduce = (user, pages) => ${reduce}`;
    const [even, uneven] = ["even.csv", "uneven.csv"].map((file) => lastLine(job(code, `${file} --ordered`, 1)));
    assert.match(even, OTHER_ORDER);
    assert.equal(uneven, even);
    job(code, "uneven.csv --strict", 0);
  });

test("sorted items pass --ordered, unless only the combiner sorts them", () => {
  job(`${VISITS} const reduce = (user, pages) => pages.sort()`, "uneven.csv --ordered", 0);
  const ranking = `function map(key, line, emit) { const [user, page] = line.split(","); emit(user, [page]) }
    const combine = (user, lists) => lists.flat().sort();
    const reduce = (user, lists) => lists.flat();`;
  assert.match(lastLine(job(ranking, "uneven.csv --combiner on --ordered", 1)), OTHER_ORDER);
});

test("the order of an earlier step's items counts only if it reaches the output", () => {
  const chain = (last) => `${VISITS} export const steps = [{ map, reduce: (user, pages) => pages.join() },
    { map: (key, line, emit) => emit(line.split("\\t")[0], ${last}) }]`;
  for (const file of ["even.csv", "uneven.csv"]) {
    assert.match(lastLine(job(chain('line.split("\\t")[1]'), `${file} --ordered`, 1)), OTHER_ORDER);
    job(chain("line.length"), `${file} --ordered`, 0);
  }
});

test("an endless loop that emits is told its line", () => {
  const code = "function map(key, line, emit) {\n  while (/a/.exec(line)) emit(line.repeat(50), 1)\n}";
  assert.match(job(code, "words.txt", 1).stderr, /p\.js:2:.*emitted too much/);
});

test("the file option of an mrjob job is a parameter, which names the file once", () => {
  folder.write("lists/stop", "a\n");
  folder.write(
    "job.py",
    `from mrjob.job import MRJob
class Words(MRJob):
    def configure_args(self):
        super().configure_args()
        self.add_file_arg("--stop")
    def mapper(self, _, line):
        yield min(set(line.split()) - set(open(self.options.stop).read().split())), 1
`,
  );
  assert.match(folder.run("splitbrain job job.py words.txt --stop lists/stop", 2).stderr, /--param name=value/);
  for (const path of ["lists/stop", "./lists/stop"]) {
    const { stdout, stderr } = folder.run(`splitbrain job job.py words.txt --param stop=${path} --out -`, 0);
    assert.equal(stdout, '"b"\t1\n"b"\t1\n');
    assert.doesNotMatch(stderr, /Release/);
  }
});

// `splitbrain stream` follows the contract of Hadoop Streaming, and is right or says why not.

import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { Folder } from "./support.mjs";

const program = (map, reduce = "return values.length", more = "") =>
  `function map(key, line, emit) {\n${map}\n}\nfunction reduce(key, values) {\n${reduce}\n}\n${more}`;

const folder = new Folder({
  "one.txt": "one\n",
  "echo.js": program("emit(key, line)"),
  "count.js": program("emit(line, 1)"),
  "picky.js": program(
    'emit(line, 1); count("seen"); if (line === "bad") null.x',
    'if (key === "c") throw "no"; return 1',
  ),
});
const out = (line, exitCode = 0) => folder.run(line, exitCode).stdout;

test("keys survive and values keep their types, through any number of combiners", () => {
  const keys = String.raw`["", " ", "a\tb", "a\nb", "a\r", "\\t", '"a\\tb"', '"', "\0", "\ud83d", "😀", "\uffff", "\ufeffa", "__proto__"]`;
  const values = String.raw`[1, "1", -0.5, 1e21, 2 ** 60, true, "true", "null", "", "a\tb\n", "\udc00", '"', "[", [null], { a: { b: "\t" } }]`;
  folder.write(
    "odd.js",
    program(
      "for (const key of keys) for (const value of values) emit(key, value)",
      "return keys.indexOf(key) + ' ' + (sorted(values.flatMap((value) => value.all ?? [value])) === expected)",
      `const keys = ${keys}, values = ${values};
      const sorted = (list) => list.map((value) => JSON.stringify(value)).sort().join(), expected = sorted(values);
      const combine = (key, values) => ({ all: values.flatMap((value) => value.all ?? [value]) });`,
    ),
  );
  const combine = "splitbrain stream combine odd.js |";
  for (const middle of ["LC_ALL=C sort |", `${combine} LC_ALL=C sort | ${combine}`]) {
    const { stdout, stderr } = folder.run(
      `splitbrain stream map odd.js one.txt | ${middle} splitbrain stream reduce odd.js`,
      0,
    );
    const results = stdout
      .split("\n")
      .slice(0, -1)
      .map((line) => line.split("\t")[1]);
    assert.deepEqual(results.sort(), Array.from({ length: 14 }, (_, i) => `${i} true`).sort());
    assert.equal(stderr, "");
  }
});

test("the pairs of another mapper are read as they were meant", () => {
  folder.write("types.js", program("", "return values.map((value) => typeof value + ':' + value).join(' ')"));
  folder.write("theirs.txt", '"Ahoy"\t1.50\r\na\\new\t2024-05-01\na\\new\t007\nbig\t12345678901234567890\nno tab');
  assert.equal(
    out("splitbrain stream reduce types.js theirs.txt"),
    '"Ahoy"\tnumber:1.5\na\\new\tstring:2024-05-01 string:007\nbig\tstring:12345678901234567890\nno tab\tstring:\n',
  );
});

test("pairs that a language's sort has mixed are sorted again if they are few, and refused otherwise", () => {
  const { stdout, stderr } = folder.run(String.raw`printf 'a\t1\nA\t1\na\t2\n' | splitbrain stream reduce count.js`, 0);
  assert.equal(stdout, "A\t1\na\t2\n");
  assert.match(stderr, /LC_ALL=C sort/);
  folder.write("many.txt", "a\t1\n".repeat(1_100_000));
  folder.refuses("splitbrain stream reduce count.js one.txt many.txt", 2, /“a” comes after “one”.*LC_ALL=C sort/);
  assert.match(folder.run("echo A | splitbrain stream reduce count.js many.txt -", 2).stderr, /“A” comes after “a”/);
});

test("a key with more values than fit into memory needs a combiner", () => {
  const reduce = (name, exitCode) =>
    folder.run(
      String.raw`head -4000000 < <(yes $'a\t1') | NODE_FLAGS=--max-old-space-size=64 splitbrain stream reduce ${name}`,
      exitCode,
    );
  assert.equal(reduce("word-count", 0).stdout, "a\t4000000\n");
  assert.match(reduce("count.js", 1).stderr, /do not fit into memory: define a combine.*\n.*“a”/);
});

test("map reads any line end, gzip and other encodings, and composes accents as the page does", () => {
  const text = "a\r\n\re\u0301\nlast";
  folder.write("plain", `\ufeff${text}`);
  folder.write("packed", gzipSync(Buffer.from(`\ufeff${text}`, "utf16le")));
  for (const file of ["plain", "packed"])
    assert.equal(out(`splitbrain stream map echo.js --name f <${file}`), "f:1\ta\nf:2\t\nf:3\té\nf:4\tlast\n");
  assert.equal(out("splitbrain stream map echo.js plain --records whole --skip-header"), 'plain\t"\\né\\nlast"\n');
  folder.write("windows", Buffer.from([0x80, 0xe9, 0x0a, 0x62]));
  assert.equal(out("splitbrain stream map count.js windows --encoding windows-1252"), "€é\t1\nb\t1\n");
  folder.refuses("splitbrain stream map count.js windows", 2, /windows:1 is not UTF-8.*--encoding/);
  assert.equal(out("splitbrain stream map count.js windows --skip-bad-records"), "b\t1\n");
  folder.write("cut.gz", gzipSync("a").subarray(0, -3));
  folder.refuses("splitbrain stream map count.js cut.gz", 2, /cut.gz: .*damaged/);
  folder.refuses("splitbrain stream map count.js < <(yes | tr -d '\\n')", 2, /line of more than 64 MiB/);
});

test("job and stream skip the header below empty lines, and no row after it", () => {
  folder.write("late.csv", "\n \ntown\nOslo\n");
  assert.equal(out("splitbrain stream map echo.js late.csv --skip-header"), "late.csv:4\tOslo\n");
  assert.equal(out("splitbrain stream map echo.js late.csv --skip-header --records whole"), 'late.csv\t"Oslo\\n"\n');
  assert.equal(out("splitbrain job word-count late.csv --skip-header --out -"), "Oslo 1\n");
});

test("Hadoop names the input, and only the first split has a header", () => {
  const map = (start) =>
    out(
      `mapreduce_map_input_file=hdfs:/f mapreduce_map_input_start=${start} splitbrain stream map echo.js --skip-header <one.txt`,
    );
  assert.deepEqual([map(0), map(4096)], ["", "hdfs:/f:1\tone\n"]);
});

test("an error quotes its line and its record, and a skipped record leaves no pair and no count", () => {
  folder.write("in.txt", "a\nbad\nc\n");
  assert.match(
    folder.run("splitbrain stream map picky.js in.txt", 1).stderr,
    /^picky.js:2:\d+: TypeError.*\n.*null\.x\n.*in.txt:2: bad\n$/,
  );
  const { stdout, stderr } = folder.run("splitbrain stream map picky.js in.txt --skip-bad-records", 0);
  assert.equal(stdout, "a\t1\nc\t1\n");
  assert.match(stderr, /^reporter:counter:splitbrain,seen,2\nreporter:counter:splitbrain,skipped-records,1\n$/m);
  assert.match(folder.run("splitbrain stream reduce picky.js in.txt", 1).stderr, /^picky.js: no\n.*“c”, with 1 value/);
  folder.write("broken.js", "\nfunction map( {");
  assert.match(folder.run("splitbrain stream map broken.js in.txt", 2).stderr, /^broken.js:2: SyntaxError/);
});

test("a program that keeps state fails, and what it prints goes to the standard error once", () => {
  folder.write("state.js", program("console.log('at', { line }); emit(line, n++)", "return 1", "let n = 0"));
  assert.match(
    folder.run("splitbrain stream map state.js one.txt", 1).stderr,
    /^at { line: 'one' }\nstate.js: map gave two answers/,
  );
});

test("a closed pipe ends it quietly, and a full disk does not", () => {
  assert.equal(folder.run("splitbrain stream map count.js < <(yes) | head -1", 0).all, "y\t1\n");
  if (process.platform === "linux")
    folder.refuses("splitbrain stream map count.js one.txt >/dev/full", 2, /no space left/);
});

test("it needs no WebAssembly", () => {
  assert.equal(out("NODE_FLAGS=--no-expose-wasm splitbrain stream map count.js one.txt"), "one\t1\n");
});

test("a wrong use is explained", () => {
  folder.refuses("splitbrain stream count.js", 2, /Name a phase first/);
  folder.refuses("splitbrain stream map wordcount one.txt", 2, /did you mean `word-count`/);
  folder.refuses("splitbrain stream map count.js one.txt none.txt", 2, /none.txt cannot be read/);
  folder.refuses("splitbrain stream reduce count.js one.txt --skip-header", 2, /only for “stream map”/);
  assert.match(folder.run("splitbrain stream map average-length one.txt", 0).stderr, /partition is not called/);
});

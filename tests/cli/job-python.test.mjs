// `splitbrain job` runs scripts in Python.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { Folder } from "./support.mjs";

const folder = new Folder({
  "mapper.py":
    "\ufeffimport sys\r\nnext(sys.stdin)\r\nfor line in sys.stdin:\r\n\tprint(line.strip(), sys.argv[1], sep='\\t')\r\n",
  "reducer.py": readFileSync(new URL("../../core/example-jobs/word-count-python/reducer.py", import.meta.url)),
  "OLD.PY": "import sys\nprint 'a'\n",
  "rain.csv": "city,rain\nOslo,10\n",
  "words.txt": `word\n${"whale\nship\n".repeat(2_000)}`,
});

test("a mapper that skips a header gives the records of a pipe, under faults", () => {
  const { stdout, stderr } = folder.run("splitbrain job 'mapper.py 2' reducer.py words.txt --faults all --out -", 0);
  assert.equal(stdout, "ship\t4000\nwhale\t4000\n");
  assert.match(stderr, /1 map task, 1 reduce task/);
});

test("an error has the line of its own file, and the key", () => {
  const { stdout } = folder.run("splitbrain job 'mapper.py x' reducer.py words.txt", 1);
  assert.match(stdout, /reducer\.py:11: ValueError.*total \+= int\(count\).*“ship”/s);
});

test("a script with its extension in capitals is no input", () => {
  assert.match(folder.run("splitbrain job OLD.PY reducer.py words.txt", 2).stderr, /OLD\.PY:2.*Python 2/s);
});

test("a script is not advised to have its header skipped, which would lose a row", () => {
  const { stdout, stderr } = folder.run("splitbrain job 'mapper.py 2' rain.csv --out -", 0);
  assert.equal(stdout, "Oslo,10\t2\n");
  assert.doesNotMatch(stderr, /looks like a header|--skip-header/);
});

test("a script gets the bytes of its files, and a setting overrides the flag", () => {
  folder.write("towns.txt", Buffer.from("Malmö\n", "latin1"));
  folder.write("films.txt", Buffer.from("Café", "latin1"));
  folder.write("side/more.gz", gzipSync("pier"));
  folder.write(
    "bytes.py",
    `import gzip, io, sys
for line in io.TextIOWrapper(sys.stdin.buffer, encoding="latin-1"):
    print(line.strip(), open("films.txt", encoding="latin-1").read(), gzip.open("side/more.gz", "rt").read(), sep="\\t")`,
  );
  const options = "--encoding windows-1252 --file side --reduce-tasks 3 -D mapred.reduce.tasks=2 --out -";
  const { stdout, stderr } = folder.run(`splitbrain job bytes.py cat towns.txt films.txt ${options}`, 0);
  assert.equal(stdout, "Malmö\tCafé\tpier\n");
  assert.match(stderr, /2 reduce tasks, which overrides --reduce-tasks 3/);
  assert.doesNotMatch(stderr, /save the file/);
});

test("an encoding that cannot change the output causes no warning", () => {
  folder.write("orders.csv", Buffer.from("Cork,lamp \x96 blue\nOslo,chair\nCork,rug\n", "latin1"));
  folder.write(
    "count.py",
    `from mrjob.job import MRJob
class Count(MRJob):
    def mapper(self, _, line): yield line.split(",")[0], 1
    def reducer(self, town, counts): yield town, sum(counts)`,
  );
  const { stderr } = folder.run("splitbrain job count.py orders.csv --encoding windows-1252 --strict --out -", 0);
  assert.doesNotMatch(stderr, /Latin-1/);
});

test("stream says how to run Python", () => {
  assert.match(folder.run("splitbrain stream all mapper.py reducer.py words.txt", 2).stderr, /splitbrain job/);
});

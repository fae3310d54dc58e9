// The recipe for Spark gives the lines that the page gives. Spark runs on 127.0.0.1, without its web interface.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { chmodSync, readdirSync } from "node:fs";
import { before, test } from "node:test";
import { examples, inputFiles, sortedLines } from "../cli/examples.mjs";
import { Folder } from "../cli/support.mjs";
import { COMMAND, ours } from "../go/support/class.mjs";

const RECIPES = ours("web/cli/recipes");
const SETTINGS = [
  "spark.master=local[2]",
  "spark.ui.enabled=false",
  "spark.driver.host=127.0.0.1",
  "spark.driver.bindAddress=127.0.0.1",
];

const folder = new Folder({
  ...inputFiles,
  "jobs.json": JSON.stringify(
    examples.map(({ name, words, files }) => ({ name, words, inputs: files.map(({ name }) => name) })),
  ),
  "bin/splitbrain": `#!/bin/sh\nexec "${process.execPath}" "${COMMAND}" "$@"\n`,
  "keys.txt": "3\n1\n2\n",
  "keys.js": `function map(key, line, emit) { for (const key of ["", "a\\tb", "a\\nb", "\\uffff", "😀"]) emit(key, [line]) }
    function reduce(key, values) { return values.map(([line]) => line).join("") }`,
  "fails.js": "function map() { throw new Error('no good') } function reduce() {}",
});
chmodSync(folder.at("bin/splitbrain"), 0o755);

function submit(...words) {
  const env = {
    ...process.env,
    PATH: `${folder.at("bin")}:${process.env.SPARK_VENV}/bin:${process.env.PATH}`,
    PYTHONPATH: RECIPES,
    PYTHONDONTWRITEBYTECODE: "1",
    SPARK_LOCAL_IP: "127.0.0.1",
    SPARK_LOCAL_DIRS: folder.at("spark-files"),
  };
  const settings = SETTINGS.flatMap((setting) => ["--conf", setting]);
  const options = { cwd: folder.path, env, encoding: "utf8", maxBuffer: 1 << 28, timeout: 900_000 };
  const { status, stdout, stderr } = spawnSync("spark-submit", [...settings, ...words], options);
  return { status, log: `${stderr}${stdout}` };
}

function succeed(...words) {
  const { status, log } = submit(...words);
  assert.equal(status, 0, log.slice(-4000));
}

const linesIn = (output) =>
  sortedLines(
    readdirSync(folder.at(output))
      .filter((name) => name.startsWith("part-"))
      .map((name) => folder.read(`${output}/${name}`))
      .join(""),
  );

before(() => succeed(ours("tests/spark/examples.py")));

for (const { name, linesInPage } of examples)
  test(`${name} gives the same lines on Spark`, () => {
    const lines = linesIn(`out/${name}`).map((line) => line.replace("\t", " "));
    assert.deepEqual(lines.sort(), linesInPage());
  });

test("the recipe runs a user's file, whose keys survive and whose values keep their order", () => {
  succeed("--files", "keys.js", `${RECIPES}/spark.py`, "keys.js", "keys", "keys.txt");
  assert.deepEqual(
    linesIn("keys"),
    ["", '"a\\nb"', '"a\\tb"', "😀", "\uffff"].map((key) => `${key}\t312`),
  );
});

test("an error of the program fails the job", () => {
  const { status, log } = submit(`${RECIPES}/spark.py`, "fails.js", "failed", "keys.txt");
  assert.notEqual(status, 0);
  assert.match(log, /fails.js:1:\d+: Error: no good/);
});

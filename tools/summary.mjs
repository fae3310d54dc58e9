// Prints the result of a test run from the files that tools/stage.sh wrote: a line for each build and each stage, the
// failures, what the stages that could not run lack, and the totals. It also fails if the core was compiled
// too often.
//
//   node tools/summary.mjs [--compilations MAX] STAGE...

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { parseArgs, stripVTControlCharacters } from "node:util";

const OUT = "target/make";
/** The line on which Vitest, node:test, cargo or `go test` names a test that failed. */
const FAILURE = /^ FAIL |^✖ |^---- .* ----$|^--- FAIL: /;
const LINES_OF_A_FAILURE = 9;
const MAX_LINES_OF_A_STAGE = 24;
/** What tests/support/count.mjs records. */
const COUNTED = { visit: "browser visits", command: "starts of the command" };

/** @typedef {{ name: string, kind: string, passed: number, failed: number, seconds: number, cpu: number, ran: boolean }} Result */

/** @type {(path: string) => boolean} */
const isOfThisRun = (path) => existsSync(path) && statSync(path).mtimeMs >= statSync(join(OUT, "started")).mtimeMs;

/** @type {(name: string, ending: string) => string} */
const read = (name, ending) => readFileSync(join(OUT, `${name}.${ending}`), "utf8");

/**
 * Returns nothing for a stage that could not run, because it lacks a program, or a file that could not be built.
 * @type {(name: string) => Result | undefined}
 */
function resultOf(name) {
  const ran = isOfThisRun(join(OUT, `${name}.result`));
  if (!ran && !existsSync(join(OUT, `${name}.ok`))) return undefined;
  const [kind, ...numbers] = read(name, "result").trim().split(" ");
  const [passed, failed, seconds, cpu] = numbers.map(Number);
  return { name, kind, passed, failed, seconds, cpu, ran };
}

/** @type {() => Result[]} */
function buildsOfThisRun() {
  const files = readdirSync(OUT).filter((file) => file.endsWith(".result") && isOfThisRun(join(OUT, file)));
  return files.map((file) => resultOf(file.replace(".result", ""))).filter(({ kind }) => kind === "build");
}

/** @type {(name: string) => string[]} */
function countsOf(name) {
  const recorded = read(name, "counts").split("\n");
  return Object.entries(COUNTED).flatMap(([kind, what]) => {
    const count = recorded.filter((one) => one === kind).length;
    return count > 0 ? `${what}: ${count}` : [];
  });
}

/** @type {(result: Result) => string} */
function line({ name, kind, passed, failed, seconds, cpu, ran }) {
  const tests = kind === "build" ? "" : `${passed} passed ${String(failed).padStart(4)} failed`;
  let note = ran
    ? [`${seconds} s, ${Math.round(cpu)} s of CPU`, ...countsOf(name)].join("; ")
    : "unchanged since it passed";
  if (failed > 0) note = `FAILED, see ${OUT}/${name}.log`;
  return `  ${name.padEnd(18)} ${tests.padStart(24)}   ${note}`;
}

/**
 * A CI service may keep only the end of the output, so the summary repeats the start of each failure.
 * @type {(name: string) => string[]}
 */
function failuresOf(name) {
  const lines = stripVTControlCharacters(read(name, "log"))
    .split("\n")
    .filter((text) => text.trim() !== "");
  const excerpts = lines.flatMap((text, i) => (FAILURE.test(text) ? lines.slice(i, i + LINES_OF_A_FAILURE) : []));
  return [...new Set(excerpts)].slice(0, MAX_LINES_OF_A_STAGE).map((text) => `  ${text.slice(0, 200)}`);
}

/**
 * Returns each remedy that the log of a stage without a result has, with the stages that need it.
 * @type {(names: string[]) => Map<string, string[]>}
 */
function remediesOf(names) {
  const remedies = new Map();
  for (const name of names.filter((one) => isOfThisRun(join(OUT, `${one}.log`)))) {
    const remedy = read(name, "log").trimEnd();
    remedies.set(remedy, [...(remedies.get(remedy) ?? []), name]);
  }
  return remedies;
}

/**
 * Counts the compilations of the core in this run, the linter's included. rustc writes one `.d` file for each.
 * @type {() => number}
 */
function compilationsOfTheCore() {
  const target = process.env.CARGO_TARGET_DIR ?? "target";
  const paths = existsSync(target) ? filesOfDeps(target) : [];
  return paths.filter((path) => /[\\/]splitbrain-[0-9a-f]{16}\.d$/.test(path) && isOfThisRun(path)).length;
}

/**
 * Lists the files in each of Cargo's folders `deps`, which are at most four levels below the target folder.
 * @type {(folder: string, levels?: number) => string[]}
 */
function filesOfDeps(folder, levels = 4) {
  const inner = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return inner.flatMap(({ name }) => {
    const path = join(folder, name);
    if (name === "deps") return readdirSync(path).map((file) => join(path, file));
    return levels > 1 ? filesOfDeps(path, levels - 1) : [];
  });
}

const { values, positionals: names } = parseArgs({
  options: { compilations: { type: "string" } },
  allowPositionals: true,
});
const stages = names.flatMap((name) => resultOf(name) ?? []);
const notRun = names.filter((name) => !resultOf(name));
const results = [...buildsOfThisRun(), ...stages];

console.log();
for (const result of results) console.log(line(result));
for (const name of notRun) console.log(`  ${name.padEnd(46)}NOT RUN`);
for (const { name } of results.filter(({ failed }) => failed > 0)) {
  console.log(["", `▸ ${name}`, ...failuresOf(name)].join("\n"));
}
for (const [remedy, waiting] of remediesOf(notRun)) console.log(`\n▸ not run: ${waiting.join(", ")}\n${remedy}`);

const compilations = compilationsOfTheCore();
const isOverLimit = compilations > Number(values.compilations ?? Number.POSITIVE_INFINITY);
if (isOverLimit)
  console.log(`\n✖ The core was compiled ${compilations} times, and the limit is ${values.compilations}.`);

/** @type {(numbers: number[]) => number} */
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
const passed = sum(results.map((result) => result.passed));
const failed = sum(results.map((result) => result.failed)) + Number(isOverLimit);
const cpu = sum(results.filter(({ ran }) => ran).map((result) => result.cpu));
const totals = [
  `${passed} passed, ${failed} failed`,
  ...(notRun.length > 0 ? [`stages NOT RUN: ${notRun.length}`] : []),
  `${Math.round(cpu)} s of CPU`,
  `compilations of the core: ${compilations}`,
];
console.log(`\n${totals.join("; ")}`);
process.exitCode = failed > 0 || notRun.length > 0 ? 1 : 0;

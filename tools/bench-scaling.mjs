// Times each feature through each interface that has it, on a small input and on one ten times as large. The figures are
// CPU seconds beyond the interface's start. It measures the build in the current folder.
//
//   tools/in-chrome.sh node tools/bench-scaling.mjs [--json] [--seed N] [FEATURE...] [INTERFACE...]

import { createHash } from "node:crypto";
import { parseArgs } from "node:util";
import { element, page } from "./scaling/browser.mjs";
import { FEATURES } from "./scaling/features.mjs";
import { command, crate, library } from "./scaling/processes.mjs";

/**
 * Each takes a tiny, a small and a large input, and returns the seconds for the last two; null if it lacks the feature.
 */
const INTERFACES = { crate, library, command, page, element };

const { values, positionals } = parseArgs({
  options: { json: { type: "boolean" }, seed: { type: "string", default: "1" } },
  allowPositionals: true,
});
const known = [...Object.keys(FEATURES), ...Object.keys(INTERFACES)];
const unknown = positionals.find((name) => !known.includes(name));
if (unknown) throw new Error(`${unknown} is none of ${known.join(", ")}`);

/** Returns the entries that the arguments name, or all if they name none. */
function chosen(table) {
  const named = Object.entries(table).filter(([name]) => positionals.includes(name));
  return named.length > 0 ? named : Object.entries(table);
}

/** Returns a function that draws whole numbers below its argument. */
function randomFor(key) {
  let draws = 0;
  return (limit) => createHash("sha256").update(`${values.seed} ${key} ${draws++}`).digest().readUInt32BE() % limit;
}

const printRow = (cells) => values.json || console.log(`| ${cells.join(" | ")} |`);

const columns = chosen(INTERFACES);
printRow(["feature", "small input", ...columns.map(([name]) => name)]);
printRow(["---", "---", ...columns.map(() => "---:")]);
for (const [feature, { small, unit, make }] of chosen(FEATURES)) {
  const inputs = [];
  for (const size of [1, small, 10 * small]) inputs.push(await make(size, randomFor(`${feature} ${size}`)));

  const cells = [];
  for (const [column, measure] of columns) {
    const seconds = await measure(inputs);
    cells.push(seconds ? seconds.map((value) => value.toPrecision(2)).join(", ") : "");
    if (!seconds || !values.json) continue;
    const [less, more] = seconds;
    const name = `${feature} through the ${column}: ${10 * small} ${unit} against ${small}`;
    const peers = `${cells.at(-1)} s of CPU`;
    console.log(JSON.stringify({ name, value: more / less, unit: "times", aim: "≤ 13", peers }));
  }
  printRow([`\`${feature}\``, `${small} ${unit}`, ...cells]);
}

// Lints our Python and checks its format. It uses Ruff's WebAssembly build, which has no command, so that the checks
// need no Python.
//
//   node tools/ruff.mjs [--write]

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";

// Otherwise V8 spends five seconds on optimizing a module that runs for half a second.
setFlagsFromString("--liftoff-only");
const { default: ruff } = await import("@astral-sh/ruff-wasm-nodejs");

const SETTINGS = { "line-length": 120, lint: { select: ["E4", "E7", "E9", "F", "W", "B"] } };

const workspace = new ruff.Workspace(SETTINGS, ruff.PositionEncoding.Utf32);
const folders = JSON.parse(readFileSync("pyrightconfig.json", "utf8")).include;
const filesIn = (folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, name));
const files = folders.flatMap(filesIn).filter((file) => file.endsWith(".py"));

const problems = [];
for (const file of files) {
  const text = readFileSync(file, "utf8");
  const found = workspace.check(text);
  for (const { code, message, start_location } of found) {
    problems.push(`${file}:${start_location.row}: ${code} ${message}`);
  }

  // The formatter throws on a syntax error.
  const formatted = found.length > 0 ? text : workspace.format(text);
  if (formatted === text) continue;
  if (process.argv.includes("--write")) writeFileSync(file, formatted);
  else problems.push(`${file} is not formatted. Run: node tools/ruff.mjs --write`);
}
console.log([...problems, `Checked ${files.length} files of Python.`].join("\n"));
process.exitCode = problems.length > 0 ? 1 : 0;

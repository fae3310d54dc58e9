// Runs the tests inside the programs of target/go, with the code that the page and the command use for `--own`.

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import init, { History } from "../../../web/pkg/labs.node.js";
import "./short-runs.mjs";

await init();

const contents = 'export { Program } from "./program.js"; export * from "./suite.js";';
const resolveDir = fileURLToPath(new URL("../../../web/addons/go-host/src/runtime", import.meta.url));
const { outputFiles } = await build({ stdin: { contents, resolveDir }, bundle: true, format: "esm", write: false });
const { Program, runGoTest, testsIn } = await import(
  `data:text/javascript;base64,${Buffer.from(outputFiles[0].contents).toString("base64")}`
);

/** The program that was used last. Only one is kept, because each takes much memory. */
let latest = { name: null, program: null };

/** `name` is a program's path without its ending, absolute or from target/go. */
function read(name) {
  if (latest.name !== name) {
    const bytes = readFileSync(resolve(import.meta.dirname, "../../../target/go", `${name}.wasm`));
    latest = { name, program: Program.read(new Uint8Array(bytes)) };
  }
  return latest.program;
}

/** Returns the names of a program's tests. */
export const testsOf = (name) => testsIn(read(name));

/** Runs one test of a program, and returns its result. */
export const run = (name, test, seed = 1) => runGoTest(read(name), test, seed, History);

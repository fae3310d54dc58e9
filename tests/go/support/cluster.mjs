// Runs a Go program as the servers of a cluster, in Node.

import { mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";
import init, * as labs from "splitbrain/extras";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/** A folder with what runs Go programs, as one JavaScript file, `go.js`. */
export const folder = mkdtempSync(join(tmpdir(), "go-"));
await build({
  entryPoints: [join(root, "www/src/go-runtime/program.ts")],
  bundle: true,
  format: "esm",
  outfile: join(folder, "go.js"),
});
const { Program } = await import(pathToFileURL(join(folder, "go.js")));
await init();

export const programs = join(root, "target/go");

/** Seats a program of target/go. The runs from then on are its. */
export function seat(name) {
  labs.setGuestProgram(name, Program.read(readFileSync(join(programs, `${name}.wasm`))));
}

/** A run under the faults of a seed. */
export const trial = (seed, seconds) => labs.trial(seed, "raft.wasm", seconds);

/** Runs the course's tests whose names match, on so many seeds, and returns the reports of those that did not pass. */
export const failures = (names, seeds) =>
  labs
    .tests()
    .filter(({ name }) => names.test(name))
    .flatMap(({ name }) => Array.from({ length: seeds }, (_, i) => labs.run(name, i + 1, [], [], "raft.wasm").report))
    .filter(({ verdict }) => verdict.kind !== "passed");

/** Opens a run at its beginning. */
export const open = (script) => labs.Playground.fromScript(script, undefined, false);

export function seek(run, { at, step }) {
  while (!run.seek(at, step, 1000).done);
}

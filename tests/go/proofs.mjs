// Runs the proofs in the folder `proofs`, which take longer than a test may. A proof that has passed is not run again
// until the engine or a source changes, so this goes on where it was cut off.
//
//   CHROME=… node tests/go/proofs.mjs [part]... [--shard i/n] [--match REGEXP]
//
// A part is a file of that folder, without its ending. A shard is every nth claim, for i from 1 to n. Parts and shards
// can run side by side.

import { createHash } from "node:crypto";
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** All that a proof depends on. Of the tests and proofs among these files, only its own counts. */
const INPUTS = [
  "web/pkg/labs_bg.wasm",
  "tests/go",
  "tests/support/browser.mjs",
  "web/addons/go-host/go",
  "web/addons/go-host/src",
  "web/shared/src",
  "web/cli/src",
  "docs/addons/grading",
];

/** Returns the file at `path`, or all files below that folder, in a fixed order. */
const filesAt = (path) =>
  statSync(path).isDirectory()
    ? readdirSync(path)
        .sort()
        .flatMap((name) => filesAt(join(path, name)))
    : [path];

const isTest = (file) => /\.(test|proof)\.mjs$|[\\/]proofs[\\/][\w-]+\.mjs$/.test(file);
const inputs = createHash("sha256");
for (const file of INPUTS.flatMap((input) => filesAt(join(root, input))))
  if (!isTest(file)) inputs.update(readFileSync(file));

/** Returns the file that lists the claims of a part which have passed with its text and the inputs as they are now. */
function recordOf(part) {
  const hash = inputs.copy().update(readFileSync(join(root, `tests/go/proofs/${part}.mjs`)));
  mkdirSync(join(root, "target/proofs"), { recursive: true });
  return join(root, "target/proofs", `${hash.digest("hex").slice(0, 16)}.txt`);
}

const options = { shard: { type: "string", default: "1/1" }, match: { type: "string", default: "" } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const known = readdirSync(join(root, "tests/go/proofs")).map((name) => name.replace(/\.mjs$/, ""));
const [shard, shards] = values.shard.split("/").map(Number);

const proofs = [];
for (const part of positionals.length > 0 ? positionals : known.sort()) {
  if (!known.includes(part)) throw new Error(`unknown: ${part}; known: ${known.join(", ")}`);
  const results = recordOf(part);
  for (const proof of (await import(`./proofs/${part}.mjs`)).default) proofs.push({ ...proof, ledger: results });
}
const chosen = proofs.filter(({ claim }, i) => i % shards === shard - 1 && new RegExp(values.match).test(claim));
if (chosen.length === 0) throw new Error("--shard and --match leave no claim");

for (const { claim, run, ledger } of chosen) {
  if (existsSync(ledger) && readFileSync(ledger, "utf8").split("\n").includes(claim)) {
    console.log(`✓ ${claim} (earlier)`);
    continue;
  }
  const before = process.cpuUsage();
  try {
    await run();
    appendFileSync(ledger, `${claim}\n`);
    const { user, system } = process.cpuUsage(before);
    console.log(`✓ ${claim}: ${((user + system) / 1e6).toFixed(0)} s of CPU in this process`);
  } catch (error) {
    console.log(`✗ ${claim}\n${error.message}`);
    process.exitCode = 1;
  }
}

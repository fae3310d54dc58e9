// Runs the proofs in the folder `proofs`, which take longer than a test may. A proof that has passed is not run again until the engine or a
// source changes, so this goes on where it was cut off.
//
//   CHROME=… node tests/go/proofs.mjs [regular expression for the claims]

import { createHash } from "node:crypto";
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** All that a proof depends on. */
const INPUTS = [
  "web/pkg/labs_bg.wasm",
  "tests/go",
  "web/go-host/go",
  "web/go-host/src/diagnosis",
  "web/go-host/src/runtime",
  "web/go-host/src/mapreduce",
  "web/cli/src",
];

/** Returns the file at `path`, or all files below that folder, in a fixed order. */
const filesAt = (path) =>
  statSync(path).isDirectory()
    ? readdirSync(path)
        .sort()
        .flatMap((name) => filesAt(join(path, name)))
    : [path];

/** Returns the file that lists the claims which have passed with the inputs as they are now. */
function ledger() {
  const hash = createHash("sha256");
  for (const file of INPUTS.flatMap((input) => filesAt(join(root, input)))) hash.update(readFileSync(file));
  mkdirSync(join(root, "target/proofs"), { recursive: true });
  return join(root, "target/proofs", `${hash.digest("hex").slice(0, 16)}.txt`);
}

const file = ledger();
const hasPassed = (claim) => existsSync(file) && readFileSync(file, "utf8").split("\n").includes(claim);
const wanted = new RegExp(process.argv[2] ?? "");

for (const module of readdirSync(join(root, "tests/go/proofs")).sort()) {
  const { default: proofs } = await import(`./proofs/${module}`);
  for (const { claim, run } of proofs.filter(({ claim }) => wanted.test(claim))) {
    if (hasPassed(claim)) {
      console.log(`✓ ${claim} (earlier)`);
      continue;
    }
    const before = process.cpuUsage();
    try {
      await run();
      appendFileSync(file, `${claim}\n`);
      const { user, system } = process.cpuUsage(before);
      console.log(`✓ ${claim}: ${((user + system) / 1e6).toFixed(0)} s of CPU in this process`);
    } catch (error) {
      console.log(`✗ ${claim}\n${error.message}`);
      process.exitCode = 1;
    }
  }
}

// Measures the CPU time of `splitbrain test` on our labs in Go, with all tests and one seed. All threads of the command
// count, and Go's compiler does not.
//
//   node tools/bench-labs.mjs

import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";

const LABS = [
  { folder: "raft", name: "all tests of our Raft in Go, one seed", peers: "the course's native tests: about 10" },
  { folder: "kvraft", name: "all tests of our key/value service in Go, one seed" },
];
/** Makes the command write its CPU microseconds to the file descriptor 3 when it ends. */
const REPORT = `import { writeSync } from "node:fs"; import { isMainThread } from "node:worker_threads";
if (isMainThread) process.on("exit", () => writeSync(3, JSON.stringify(process.cpuUsage())));`;

const go = execFileSync("tools/go.sh", { encoding: "utf8" }).trim();
const env = { ...process.env, PATH: dirname(go) + delimiter + process.env.PATH };
const out = mkdtempSync(join(tmpdir(), "splitbrain-bench-"));
try {
  for (const { folder, name, peers } of LABS) {
    const command = ["--import", `data:text/javascript,${encodeURIComponent(REPORT)}`, "web/pkg/cli/splitbrain.js"];
    const words = ["test", `tests/go/src/${folder}`, "--seeds", "1", "--jobs", "1", "--out", out];
    const stdio = ["ignore", "pipe", "pipe", "pipe"];
    const { status, output } = spawnSync(process.execPath, [...command, ...words], { env, stdio, encoding: "utf8" });
    if (status !== 0) throw new Error(`the tests of ${folder} do not pass:\n${output[1]}${output[2]}`);
    const { user, system } = JSON.parse(output[3]);
    console.log(JSON.stringify({ name, value: (user + system) / 1e6, unit: "s of CPU", peers }));
  }
} finally {
  rmSync(out, { recursive: true, force: true });
}

// The columns of bench-scaling.mjs that run each input in a new process: the crate, the library and the command.

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { CLUSTER, REDUCE_TASKS, SHARES, storyOf } from "./features.mjs";

const LIBRARY = fileURLToPath(new URL("library.mjs", import.meta.url));
const CARGO = "run --release --locked --quiet -p splitbrain-tests --features bench --bin bench -- scaling".split(" ");
const MAX_OUTPUT = 1 << 28;

/** Makes a process end its output with a line that has its CPU seconds. */
const REPORT = `data:text/javascript,import { writeSync } from "node:fs";
  import { isMainThread } from "node:worker_threads";
  const seconds = ({ user, system }) => (user + system) / 1e6;
  if (isMainThread) process.on("exit", () => writeSync(1, "\\n" + seconds(process.cpuUsage())));`;

/** Runs a program, and returns the number in the last line of its output. */
function lastNumberOf(program, args, input) {
  const output = execFileSync(program, args, { input, stdio: "pipe", encoding: "utf8", maxBuffer: MAX_OUTPUT });
  return Number(output.trim().split("\n").at(-1));
}

export async function crate([, ...inputs]) {
  return inputs.map(({ story, savedRun, job, goesBack }) => {
    const input = { story: job ? storyOf(job) : story, savedRun, shares: goesBack ? SHARES : [] };
    return lastNumberOf("cargo", CARGO, JSON.stringify(input));
  });
}

export async function library([tiny, ...inputs]) {
  return inputs.map((input) => lastNumberOf(process.execPath, [LIBRARY], JSON.stringify([tiny, input])));
}

/** The command neither opens a saved run on its own, nor goes back. */
export async function command(inputs) {
  if (inputs[0].savedRun || inputs[0].goesBack) return null;
  const [start, ...totals] = inputs.map(secondsOfCommand);
  return totals.map((total) => total - start);
}

function secondsOfCommand({ story, job }) {
  const folder = mkdtempSync(join(tmpdir(), "splitbrain-scaling-"));
  try {
    const args = job ? jobArguments(job, folder) : storyArguments(story, folder);
    return lastNumberOf(process.execPath, ["--import", REPORT, "web/pkg/cli/splitbrain.js", ...args], "");
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function storyArguments(story, folder) {
  const path = join(folder, "story.txt");
  writeFileSync(path, story);
  return ["story", path];
}

function jobArguments({ files, path = "word-count" }, folder) {
  const input = join(folder, "input");
  mkdirSync(input);
  for (const { name, text } of files) writeFileSync(join(input, name), text);
  const options = `--workers ${CLUSTER.workers} --reduce-tasks ${REDUCE_TASKS} --records lines --combiner off`;
  return ["job", path, input, "--out", join(folder, "output"), ...options.split(" ")];
}

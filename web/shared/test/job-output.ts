// Runs jobs for the tests. A test file first awaits `loadEngine`.

import initScript, { run } from "splitbrain/script";
import initEngine, { type JobInput, Playground, setInterpreter } from "../src/internal/extras.js";

export async function loadEngine(): Promise<void> {
  await Promise.all([initEngine(), initScript()]);
  setInterpreter(run);
}

/** Runs a job on a cluster, and returns the text of each output file. */
export function outputOf(job: JobInput): string[] {
  const cluster = Playground.open({ servers: 0, clients: 0, workers: 3, seed: 1 });
  try {
    cluster.submit(job);
    for (let seconds = 1; seconds <= 60; seconds++) {
      cluster.runUntil(seconds * 1e6, 60_000);
      const output = cluster.jobOutput();
      if (output) return output.files.map(({ text }) => text);
    }
    throw new Error(`The job has not ended: ${cluster.frame().job?.failure?.message}`);
  } finally {
    cluster.free();
  }
}

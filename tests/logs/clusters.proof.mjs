// Real clusters go through five faults, and their logs must tell what their status told. `RECORD=1` replaces the
// recordings.

import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { scratch } from "../embedding/support/packed.mjs";
import { compare } from "./clusters/compare.mjs";
import { runWithFaults, runWithOneSurvivor } from "./clusters/faults.mjs";
import { RUNS, saveRecording } from "./clusters/runs.mjs";
import { read } from "./support/logs.mjs";

// The clusters mostly wait for timeouts, so several run at once.
describe("the logs tell the leaders and outages of", { concurrency: 3 }, () => {
  for (const [name, run] of Object.entries(RUNS)) {
    // An installation blocks this process, so it has to end before any server is watched.
    const system = run.system();
    test(name, async (context) => {
      const recording = await runWithFaults(system, scratch());
      if (process.env.RECORD) saveRecording(name, recording);
      for (const { fault, cause, milliseconds, reported } of compare(recording, run))
        context.diagnostic(`${fault ?? "unplanned"}: ${milliseconds} ms, reported as ${reported} ms and ${cause}`);
    });
  }
});

describe("with two of three servers killed, the report begins with the outage of", { concurrency: 4 }, () => {
  for (const name of ["etcd-plain", "vault-json-debug"]) {
    const system = RUNS[name].system();
    for (const survivor of ["leader", "follower"])
      test(`${name}, whose ${survivor} survives`, async () => {
        const { files, truth } = await runWithOneSurvivor(system, scratch(), survivor);
        const { summary, outages } = read(files).report.incident;
        const since = outages.at(-1).from.text;
        const expected = `The cluster probably has no leader, and has had none since ${since}: ${truth.killed.join(" and ")}, 2 of 3`;
        assert.ok(summary[0].sentence.startsWith(expected), summary[0].sentence);
      });
  }
});

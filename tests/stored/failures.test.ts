// The failures of labs in Go that a release has saved, with the programs that were built then.

import { guestFile } from "@splitbrain/go-host/guest-file.js";
import { Program } from "@splitbrain/go-host/runtime/program.js";
import init, * as labs from "@splitbrain/shared/internal/extras.js";
import { expect } from "vitest";
import { having, stillOpens } from "./releases.js";

await init();

stillOpens(
  "each failure of a user's program in Go fails again in the same step",
  async ({ files, program, text }) => {
    for (const name of files("failures", ".wasm.gz").map((file) => file.replace(/\.gz$/, ""))) {
      const bytes = program(name);
      labs.setGuestProgram((await guestFile(name, bytes)).hash, Program.read(bytes));
    }
    for (const file of files("failures", ".json")) {
      const savedRun = text(`failures/${file}`);
      const { config, saved, fingerprint } = JSON.parse(savedRun);
      const run = labs.Playground.fromScript(savedRun, [], false);
      while (!run.seek(saved.at, saved.step, 1000).done);
      // A whole service is judged by what its clients saw, and a Raft by the properties.
      const fails = config.seating?.service
        ? labs.History.ofRun(savedRun, [], false, () => {}).judge(1_000_000, () => {}).verdict === "no"
        : run.checks().some(({ holds }) => !holds);
      expect([run.fingerprint(), fails], file).toEqual([fingerprint, true]);
      expect(run.frame().mismatch, file).toBeNull();
    }
  },
  having("failures"),
);

// The folders that the command of a release wrote, with today's command.

import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { scratch } from "../embedding/support/packed.mjs";
import { addLabs } from "./labs.js";
import { having, type Release, ROOT, some, stillOpens } from "./promise.js";

/** Runs the command, expects its exit code, and returns all that it printed. */
function splitbrain(cwd: string, words: string, exitCode: number, PATH = process.env.PATH): string {
  const args = [join(ROOT, "web/pkg/cli/splitbrain.js"), ...words.split(" ")];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd,
    env: { ...process.env, PATH },
    encoding: "utf8",
  });
  expect(status, stderr + stdout).toBe(exitCode);
  return stderr + stdout;
}

/** The options with which the class was graded. One submission is no program, so the exit code for the whole class is 1. */
const GRADE = "grade class --rubric rubric.json --year 2024 --seeds 2-2 --jobs 1";

function gradingOf({ unpack }: Release): string {
  const folder = scratch();
  unpack("grading", folder);
  return folder;
}

/** Expects the points of the release's grading of the whole class in the folder `results`, and every file that it had. */
function expectResults(cwd: string, results: string, { json, path, text }: Release): void {
  const read = (name: string) => readFileSync(join(cwd, results, name), "utf8");
  const rowsOf = (table: string) => table.split("\r\n").map((row) => row.split(","));
  for (const table of ["class.csv", "rules.csv"]) {
    const released = rowsOf(text(`grading/whole/${table}`));
    // New columns follow those of the release.
    expect(rowsOf(read(table)).map((row) => row.slice(0, released[0]?.length))).toEqual(released);
  }
  for (const student of some(readdirSync(path("grading/whole/students")))) {
    const file = `students/${student}/results.json`;
    expect(JSON.parse(read(file)).score, student).toBe(json<{ score: number }>(`grading/whole/${file}`).score);
  }
  const names = (folder: string) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => name.replace(/\.gz$/, ""));
  expect(names(join(cwd, results))).toEqual(expect.arrayContaining(names(path("grading/whole"))));
}

stillOpens(
  "grade goes on in a folder of results, with the same points",
  (release) => {
    const cwd = gradingOf(release);
    const written = () => statSync(join(cwd, "whole/staff/ann/sheet.json")).mtimeMs;
    const before = written();
    splitbrain(cwd, `${GRADE} --out whole`, 1);
    expectResults(cwd, "whole", release);
    // Another version grades everyone again, because its tests may differ.
    const { settings } = release.json<{ settings: Record<string, string> }>("grading/shard-1/shard-1-of-2.json");
    if (splitbrain(cwd, "--version", 0).trim() === settings["versions of Splitbrain"]) expect(written()).toBe(before);
  },
  having("grading"),
);

stillOpens(
  "a student whose grading was cut off gets the same points from the same rubric",
  (release) => {
    const cwd = gradingOf(release);
    for (const name of ["class.txt", "class.csv", "rules.csv", "students/ann", "staff/ann/sheet.json"])
      rmSync(join(cwd, "whole", name), { recursive: true });
    splitbrain(cwd, `${GRADE} --out whole`, 1);
    expectResults(cwd, "whole", release);
  },
  having("grading"),
);

stillOpens(
  "merge joins the shards, into a new folder, an earlier one or a shard's own",
  (release) => {
    const cwd = gradingOf(release);
    for (const results of ["new", "whole", "shard-2"]) {
      splitbrain(cwd, `merge shard-1 shard-2 --out ${results}`, 1);
      expectResults(cwd, results, release);
    }
  },
  having("grading"),
);

stillOpens(
  "test goes on in its folder of failures, and begins with what failed soonest",
  ({ json, unpack }) => {
    const cwd = scratch();
    unpack("failures", join(cwd, "splitbrain-failures"));
    const [soonest] = json<{ seed: number; at: number }[]>("failures/kvraft.failed").sort((a, b) => a.at - b.at);
    // Every seed fails, so seed 1 would be told first if the file were not read.
    expect(soonest?.seed).toBe(2);
    const said = splitbrain(cwd, "test src/kvraft --year 2024 --run same.key --seeds 2 --jobs 1", 1, addLabs(cwd));
    expect(/fails with seed (\d+)/.exec(said)?.[1]).toBe("2");
  },
  having("failures/kvraft.failed"),
);

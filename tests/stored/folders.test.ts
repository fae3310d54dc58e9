// The folders that the command of a release wrote, and the files that it read, with today's command.

import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { scratch } from "../embedding/support/packed.mjs";
import { runCommand } from "../support/command.mjs";
import { addLabs } from "./labs.js";
import { having, type Release, some, stillOpens } from "./releases.js";

/** Runs the command, expects its exit code, and returns all that it printed. */
function splitbrain(cwd: string, words: string, exitCode: number, PATH = process.env.PATH): string {
  const { status, stdout, stderr } = runCommand(words.split(" "), { cwd, env: { ...process.env, PATH } });
  expect(status, stderr + stdout).toBe(exitCode);
  return stderr + stdout;
}

/**
 * The options with which the class was graded. One submission is no program, so the exit code for the whole class is 1.
 */
const GRADE = "grade class --rubric rubric.json --year 2024 --seeds 2-2 --jobs 1";

function gradingOf({ unpack }: Release): string {
  const folder = scratch();
  unpack("grading", folder);
  return folder;
}

/**
 * Expects the points of the release's grading of the whole class in the folder `results`, and every file that it had.
 */
function expectResults(cwd: string, results: string, { files, json, path, text }: Release): void {
  const read = (name: string) => readFileSync(join(cwd, results, name), "utf8");
  const rowsOf = (table: string) => table.split("\r\n").map((row) => row.split(","));
  for (const table of files("grading/whole", ".csv")) {
    const released = rowsOf(text(`grading/whole/${table}`));
    // New columns follow those of the release.
    expect(rowsOf(read(table)).map((row, i) => row.slice(0, released[i]?.length))).toEqual(released);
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
  "grade grades a folder of results again, also one that was cut off, with the same points",
  (release) => {
    const cwd = gradingOf(release);
    // The grading was cut off before the tables of the class. Ann is done, but today's tests may differ.
    for (const name of ["class.txt", "class.csv", "rules.csv", "students/bob", "staff/bob/sheet.json"])
      rmSync(join(cwd, "whole", name), { recursive: true });
    splitbrain(cwd, `${GRADE} --out whole`, 1);
    expectResults(cwd, "whole", release);
    const basisIn = (sheet: string) => JSON.parse(sheet).basis;
    const sheet = "whole/staff/ann/sheet.json";
    expect(basisIn(readFileSync(join(cwd, sheet), "utf8"))).not.toEqual(basisIn(release.text(`grading/${sheet}`)));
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
  (release) => {
    const { json, unpack } = release;
    const cwd = scratch();
    unpack("failures", join(cwd, "splitbrain-failures"));
    const [soonest] = json<{ seed: number; at: number }[]>("failures/kvraft.failed").sort((a, b) => a.at - b.at);
    // Every seed fails, so seed 1 would be told first if the file were not read.
    expect(soonest?.seed).toBe(2);
    const output = splitbrain(
      cwd,
      "test src/kvraft --year 2024 --run same.key --seeds 2 --jobs 1",
      1,
      addLabs(cwd, release),
    );
    expect(/fails with seed (\d+)/.exec(output)?.[1]).toBe("2");
  },
  having("failures/kvraft.failed"),
);

/**
 * Returns a folder with the release's inputs and logs, and with what `job`, `search` and `check --report` wrote of
 * them.
 */
function resultsOf({ unpack }: Release): string {
  const folder = scratch();
  for (const name of ["inputs", "logs", "folders"]) unpack(name, folder);
  return folder;
}

stillOpens(
  "job writes the same output into its folder, and removes the earlier files that it no longer writes",
  (release) => {
    const cwd = resultsOf(release);
    splitbrain(cwd, "job mean.js rain.csv --skip-header --reduce-tasks 1 --out output", 0);
    const lines = release
      .files("folders/output", "")
      .filter((name) => name.startsWith("mr-out"))
      .map((name) => release.text(`folders/output/${name}`));
    const sorted = (text: string) => text.split("\n").sort();
    expect(sorted(readFileSync(join(cwd, "output/mr-out-0"), "utf8"))).toEqual(sorted(lines.join("")));
    expect(readdirSync(join(cwd, "output")).sort()).toEqual([".splitbrain-files", "_SUCCESS", "mr-out-0"]);
  },
  having("folders/output"),
);

stillOpens(
  "a regression test of search fails with the bug and passes with the fix, and search goes on in its folder",
  (release) => {
    const cwd = resultsOf(release);
    writeFileSync(join(cwd, "forgetful.js"), release.text("inputs/register.js").replace("= disk(", "= memory("));
    for (const story of release.files("folders/found", ".story.txt")) {
      expect(splitbrain(cwd, `story found/${story} --protocol forgetful.js`, 1)).toContain("reads see the last write");
      splitbrain(cwd, `story found/${story} --protocol register.js`, 0);
    }
    splitbrain(cwd, "search forgetful.js --jobs 1 --out found", 1);
  },
  having("folders/found"),
);

stillOpens(
  "check replaces its incident report",
  (release) => {
    const cwd = resultsOf(release);
    writeFileSync(join(cwd, "outage.log"), release.text("logs/outage.log").replaceAll("09:00:", "11:00:"));
    splitbrain(cwd, "check outage.log --patterns outage.lesson --report incident.md", 2);
    for (const name of ["incident.md", "incident.svg"])
      expect(readFileSync(join(cwd, name), "utf8"), name).toContain("11:00:");
  },
  having("folders/incident.md"),
);

stillOpens(
  "each story file holds",
  ({ files, path }) => {
    for (const file of files("stories", ".txt")) splitbrain(path("stories"), `story ${file}`, 0);
  },
  having("stories"),
);

stillOpens(
  "each file with a drawn history is linearizable",
  ({ files, path }) => {
    for (const file of files("histories", ".txt")) splitbrain(path("histories"), `check ${file}`, 0);
  },
  having("histories"),
);

// The tasks that a teacher handed out with a release, and the solutions that came back.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { decode, STORY } from "@splitbrain/shared/link.js";
import { allProgramsIn, taskIn } from "@splitbrain/shared/saved-run.js";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { runCommand } from "../support/command.mjs";
import { engine } from "./modules.js";
import { type Homework, having, type Release, ROOT, type Solution, some, stillOpens } from "./releases.js";
import { load, visit } from "./site.js";

const tasksOf = ({ json }: Release) => some(Object.entries(json<Homework>("homework.json")));

/** Runs `splitbrain story` in a folder, and returns its report. */
function story(cwd: string, ...words: string[]) {
  const { stdout, stderr } = runCommand(["story", ...words, "--json"], { cwd });
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

stillOpens(
  "each handed-out task holds, and its link has the text of its file",
  async (release) => {
    for (const [task, { link }] of tasksOf(release)) {
      expect(await decode(link.slice(STORY.length)), task).toBe(release.text(`homework/${task}/handout.txt`));
      expect(story(release.path(`homework/${task}`), "handout.txt"), task).toMatchObject({ holds: true });
    }
  },
  having("homework.json"),
);

stillOpens(
  "story --solution gives each file and each link the verdict that it had",
  (release) => {
    for (const [task, { solutions }] of tasksOf(release)) {
      const recorded = some(Object.entries(solutions));
      const operands = recorded.flatMap(([name, { link }]) => [`${name}.json`, link]);
      const expected = recorded.flatMap(([, { verdict, spent }]) => Array(2).fill({ verdict, spent }));

      const report = story(release.path(`homework/${task}`), "task.txt", "--solution", ...operands);
      expect(report.solutions, task).toMatchObject(expected);
    }
  },
  having("homework.json"),
);

stillOpens(
  "the solution of each lesson solves today's lesson, with as many actions",
  ({ path }) => {
    const text = String(gunzipSync(readFileSync(path("lesson-solutions.json.gz"))));
    const solutions: Record<string, { run: string; spent: number }> = JSON.parse(text);
    for (const [name, { run, spent }] of some(Object.entries(solutions))) {
      const lesson = readFileSync(`${ROOT}/core/scenarios/${name}.txt`, "utf8");
      expect(engine.checkSolution(lesson, run, taskIn(run), true), name).toMatchObject({ solved: true, spent });
    }
  },
  having("lesson-solutions.json.gz"),
);

/** Agrees to the program of a solution, if it has one, and expects its verdict. */
async function expectVerdict(page: Page, run: string, { verdict, spent }: Solution): Promise<void> {
  if (allProgramsIn(run).length > 0) await page.getByRole("button", { name: "Run this code" }).click();
  const text = verdict === "solved" ? `in ${spent} action` : "Not solved. That was too many actions";
  await page.getByRole("group", { name: "Shared solution" }).getByText(text).waitFor();
}

stillOpens(
  "the page opens the link of each solution with the verdict that it had",
  (release) =>
    visit(release, {}, async (page) => {
      for (const [task, { solutions }] of tasksOf(release))
        for (const [name, solution] of Object.entries(solutions)) {
          await load(page, solution.link);
          await expectVerdict(page, release.text(`homework/${task}/${name}.json`), solution);
        }
    }),
  having("homework.json"),
);

stillOpens(
  "the page opens a handed-out link without its solution, and checks a student's file against the teacher's draft",
  (release) =>
    visit(release, release.json("storage.json"), async (page) => {
      const { link, solutions } = release.json<Homework>("homework.json").crash ?? expect.unreachable();
      await load(page, link);
      await page.getByRole("group", { name: "Task" }).getByText("Stop the leader.").waitFor();
      expect(await page.getByRole("button", { name: "Watch a solution" }).count()).toBe(0);

      const file = "homework/crash/solved.json";
      await load(page, "#learn/write");
      await page.getByLabel("Story file").setInputFiles(release.path(file));
      await expectVerdict(page, release.text(file), solutions.solved ?? expect.unreachable());
      await page.getByText("against the story in your editor").waitFor();
    }),
  having("homework/crash"),
);

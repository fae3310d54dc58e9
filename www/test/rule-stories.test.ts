// “Show me” of each rule, and other stories with two runs, as the page opens them.

import { expect, test, vi } from "vitest";
import { course } from "../build/course.js";
import { ruleStories } from "../build/rule-stories.js";
import { ruleAddress, withRun } from "../src/engine/rule-stories.js";
import { listedAs } from "../src/engine/stories.js";
import { ensureJob, lacksJob } from "../src/features/analysis/search/job.js";
import { ANSWERS } from "../src/features/lessons/answers.js";
import { addressOf, openStory } from "../src/features/lessons/contents.js";
import { openLinked, reopen } from "../src/features/lessons/linked.js";
import { connect, connectTo, runUntil, viewOf } from "./connection.js";

const FILES: Record<string, () => unknown> = { "/stories.json": course, "/rules.json": ruleStories };
vi.stubGlobal("fetch", async (url: string) => Response.json(FILES[url]?.()));
// The page finds its own element, so it is the full application.
vi.stubGlobal("document", { querySelector: () => ({}) });

const OWN = "title Mine\nwithout fast-backup\ncheckpoint\n> First.\nagain with fast-backup\n> Second.\n";

test("both runs of every rule open by their addresses, with a conclusion and without a question or a task", async () => {
  const connection = await connectTo("lesson");
  for (const { name } of viewOf(connection).rules)
    for (const isOn of [false, true]) {
      await openLinked(connection, ruleAddress(name, isOn));
      expect(viewOf(connection).frame.rulesOff.includes(name), name).toBe(!isOn);
      expect(connection.story, name).toMatchObject({ questions: [], goal: null, take: expect.any(String) });
      expect(connection.story?.title).toMatch(isOn ? /^With the rule/ : /^Without the rule/);
    }
  await expect(openLinked(connection, ruleAddress("manners"))).rejects.toThrow("`manners` is not a rule with a story");
});

test("the course has no story that is only for a rule, and no second run", () => {
  const { stories } = course();
  expect(stories.filter(({ name, text }) => name.startsWith("rules/") || /^(checkpoint|again)/m.test(text))).toEqual(
    [],
  );
  expect(stories.find(({ name }) => name === "raft/one-vote-rule-off")?.missingRule).toBe("one-vote-a-term");
});

test.for([
  ["own/story", undefined],
  ["with/fast-backup", "fast-backup"],
] as const)("a reload keeps the second run of %s", async ([name, shownRule]) => {
  const before = connect();
  await openStory(before, withRun({ ...listedAs(OWN), shownRule }, true));
  const run = { script: await before.savedRun(), at: 0, step: 0, programs: null };

  const after = connect();
  await reopen(after, { run, story: OWN, reading: before.story?.suspend() });
  expect(after.story?.context.listed?.name).toBe(name);
  expect(after.story?.stops[0]?.paragraphs).toEqual(["Second."]);
});

test("a story whose second run fails does not open, and the error has the line", async () => {
  const opening = openStory(connect(), listedAs(`${OWN}expect a leader`));
  await expect(opening).rejects.toMatchObject({ line: 7, reason: expect.stringContaining("in the second run") });
});

test("the question about a snapshot and a longer log leads to the run that keeps the later entries", () => {
  const name = ANSWERS.find(({ question }) => question.includes("whose log is longer"))?.story ?? "";
  expect(addressOf({ name })).toBe(ruleAddress("keep-tail-after-snapshot", true));
});

test("a search needs a new job only in an idle cluster of MapReduce", async () => {
  expect(lacksJob(await connectTo("raft"))).toBe(false);

  const connection = await connectTo("mapreduce");
  expect([lacksJob(connection), await ensureJob(connection), lacksJob(connection)]).toEqual([true, true, false]);
  await runUntil(connection, ({ frame }) => frame.job?.phase === "done");
  expect(lacksJob(connection)).toBe(true);
});

test("a double click begins one search, and reports no error", async () => {
  const connection = await connectTo("mapreduce");
  const say = vi.spyOn(connection, "showNotice");
  expect(await Promise.all([ensureJob(connection), ensureJob(connection)])).toEqual([true, false]);
  expect(say).not.toHaveBeenCalled();
});

// A teacher's own story in the page: one that fails, a task as homework, and a solution that comes back as a link.

import { encode, STORY } from "@splitbrain/shared/link.js";
import { withTask } from "@splitbrain/shared/saved-run.js";
import { beforeEach, expect, test } from "vitest";
import { cancelExtras, splitbrain } from "../src/engine/extras.js";
import { listedAs } from "../src/engine/stories.js";
import { Cancelled } from "../src/engine/watchdog.js";
import { cardOf } from "../src/features/lessons/card.js";
import { openStory } from "../src/features/lessons/contents.js";
import { asSolution, checkShared } from "../src/features/lessons/homework.js";
import { reopen } from "../src/features/lessons/linked.js";
import { ownStory } from "../src/features/lessons/own-story.js";
import { progress } from "../src/ui/progress.js";
import { connect, viewOf } from "./connection.js";
import { idle } from "./demonstrating.js";
import { start } from "./reader.js";

const START = "title Nobody leads\nservers 3\nworkers 1\nfire S1 election\nuntil S1 leads\n> S1 leads.\n";
const TASK = `${START}goal Stop the leader.\nreach S1 crashed\nallow crash 1, submit\nsolution\ncrash S1\n`;

async function open(text: string) {
  const reader = await start(STORY + (await encode(text)));
  const { connection } = reader;
  return { ...reader, story: connection.story ?? expect.unreachable(connection.notice?.text) };
}

/** Returns the run of a student who plays these lines. */
const runOf = async (lines: string) => (await splitbrain.story(START + lines, true)).script;

beforeEach(() => ownStory.edit(""));

test("the editor opens a story that fails at its line, and marks that line", async () => {
  const { connection } = await start("#story=raft/election");
  ownStory.edit(
    `${START}question Who?\nanswer S1: S1 leads\nanswer Nobody: no leader\ncrash S1\nexpect S1 leads\nanswered\n`,
  );
  await ownStory.run(connection);

  const story = connection.story ?? expect.unreachable(ownStory.problem?.message);
  expect(story.failure).toMatchObject({
    line: 11,
    text: "expect S1 leads",
    reason: expect.stringContaining("S1 down"),
  });
  expect(story.isAtFailure(viewOf(connection))).toBe(true);
  expect(ownStory.problem?.line).toBe(11);

  await story.back();
  expect(story.isAtFailure(viewOf(connection))).toBe(false);
});

test("a student solves the handout, and the link opens under the task with its verdict", async () => {
  const student = await open(await splitbrain.storyAsHomework(TASK));
  expect(student.story.goal).toMatchObject({ solution: "", deeds: [] });
  await student.next();
  await student.connection.act({ do: "crash", node: 0 });
  await student.story.checkTask();
  expect(student.story.judged?.state).toBe("solved");
  // The solution stays that, although the student goes back.
  await student.connection.stepBack();
  await student.story.checkTask();
  const listed = student.story.context.listed ?? expect.unreachable();
  const solution = await asSolution(listed, student.story.judgedRun);

  const done = [...progress().done];
  const { story, connection } = await open(solution);
  expect(story.title).toBe("Nobody leads");
  expect(cardOf(story, viewOf(connection)).shows).toBe("task");
  expect(story.shared).toMatchObject({
    solved: true,
    spent: 1,
    against: "run",
    conditions: ["reach S1 crashed", "allow crash 1, submit"],
  });
  expect([...progress().done]).toEqual(done);

  // The verdict is about the whole run, wherever the teacher is in it, and also after a reload.
  await connection.seek(0, 0);
  const run = connection.suspend() ?? expect.unreachable();
  const reloaded = connect();
  await reopen(reloaded, { run, story: listed.text, reading: story.suspend() });
  expect(reloaded.story?.shared?.solved).toBe(true);

  await story.again();
  await idle(connection);
  expect([story.shared, story.isTask(viewOf(connection))]).toEqual([null, true]);
});

test("a link cannot claim a verdict, nor make the teacher's task easier", async () => {
  const run = await runOf("crash S2\n");
  expect((await open(withTask(run, TASK))).story.shared).toMatchObject({
    solved: false,
    why: expect.stringContaining("Still to do"),
  });

  const easier = withTask(run, TASK.replaceAll("S1 crashed", "S2 crashed").replace("crash S1", "crash S2"));
  expect((await open(easier)).story.shared).toMatchObject({ solved: true, against: "run" });
  ownStory.edit(TASK);
  expect((await open(easier)).story.shared).toMatchObject({
    solved: false,
    against: "draft",
    why: expect.stringContaining("`reach S2 crashed` in place of `reach S1 crashed`"),
  });
});

test("a solution of one of our lessons is known as that", async () => {
  const { story } = await start("#story=raft/election").then(({ connection }) => connection);
  const solution = await asSolution(story?.context.listed ?? expect.unreachable(), story?.goal?.solution ?? "");
  expect((await open(solution)).story.shared).toMatchObject({ solved: true, against: "lesson" });
});

test("Cancel stops the story of one element, and that of another still opens in the worker that they share", async () => {
  const [cancelled, other] = [connect(), connect()];
  const opening = [cancelled, other].map((connection) => openStory(connection, listedAs(TASK)));
  cancelled.cancel();

  await expect(opening[0]).rejects.toThrow(Cancelled);
  await opening[1];
  expect([cancelled.story, other.story?.title]).toEqual([null, "Nobody leads"]);
});

test("a cancelled check against the teacher's draft does not go on with the sender's copy", async () => {
  ownStory.edit(TASK);
  const checking = checkShared(listedAs(TASK), await runOf("crash S1\n"), () => {});
  cancelExtras();
  await expect(checking).rejects.toThrow(Cancelled);
});

const CODE = "export function map() {}";

test.each([{ code: CODE }, { code: [...Buffer.from(CODE)] }])(
  "a program in a shared run waits for consent, although its task has none (%#)",
  async (module) => {
    const run = JSON.parse(await runOf(""));
    const job = { app: { module }, inputs: [], reduce_tasks: 1 };
    run.acts.push({ at: run.saved.at, after: run.saved.step, act: { do: "submit", job } });
    const { connection } = await start(STORY + (await encode(withTask(JSON.stringify(run), TASK))));
    expect(connection.story).toBeNull();
    expect(connection.awaitingConsent?.programs.map(({ code }) => code)).toEqual([CODE]);
  },
);

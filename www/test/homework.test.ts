// A teacher's own story in the page: one that fails, a task as homework, and a solution that comes back as a link.

import { encode, STORY } from "@splitbrain/shared/link.js";
import { withTask } from "@splitbrain/shared/saved-run.js";
import { beforeEach, expect, test } from "vitest";
import { cancelExtras, splitbrain } from "../src/engine/extras.js";
import { listedAs, listing, OWN_STORY_DRAFT } from "../src/engine/stories.js";
import { Cancelled } from "../src/engine/watchdog.js";
import { cardOf } from "../src/features/lessons/card.js";
import { openStory } from "../src/features/lessons/contents.js";
import { asSolution, checkShared } from "../src/features/lessons/homework.js";
import { reopen } from "../src/features/lessons/linked.js";
import { ownStory } from "../src/features/lessons/own-story.js";
import { lessonToResume } from "../src/features/lessons/resume.js";
import { progress, saveProgress } from "../src/ui/progress.js";
import { connect, viewOf } from "./connection.js";
import { idle, rest } from "./demonstrating.js";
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
    reason: expect.stringContaining("S1 is down"),
  });
  expect(story.isAtFailure(viewOf(connection))).toBe(true);
  expect(ownStory.problem?.line).toBe(11);

  await story.back();
  expect(story.isAtFailure(viewOf(connection))).toBe(false);
});

test("a student solves the handout, and the link opens under the task with its verdict", async () => {
  const student = await open(await splitbrain.storyAsHomework(TASK));
  expect(student.story.goal).toMatchObject({ solution: "", actions: [] });
  await student.next();
  await student.connection.act({ do: "crash", node: 0 });
  await student.story.checkTask();
  expect(student.story.task?.attempt.is).toBe("solved");
  // The solution stays that, although the student goes back.
  await student.connection.stepBack();
  await student.story.checkTask();
  const listed = student.story.context.listed ?? expect.unreachable();
  const solution = await asSolution(listed, student.story.task?.solution?.script ?? "");

  const done = [...progress().done];
  const { story, connection } = await open(solution);
  expect(story.title).toBe("Nobody leads");
  expect(cardOf(story, viewOf(connection)).shows).toBe("task");
  expect(story.task?.shared).toMatchObject({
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
  expect(reloaded.story?.task?.shared?.solved).toBe(true);

  await story.task?.again();
  await idle(connection);
  expect([story.task?.shared, story.isTask(viewOf(connection))]).toEqual([null, true]);
});

test("a link cannot claim a verdict, nor make the teacher's task easier", async () => {
  const run = await runOf("crash S2\n");
  expect((await open(withTask(run, TASK))).story.task?.shared).toMatchObject({
    solved: false,
    why: expect.stringContaining("Still to do"),
  });

  const easier = withTask(run, TASK.replaceAll("S1 crashed", "S2 crashed").replace("crash S1", "crash S2"));
  expect((await open(easier)).story.task?.shared).toMatchObject({ solved: true, against: "run" });
  ownStory.edit(TASK);
  expect((await open(easier)).story.task?.shared).toMatchObject({
    solved: false,
    against: "draft",
    why: expect.stringContaining("`reach S2 crashed` in place of `reach S1 crashed`"),
  });
});

test("a solution is checked against the draft that another tab has stored", async () => {
  const changed = TASK.replace("crash 1", "crash 2");
  const solution = await asSolution(listedAs(changed), await runOf("crash S1\n"));
  ownStory.edit(TASK);
  localStorage.setItem(OWN_STORY_DRAFT, changed);
  const { task } = (await open(solution)).story;
  expect(task?.shared).toMatchObject({ solved: true, against: "draft" });

  localStorage.setItem(OWN_STORY_DRAFT, TASK);
  await task?.checkSharedAgain();
  expect(task?.shared).toMatchObject({ solved: false, against: "draft", draft: TASK });
});

test.each([
  ["allow crash 1", "alow crash 1", /^Line 9: /],
  ["> S1 leads.", "expect S2 leads", /^Line 6: /],
  ["goal Stop", "gaol Stop", /^Line 7: /],
])("a draft with “%s” changed to “%s” is not used, and the verdict says why", async (right, wrong, error) => {
  ownStory.edit(TASK.replace(right, wrong));
  const { story } = await open(withTask(await runOf("crash S1\n"), TASK));
  expect(story.task?.shared).toMatchObject({ against: "run", draftError: expect.stringMatching(error) });
});

const linkTo = async (text: string) => STORY + (await encode(text));

test.each<[string, (solution: string) => Promise<string>]>([
  ["a link that is cut off", async (solution) => (await linkTo(solution)).slice(0, -9)],
  ["a link with a damaged task", (solution) => linkTo(withTask(solution, "title A\nnonsense\n"))],
])("%s leaves neither the verdict nor the run of the solution before it", async (_, damage) => {
  const solution = withTask(await runOf("crash S1\n"), TASK);
  const { tab, connection } = await open(solution);
  await tab.go(await damage(solution));
  expect([connection.story, connection.notice?.text]).toEqual([null, expect.stringContaining("damaged")]);
  expect(viewOf(connection).frame.nodes[0]?.status).toBe("up");

  await tab.move(-1);
  expect([connection.story?.task?.shared?.solved, connection.notice]).toEqual([true, null]);
});

test("a damaged link leaves a student's own solution", async () => {
  const { tab, connection } = await solveHomework();
  await tab.go((await linkTo(TASK)).slice(0, -9));
  expect(connection.story?.task?.attempt.is).toBe("solved");
});

test.each(["a solution", "a lesson"])("the warning about one replay is gone when %s opens", async (next) => {
  const run = await runOf("crash S1\n");
  const { tab, connection } = await open(
    withTask(JSON.stringify({ ...JSON.parse(run), fingerprint: "1".repeat(16) }), TASK),
  );
  expect(connection.notice?.text).toContain("Not the run that was recorded");
  await tab.go(next === "a lesson" ? "#story=raft/election" : await linkTo(withTask(run, TASK)));
  expect(connection.notice).toBeNull();
});

/** Opens the handout, and crashes the server with this number. */
async function attemptHomework(node: number) {
  const student = await open(await splitbrain.storyAsHomework(TASK));
  await student.connection.act({ do: "crash", node });
  await student.story.checkTask();
  return student;
}

const solveHomework = () => attemptHomework(0);

test.each(["before its last action", "at the start of the run"])(
  "a solved task stays solved after a reload %s",
  async (where) => {
    const { tab, connection, story } = await solveHomework();
    const solution = story.task?.solution ?? expect.unreachable();
    await (where === "before its last action" ? connection.stepBack() : connection.seek(0, 0));
    await tab.reload();
    await tab.workspace.story?.checkTask();
    expect(tab.workspace.story?.task?.solution).toEqual(solution);
    expect(tab.workspace.isOnScreen).toBe(false);
  },
);

test.each([
  [0, "solved"],
  [1, "tried"],
])("after free play and a reload, the task is as the student left it (%#)", async (node, state) => {
  const { tab, connection } = await attemptHomework(node);
  const statuses = () => viewOf(tab.workspace.connection).frame.nodes.map(({ status }) => status);
  const left = statuses();
  connection.leaveStory();
  expect(await connection.act({ do: "crash", node: 2 })).toBe(true);
  await tab.reload();

  const waiting = tab.workspace.connection.waitingStory ?? expect.unreachable();
  expect([statuses()[2], waiting.resumeLabel(viewOf(tab.workspace.connection))]).toEqual(["down", "Back to the task"]);
  await waiting.resume();
  await waiting.checkTask();
  expect([tab.workspace.story?.task?.attempt.is, statuses()]).toEqual([state, left]);
});

test.each(["a demonstration", "the story of a rule"])(
  "a solved task still waits after %s in free play",
  async (trip) => {
    const { tab, connection, story } = await solveHomework();
    connection.leaveStory();
    if (trip === "a demonstration") {
      await tab.press({ place: "mapreduce", name: "straggler", stop: 1 });
      expect(connection.story?.demonstration?.name).toBe("straggler");
      await tab.press(null);
    } else {
      await tab.go("#story=without/one-vote-a-term");
      expect(connection.story?.rule).toBe("one-vote-a-term");
      await connection.reopenPreviousRun();
    }

    await connection.waitingStory?.resume();
    expect([connection.story === story, story.task?.attempt.is]).toEqual([true, "solved"]);
  },
);

test.each(["challenges/no-leader", "raft/election", "protocols/paxos"])(
  "stepping back at the start of the task of %s keeps the task, and Play returns to its start",
  async (name) => {
    saveProgress({ bookmarks: new Map() });
    const { tab, connection } = await start(`#story=${name}`);
    const story = connection.story ?? expect.unreachable(connection.notice?.text);
    const goal = story.goal ?? expect.unreachable();
    await story.seek(story.stops.length);
    await story.arrive();
    await (story.fillsScreen ? story.beginTask() : story.checkTask());
    await connection.stepBack();
    await connection.stepBack();
    expect(cardOf(story, viewOf(connection))).toMatchObject({ shows: "task", paragraphs: [] });
    expect(tab.workspace.isQuiet).toBe(false);

    expect(await connection.act({ do: "crash", node: 0 })).toBe(false);
    expect(connection.notice?.text).toContain("The task begins later");
    connection.toggle();
    await rest(connection);
    expect(viewOf(connection).frame.moment).toMatchObject({ at: goal.at, step: goal.step });
    expect(cardOf(story, viewOf(connection)).shows).toBe("task");
  },
);

test("homework and a story outside the course begin no lesson", async () => {
  saveProgress({ done: new Map(), bookmarks: new Map(), last: null });
  await solveHomework();
  const list = await listing();
  expect([progress().done.size, lessonToResume(list, progress())]).toEqual([1, null]);

  const after = (name: string) => lessonToResume(list, { ...progress(), done: new Map([[name, null]]) });
  expect(after("demonstrations/straggler")).toBeNull();
  expect(after("raft/election")).not.toBeNull();
});

test("a solution of one of our lessons is known as that", async () => {
  const { story } = await start("#story=raft/election").then(({ connection }) => connection);
  const solution = await asSolution(story?.context.listed ?? expect.unreachable(), story?.goal?.solution ?? "");
  expect((await open(solution)).story.task?.shared).toMatchObject({ solved: true, against: "lesson" });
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

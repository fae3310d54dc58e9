import type { Goal, TaskVerdict } from "@splitbrain/shared/internal/extras.js";
import { beforeEach, expect, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import type { ListedStory } from "../src/engine/stories.js";
import { OpenStory } from "../src/features/lessons/open-story.js";
import { checkTask } from "../src/features/lessons/program.js";
import { finish } from "../src/ui/progress.js";

vi.mock("../src/features/lessons/program.js", () => ({ checkTask: vi.fn() }));
vi.mock("../src/ui/progress.js", () => ({ finish: vi.fn() }));

/** A saved run that holds its own verdict. */
const run = (state: TaskVerdict["state"]) => JSON.stringify({ state, spent: 1, due: null });

beforeEach(() => {
  vi.resetAllMocks();
  vi.mocked(checkTask).mockImplementation(async (_, savedRun) => JSON.parse(savedRun));
});

function challenge(attempt: TaskVerdict["state"]): OpenStory {
  let step = 0;
  const openStory = (story: OpenStory, savedRun: string) =>
    Object.assign(connection, {
      story,
      view: { frame: { moment: { at: 0, step: step++ } } },
      savedRun: () => savedRun,
    });
  const deferPlayback = () => ({ playTo() {} });
  const connection = { openStory, deferPlayback, pause() {}, refresh() {} } as unknown as Connection;
  const end = { at: 0, step: 0 };
  const goal = { ...end, solution: run("solved") } as Goal;
  const story = new OpenStory(
    connection,
    { title: "", paper: "", panel: null, stops: [], questions: [], take: null, goal, end, script: run("open") },
    { listed: { name: "a" } as ListedStory, lesson: null, next: null },
  );
  openStory(story, run(attempt));
  return story;
}

test("the user's own solution is saved in the progress", async () => {
  await challenge("solved").checkTask();
  expect(finish).toHaveBeenCalledWith("a", 1);
});

test("a solution that is opened during a check is not credited to the user", async () => {
  const story = challenge("open");
  await Promise.all([story.checkTask(), story.task?.showSolution()]);
  expect(finish).not.toHaveBeenCalled();
});

test("a late verdict does not apply to the next attempt", async () => {
  const story = challenge("solved");
  await Promise.all([story.checkTask(), story.task?.again()]);
  expect(story.task?.judged?.state).toBe("open");
});

test("a paused run is checked once, however often its card is drawn", async () => {
  const story = challenge("open");
  await story.checkTask();
  await story.checkTask();
  expect(checkTask).toHaveBeenCalledOnce();
});

test("a solution that was shown before a reload is not credited to the user", async () => {
  const before = challenge("open");
  await before.task?.showSolution();
  const story = challenge("solved");
  story.restore(before.suspend(), story.end);
  await story.checkTask();
  expect(finish).not.toHaveBeenCalled();
});

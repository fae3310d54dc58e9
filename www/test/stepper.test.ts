// Back, Next, Again and "Try it yourself" in the lessons. demonstrations.test.ts has the tour.

import { countActionsAfter } from "@splitbrain/shared/saved-run.js";
import { expect, test } from "vitest";
import { course } from "../build/course.js";
import { ruleStories } from "../build/rule-stories.js";
import { StoryNavigation } from "../src/app/narration/story-navigation.js";
import type { Workspace } from "../src/app/workspace.js";
import { listedAs } from "../src/engine/stories.js";
import { cardOf } from "../src/features/lessons/card.js";
import { openStory } from "../src/features/lessons/contents.js";
import type { OpenStory } from "../src/features/lessons/open-story.js";
import { progress, saveProgress } from "../src/ui/progress.js";
import { advance, connect, viewOf } from "./connection.js";
import { idle, rest } from "./demonstrating.js";
import { start } from "./reader.js";

type Reader = Awaited<ReturnType<typeof start>>;

const { stories } = course();
const storyNamed = (name: string) => stories.find((story) => story.name === name) ?? expect.unreachable(name);
const subjectsAtStops = ({ spotlights }: OpenStory) => spotlights.map(({ subjects }) => subjects);
const hasProtocol = ({ text }: { text: string }) => /^(protocol|program) /m.test(text);

async function read(name: string, layout?: "column") {
  saveProgress({ done: new Map(), bookmarks: new Map() });
  const reader = await start(`#story=${name}`, layout);
  return { ...reader, story: reader.connection.story ?? expect.unreachable(reader.connection.notice?.text) };
}

/** Presses Next to the end, with the first answer to each question. Returns what the screen has shown. */
async function readToEnd({ connection, navigation, next }: Reader): Promise<string[]> {
  const shown: string[] = [];
  for (;;) {
    await connection.story?.arrive();
    await idle(connection);
    navigation.recordProgress();
    const { text, question, given } = navigation.slide ?? expect.unreachable();
    shown.push(given?.isKnown ? `verdict on ${text}` : (text ?? ""));
    expect(shown.length).toBeLessThan(40);
    if (navigation.isAtEnd) return shown;
    if (question) {
      shown.push(question.text);
      expect(navigation.stops?.next).toMatchObject({ label: "See what happens", go: null });
      connection.story?.pick(0);
    }
    await next();
  }
}

const NAMES = [
  ...stories.filter((story) => !hasProtocol(story)).map(({ name }) => name),
  ...ruleStories().flatMap(({ rule }) => [`without/${rule}`, `with/${rule}`]),
];

test.for(NAMES)("Next shows all of %s on the screen, and Back returns to its beginning", async (name) => {
  const reader = await read(name);
  const { tab, connection, navigation, press, next, story } = reader;
  if (story.isTask(viewOf(connection))) {
    expect([story.questions, story.stops.length, tab.workspace.isOnScreen]).toEqual([[], 1, false]);
    return;
  }

  const first = navigation.slide?.text;
  const shown = await readToEnd(reader);
  const paragraphs = [...new Set(story.stops.flatMap((stop) => stop.paragraphs))];
  expect([...new Set(shown)].filter((text) => paragraphs.includes(text))).toEqual(paragraphs);
  for (const { text } of story.questions) expect(shown[shown.indexOf(text) + 1]).toBe(`verdict on ${text}`);
  if (story.closingTakeaway) expect(shown.at(-1)).toBe(story.take);
  expect(shown.filter((text) => text === story.take)).toHaveLength(story.take ? 1 : 0);
  expect([tab.workspace.isOnScreen, navigation.stops?.position]).toEqual([true, story.stops.length]);
  expect(progress().done.has(name), "the tick").toBe(!story.goal && !story.context.listed?.shownRule);

  for (let presses = 0; navigation.stops?.back; presses++) {
    expect(presses).toBeLessThan(40);
    await press(navigation.stops.back);
  }
  expect([navigation.stops?.position, navigation.slide?.text]).toEqual([1, first]);

  if (!story.goal) return;
  await readToEnd(reader);
  expect(navigation.stops?.next?.label).toBe("Your task");
  await next();
  expect([story.isTask(viewOf(connection)), tab.workspace.isOnScreen]).toEqual([true, false]);
});

test.for(stories.filter(hasProtocol).map(({ name }) => name))(
  "%s keeps its column, with the same stepper",
  async (name) => {
    const { tab, connection, navigation, next, story } = await read(name, "column");
    expect(tab.workspace.isOnScreen).toBe(false);
    for (let presses = 0; navigation.stops?.next && !navigation.isAtEnd; presses++) {
      expect(presses).toBeLessThan(40);
      if (navigation.slide?.question) story.pick(0);
      await next();
      await story.arrive();
    }
    expect(story.goal ? story.isTask(viewOf(connection)) : story.isOver(viewOf(connection))).toBe(true);
  },
);

test("Try it yourself in a lesson leaves out its later faults, and the lesson waits", async () => {
  const { tab, connection, navigation, press, next } = await read("raft/election&stop=2");
  await press(navigation.stops?.tryIt);
  expect([tab.workspace.isOnScreen, connection.playsOn]).toEqual([false, true]);
  connection.pause();
  await advance(connection, 5_000_000);
  expect(viewOf(connection).frame.nodes[2]).toMatchObject({ status: "up", server: { role: "leader", term: 1 } });

  expect(navigation.stops?.next?.label).toBe("Back to stop 2");
  await next();
  expect([tab.workspace.isOnScreen, navigation.stops?.position]).toEqual([true, 2]);
});

test("Try it yourself in the column leaves out the later faults too", async () => {
  const { connection, navigation, press } = await read(stories.find(hasProtocol)?.name ?? "", "column");
  const { step } = viewOf(connection).frame.moment;
  expect(countActionsAfter(await connection.savedRun(), step)).toBeGreaterThan(0);
  await press(navigation.stops?.tryIt);
  expect(countActionsAfter(await connection.savedRun(), step)).toBe(0);
});

test("quick presses stop at a question and at its verdict, Again replays the answer, and Back asks again", async () => {
  const { connection, navigation, press, next, story } = await read("raft/election&stop=2");
  for (let i = 0; i < 4; i++) navigation.stops?.next?.go?.();
  await next();
  const question = navigation.slide?.question;
  expect(question).toBe(story.questions[1]);

  story.pick(0);
  await next();
  expect([navigation.slide?.text, navigation.slide?.given?.isKnown]).toEqual([question?.text, false]);
  await next();
  expect(navigation.stops?.next?.label).toBe("Continue");

  await press(navigation.stops?.again);
  expect([viewOf(connection).now, connection.playing]).toEqual([question?.at, true]);
  await rest(connection);
  expect(viewOf(connection).now).toBe(question?.answeredAt);
  await press(navigation.stops?.back);
  expect(navigation.slide?.question).toBe(question);
});

test("the address of a stop opens its question, also if that moment has the answer already", async () => {
  const { navigation, story } = await read("raft/figure-8-d&stop=3");
  expect(navigation.slide?.question).toBe(story.questions[0]);
});

test("a reload keeps the reader at the last stop, or at the task", async () => {
  const { tab } = await read("raft/election&stop=5");
  await tab.reload();
  expect(tab.workspace.isOnScreen).toBe(true);
  await tab.workspace.story?.beginTask();
  await tab.reload();
  expect(tab.workspace.isOnScreen).toBe(false);
});

const ANSWER_AT_ONCE = `title At once
servers 3
until a leader
> Before.
question Is there a leader?
answer Yes: a leader
answer No: no leader
answered
> There is a leader.
wait 1 s
> Later.
`;

test("a paragraph that tells the answer follows the verdict, although it has the moment of the question", async () => {
  const reader = await read("raft/election");
  await openStory(reader.connection, listedAs(ANSWER_AT_ONCE));
  expect(await readToEnd(reader)).toEqual([
    "Before.",
    "Is there a leader?",
    "verdict on Is there a leader?",
    "There is a leader.",
    "Later.",
  ]);
});

const SET_UP = "crash S1\nwait 1 s\n> Set-up.\ngoal Stop S2.\nreach S2 crashed\nallow crash 1\nsolution\ncrash S2\n";
const POINT = "title Point\nservers 3\n> Start.\nuntil a leader\n> A leader.\n";
const QUESTION = "question Any?\nanswer Yes: a leader\nanswer No: no leader\nanswered\n";

test.for([
  { question: "", slides: [] },
  { question: QUESTION, slides: ["Any?", "verdict on Any?"] },
])("a takeaway stands at the stop of its line, and not over the task's set-up (%#)", async ({ question, slides }) => {
  const reader = await read("raft/election");
  const { connection, navigation, press } = reader;
  await openStory(connection, listedAs(`${POINT}${question}take The point.\n${SET_UP}`));
  expect(await readToEnd(reader)).toEqual(["Start.", "A leader.", ...slides, "The point.", "Set-up."]);

  await press(navigation.stops?.back);
  expect(navigation.slide).toEqual({ text: "The point.", label: "Takeaway" });
  expect(viewOf(connection).frame.nodes[0]?.status).toBe("up");
});

test("in an author's page, the column has the takeaway at its stop, and not at the end", async () => {
  const connection = connect();
  await openStory(connection, listedAs(`${POINT}take The point.\n${SET_UP}`));
  const story = connection.story ?? expect.unreachable();
  const takeaways = [];
  do {
    await story.arrive();
    const card = cardOf(story, viewOf(connection));
    takeaways.push(card.shows === "stop" ? card.take : story.closingTakeaway);
  } while (story.advance());
  expect(takeaways).toEqual([null, "The point.", null]);
});

test.for(stories.filter(({ text }) => /^(show|picture) /m.test(text)))(
  "in an author's page, $name has the column, and the picture, subjects and stops that it has in the laboratory",
  async (listed) => {
    const [element, laboratory] = [connect(), Object.assign(connect(), { place: "lesson" })];
    saveProgress({ bookmarks: new Map() });
    for (const connection of [element, laboratory]) await openStory(connection, listed);
    const story = element.story ?? expect.unreachable();

    expect(story.fillsScreen).toBe(false);
    expect(story.shows).toEqual(laboratory.story?.shows);
    expect(subjectsAtStops(story)).toEqual(subjectsAtStops(laboratory.story ?? expect.unreachable()));
    expect([story.stops, story.questions]).toEqual([laboratory.story?.stops, laboratory.story?.questions]);
  },
);

test("in an author's page, the text of a lesson fills the element only as the author's own story", async () => {
  const connection = connect();
  await openStory(connection, listedAs(storyNamed("raft/figure-7").text));
  expect(connection.story?.fillsScreen).toBe(true);
});

test("in an author's page, a lesson's subjects stop choosing the picture when it is the reader's turn", async () => {
  saveProgress({ bookmarks: new Map() });
  const connection = connect();
  const subjects = () => connection.story?.subjectsToDraw(viewOf(connection));

  await openStory(connection, storyNamed("raft/figure-7"));
  expect(subjects()).toContainEqual(expect.objectContaining({ is: "entries" }));
  connection.story?.leave();
  expect(subjects()).toEqual([]);

  await openStory(connection, storyNamed("challenges/figure-8"));
  expect(connection.story?.spotlights[0]?.ofStory).not.toEqual([]);
  expect(subjects()).toEqual([]);
});

test("in an author's page, Back is disabled at a verdict", async () => {
  saveProgress({ bookmarks: new Map() });
  const connection = connect();
  await openStory(connection, listedAs(ANSWER_AT_ONCE));
  const navigation = new StoryNavigation(
    { connection, place: null, presenter: { isOn: false } } as Workspace,
    "column",
  );
  connection.story?.reveal();
  expect(navigation.stops).toMatchObject({ back: null, next: { label: "Continue" } });
});

test("a lesson gets its tick if the reader goes back, and then plays to the end without Next", async () => {
  const { connection, navigation, press, next, story } = await read("raft/fast-backup");
  await next();
  await press(navigation.stops?.back);
  while (story.advance()) await story.arrive();
  await idle(connection);
  navigation.recordProgress();
  expect(progress().done.has("raft/fast-backup")).toBe(true);
});

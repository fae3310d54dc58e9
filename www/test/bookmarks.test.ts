// A reader's place in a lesson outlasts any change of that lesson.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { storyFirstRun } from "@splitbrain/shared/internal/engine.js";
import { describe, expect, test, vi } from "vitest";
import { course } from "../build/course.js";
import { listedAs, OWN_STORY } from "../src/engine/stories.js";
import { bookmarkOf, updateBookmark } from "../src/features/lessons/bookmarks.js";
import { openStory } from "../src/features/lessons/contents.js";
import { reopen } from "../src/features/lessons/linked.js";
import type { OpenStory } from "../src/features/lessons/open-story.js";
import RELEASED_LESSONS from "../src/features/lessons/released-lessons.json" with { type: "json" };
import { checksumOf, isBookmark, placesOf, type ReaderProgress } from "../src/model/bookmark.js";
import { answeredAt, askedAt, isSamePosition, type RunPosition, stopAt } from "../src/model/narration.js";
import { progress, saveBookmark } from "../src/ui/progress.js";
import { LESSONS_KEY } from "../src/ui/visitor.js";
import { connect, viewOf } from "./connection.js";

const listing = course();
vi.stubGlobal("fetch", async () => Response.json(listing));
// The page finds its own element, so it is the full application.
vi.stubGlobal("document", { querySelector: () => ({}) });

const lessonNamed = (name: string) => listing.stories.find((story) => story.name === name) ?? expect.unreachable(name);
const UNANSWERED: ReaderProgress = { answers: [], unread: null, hints: 0, isAtTask: false };

function storedFile(path: string) {
  return JSON.parse(readFileSync(join(import.meta.dirname, "../../tests/stored", path), "utf8"));
}

function releasedTexts(release: string): Map<string, string> {
  const stories: { name: string; text: string }[] = storedFile(`${release}/stories.json`);
  const lessons = stories.filter(({ name }) => listing.stories.some((lesson) => lesson.name === name));
  return new Map(lessons.map(({ name, text }) => [name, storyFirstRun(text)]));
}

async function open(name: string, text = lessonNamed(name).text) {
  const connection = Object.assign(connect(), { place: "lesson" });
  await openStory(connection, { name, text });
  return { connection, story: connection.story ?? expect.unreachable(), view: viewOf(connection) };
}

describe("a bookmark of releases 1.2 to 1.5", () => {
  async function moved(
    name: string,
    story: OpenStory,
    checksum: number,
    place: number[],
    reading: Partial<ReaderProgress>,
  ) {
    const [at = 0, step = 0] = place;
    saveBookmark(name, { ...UNANSWERED, ...reading, at, step, checksum });
    return (await bookmarkOf(name, story)) ?? expect.unreachable(`the bookmark at ${place} is lost`);
  }

  test.for(Object.entries(RELEASED_LESSONS))("in %s keeps its stop, verdict or task", async ([name, versions]) => {
    const { story } = await open(name);
    const today = placesOf(story);

    for (const { checksums, places } of versions) {
      const move = moved.bind(null, name, story, checksums[0] ?? 0);
      const indexes: number[] = [];
      for (const [at = 0, step = 0, paragraph] of places.stops) {
        const bookmark = await move([at, step], {});
        const index = story.stops.findIndex((stop) => isSamePosition(stop, bookmark));
        const isStillShown = today.stops.some((stop) => stop.slice(2).includes(paragraph ?? -1));
        if (isStillShown) expect(today.stops[index]?.slice(2)).toContain(paragraph);
        indexes.push(index);
      }
      expect(indexes).not.toContain(-1);
      expect(indexes).toEqual(indexes.toSorted((one, other) => one - other));

      for (const [index, question] of places.questions.entries()) {
        const bookmark = await move(question.slice(2), { answers: [[index, question[4] ?? 0]], unread: index });
        const asked = story.questions[bookmark.unread ?? -1] ?? expect.unreachable(`question ${index} is lost`);
        expect(bookmark).toMatchObject(answeredAt(asked));
        expect(asked.choices[bookmark.answers[0]?.[1] ?? -1]?.right).toBe(true);
      }
      expect(await move(places.end, { isAtTask: true, hints: 1 })).toMatchObject({ ...story.end, hints: 1 });
    }
  });

  test.for(["7bd9b374", "a4a88454", "856c160b", "ada85b7a"])("that release %s has written opens", async (release) => {
    const { bookmarks } = JSON.parse(storedFile(`${release}/storage.json`)[LESSONS_KEY]);
    expect(bookmarks).not.toEqual([]);
    for (const [name, bookmark] of bookmarks) {
      saveBookmark(name, bookmark);
      const { story, view } = await open(name);
      expect(story.isUntouched(view)).toBe(false);
      expect(story.reading.answers).toEqual(bookmark.answers);
    }
  });

  test("is dropped if no release has had its checksum", async () => {
    saveBookmark("raft/election", { ...UNANSWERED, at: 385_554, step: 17, checksum: 7 });
    const { story, view } = await open("raft/election");
    expect(story.isUntouched(view)).toBe(true);
  });
});

describe("a bookmark of today", () => {
  const NAME = "raft/election";
  const QUESTION = "question Who leads?\nanswer Nobody: no leader\nanswer A server: a leader\nwait 1 s\nanswered\n";
  const TEXT = `title T\nseed 1\n> One.\nuntil a leader\n> Two.\nwait 1 s\n> Three.\nwait 1 s\n${QUESTION}wait 1 s\n> Four.\n`;

  /** Makes a bookmark in `TEXT`, and opens the lesson after the `edits`. */
  async function reopened(
    placeIn: (story: OpenStory) => RunPosition | undefined,
    edits: string[][],
    reading = UNANSWERED,
  ) {
    saveBookmark(NAME, null);
    const { connection, story } = await open(NAME, TEXT);
    const place = placeIn(story) ?? expect.unreachable();
    story.restore(reading, place);
    await connection.seek(place.at, place.step);
    updateBookmark(story, viewOf(connection));
    expect(isBookmark(JSON.parse(JSON.stringify(progress().bookmarks.get(NAME))))).toBe(true);

    const edited = edits.reduce((text, [before = "", after = ""]) => text.replace(before, after), TEXT);
    expect(edited).not.toBe(TEXT);
    return open(NAME, edited);
  }

  const OTHER_RUN = ["seed 1", "seed 2"];
  const NEW_STOP = ["> One.\n", "> Zero.\nwait 1 ms\n> One.\n"];
  const REWORDED = ["Three", "Drei"];

  test.for([
    ["has another run", [OTHER_RUN], "Three."],
    ["has a new stop", [NEW_STOP, OTHER_RUN], "Three."],
    ["has lost an earlier stop", [["> Two.\n", ""]], "Three."],
    ["is reworded", [REWORDED, ["> Two.\n", ""]], "Drei."],
    ["is reworded, with a new stop and another run", [REWORDED, NEW_STOP, OTHER_RUN], "Drei."],
    ["has lost that stop", [["> Three.\n", ""]], "Four."],
  ] as [string, string[][], string][])("finds its stop in a lesson that %s", async ([, edits, text]) => {
    const { story, view } = await reopened(({ stops }) => stops[2], edits);
    expect(story.stops[stopAt(story.stops, view.frame.moment)]?.paragraphs).toEqual([text]);
  });

  test("finds a question between two stops", async () => {
    const { story, view } = await reopened(({ questions }) => questions.map(askedAt)[0], [NEW_STOP, OTHER_RUN]);
    expect(story.asked(view)?.text).toBe("Who leads?");
  });

  const atVerdict = (edits: string[][]) =>
    reopened(({ questions }) => questions.map(answeredAt)[0], edits, { ...UNANSWERED, answers: [[0, 1]], unread: 0 });

  test("keeps an answer with its question, if another is asked before it", async () => {
    const { story, view } = await atVerdict([["> Two.\n", `> Two.\n${QUESTION.replace("Who leads", "And now")}`]]);
    expect(story.verdict(view)).toMatchObject({ question: { text: "Who leads?" }, answer: 1 });
  });

  test.for([
    [
      "the choices have changed places",
      ["Nobody: no leader\nanswer A server: a leader", "A server: a leader\nanswer Nobody: no leader"],
    ],
    ["the question is gone", [QUESTION, ""]],
  ] as [string, string[]][])("drops an answer if %s", async ([, edit]) => {
    const { story, view } = await atVerdict([edit]);
    expect(story.reading.answers).toEqual([]);
    expect(story.paragraphs(view)).toEqual(["Three."]);
  });
});

describe("a session", () => {
  async function reloaded(listed: { name: string; text: string }, hasName: boolean) {
    const before = connect();
    await openStory(before, listed);
    const run = { script: await before.savedRun(), at: 0, step: 0, programs: null };

    const after = connect();
    await reopen(after, { run, story: listed.text, reading: hasName ? before.story?.suspend() : undefined });
    return after.story?.context;
  }

  test.for([
    ["7bd9b374", "raft/split-vote-rule-off"],
    ["7bd9b374", "raft/consistency-check-rule-off"],
  ])("of release %s goes on in %s with the text of its run", async ([release = "", name = ""]) => {
    const text = releasedTexts(release).get(name) ?? expect.unreachable();
    expect(text).not.toBe(lessonNamed(name).text);
    expect(await reloaded(listedAs(text), false)).toMatchObject({ listed: { name, text }, isInCatalogue: true });
  });

  test.for(["7bd9b374", "ada85b7a"])("of release %s has a text that is known", (release) => {
    const known = new Set(Object.values(RELEASED_LESSONS).flatMap((all) => all.flatMap(({ checksums }) => checksums)));
    const texts = [...releasedTexts(release)];
    expect(texts).not.toEqual([]);
    expect(texts.filter(([, text]) => !known.has(checksumOf(text)))).toEqual([]);
  });

  test.for(["7bd9b374", "ada85b7a"])("that release %s has written is still about its lesson", async (release) => {
    const session = JSON.parse(storedFile(`${release}/session.json`)["splitbrain.run/lesson"]);
    const connection = connect();
    await reopen(connection, session);
    expect(`#story=${connection.story?.context.listed?.name}`).toBe(session.hash);
    expect(connection.story?.reading.answers).toEqual(session.reading.answers);
    expect(viewOf(connection).frame.moment).toMatchObject({ at: session.run.at, step: session.run.step });
  });

  test("of today keeps the name of its lesson, whatever the lesson's text is by then", async () => {
    const listed = { name: "raft/election", text: "title An earlier text\n> One.\n" };
    expect(await reloaded(listed, true)).toMatchObject({ listed, isInCatalogue: true });
  });

  test.for([true, false])("does not take an edited lesson for ours (with a name: %s)", async (hasName) => {
    const edited = listedAs(lessonNamed("raft/election").text.replace("> ", "> Mine. "));
    expect(await reloaded(edited, hasName)).toMatchObject({ listed: { name: OWN_STORY }, isInCatalogue: false });
  });
});

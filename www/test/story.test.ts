import type { Question } from "@splitbrain/shared/internal/extras.js";
import { describe, expect, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import type { CatalogueStory } from "../src/engine/stories.js";
import { bookmarkOf, updateBookmark } from "../src/features/lessons/bookmarks.js";
import { isChallenge, type Lesson, lessons, lessonToContinue } from "../src/features/lessons/contents.js";
import { OpenStory } from "../src/features/lessons/open-story.js";
import { nextPosition, stopAt } from "../src/model/narration.js";
import type { View } from "../src/model/view.js";
import { finish, isStarted, parse } from "../src/ui/progress.js";

const listed = (name: string, more: Partial<CatalogueStory> = {}): CatalogueStory => ({
  name,
  title: name,
  paper: "§5.2",
  firstParagraph: "",
  questions: 1,
  goal: "",
  minutes: 1,
  text: "> Some words.",
  ...more,
});

const stop = (at: number, step: number, text: string) => ({
  at,
  step,
  paragraphs: [text],
  subjects: [],
  mentioned: [],
});

describe("the stops of a story", () => {
  const all = [stop(0, 0, "One."), stop(5, 3, "Two."), stop(5, 4, "Three."), stop(9, 7, "Four.")];

  test("a moment belongs to the last stop that it has reached", () => {
    const at = (at: number, step: number) => stopAt(all, { at, step });
    expect([at(0, 0), at(4, 2), at(5, 2), at(5, 3), at(5, 4), at(8, 6), at(9, 7), at(20, 9)]).toEqual([
      0, 0, 0, 1, 2, 2, 3, 3,
    ]);
  });
  test("the next place is the nearest one in the future", () => {
    expect(nextPosition([...all].reverse(), { at: 5, step: 3 })).toMatchObject({ at: 5, step: 4 });
    expect(nextPosition(all, { at: 9, step: 7 })).toBeNull();
  });
});

describe("an open story", () => {
  const question: Question = {
    at: 10,
    step: 1,
    text: "Who?",
    choices: [
      { text: "S1", right: false, why: null },
      { text: "S2", right: true, why: null },
    ],
    answeredAt: 30,
    answeredStep: 3,
    decidedStep: 2,
  };
  const expected = {
    title: "T",
    paper: "P",
    panel: null,
    stops: [stop(10, 1, "It begins."), stop(40, 4, "It has happened."), stop(50, 5, "It has happened.")],
    questions: [question],
    take: null,
    goal: null,
    end: { at: 50, step: 5 },
    script: "",
  };
  /** A connection that goes where it is told to play to. */
  const opened = () => {
    const moments: number[] = [];
    const connection = { playing: false } as unknown as Connection;
    const stand = (at: number, step: number) => {
      const moment = { at, step, branch: 0 };
      const end = (connection.view?.frame.end.step ?? 0) > step ? connection.view?.frame.end : moment;
      Object.assign(connection, { view: { frame: { moment, end } } });
    };
    const playTo: Connection["playTo"] = (at, step) => {
      moments.push(at);
      stand(at, step ?? 0);
    };
    Object.assign(connection, { playTo });
    stand(10, 1);
    const story = new OpenStory(connection, expected, {
      listed: listed("a"),
      isInCatalogue: true,
      lesson: null,
      next: null,
    });
    return { connection, story, moments, stand, view: () => connection.view as View };
  };

  test("has a bookmark from its first answer until it is finished", async () => {
    vi.stubGlobal("document", { querySelector: () => null });
    const { story, view } = opened();
    updateBookmark(story, view());
    expect(isStarted("a")).toBe(false);
    story.pick(1);
    story.advance();
    updateBookmark(story, view());
    expect(await bookmarkOf("a", story)).toMatchObject({ answers: [[0, 1]], unread: 0, at: 30 });
    finish("a", null);
    expect(isStarted("a")).toBe(false);
  });
  test("does not ask below the answer if an earlier release has kept only its run", () => {
    const { story, stand, view } = opened();
    stand(30, 3);
    story.restore({}, view().frame.moment);
    expect(story.asked(view())).toBeNull();
  });
  test("still knows after a reload that its run was changed", () => {
    const before = opened().story;
    before.acted();
    const { story, view } = opened();
    story.restore(before.suspend(), view().frame.moment);
    expect(story.isFollowed(view())).toBe(false);
  });
  test("a right answer gets its verdict, and then the words that explain it", () => {
    const { story, moments, view } = opened();
    expect(story.asked(view())).toBe(question);
    story.pick(1);
    expect(story.advance()).toBe(true);
    expect(story.verdict(view())).toMatchObject({ answer: 1 });
    story.advance();
    expect(moments).toEqual([30, 40]);
    expect(story.answered(view())).toEqual({ question, answer: 1, stop: 0, isKnown: true });
    expect(story.asked(view())).toBeNull();
  });
  test("after a wrong answer playing stops where the run has given the answer, and the verdict stays when the user goes back", () => {
    const { story, moments, view, stand } = opened();
    story.pick(0);
    story.advance();
    expect(moments).toEqual([30]);
    stand(20, 2);
    expect(story.answered(view())).toEqual({ question, answer: 0, stop: 0, isKnown: true });
    story.advance();
    story.advance();
    expect(moments).toEqual([30, 40, 50]);
    expect(story.isOver(view())).toBe(true);
    expect(story.advance()).toBe(false);
  });
  test("a question may be skipped, and is not asked once its answer has passed", () => {
    const { story, moments, view, stand } = opened();
    story.pick(0);
    story.reveal();
    expect(moments).toEqual([30]);
    expect(story.answered(view())).toEqual({ question, answer: null, stop: 0, isKnown: true });
    const other = opened();
    other.stand(31, 3);
    expect(other.story.asked(other.view())).toBeNull();
    stand(10, 1);
    expect(story.asked(view())).toBeNull();
  });
  test("an act in the middle leaves the story", () => {
    const { story, view, stand } = opened();
    story.acted();
    expect(story.isFollowed(view())).toBe(false);
    expect(story.asked(view())).toBeNull();
    expect(story.advance()).toBe(false);
    // What the story would have told later is not about this run.
    const played = story.stopAt(view());
    stand(51, 6);
    expect(story.stopAt(view())).toBe(played);
    const done = opened();
    done.stand(51, 6);
    done.story.acted();
    expect(done.story.isFollowed(done.view())).toBe(true);
    stand(10, 1);
  });
});

describe("the course", () => {
  const course = [
    { system: "Raft", title: "One", about: "", lessons: ["a", "b", "gone"] },
    { system: "Raft", title: "Two", about: "", lessons: ["c"] },
  ];
  const all = lessons({ course, stories: ["a", "b", "c", "d"].map((name) => listed(name)) });
  const next = (...done: string[]) =>
    lessonToContinue(all, { ...parse(null), done: new Map(done.map((name) => [name, null])) })?.story.name;

  test("goes on with the first lesson that is not done", () => {
    expect(all.map(({ story, number }: Lesson) => `${story.name}${number}`)).toEqual(["a1", "b2", "c1"]);
    expect(next()).toBe("a");
    expect(next("b")).toBe("a");
    expect(next("a", "c")).toBe("b");
    expect(next("a", "b", "c")).toBeUndefined();
  });
  test("prefers the latest half-done lesson, and then the one that was opened last", () => {
    const bookmark = { answers: [[0, 1]], unread: null, hints: 0, at: 5, step: 1, checksum: 7 };
    const chosen = (stored: object) => lessonToContinue(all, parse(JSON.stringify(stored)))?.story.name;
    expect(chosen({ last: "a", bookmarks: ["c", "b", "d"].map((name) => [name, bookmark]) })).toBe("b");
    expect(chosen({ last: "c" })).toBe("c");
    expect(chosen({ last: "c", done: [["c", null]] })).toBe("a");
  });
  test("a story with a task and no question is a challenge", () => {
    expect(isChallenge(listed("a", { questions: 0, goal: "Do it." }))).toBe(true);
    expect(isChallenge(listed("a", { goal: "Do it." }))).toBe(false);
  });
});

test("damaged progress is read as far as it is sound", () => {
  const none = { done: new Map(), bookmarks: new Map(), last: null, quiz: false };
  for (const text of [null, "", "{", "null", "7", '"x"', "[]", "{}", '{"done":{"a":1},"last":3,"quiz":"yes"}'])
    expect(parse(text)).toEqual(none);
  const text =
    '{"done":[["a",2],["b",null],["c"],["d","2"],7,null,[3,4]],"bookmarks":[["e",{"at":1}],["f"],7],"last":"a","quiz":true}';
  expect(parse(text)).toEqual({
    done: new Map([
      ["a", 2],
      ["b", null],
    ]),
    bookmarks: new Map(),
    last: "a",
    quiz: true,
  });
});

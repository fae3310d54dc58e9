// Stored bookmarks count the stops, choices and hints of our lessons, so an edit of a lesson keeps those.

import init, * as engine from "splitbrain/extras";
import initScript, { run as interpret, runProtocol } from "splitbrain/script";
import { expect, test } from "vitest";
import bookmarked from "../build/bookmarked-lessons.json" with { type: "json" };
import { course } from "../build/course.js";
import { stopsOfStory } from "../src/model/narration.js";

await Promise.all([init(), initScript()]);
engine.setProtocolInterpreter(runProtocol);
engine.setInterpreter(interpret);

const TIMEOUT_MS = 120_000;
const { stories } = course();

for (const [name, { stops, answers, hints }] of Object.entries(bookmarked))
  test(`${name} has the stops, answers and hints that stored bookmarks count`, { timeout: TIMEOUT_MS }, () => {
    const { text } = stories.find((one) => one.name === name) ?? expect.unreachable(name);
    const story = engine.story(text, true);
    expect({
      stops: stopsOfStory(story).length,
      answers: story.questions.map(({ choices }) => choices.map(({ right }) => right)),
      hints: story.goal?.hints.length ?? null,
    }).toEqual({ stops, answers, hints });
  });

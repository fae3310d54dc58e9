// Programs and elements open our lessons by name, and bookmarks count their stops, choices and hints. So an edit of a
// lesson keeps those as release 856c160b has them.

import init, * as engine from "splitbrain/extras";
import initScript, { run as interpret, runProtocol } from "splitbrain/script";
import { expect, onTestFinished, test } from "vitest";
import { course } from "../build/course.js";
import released from "../build/bookmarked-lessons.json" with { type: "json" };
import { stopsOfStory } from "../src/model/narration.js";

await Promise.all([init(), initScript()]);
engine.setProtocolInterpreter(runProtocol);
engine.setInterpreter(interpret);

const TIMEOUT_MS = 120_000;
const { stories } = course();

function leadersAtStops(story: engine.Story): string[] {
  const run = engine.Playground.fromScript(story.script, [], true);
  onTestFinished(() => run.free());
  return stopsOfStory(story).map(({ at, step }) => {
    run.seek(at, step, TIMEOUT_MS);
    const leaders = run.frame().nodes.filter(({ status, server }) => status !== "down" && server?.role === "leader");
    return leaders.map(({ name }) => name).join(" ");
  });
}

for (const [name, { leaders, answers, hints }] of Object.entries(released))
  test(`the stops, leaders, answers and hints are as released in ${name}`, { timeout: TIMEOUT_MS }, () => {
    const { text } = stories.find((one) => one.name === name) ?? expect.unreachable(name);
    const story = engine.story(text, true);
    expect({
      leaders: leadersAtStops(story),
      answers: story.questions.map(({ choices }) => choices.map(({ right }) => right)),
      hints: story.goal?.hints.length ?? null,
    }).toEqual({ leaders, answers, hints });
  });

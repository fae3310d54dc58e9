// What the card shows in every story, decided by the page's own state machine on the WebAssembly that the page uses.

import init, * as engine from "@splitbrain/shared/internal/extras.js";
import initScript, { run as interpret, runProtocol } from "splitbrain/script";
import { describe, expect, onTestFinished, test } from "vitest";
import { course } from "../build/course.js";
import type { Connection } from "../src/engine/connection.js";
import type { ListedStory } from "../src/engine/stories.js";
import { type Card, cardOf } from "../src/features/lessons/card.js";
import { OpenStory } from "../src/features/lessons/open-story.js";
import { answeredAt, type RunPosition } from "../src/model/narration.js";
import type { View } from "../src/model/view.js";

await Promise.all([init(), initScript()]);
engine.setProtocolInterpreter(runProtocol);
engine.setInterpreter(interpret);

const { stories } = course();
const SLOW = { timeout: 120_000 };

function named(name: string): ListedStory {
  const listed = stories.find((one) => one.name === name);
  if (!listed) throw new Error(`There is no story ${name}.`);
  return listed;
}

/** Opens a saved run at a moment. */
function runAt(savedRun: string, { at, step }: RunPosition) {
  const run = engine.Playground.fromScript(savedRun, [], true);
  onTestFinished(() => run.free());
  run.seek(at, step, SLOW.timeout);
  return run;
}

/** Each open story has a `Task` of its own, so two cards are compared by its goal. */
const withGoal = (card: Card) => (card.shows === "task" ? { ...card, task: card.task.goal } : card);

/** Opens a story on a connection that arrives at once wherever it plays to. */
function read(listed: ListedStory, played: engine.Story) {
  const run = runAt(played.script, played.beats[0] ?? played.end);
  const view = () => ({ frame: run.frame() }) as View;
  const go = (at: number, step?: number) => void run.seek(at, step, SLOW.timeout);
  const connection = Object.defineProperty({ playTo: go, goTo: go }, "view", { get: view }) as unknown as Connection;
  const story = new OpenStory(connection, played, { listed, lesson: null, next: null });
  /** Returns the card that the story would show if it were opened again at its bookmark. */
  const resumedCard = () => {
    const moment = { ...story.lastStop(view()), branch: 0 };
    const resumed = new OpenStory(connection, played, story.context);
    resumed.restore(story.reading, moment);
    return cardOf(resumed, { frame: { moment, end: moment } } as unknown as View);
  };
  return { story, run, card: () => cardOf(story, view()), resumedCard };
}

/**
 * Gives the answer `choice` to every question, or skips those without such an answer. Returns the questions that got a
 * verdict.
 */
function answerAll(listed: ListedStory, played: engine.Story, choice: number) {
  const { story, run, card, resumedCard } = read(listed, played);
  const judged: engine.Question[] = [];
  const paragraphs = new Set<string>();
  for (let clicks = 0; ; clicks++) {
    expect(clicks).toBeLessThan(60);
    const shown = card();
    expect(withGoal(resumedCard())).toEqual(withGoal(shown));
    if (shown.shows === "verdict") {
      const { question, answer } = shown.given;
      expect(answer).toBe(question.choices[choice] ? choice : null);
      judged.push(question);
      // The verdict stays at the step that decided it. Every second reader goes on from there.
      const [step] = run.why(question.decidedStep);
      const to = choice % 2 === 0 && step ? { at: step.at, step: step.number } : answeredAt(question);
      run.seek(to.at, to.step, SLOW.timeout);
      expect(card()).toEqual(shown);
    } else for (const paragraph of shown.paragraphs) paragraphs.add(paragraph);
    if (shown.shows === "task" || (shown.shows === "stop" && shown.isEnd)) break;
    if (shown.shows === "question" && shown.question.choices[choice]) story.pick(choice);
    story.advance();
  }
  expect([...paragraphs]).toEqual([...new Set(played.beats.map(({ text }) => text))]);
  return judged;
}

/** Judges a saved run as if the user had played it to the end of the task's time. */
function judgeAtDeadline({ text }: ListedStory, goal: engine.Goal, run: object) {
  const saved = { at: goal.at + goal.within, step: Number.MAX_SAFE_INTEGER };
  return engine.checkTask(text, JSON.stringify({ ...run, saved }), true);
}

const REASON = /(Still to do|can no longer be reached): .*\b(must|may)\b|has been true for|must stay true for/;

describe.for(stories.filter(({ questions, goal }) => questions > 0 || goal !== ""))("$name", (listed) => {
  let simulated: engine.Story | undefined;
  const story = () => {
    simulated ??= engine.story(listed.text, true);
    return simulated;
  };

  if (listed.questions > 0)
    test("every answer gets a verdict that stays and hides no narration, and every card can be resumed", SLOW, () => {
      const { questions } = story();
      for (const { choices } of questions) expect(choices.filter(({ why }) => !why)).toEqual([]);
      const most = Math.max(...questions.map(({ choices }) => choices.length));
      for (let choice = 0; choice <= most; choice++) expect(answerAll(listed, story(), choice)).toEqual(questions);
    });

  if (listed.goal !== "")
    test("doing nothing, or too little, is refused with what is missing", SLOW, () => {
      const { goal, script } = story();
      if (!goal) throw new Error("The story has no goal.");
      const nothing = judgeAtDeadline(listed, goal, JSON.parse(script));
      expect([nothing.state, nothing.why]).toEqual(["failed", expect.stringMatching(REASON)]);
      const solution: { acts: unknown[] } = JSON.parse(goal.solution);
      const acts = solution.acts.slice(0, -1);
      if (acts.length === JSON.parse(script).acts.length) return;
      const { state, why } = judgeAtDeadline(listed, goal, { ...solution, acts });
      // Some solutions end with an action that only saves time.
      if (state !== "solved") expect([state, why]).toEqual(["failed", expect.stringMatching(REASON)]);
    });
});

test.for([
  ["kv/retry", /^S2 has already executed C1's request 2/],
  ["kv/retry-after-snapshot", /^S3 has already executed C1's request 2/],
  ["raft/snapshot-to-laggard", /^S3 installed S1's snapshot/],
  ["raft/snapshot-stale", /^S3 .*snapshot/],
] as const)("“Show me where and why” in %s stops at the decisive step", SLOW, ([name, sentence]) => {
  const { script, end, questions } = engine.story(named(name).text);
  expect(runAt(script, end).why(questions[0]?.decidedStep ?? 0)[0]?.text).toMatch(sentence);
});

test.for([
  [
    "mapreduce/reduce-after-maps",
    "The rule “Reduce after all maps” is off. It required that no reduce function runs before every map task is completed.",
  ],
  ["mapreduce/backup", "W1 works at its usual speed again."],
] as const)("the solution of %s says which setting it changes", SLOW, ([name, action]) => {
  expect(engine.story(named(name).text).goal?.actions).toEqual([action]);
});

import { DEMONSTRATION_STORIES } from "@splitbrain/shared/examples/demonstrations.js";
import { exampleProtocols, exampleStories } from "@splitbrain/shared/examples.js";
import { expect, test } from "vitest";
import { course } from "../build/course.js";
import { engine } from "../build/engine.js";
import { packedExamples } from "../build/example-protocols.js";
import { ruleStories } from "../build/rule-stories.js";

const stories = await exampleStories(engine);
const protocols = await exampleProtocols();

test("the command and the library have the page's stories, by the same names", () => {
  const lessons = course().stories.map(({ name, text }) => [name, text]);
  const ofRules = ruleStories().flatMap(({ rule, text }) => ["with", "without"].map((run) => [`${run}/${rule}`, text]));
  expect(Object.fromEntries(stories)).toEqual(Object.fromEntries([...lessons, ...DEMONSTRATION_STORIES, ...ofRules]));
});

test("the command and the library have the page's protocols", () => {
  expect([...protocols]).toEqual(packedExamples().protocols.map(({ name, code }) => [name, code]));
});

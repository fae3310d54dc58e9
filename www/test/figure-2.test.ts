// Stories pipeline by default, but students learn Raft from Figure 2. So what they learn from switches pipelining off.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import init, { story, storyConfig } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { course } from "../build/course.js";
import { MATERIAL } from "../src/features/lessons/catalogue/material.js";
import { storyOf } from "../src/model/demonstrations.js";
import { TOUR } from "../src/model/labs.js";

await init();

const read = (path: string): string => readFileSync(join(import.meta.dirname, "..", path), "utf8");
const { course: chapters, stories, tutorials, template } = course();

/** Returns true if a story's run depends on pipelining, although its narration does not speak of that. */
function pipelinesInSilence(text: string): boolean {
  const { servers, pipelining = true } = storyConfig(text);
  const isItsSubject = /^>.*\bpipelin/m.test(text);
  if (servers === 0 || !pipelining || isItsSubject) return false;

  const fingerprintOf = (one: string): string => JSON.parse(story(one).script).fingerprint;
  return fingerprintOf(text) !== fingerprintOf(text.replace(/^title .*/m, "$&\npipelining off"));
}

test("the lessons, the challenges, and the stories of the cards and the tutorials follow Figure 2", () => {
  const inTutorials = tutorials.flatMap(({ address }) => [...read(address).matchAll(/ story="([\w/-]+)"/g)]);
  const names = new Set([
    ...chapters.flatMap(({ lessons }) => lessons),
    ...Object.values(MATERIAL).flatMap(({ entries, questions = [] }) => [...entries, ...questions]),
    ...inTutorials.map(([, name]) => name),
  ]);
  const taught = stories.filter(({ name }) => names.has(name) && !name.startsWith("protocols/"));
  expect(taught.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["challenges/unbreakable", "raft/fast-backup", "raft/delayed-entries-rule-off"]),
  );
  expect(taught.filter(({ text }) => pipelinesInSilence(text)).map(({ name }) => name)).toEqual([]);
});

test("the tour of lab 2 follows Figure 2", () => {
  const names = TOUR.filter(({ part }) => part.startsWith("2")).map(storyOf);
  expect(names).toContain("demonstrations/replication");
  expect(names.filter((name) => pipelinesInSilence(read(`../core/scenarios/${name}.txt`)))).toEqual([]);
});

test("the tutorials' own stories follow Figure 2", () => {
  const files = readdirSync(join(import.meta.dirname, "../learn/stories"));
  expect(files.filter((file) => pipelinesInSilence(read(`learn/stories/${file}`)))).toEqual([]);
});

test("the editor's example and the template for a report begin with the Raft of Figure 2", () => {
  const [example = ""] = /(?<=const EXAMPLE = `)[^`]+/.exec(read("src/features/lessons/story-editor.ts")) ?? [];
  for (const text of [example, template]) expect(storyConfig(text).pipelining).toBe(false);
});

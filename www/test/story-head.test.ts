// What the page reads from the head of a story, and writes into it.

import init, { story, storyConfig, writeStory } from "@splitbrain/shared/internal/extras.js";
import { beforeAll, expect, test } from "vitest";

beforeAll(() => init());

test("the lines of a text are no settings", () => {
  const text = "title A\ntext a ---\nworkers 3\nsubmit it\n---\n";
  expect(storyConfig(text).workers).toBe(0);
});

test("a written story carries what is shown", () => {
  const { script } = story("title A\nput C1 x 1\nwait 1 s");
  const written = writeStory(script, "A", false, { picture: "service", select: undefined, follow: "C1 1" });
  expect(story(written)).toMatchObject({ picture: "service", select: null, follow: "C1 1" });
});

// The player is compiled apart from the extras, with other options and without some features.

import { readFile } from "node:fs/promises";
import * as extras from "splitbrain/extras";
import * as player from "splitbrain/internal/player";
import { beforeAll, expect, test } from "vitest";
import { course } from "../build/course.js";
import { needsExtras } from "../src/engine/worker/contract.js";

const file = (name: string) => ({ module_or_path: readFile(new URL(`../../web/pkg/${name}`, import.meta.url)) });
beforeAll(() => Promise.all([player.default(file("player_bg.wasm")), extras.default(file("labs_bg.wasm"))]));

test("a story that needs no extras is the same in the player", { timeout: 120_000 }, () => {
  const light = course().stories.filter(
    ({ text }) =>
      !player.storyProgram(text) && !needsExtras(player.storyConfig(text)) && player.storyJobsAreBuiltIn(text),
  );
  expect(light.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["raft/election", "kv/retry", "mapreduce/backup"]),
  );
  expect(light.map(({ name }) => name)).not.toContain("mapreduce/join");
  for (const { name, text } of light) expect(player.story(text), name).toEqual(extras.story(text));
});

test("the lines of a text are no settings", () => {
  const story = "title A\ntext a ---\nworkers 3\nsubmit it\n---\n";
  expect(player.storyConfig(story).workers).toBe(0);
});

test("a written story carries what is shown", () => {
  const { script } = player.story("title A\nput C1 x 1\nwait 1 s");
  const written = extras.writeStory(script, "A", false, { picture: "service", select: undefined, follow: "C1 1" });
  expect(player.story(written)).toMatchObject({ picture: "service", select: null, follow: "C1 1" });
});

// The page takes all that it knows about a story from the engine.

import { storyOutline } from "@splitbrain/shared/internal/engine.js";
import { expect, test, vi } from "vitest";
import { course } from "../build/course.js";
import { listedAs } from "../src/engine/stories.js";
import { openStory } from "../src/features/lessons/contents.js";
import { ownStory } from "../src/features/lessons/own-story.js";
import { prominenceOf } from "../src/model/spotlight.js";
import { connect, viewOf } from "./connection.js";

vi.stubGlobal("fetch", async () => Response.json(course()));
vi.stubGlobal("document", { querySelector: () => ({}) });

test.for([
  ["text notes.txt ---\ngoal of the day\n---\n", null],
  ["program END\nconst text = `\ngoal of the day\nsolution\nfound`;\nEND\n", null],
  ["goal\tStop S1.\n", "Stop S1."],
] as const)("the editor knows the task of %j", async ([lines, task]) => {
  ownStory.edit(`title ${crypto.randomUUID()}\n${lines}`);
  const { title } = storyOutline(ownStory.text);
  await expect.poll(() => ownStory.outline).toMatchObject({ title, task, hasSolution: false });
});

test.for([
  ["The standby has read the state from the store.", []],
  ["The coordinator's state is on S1 and S3, and W2 asks for it.", ["S1", "S3", "W2"]],
] as const)("%j highlights only numbered names", async ([paragraph, names]) => {
  const connection = connect();
  await openStory(connection, listedAs(`title T\nservers 3\nworkers 2\ncoordinator replicated\n> ${paragraph}\n`));
  const view = viewOf(connection);
  const { nodes } = view.frame;
  expect(nodes.map(({ name }) => name)).toEqual(expect.arrayContaining(["store", "standby", "coordinator"]));

  const spotlight = connection.story?.spotlight(view) ?? null;
  const featured = nodes.filter((node) => prominenceOf(spotlight, node, nodes) === "featured");
  expect(featured.map(({ name }) => name)).toEqual(names);
});

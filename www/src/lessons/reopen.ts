// Opens a run again after a reload of the page, with the story that was told on it and the visitor's own Raft.

import type { Connection } from "../engine/connection.js";
import { restoreGuest } from "../engine/guest-tests.js";
import type { Kept } from "../engine/kept.js";
import { listing } from "../engine/stories.js";
import { openStory } from "./contents.js";
import { listedAs } from "./linked.js";

export async function reopen(connection: Connection, { run, story: text }: Pick<Kept, "run" | "story">): Promise<void> {
  await restoreGuest();
  if (text === null) return connection.restore(run);
  const { stories } = await listing();
  await openStory(connection, stories.find((story) => story.text === text) ?? listedAs(text));
  if (connection.story) await connection.openStory(connection.story, run.script, run);
}

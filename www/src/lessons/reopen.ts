// Opens a run again after a reload of the page, with the story that was told on it and the visitor's own Raft.

import type { Connection } from "../engine/connection.js";
import type { Kept } from "../engine/kept.js";
import { lastRaft } from "../engine/own-kept.js";
import { listing } from "../engine/stories.js";
import { openStory } from "./contents.js";
import { listedAs } from "./linked.js";

/** Opens a run again after a reload of the page, with the story that was told on it and the guest that it ran. */
export async function reopen(connection: Connection, { run, story: text }: Pick<Kept, "run" | "story">): Promise<void> {
  await lastRaft();
  if (text === null) return connection.restore(run);
  const { stories } = await listing();
  await openStory(connection, stories.find((story) => story.text === text) ?? listedAs(text));
  if (connection.story) await connection.openStory(connection.story, run.script, run);
}

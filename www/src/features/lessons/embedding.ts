// How the story in the editor is embedded.

import type { Connection } from "../../engine/connection.js";
import { splitbrain } from "../../engine/extras.js";
import { listedAs } from "../../engine/stories.js";
import { type Embedding, storyEmbedding } from "../../model/snippet.js";
import { runWithProgress } from "./program.js";

/** Runs the user's own story, because only its run tells how many stops it has. Rejects if the story fails. */
export async function ownEmbedding(connection: Connection, text: string): Promise<Embedding> {
  const story = await runWithProgress(connection, listedAs(text));
  return storyEmbedding(text, await splitbrain.storyOutline(text), story.stops.length);
}

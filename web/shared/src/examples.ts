// The example stories and protocols by name, for the command and the library. Each kind is loaded when it is first used.

import type * as Engine from "./internal/engine.js";

/** The calls that read a story, from an engine that is loaded. */
export type StoryReader = Pick<typeof Engine, "storyFirstRun" | "storyOutline">;

/**
 * Returns the text of each story by the name that `story=` takes in the page, such as `raft/election`. `without/RULE` and
 * `with/RULE` have the same text, with both runs.
 */
export async function exampleStories(reader: StoryReader): Promise<ReadonlyMap<string, string>> {
  return (await import("./examples/stories.js")).storiesByName(reader);
}

/** Returns the code of each example protocol by its name, such as `paxos`. */
export async function exampleProtocols(): Promise<ReadonlyMap<string, string>> {
  return (await import("./examples/protocols.js")).PROTOCOLS;
}

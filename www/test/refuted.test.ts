// Runs that refute general claims which a lesson, a common answer or a demonstration once made. Each file in `refuted`
// quotes its claim at the top. Read them before you write a sentence with “always”, “never” or “every”.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import init, { setProtocolInterpreter, story } from "@splitbrain/shared/internal/extras.js";
import initScript, { runProtocol } from "splitbrain/script";
import { expect, test } from "vitest";
import { SCENARIOS } from "../build/course.js";

await Promise.all([init(), initScript()]);
setProtocolInterpreter(runProtocol);

const REFUTED = join(import.meta.dirname, "refuted");
const SLOW = { timeout: 60_000 };

/** Plays a story, which throws if one of its expectations fails. */
function play(file: string): void {
  expect(story(readFileSync(file, "utf8"), true).warnings ?? []).toEqual([]);
}

test.for(readdirSync(REFUTED))("the run %s still refutes its claim", SLOW, (file) => play(join(REFUTED, file)));

test.for([
  ["raft/figure-8-d", "A command is done when a majority has stored it"],
  ["raft/members-disruptive", "A higher term always wins"],
  ["raft/split-vote", "A server asks for votes, and a majority makes it the new leader"],
  ["raft/lying-disk", "The service never confirms a write that could be lost"],
  ["challenges/slow-clock", "Nobody else can lead until a lease ends"],
  ["rules/atomic-rename", "The output of the first attempt counts, and the other's is dropped"],
  ["rules/skip-bad-records", "A record that always crashes the map function keeps the job from finishing"],
])("the story %s refutes “%s”", SLOW, ([name]) => play(join(SCENARIOS, `${name}.txt`)));

// A story beside the run: two-phase commit beside Raft, for example. Both go on by one clock, and each begins at a
// moment of its own.

import { protocolIn } from "@splitbrain/shared/saved-run.js";
import type { ListedStory } from "../../../engine/stories.js";
import { isReached, type RunPosition, type Stop } from "../../../model/narration.js";
import type { View } from "../../../model/view.js";
import { run as runStory } from "../../lessons/program.js";
import type { SecondConnection } from "./second-connection.js";

/**
 * The default stories to compare with: `RAFT` for a run of two-phase commit, and `TWO_PHASE_COMMIT` for a run of Raft.
 */
const RAFT = "raft/election";
export const TWO_PHASE_COMMIT = "two-phase-commit/blocked";

/** Returns the name of the default story to compare with: Raft's election for a run of two-phase commit, else null. */
export const defaultStoryBeside = ({ frame }: View): string | null =>
  frame.nodes.some(({ kind }) => kind === "participant") ? RAFT : null;

export interface ComparedStory {
  readonly stops: readonly Stop[];
  /** What is added to the time of this run to get that of the story. */
  readonly ahead: number;
}

/**
 * Opens a story in the second engine. Its first stop after a fault is aligned with this run's time `now`
 * (microseconds).
 */
export async function openComparedStory(
  secondConnection: SecondConnection,
  listed: ListedStory,
  now: number,
): Promise<ComparedStory> {
  const story = await runStory(listed);
  // "run" lets the story's protocol run without asking the user. It has run already, in `runStory`.
  await secondConnection.openSavedRun(story.script, protocolIn(story.script) ? "run" : null);
  const { stops } = story;
  const fault = secondConnection.view?.marks.find(({ kind }) => kind === "fault");
  const begin = stops.find((stop) => fault && isReached(stop, fault)) ?? stops[0] ?? story.end;
  return { stops, ahead: begin.at - now };
}

/** Returns the story's next (1) or previous (-1) stop, seen from this run's time `now` in microseconds. */
export function stopBeside({ stops, ahead }: ComparedStory, now: number, by: 1 | -1): RunPosition | undefined {
  const at = now + ahead;
  return by > 0 ? stops.find((stop) => stop.at > at) : stops.findLast((stop) => stop.at < at);
}

/**
 * Returns the text of the story's latest stop at this run's time `now` (microseconds); empty before its first stop.
 */
export const narrationAt = ({ stops, ahead }: ComparedStory, now: number): string =>
  stops.findLast((stop) => stop.at <= now + ahead)?.paragraphs.join(" ") ?? "";

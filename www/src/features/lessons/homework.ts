// A task as homework: the link without its solution, and the verdict on a run that a student has shared.

import { count } from "@splitbrain/shared/format.js";
import { encode, STORY } from "@splitbrain/shared/link.js";
import { withTask } from "@splitbrain/shared/saved-run.js";
import type { CheckedSolution } from "splitbrain/extras";
import { splitbrain } from "../../engine/extras.js";
import { type Listed, listedAs, listing, OWN_STORY_DRAFT } from "../../engine/stories.js";
import { EngineLost } from "../../engine/watchdog.js";
import { draftAt } from "../../ui/drafts/store.js";
import { checkSolution, type OnProgress } from "./program.js";

export const HOMEWORK_COPIED =
  "The link for homework is copied. It has the story, the task and the hints, but not the solution or your comments.";

/** A run that someone has shared as a solution, with the verdict that this page has computed. */
export interface SharedSolution extends CheckedSolution {
  readonly run: string;
  /** The copy of the task against which it was checked: the visitor's draft, one of our lessons, or the run's own. */
  readonly against: "draft" | "lesson" | "run";
}

/** Returns the address of this page that opens a story, or a run under its task. */
export const storyLink = async (text: string): Promise<string> =>
  location.href.replace(/#.*$/, "") + STORY + (await encode(text));

export const homeworkLink = async (text: string): Promise<string> => storyLink(await splitbrain.storyAsHomework(text));

/** Returns a saved run with its task. */
export const asSolution = async ({ text }: Listed, script: string): Promise<string> =>
  withTask(script, await splitbrain.storyAsHomework(text));

/**
 * Checks a run that has come with the story `listed`. Its sender could have made that task easier, so the visitor's
 * draft is preferred if it has the same title.
 */
export async function checkShared(listed: Listed, run: string, onProgress: OnProgress): Promise<SharedSolution> {
  const isNamesake = ({ title, goal }: Listed) => goal !== "" && title.trim() === listed.title.trim();
  const draft = listedAs(draftAt(OWN_STORY_DRAFT).text);
  // A draft may be half written. A check that was cancelled must not go on with the sender's copy.
  const ignoreBadDraft = (error: unknown) => (error instanceof EngineLost ? Promise.reject(error) : null);
  const checked = isNamesake(draft) ? await checkSolution(draft, run, onProgress).catch(ignoreBadDraft) : null;
  if (checked) return { ...checked, run, against: "draft" };

  // A teacher may have changed one of our lessons, and kept its title.
  const lesson = (await listing()).stories.find(isNamesake);
  const { storyAsHomework } = splitbrain;
  const isOurs = lesson !== undefined && (await storyAsHomework(lesson.text)) === (await storyAsHomework(listed.text));
  return { ...(await checkSolution(listed, run, onProgress)), run, against: isOurs ? "lesson" : "run" };
}

export function verdictText({ solved, givenUp, spent, why }: CheckedSolution): string {
  if (solved) return `Solved in ${count(spent, "action")}, within what the task allows.`;
  return `${givenUp ? "Given up" : "Not solved"}. ${why}`;
}

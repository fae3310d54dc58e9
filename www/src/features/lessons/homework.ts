// A task as homework: the verdict on a run that a student has shared.

import { count, errorText, sentence } from "@splitbrain/shared/format.js";
import type { CheckedSolution } from "@splitbrain/shared/internal/extras.js";
import { encode, STORY } from "@splitbrain/shared/link.js";
import { withTask } from "@splitbrain/shared/saved-run.js";
import { splitbrain } from "../../engine/extras.js";
import { type ListedStory, listedAs, listing, OWN_STORY_DRAFT } from "../../engine/stories.js";
import { EngineLost } from "../../engine/watchdog.js";
import { entryAt } from "../../ui/drafts/store.js";
import { checkSolution, type OnProgress, run as runStory } from "./program.js";

/** A run that someone has shared as a solution, with the verdict that this page has computed. */
export interface SharedSolution extends CheckedSolution {
  readonly run: string;
  /** The copy of the task against which it was checked: the visitor's draft, one of our lessons, or the run's own. */
  readonly against: "draft" | "lesson" | "run";
  /** The draft that was stored at the time of the check. */
  readonly draft: string;
  /** Why the draft was not used although it has the task's title; null if it was used, or is another story. */
  readonly draftError: string | null;
}

/** Returns the story in the editor, as any tab has stored it last. */
export const storedDraft = (): string => entryAt(OWN_STORY_DRAFT) ?? "";

/** Returns the address of this page that opens a story, or a run under its task. */
export const storyLink = async (text: string): Promise<string> =>
  location.href.replace(/#.*$/, "") + STORY + (await encode(text));

/** Returns a saved run with its task. */
export const asSolution = async ({ text }: ListedStory, savedRun: string): Promise<string> =>
  withTask(savedRun, await splitbrain.storyAsHomework(text));

/**
 * Checks a run that has come with the story `listed`. Its sender could have made that task easier, so the visitor's
 * draft is preferred if it has the same title.
 */
export async function checkShared(listed: ListedStory, run: string, onProgress: OnProgress): Promise<SharedSolution> {
  const { title } = await splitbrain.storyOutline(listed.text);
  const draft = storedDraft();
  let draftError: string | null = null;
  try {
    if (draft !== "" && (await splitbrain.storyOutline(draft)).title === title)
      return { ...(await checkSolution(listedAs(draft), run, onProgress)), run, against: "draft", draft, draftError };
  } catch (error) {
    // A check that was cancelled must not go on with the sender's copy.
    if (error instanceof EngineLost) throw error;
    draftError = await describeError(draft, error, onProgress);
  }

  // A teacher may have changed one of our lessons, and kept its title.
  const lesson = (await listing()).stories.find((one) => one.title === title && one.goal !== "");
  const ours = lesson && (await checkSolution(lesson, run, onProgress));
  if (ours && !ours.otherTask) return { ...ours, run, against: "lesson", draft, draftError };

  return { ...(await checkSolution(listed, run, onProgress)), run, against: "run", draft, draftError };
}

/** Says what is wrong with a draft. `checkError` is about its handout, whose lines have other numbers. */
async function describeError(draft: string, checkError: unknown, onProgress: OnProgress): Promise<string> {
  try {
    await runStory(listedAs(draft), onProgress);
    return sentence(errorText(checkError));
  } catch (error) {
    if (error instanceof EngineLost) throw error;
    return sentence(errorText(error));
  }
}

export function verdictText({ solved, givenUp, spent, why }: CheckedSolution): string {
  if (solved) return `Solved in ${count(spent, "action")}, within what the task allows.`;
  return `${givenUp ? "Given up" : "Not solved"}. ${why}`;
}

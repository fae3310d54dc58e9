// Decides what the card of an open story shows. The elements only draw the result.

import type { Question } from "@splitbrain/shared/internal/extras.js";
import type { View } from "../../model/view.js";
import type { Answered, OpenStory } from "./open-story.js";
import type { Task } from "./task.js";

export type Card =
  /** The verdict on an answer fills the card, so that no task or question can take its place. */
  | { readonly shows: "verdict"; readonly given: Answered }
  | { readonly shows: "question"; readonly paragraphs: readonly string[]; readonly question: Question }
  | { readonly shows: "task"; readonly task: Task; readonly paragraphs: readonly string[]; readonly isEnd: boolean }
  | {
      readonly shows: "stop";
      readonly paragraphs: readonly string[];
      /** The takeaway, if this stop is its own. */
      readonly take: string | null;
      /** A question whose answer is still to come, or which was jumped over. */
      readonly given: Answered | null;
      readonly isEnd: boolean;
    };

export function cardOf(story: OpenStory, view: View): Card {
  const verdict = story.verdict(view);
  if (verdict) return { shows: "verdict", given: verdict };
  const paragraphs = story.paragraphs(view);
  const question = story.asked(view);
  if (question) return { shows: "question", paragraphs, question };
  const { task } = story;
  if (task && story.isTask(view)) {
    const isEnd = task.attempt.is === "solved" || task.attempt.is === "shown";
    // The stop's text is about the moment at which the task begins.
    const isAtStart = !task.isAhead(view) && !task.hasBegun(view);
    return { shows: "task", task, paragraphs: isAtStart && !task.shared ? paragraphs : [], isEnd };
  }
  const answered = story.answered(view);
  const given = answered && !story.hasHadVerdict(answered.question) ? answered : null;
  const take = story.isAtTakeaway(view) ? story.take : null;
  return { shows: "stop", paragraphs, take, given, isEnd: story.isOver(view) };
}

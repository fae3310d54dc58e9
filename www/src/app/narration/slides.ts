// What the screen says at one moment of a story, one slide after the other.

import type { Question } from "@splitbrain/shared/internal/extras.js";
import type { Answered, OpenStory } from "../../features/lessons/open-story.js";
import { isSamePosition } from "../../model/narration.js";
import type { View } from "../../model/view.js";

/** The screen's one sentence, with what the side box holds. */
export interface Slide {
  /** Undefined if the story has no text here, so that the run's headline speaks. */
  readonly text: string | undefined;
  /** What kind of sentence it is, unless it is narration. */
  readonly label?: "Takeaway" | "Your task";
  /** The question that waits for an answer. */
  readonly question?: Question;
  /** The reader's answer, with its verdict once the run has revealed it. */
  readonly given?: Answered;
}

/** What the slides depend on, besides the story and the moment. */
interface SlideContext {
  readonly isPlaying: boolean;
  /** A presentation has no column for the task, so its last slide states it. */
  readonly isPresented: boolean;
}

/**
 * Returns the slides of the stop that is shown or played to: its paragraphs, the last one with the open question, and
 * then any takeaway. From an answer to its verdict, the question is the only slide.
 */
export function slidesOf(story: OpenStory, view: View, { isPlaying, isPresented }: SlideContext): Slide[] {
  const { pending } = story;
  const verdict = story.verdict(view);
  const given = verdict ?? (pending && story.answered(view)) ?? undefined;
  if (pending && (verdict || isPlaying)) return [{ text: pending.text, given }];

  // After the stop's own moment, its earlier paragraphs have been read.
  const stop = story.stops[story.shownStop(view)];
  const isAtStop = stop !== undefined && isSamePosition(stop, story.destination(view));
  const paragraphs = story.paragraphs(view).slice(isAtStop ? 0 : -1);
  const earlier = paragraphs.slice(0, -1).map((text) => ({ text, given }));
  const slides: Slide[] = [...earlier, { text: paragraphs.at(-1), given, question: story.asked(view) ?? undefined }];
  const isEnd = story.isHeadedForEnd(view);

  const take = story.isAtTakeaway(view) ? story.take : isEnd ? story.closingTakeaway : null;
  if (take) slides.push({ text: take, label: "Takeaway" });
  if (isEnd && story.goal && isPresented) slides.push({ text: story.goal.task, label: "Your task" });
  return slides;
}

/** Returns every sentence that a slide of the story can have. */
export function sentencesOf({ stops, questions, take }: OpenStory): string[] {
  return [
    ...stops.flatMap(({ paragraphs }) => paragraphs),
    ...questions.map(({ text }) => text),
    take ? `Takeaway: ${take}` : "",
  ];
}

// The lesson that the home page and Learn offer to a visitor who returns.

import type { Listing } from "../../engine/stories.js";
import type { Progress } from "../../ui/progress.js";
import { type Lesson, lessons, lessonToContinue } from "./contents.js";

/** Returns null unless a lesson was opened or finished. Homework and other stories have ticks too, but are no lessons. */
export function lessonToResume(list: Pick<Listing, "course" | "stories">, progress: Progress): Lesson | null {
  const all = lessons(list);
  const hasBegun = progress.last !== null || all.some(({ story }) => progress.done.has(story.name));
  return hasBegun ? lessonToContinue(all, progress) : null;
}

// The texts of our stories: those that `course.txt` lists, the demonstrations, and the story of each rule.

import type { StoryReader } from "../examples.js";
import { parseCourse } from "./course.js";
import { DEMONSTRATION_STORIES } from "./demonstrations.js";

const FOLDER = "../../../../core/scenarios";
const FILES = import.meta.glob<string>("../../../../core/scenarios/**/*.txt", {
  query: "?raw",
  import: "default",
  eager: true,
});

const textOf = (name: string): string => FILES[`${FOLDER}/${name}.txt`] ?? "";

export function storiesByName({ storyFirstRun, storyOutline }: StoryReader): Map<string, string> {
  const { names } = parseCourse(textOf("course"));
  const stories = new Map(names.map((name) => [name, storyFirstRun(textOf(name))]));
  for (const [name, text] of DEMONSTRATION_STORIES) stories.set(name, text);

  for (const text of Object.values(FILES)) {
    const rule = storyOutline(text).secondRun;
    if (rule === null) continue;
    stories.set(`without/${rule}`, text);
    stories.set(`with/${rule}`, text);
  }
  return stories;
}

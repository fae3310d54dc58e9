// The stories and the course that is made of them, as the page lists them before they run.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseCourse } from "../../web/shared/src/examples/course.js";
import type { CatalogueStory, ListedStory } from "../src/engine/stories.js";
import { engine } from "./engine.js";

export const SCENARIOS = join(import.meta.dirname, "../../core/scenarios");
const TUTORIALS = ["raft", "exactly-once", "mapreduce", "lost-entry", "paxos", "your-raft"];

/** The title and the description of a tutorial, from the head of its page. */
function tutorial(name: string) {
  const address = `learn/${name}.html`;
  const page = readFileSync(join(import.meta.dirname, "..", address), "utf8");
  const find = (pattern: RegExp) => pattern.exec(page)?.[1]?.replaceAll(/\s+/g, " ") ?? "";
  return { address, title: find(/<title>(.+)<\/title>/), about: find(/name="description"\s+content="([^"]+)"/) };
}

/** Returns what the page needs to open one of our stories. Only “Show me” plays its second run. */
export function listed(name: string): ListedStory {
  const whole = readFileSync(join(SCENARIOS, `${name}.txt`), "utf8");
  return { name, text: engine.storyFirstRun(whole), missingRule: engine.storyOutline(whole).secondRun ?? undefined };
}

function withOutline(story: ListedStory): CatalogueStory {
  const { title, paper, paragraphs, questions, task, minutes } = engine.storyOutline(story.text);
  return { ...story, title, paper, firstParagraph: paragraphs[0] ?? "", questions, goal: task ?? "", minutes };
}

export const courseIndex = () => parseCourse(readFileSync(join(SCENARIOS, "course.txt"), "utf8"));

/**
 * The chapters of the course, all scenarios in the order of `course.txt`, the tutorials, and the template for a bug
 * report.
 */
export function course() {
  const { chapters, names } = courseIndex();
  return {
    course: chapters,
    stories: names.map(listed).map(withOutline),
    tutorials: TUTORIALS.map(tutorial),
    template: readFileSync(join(SCENARIOS, "report-template.txt"), "utf8"),
  };
}

// The story of each rule, which “Show me” plays: first without the rule, and then with it. The stories are fetched when
// the first one is needed.

import { inWords } from "@splitbrain/shared/format.js";
import type { Story } from "@splitbrain/shared/internal/extras.js";
import { STORY } from "@splitbrain/shared/link.js";
import { once } from "../model/once.js";
import { download } from "./download.js";
import type { ListedStory } from "./stories.js";

export interface RuleStory {
  readonly rule: string;
  /** The text of the scenario, with both runs. */
  readonly text: string;
  readonly title: string;
  /** The takeaway without the rule, and the one with it. */
  readonly takeaways: readonly string[];
}

export const ruleStories = once(async () => {
  const response = await download("rules", "the stories of the rules");
  return (await response.json()) as readonly RuleStory[];
});

const nameOfRun = (rule: string, isOn: boolean): string => `${isOn ? "with" : "without"}/${rule}`;

/** Returns the address of a rule's story, such as `#story=without/atomic-rename`. */
export const ruleAddress = (rule: string, isOn = false): string => STORY + nameOfRun(rule, isOn);

/** Returns the entry for one of the two runs of a story. */
export function withRun(listed: ListedStory, isSecondRun: boolean): ListedStory {
  const name = listed.shownRule ? nameOfRun(listed.shownRule, isSecondRun) : listed.name;
  return { ...listed, name, isSecondRun };
}

/** Returns the run that `listed` asks for. “Show me” leaves out the questions and the task. */
export function chosenRun(story: Story, { shownRule, isSecondRun }: ListedStory): Story {
  if (!story.again) return story;
  const rule = `the rule “${inWords(story.again.rule)}”`;
  // A story's own title describes its first run.
  if (isSecondRun) return { ...story.again.story, title: `With ${rule}` };
  return shownRule ? { ...story, title: `Without ${rule}`, questions: [], goal: null } : story;
}

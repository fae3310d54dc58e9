// The story of each rule, which “Show me” plays. Its line `again with RULE` is the only index.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { RuleStory } from "../src/engine/rule-stories.js";
import { SCENARIOS } from "./course.js";
import { engine } from "./engine.js";

export function ruleStories(): RuleStory[] {
  const files = readdirSync(SCENARIOS, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".txt"));
  return files.sort().flatMap((file) => {
    const text = readFileSync(join(SCENARIOS, file), "utf8");
    const { secondRun: rule, title, takeaways } = engine.storyOutline(text);
    return rule ? { rule, text, title, takeaways } : [];
  });
}

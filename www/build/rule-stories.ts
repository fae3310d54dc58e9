// The story of each rule, which “Show me” plays. Its line `again with RULE` is the only index.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ruleOf } from "../../web/shared/src/examples/course.js";
import { SCENARIOS } from "./course.js";

export function ruleStories(): { rule: string; text: string }[] {
  const files = readdirSync(SCENARIOS, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".txt"));
  return files.sort().flatMap((file) => {
    const text = readFileSync(join(SCENARIOS, file), "utf8");
    const rule = ruleOf(text);
    return rule ? { rule, text } : [];
  });
}

// The marks of the checks in an explanation, on the page and in a terminal.

import type { StepCheck } from "splitbrain";

export const CHECK_MARKS: Readonly<Record<StepCheck["outcome"], string>> = {
  passed: "✓",
  failed: "✗",
  skipped: "⊘",
  "not-reached": "·",
};

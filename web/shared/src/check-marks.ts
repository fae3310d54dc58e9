// The marks of the checks in an explanation, on the page and in a terminal.

import type { StepCheck } from "./internal/engine.js";

export const CHECK_MARKS: Readonly<Record<StepCheck["outcome"], string>> = {
  passed: "✓",
  failed: "✗",
  skipped: "⊘",
  "not-reached": "·",
};

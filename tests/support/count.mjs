// Counts what makes a test run long. tools/summary.mjs prints the counts of each stage.

import { appendFileSync } from "node:fs";

/**
 * Records one browser visit or one start of the command. Outside a stage it does nothing.
 * @param {"visit" | "command"} kind
 */
export function count(kind) {
  const file = process.env.SPLITBRAIN_COUNTS;
  if (file) appendFileSync(file, `${kind}\n`);
}

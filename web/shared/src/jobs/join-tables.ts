// The examples of a join tell their two tables apart by the files' names. No task sees all files, so the program itself
// cannot notice that a table is missing. The job is refused before it starts.

import type { Example } from "./programs.js";

const SHOPS = /(?:^|[/\\])shops\b[^/\\]*$/i;

/** Returns why an example cannot run on the files with these names; null if it can. */
export function missingTable(example: Example | null | undefined, names: readonly string[]): string | null {
  if (example?.sample !== "exercise/join") return null;
  const shops = names.filter((name) => SHOPS.test(name));
  if (shops.length === 0)
    return "This join has no table of shops. It needs an input whose name begins with “shops”, such as shops.csv.";
  if (shops.length === names.length)
    return "This join has no table of sales. It needs an input whose name does not begin with “shops”.";
  return null;
}

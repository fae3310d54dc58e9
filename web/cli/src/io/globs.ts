// Expands `*` and `?` in paths. The shells of Windows leave that to the program.

import { existsSync, readdirSync } from "node:fs";
import { parse, sep } from "node:path";

const IS_WINDOWS = process.platform === "win32";
const WILDCARD = /[*?]/;

/** Returns the sorted paths that match a pattern. A path that exists, or that matches nothing, is returned as it is. */
export function expandPattern(pattern: string): string[] {
  const { root } = parse(pattern);
  const rest = pattern.slice(root.length);
  if (!WILDCARD.test(rest) || existsSync(pattern)) return [pattern];
  let paths = [root];
  for (const [i, segment] of rest.split(IS_WINDOWS ? /[\\/]/ : "/").entries()) {
    const folders = paths.map((path) => (i === 0 ? path : path + sep));
    paths = folders.flatMap((folder) => namesLike(segment, folder).map((name) => folder + name));
  }
  const found = paths.filter(existsSync);
  return found.length > 0 ? found : [pattern];
}

/**
 * Returns the names in a folder that match one segment of a pattern. As in a shell, a wildcard does not match a leading
 * dot.
 */
function namesLike(segment: string, folder: string): string[] {
  if (!WILDCARD.test(segment)) return [segment];
  const source = segment
    .replaceAll(/[\\^$.+()[\]{}|]/g, "\\$&")
    .replaceAll("?", ".")
    .replaceAll(/\*+/g, ".*");
  const expression = new RegExp(`^${source}$`, IS_WINDOWS ? "isu" : "su");
  try {
    const names = readdirSync(folder || ".").sort();
    return names.filter((name) => expression.test(name) && (segment.startsWith(".") || !name.startsWith(".")));
  } catch (error) {
    if (["ENOENT", "ENOTDIR"].includes((error as NodeJS.ErrnoException).code ?? "")) return [];
    throw error;
  }
}

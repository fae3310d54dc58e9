// The files of the built site, whose names have a hash.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const ASSETS = join(import.meta.dirname, "../../../www/dist/assets");

/** Returns the contents of the file `NAME-HASH.json`. */
export function builtJson<T>(name: string): T {
  const file = readdirSync(ASSETS).find((file) => new RegExp(`^${name}-[\\w-]{8}\\.json$`).test(file));
  if (!file) throw new Error(`The site has no ${name}.json.`);
  return JSON.parse(readFileSync(join(ASSETS, file), "utf8"));
}

// Copies the .d.ts files of a built package into a release's folder: node copy-types.mjs web/pkg
// tests/stored/COMMIT/types
//
// labs.d.ts repeats all of splitbrain.d.ts, so its copy has only the other declarations.

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync } from "vite";

const [from = "", to = ""] = process.argv.slice(2);

/**
 * Returns each declaration of a file, with the comment before it.
 * @param {string} file
 */
function declarationsOf(file) {
  const text = readFileSync(join(from, file), "utf8");
  const { body } = parseSync(file, text).program;
  return body.map(({ start, end }, i) => ({ code: text.slice(start, end), whole: text.slice(body[i - 1]?.end, end) }));
}

const shared = new Set(declarationsOf("splitbrain.d.ts").map(({ code }) => code));
for (const file of readdirSync(from).filter((name) => /^[\w-]+\.d\.ts$/.test(name))) {
  const own = declarationsOf(file).filter(({ code }) => file !== "labs.d.ts" || !shared.has(code));
  writeFileSync(join(to, file), `${own.map(({ whole }) => whole).join("")}\n`);
}

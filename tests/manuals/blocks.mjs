// The code blocks of the user manuals. The tests run these, and never a copy.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { marked } from "marked";

export const ROOT = join(import.meta.dirname, "../..");

/** Returns the paths of the manuals in a folder. */
function manualsIn(folder) {
  const names = readdirSync(join(ROOT, folder)).filter((name) => name.endsWith(".md"));
  return names.map((name) => `${folder}/${name}`);
}

/** tests/embedding/path.test.mjs follows the introductory manuals, which are directly in docs. */
const MANUALS = ["README.md", "core/README.md", "web/package/README.md"].concat(
  manualsIn("docs/reference"),
  manualsIn("docs/addons"),
);

/** Returns the fenced and the indented blocks of a manual. An indented one has no language. */
function blocksIn(manual) {
  const tokens = marked.lexer(readFileSync(join(ROOT, manual), "utf8"));
  const blocks = [];
  marked.walkTokens(tokens, ({ type, lang, text }) => {
    if (type !== "code") return;
    const name = `${manual}, block ${blocks.length + 1}`;
    blocks.push({ manual, name, language: lang, code: `${text}\n` });
  });
  return blocks;
}

const BLOCKS = MANUALS.flatMap(blocksIn);

/** Returns the blocks in a language that match a pattern. Fails if there is none: a loop over nothing would pass. */
export function blocksLike(language, pattern) {
  const found = BLOCKS.filter((block) => block.language === language && pattern.test(block.code));
  assert.notEqual(found.length, 0, `No manual has ${language} like ${pattern}.`);
  return found;
}

/** Returns the code of the first block of a manual that contains a text. */
export function codeWith(manual, text) {
  const found = BLOCKS.find((block) => block.manual === manual && block.code.includes(text));
  return found?.code ?? assert.fail(`${manual} has no block with ${text}.`);
}

/** Returns the first line in a manual's blocks that contains a text, without its comment. */
export function lineWith(manual, text) {
  const lines = codeWith(manual, text).split("\n");
  return lines.find((line) => line.includes(text)).replace(/ +# .*/, "");
}

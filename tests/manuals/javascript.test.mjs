// The manuals' programs for Node, with the installed package.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { packed } from "../embedding/support/packed.mjs";
import { SHORT_RUN } from "../support/command.mjs";
import { blocksLike, codeWith } from "./blocks.mjs";

const { folder } = packed();

/** The element needs a browser. */
const IMPORTS_THE_LIBRARY = /^import .* from "splitbrain(?!\/element)/m;
/** A comment after a call of `console.log` has what it prints. */
const PRINTED = /(?<=^console\.log\(.*\); \/\/ ).*/gm;

function outputOf(code) {
  writeFileSync(join(folder, "program.mjs"), code);
  return execFileSync(process.execPath, [SHORT_RUN, "program.mjs"], { cwd: folder, encoding: "utf8" });
}

for (const { name, code } of blocksLike("js", IMPORTS_THE_LIBRARY))
  test(`${name} runs, and prints what its comments say`, () => {
    const lines = outputOf(code).split("\n");
    for (const expected of code.match(PRINTED) ?? []) assert.ok(lines.includes(expected), `${expected} in ${lines}`);
  });

test("the configuration of a sharded service opens, and serves a key", () => {
  const config = codeWith("docs/reference/shards.md", "others: {");
  const program = `
    import { simulate } from "splitbrain/simulation";
    const run = await simulate(${config});
    run.call({ do: "put-at", client: "U1", key: "x", value: "1", version: 0 });
    console.log(run.call({ do: "get", client: "U1", key: "x" }).value);`;
  assert.equal(outputOf(program), "1\n");
});

test("the rows of a drawing are read as five servers", () => {
  const rows = codeWith("docs/addons/raft-questions.md", "leader");
  const program = `
    import init, { askAboutLogs } from "splitbrain/extras";
    await init();
    console.log(String(askAboutLogs(${JSON.stringify(rows)}).drawing.servers.length));`;
  assert.equal(outputOf(program), "5\n");
});

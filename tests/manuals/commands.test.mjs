// The manuals' commands whose files the manuals print too, or that need none.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Folder } from "../cli/support.mjs";
import { codeWith, lineWith, ROOT } from "./blocks.mjs";

const HISTORIES = "docs/addons/histories.md";

/** Runs a manual's line, asserts its exit code, and returns what it printed. */
function run(folder, manual, text, exitCode) {
  const line = lineWith(manual, text).replace(/^npx /, "");
  return folder.run(line, exitCode).all;
}

test("the stories that the manuals name hold", () => {
  const folder = new Folder();
  folder.link("core", `${ROOT}/core`);
  for (const manual of ["web/package/README.md", "docs/reference/command.md", "docs/reference/museum.md"])
    assert.match(run(folder, manual, "splitbrain story", 0), /The story holds/);
});

test("copy writes the element's script where the page loads it", () => {
  const folder = new Folder();
  run(folder, "docs/reference/embedding.md", "splitbrain copy public", 0);
  assert.ok(folder.has("public/splitbrain/splitbrain.js"));
});

test("the history whose read misses a write is not linearizable", () => {
  const folder = new Folder({ "history.edn": codeWith(HISTORIES, ":invoke") });
  assert.match(run(folder, HISTORIES, "splitbrain check history.edn", 1), /nothing explains line 4/);
});

test("the model of a counter accepts the sum, and no other value", () => {
  const folder = new Folder({ "counter.js": codeWith(HISTORIES, "const initial = 0") });
  const operation = (f, value) => ["invoke", "ok"].map((type) => JSON.stringify({ process: 0, type, f, value }));
  const history = (seen) => [...operation("add", 2), ...operation("add", 3), ...operation("read", seen)].join("\n");

  folder.write("right.jsonl", history(5));
  folder.run("splitbrain check right.jsonl --model counter.js", 0);

  folder.write("wrong.jsonl", history(3));
  folder.run("splitbrain check wrong.jsonl --model counter.js", 1);
});

test("the read in the drawn history can return either value", () => {
  const manual = "docs/addons/drawn-histories.md";
  const folder = new Folder({ "bars.txt": codeWith(manual, "Rx?") });
  assert.match(run(folder, manual, "splitbrain check bars.txt", 0), /can return:\n +1, .*\n +2, /);
});

test("the log patterns find two leaders of one term", () => {
  const manual = "docs/addons/logs.md";
  const log = [
    "[peer 2] timer ran out, campaigning for term 1",
    "[peer 0] gives its vote to peer 2 in term 1",
    "[peer 2] won the election, leader of term 1",
    "[peer 1] won the election, leader of term 1",
  ];
  const folder = new Folder({ "patterns.txt": codeWith(manual, "stands:"), "test.log": `${log.join("\n")}\n` });
  assert.match(run(folder, manual, "--patterns patterns.txt", 1), /test\.log:3.*test\.log:4/s);
});

test("the story of two-phase commit prints what its manual shows", () => {
  const manual = "docs/reference/two-phase-commit.md";
  const folder = new Folder({ "blocked.txt": codeWith(manual, "participants 3") });
  const [command, ...output] = codeWith(manual, "$ splitbrain").split("\n");
  const printed = folder.run(command.replace("$ ", ""), 0).all;
  assert.equal(printed.replace(/#story=\S+/, "#story=…"), output.join("\n"));
});

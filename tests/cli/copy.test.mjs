// `splitbrain copy` gives a static site the files of the element, and leaves the site's own files alone.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { appendFileSync, readdirSync, statSync } from "node:fs";
import { test } from "node:test";
import { ours } from "../go/support/class.mjs";
import { Folder } from "./support.mjs";

const megabytesIn = (path) =>
  readdirSync(path, { recursive: true }).reduce((sum, name) => sum + statSync(`${path}/${name}`).size, 0) / 1e6;

test("the large parts are copied only on request, and then stay", () => {
  const folder = new Folder();
  const { stdout } = folder.run("splitbrain copy public/my\\ clusters", 0);
  assert.match(stdout, /<script type="module" async src="\/my%20clusters\/splitbrain.js"><\/script>/);
  assert.match(stdout, /^ {2}<split-brain [^<]+>\n.+\n {2}<\/split-brain>$/m);
  assert.match(stdout, /--texts adds \d+ MB.*--go adds \d+ MB.*--python adds \d+ MB/s);
  assert.ok(megabytesIn(ours("www/dist")) - megabytesIn(folder.at("public")) > 20);
  const has = (...names) => names.map((name) => folder.has(`public/my clusters/${name}`));
  assert.deepEqual(has("splitbrain.js", "embed.html", "LICENSE-MIT", "index.html"), [true, true, true, false]);
  const assets = readdirSync(ours("www/dist/assets")).map((name) => `assets/${name}`);
  const [text, go] = [/moby-dick-/, /raft-.*wasm/].map((name) => assets.find((path) => name.test(path)));
  const missing = ["library.js", ...assets].filter((path) => !has(path)[0]);
  assert.deepEqual(missing, [assets.find((path) => /addresses-.*json/.test(path)), text, go]);
  assert.match(folder.read("public/my clusters/THIRD-PARTY-NOTICES.txt"), /Fabrice Bellard/);
  folder.run("splitbrain copy public/my\\ clusters --texts", 0);
  assert.deepEqual(has(text, go, "python"), [true, false, false]);
  assert.doesNotMatch(folder.run("splitbrain copy public/my\\ clusters --go --python", 0).stdout, /Left out/);
  assert.deepEqual(has(text, go), [true, true]);
  assert.deepEqual(has(...readdirSync(ours("web/pkg/page/python")).map((name) => `python/${name}`)), [
    true,
    true,
    true,
  ]);
  assert.match(folder.read("public/my clusters/python/NOTICES.txt"), /Mozilla.*Python Software Foundation/s);
});

test("an upgrade of a copy of 1.5.0 keeps its optional parts, which had other names", () => {
  const folder = new Folder({ "site/texts/moby-dick.json": "[]", "site/go/raft.wasm": "" });
  const { stdout } = folder.run("splitbrain copy site", 0);
  assert.deepEqual(stdout.match(/--\w+(?= adds)/g), ["--python"]);
});

test("an upgrade keeps the previous release, and replaces and removes only our unchanged files", () => {
  const folder = new Folder({ "site/gossip.js": "mine", "site/assets/logo.svg": "mine" });
  const heading = "# Splitbrain wrote these files. It replaces or removes one only while it has this hash.\n";
  const hash = createHash("sha256").update("old").digest("hex");
  folder.write("site/.splitbrain-files", `${heading}${hash}  splitbrain.js\n`);
  folder.write("site/assets/.splitbrain-files", `${heading}${hash}  old.js\n${hash}  edited.js\n`);
  for (const name of ["splitbrain.js", "assets/old.js", "assets/edited.js"]) folder.write(`site/${name}`, "old");
  appendFileSync(folder.at("site/assets/edited.js"), " and mine");
  folder.run("splitbrain copy site", 0);
  assert.match(folder.read("site/splitbrain.js"), /import/);
  assert.equal(folder.has("site/assets/old.js"), true);

  // This file stands for those of a release that the next copy replaces.
  folder.write("site/assets/newer.js", "old");
  appendFileSync(folder.at("site/assets/.splitbrain-files"), `${hash}  newer.js\n`);
  for (const copy of ["the upgrade", "the same release again"]) {
    assert.match(folder.run("splitbrain copy site", 0).stdout, /Kept 1 file of the previous release/, copy);
    assert.equal(folder.has("site/assets/newer.js"), true, copy);
    assert.equal(folder.has("site/assets/old.js"), false, copy);
  }
  assert.deepEqual(
    ["gossip.js", "assets/logo.svg", "assets/edited.js"].map((name) => folder.read(`site/${name}`)),
    ["mine", "mine", "old and mine"],
  );
});

test("the address for Sphinx begins at its folder of static files", () => {
  const { stdout } = new Folder().run("splitbrain copy docs/source/_static/splitbrain", 0);
  assert.match(stdout, /src="\/_static\/splitbrain\/splitbrain.js"/);
});

test("nothing is written if a file of the user is in the way", () => {
  const folder = new Folder({ "site/library.js": "mine" });
  folder.refuses("splitbrain copy site", 2, /library.js was not written by Splitbrain/);
  folder.refuses("splitbrain copy site/library.js", 2, /library.js.* cannot be written/);
});

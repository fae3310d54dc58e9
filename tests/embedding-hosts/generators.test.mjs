// The element under site generators that alter what they publish: Jekyll leaves out files, and Hugo minifies attributes.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { packed } from "../embedding/support/packed.mjs";
import { open, served } from "../embedding/support/reader.mjs";
import { example } from "./support.mjs";

const { folder, home } = packed();

/** Returns a new folder with an example site, and the files of `splitbrain copy` at `target` in it. */
function siteOf(name, target) {
  const cwd = join(folder, name);
  cpSync(example(name), cwd, { recursive: true });
  execFileSync(join(folder, "node_modules/.bin/splitbrain"), ["copy", target], { cwd });
  return cwd;
}

function generate(cwd, ...command) {
  const prefix = example("../../target/generators");
  execFileSync("micromamba", ["run", "--prefix", prefix, ...command], { cwd, stdio: "pipe" });
}

const filesIn = (...path) => readdirSync(join(...path), { recursive: true }).sort();

test("Jekyll publishes every file of the package, and both elements tell their story", async () => {
  const site = siteOf("jekyll", "splitbrain");
  cpSync(home, join(site, "package"), { recursive: true });
  // A browser asks for this file if a page names no icon, and logs an error if it is missing.
  writeFileSync(join(site, "favicon.ico"), "");
  generate(site, "jekyll", "build");
  assert.deepEqual(filesIn(site, "_site/package"), filesIn(home));

  const { tab, wrong } = await open(await served(join(site, "_site")));
  await tab.locator("#a").getByRole("region", { name: "Story" }).waitFor();
  await tab.locator("#b").scrollIntoViewIfNeeded();
  await tab.locator("#b figcaption", { hasText: /S\d/ }).waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
});

test("hugo --minify keeps `buttons`, and the element warns of `controls`, whose value it drops", async () => {
  const site = siteOf("hugo", "static/splitbrain");
  const tutorial = readFileSync(join(site, "content/tutorial.md"), "utf8");
  writeFileSync(join(site, "content/controls.md"), tutorial.replace("buttons=", "controls="));
  generate(site, "hugo", "--minify");
  const address = await served(join(site, "public"));

  const { tab, wrong } = await open(`${address}tutorial/`);
  const job = tab.locator("#three");
  await job.scrollIntoViewIfNeeded();
  await job.getByRole("button", { name: "Crash a worker" }).waitFor();
  await job.getByRole("button", { name: "Step", exact: true }).waitFor();
  assert.deepEqual(wrong, []);

  await tab.goto(`${address}controls/`);
  await job.scrollIntoViewIfNeeded();
  await job.getByRole("region", { name: "Story" }).waitFor();
  assert.match(wrong.join("\n"), /“controls” has no value.*buttons=/);
  await tab.close();
});

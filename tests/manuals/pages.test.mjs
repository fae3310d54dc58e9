// The manuals' HTML, each block in a page of its own, and the scripts for such a page.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { copyInto, packed } from "../embedding/support/packed.mjs";
import { open, served } from "../embedding/support/reader.mjs";
import { blocksLike, codeWith, ROOT } from "./blocks.mjs";

const EMBEDDING = "docs/reference/embedding.md";

const { folder } = packed();
copyInto(folder, "splitbrain");
const write = (name, text) => writeFileSync(join(folder, name), text);

// The examples name these files of the reader.
const GOSSIP = codeWith("docs/addons/protocols.md", "// Gossip");
write("gossip.js", GOSSIP);
write("splitbrain/gossip.js", GOSSIP);
write("paxos.js", readFileSync(join(ROOT, "core/example-protocols/paxos.js")));
write("lost-leader.txt", codeWith("docs/reference/scenarios.md", "title A crashed leader"));
write(
  "two-proposers.txt",
  'title Two proposers\nprotocol given\nask N1 propose "red"\nask N2 propose "blue"\nwait 1 s\n',
);

const address = await served(folder);

const HEAD = '<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">';
const SCRIPT = '<script type="module" src="/splitbrain/splitbrain.js"></script>';
const PICTURES = "sb-stage, sb-service, sb-data-flow, sb-log-grid, sb-job-editor";

/** Opens a page with this body, lets `check` use it, and finds no error or warning in its console. */
async function visit(body, check) {
  write("page.html", HEAD + body);
  const { tab, wrong } = await open(`${address}page.html`);
  await check(tab).finally(() => tab.close());
  assert.deepEqual(wrong, []);
}

/** Sends a command as a script does, so that the test fails if it is refused. */
const send = (element, command) => element.evaluate((cluster, text) => cluster.do(text), command);

/** Expects that an element draws a run, and reports no error. */
async function expectPicture(element) {
  await element.scrollIntoViewIfNeeded();
  await element.locator(PICTURES).filter({ visible: true }).first().waitFor();

  // A command waits until the story is open and the earlier commands are done.
  await send(element, "pause");
  assert.deepEqual(await element.getByRole("alert").allInnerTexts(), []);
}

for (const { name, code } of blocksLike("html", /<split-brain/))
  test(`${name} draws each element, which takes the commands of the text`, () =>
    visit(code + SCRIPT, async (tab) => {
      const elements = await tab.locator("split-brain").all();
      for (const element of elements) await expectPicture(element);
      for (const [, command] of code.matchAll(/data-splitbrain="(.*?)"/g)) await send(elements[0], command);
      for (const link of await tab.locator('a[href^="#splitbrain:"]').all()) await link.click();
      await expectPicture(elements[0]);
    }));

for (const { name, code } of blocksLike("html", /<iframe/))
  test(`${name} draws its frame`, () =>
    visit(code, (tab) => expectPicture(tab.frameLocator("iframe").locator("split-brain"))));

test("the link in the text crashes the leader", () =>
  visit(codeWith(EMBEDDING, "<split-brain") + codeWith(EMBEDDING, "#splitbrain:crash-leader"), async (tab) => {
    await expectPicture(tab.locator("split-brain"));
    await send(tab.locator("split-brain"), "beat 2");
    await tab.getByRole("link", { name: "crash the leader" }).click();
    await tab.getByRole("button", { name: /^S\d, crashed/ }).waitFor();
  }));

test("the script that listens to the element hears of a new leader", () => {
  const script = codeWith(EMBEDDING, "addEventListener").replace("splitbrain/element", "/splitbrain/splitbrain.js");
  const body = `${codeWith(EMBEDDING, "<split-brain")}<script type="module">${script} window.listens = true;</script>`;
  return visit(body, async (tab) => {
    await tab.waitForFunction("window.listens");
    const heard = tab.waitForEvent("console", (message) => /^S\d leads term \d+$/.test(message.text()));
    await send(tab.locator("split-brain"), "beat 1");
    await send(tab.locator("split-brain"), "beat 2");
    await heard;
  });
});

test("the script that exports a figure gets a GIF", () => {
  const script = codeWith("docs/reference/figures.md", "toBlob");
  const figure = '<split-brain figure story="raft/election" to="100 ms"></split-brain>';
  return visit(figure + SCRIPT, async (tab) => {
    await expectPicture(tab.locator("split-brain"));
    assert.equal(await tab.evaluate(`(async () => { ${script} return gif.type; })()`), "image/gif");
  });
});

test("the import map lets a page without a bundler run the library", () => {
  const importMap = codeWith("docs/reference/install.md", "importmap");
  const script = `
    import { simulate } from "splitbrain/simulation";
    document.body.append("The leader is " + (await simulate()).untilLeader());`;
  const body = `${importMap}<body><script type="module">${script}</script>`;
  return visit(body, (tab) => tab.getByText(/The leader is S\d/).waitFor());
});

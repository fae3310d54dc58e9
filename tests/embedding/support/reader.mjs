// An author's page with a cluster, and a reader who uses it.

import assert from "node:assert/strict";
import { after } from "node:test";
import { serve } from "../../../tools/serve.mjs";
import { limitFrameRate } from "../../page/support/frames.mjs";
import { launchChromium } from "../../support/browser.mjs";
import { count } from "../../support/count.mjs";
import { IN_PROOFS } from "../../support/proofs.mjs";

/** The beginning of a story that asks nothing. */
export const STORY = "raft/figure-7";
export const ELEMENT = `<split-brain story="${STORY}" buttons="step crash"></split-brain>`;

/** A page whose text steers a cluster. */
export const page = (cluster, script, head = "") => `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>A text about Raft</title><link rel="icon" href="data:,">${head}</head><body>
<section>
  <p>Text, and <a href="#splitbrain:beat-4">its fourth stop</a>. Then <button data-splitbrain="crash S1">crash it</button>.</p>
  ${cluster}
</section>
${script}</body></html>`;

const closing = [];
after(async () => {
  for (const close of closing.reverse()) await close();
});
export const whenOver = (close) => closing.push(close);

/** Serves a folder and returns its address. */
export async function served(folder) {
  const server = await serve(folder, 0, "127.0.0.1", { compresses: false });
  whenOver(server.close);
  return server.address;
}

/** A visit is too short for optimised code to repay its compilation. The proofs use V8 as readers have it. */
const WITHOUT_OPTIMISING = "--js-flags=--liftoff-only --wasm-lazy-validation --no-opt --no-maglev";

let browser;

/** Opens a page, and returns what goes wrong in it from then on. */
export async function open(address) {
  if (!browser) {
    browser = await launchChromium({ gpu: false, args: IN_PROOFS ? [] : [WITHOUT_OPTIMISING] });
    whenOver(() => browser.close());
  }
  count("visit");
  const tab = await browser.newPage();
  await tab.addInitScript(limitFrameRate);
  // A busy machine takes its time, and so does the first kernel of a notebook.
  tab.setDefaultTimeout(60_000);
  const wrong = [];
  tab.on("pageerror", (error) => wrong.push(String(error)));
  tab.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) wrong.push(message.text());
  });
  await tab.goto(address);
  return { tab, wrong };
}

/**
 * Reads the story, uses a button, and steers from the text. `shown` is where the cluster is: the page itself, or a
 * frame in it.
 */
export async function read(tab, shown = tab) {
  const story = shown.getByRole("region", { name: "Story" });
  await story.getByText("In term 1 all of them received").waitFor();
  await story.getByRole("button", { name: "Next", exact: true }).click();
  await story.getByText("In term 1 all of them received").waitFor({ state: "detached" });
  await tab.getByRole("link", { name: "its fourth stop" }).click();
  await shown.locator('progress[title^="Stop 4 of"]').waitFor({ state: "attached" });
  await tab.getByRole("button", { name: "crash it" }).click();
  await shown.getByRole("button", { name: /^S1, crashed/ }).waitFor();
}

/** Opens a page, reads in it, and finds nothing wrong. */
export async function works(address) {
  const { tab, wrong } = await open(address);
  await read(tab).catch((error) => {
    throw new Error(`${error.message}\n${wrong.join("\n")}`);
  });
  assert.deepEqual(wrong, []);
  await tab.close();
}

/** Puts an example protocol into a page, which needs more files than a story. */
export async function runsProtocol(address) {
  const { tab, wrong } = await open(address);
  await tab.evaluate(() => {
    document.body.innerHTML = '<split-brain protocol="paxos"></split-brain>';
  });
  await tab.getByRole("button", { name: /^N3, promised/ }).waitFor();
  await tab.getByRole("textbox", { name: "Program: Paxos" }).waitFor();
  assert.deepEqual(wrong, []);
  await tab.close();
}

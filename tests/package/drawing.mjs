// Operates the tutorial page of docs/reference/library.md as a reader would, whichever build of the binding it imports.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { serve } from "../../tools/serve.mjs";

const MANUAL = readFileSync(join(import.meta.dirname, "../../docs/reference/library.md"), "utf8");
const PAGE = /## Your own drawing.*?```html\n(.*?)```/s.exec(MANUAL)?.[1] ?? "";

/** The module that the page's import map names. `splitbrain copy` writes it. */
export const COPIED_MODULE = "./splitbrain/library.js";

/** The page's script, and the options with which TypeScript checks it against the types of a module. */
export const SCRIPT = /<script type="module">(.*?)<\/script>/s.exec(PAGE)?.[1] ?? "";
export const CHECK_SCRIPT = ["--allowJs", "--checkJs", "--noEmit", "--strict", "false"];

/**
 * Presses Step until the page shows something. It runs in the page, which draws once for each animation frame.
 * @type {(wanted: { selector: string, pattern: string }) => Promise<string>}
 */
async function stepUntilShown({ selector, pattern }) {
  for (let step = 0; step < 300; step++) {
    await new Promise(requestAnimationFrame);
    const texts = [...document.querySelectorAll(selector)].map(({ textContent }) => textContent ?? "");
    const found = texts.find((text) => new RegExp(pattern).test(text));
    if (found) return found;
    document.getElementById("step")?.click();
  }
  throw new Error(`no ${selector} has shown ${pattern}`);
}

/**
 * `module` is the path of the binding in `folder`.
 * @type {(folder: string, module: string, open: (address: string) => Promise<import("playwright-core").Page>) => Promise<void>}
 */
export async function checkDrawing(folder, module, open) {
  assert.ok(PAGE.includes(COPIED_MODULE));
  writeFileSync(join(folder, "drawing.html"), PAGE.replace(COPIED_MODULE, module));
  const site = await serve(folder, 0);
  try {
    const page = await open(`${site.address}drawing.html`);
    /** @type {(selector: string, pattern: RegExp) => Promise<string>} */
    const until = (selector, { source }) => page.evaluate(stepUntilShown, { selector, pattern: source });
    await page.getByRole("button", { name: /^S1, / }).waitFor();
    await page.getByRole("button", { name: "Step" }).click();
    const leader = (await until("button", /leader\nterm \d\nlog empty/)).slice(0, 2);

    await page.getByRole("button", { name: "Put" }).click();
    await until("output", /^put x 1: pending$/);
    await until(".rpc", /\nAppendEntries\nprevLogIndex 0\nentries \[put x 1\]$/);
    await until("button", /leader\nterm \d\nlog \[\d\]/);
    await until("output", /^put x 1: ok$/);

    await page.getByRole("button", { name: `${leader}, leader` }).click();
    await page.getByText(new RegExp(`^${leader}.* crashe`)).waitFor();
    await until(".rpc", /\nRequestVote\nterm \d\nlastLogIndex 1$/);
    await until("button", /leader/);

    await page.getByRole("button", { name: `${leader}, down` }).click();
    await until("button", new RegExp(`^${leader}, follower`));

    const paused = await page.locator("#caption").textContent();
    await page.getByRole("button", { name: "Play or pause" }).click();
    await page.waitForFunction((text) => document.getElementById("caption")?.textContent !== text, paused);
  } finally {
    await site.close();
  }
}

// The element in Firefox, whose path is in FIREFOX.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { packed } from "../embedding/support/packed.mjs";
import { ELEMENT, page, served, whenOver } from "../embedding/support/reader.mjs";
import { launchWithPuppeteer } from "../support/browser.mjs";

const SCRIPT = '<script type="module" src="./node_modules/splitbrain/element/element.js"></script>';

test("Firefox shows a plain page with the element", async () => {
  const { folder } = packed();
  writeFileSync(join(folder, "plain.html"), page(ELEMENT, SCRIPT));
  const browser = await launchWithPuppeteer("firefox");
  whenOver(() => browser.close());
  const tab = await browser.newPage();
  const wrong = [];
  tab.on("pageerror", (error) => wrong.push(String(error)));
  await tab.goto(`${await served(folder)}plain.html`);
  // Only with `visible` does Puppeteer look again when a shadow root changes.
  await (await tab.waitForSelector(">>> sb-narrator >>> button.primary", { visible: true })).click();
  await tab.waitForSelector('>>> progress[title^="Stop 2 of"]', { visible: true });
  await (await tab.waitForSelector("a", { visible: true })).click();
  await tab.waitForSelector('>>> progress[title^="Stop 4 of"]', { visible: true });
  await (await tab.waitForSelector("section > p > button", { visible: true })).click();
  await tab.waitForSelector(">>> .server.down", { visible: true });
  assert.deepEqual(wrong, []);
});

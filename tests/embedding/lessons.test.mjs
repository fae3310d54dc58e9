// An element that names one of our lessons obeys its `show` lines, and keeps the buttons and panels that the author chose.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { packed } from "./support/packed.mjs";
import { open, served } from "./support/reader.mjs";

const LESSON = "raft/fast-backup";
const PAGE = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>A text</title>
<link rel="icon" href="data:,"><style>#quiet::part(story) { display: none; }</style></head><body>
<split-brain id="whole" story="${LESSON}" buttons="step crash timeline checks" panel="logs"></split-brain>
<split-brain id="quiet" story="${LESSON}"></split-brain>
<script type="module" src="./element/element.js"></script></body></html>`;

test("a lesson with `show` lines has its highlights, and keeps its controls and its parts", async () => {
  const text = readFileSync(new URL(`../../core/scenarios/${LESSON}.txt`, import.meta.url), "utf8");
  assert.match(text, /^show /m);
  const { home } = packed();
  writeFileSync(join(home, "lesson.html"), PAGE);
  const { tab } = await open(`${await served(home)}lesson.html`);

  const whole = tab.locator("#whole");
  for (const part of ["stage", "story", "panel", "controls"]) await whole.locator(`[part~=${part}]`).first().waitFor();
  for (const control of ["sb-service .featured", "sb-timeline", "sb-time-bar button.play"])
    await whole.locator(control).first().waitFor();
  await whole.getByRole("button", { name: "Next", exact: true }).waitFor();
  assert.equal(await whole.getByRole("button", { name: "Again" }).count(), 0);
  await whole.getByRole("button", { name: "Crash the leader" }).click();
  await whole.locator("sb-stage").waitFor();

  const quiet = tab.locator("#quiet");
  await quiet.scrollIntoViewIfNeeded();
  await quiet.locator("sb-narrator").waitFor({ state: "attached" });
  assert.equal(await quiet.getByText(/^\d+ of \d+$/).isVisible(), false);
});

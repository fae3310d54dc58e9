// A new author's tutorial in a column of 720 px: its reader steps through a figure, and changes a job.

import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { scratch } from "./support/packed.mjs";
import { open, served } from "./support/reader.mjs";

/** Returns the markup of the element with this id in a file. */
function elementIn(path, id) {
  const text = readFileSync(new URL(path, import.meta.url), "utf8");
  return new RegExp(`<split-brain [^>]*id="${id}".*?</split-brain>`, "s").exec(text)[0];
}

const ELECTION = elementIn("inputs/tutorial.md", "one");
const JOB = elementIn("inputs/tutorial.md", "three");
const MANUAL = elementIn("../../docs/reference/embedding.md", "hottest");

const folder = scratch();
cpSync(new URL("../../www/dist", import.meta.url), join(folder, "splitbrain"), { recursive: true });
writeFileSync(
  join(folder, "index.html"),
  `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
  <script type="module" src="splitbrain/splitbrain.js"></script><body style="max-width:720px">`,
);
const { tab, wrong } = await open(await served(folder));
const element = tab.locator("split-brain");
const editor = element.getByRole("textbox", { name: "Program" });

const show = (html) => tab.locator("body").evaluate((body, html) => body.setHTMLUnsafe(html), html);
const button = (name) => element.getByRole("button", { name, exact: true });
const command = (text) => element.evaluate((one, text) => one.do(text), text);
const untilShown = (text) => element.getByText(text).waitFor();
const untilStatus = (hasText) => element.getByRole("status").filter({ hasText }).waitFor();

test("one click, key or command goes from a caption to the next", async () => {
  const captions = ["Three followers wait", "One timer has run out", "A follower grants", "Two votes of three"];
  const moves = [
    [() => show(ELECTION), 4],
    [() => element.getByRole("slider", { disabled: false }).press("Home"), 1],
    [() => tab.keyboard.press("ArrowRight"), 2],
    [() => button("Next").click(), 3],
    [() => tab.keyboard.press("ArrowLeft"), 2],
    [() => button("Back").click(), 1],
    [() => command("previous"), 1],
    [() => command("next"), 2],
    [() => tab.keyboard.press("End"), 4],
    [() => command("crash leader").then(() => command("previous")), 3],
    [() => tab.keyboard.press("ArrowRight"), 4],
    [() => button("Start over").click(), 1],
  ];
  for (const [move, stop] of moves) {
    await move();
    await untilShown(captions[stop - 1]);
    await untilShown(`${stop} of 4`);
  }
  assert.deepEqual(wrong, []);
});

test("the panel “code” shows all of the code and only two buttons, and downloads no tools", async () => {
  await show(JOB.replace('panel="mapreduce"', 'panel="code"'));
  await untilStatus("Output:");
  assert.deepEqual(await element.locator("samp").allTextContents(), ["oslo\t24", "rome\t31"]);
  assert.deepEqual(await element.locator("button:visible").allTextContents(), ["Run", "Reset"]);
  assert.equal(await editor.locator(".cm-line", { hasText: /\S/ }).count(), 7);

  const fits = (box) => box.scrollHeight <= box.clientHeight && box.scrollWidth <= box.clientWidth;
  for (const width of [390, 1366]) {
    await tab.setViewportSize({ width, height: 750 });
    await element.locator(width === 390 ? ".drawing.down" : ".drawing.across").waitFor();
    for (const box of ["figure", ".cm-scroller"]) assert.ok(await element.locator(box).evaluate(fits), box);
  }

  const files = await tab.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  assert.match(files.join(), /assets\/code-panel-/);
  assert.doesNotMatch(files.join(), /assets\/later-/);
  assert.deepEqual(wrong, []);
});

test("the manual's job has 15 lines at most, and its reader changes, breaks and resets it", async () => {
  assert.ok(MANUAL.split("\n").length <= 15);
  await show(MANUAL);
  await untilStatus("oslo 24");
  const code = await editor.innerText();

  await editor.fill(code.replace("Math.max", "Math.min"));
  await element.getByRole("textbox", { name: "june" }).fill("oslo,7");
  await untilStatus("Press Run");
  await button("Run").click();
  await untilStatus("oslo 7");
  await element.locator(".drawing").getByText('["7","24"]').waitFor();

  await editor.fill(code.replace("Math.max", "least"));
  await command("run");
  await untilStatus("The program failed at line 4");
  await button("Reset").click();
  await untilStatus("oslo 24");
  assert.equal(await editor.innerText(), code);
  assert.deepEqual(wrong, []);
});

test("a minified “controls” warns, and the job's headings stay apart", async () => {
  await show(JOB.replace('controls="step crash"', "controls"));
  const boxOfText = (caption) => {
    const range = new Range();
    range.selectNodeContents(caption);
    return range.getBoundingClientRect().toJSON();
  };
  const shuffle = await element.locator(".heading.shuffle span").evaluate(boxOfText);
  const reduce = await element.locator(".heading.reduce span").evaluate(boxOfText);
  assert.ok(reduce.left - shuffle.right >= 8);
  assert.match(wrong.join(), /“controls” has no value/);
});

test("a cluster that is no figure takes “next” and “previous” too", async () => {
  await show(ELECTION.replace(" figure", ""));
  for (const text of ["previous", "next", "next", "next", "previous"]) await command(text);
  await untilShown("3 of 4");
});

test("the panel “code” shows what reduce prints, and what a job that skips has left out", async () => {
  const reduce = "console.log('got', degrees); emit(town, town === 'doha' ? NaN : 1);";
  const skipping = MANUAL.replace("submit program", "submit program skipping").replace("The hottest day", "Skipping");
  await show(skipping.replace("emit(town, Math.max(...degrees));", reduce));
  await untilStatus("1 key was left out");
  await untilStatus('doha → ["41", "43"]');
  const printed = await element.getByRole("group", { name: "What the program printed" }).innerText();
  assert.equal(printed, "got [ '41', '43' ]\ngot [ '19', '24' ]");
});

// An author who copies snippets from the playground's Share dialog.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { open } from "../embedding/support/reader.mjs";
import { eventually, example } from "./support.mjs";

/** Has characters that mean something in HTML, Markdown, MDX or Quarto. */
export const CAPTION = 'C1 puts {x: "1"} & waits for <b>*two*</b> `votes`, not $3$ or {{< meta title >}}.';

const button = (tab, name) => tab.getByRole("button", { name, exact: true });

/** Returns five snippets from the playground at `address`. `folder` is typed into "Folder on your site". */
export async function copySnippets(address, folder) {
  const { tab, wrong } = await open(`${address}#raft`);
  await tab.context().grantPermissions(["clipboard-read", "clipboard-write"]);

  await button(tab, /^S\d, leader/).waitFor();
  await openFigureTab(tab);
  if (folder) {
    await copy(tab, "Copy snippet");
    await tab.getByLabel("Folder on your site").fill(folder);
  }
  const raft = await copy(tab, "Copy snippet");
  await tab.keyboard.press("Escape");

  await tab.goto(`${address}#kv`);
  await button(tab, "Example: put x 1").click();
  await tab.getByRole("list", { name: "Transcript" }).getByText("ok", { exact: true }).waitFor();
  await openFigureTab(tab);
  await tab.getByLabel("Caption").fill(CAPTION);
  const keyValue = await copy(tab, "Copy snippet");
  await tab.keyboard.press("Escape");

  const code = deflateRawSync(readFileSync(example("saved-run.json"))).toString("base64url");
  await tab.goto(`${address}#run=${code}`);
  await button(tab, "whale 4").first().click();
  await openFigureTab(tab);
  const job = await copy(tab, "Copy snippet");
  const frame = await copy(tab, "Copy as a frame");

  await tab.getByRole("tab", { name: "Link" }).click();
  await button(tab, "Make this a story").click();
  const editor = tab.getByRole("textbox", { name: "Story" });
  await editor.getByText("My story").waitFor();
  await editor.fill(
    "title A crash\nservers 3\n\nuntil a leader\ncrash leader\nuntil a leader\n> Two are a majority.\n",
  );
  const story = await copy(tab, "Copy snippet");

  assert.deepEqual(wrong, []);
  await tab.close();
  return { raft, keyValue, job, story, frame };
}

async function openFigureTab(tab) {
  await button(tab, "Share").click();
  await tab.getByRole("tab", { name: "Figure" }).click();
  await tab.locator("sb-figure[ready]").waitFor();
}

/** Clicks a button, and returns what it puts on the clipboard. */
async function copy(tab, name) {
  await tab.evaluate(() => navigator.clipboard.writeText(""));
  await button(tab, name).click();
  return eventually(async () => {
    const text = await tab.evaluate(() => navigator.clipboard.readText());
    assert.ok(text, `“${name}” has copied nothing`);
    return text;
  });
}

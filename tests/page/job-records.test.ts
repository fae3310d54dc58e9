// A job too large to show its records: its summary, the way down to a task, a file and its records, and its output.

import { buffer } from "node:stream/consumers";
import init, { type JobInput, Playground } from "@splitbrain/shared/internal/engine.js";
import { strFromU8, unzipSync } from "fflate";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { encoded } from "./support/code.js";
import { Lab, until } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { type Arrive, type Size, test } from "./support/visit.js";

await init();

const letters = (n: number) => [...String(n)].map((digit) => "abcdefghij"[Number(digit)]).join("");
/** Twelve texts of 60 lines. "the" is two thirds of all words, and each line has a word of its own. */
const INPUTS = Array.from({ length: 12 }, (_, split) => ({
  name: `text-${split}`,
  text: Array.from({ length: 60 }, (_, line) => `the x${letters(split * 60 + line)} the\n`).join(""),
}));

/** Opens the end of a job in which the worker of map 0 crashed during that task. */
async function afterJob(arrive: Arrive, size: Size, job: Partial<JobInput> = {}) {
  const run = Playground.open({ servers: 0, clients: 0, workers: 3, seed: 1 });
  run.submit({ app: "word-count", reduceTasks: 4, inputs: INPUTS, ...job });
  const first = () => run.attempts().find(({ number }) => number === 0);
  while (!first()) run.step();
  run.act({ do: "crash", node: first()?.worker as number });
  while (run.frame().job?.equal === null) run.step();
  const page = await arrive({ size, hash: `#run=${await encoded(run.script())}` });
  const column = (name: RegExp) => page.getByRole("listbox", { name });
  await column(/^Reduce tasks: 4 of 4 done/).waitFor();
  return { page, column, details: page.getByRole("region", { name: "Part of the job" }) };
}

const rowsOf = (table: Locator) =>
  table
    .locator("tbody tr")
    .evaluateAll((rows) => rows.map((row) => (row as HTMLElement).innerText.trim().replaceAll(/\s+/g, " ")));

const firstRowIs = (table: Locator, row: string) =>
  until(
    () => rowsOf(table),
    (rows) => rows[0] === row,
    `the first row is ${row}`,
  );

async function showsFirstLines(page: Page) {
  const lines = page.getByRole("list", { name: "Result" }).getByRole("listitem");
  await comesIntoSight(lines.last(), "the result");
  expect((await lines.allTextContents()).slice(0, 2)).toEqual(["the 1440", "xbab 1"]);
}

async function downloaded(page: Page, name: string): Promise<Buffer> {
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name, exact: true }).click(),
  ]);
  return buffer(await download.createReadStream());
}

test("the keyboard goes down from a task to the records of its files, which follow a rewind", async ({ arrive }) => {
  const { page, column, details } = await afterJob(arrive, "laptop");
  const maps = column(/^Map tasks: 12 of 12 done, 1 redone$/);
  await maps.press("End");
  await maps.getByRole("option", { name: /^map 11 done by W\d$/ }).waitFor();
  await maps.press("Home");
  await maps.press("Enter");
  const attempts = await until(
    () => rowsOf(details.getByRole("table", { name: "Attempts" })),
    (rows) => rows.length === 2,
    "both attempts are listed",
  );
  expect(attempts).toEqual([
    expect.stringMatching(/crashed.*timed out/),
    expect.stringMatching(/Committed: it renamed its files.* Its output counts/),
  ]);
  await details.getByRole("row", { name: "Map output pairs 180" }).waitFor();
  expect(await barriers(page)).toEqual([]);

  await details.getByRole("button", { name: "split 0" }).click();
  const records = details.getByRole("table", { name: "Records" });
  await details.getByRole("button", { name: "Next page" }).click();
  await firstRowIs(records, "51 the xfa the");
  await details.getByRole("button", { name: "Back to map 0" }).click();

  // Every pair is in exactly one of the task's files.
  await details.getByRole("button", { name: "mr-0-0" }).click();
  let pairs = 0;
  for (let reduce = 0; reduce < 4; reduce++) {
    if (reduce > 0) await details.getByRole("button", { name: "Next file" }).click();
    await details.getByRole("heading", { name: `mr-0-${reduce}` }).waitFor();
    pairs += Number.parseInt(await details.getByText(/^\d+ pairs? · /).innerText(), 10);
  }
  expect(pairs).toBe(180);

  const lab = new Lab(page);
  const end = await lab.now();
  await lab.goTo(5_000_000);
  await details.getByText(/^This file does not exist at this moment/).waitFor();
  await column(/^Map tasks: 11 of 12 done, 1 crashed$/)
    .getByRole("option", { name: /^map 0 W\d crashed times out in/ })
    .waitFor({ state: "attached" });
  await lab.goTo(end);
  await records.waitFor();
  await details.getByRole("searchbox").press("Escape");
  await details.waitFor({ state: "hidden" });
  expect(await maps.evaluate((list) => list.matches(":focus"))).toBe(true);
});

test("on a phone, skew leads to its heaviest key, which is then followed, and Storage has room for its files", async ({
  arrive,
}) => {
  const { page, column, details } = await afterJob(arrive, "phone");
  await showsFirstLines(page);
  await page.getByText(/^Skew: partition \d holds .* × the median\.$/).waitFor();
  await page.getByText(/^No combiner: the shuffle moves 2,160 pairs/).waitFor();
  await page.getByRole("button", { name: "Heaviest keys" }).click();
  await details
    .getByRole("row", { name: /^the 1,440 pairs/ })
    .getByRole("button")
    .click();
  await details.getByRole("button", { name: "Close" }).click();
  await column(/^Map tasks/)
    .getByRole("option", { name: /has the followed key$/ })
    .waitFor({ state: "attached" });
  await column(/^Map tasks/).click();
  await details.getByRole("heading", { name: /^map \d+$/ }).waitFor();
  await details.getByRole("button", { name: "Close" }).click();
  expect(await column(/^Map tasks/).evaluate((list) => list.matches(":focus"))).toBe(true);

  await page.getByRole("button", { name: /^Storage/ }).click();
  await comesIntoSight(details.getByRole("row", { name: /^mr-out-3/ }), "the fourth file");
  await details.getByRole("button", { name: "Next files" }).click();
  await details.getByRole("row", { name: /^split-11/ }).waitFor();
  await details.getByRole("button", { name: "Actions…" }).click();
  await page.getByRole("region", { name: "Inspector" }).getByRole("heading", { name: "Storage" }).waitFor();
});

test("the output shows at once, and is sorted, searched and downloaded", async ({ arrive }) => {
  const { page, details } = await afterJob(arrive, "laptop", { combine: true });
  await showsFirstLines(page);
  await page.getByText(/^The combiner cut 2,160 pairs \(\d+ KB\) to 732 \(\d+ KB\)\.$/).waitFor();
  await page.getByRole("button", { name: "Open the output" }).click();
  await details.getByText("✓ The output equals the sequential run's.").waitFor();
  const table = details.getByRole("table", { name: "Output" });
  await table.getByRole("button", { name: "Value" }).click();
  await firstRowIs(table, "the 1440");
  await table.getByRole("button", { name: "Value" }).click();
  await until(
    () => rowsOf(table),
    (rows) => rows[0]?.endsWith(" 1") ?? false,
    "the smallest value is first",
  );
  await table.getByRole("button", { name: "Value" }).click();
  await firstRowIs(table, "the 1440");
  expect(await table.locator("[aria-sort]").count()).toBe(0);
  const search = details.getByRole("searchbox", { name: "Search the output" });
  await search.fill("XBCD");
  await firstRowIs(table, "xbcd 1");
  await search.fill("whale");
  await details.getByText("No line contains “whale”.").waitFor();

  await details.getByRole("button", { name: "Download" }).click();
  const files = unzipSync(await downloaded(page, "All files (zip)"));
  expect(Object.keys(files)).toEqual(["mr-out-0", "mr-out-1", "mr-out-2", "mr-out-3"]);
  const lines = Object.values(files).flatMap((file) => strFromU8(file).trimEnd().split("\n"));
  expect(lines.toSorted()).toEqual(["the 1440", ...Array.from({ length: 720 }, (_, n) => `x${letters(n)} 1`)].sort());
  expect(String(await downloaded(page, "One text file"))).toBe(`${lines.join("\n")}\n`);
  expect(String(await downloaded(page, "CSV"))).toBe(
    `\ufeffkey,value\r\n${lines.map((line) => `${line.replace(" ", ",")}\r\n`).join("")}`,
  );
});

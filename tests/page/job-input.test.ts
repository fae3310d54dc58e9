// The input of a job, and the key that a user follows through it.

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect } from "vitest";
import { drop } from "./support/drop.js";
import { temporaryFolder } from "./support/folder.js";
import { atJobs, WORD_COUNT } from "./support/job.js";
import { withSlowEngine } from "./support/slow-engine.js";
import { comesIntoSight } from "./support/visibility.js";
import { test } from "./support/visit.js";

function folderOf(files: Record<string, string | Buffer>): string {
  const parent = temporaryFolder();
  for (const [name, content] of Object.entries(files)) {
    const path = join(parent, "logs", name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
  return join(parent, "logs");
}

const request = (path: string) =>
  `::1 - - [17/May/2015:10:05:03 +0000] "GET ${path} HTTP/1.1" 200 7 "http://a.example/"\n`;

test("a folder of access logs is dropped on the picture, and its good files are counted by page", async ({
  arrive,
}) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.choose("url-frequency");
  const folder = folderOf({
    "access.log": request("/a"),
    "old/access.log.gz": Buffer.concat([gzipSync(request("/a")), gzipSync(request("/b"))]),
    "other.log": request("/c"),
    "chart.png": Buffer.from("\x89PNG", "latin1"),
    ".git/config": request("/d"),
  });
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await browser.send("Input.dispatchDragEvent", { type, x: 700, y: 300, data });

  const rows = page.getByRole("list", { name: "Your files" }).getByRole("listitem");
  await rows.filter({ hasText: "logs/chart.png" }).getByText("This is a picture").waitFor();
  await page.getByText("Hidden files were left out: logs/.git.").waitFor();
  await page.getByRole("button", { name: "Remove logs/other.log" }).click();
  await page.getByText(/^2 files/).waitFor();
  await page.getByRole("button", { name: /^Use “Requests by page/ }).click();
  await lab.fast();
  await jobs.run.click();
  await jobs.equal.waitFor();
  expect(await jobs.lines()).toEqual(["/a 2", "/b 1"]);
});

test("reading can be cancelled, and keeps the files that were read", async ({ arrive }) => {
  // One file never ends, so the page is never idle.
  const { lab } = await atJobs(arrive, { realTime: true });
  const { page } = lab;
  await page.evaluate(() => {
    const { stream } = Blob.prototype;
    Blob.prototype.stream = function (this: File) {
      return this.name === "slow.txt" ? new ReadableStream() : stream.call(this);
    };
  });
  const files = ["a.txt", "slow.txt", "z.txt"].map((name) => ({
    name,
    mimeType: "text/plain",
    buffer: Buffer.from("a"),
  }));
  await page.getByLabel("Input files").setInputFiles(files);
  await page.getByRole("heading", { name: "Reading file 2 of 3…" }).waitFor();
  await page.getByRole("button", { name: "Cancel reading" }).click();
  await page.getByText("You cancelled, so 2 files were not read.").waitFor();
  await page.getByText("1 file, 1 B").waitFor();
});

test("a typed key is told in five steps and in the headline", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive, { size: "phone" });
  const { page } = lab;
  await jobs.run.click();
  await jobs.toTheEnd();
  await jobs.showForm();
  const field = page.getByRole("textbox", { name: "Key to follow" });
  await field.fill("Whale");
  await page.getByRole("heading", { name: "No map task emitted “Whale”." }).waitFor();
  await page.locator("sb-follow-key").getByRole("button", { name: "Follow whale" }).click();
  const headline = page.getByRole("heading", { name: "All 4 “whale” pairs meet in reduce 0, which writes “whale 4”." });
  await headline.waitFor();
  const steps = page.getByRole("list", { name: "The path of “whale”" }).getByRole("listitem");
  await comesIntoSight(steps.getByText("4 lines in 3 splits."), "the first step");
  await steps.nth(2).getByText("1728053750 mod 2 = 0").waitFor();
  await steps.nth(4).getByText("whale 4").waitFor();

  await page.getByRole("button", { name: "Stop following" }).click();
  await headline.waitFor({ state: "hidden" });
  expect(await field.inputValue()).toBe("");

  await field.fill("whale");
  await headline.waitFor();
  await page.getByRole("combobox", { name: "Input" }).selectOption("own");
  await headline.waitFor({ state: "hidden" });
});

test("Run just after a drop runs the dropped program on the dropped data, and the headline tells the steps", async ({
  arrive,
}) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.run.evaluate((button: HTMLElement) => window.addEventListener("drop", () => button.click()));
  await withSlowEngine(page, async () => {
    await drop(page, { "count.js": WORD_COUNT, "tides.txt": "ebb, flood, ebb" });
    await page.getByRole("heading", { name: /^(Trying the program|Submitting (a|the) job)…/ }).waitFor();
  });
  await jobs.toTheEnd();
  expect(await jobs.lines()).toEqual(["ebb 2", "flood 1"]);
});

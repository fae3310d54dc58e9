// The column of the MapReduce place. www/test/running-jobs.test.ts has what Run does in every state of the cluster.

import { expect } from "vitest";
import { decoded } from "./support/code.js";
import { atJobs } from "./support/job.js";
import type { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

const savedRun = async (lab: Lab) => JSON.parse(await decoded(new URL(await lab.link()).hash));

test("an inverted index of text pasted by hand names the inputs of every word", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await lab.fast();
  // The first key selects the box as the input, and the others must still reach it.
  await page.getByRole("textbox", { name: "Text to run on" }).press("r");
  await page.keyboard.insertText("ed green\n\ngreen blue");
  const add = (name: string, buffer: Buffer) =>
    page.getByLabel("Input files").setInputFiles({ name, mimeType: "text/plain", buffer });
  await add("old.txt", Buffer.from("café", "latin1"));
  await page.getByRole("dialog", { name: "Choose the encoding" }).getByRole("button", { name: "Open" }).click();
  await page.getByText("It was read as windows-1252.").waitFor();
  await add("wide.txt", Buffer.from("\ufeffcafe\u0301", "utf16le"));
  await lab.column.getByText("wide.txt").first().waitFor();
  await jobs.choose("Inverted index");
  await jobs.run.click();
  await jobs.equal.waitFor();
  expect(await jobs.lines()).toEqual([
    "blue 1 pasted-002",
    "café 2 old.txt,wide.txt",
    "green 2 pasted-001,pasted-002",
    "red 1 pasted-001",
  ]);
});

test("a program brings its input, and the choices survive a reload, even after a job", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.choose("Reverse web-link graph");
  expect(await jobs.choice("Input").inputValue()).toBe("linked-pages");
  await jobs.run.click();
  await jobs.phase("map").waitFor();
  await jobs.choose("Distributed grep");
  await page.getByRole("textbox", { name: "Pattern" }).fill("ship");
  await jobs.set({ Workers: 2, "Task timeout": 0.05, "Reduce tasks": 3, "Backup tasks": true });
  await page.reload();
  await jobs.phase("map").waitFor();
  await page.getByText("2 workers · 3 reduce tasks · backup tasks · 50 ms timeout").waitFor();
  await lab.fast();
  await jobs.run.click();
  await jobs.equal.waitFor();
  expect(await jobs.lines()).toEqual(["the ship hides c.txt", "the ship waits a.txt"]);
  expect(await jobs.tasks()).toMatch(/ [1-9]\d* timed out/);
  expect((await savedRun(lab)).config).toMatchObject({
    workers: 2,
    taskTimeout: 50_000,
    backupAfter: expect.any(Number),
  });
});

test("Cancel gives a job up, and “my run” brings it back", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  await jobs.input("Moby Dick, 135 chapters");
  await jobs.run.click();
  // While the input is read, the progress bar has a Cancel too.
  await lab.column.getByRole("button", { name: "Cancel", exact: true }).click();
  await jobs.phase("map").waitFor({ state: "hidden" });
  await lab.page.getByRole("button", { name: /my run/ }).click();
  expect(await jobs.tasks()).toMatch(/ of 135 maps/);
});

// The column of the MapReduce place. www/test/running-jobs.test.ts has what Run does in every state of the cluster.

import type { Flow } from "splitbrain/extras";
import { expect } from "vitest";
import { decoded } from "./support/code.js";
import { atJobs, occurrences } from "./support/job.js";
import type { Lab } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

const savedRun = async (lab: Lab) => JSON.parse(await decoded(new URL(await lab.link()).hash));

test("the first job runs its reduce tasks side by side, and one switch runs it as in the paper", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive, { size: "laptop" });
  await lab.fast();
  await jobs.run.click();
  await jobs.equal.waitFor();
  const reduces = await lab.page
    .locator("sb-data-flow")
    .evaluate((picture) => (Reflect.get(picture, "view").flow as Flow).reduces.flatMap(({ attempts }) => attempts));
  expect(new Set(reduces.map(({ worker }) => worker)).size).toBe(2);
  expect(Math.max(...reduces.map(({ from }) => from))).toBeLessThan(Math.min(...reduces.map(({ to }) => to ?? 0)));

  await jobs.asIn("paper").check();
  await jobs.run.click();
  await lab.page.getByText("Reads of the input: 3 local, 0 same-rack and 0 remote.").waitFor();
  await lab.page.getByRole("group", { name: "Rack 2" }).getByRole("button", { name: /^W4/ }).waitFor();
});

for (const size of PHONE_IN_PROOFS) {
  test(`Moby Dick's words are counted right although a worker is crashed half-way (${size})`, async ({ arrive }) => {
    const { lab, jobs } = await atJobs(arrive, { size });
    const { page } = lab;
    await lab.realTime();
    await jobs.input("Moby Dick, 135 chapters");
    await jobs.run.click();
    await jobs.reach("map", 40);
    await lab.pause();
    await page.getByRole("button", { name: "Crash a worker" }).click();
    await page
      .locator("sb-data-flow")
      .getByRole("button", { name: /^W\d.*crashed/ })
      .waitFor();
    expect(await jobs.done("map")).toBeLessThan(135);
    await jobs.toTheEnd();
    expect(await jobs.tasks()).toMatch(/135 of 135 maps and 6 of 6 reduces done, [1-9]\d* reassigned/);
    const lines = await jobs.lines();
    for (const word of ["whale", "Ishmael", "harpooneer"])
      expect(lines).toContain(`${word} ${await occurrences(word, "moby-dick")}`);
  });
}

test("an inverted index of text pasted by hand names the inputs of every word", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await lab.fast();
  await jobs.text("red green", "green blue");
  const add = (name: string, buffer: Buffer) =>
    page.getByLabel("Input files").setInputFiles({ name, mimeType: "text/plain", buffer });
  await add("old.txt", Buffer.from("café", "latin1"));
  await page.getByText(/Line 1 is not UTF-8, so it is read as Windows-1252/).waitFor();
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
  await jobs.set({ Workers: 2, "Reduce tasks": 3, "Backup tasks": true });
  await page.reload();
  await jobs.phase("map").waitFor();
  await page.getByText("2 workers · 3 reduce tasks · backup tasks").waitFor();
  await lab.fast();
  await jobs.run.click();
  await jobs.equal.waitFor();
  expect(await jobs.lines()).toEqual(["the ship hides c.txt", "the ship waits a.txt"]);
  expect((await savedRun(lab)).config).toMatchObject({ workers: 2, backupAfter: expect.any(Number) });
});

test("Cancel gives a job up, and “my run” brings it back", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  await jobs.input("Moby Dick, 135 chapters");
  await jobs.run.click();
  await lab.button("Cancel").click();
  await jobs.phase("map").waitFor({ state: "hidden" });
  await lab.page.getByRole("button", { name: /my run/ }).click();
  expect(await jobs.tasks()).toMatch(/ of 135 maps/);
});

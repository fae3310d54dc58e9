// The exercises of a course in the page: a student's own programs, a chain of rounds, and a challenge.

import { encode, STORY } from "@splitbrain/shared/link.js";
import { expect } from "vitest";
import { atJobs, type JobPanel } from "./support/job.js";
import { proof, test } from "./support/visit.js";

test("PageRank runs from the home page, shows each round, and survives a reload", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await page.goto(`${page.url().split("#")[0]}#`);
  await page.getByRole("link", { name: "PageRank" }).click();
  await page.getByText("Each page shares its rank").waitFor();
  await jobs.run.click();
  await jobs.toTheEnd();
  const ranks = await jobs.lines();
  expect(ranks.at(-1)).toBe("d\t0.15\ta,c");
  await page.reload();
  await jobs.equal.waitFor();
  await page.getByRole("radio", { name: /^round 3/ }).click();
  await page.getByRole("radio", { name: /^round 3/, checked: true }).waitFor();
  await page.getByRole("textbox", { name: "Key to follow" }).fill("b");
  await page.getByText(/round 2\s+a, b\s+round 1\s+a, b, c, d/).waitFor();
  await page
    .getByRole("radio", { name: /^round/ })
    .last()
    .click();
  expect(await jobs.lines()).toEqual(ranks);
});

async function compareWithExpectedOutput({ page, equal, editor }: JobPanel) {
  const open = page.getByRole("button", { name: "Expected output…" });
  const dialog = page.getByRole("dialog", { name: "Expected output" });
  await open.click();
  await dialog.getByRole("textbox").fill("4\tthe\n4\tship");
  await dialog.getByRole("button", { name: "Compare" }).click();
  await dialog.getByRole("row", { name: "4 ship 4 whale" }).waitFor();
  await page.keyboard.press("Escape");

  await editor.press("Control+Enter");
  await page.getByText("Not the expected output.").waitFor();
  expect(await equal.count()).toBe(0);

  await open.click();
  await dialog.getByRole("button", { name: "Remove" }).click();
  const choose = (buffer: Buffer) =>
    dialog.getByLabel("File with").setInputFiles({ name: "right.txt", mimeType: "text/plain", buffer });
  await choose(Buffer.from([0x7f, 0x45, 0x4c, 0x46, 2, 1, 1, 0, 0, 0, 0, 0, 0]));
  await dialog.getByText("right.txt was not opened.").waitFor();
  await choose(Buffer.from("4\tthe\r\n4\twhale\r\n"));
  await equal.waitFor();
  await dialog.getByRole("button", { name: "Remove" }).click();
  await page.keyboard.press("Escape");
}

async function openFinding(jobs: JobPanel) {
  const { page } = jobs;
  await jobs.program('const map = (key, line, emit) => emit("first", line), reduce = (key, lines) => lines[0]');
  await jobs.editor.press("Control+Enter");
  await page.getByRole("button", { name: /order of/ }).click();
  await page.getByRole("dialog").getByText("For the key first").waitFor();
  const outputs = await page.getByRole("dialog").locator(".output").allInnerTexts();
  expect(outputs.sort()).toEqual([expect.stringContaining("the"), expect.stringContaining("whale")]);
  expect(await page.getByText("✓").filter({ visible: true }).count()).toBe(0);
}

proof(
  "a parameter has a field, an output becomes the next input, and a doubtful output gets no tick",
  async ({ arrive }) => {
    const { lab, jobs } = await atJobs(arrive);
    await jobs.choose("top-k");
    await lab.page.getByRole("textbox", { name: "k", exact: true }).fill("2");
    await jobs.edit();
    await jobs.editor.press("Control+Enter");
    await lab.page.getByRole("button", { name: "Use as input" }).click();
    await jobs.program('const map = (key, line, emit) => emit(...line.split("\\t").reverse())');
    await jobs.editor.press("Control+Enter");
    await jobs.equal.waitFor();
    expect(await jobs.lines()).toEqual(["4\tthe", "4\twhale"]);

    await compareWithExpectedOutput(jobs);
    await openFinding(jobs);
  },
);

proof("a challenge shows the first wrong record until it is solved", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await page.goto(`${page.url().split("#")[0]}#learn/labs/map-and-reduce`);
  await page.getByRole("link", { name: /Find the warm places/ }).click();
  await jobs.editor.waitFor();
  for (const [highest, text] of [
    ["all.sort().at(-1)", "The record “farm 14” is missing."],
    ["all[0] * 2", "Expected “farm 14”, but got “farm 16”."],
    ["Math.max(...all)", "Every record is right."],
  ] as const) {
    await jobs.program(`const map = (key, line, emit) => emit(...line.split(","));
      function reduce(place, all) { if (${highest} >= 10) return ${highest} }`);
    await jobs.editor.press("Control+Enter");
    await page.getByText(text).waitFor();
  }
});

test("the program in a stranger's story runs only after consent, and the story cannot open without it", async ({
  arrive,
}) => {
  const { page } = (await atJobs(arrive)).lab;
  const story = `title A\nservers 0\nclients 0\nworkers 2\ntext a: x\nsubmit program into 1 ---
const map = () => count("stranger")\n---\nuntil the job counted 1 stranger\n> It has counted.`;
  await page.goto(page.url().split("#")[0] + STORY + (await encode(story)));
  const dialog = page.getByRole("dialog").filter({ hasText: 'count("stranger")' });
  await dialog.waitFor();
  expect(await dialog.getByRole("button", { name: "Open without running" }).count()).toBe(0);
  await dialog.getByRole("button", { name: /^Run/ }).click();
  await page.getByText("It has counted.").first().waitFor();
});

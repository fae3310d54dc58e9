// The picture of a small job, at moments that the engine has reached in Node.

import { Playground } from "@splitbrain/shared/internal/extras.js";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { atJobs } from "./support/job.js";
import { JobRun } from "./support/job-run.js";
import { Lab, until } from "./support/lab.js";
import { misplaced } from "./support/misplaced.js";
import { comesIntoSight } from "./support/visibility.js";
import { cases, test } from "./support/visit.js";

const drawing = (page: Page) => page.getByRole("group", { name: "Data flow" });
const box = (page: Page, name: string) => drawing(page).getByRole("group", { name, exact: true });
const part = (page: Page, name: RegExp) => drawing(page).getByRole("button", { name });
const texts = async (all: Locator) => (await all.allTextContents()).map((text) => text.trim());
const records = (page: Page, stage: string) => texts(box(page, stage).locator(".record"));

test.for(cases(["laptop"], ["phone"]))(
  "every record of the first job is drawn, and a key is followed (%s)",
  async (size, { arrive }) => {
    const page = await arrive({ size, hash: await new JobRun().toTheEnd().link() });
    await box(page, "Output").getByRole("button", { name: "whale 4" }).click();
    await drawing(page)
      .getByText(/^hash\(".whale."\) mod 2 = \d$/)
      .waitFor();
    const words = await texts(box(page, "Input splits").locator(".word"));
    expect(words).toHaveLength(17);
    expect((await records(page, "Intermediate files")).sort()).toEqual(words.map((word) => `${word} 1`).sort());
    const counts = [...new Set(words)].map((word) => [word, words.filter((one) => one === word)] as const);
    expect((await records(page, "Reduce")).sort()).toEqual(
      counts.map(([word, all]) => `${word} [${all.map(() => 1)}]`).sort(),
    );
    expect((await records(page, "Output")).sort()).toEqual(counts.map(([word, all]) => `${word} ${all.length}`).sort());
    const lit = [...Array(4).fill("whale"), ...Array(4).fill("whale 1"), "whale [1,1,1,1]", "whale 4"];
    expect(await texts(drawing(page).getByRole("button", { pressed: true }))).toEqual(lit);
    expect([...(await misplaced(page)), ...(await barriers(page))]).toEqual([]);
  },
);

test("as in the paper, the picture has replicas, reads, reduce tasks that wait, and a dead worker", async ({
  arrive,
}) => {
  const topology = Playground.preset("racks").topology;
  const run = new JobRun({ mapReduce: "paper", topology }).until(({ maps }) => maps[0]?.attempts[0]?.activity);
  const { id, name } = run.workerOf(0);
  run.act({ do: "crash", node: id }).until(({ workers }) => workers.some(({ dead }) => dead));
  const page = await arrive({ size: "laptop", hash: await run.link() });
  await page.getByRole("button", { name: `${name}, worker, crashed, marked as failed` }).waitFor();
  await box(page, "split 1")
    .getByText(/^replicas on(\s+W\d){3}\s*$/)
    .waitFor();
  await box(page, "map 1").getByText("local read").waitFor();
  await box(page, "reduce 0").getByText("waits for 1 map").waitFor();
  expect([...(await misplaced(page)), ...(await barriers(page))]).toEqual([]);
});

test("playing rests when the job is done, and a phone has scrolled to the output", async ({ arrive }) => {
  const run = new JobRun().until(({ job }) => job?.reducesDone === 1);
  const page = await arrive({ size: "phone", hash: await run.link() });
  const lab = new Lab(page);
  await box(page, "reduce 0").waitFor();
  await lab.pause();
  await lab.play();
  await lab.stage.getByRole("button", { name: /^coordinator, .*2\/2 reduces/ }).waitFor();
  await lab.rests();
  expect(await lab.now()).toBeLessThan((run.toTheEnd().flow.job?.doneAt ?? 0) + 100_000);
  const [last, picture] = [box(page, "mr-out-1"), page.locator("sb-data-flow")];
  const bottom = async (one: Locator) => one.evaluate((element) => element.getBoundingClientRect().bottom);
  await until(
    async () => (await bottom(picture)) - (await bottom(last)),
    (room) => room >= 0,
    "the output is in sight",
  );
});

test("a phone keeps the maps of one's own text in sight, and then the first rows of the output", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive, { size: "phone" });
  const { page } = lab;
  await page.setViewportSize({ width: 390, height: 750 });
  const line = "It was the best of times, it was the worst of times, it was the age of wisdom, it was";
  await jobs.text(Array(5).fill(line).join("\n"));
  await jobs.run.click();
  await lab.stage.getByRole("button", { name: /^W1, .*map \d/ }).waitFor();
  await lab.button(/^Crash a worker/).click();
  await comesIntoSight(
    drawing(page)
      .getByText(/crashed/)
      .first(),
    "the crashed map",
  );
  await comesIntoSight(
    drawing(page)
      .getByText(/^mr-\d-0$/)
      .first(),
    "a map's file",
  );

  await jobs.toTheEnd();
  await comesIntoSight(drawing(page).getByText("mr-out-0", { exact: true }), "the top of the output");

  await jobs.program(`function map(key, line, emit) { for (const word of line.split(" ")) emit(word.length, word); }
    function reduce(key, words) { return words[0]; }`);
  await lab.button("Run program").click();
  const output = page.locator("sb-job-program sb-job-output");
  await comesIntoSight(output.getByRole("button", { name: /^The output depends on the order/ }), "the warning");
  await comesIntoSight(output.getByRole("cell").first(), "the first row");
});

test("the keys reach a word and a task", async ({ arrive }) => {
  const page = await arrive({ hash: await new JobRun().toTheEnd().link() });
  await box(page, "split 0").getByRole("button", { name: "dives" }).waitFor();
  await part(page, /^split 0/).focus();
  for (const key of ["ArrowDown", "ArrowRight", "Enter"]) await page.keyboard.press(key);
  await box(page, "Output").getByRole("button", { name: "whale 4", pressed: true }).waitFor();
  await part(page, /^map 1/).press("Enter");
  await page.locator("sb-job-details").getByRole("heading", { name: /map 1/i }).waitFor();
});

test("Storage lists its files, a file shows its JSON, and a crash has left orphans", async ({ arrive }) => {
  const run = new JobRun().until(({ maps }) => maps[1]?.attempts[0]?.temporary?.parts.every((bytes) => bytes > 0));
  const { id, name } = run.workerOf(1);
  const page = await arrive({
    size: "laptop",
    hash: await run.act({ do: "crash", node: id }).toTheEnd().wait(100).link(),
  });
  const details = page.getByRole("region", { name: "Part of the job" });
  const files = details.getByRole("table", { name: "Files" });

  await part(page, /^mr-0-1/).click();
  await details.getByRole("button", { name: "Raw JSON" }).click();
  const text = await details.getByRole("group", { name: "Text of mr-0-1" }).textContent();
  expect(text).toBe('{"Key":"ship","Value":"1"}\n{"Key":"waits","Value":"1"}\n');
  await details.getByRole("button", { name: "Close" }).click();

  await page.getByRole("button", { name: /^Storage/ }).click();
  await files.getByRole("row", { name: /^mr-1-0 .* was tmp-map-1-2-0$/ }).waitFor();
  expect(await files.getByRole("row").count()).toBe(3 + 6 + 2);
  expect(await barriers(page)).toEqual([]);

  await details.getByRole("button", { name: "Go to the crash" }).click();
  const orphans = files.getByRole("row", { name: `orphan, left by ${name}` });
  await orphans.first().waitFor();
  expect(await texts(orphans.getByRole("button"))).toEqual(["tmp-map-1-1-0", "tmp-map-1-1-1"]);
  await orphans.last().getByRole("button").click();
  await details.getByText('{"Key":"sings","Value":"1"}').waitFor();
});

test("faults are drawn: a crashed attempt and its successor, lost output, and a backup that wins", async ({
  arrive,
}) => {
  const run = new JobRun().until(({ maps }) => maps[1]?.attempts[0]?.temporary?.parts.every((bytes) => bytes > 0));
  const { id, name } = run.workerOf(1);
  const page = await arrive({ hash: await run.act({ do: "crash", node: id }).wait(4_000).link() });
  await part(page, new RegExp(`^map 1, ${name} crashed, timeout in 5\\.\\d s`)).waitFor();
  await box(page, "tmp-map-1-1-1").getByRole("button", { name: "sings 1" }).waitFor();
  expect(await part(page, /^tmp-map-1-1-\d, orphan/).count()).toBe(2);
  await new Lab(page).stage.getByRole("button", { name: `${name}, worker, crashed` }).click();
  await page.getByRole("region", { name: "Inspector" }).getByRole("heading", { name }).waitFor();

  const show = async (other: JobRun) => page.goto(new URL(await other.link(), page.url()).href);
  await show(run.until(({ maps }) => maps[1]?.state === "done"));
  await part(page, new RegExp(`^map 1, ${name} .*, W\\d committed`)).waitFor();
  await part(page, /^mr-1-0, by W\d, in front of a temporary file that is never renamed/).waitFor();

  const local = new JobRun({ intermediate: "local" }).until(({ maps }) => maps[0]?.state === "done");
  local.act({ do: "crash", node: local.workerOf(0).id });
  await show(local.until(({ maps }) => maps[0]?.output?.state === "lost"));
  const title = part(page, /^mr-0-0, lost with W\d/).locator(".name");
  expect(await title.evaluate((one) => getComputedStyle(one).textDecorationLine)).toBe("line-through");

  const slow = new JobRun({ backupAfter: 100_000 }, { combine: true }).until(({ maps }) => maps[0]?.attempts[0]);
  await show(slow.act({ do: "speed", node: slow.workerOf(0).id, percent: 2 }).toTheEnd());
  await part(page, /^map 0, W\d too late, W\d backup won, 6 → 5 pairs/).waitFor();
  await drawing(page).getByText("combiner saved 4 pairs").waitFor();
  await new Lab(page).stage.getByRole("button", { name: /^W\d, worker, .*slow, 2%/ }).waitFor();
});

test.for(cases(["phone"], ["laptop"]))(
  "any text, 32 workers and a replicated coordinator fit (%s)",
  async (size, { arrive }) => {
    const lines = [
      `${"Donaudampfschiff".repeat(9)} <img src=x onerror=alert(1)>`,
      "\u202eהלווייתן الحوت हिन्दी 白鯨 🐳",
      "a ".repeat(90),
    ];
    const inputs = lines.map((text, i) => ({ name: `${"long-name-".repeat(5)}${i}`, text }));
    const run = new JobRun({ servers: 3, workers: 32, coordinator: "replicated" }, { inputs }).toTheEnd();
    const page = await arrive({ size, hash: await run.link() });
    await box(page, "Output").getByRole("button", { name: "a 90" }).waitFor();
    const { stage } = new Lab(page);
    expect(await stage.getByRole("button", { name: /^W\d+, worker/ }).count()).toBe(32);
    expect(await stage.getByRole("button", { name: /^S\d, |in charge|stands by/ }).count()).toBe(5);
    expect(await page.locator("sb-data-flow img").count()).toBe(0);
    expect(await misplaced(page)).toEqual([]);
  },
);

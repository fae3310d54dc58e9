// A protocol's assumptions: faults against them are marked, the searches obey them, and a table says which ones are
// needed.

import { text as readAll } from "node:stream/consumers";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { withSlowEngine } from "./support/slow-engine.js";
import { type Arrive, proof, test } from "./support/visit.js";
import { Workshop } from "./support/workshop.js";

/** The reader keeps the last number that has arrived, which is the highest only if links keep the order. */
const counting = (assumed: string) => `cluster(["Writer", "Reader"]);
assume({ ${assumed} });
const seen = memory({ last: 0, highest: 0 });
const sent = disk({ count: 0 });
start(() => after(50, "write"), { at: "Writer" });
timer("write", () => [1, 2].forEach(() => send("Reader", "number", ++sent.count)));
on("number", (n) => { seen.last = n; seen.highest = Math.max(seen.highest, n); });
show(() => "has " + seen.last);
always("numbers only grow", () => everywhere(() => seen.last === seen.highest).every(Boolean));`;

async function opened(arrive: Arrive, assumed: string) {
  const page = await arrive({ hash: "#protocol=new", reducedMotion: "reduce" });
  const workshop = await Workshop.of(page);
  await workshop.write(counting(assumed));
  await page.getByRole("button", { name: /^Reader, has 0/ }).waitFor();
  return { page, workshop };
}

proof("the table tells a needed assumption from a spare one, opens its run, and goes stale", async ({ arrive }) => {
  const { page, workshop } = await opened(arrive, 'links: "fifo", loss: false');
  const dialog = page.getByRole("dialog", { name: "Which assumptions does it need?" });
  const verdict = (name: string) => dialog.getByRole("row", { name }).getByRole("cell").innerText();
  await withSlowEngine(page, async () => {
    await workshop.button("Which assumptions does it need?").click();
    await dialog.getByRole("button", { name: "Cancel" }).click();
  });
  await workshop.button("Continue").click();
  await workshop.button("Search longer").waitFor({ timeout: 120_000 });
  expect(await verdict("With all assumptions")).toMatch(/no failure in [\d,]+ runs/);
  expect(await verdict("No message is lost")).toMatch(/no failure in [\d,]+ runs/);
  expect(await verdict("Links deliver in order")).toContain("breaks without it");
  await dialog.getByRole("rowheader", { name: /^Links deliver in order.*overtook/ }).waitFor();
  await dialog.getByText("“numbers only grow” is violated.").waitFor();
  expect(await barriers(page)).toEqual([]);

  await workshop.button("Show in the diagram").click();
  await page.waitForURL(/#protocol=new&view=diagram$/);
  await workshop.broken.getByText("outside the assumptions").waitFor();
  await workshop.properties.getByText(/^Outside the assumption “Links deliver in order”/).waitFor();

  await workshop.write(counting("loss: false"));
  await workshop.button("Outdated table").click();
  await dialog.getByText("Out of date.").waitFor();
  expect(await workshop.button("Open the run").count()).toBe(0);
  await workshop.button("Search again").click();
  await dialog.getByText("It breaks even with all its assumptions.").waitFor();
  const [story] = await Promise.all([page.waitForEvent("download"), workshop.button("Save as a test").click()]);
  expect(await readAll(await story.createReadStream())).toContain("protocol given");
  await dialog.getByText(`splitbrain story ${story.suggestedFilename()} --protocol my-protocol.js`).waitFor();

  await page.keyboard.press("Escape");
  await workshop.write("assume({ clocks: { dr");
  await page.keyboard.press("Control+Space");
  await page.getByRole("option", { name: "drift" }).waitFor();
});

test("the searches say what the assumptions rule out, and a fault against them is marked", async ({ arrive }) => {
  const { page, workshop } = await opened(arrive, 'links: "fifo", crashes: 0, delay: 100, clocks: { offset: 20 }');
  expect(await page.getByRole("combobox", { name: "Number of nodes" }).count()).toBe(0);
  await workshop.show("Checks");
  await workshop.button("Searches").click();
  await workshop.button("Check the model").click();
  await page.getByRole("region", { name: "Model checking" }).getByRole("alert").getByText(/clock/).waitFor();
  const random = page.getByRole("region", { name: "Random search" });
  await random.getByLabel("runs", { exact: true }).selectOption("200");
  await random.getByRole("button", { name: "Search" }).click();
  await random
    .getByRole("definition")
    .nth(0)
    .getByText(/partitions \(\d/i)
    .waitFor();
  await random
    .getByRole("definition")
    .nth(1)
    .getByText(/crashes/i)
    .waitFor();

  await workshop.doBreak("Crash Writer");
  await workshop.properties.getByText("Outside the assumption “No node crashes”").waitFor();
  await page.getByRole("button", { name: /^Writer crashed, outside the assumptions/ }).waitFor();
  await page.getByRole("button", { name: /^Reader, has/ }).click();
  await page.getByLabel("Offset in ms").fill("50");
  await page.getByLabel("Drift in %").fill("-2");
  await page.keyboard.press("Enter");
  const clock = page.getByRole("group", { name: "Clock", exact: true });
  await clock.getByText("50 ms ahead").waitFor();
  await clock.getByText("2 % slow").waitFor();
  await workshop.properties.getByText("Outside the assumption “Clocks differ by at most 20 ms”").waitFor();
  expect(await barriers(page)).toEqual([]);
});

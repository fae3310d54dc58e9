// Latency and throughput in Key/value.

import type { Locator, Page } from "playwright-core";
import { expect, inject } from "vitest";
import { barriers } from "./support/accessibility.js";
import { decoded } from "./support/code.js";
import { Lab, until } from "./support/lab.js";
import { misplaced } from "./support/misplaced.js";
import { cases, PHONE_IN_PROOFS, test } from "./support/visit.js";

const tools = (page: Page): Locator => page.getByText("Beyond the labs", { exact: true });
const list = (page: Page, name: string): Locator => page.getByRole("combobox", { name, exact: true });
const chart = (page: Page, text: string): Locator =>
  page.getByRole("img", { name: new RegExp(`^Latency and throughput over time.*${text}`) });

/** Adds a gigabyte to the engine's memory when its size is next read. Pages that are never written cost nothing. */
async function fillMemory(page: Page): Promise<void> {
  for (const worker of page.workers())
    await worker.evaluate(() => {
      const { prototype } = WebAssembly.Memory;
      const original = Object.getOwnPropertyDescriptor(prototype, "buffer") as PropertyDescriptor;
      Object.defineProperty(prototype, "buffer", {
        get(this: WebAssembly.Memory) {
          Object.defineProperty(prototype, "buffer", original);
          this.grow(16_384);
          return this.buffer;
        },
      });
    });
}

for (const [question, answer] of cases<[string, string]>(
  [["What must change across continents?", "Well above the round trip"]],
  [
    ["Why are many clients faster than one?", "Requests share disk writes"],
    ["Does a slow follower hurt?", "Only when the majority needs it"],
  ],
))
  test(`three clicks from the first screen answer “${question}”`, async ({ arrive }) => {
    const page = await arrive({ hash: "", size: "laptop" });
    await page
      .getByRole("main")
      .getByRole("link", { name: /^Key\/value/ })
      .click();
    await tools(page).click();
    await page.getByRole("link", { name: question }).click();
    await page.getByText(answer).waitFor();
    if (inject("proofs")) await page.getByText(/^Finished \d+ runs/).waitFor({ timeout: 240_000 });
  });

for (const size of PHONE_IN_PROOFS)
  test(`a run in regions splits an operation's time, and a region is cut off (${size})`, async ({ arrive }) => {
    const lab = await Lab.paused(await arrive({ hash: "#kv", size }));
    const { page } = lab;
    await lab.newRun({ Deployment: "three regions" });
    await lab.server("S3").getByText("West Europe", { exact: true }).waitFor();
    await lab.fast();
    // By then every follower has heard from the leader.
    await until(
      () => lab.now(),
      (now) => now > 3e6,
      "three seconds have passed",
    );
    await lab.send("C1", "put x 1");
    const time = page.getByRole("group", { name: "Latency of the operation" });
    expect(await time.innerText()).toMatch(/^\d{2,3} ms network \d{2,3} ms disk 1\.\d ms waiting/);
    await lab.pause();
    await lab.doBreak("Cut off West US");
    await page
      .locator("sb-fault-track")
      .getByRole("button", { name: /West US cut off/ })
      .first()
      .waitFor();
    expect(await misplaced(page)).toEqual([]);
    await lab.view("Ring");
    await page.locator("sb-stage").getByText("West Europe", { exact: true }).waitFor();
  });

test("1,000 open requests are one source with a chart, and a link and a story keep them with their settings", async ({
  arrive,
}) => {
  const lab = await Lab.paused(await arrive({ hash: "#kv" }));
  const { page } = lab;
  await tools(page).click();
  await page.getByRole("switch", { name: "Parallel write" }).click();
  await list(page, "Open requests").selectOption("1000");
  await lab.button("Switch on batching").click();
  // This adds two servers, so the client gets another id.
  await list(page, "Deployment").selectOption("five regions");
  await lab.server("S5").waitFor();
  await lab.stage.getByRole("button", { name: "C2, client, 1,000 open requests, in West US" }).waitFor();
  await chart(page, "answers since .* median \\d+ ms, 99th percentile").waitFor();
  await lab.pause();
  expect(await barriers(page)).toEqual([]);
  const manual = await page.getByRole("link", { name: "Compare with real systems" }).getAttribute("href");
  expect(manual).toMatch(/docs\/costs\.html$/);

  await fillMemory(page);
  await lab.button("Play").click();
  await page.getByText("This run stopped at the memory limit of 1 GB.").waitFor();

  const { config, acts } = JSON.parse(await decoded(new URL(await lab.link()).hash));
  expect(config).toMatchObject({
    batching: true,
    parallelWrite: true,
    maxRaftState: 20e6,
    topology: { sites: { length: 5 } },
  });
  expect(acts).toMatchObject([{ act: { do: "concurrent", requests: 1000 } }]);
  await lab.button("Share").click();
  await lab.button("Make this a story").click();
  for (const line of [
    "batching on",
    "parallel-write on",
    /five-regions|sites East US/,
    "concurrent C2 1000 puts of 1024 bytes",
  ])
    await page.getByRole("textbox", { name: "Story" }).getByText(line).waitFor();
});

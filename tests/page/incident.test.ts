// The incident report in the page: its answer, its files, and what a reload keeps.

import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { strFromU8, unzipSync } from "fflate";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { Lab } from "./support/lab.js";
import { LogsView } from "./support/server-logs.js";
import { test } from "./support/visit.js";

const path = (name: string) => join(import.meta.dirname, "../logs", name);

test("an outage is the headline, leads to its line and its lesson, is drawn, and is saved", async ({ arrive }) => {
  const page = await arrive({ hash: "#logs" });
  const logs = new LogsView(page);
  await page.getByLabel("Log files").setInputFiles(path("cases/outage-a.log"));
  await logs.says(logs.headline, /no leader.*10\.8 s/i);
  const outage = page.locator("details.outage[open]");
  await logs.says(outage, /Lost quorum.*Cause\s+logged.*Check/s);
  await logs.picture.press("Escape");
  await outage.getByRole("definition").getByRole("button").first().click();
  await logs.says(logs.chosenLine, "quorum is not active");
  expect(await barriers(page)).toEqual([]);

  const saved = async (act: () => Promise<unknown>) => {
    const [download] = await Promise.all([page.waitForEvent("download"), act()]);
    return buffer(await download.createReadStream());
  };
  const diagram = await saved(() =>
    page.getByRole("combobox", { name: "Save what is in view" }).selectOption("SVG picture"),
  );
  expect(String(diagram)).toMatch(/no leader, 10\.8 s.*loses quorum/s);
  const files = Object.entries(unzipSync(await saved(() => logs.button("Save report").click())));
  expect(files.map(([name, bytes]) => [name, strFromU8(bytes)])).toEqual([
    ["incident.md", expect.stringMatching(/\(incident\.svg\).*quorum is not active/s)],
    ["incident.svg", expect.stringContaining("lost quorum, 10.8 s")],
  ]);

  await outage.getByRole("button", { name: "See this happen" }).first().click();
  await new Lab(page).story.waitFor();
});

test("a dropped folder survives a reload, until it is forgotten", async ({ arrive }) => {
  const page = await arrive({ hash: "#logs" });
  const logs = new LogsView(page);
  const read = page.getByText(/^3 servers\. \d+ of 483 lines/);
  const storedEntries = () =>
    page.evaluate(async () => {
      const result = <T>(request: IDBRequest<T>) =>
        new Promise<T>((done) => request.addEventListener("success", () => done(request.result)));
      return result((await result(indexedDB.open("keyval-store"))).transaction("keyval").objectStore("keyval").count());
    });
  await logs.button("Choose a folder…").waitFor();
  await logs.drop(path("samples/etcd-zap"));
  await read.waitFor();
  await logs.stored();
  await page.reload();
  await read.waitFor();
  expect(await storedEntries()).toBe(1);
  await logs.show("Files");
  await logs.button("Forget all files").click();
  await logs.button("Choose a folder…").waitFor();
  expect(await storedEntries()).toBe(0);

  await page.getByLabel("Folder of logs").setInputFiles(path("samples/etcd-zap"));
  await logs.stored();
  const other = new LogsView(await page.context().newPage());
  await other.page.goto(page.url());
  await other.button("Forget them").click();
  await other.button("Forget them").waitFor({ state: "hidden" });
  await page.reload();
  await logs.says(page.getByRole("alert"), "has not kept the logs");
});

test("separate clusters are the headline, and a full storage is reported", async ({ arrive }) => {
  const page = await arrive({ hash: "#logs", size: "phone", colorScheme: "dark" });
  const logs = new LogsView(page);
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await page.getByLabel("Log files").setInputFiles([1, 2, 3].map((n) => path(`cases/split-cluster-a.s${n}.log`)));
  await logs.says(logs.headline, /s1.*s2.*cluster id/);
  await page.getByText(/^3 servers/).waitFor();
  await logs.says(page.getByRole("alert"), "A reload will lose these files");
  expect(await barriers(page)).toEqual([]);
});

// The page on hosts and in browsers that are less kind than ours.

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, inject, onTestFinished } from "vitest";
import { until } from "./support/lab.js";
import { untilTutorialIsKept } from "./support/offline-cache.js";
import { browser, cases, test } from "./support/visit.js";

/**
 * A visitor at a host that sends no caching headers, and can be switched off. If it `redirects`, it sends `x.html` to
 * `x`, as `npx serve` does. It never answers for a file whose extension is `withheld`.
 */
async function hosted(redirects: boolean) {
  const headers: Record<string, string> = {};
  const asked: string[] = [];
  const withheld = new Set<string>();
  const server = createServer(async ({ url = "/" }, response) => {
    asked.push(url);
    if (withheld.has(extname(url))) return;
    if (redirects && url.endsWith(".html"))
      return response.writeHead(301, { ...headers, location: url.replace(/(index)?\.html$/, "") }).end();
    const file = await fetch(new URL(/\/[\w-]+$/.test(url) ? `${url}.html` : url, inject("address")), {
      headers: { "accept-encoding": "identity" },
    });
    const type = file.headers.get("content-type") ?? "";
    // A test's profile keeps its HTTP cache in memory, which refuses a response of many megabytes.
    response.writeHead(file.status, { ...headers, "content-type": type, "content-encoding": "gzip" });
    response.end(gzipSync(await file.arrayBuffer(), { level: 1 }));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const switchOff = () => server.close().closeAllConnections();
  const context = await (await browser()).newContext();
  onTestFinished(() => context.close().finally(switchOff));
  const page = await context.newPage();
  page.setDefaultTimeout(45_000);
  return { page, address, headers, asked, withheld, switchOff };
}

const LEADER = { name: /^S\d, leader/ };

for (const redirects of cases([true], [false]))
  test(`a tutorial caches little, and offline opens with the laboratory and the frame (${redirects ? "with" : "without"} redirects)`, async () => {
    const { page, address, headers, asked, switchOff } = await hosted(redirects);
    // Only the service worker's cache may serve the page offline.
    headers["cache-control"] = "no-store";
    await page.goto(`${address}learn/raft.html`);
    await untilTutorialIsKept(page, "raft");
    expect(asked.filter((url) => /(labs|script)_bg|^\/(docs|go|python|texts)\/|paxos\.html/.test(url))).toEqual([]);
    switchOff();
    await page.reload();
    await page.locator("sb-figure[ready]").first().waitFor();
    await page.getByRole("banner").getByTitle("Home").click();
    await page.getByRole("button", LEADER).waitFor();
    await page.goto(`${address}embed.html`);
    await page.getByRole("button", LEADER).waitFor();
  });

const isEngine = (url: string) => url.includes("splitbrain_bg");

test("the engine's download starts before any script has arrived", async () => {
  const { page, address, asked, withheld } = await hosted(false);
  withheld.add(".js");
  await page.goto(address, { waitUntil: "commit" });
  await expect.poll(() => asked.some(isEngine)).toBe(true);
});

// Chromium does this only in a race with the preload, which a test cannot arrange.
test("the engine starts in a browser whose responses never become blobs", async () => {
  const { page, address } = await hosted(false);
  await page.addInitScript(() => Object.assign(Response.prototype, { blob: () => new Promise(() => {}) }));
  await page.goto(address);
  await page.getByRole("button", LEADER).waitFor();
});

test("the page, its workers and the service worker share one download of the engine", async () => {
  const { page, address, asked } = await hosted(false);
  await page.goto(`${address}#story=raft/election`);
  await page.getByRole("region", { name: "Story" }).waitFor();
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await page.reload();
  await page.getByRole("region", { name: "Story" }).waitFor();
  expect(asked.filter(isEngine)).toHaveLength(1);
});

test("a cache that refuses a file does not keep the file from the page", async () => {
  const { page, address, headers } = await hosted(false);
  await page.goto(address);
  await until(
    () => page.evaluate(() => navigator.serviceWorker.controller !== null),
    Boolean,
    "the service worker answers",
  );
  // `Cache.put` rejects such a response, as it rejects any when the disk is full.
  headers.vary = "*";
  const response = await page.goto(`${address}learn/your-raft.html`);
  expect([response?.fromServiceWorker(), response?.status()]).toEqual([true, 200]);
});

test("Help links to the third-party notices", async ({ arrive }) => {
  const page = await arrive();
  await page.getByRole("button", { name: "Help", exact: true }).click();
  const link = page.getByRole("link", { name: "third-party notices" });
  const [notices] = await Promise.all([page.waitForEvent("popup"), link.click()]);
  await notices.getByText("Saúl Ibarra Corretgé").waitFor();
});

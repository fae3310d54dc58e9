// The page on hosts and in browsers that are less kind than ours.

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { chromium } from "playwright-core";
import { expect, inject, onTestFinished } from "vitest";
import { untilTutorialIsKept } from "./support/kept.js";
import { until } from "./support/lab.js";
import { test } from "./support/visit.js";

/** A visitor at a host that can be switched off. If it `redirects`, it sends `x.html` to `x`, as `npx serve` does. */
async function hosted(redirects: boolean) {
  const headers: Record<string, string> = { "cache-control": "no-store" };
  const asked: string[] = [];
  const server = createServer(async ({ url = "/" }, response) => {
    asked.push(url);
    if (redirects && url.endsWith(".html"))
      return response.writeHead(301, { ...headers, location: url.replace(/(index)?\.html$/, "") }).end();
    const file = await fetch(new URL(/\/[\w-]+$/.test(url) ? `${url}.html` : url, inject("address")));
    response.writeHead(file.status, { ...headers, "content-type": file.headers.get("content-type") ?? "" });
    response.end(new Uint8Array(await file.arrayBuffer()));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const switchOff = () => server.close().closeAllConnections();
  const browser = await chromium.connect(inject("browser"));
  onTestFinished(() => browser.close().finally(switchOff));
  const page = await browser.newPage();
  page.setDefaultTimeout(45_000);
  return { page, address, headers, asked, switchOff };
}

const LEADER = { name: /^S\d, leader/ };

for (const redirects of [false, true])
  test(`a tutorial caches no large file but the engine, and offline it opens with the laboratory and the frame (${redirects ? "with" : "without"} redirects)`, async () => {
    const { page, address, asked, switchOff } = await hosted(redirects);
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

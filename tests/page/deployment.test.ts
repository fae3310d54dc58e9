// The service worker when a site is deployed anew, and when one origin has two copies of it.

import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Page } from "playwright-core";
import { expect, inject, onTestFinished } from "vitest";
import { useTestClock } from "./support/held-clock.js";
import { JobPanel } from "./support/job.js";
import { Lab, until } from "./support/lab.js";
import { browser, proof, test } from "./support/visit.js";

/**
 * Stands for the service worker of the releases up to 1.0: it keeps a copy's files in the cache that all copies share.
 */
const releasedWorker = (files: string[]) => `
  oninstall = (event) => event.waitUntil(caches.open("splitbrain").then((cache) => cache.addAll(${JSON.stringify(files)})));
  onactivate = (event) => event.waitUntil(clients.claim());
  onfetch = (event) => event.respondWith(fetch(event.request));`;

interface Site {
  build: number;
  hasReleasedWorker: boolean;
  /** Returns true if it has answered a request in place of the site. */
  intercept?: (path: string, response: ServerResponse) => boolean;
}

/**
 * A visitor at a host that serves the site in every folder, such as `a/`. Each `build` has its number in the hashes of
 * its files, and the host has only the current one.
 */
async function hosted() {
  const site: Site = { build: 1, hasReleasedWorker: false };
  const hashed = /-[\w-]{8}\.(?:js|json|css|svg|txt|wasm)\b/g;
  const server = createServer(async ({ url = "" }, response) => {
    if (site.intercept?.(url, response)) return;
    const [, folder = "", path = ""] = /^\/(\w+)\/(.*)/.exec(url) ?? [];
    const mark = `-${folder}${site.build}`;
    if (path.startsWith("assets/") && !path.includes(`${mark}-`)) return response.writeHead(404).end();
    const file = await fetch(new URL(path.replace(`${mark}-`, "-"), inject("address")), {
      headers: { "accept-encoding": "identity" },
    });
    response.writeHead(file.status, {
      "cache-control": "no-store",
      "content-type": file.headers.get("content-type") ?? "",
    });
    if (path.endsWith(".wasm")) return response.end(new Uint8Array(await file.arrayBuffer()));
    const text = (await file.text()).replace(hashed, (end) => mark + end);
    const isReleased = path === "offline.js" && site.hasReleasedWorker;
    response.end(
      isReleased
        ? releasedWorker(["./", ...(text.match(/assets\/([\w-]+\.js\b|splitbrain_bg[\w-]+\.wasm)/g) ?? [])])
        : text,
    );
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const switchOff = () => server.close().closeAllConnections();
  const context = await (await browser()).newContext();
  onTestFinished(() => context.close().finally(switchOff));
  context.setDefaultTimeout(45_000);
  await useTestClock(context);
  /** Opens a tab, and waits until a service worker answers for it. */
  const open = async (path: string) => {
    const page = await context.newPage();
    await page.goto(address + path);
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    return page;
  };
  return { site, open, switchOff };
}

/** Returns the addresses in all caches of the origin, or in the one with this name. */
const cached = (page: Page, name?: string) =>
  page.evaluate(async (name) => {
    const names = (await caches.keys()).filter((one) => one === (name ?? one));
    const requests = await Promise.all(names.map(async (one) => (await caches.open(one)).keys()));
    return requests.flat().map(({ url }) => url);
  }, name);

/** Presses a key, leaves the tab, and waits until the files that this makes the service worker fetch are cached. */
async function touch(page: Page) {
  await page.keyboard.press("Shift");
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  const later: string[] = await page.evaluate(async () => (await (await fetch("offline.json")).json()).later);
  const scripts = later.filter((file) => file.endsWith(".js")).map((file) => new URL(file, page.url()).href);
  const missing = async () => {
    const kept = await cached(page);
    return scripts.filter((script) => !kept.includes(script));
  };
  await until(missing, (files) => files.length === 0, "the scripts are cached");
}

/** Has the browser install the site's current service worker, which then waits or is active. */
async function update(page: Page) {
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  const isInstalled = async () => {
    const { installing, active } = await navigator.serviceWorker.ready;
    return !installing && active?.state === "activated";
  };
  // `until` would advance the page's clock. The page would then import its remaining code through the worker that is
  // being replaced.
  await expect.poll(() => page.evaluate(isInstalled)).toBe(true);
}

async function putInKeyValue(page: Page) {
  const lab = new Lab(page);
  await lab.go("Key/value");
  await lab.send("C1", "put x 1");
  await lab.fast();
  await lab.replied("C1", "put x 1");
}

test("an open tab loads more of its own build after a deployment, which is deleted once no tab needs it", async () => {
  const { site, open } = await hosted();
  const old = await open("a/");
  await touch(old);
  site.build = 2;
  const fresh = await open("a/");
  await update(fresh);
  await touch(fresh);
  await putInKeyValue(old);

  // This tab is outside the service worker's scope.
  const outside = await old.context().newPage();
  await outside.goto(new URL("../b/offline.json", old.url()).href);
  await Promise.all([old.close(), fresh.close()]);
  const builds = async () => new Set((await cached(outside)).flatMap((url) => /-a\d-/.exec(url) ?? []));
  await expect.poll(builds).toEqual(new Set(["-a2-"]));
});

test("if a file is gone, the page offers a reload, which brings the run back", async () => {
  const { site, open } = await hosted();
  const page = await open("a/#kv");
  await touch(page);
  await putInKeyValue(page);
  site.build = 2;
  const lab = new Lab(page);
  await lab.go("MapReduce");
  // The first user's program needs modules that no visit caches ahead.
  await new JobPanel(page).choose("PageRank");
  await new JobPanel(page).run.click();
  await page.getByText("The site was probably updated: reload the page.").first().waitFor();
  await Promise.all([page.waitForEvent("load"), lab.button("Reload").click()]);
  await new JobPanel(page).run.waitFor();
  await lab.go("Key/value");
  await lab.replied("C1", "put x 1");
});

const workersOf = (page: Page) => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);

test("the next program on the port gets its own answers, and the worker leaves", async () => {
  const { site, open } = await hosted();
  const page = await open("a/");
  site.intercept = (path, response) => {
    const status = { "/a/": 200, "/a/item?id=1": 200, "/a/item?id=2": 500 }[path] ?? 404;
    return Boolean(response.writeHead(status, { "content-type": "text/plain" }).end(path));
  };
  const ask = (path: string) => page.evaluate(async (path) => (await fetch(path)).status, path);
  expect([await ask("item?id=1"), await ask("item?id=2")]).toEqual([200, 500]);

  await page.reload();
  await expect.poll(() => workersOf(page)).toBe(0);
  await expect.poll(() => cached(page)).toEqual([]);
});

test("the page removes the worker of an earlier release if its server offers none, as ours does", async () => {
  const { site, open } = await hosted();
  site.hasReleasedWorker = true;
  const page = await open("a/");
  site.intercept = (path, response) => path === "/a/offline.js" && Boolean(response.writeHead(204).end());
  await page.reload();
  await expect.poll(() => workersOf(page)).toBe(0);
});

test("whatever the site's code can load later has a hash or a version in its name", async () => {
  const worker = await (await fetch(`${inject("address")}offline.js`)).text();
  const files = /rest:`(.*?)`/.exec(worker)?.[1]?.match(/[\w./-]+/g) ?? [];
  const isForPeople = /\.html$|^docs\/|_test\.go$|NOTICES\.txt$|^(splitbrain|library)\.js$/;
  const others = files.filter((file) => !isForPeople.test(file));
  expect(others.join()).toMatch(/stories-[\w-]{8}\.json/);
  expect(others.filter((file) => !/^assets\/.*-[\w-]{8}\.\w+$|^python\/\w+-\d/.test(file))).toEqual([]);
});

proof("two copies on one origin both work offline", async () => {
  const { open, switchOff } = await hosted();
  for (const copy of ["a/", "b/"]) {
    const page = await open(copy);
    await touch(page);
    await page.close();
  }
  switchOff();
  for (const copy of ["a/", "b/"]) await Lab.at(await open(copy));
});

proof("a copy takes its files out of the cache of a release, and leaves those of another copy", async () => {
  const { site, open } = await hosted();
  site.hasReleasedWorker = true;
  const [a, b] = [await open("a/"), await open("b/")];
  const ofB = (await cached(b, "splitbrain")).filter((url) => url.includes("/b/"));
  Object.assign(site, { build: 2, hasReleasedWorker: false });
  await update(a);
  await expect.poll(() => cached(a, "splitbrain")).toEqual(ofB);
  await putInKeyValue(a);
  await update(b);
  await expect.poll(() => b.evaluate(() => caches.has("splitbrain"))).toBe(false);
});

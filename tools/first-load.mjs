// Counts the compressed bytes that the server sends to a new visitor. It fails if a count sets off its alarm, or if a
// request goes to another origin. With --json, for `make bench`, it also measures the time until the page shows a leader.
//
//   CHROME=/path/to/chromium node tools/first-load.mjs [--json]

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, get } from "node:http";
import { pipeline } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { launchChromium } from "../tests/support/browser.mjs";
import { serve } from "./serve.mjs";

/** @typedef {import("playwright-core").Page} Page */

/**
 * Each alarm is at most 15 % above the bytes that were last measured. It is there to notice an accident, such as a module
 * that is loaded without need. If the page has grown for a good reason, raise it.
 */
const ALARMS = {
  "the first load": 1_770_000,
  "a visit with a lesson and a user's job": 2_975_000,
  "a visit with the tour": 2_360_000,
  "a tutorial": 2_720_000,
};
/** The aim, in seconds from navigation to a leader on the stage. */
const AIM_SECONDS = 2;
/** The imitated line: 10 Mbit/s with 40 ms of round trip. */
const LINE = { offline: false, latency: 40, downloadThroughput: 10e6 / 8, uploadThroughput: 10e6 / 8 };
/** Visits that are timed, each in a fresh profile. The quickest counts: what else the machine does only ever adds. */
const TIMED_VISITS = 5;
/** Milliseconds without a request after which a visit is over. */
const QUIET_MS = 1_500;
const TIMEOUT_MS = 90_000;
const PRESS_EVERY_MS = 50;

const SITE = "www/dist";
const LEADER = { name: /^S\d, leader/ };
const OWN_JOB = `function map(key, value, emit) { for (const word of value.split(" ")) emit(word, "1"); }
function reduce(key, values) { return values.length; }`;
/** @type {{ later: string[] }} */
const { later } = JSON.parse(readFileSync(`${SITE}/offline.json`, "utf8"));

const isBench = process.argv.includes("--json");
const server = await serve(SITE, 0, "127.0.0.1", { offersWorker: true });
const browser = await launchChromium({ gpu: false });
/** @type {Set<string>} */
const errors = new Set();

/** Opens a fresh profile behind a relay that counts, so a file from the browser's cache costs nothing. */
async function newVisitor(/** @type {import("playwright-core").BrowserContextOptions} */ options = {}) {
  /** @type {Map<string, number>} */
  const sent = new Map();
  let lastSentAt = Date.now();
  const relay = createServer(({ url = "/", method, headers }, response) => {
    get(new URL(url, server.address), { method, headers }, (answer) => {
      answer.on("data", ({ length }) => {
        sent.set(url, (sent.get(url) ?? 0) + length);
        lastSentAt = Date.now();
      });
      // Errors are ignored: the browser may close the connection early.
      pipeline(answer, response.writeHead(answer.statusCode, answer.headers), () => {});
    }).on("error", () => response.destroy());
  });
  await once(relay.listen(0, "127.0.0.1").unref(), "listening");
  const address = `http://127.0.0.1:${relay.address().port}/`;

  const page = await browser.newPage(options);
  page.setDefaultTimeout(TIMEOUT_MS);
  page.context().on("request", (request) => {
    const url = request.url();
    if (/^https?:/.test(url) && !url.startsWith(address)) errors.add(`A request left the page's origin: ${url}`);
  });

  /** Waits until `files` were sent and nothing follows. Returns each file's bytes. */
  async function downloads(/** @type {string[]} */ files = []) {
    const deadline = Date.now() + TIMEOUT_MS;
    while (files.some((file) => !sent.has(`/${file}`)) || Date.now() - lastSentAt < QUIET_MS) {
      if (Date.now() > deadline) throw new Error("The downloads of the visit did not end.");
      await sleep(100);
    }
    return new Map(sent);
  }
  return { page, address, downloads };
}

/** Opens the home page, and touches nothing. The service worker delays nothing on the screen, so it is left out. */
async function firstLoad() {
  const { page, address, downloads } = await newVisitor({ serviceWorkers: "block" });
  await page.goto(address);
  await page.getByRole("button", LEADER).waitFor();
  return downloads().finally(() => page.close());
}

/** Opens the home page, and goes on with `use`. What the service worker caches at once counts too. */
async function visit(/** @type {(page: Page) => Promise<void>} */ use) {
  const { page, address, downloads } = await newVisitor();
  // After a minute the page asks for the other scripts, which only a slow machine would see. The tutorial counts them.
  await page.addInitScript("ServiceWorker.prototype.postMessage = () => {};");
  await page.goto(address);
  await page.getByRole("button", LEADER).waitFor();
  await page.waitForFunction(() => navigator.serviceWorker.controller);

  await use(page);
  return downloads().finally(() => page.close());
}

/** @param {Page} page */
async function takeTour(page) {
  await page.getByRole("link", { name: /^Labs 1 to 3/ }).click();
  const next = page
    .getByRole("group", { name: "Demonstration", exact: true })
    .getByRole("button", { name: /^(Next|Finish)/ });
  // The label can change between two calls, so one call reads it and clicks.
  const goesOn = (/** @type {HTMLElement} */ button) => {
    const isEnd = button.innerText.includes("Finish the tour");
    button.click();
    return !isEnd;
  };
  while (await next.evaluate(goesOn)) await sleep(PRESS_EVERY_MS);
}

/** @param {Page} page */
async function openLessonAndRunJob(page) {
  await page.goto(new URL("#story=raft/election", page.url()).href);
  await page.getByRole("region", { name: "Story" }).waitFor();
  await page.getByRole("banner").getByRole("link", { name: "MapReduce" }).click();
  await page.getByRole("button", { name: "Edit", exact: true }).click();
  await page.getByRole("textbox", { name: "Program" }).fill(OWN_JOB);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await page.getByRole("button", { name: "Run to the end" }).click();
  await page.getByText("The output equals the sequential run's.").filter({ visible: true }).first().waitFor();
}

/** Opens a tutorial, touches nothing, and waits until the service worker has cached it. */
async function tutorial() {
  const { page, address, downloads } = await newVisitor();
  await page.goto(`${address}learn/raft.html`);
  for (const figure of await page.locator("split-brain").all()) await figure.locator("sb-figure[ready]").waitFor();
  return downloads(later).finally(() => page.close());
}

/** Returns the seconds from navigation to a leader on the stage. */
async function secondsToLeader() {
  const page = await browser.newPage();
  await (await page.context().newCDPSession(page)).send("Network.emulateNetworkConditions", LINE);
  await page.goto(server.address, { waitUntil: "commit" });
  await page.getByRole("button", LEADER).waitFor();
  const seconds = await page.evaluate(() => performance.now() / 1_000);
  await page.close();
  return seconds;
}

/** @type {(name: keyof typeof ALARMS, sent: Map<string, number>) => void} */
function report(name, sent) {
  const bytes = [...sent.values()].reduce((sum, size) => sum + size, 0);
  const alarm = ALARMS[name];
  if (bytes > alarm) errors.add(`${bytes} bytes were sent for ${name}, and the alarm is at ${alarm}.`);

  if (isBench) {
    console.log(JSON.stringify({ name: `${name}, gz`, value: bytes, unit: "bytes", aim: `≤ ${alarm}` }));
    return;
  }
  console.log(`${name}: ${bytes} bytes in ${sent.size} files; the alarm is at ${alarm}`);
  const largest = [...sent].sort(([, a], [, b]) => b - a).slice(0, 8);
  for (const [path, size] of largest) console.log(`${String(size).padStart(9)}  ${path}`);
}

try {
  report("the first load", await firstLoad());
  report("a visit with a lesson and a user's job", await visit(openLessonAndRunJob));
  report("a visit with the tour", await visit(takeTour));
  report("a tutorial", await tutorial());

  if (isBench) {
    let value = Number.POSITIVE_INFINITY;
    for (let i = 0; i < TIMED_VISITS; i++) value = Math.min(value, await secondsToLeader());
    const name = "a leader on the stage, at 10 Mbit/s and 40 ms";
    console.log(JSON.stringify({ name, value, unit: "s", aim: `≤ ${AIM_SECONDS}` }));
  }
} finally {
  await browser.close();
  await server.close();
}

for (const problem of errors) console.error(problem);
process.exitCode = errors.size > 0 ? 1 : 0;

// Measures the first visit to the page. It opens the built page in a real browser with a simulated connection, adds up
// the JavaScript and WebAssembly that are loaded until the page shows a leader, and measures the time until then. It
// fails if the files are too large, or if a request goes to another origin. The time is only printed, because it
// depends on the machine. What the page fetches afterwards, for its other panels and for use without a network, delays
// nobody. Another first visit runs the built-in word count, and counts every byte that the server sends until its result.
//
//   CHROME=/path/to/chromium node tools/first-load.mjs [--json]

import { once } from "node:events";
import { connect, createServer } from "node:net";
import { pipeline } from "node:stream";
import { gzipSync } from "node:zlib";
import { chromium } from "playwright-core";
import { serve } from "./serve.mjs";

/** Bytes of JavaScript and WebAssembly, compressed. */
const LARGEST = 800_000;
/** Bytes that a first visit may download for the word count, with headers and with what the service worker fetches. */
const LARGEST_WORD_COUNT = 1_200_000;
/** The aim, in seconds from navigation to a leader on the stage. */
const LONGEST = 2;
/** The imitated line: 10 Mbit/s with 40 ms of round trip. */
const LINE = { offline: false, latency: 40, downloadThroughput: 10e6 / 8, uploadThroughput: 10e6 / 8 };
/** Visits that are timed, each in a fresh profile. The quickest counts: what else the machine does only ever adds. */
const VISITS = 5;
/** Milliseconds without a request after which a visit is over. */
const QUIET = 1_500;

const server = await serve("www/dist", 0);
const browser = await chromium.launch({ executablePath: process.env.CHROME, args: ["--no-sandbox"] });
const sizes = new Map();
const strangers = new Set();

/** Seconds from navigation to a leader on the stage. */
async function visit() {
  const context = await browser.newContext();
  const page = await context.newPage();
  await (await context.newCDPSession(page)).send("Network.emulateNetworkConditions", LINE);
  let last = Date.now();
  let shown = false;
  context.on("request", (request) => {
    last = Date.now();
    const url = new URL(request.url());
    if (!shown && !request.serviceWorker() && /\.(m?js|wasm)$/.test(url.pathname)) sizes.set(url.pathname, 0);
    if (/^https?:$/.test(url.protocol) && url.origin !== new URL(server.address).origin) strangers.add(url.href);
  });
  context.on("response", () => {
    last = Date.now();
  });
  await page.goto(server.address, { waitUntil: "commit" });
  await page.getByRole("button", { name: /^S\d, leader/ }).waitFor();
  shown = true;
  const took = await page.evaluate(() => performance.now() / 1_000);
  while (Date.now() - last < QUIET) await page.waitForTimeout(100);
  await context.close();
  return took;
}

/** Bytes of a first visit that finishes the word count. A relay counts them, so a file from the cache costs nothing. */
async function wordCount() {
  const { hostname, port } = new URL(server.address);
  let sent = 0;
  let last = Date.now();
  const relay = createServer((toBrowser) => {
    const toServer = connect(Number(port), hostname).on("data", ({ length }) => {
      sent += length;
      last = Date.now();
    });
    // Errors are ignored: either side may close the connection early.
    pipeline(toBrowser, toServer, toBrowser, () => {});
  });
  await once(relay.listen(0, hostname).unref(), "listening");

  const page = await browser.newPage();
  await page.goto(`http://${hostname}:${relay.address().port}/`);
  await page.getByRole("banner").getByRole("link", { name: "MapReduce" }).click();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await page.getByRole("button", { name: "Run to the end" }).click();
  await page.getByText("The output equals the sequential run's.").filter({ visible: true }).first().waitFor();
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  while (Date.now() - last < QUIET) await page.waitForTimeout(100);
  return sent;
}

let wordCountBytes = 0;
let seconds = Number.POSITIVE_INFINITY;
try {
  for (let i = 0; i < VISITS; i++) seconds = Math.min(seconds, await visit());
  for (const path of sizes.keys()) {
    const body = new Uint8Array(await (await fetch(new URL(path, server.address))).arrayBuffer());
    sizes.set(path, gzipSync(body, { level: 9 }).length);
  }
  wordCountBytes = await wordCount();
} finally {
  await browser.close();
  await server.close();
}

const bytes = [...sizes.values()].reduce((sum, size) => sum + size, 0);
if (process.argv.includes("--json")) {
  const rows = [
    { name: "first load, JS and wasm, gz", value: bytes, unit: "bytes", aim: `≤ ${LARGEST}` },
    { name: "a leader on the stage, at 10 Mbit/s and 40 ms", value: seconds, unit: "s", aim: `≤ ${LONGEST}` },
    { name: "a first visit with the word count", value: wordCountBytes, unit: "bytes", aim: `≤ ${LARGEST_WORD_COUNT}` },
  ];
  for (const row of rows) console.log(JSON.stringify(row));
} else {
  for (const [path, size] of sizes) console.log(`${String(size).padStart(9)}  ${path}`);
  console.log(`${String(bytes).padStart(9)}  of at most ${LARGEST} bytes, compressed`);
  console.log(
    `${seconds.toFixed(2).padStart(9)}  seconds to a leader on the stage, at 10 Mbit/s and 40 ms of round trip (the aim is ${LONGEST})`,
  );
  console.log(`${String(wordCountBytes).padStart(9)}  of at most ${LARGEST_WORD_COUNT} bytes for the word count`);
}

const complaints = [...strangers].map((url) => `A request left the page's own origin: ${url}`);
if (![...sizes.keys()].some((path) => path.endsWith(".wasm"))) complaints.push("The page did not load its engine.");
if (bytes > LARGEST) complaints.push(`The first load is ${bytes - LARGEST} bytes too heavy.`);
if (wordCountBytes > LARGEST_WORD_COUNT)
  complaints.push(`The word count downloads ${wordCountBytes - LARGEST_WORD_COUNT} bytes too many.`);
for (const complaint of complaints) console.error(complaint);
process.exitCode = complaints.length ? 1 : 0;

// How the tests find a browser, and how the set-up downloads one. A server on 127.0.0.1 stands in for Chrome for Testing.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, join } from "node:path";
import { test } from "node:test";
import { strToU8, zipSync } from "fflate";
import { BASICS, FILE_TOOLS, folderWith } from "./stand-ins.mjs";

const ROOT = join(import.meta.dirname, "..");
const SETUP = join(ROOT, "tools/setup.sh");
const BROWSER = join(ROOT, "tools/browser.sh");

const STUB = 'echo "this program must be installed first" >&2; exit 1';
const INSTALLED = "echo Google Chrome 156.0.8078.73";
/** On macOS, the set-up would find a real browser in /Applications. Only x64 has these archives on Linux. */
const ON_LINUX = { skip: process.platform !== "linux" || process.arch !== "x64" };

/** Returns the archive of a program that is this script, laid out as Chrome for Testing has it. */
function archiveOf(name, script) {
  const program = name.replace("-linux64.zip", "");
  const executable = { os: 3, attrs: 0o100755 << 16 };
  return zipSync({ [`${program}-linux64/${program}`]: [strToU8(`#!/bin/sh\n${script}\n`), executable] });
}

const serveWhole = (response, name, version) => response.end(archiveOf(name, `echo Version ${version}`));

/** Makes a machine with these scripts and without a package manager. `serve` answers its downloads. */
async function machine(context, scripts, serve = serveWhole) {
  const downloads = [];
  const server = createServer(({ url }, response) => {
    const [, version, platform, name] = url.split("/");
    downloads.push(`${platform}/${name}`);
    serve(response, name, version);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  context.after(() => server.close());

  const bin = folderWith(context, [...BASICS, ...FILE_TOOLS, "env", "sh", "node", "npx"], scripts);
  const env = {
    PATH: bin,
    HOME: bin,
    XDG_CACHE_HOME: join(bin, "the cache"),
    CHROME_FOR_TESTING_URL: `http://127.0.0.1:${server.address().port}`,
    npm_config_offline: "true",
  };
  const run = (program, words, variables = {}) =>
    new Promise((resolve) => {
      const child = execFile(program, words, { cwd: ROOT, env: { ...env, ...variables } }, (error, stdout, stderr) =>
        resolve({ status: error?.code ?? 0, stdout: stdout.trim(), stderr }),
      );
      child.stdin.end();
    });
  const cached = () => readdirSync(join(env.XDG_CACHE_HOME, "splitbrain"));
  return { bin, run, downloads, cached };
}

test("Chrome is taken in place of a stub of Chromium, but not in place of what CHROME names", async (context) => {
  const { bin, run } = await machine(context, { "chromium-browser": STUB, "google-chrome": INSTALLED });
  assert.equal((await run(BROWSER, ["--headless"])).stdout, join(bin, "google-chrome"));

  const { status, stderr } = await run(BROWSER, [], { CHROME: "chromium-browser" });
  assert.notEqual(status, 0);
  assert.match(stderr, /CHROME names chromium-browser, which does not run/);
});

test("nothing is downloaded if a browser and its driver are installed", async (context) => {
  const scripts = { "google-chrome": INSTALLED, chromedriver: "echo ChromeDriver 156.0.8078.9" };
  const { run, downloads } = await machine(context, scripts);
  assert.deepEqual([(await run(SETUP, ["browser"])).status, downloads], [0, []]);
});

test("for a browser that the user has named, the remedy gets the driver of its version", async (context) => {
  for (const drivers of [{}, { chromedriver: "echo ChromeDriver 155.0.8001.2" }]) {
    const { run, downloads } = await machine(context, { mine: INSTALLED, ...drivers });
    const { status, stderr } = await run(SETUP, ["browser"], { CHROME: "mine" });
    assert.deepEqual([status, downloads], [1, []]);
    assert.match(stderr, /Chrome for Testing.*install chromedriver@156 /s);
  }
});

for (const [what, scripts] of [
  ["only stubs", { "chromium-browser": STUB, chromedriver: STUB }],
  ["a driver of another version", { "google-chrome": INSTALLED, chromedriver: "echo ChromeDriver 155.0.8001.2" }],
]) {
  test(`with ${what}, Chrome and its driver are downloaded once, and the tests use them`, ON_LINUX, async (context) => {
    const { run, downloads, cached } = await machine(context, scripts);
    for (let i = 0; i < 2; i++) assert.equal((await run(SETUP, ["browser"])).status, 0);
    assert.deepEqual(downloads, ["linux64/chromedriver-linux64.zip", "linux64/chrome-linux64.zip"]);

    const inCache = new RegExp(`/splitbrain/${cached()[0]}/`);
    const browser = (await run("tools/in-chrome.sh", ["--headless", "sh", "-c", 'echo "$CHROME"'])).stdout;
    assert.match(browser, inCache);
    assert.equal(basename(browser), "chrome");

    const options = join(folderWith(context, []), "webdriver.json");
    const script = '. tools/versions.sh; . tools/webdriver.sh "$0"; echo "$CHROMEDRIVER"';
    assert.match((await run("bash", ["-ec", script, options])).stdout, inCache);
    assert.equal(JSON.parse(readFileSync(options, "utf8"))["goog:chromeOptions"].binary, browser);
  });
}

function breakOff(response) {
  response.writeHead(200, { "content-length": 1000 });
  response.write("PK", () => response.destroy());
}

for (const [what, serve, cause] of [
  ["is refused", (response) => response.writeHead(403).end(), /returned code 403/],
  ["breaks off", breakOff, /could not be downloaded/],
]) {
  test(`a download that ${what} leaves nothing in the cache, and the remedy is named`, ON_LINUX, async (context) => {
    const onlyTheDriver = (response, name, version) =>
      name.startsWith("chromedriver") ? serveWhole(response, name, version) : serve(response);
    const { run, cached } = await machine(context, {}, onlyTheDriver);
    const { status, stderr } = await run(SETUP, ["browser"]);
    assert.deepEqual([status, cached()], [1, []]);
    assert.match(stderr, cause);
    assert.match(stderr, /No Chromium or Chrome runs here.*chromium-driver/s);
  });
}

test("a downloaded Chrome that does not run is quoted, and not downloaded again", ON_LINUX, async (context) => {
  const lacksLibrary = (response, name) => response.end(archiveOf(name, "echo libnss3.so is missing >&2; exit 127"));
  const { run, downloads } = await machine(context, {}, lacksLibrary);
  for (let i = 0; i < 2; i++) {
    const { status, stderr } = await run(SETUP, ["browser"]);
    assert.equal(status, 1);
    assert.match(stderr, /libnss3.so is missing/);
  }
  assert.equal(downloads.length, 2);
});

// How the tests find a browser, and how the set-up downloads one. A server on 127.0.0.1 stands in for Chrome for Testing.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync, rmSync } from "node:fs";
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
const SNAP = { chromium: "echo Chromium 156.0.8078.73 snap", chromedriver: "echo ChromeDriver 156.0.8078.9" };
/** On macOS, the set-up would find a real browser in /Applications. */
const ON_LINUX = { skip: process.platform !== "linux" };

/** Chrome has files of many megabytes, in which some unzippers stall. */
const RESOURCES = strToU8(randomBytes(4_000_000).toString("hex"));
const withMode = (mode) => ({ os: 3, attrs: mode << 16 });

/** Returns the archive of a program that is this script, laid out as Chrome for Testing has it. */
function archiveOf(name, script) {
  const folder = name.replace(".zip", "");
  const program = folder.startsWith("chrome-mac")
    ? "Chrome for Testing.app/Contents/MacOS/Chrome"
    : folder.split("-")[0];
  return zipSync({
    [`${folder}/resources.pak`]: [RESOURCES, { level: 1 }],
    [`${folder}/versions/1`]: [strToU8(`#!/bin/sh\n${script}\n`), withMode(0o100755)],
    // An application for macOS has symbolic links.
    [`${folder}/${program}`]: [strToU8(`${"../".repeat(program.split("/").length - 1)}versions/1`), withMode(0o120755)],
  });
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

  const bin = folderWith(context, [...BASICS, ...FILE_TOOLS, "env", "sh", "node", "curl", "unzip"], {
    uname: "echo Linux x86_64",
    ...scripts,
  });
  const env = {
    PATH: bin,
    HOME: bin,
    XDG_CACHE_HOME: join(bin, "the cache"),
    CHROME_FOR_TESTING_URL: `http://127.0.0.1:${server.address().port}`,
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
    assert.match(stderr, /Get chromedriver 156 from Chrome for Testing/);
  }
});

for (const [what, scripts] of [
  ["only stubs", { "chromium-browser": STUB, chromedriver: STUB }],
  ["only a snap", SNAP],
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

for (const [system, platform] of [
  ["Linux aarch64", "linux-arm64"],
  ["Darwin arm64", "mac-arm64"],
  ["Darwin x86_64", "mac-x64"],
]) {
  test(`${system} gets the archives for ${platform}`, ON_LINUX, async (context) => {
    const { run, downloads } = await machine(context, { uname: `echo ${system}` });
    assert.equal((await run(SETUP, ["browser"])).status, 0);
    assert.deepEqual(downloads, [`${platform}/chromedriver-${platform}.zip`, `${platform}/chrome-${platform}.zip`]);
  });
}

test("a machine without archives, or without unzip, is told so", ON_LINUX, async (context) => {
  const { bin, run, downloads } = await machine(context, { uname: "echo Linux riscv64" });
  assert.match((await run(SETUP, ["browser"])).stderr, /does not exist for Linux riscv64/);
  rmSync(join(bin, "unzip"));
  assert.match((await run(SETUP, ["browser"])).stderr, /unzip is missing/);
  assert.deepEqual(downloads, []);
});

for (const [what, settings] of [
  ["a cache whose path ends with a slash", (home) => ({ XDG_CACHE_HOME: `${home}/cache/` })],
  ["a home whose path ends with a slash", (home) => ({ HOME: `${home}/`, XDG_CACHE_HOME: "" })],
  ["CDPATH", () => ({ CDPATH: "." })],
]) {
  test(`with ${what}, the download is kept, and its path is one line`, ON_LINUX, async (context) => {
    const { bin, run } = await machine(context, {});
    assert.equal((await run("tools/setup.sh", ["browser"], settings(bin))).status, 0);
    assert.match((await run("tools/browser.sh", [], settings(bin))).stdout, /^(\/[^/\n]+)+\/chrome$/);
  });
}

test("a snap is used if CHROME names it", async (context) => {
  const { bin, run } = await machine(context, SNAP);
  assert.equal((await run(BROWSER, [], { CHROME: "chromium" })).stdout, join(bin, "chromium"));
});

function breakOff(response) {
  response.writeHead(200, { "content-length": 1000 });
  response.write("PK", () => response.destroy());
}

for (const [what, serve, cause] of [
  ["is refused", (response) => response.writeHead(403).end(), /returned error: 403/],
  ["breaks off", breakOff, /curl: \(18\) /],
  ["is a web page", (response) => response.end("<h1>Sign in</h1>"), /not\s+a zipfile/],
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

// Starts the browsers of all tests and tools.

import { join } from "node:path";
import { chromium } from "playwright-core";

/** By default they go to the temporary folder, which a snap does not share with the tests. */
const DOWNLOADS = join(import.meta.dirname, "../../target/downloads");

/**
 * Returns the path of a browser from the environment.
 * @param {"CHROME" | "FIREFOX" | "WEBKIT"} variable
 */
export function pathIn(variable) {
  const path = process.env[variable];
  if (!path) throw new Error(`${variable} is not set. tools/browser.sh prints the path, and make sets it.`);
  return path;
}

/**
 * Starts Chromium under Playwright, which turns off the sandbox and the background requests itself.
 * @param {{ gpu?: boolean, args?: string[], slowMo?: number }} options `slowMo` delays each call, in milliseconds.
 */
export function launchChromium({ gpu = true, args = [], slowMo = 0 } = {}) {
  const allArgs = gpu ? args : ["--disable-gpu", ...args];
  return chromium.launch({ executablePath: pathIn("CHROME"), args: allArgs, slowMo, downloadsPath: DOWNLOADS });
}

/**
 * Starts a browser under Puppeteer, because Playwright drives only its own build of Firefox.
 * @param {"chrome" | "firefox"} browser
 * @param {{ width: number, height: number }} [defaultViewport]
 */
export async function launchWithPuppeteer(browser, defaultViewport) {
  // Only the proofs need Puppeteer, so the other tests do not load it.
  const { launch } = await import("puppeteer-core");
  if (browser === "firefox") return launch({ browser, defaultViewport, executablePath: pathIn("FIREFOX") });
  return launch({ defaultViewport, executablePath: pathIn("CHROME"), args: ["--no-sandbox", "--disable-gpu"] });
}

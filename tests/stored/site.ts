// Today's site in a browser, for the tests of what a release's authors wrote and its visitors stored.

import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { afterAll, expect } from "vitest";
import { serve } from "../../tools/serve.mjs";
import { scratch } from "../embedding/support/packed.mjs";
import { limitFrameRate } from "../page/support/frames.mjs";
import { launchChromium } from "../support/browser.mjs";
import { SHORT_RUN } from "../support/command.mjs";
import { count } from "../support/count.mjs";
import { type Release, ROOT } from "./releases.js";

// The tests add their files to a copy of the site. To intercept a request would switch off the browser's cache.
export const folder = scratch();
cpSync(join(ROOT, "www/dist"), folder, { recursive: true });
writeFileSync(join(folder, "blank.html"), "");
export const site = await serve(folder, 0);
const browser = await launchChromium({ gpu: false, args: [`--js-flags=${SHORT_RUN}`] });
afterAll(() => Promise.all([browser.close(), site.close()]));

/**
 * Opens a new browser profile in which a release has stored `stored`. The site also has the files of the release's
 * pages/.
 */
export async function visit(
  release: Release,
  stored: Record<string, string>,
  check: (page: Page) => Promise<void>,
): Promise<void> {
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }));
  count("visit");
  const page = await browser.newPage({
    viewport: { width: 1440, height: 1400 },
    serviceWorkers: "block",
    // The server would compress megabytes of WebAssembly anew for each visit.
    extraHTTPHeaders: { "accept-encoding": "identity" },
    storageState: { cookies: [], origins: [{ origin: new URL(site.address).origin, localStorage }] },
  });
  await page.addInitScript(limitFrameRate);
  page.setDefaultTimeout(60_000);
  if (release.has("pages")) release.unpack("pages", folder);
  const errors: unknown[] = [];
  page.on("pageerror", (error) => errors.push(error));
  await check(page).finally(() => page.close());
  expect(errors).toEqual([]);
}

/** Loads the page anew, also if only the fragment of the address changes. */
export async function load(page: Page, address: string): Promise<void> {
  await page.goto("about:blank");
  await page.goto(site.address + address);
}

export const field = (part: Page | Locator, name: string) => part.getByRole("textbox", { name, exact: true });
export const outputOf = (codePanel: Locator, hasText: RegExp) =>
  codePanel.getByRole("status").filter({ hasText }).waitFor();
export const programIn = (part: Page | Locator, title = "") => part.getByRole("textbox", { name: `Program: ${title}` });

// Takes the README's picture from the built page: the place Key/value, paused where a server skips a duplicate.
//
//   CHROME=/path/to/chromium node tools/screenshot.mjs

import { chromium } from "playwright-core";
import { serve } from "./serve.mjs";

const FILE = "docs/screenshot.png";
const VIEWPORT = { width: 1400, height: 830 };
/** A demonstration plays at a pace that people can follow, and slower on a busy machine. */
const TIMEOUT_MS = 90_000;
/** The headline and the timeline follow the pause with a short delay. */
const SETTLE_MS = 1_500;

const server = await serve("www/dist", 0);
const browser = await chromium.launch({ executablePath: process.env.CHROME, args: ["--no-sandbox"] });
try {
  const page = await browser.newPage({ viewport: VIEWPORT, colorScheme: "light", serviceWorkers: "block" });
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(`${server.address}#kv`);

  // Two earlier operations give the logs, the stores and the timeline something to show.
  const line = page.getByPlaceholder("type a command");
  const answers = page.getByRole("list", { name: "Transcript" }).locator(".answer:not(.soft)");
  for (const [i, command] of ["put x 1", "C2 get x"].entries()) {
    await line.fill(command);
    await line.press("Enter");
    await answers.nth(i).waitFor();
  }
  await line.blur();

  await page.getByRole("button", { name: "A lost reply and a retry" }).click();
  await page.getByRole("group", { name: "Demonstration" }).getByText("skipped the duplicate").waitFor();
  await page.mouse.move(0, 0);
  await page.waitForTimeout(SETTLE_MS);
  const { length } = await page.screenshot({ path: FILE });
  console.log(`${FILE}: ${Math.round(length / 1000)} KB`);
} finally {
  await browser.close();
  await server.close();
}

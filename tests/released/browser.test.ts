// An author's page and a visitor's storage, both from a release, with today's site.

import { join } from "node:path";
import { chromium, type Page } from "playwright-core";
import { afterAll, expect } from "vitest";
import { serve } from "../../tools/serve.mjs";
import { keepsWorking, ROOT, stillOpens } from "./promise.js";

const site = await serve(join(ROOT, "www/dist"), 0);
const browser = await chromium.launch({ executablePath: process.env.CHROME });
afterAll(() => Promise.all([browser.close(), site.close()]));

async function visit(look: (page: Page) => Promise<void>): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 1400 } });
  page.setDefaultTimeout(60_000);
  const errors: unknown[] = [];
  page.on("pageerror", (error) => errors.push(error));
  await look(page).finally(() => page.close());
  expect(errors).toEqual([]);
}

const EVENTS = {
  beat: ["beat", "of"],
  leader: ["name", "term"],
  commit: ["index"],
  violation: ["property", "means"],
  solved: ["acts"],
};

keepsWorking("an author's page has its attributes, styles, commands and events", ({ path }) =>
  visit(async (page) => {
    await page.route("**/author.html", (route) => route.fulfill({ path: path("programs/page.html") }));
    await page.goto(`${site.address}author.html`);
    const [element, framed] = [page.locator("#told"), page.frameLocator("iframe").locator("split-brain")];
    for (const cluster of [element, framed]) {
      await cluster.getByText("In term 1 all of them have got").waitFor();
      await cluster.getByRole("button", { name: "Step back" }).waitFor();
      await cluster.locator("sb-logs").waitFor();
      expect(await cluster.locator("sb-stage").evaluate((one) => getComputedStyle(one).colorScheme), "theme").toBe(
        "dark",
      );
    }
    expect((await framed.boundingBox())?.height, "height").toBe(420);
    expect(await element.getByRole("tab").count(), "panels").toBe(7);
    for (const name of [/^Crash/, /^Break/, /hold$/]) await element.getByRole("button", { name }).first().waitFor();
    for (const name of ["Speed", "Time"]) await element.getByRole("slider", { name, exact: true }).waitFor();

    const styles = await element.locator("*").evaluateAll((all) =>
      all.flatMap((one) => {
        const { color, backgroundColor, borderTopColor, outlineColor, borderTopLeftRadius } = getComputedStyle(one);
        return [color, backgroundColor, borderTopColor, outlineColor, borderTopLeftRadius];
      }),
    );
    const wanted = (await page.locator("head style").textContent())?.match(/rgb\(.*?\)|17px/g);
    expect(
      wanted?.filter((value) => !styles.includes(value)),
      "styles without an effect",
    ).toEqual([]);

    await page.getByRole("link", { name: "its fourth beat" }).click();
    await element.locator('progress[title^="Beat 4 of"]').waitFor({ state: "attached" });
    await page.getByRole("button", { name: "crash it" }).click();
    await element.getByRole("button", { name: /^S1, crashed/ }).waitFor();
    for (const which of ["element", "frame"]) {
      await page.evaluate(`tour("${which}")`);
      await page.waitForFunction("heard.solved");
      for (const [name, fields] of Object.entries(EVENTS))
        expect(await page.evaluate(`heard.${name}`), name).toEqual(expect.arrayContaining(fields));
    }
  }),
);

stillOpens("the page shows the progress, the draft, the year and the theme that it kept", ({ json }) =>
  visit(async (page) => {
    await page.addInitScript((stored) => Object.assign(localStorage, stored), json<object>("storage.json"));
    await page.goto(`${site.address}#your-raft`);
    await page.getByLabel("Choose raft.wasm").waitFor({ state: "attached" });
    expect(await page.locator("html").getAttribute("data-theme")).toBe("dark");
    await page.getByRole("button", { name: "All details" }).click();
    await page.getByRole("button", { name: "2024", pressed: true }).waitFor();
    await page.getByRole("tab", { name: "Stories" }).click();
    await page.getByRole("switch", { name: "Quiz me", checked: true }).waitFor();
    await page
      .locator("summary", { hasText: "Elections" })
      .getByText(/^[23] of \d+$/)
      .waitFor();
    await page
      .getByRole("region", { name: "Free play" })
      .getByText(/\b2 of \d+/)
      .waitFor();
    await page.getByRole("textbox", { name: "Story" }).getByText("A story of mine").waitFor();
  }),
);

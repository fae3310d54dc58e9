import type { Page } from "playwright-core";
import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { cases, test } from "./support/visit.js";

/** The smallest text that is read from the back row, at 1280 × 720. */
const SMALLEST = 20;

/** The texts of the presentation, and their sizes in pixels of the screen. */
function texts(page: Page): Promise<{ text: string; size: number }[]> {
  return page.locator("sb-present").evaluate((present) => {
    const found: { text: string; size: number }[] = [];
    const visit = (root: ParentNode) => {
      for (const one of root.querySelectorAll("*")) {
        if (one.shadowRoot) visit(one.shadowRoot);
        const own = [...one.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE);
        const text = own.map((node) => node.textContent?.trim()).join("");
        const box = one.getBoundingClientRect();
        if (!text || one.matches("style, title") || box.width === 0 || !one.checkVisibility()) continue;
        const zoom = one instanceof SVGGraphicsElement ? (one.getScreenCTM()?.a ?? 1) : one.currentCSSZoom;
        found.push({ text, size: Number.parseFloat(getComputedStyle(one).fontSize) * zoom });
      }
    };
    if (present.shadowRoot) visit(present.shadowRoot);
    return found;
  });
}

async function isReadable(page: Page) {
  const all = await texts(page);
  expect(all.length).toBeGreaterThan(5);
  expect(all.filter(({ size }) => size < SMALLEST - 0.01)).toEqual([]);
}

/** Opens a story and presents it. */
async function present(lab: Lab, title: string) {
  const { page } = lab;
  await lab.openStory(title);
  await page.keyboard.press("e");
  await page.getByRole("button", { name: "Esc leaves" }).waitFor();
}

/** Presses a key until the story has nothing more to say, and collects the subtitles that stand still. */
async function throughout(lab: Lab, key: string, look: () => Promise<void>): Promise<string[]> {
  const { page } = lab;
  const said: string[] = [];
  const footer = page.locator("sb-present footer");
  const subtitle = async () =>
    `${await footer.locator(".said").textContent()} ${await footer.locator("ol").allInnerTexts()}`;
  for (let i = 0; i < 60; i++) {
    await lab.rests();
    const text = await subtitle();
    if (said.at(-1) === text) return said;
    said.push(text);
    await look();
    await page.keyboard.press(key);
  }
  throw new Error(`The story does not end: ${said.join(" | ")}`);
}

for (const [title, key] of cases<[string, string]>(
  [["An entry that is not committed can be replaced", "ArrowRight"]],
  [["A job survives a crashed worker", "PageDown"]],
)) {
  test(`“${title}” is presented by ${key} alone, with its questions, and every text is large`, async ({ arrive }) => {
    const page = await arrive({ size: "laptop" });
    const lab = await Lab.at(page);
    await present(lab, title);
    const logs: string[] = [];
    const said = await throughout(lab, key, async () => {
      await isReadable(page);
      logs.push(...(await page.locator("sb-present .logs").allInnerTexts()));
    });
    const text = (await lab.listing()).stories.find((story) => story.title === title)?.text ?? "";
    const words = (line: string) => text.match(new RegExp(`^${line} (.*)$`, "m"))?.[1] ?? "";
    // Each beat, the question and then its answer, and at the end the sentence to take along and the task.
    expect(said.findIndex((one) => one.includes(words("question")))).toBeGreaterThan(0);
    expect(said.filter((one) => one.includes(words("question"))).length).toBeGreaterThan(1);
    expect(said.slice(-2).join()).toContain(words("take"));
    // The story about entries shows the logs with their terms, and says what was replaced. The one about a job has
    // none.
    const isAboutLogs = key === "ArrowRight";
    expect(/\b1\sx=1\b/.test(logs.join())).toBe(isAboutLogs);
    expect(/Entry \d of term 1 is gone from S\d.*of term \d took its place/.test(logs.join())).toBe(isAboutLogs);
    // Back to the beat before, and out.
    const end = await lab.now();
    for (let i = 0; i < 8 && (await lab.now()) === end; i++) {
      await page.keyboard.press(key === "PageDown" ? "PageUp" : "ArrowLeft");
      await lab.rests();
    }
    expect(await lab.now()).toBeLessThan(end);
    await page.keyboard.press("Escape");
    await page.getByRole("region", { name: "Story", exact: true }).waitFor();
    expect(await page.locator("sb-present").count()).toBe(0);
  });
}

test("in free play the headline is the subtitle, and the arrow keys step", async ({ arrive }) => {
  const page = await arrive({ size: "laptop" });
  const lab = await Lab.at(page);
  await page.keyboard.press("e");
  const subtitle = page.locator("sb-present .said");
  await subtitle.getByText(/S\d/).waitFor();
  await isReadable(page);
  await page.keyboard.press("ArrowRight");
  await lab.rests();
  const at = await lab.now();
  await page.keyboard.press("PageDown");
  await until(
    () => lab.now(),
    (now) => now > at,
    "Page Down steps forward",
  );
  await page.keyboard.press("PageUp");
  await until(
    () => lab.now(),
    (now) => now === at,
    "Page Up steps back",
  );
  // Idle parts are away: no worker is shown without a job.
  expect(await page.locator("sb-present").getByRole("button", { name: /^W\d/ }).count()).toBe(0);

  // Keys that would change the page behind it do nothing.
  const behind = () => page.locator("sb-page").locator("[aria-expanded=true], [aria-current]").allTextContents();
  const before = await behind();
  for (const key of "d3fwe") await page.keyboard.press(key);
  expect(await behind()).toEqual(before);
  // Phones cannot reach this computer.
  await page.keyboard.press("q");
  await page.getByText("No QR code: this page runs on this computer only").waitFor();

  // A dialog is as large as the rest, and Enter does what its primary button says.
  await page.keyboard.press("p");
  const dialog = page.getByRole("dialog", { name: "Partition the servers" });
  await dialog.waitFor();
  const sizes = await dialog
    .locator("p, th, button")
    .evaluateAll((all) =>
      all.map((one) => Number.parseFloat(getComputedStyle(one).fontSize) * (one as HTMLElement).currentCSSZoom),
    );
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(SMALLEST - 0.01);
  await page.keyboard.press("Enter");
  await dialog.waitFor({ state: "hidden" });
  await page
    .locator("sb-present")
    .getByRole("button", { name: /^Link S\d – S\d, (?!open)/ })
    .first()
    .waitFor();
  const heal = page.locator("sb-present").getByRole("button", { name: "Heal" });
  await heal.click();
  await heal.waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
  await lab.playButton("Play").waitFor();
});

import type { Page } from "playwright-core";
import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { textsIn } from "./support/texts.js";
import { comesIntoSight } from "./support/visibility.js";
import { cases, test } from "./support/visit.js";

/** The smallest text that is read from the back row, at 1280 × 720. */
const SMALLEST = 20;

/** Data flow needs the whole width for that. It stays left-to-right beside the side box, and shrinks. */
const SMALLEST_IN_FLOW_BESIDE_BOX = 15;

const screenOf = (page: Page) => page.getByRole("group", { name: "Presentation" });

/** The moment shown, in microseconds. A presentation has no timeline to read it from. */
const now = (page: Page): Promise<number> =>
  page
    .locator("sb-workspace")
    .evaluate((one) => (one as unknown as { connection: { view: { now: number } } }).connection.view.now);

async function isReadable(page: Page, smallest = SMALLEST) {
  const all = await textsIn(page.locator("sb-screen"));
  expect(all.length).toBeGreaterThan(5);
  expect(all.filter(({ size }) => size < smallest - 0.01)).toEqual([]);
}

const hasFocus = (lab: Lab, name: RegExp) => lab.button(name).and(lab.page.locator(":focus"));

async function tabTo(lab: Lab, name: RegExp): Promise<void> {
  for (let presses = 0; presses === 0 || (await hasFocus(lab, name).count()) === 0; presses++) {
    expect(presses).toBeLessThan(20);
    await lab.page.keyboard.press("Tab");
  }
}

/** Opens a story and presents it. */
async function present(lab: Lab, title: string) {
  const { page } = lab;
  await lab.openStory(title);
  await page.keyboard.press("e");
  await page.getByRole("button", { name: "Esc leaves" }).waitFor();
}

/** Presses a key until the story ends, and collects the subtitles that stand still. */
async function throughout(lab: Lab, key: string, check: () => Promise<void>): Promise<string[]> {
  const { page } = lab;
  const text: string[] = [];
  const subtitle = async () => (await screenOf(page).locator("h1, legend").allTextContents()).join(" ");
  for (let i = 0; i < 60; i++) {
    await lab.arrive("sb-screen");
    text.push(await subtitle());
    await check();
    if (/^(Next: |Done)/.test((await lab.next.textContent()) ?? "")) return text;
    await page.keyboard.press(key);
  }
  throw new Error(`The story does not end: ${text.join(" | ")}`);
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
    const message = await throughout(lab, key, async () => {
      await isReadable(page, key === "PageDown" ? SMALLEST_IN_FLOW_BESIDE_BOX : SMALLEST);
      logs.push(...(await page.locator("sb-service .log").allTextContents()));
    });
    const text = (await lab.listing()).stories.find((story) => story.title === title)?.text ?? "";
    const words = (line: string) => text.match(new RegExp(`^${line} (.*)$`, "m"))?.[1] ?? "";
    // The question stands beside its paragraph, and then alone above its verdict. The takeaway stands at its own stop.
    const asked = message.findIndex((one) => one.endsWith(`. ${words("question")}`));
    expect(message[asked + 1]).toBe(words("question"));
    expect(message.filter((one) => one.includes(words("take")))).toHaveLength(1);
    // The story about entries shows the logs with their commands. The one about a job has none.
    const isAboutLogs = key === "ArrowRight";
    expect(/put x 1/.test(logs.join())).toBe(isAboutLogs);
    // Back to the stop before, and out.
    const end = await now(page);
    for (let i = 0; i < 8 && (await now(page)) === end; i++) {
      await page.keyboard.press(key === "PageDown" ? "PageUp" : "ArrowLeft");
      await lab.rests();
    }
    expect(await now(page)).toBeLessThan(end);
    await page.keyboard.press("Escape");
    await lab.story.waitFor();
    expect(await screenOf(page).count()).toBe(0);
  });
}

test("in free play the headline is the subtitle, and the arrow keys step", async ({ arrive }) => {
  const page = await arrive({ size: "laptop" });
  const lab = await Lab.at(page);
  await page.keyboard.press("e");
  const subtitle = screenOf(page).locator("h1");
  await subtitle.getByText(/S\d/).waitFor();
  await isReadable(page);
  await page.keyboard.press("ArrowRight");
  await lab.rests();
  const at = await now(page);
  await page.keyboard.press("PageDown");
  await until(
    () => now(page),
    (shown) => shown > at,
    "Page Down steps forward",
  );
  await page.keyboard.press("PageUp");
  await until(
    () => now(page),
    (shown) => shown === at,
    "Page Up steps back",
  );
  // Idle parts are away: no worker is shown without a job.
  expect(await page.getByRole("button", { name: /^W\d/ }).count()).toBe(0);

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
    .getByRole("button", { name: /^Link S\d – S\d, (?!open)/ })
    .first()
    .waitFor();
  const heal = screenOf(page).getByRole("button", { name: "Heal" });
  await heal.click();
  await heal.waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
  await lab.playButton("Play").waitFor();
});

test("a card keeps its sentence and its bars, and a clicker goes on to the next card", async ({ arrive }) => {
  const page = await arrive({ size: "laptop", hash: "#kv/show/linearizability/2" });
  const screen = screenOf(page);
  await page.getByText("overlaps the put of 2").waitFor();
  await page.keyboard.press("e");
  await screen.getByText("overlaps the put of 2").waitFor();
  await page.getByRole("figure").getByText("✓ Linearizable").waitFor();
  await isReadable(page);

  await page.keyboard.press("ArrowRight");
  await screen.getByText("3 of 5").waitFor();
  for (let i = 0; i < 3; i++) await page.keyboard.press("PageDown");
  await screen.getByText("When should a server take a snapshot?").waitFor();
  await new Lab(page).rests();
  await isReadable(page);
});

test("after Heal, the clicker leads back to the stop", async ({ arrive }) => {
  const page = await arrive({ size: "laptop", hash: "#raft/show/two-leaders/2" });
  await page.getByText("2 of 5").waitFor();
  await page.keyboard.press("e");
  await page.getByRole("button", { name: "Heal" }).click();
  await page.getByRole("button", { name: "Back to stop 2" }).waitFor();
  await page.keyboard.press("PageDown");
  await screenOf(page).getByText("2 of 5").waitFor();
});

test("a lecturer runs a job with the clicker", async ({ arrive }) => {
  const lab = new Lab(await arrive({ size: "laptop", hash: "#mapreduce" }));
  const screen = screenOf(lab.page);
  await lab.button("Run").waitFor();
  await lab.button("Present").click();
  await screen.getByText("The workers are waiting for a job").waitFor();
  await lab.page.keyboard.press("PageDown");
  await screen.getByRole("button", { name: "Pause" }).waitFor();
  await lab.fast();
  await screen.getByRole("button", { name: "Run again" }).waitFor();

  await tabTo(lab, /^coordinator, /);
  await lab.page.keyboard.press("ArrowRight");
  await hasFocus(lab, /^W\d, worker/).waitFor();

  // Escape closes only the help.
  await lab.page.keyboard.press("?");
  await comesIntoSight(lab.page.getByRole("heading", { name: "Shortcuts and legend" }), "the help");
  await lab.page.keyboard.press("Escape");
  await comesIntoSight(screen.getByRole("button", { name: "Run again" }), "the presentation");
});

test("a lecturer sends a command, crashes a server by its menu, and sees the reason of a step", async ({ arrive }) => {
  const lab = await Lab.at(await arrive({ size: "laptop" }));
  const { page } = lab;
  const { name } = await lab.leader();
  await lab.button("Present").click();
  const screen = screenOf(page);
  await screen.getByRole("button", { name: "Send a command" }).click();
  await screen.getByRole("heading", { name: /put x 1/ }).waitFor();

  await lab.server(name).click();
  await page
    .getByRole("dialog", { name: `Moves of ${name}` })
    .getByRole("button", { name: "Crash" })
    .click();
  await page.getByRole("button", { name: `${name}, crashed` }).waitFor();

  // Closing the menu gives a clicked server the focus, but only after Tab do the arrow keys leave it.
  await lab.server(name).click();
  await page.getByRole("dialog", { name: `Moves of ${name}` }).waitFor();
  await page.keyboard.press("Escape");
  await page.keyboard.press("ArrowRight");
  expect(await hasFocus(lab, /, crashed/).count()).toBe(1);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("ArrowRight");
  await hasFocus(lab, /^[SC]\d, (?!crashed)/).waitFor();

  const check = screen.getByRole("group", { name: "The step" }).getByText(/\?$/).filter({ visible: true });
  for (let steps = 0; (await check.count()) === 0; steps++) {
    expect(steps).toBeLessThan(40);
    await screen.getByRole("button", { name: "Step", exact: true }).click();
    await lab.rests();
  }
  await comesIntoSight(check.last(), "the check that decided");
  await isReadable(page);
});

test("neither the top bar nor the notice of a mistyped address is on the screen", async ({ arrive }) => {
  const page = await arrive({ hash: "#story=raft/one-voet" });
  const notice = page.getByRole("alert").filter({ hasText: "one-voet" });
  const goTo = (hash: string) => page.evaluate((address) => location.assign(address), hash);
  await notice.waitFor();
  await goTo("#story=raft/one-vote");
  await page.getByRole("heading", { name: "One vote per term" }).waitFor();
  expect(await notice.count()).toBe(0);

  await goTo("#story=raft/one-voet");
  await notice.waitFor();
  await page.evaluate(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new TypeError("Refused, as in a frame."));
  });
  await page.keyboard.press("e");
  // A click fails if another element lies over its target.
  await screenOf(page).getByText("One vote per term").click({ trial: true });
  expect(await notice.count()).toBe(0);
});

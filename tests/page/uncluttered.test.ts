// What matters is in sight on a small laptop and on a phone, and little else.

import type { Locator } from "playwright-core";
import { expect } from "vitest";
import { coveredNodes } from "./support/covered.js";
import { Lab } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { test } from "./support/visit.js";

const LAPTOP = { width: 1366, height: 680 };
const PHONE = { width: 390, height: 750 };

async function skipTo(lab: Lab, wanted: Locator) {
  for (await lab.fast(); (await wanted.count()) === 0; await lab.rests()) await lab.skip();
}

test("a question shows the picture and all its answers, and a task only what it allows", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#story=kv/retry" }));
  const { page, story } = lab;
  const question = story.getByRole("group", { name: "Question" });
  await question.waitFor();
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size);
    for (const part of [...(await question.locator("h3, label").all()), lab.next])
      await comesIntoSight(part, "the question");
    await expect.poll(() => coveredNodes(page)).toEqual({ count: 4, faults: [] });
    expect(await lab.button(/^(Play|Details|More faults|Crash)/).count()).toBe(0);
  }
  await skipTo(lab, story.getByRole("group", { name: "Task" }));
  await comesIntoSight(page.getByRole("textbox", { name: "Operation" }), "the console");
  expect(await page.locator("sb-fault-bar").getByRole("button").allInnerTexts()).toEqual(["Drop the next reply"]);
});

test("a server's actions appear beside it, and neither they nor a detail push the tools away", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive());
  await lab.page.setViewportSize(LAPTOP);
  expect(await lab.button(/^(Heal|Restart|Next event|Checks)$/).count()).toBe(0);
  const fills = await lab.stage.locator(".body").evaluateAll((all) => all.map((one) => getComputedStyle(one).fill));
  expect(new Set(fills).size, "the leader has its own fill").toBe(2);
  await lab.server("S1").click();
  const menu = lab.page.locator("sb-inspector :popover-open");
  await comesIntoSight(menu, "the menu");
  expect((await coveredNodes(lab.page)).faults).toEqual([]);
  await menu.getByRole("button", { name: "Crash" }).click();
  await menu.waitFor({ state: "detached" });
  await lab.button("Restart S1").waitFor();
  await lab.page.keyboard.press("5");
  await comesIntoSight(lab.section("Checks"), "the detail");
  await comesIntoSight(lab.button("New run"), "the top of the column");
});

test("free play folds what goes beyond the labs, and remembers what was unfolded", async ({ arrive }) => {
  const lab = await Lab.at(await arrive({ hash: "#kv" }));
  const { page } = lab;
  const shards = page.getByRole("link", { name: "Shards" });
  await lab.button("Example: get x").waitFor();
  expect([await shards.isVisible(), await lab.button("Next event").isVisible()]).toEqual([false, false]);
  expect(await page.locator("button.primary").filter({ visible: true }).count()).toBe(1);

  await lab.unfold("Beyond the labs");
  await lab.showLanes();
  await page.reload();
  await shards.waitFor();
  await lab.go("Raft");
  await lab.button("Change members…").waitFor();
  await lab.button("Next event").waitFor();
});

test("on a phone the picture has half of the screen, and a notice stays behind", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#nowhere", size: "phone" }));
  await lab.page.setViewportSize(PHONE);
  const notice = lab.page.getByText("There is no page at");
  await notice.waitFor();
  for (const [place, picture] of [
    ["Raft", "sb-stage"],
    ["Key/value", "sb-service"],
    ["MapReduce", "sb-data-flow"],
  ] as const) {
    await lab.go(place);
    const height = async () => (await lab.page.locator(picture).boundingBox())?.height;
    await expect.poll(height, { message: place }).toBeGreaterThanOrEqual(PHONE.height / 2);
    expect(await notice.count()).toBe(0);
  }
});

test("the servers of a violation are marked", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#learn" }));
  const { stories } = await lab.listing();
  await lab.openStory(
    stories.find(({ text }) => /^breaks .*election-safety/m.test(text) && !/^goal /m.test(text))?.title ?? "",
  );
  expect(await lab.stage.locator(".violates").count()).toBe(0);
  await skipTo(lab, lab.stage.locator(".violates.leader").nth(1));
});

test("Compare can be left while it has an update pending", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#raft/compare" }));
  await lab.button("Continue with a new seed").click();
  await lab.page.getByRole("group", { name: "The other branch" }).locator("[data-node]").first().waitFor();
  // The visit fails on any error of the page.
  await lab.page.locator("sb-comparison").evaluate(async (beside: HTMLElement & { requestUpdate(): void }) => {
    beside.requestUpdate();
    beside.remove();
    await new Promise(requestAnimationFrame);
  });
});

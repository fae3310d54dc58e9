// The page Learn. www/test/catalogue.test.ts checks what belongs to each card.

import { expect } from "vitest";
import { TOUR } from "../../www/src/model/labs.js";
import { barriers } from "./support/accessibility.js";
import { Lab } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

test("Learn is at most four screens high, and its button plays the first card without a tick", async ({ arrive }) => {
  const page = await arrive({ hash: "#learn" });
  await page.setViewportSize({ width: 1366, height: 680 });
  const start = page.getByRole("link", { name: "Start the tour" });
  expect(await start.getAttribute("href")).toBe("#mapreduce/show/map-and-reduce");

  // A returning visitor's page is the higher one.
  await page.evaluate(() => {
    localStorage.setItem("splitbrain.watched", "map-and-reduce election");
    localStorage.setItem("splitbrain.course", '{"done":[["raft/election",null]],"last":null}');
  });
  await page.reload();
  await page.getByText(`2 of ${TOUR.length} watched`).waitFor();
  const screens = await page.getByRole("main").evaluate((main) => main.scrollHeight / main.clientHeight);
  expect(screens).toBeGreaterThan(1);
  expect(screens).toBeLessThanOrEqual(4);

  const ticked = page.getByRole("link").filter({ has: page.getByRole("img", { name: "watched" }) });
  expect(await ticked.allInnerTexts()).toEqual([
    expect.stringContaining("Map and Reduce"),
    expect.stringContaining("Leader election"),
  ]);
  await page.getByRole("link", { name: "Continue the tour" }).click();
  expect(new URL(page.url()).hash).toBe("#mapreduce/show/intermediate-files");
});

for (const size of PHONE_IN_PROOFS)
  test(`a card's address unfolds its lessons, questions, challenge and tutorial (${size})`, async ({ arrive }) => {
    const lab = new Lab(await arrive({ hash: "#learn/labs/retry", size }));
    const { page } = lab;
    const material = page.getByRole("group", { name: "More about Duplicate detection" });
    const lesson = material.getByRole("link", { name: /^A request that is sent twice/ });
    await comesIntoSight(page.getByRole("link", { name: /^Duplicate detection/ }), "the card");
    await comesIntoSight(lesson, "its lesson");
    expect(await material.getByRole("heading").allInnerTexts()).toEqual([
      "Lessons",
      "Common questions",
      "Challenges",
      "Tutorial",
    ]);
    expect(await material.getByRole("link", { name: /^Exactly once/ }).getAttribute("href")).toBe(
      "learn/exactly-once.html#retry",
    );
    expect(await barriers(page)).toEqual([]);

    // The card's button has the focus, and its material comes next.
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await lab.story.getByRole("heading", { name: "A request that is sent twice" }).waitFor();
    await page.goBack();
    await comesIntoSight(lesson, "the lesson that was left");
    await lab.button(/^Lessons and more about Duplicate detection/).press("Enter");
    await material.waitFor({ state: "detached" });
  });

test("each address of a section unfolds it, and scrolls to it", async ({ arrive }) => {
  const page = await arrive({ hash: "#learn" });
  const link = (name: RegExp) => page.getByRole("link", { name });
  for (const [section, content] of [
    ["mapreduce", link(/^Worker crash/)],
    ["lessons", link(/^Two of three servers are replaced/)],
    ["raft", link(/^Log repair/)],
    ["challenges", link(/^Break Raft/)],
    ["key-value", link(/^Wrong leader/)],
    ["questions", page.locator("summary", { hasText: "More questions" }).and(page.locator("[open] > :focus"))],
    ["tutorials", link(/^Paxos in thirty lines/)],
    ["shards", link(/^How a shard moves/)],
    ["other-protocols", link(/^Multi-Paxos/)],
    ["free-play", page.getByRole("switch", { name: "Quiz me" })],
    ["stories/raft/snapshot", link(/^A snapshot replaces a long log/)],
    ["stories/raft/figure-8-e", link(/^An old entry on a majority/)],
    ["stories/kv/lock", link(/^A lock, and a holder that crashes/)],
    ["labs", link(/^Start the tour/)],
  ] as const) {
    await page.goto(new URL(`#learn/${section}`, page.url()).href);
    await comesIntoSight(content, `the content of ${section}`);
  }
});

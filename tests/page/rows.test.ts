// The rows of a story, as they are drawn. www/test/story-rows.test.ts has what they are made from.

import type { Page } from "playwright-core";
import { expect } from "vitest";
import { textsIn } from "./support/texts.js";
import { comesIntoSight } from "./support/visibility.js";
import { test } from "./support/visit.js";

const entriesOf = (page: Page, server: string) =>
  page.getByRole("group", { name: `Server ${server}` }).getByRole("button", { name: /^Entry / });

const mark = (page: Page) => page.getByRole("img", { name: /^Committed up to/ });

test.for([
  [1366, 680, 16],
  [390, 750, 12],
] as const)(
  "at %i × %i, Figure 7 is whole, and its terms have %i pixels",
  async ([width, height, least], { arrive }) => {
    const page = await arrive({ hash: "#story=raft/figure-7&stop=5", withoutExtras: true });
    await page.setViewportSize({ width, height });
    await page.getByRole("img", { name: "Committed up to entry 9" }).waitFor();
    await expect.poll(() => entriesOf(page, "S5").count()).toBe(12);

    const faults = async () =>
      (await textsIn(page.locator("sb-screen"))).filter(
        ({ text, size, isCut }) => /^(term )?\d+$/.test(text) && (size < least || isCut),
      );
    await expect.poll(faults).toEqual([]);
  },
);

test("the mark shows what a crashed leader has committed, but not while a question is open", async ({ arrive }) => {
  const page = await arrive({ hash: "#raft/show/replication/7", size: "laptop", withoutExtras: true });
  await page.getByRole("img", { name: "Committed up to entry 1" }).waitFor();
  expect(await page.locator(".log-cell:not(.open)").count(), "no server knows it").toBe(0);

  await page.goto(new URL("#story=raft/rejoin", page.url()).href);
  await page.locator("sb-question").waitFor();
  await entriesOf(page, "S1").nth(1).waitFor();
  expect(await mark(page).count()).toBe(0);
});

test("the note on a stale snapshot covers no caption", async ({ arrive }) => {
  const page = await arrive({ hash: "#kv/show/stale-snapshot/4", size: "laptop", withoutExtras: true });
  const row = page.getByRole("group", { name: "Server S3" });
  await page.getByRole("img", { name: "2nd InstallSnapshot" }).waitFor();
  const note = (await row.locator(".note").boundingBox()) ?? expect.unreachable();
  const caption = (await row.getByText("applied", { exact: true }).last().boundingBox()) ?? expect.unreachable();
  expect(note.y + note.height).toBeLessThan(caption.y);
});

test("entries keep their terms after Try it yourself", async ({ arrive }) => {
  const page = await arrive({ hash: "#raft/show/log-repair/4", size: "laptop", withoutExtras: true });
  await page.getByRole("button", { name: "Try it yourself" }).click();
  await page.getByRole("button", { name: "Legend" }).waitFor();
  await entriesOf(page, "S3").getByText("term 2 C2 #1").waitFor();
});

test("a lesson's key lists the marks that its picture has, and fits on a laptop and on a phone", async ({ arrive }) => {
  const page = await arrive({ hash: "#story=raft/snapshot-stale&stop=3", withoutExtras: true });
  const key = page.getByRole("list", { name: "Key of the picture" });
  const expectKey = async (present: readonly string[], absent: string) => {
    for (const text of present) await key.getByText(text).waitFor();
    expect(await key.getByText(absent).count()).toBe(0);
    await comesIntoSight(key, "the key");
  };
  await page.setViewportSize({ width: 1366, height: 680 });
  await expectKey(["own snapshot", "snapshot from a leader", "link holds messages"], "not known to be committed");

  await page.setViewportSize({ width: 390, height: 750 });
  await page.goto(new URL("#story=kv/one-or-five&stop=4", page.url()).href);
  await expectKey(["not known to be committed"], "snapshot");

  await page.goto(new URL("#story=raft/one-vote&stop=2", page.url()).href);
  await page.getByRole("button", { name: /^S3, follower.*voted for S1$/ }).waitFor();
  await expectKey(["election timer"], "committed");
});

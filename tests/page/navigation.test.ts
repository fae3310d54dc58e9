// Places and their addresses.

import type { Page } from "playwright-core";
import { expect } from "vitest";
import { decoded, encoded } from "./support/code.js";
import { letTimePass } from "./support/held-clock.js";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

const HOME = "Splitbrain: Raft, key/value and MapReduce in your browser";

/** Waits until the window has this fragment in its address, and this title. */
const isAt = (page: Page, address: string, name: string) =>
  until(
    async () => [new URL(page.url()).hash, await page.title()],
    ([hash, title]) => hash === address && title === (name ? `${name} · Splitbrain` : HOME),
    `the page is at “${address}”`,
  );

const hasServers = (lab: Lab, count: number) =>
  until(
    () => lab.servers(),
    (servers) => servers.length === count,
    `${count} servers are shown`,
  );

test("links, Back, Forward and the logo change the address and the title as on any site", async ({ arrive }) => {
  const page = await arrive({ hash: "" });
  const lab = await Lab.paused(page);
  await isAt(page, "", "");
  await lab.go("Raft");
  await isAt(page, "#raft", "Raft");
  await page.getByRole("link", { name: "Diagram" }).click();
  await isAt(page, "#raft/diagram", "Raft");
  await lab.go("Server logs");
  await isAt(page, "#logs", "Server logs");
  await page.getByRole("link", { name: "split/brain" }).click();
  await isAt(page, "", "");
  expect(page.url()).not.toContain("#");

  await page.goBack();
  await isAt(page, "#logs", "Server logs");
  await page.goBack();
  await page.reload();
  await page.locator("sb-diagram").waitFor();
  await page.goBack();
  await lab.leader();
  await page.goForward();
  await page.locator("sb-diagram").waitFor();

  const link = page.getByRole("banner").getByRole("link", { name: "Learn" });
  const [tab] = await Promise.all([page.context().waitForEvent("page"), link.click({ button: "middle" })]);
  await isAt(tab, "#learn", "Learn");
  await isAt(page, "#raft/diagram", "Raft");
});

test("an unknown address says so on the first screen", async ({ arrive }) => {
  const page = await arrive({ hash: "#rfat" });
  await page.getByRole("alert").getByText("There is no page at “#rfat”").waitFor();
  await page.getByRole("list", { name: "Systems to run" }).waitFor();
});

test("each place keeps its run, paused, during a visit to another and over a reload", async ({ arrive }) => {
  const page = await arrive();
  const lab = await Lab.paused(page);
  await lab.server("S1").click();
  await page.keyboard.press("c");
  await lab.stage.getByRole("button", { name: /^S1, crashed/ }).waitFor();
  await lab.rests();
  const raft = await lab.now();

  await page.goto(page.url().replace("#raft", "#kv/ring"));
  await hasServers(lab, 3);
  await lab.fast();
  await lab.go("Raft");
  await hasServers(lab, 5);
  expect(await lab.now()).toBe(raft);
  await page.getByRole("region", { name: "Inspector" }).waitFor();
  // At ten times real time, a run that played on would gain 5 s here.
  const kvNow = () =>
    page.evaluate<number>(
      `document.querySelector("split-brain").shadowRoot.firstChild.workspaceOf("kv").connection.view.now`,
    );
  await lab.rests();
  const left = await kvNow();
  await letTimePass(500);
  expect(await kvNow()).toBe(left);
  await page.goBack();
  await lab.playButton("Pause").waitFor();
  await lab.pause();
  const kv = await lab.now();

  // The second reload comes before Raft was visited again.
  for (const _ of [1, 2]) {
    await page.reload();
    await until(
      () => lab.now(),
      (now) => now === kv,
      "Key/value is restored",
    );
  }
  await lab.go("Raft");
  await until(
    () => lab.now(),
    (now) => now === raft,
    "Raft is restored",
  );
  expect((await lab.servers())[0]?.role).toBe("crashed");
});

test("a lesson has its own run and address, and Back returns to it where it was", async ({ arrive }) => {
  const page = await arrive();
  const lab = await Lab.paused(page);
  const own = await lab.now();
  const { course, stories } = await lab.listing();
  const [first, second] = (course[0]?.lessons ?? []).map((name) => stories.find((story) => story.name === name));
  if (!first || !second) throw new Error("The first chapter has no two lessons");
  await lab.openStory(first.title);
  const begin = await lab.now();
  await lab.fast();
  await lab.button("Skip").click();
  await lab.button("Continue").waitFor();
  await lab.rests();
  const stepped = await until(
    () => lab.now(),
    (now) => now > begin,
    "the lesson moves on",
  );
  await lab.go("Raft");
  await until(
    () => lab.now(),
    (now) => now === own,
    "the own run is as it was",
  );
  await page.goBack();
  await isAt(page, `#story=${first.name}`, first.title);
  await lab.rests();
  expect(await lab.now()).toBe(stepped);
  await page.reload();
  await until(
    () => lab.now(),
    (now) => now === stepped,
    "the lesson is restored",
  );

  await page.goto(new URL(`#story=${second.name}`, page.url()).href);
  await isAt(page, `#story=${second.name}`, second.title);
  await page.goBack();
  await lab.story.getByRole("heading", { name: first.title }).waitFor();
  await page.getByRole("link", { name: "split/brain" }).click();
  await page.locator('dt:text-is("Continue") + dd').getByRole("link", { name: first.title }).waitFor();
});

test("a run with servers and a job opens whole, and the visitor's own run there is kept", async ({ arrive }) => {
  const page = await arrive({ hash: "#mapreduce" });
  const lab = new Lab(page);
  const runAgain = page.getByRole("button", { name: "Run again" });
  await lab.stage.waitFor();
  await lab.newRun({ Servers: "5", Clients: "2" });
  await lab.view("Ring");
  await lab.leader();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await runAgain.waitFor();
  const savedRun = JSON.parse(await decoded(new URL(await lab.link()).hash.replace(/&.*/, "")));
  await lab.newRun({ Servers: "2" });
  await hasServers(lab, 2);
  await lab.go("Learn");

  const hash = `#run=${await encoded(JSON.stringify(savedRun))}`;
  await page.goto(new URL(hash, page.url()).href);
  await isAt(page, hash, "MapReduce");
  await lab.stage.getByRole("button", { name: /^W1, / }).waitFor();
  await runAgain.waitFor();
  await lab.view("Ring");
  await hasServers(lab, 5);
  for (const name of ["Raft", "Console"] as const) {
    await lab.show(name);
    await lab.section(name).waitFor();
  }
  await page.getByRole("button", { name: "Back to my run" }).click();
  await hasServers(lab, 2);
});

test("a shared run opens in the place and the view of its sender", async ({ arrive }) => {
  const mine = await Lab.at(await arrive({ hash: "#kv" }));
  await mine.newRun({ Servers: "5" });
  await mine.page.getByRole("link", { name: "Ring" }).click();
  await hasServers(mine, 5);
  const { hash } = new URL(await mine.link());
  const theirs = await arrive({ hash });
  await isAt(theirs, hash, "Key/value");
  await hasServers(new Lab(theirs), 5);
});

for (const [size, width] of [
  ["laptop", 1280],
  ["phone", 320],
] as const)
  test(`the time controls stay where they are, and nothing overflows (${width} pixels)`, async ({ arrive }) => {
    const page = await arrive({ size });
    await page.setViewportSize({ width, height: 720 });
    const lab = new Lab(page);
    const boxes = new Set<string>();
    for (const address of ["#raft", "#kv", "#shards", "#mapreduce", "#story=challenges/no-leader", "#your-raft"]) {
      await page.goto(new URL(address, page.url()).href);
      await page.getByRole("group", { name: "Break and repair" }).waitFor();
      await lab.pause();
      // The controls are below the picture, which begins where the place's column ends.
      const left = (await page.getByRole("group", { name: "Cluster", exact: true }).first().boundingBox())?.x ?? 0;
      const own = [await lab.playButton("Play").boundingBox(), await lab.button("Step").boundingBox()];
      boxes.add(JSON.stringify(own.map((box) => box && { ...box, x: Math.round(box.x - left) })));
      for (const part of [page.locator("html"), page.getByRole("banner"), lab.column, lab.column.locator(".column")])
        expect(await part.evaluate((one) => one.scrollWidth - one.clientWidth), address).toBe(0);
      expect(await page.evaluate(() => document.documentElement.scrollHeight), address).toBe(720);
    }
    expect([...boxes]).toHaveLength(1);
  });

test("the top bar fits the narrowest window that shows all of it, also with a wide font", async ({ arrive }) => {
  const page = await arrive({ hash: "#learn" });
  await page.setViewportSize({ width: 1001, height: 720 });
  await page.getByRole("banner").evaluate((bar) => bar.style.setProperty("font-family", "DejaVu Sans, Verdana"));
  const help = page.getByRole("button", { name: "Help", exact: true });
  expect(await help.evaluate((button) => button.getBoundingClientRect().right)).toBeLessThan(1001);
});

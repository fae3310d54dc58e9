import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

test("the palette finds places, lessons, settings, faults and rules, also from a page without a cluster", async ({
  arrive,
}) => {
  const page = await arrive({ hash: "#learn", reducedMotion: "reduce" });
  const lab = new Lab(page);
  const palette = page.getByRole("dialog", { name: "Search or run a command" });
  const field = palette.getByRole("combobox");
  const selected = (name: RegExp) => palette.getByRole("option", { name, selected: true }).waitFor();

  await page.getByRole("button", { name: "Search or run a command" }).click();
  await selected(/\w/);
  for (const [query, first] of [
    ["kv", /^Key\/value/],
    ["jepsen", /^Histories/],
    ["linearizable", /^Histor|lineariz/i],
    ["paxos", /^Paxos/],
    ["museum", /^Museum/],
    ["shards", /^Shards/],
    ["snapshot", /snapshot/i],
  ] as const) {
    await field.fill(query);
    await selected(first);
  }
  expect(await barriers(page)).toEqual([]);
  await field.fill("zebra");
  await palette.getByText("Nothing matches “zebra”.").waitFor();

  await field.fill("zebra heartbeats");
  await palette.getByText("No exact match.").waitFor();

  await field.fill("kill leader");
  await selected(/^Crash the leader in Raft/);
  await field.press("Enter");
  await page.getByRole("button", { name: /^S\d, crashed/ }).waitFor();
  expect(page.url()).toMatch(/#raft$/);
  await lab.pause();

  for (const [note, warning] of [
    [/On · switch off/, "visible"],
    [/Off · switch on/, "hidden"],
  ] as const) {
    await page.keyboard.press("ControlOrMeta+k");
    await field.fill("switch majority to win");
    await selected(note);
    await field.press("Enter");
    await page.getByText(/Not the real protocol: “Majority to win” is off/).waitFor({ state: warning });
  }

  await page.keyboard.press("ControlOrMeta+k");
  await field.fill("9 servers");
  await selected(/^New run/);
  await field.fill("split vote");
  await palette.getByRole("group", { name: "Lessons" }).getByRole("option").first().click();
  await lab.story.waitFor();
  expect(page.url()).toMatch(/#story=raft\/split-vote$/);

  const choose = async (query: string, first: RegExp) => {
    await page.keyboard.press("ControlOrMeta+k");
    await field.fill(query);
    await selected(first);
    await field.press("Enter");
  };
  const focus = page.locator(":focus");
  await choose("setting messages lost", /^Messages lost/);
  await page.getByRole("spinbutton", { name: "Messages lost" }).and(focus).waitFor();
  await page.keyboard.press("Escape");
  await choose("nReduce", /^Reduce tasks/);
  await page.getByRole("spinbutton", { name: "Reduce tasks" }).and(focus).waitFor();
  await choose("TestBackup3B", /^TestBackup2B/);
  await page.locator("tr[aria-current]").getByText("leader backs up quickly").first().waitFor();
  await choose("are four servers better than three", /^Five servers split/);
  await page
    .getByRole("group", { name: "Questions and answers" })
    .getByText("A majority of four servers is three")
    .waitFor();

  await page.keyboard.press("ControlOrMeta+k");
  await field.press("ArrowUp");
  expect(await palette.getByRole("option").last().getAttribute("id")).toBe(
    await field.getAttribute("aria-activedescendant"),
  );
  await page.keyboard.press("Escape");
  await palette.waitFor({ state: "hidden" });
});

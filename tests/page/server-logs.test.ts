// The logs of a user's own servers: dropped, drawn, judged, taught and played.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { temporaryFolder } from "./support/folder.js";
import { Lab } from "./support/lab.js";
import { LogsView } from "./support/server-logs.js";
import { proof, test } from "./support/visit.js";

const etcd = (name: string) => join(import.meta.dirname, `../logs/samples/etcd-zap/${name}.log`);

function file(name: string, content: string | Uint8Array): string {
  const path = join(temporaryFolder(), name);
  writeFileSync(path, content);
  return path;
}

test("dropped logs are drawn and hold, a line and its place lead to each other, and the run is kept", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive());
  const [page, logs] = [lab.page, new LogsView(lab.page)];
  await lab.pause();
  const then = await lab.now();

  await logs.drop(etcd("s1"), file("s2.log.gz", gzipSync(readFileSync(etcd("s2")))), etcd("s3"));
  await logs.says(page.getByRole("region", { name: "Safety" }), /No violation found: \d properties hold/);
  await page.getByText(/^3 servers\. \d+ of 483 lines/).waitFor();
  expect(page.url()).toMatch(/#logs$/);
  expect(await barriers(page)).toEqual([]);

  const votes =
    readFileSync(etcd("s2"), "utf8")
      .split("\n")
      .findIndex((line) => line.includes("cast MsgVote")) + 1;
  await page.getByRole("combobox", { name: "File" }).selectOption("s2.log.gz");
  await logs.lines.press("Home");
  for (let line = 1; line < votes; line++) await page.keyboard.press("ArrowDown");
  await logs.says(logs.chosenLine, "cast MsgVote");
  await logs.says(
    logs.caption,
    new RegExp(`s2 voted for s1 in term 2.*s2\\.log\\.gz:${votes} · 2026-12-24 00:21`, "s"),
  );
  expect(await logs.lines.getByRole("option").count()).toBeLessThan(20);
  await logs.lines
    .getByRole("option")
    .filter({ hasText: "became follower at term 2" })
    .last()
    .click({ position: { x: 20, y: 10 } });
  await logs.says(logs.caption, /s2 .*follow.* term 2/);

  // The mouse goes along the first lane until it points at a fact.
  await logs.picture.press("Escape");
  const box = await logs.picture.boundingBox();
  if (!box) throw new Error("There is no picture.");
  for (let x = box.width / 2; (await logs.chosenLine.count()) === 0 && x < box.width; x += 20)
    await logs.picture.click({ position: { x, y: 22 + (box.height - 42) / 6 } });
  const number = await logs.chosenLine.getAttribute("aria-posinset");
  await logs.says(logs.caption, `s1.log:${number} `);
  await logs.says(
    logs.chosenLine,
    readFileSync(etcd("s1"), "utf8").split("\n")[Number(number) - 1]?.slice(0, 200) ?? "no line",
  );

  const saving = page.waitForEvent("download");
  await page.getByRole("combobox", { name: "Save what is in view" }).selectOption("Mermaid sequence");
  const saved = file("saved.mmd", "");
  await (await saving).saveAs(saved);
  expect(readFileSync(saved, "utf8")).toMatch(/Note over \w+: leads in term \d+, [\d.]+ ms/);

  await logs.show("Files");
  await logs.button("Remove s3.log").click();
  await page.getByText(/of 349 lines/).waitFor();
  // A log in JSON may be called like a saved run.
  await logs.drop(file("s3.json", readFileSync(etcd("s3"))));
  await page.getByText(/of 483 lines/).waitFor();
  await page.goBack();
  expect(await lab.now()).toBe(then);
  expect(page.url()).not.toContain("#logs");
});

proof("a breach opens at its line, and leads to its story and to our Raft, and back", async ({ arrive }) => {
  const page = await arrive({ hash: "", size: "phone", colorScheme: "dark" });
  const [lab, logs] = [new Lab(page), new LogsView(page)];
  await lab.go("Server logs");
  await logs.button(/^A student's Raft/).click();
  await logs.says(logs.headline, /voted for S0 and .*S2 in term 2/);
  await logs.says(logs.chosenLine, /28\s+009235 VOTE S1 votes for S2 in T2/);
  const verdict = page.getByRole("list", { name: "Verdicts" }).getByRole("listitem").first();
  await logs.says(verdict, /violated.*Check.*Rule.*§5\.2/s);
  expect(await barriers(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
  await verdict.getByRole("button", { name: "student.log:20" }).click();
  await logs.says(logs.chosenLine, "S1 votes for S0 in T2");

  await verdict.getByRole("button", { name: "See this bug in a story" }).click();
  await lab.story.waitFor();
  await page.goBack();
  await logs.says(logs.chosenLine, "S1 votes for S0 in T2");

  await logs.button("Play this here").click();
  await page
    .getByText(/^This story stops at student\.log:28 of your logs\. S2 \(the log's S1\) votes for S3 /)
    .waitFor();
  await lab.story.waitFor();
  await page.goBack();
  await logs.says(page.getByRole("region", { name: "Played here" }), "stops at student.log:28");
});

/** A log in words that no guess knows. Ship 2 backs two others in round 8. */
const OWN_WORDS = `12:00:01.100 ship 1 wants the helm in round 7
12:00:01.104 round 7: ship 2 backs ship 1
12:00:01.109 ship 1 has the helm in round 7
12:00:03.200 ship 3 wants the helm in round 8
12:00:03.204 round 8: ship 2 backs ship 3
12:00:03.207 round 8: ship 2 backs ship 1
12:00:03.209 ship 3 has the helm in round 8
`;

proof(
  "an unknown log format gets patterns by pointing, and they are kept, sent as a link and dropped as a file",
  async ({ arrive }) => {
    const page = await arrive({ hash: "#logs", size: "laptop", permissions: ["clipboard-read", "clipboard-write"] });
    const logs = new LogsView(page);
    const paste = async ({ page }: LogsView) => {
      await page.getByRole("textbox", { name: "Pasted lines" }).fill(OWN_WORDS);
      await page.getByRole("button", { name: "Read these lines" }).click();
    };
    const teach = async (words: string, meaning: string, fields: string[]) => {
      const sentence = page.getByRole("group", { name: words });
      const slots = sentence.getByTitle("Say what this is");
      await sentence.getByRole("combobox").selectOption(meaning);
      // A vote needs “for whom”, which is the last number, and one click says so.
      if (meaning === "votes") {
        await sentence.getByText("Click the number that is “for whom”").waitFor();
        await slots.last().click();
      }
      for (const [slot, field] of fields.entries()) {
        await slots.nth(slot).click();
        await sentence.getByRole("group").getByRole("button", { name: field, exact: true }).click();
      }
      await sentence.getByRole("button", { name: "Add pattern" }).click();
    };
    await paste(logs);
    await page.getByRole("heading", { name: "Kinds of line in your log" }).waitFor();
    await teach("has the helm", "leads", ["who writes", "term"]);
    await page.getByText("2 of 7 lines are understood").waitFor();
    await logs.picture.waitFor();
    await teach("backs ship", "votes", ["term", "who writes"]);
    await page.getByText(/Violated at\s+pasted:6/).waitFor();
    expect(await barriers(page)).toEqual([]);

    await page.getByText("Your log patterns (2)").click();
    await logs.button("Copy link").click();
    await page.getByText("Copied.").waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    const lesson = page.getByRole("textbox", { name: "Log patterns" });
    const text = await lesson.inputValue();
    await lesson.fill(`${text}sings: ship {who=1}`);
    await logs.button("Use this text").click();
    await logs.says(page.getByRole("alert"), /line 3/i);
    await page.getByText(/Violated at\s+pasted:6/).waitFor();
    await logs.button("Undo").click();
    await page.getByText("2 of 7 lines are understood").waitFor();

    await logs.stored();
    await page.reload();
    await page.getByText("2 of 7 lines are understood").waitFor();
    await logs.drop(file("logs.lesson", text));
    await page.getByText(/Violated at\s+pasted:6/).waitFor();

    const friend = new LogsView(await arrive({ hash: new URL(link).hash }));
    await friend.page.getByText("The log patterns are saved").waitFor();
    await paste(friend);
    await friend.page.getByText(/Violated at\s+pasted:6/).waitFor();
  },
);

test("files that are no logs are refused by name, and the others are read, even a failed start", async ({ arrive }) => {
  const page = await arrive({ hash: "#logs=damaged!" });
  const logs = new LogsView(page);
  await logs.says(page.getByRole("alert"), "This link is damaged");
  const bad = {
    "photo.png": Buffer.from([0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0, 13, 0, 0, 0, 1]),
    "empty.log": "",
    "cut.log.gz": gzipSync(readFileSync(etcd("s2"))).subarray(0, 500),
  };
  await page
    .getByLabel("Log files")
    .setInputFiles([...Object.entries(bad).map(([name, content]) => file(name, content)), etcd("s1")]);
  await page.getByText(/of 220 lines are understood/).waitFor();
  for (const name of Object.keys(bad)) await logs.says(page.getByRole("alert"), name);
  await logs.show("Files");
  expect(await page.getByRole("list", { name: "Files" }).getByRole("listitem").count()).toBe(1);

  await logs.button("Forget all files").click();
  await logs.drop(join(import.meta.dirname, "../logs/cases/cannot-start.log"));
  await logs.says(logs.headline, "etcd failed to start");
  await logs.says(page.getByRole("region", { name: "Alert 1" }), "address already in use");
  await logs.says(logs.chosenLine, "address already in use");
  expect(await barriers(page)).toEqual([]);
});

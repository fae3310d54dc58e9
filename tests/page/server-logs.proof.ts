// How fast large logs are read and drawn, and whether the page answers meanwhile. It prints its figures.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, expect } from "vitest";
import { Lab } from "./support/lab.js";
import { LogsView } from "./support/server-logs.js";
import { test } from "./support/visit.js";

const folder = mkdtempSync(join(tmpdir(), "logs-"));
afterAll(() => rmSync(folder, { recursive: true }));

const IDS = ["f4a4c2d19b0e7a31", "5cae0b77d2c4e618", "71a8e93f60b5d2c4"];

/**
 * Writes the logs of three etcd servers that elect one leader after the other, so that every line is a fact. Returns
 * their paths.
 */
function elections(megabytes: number): string[] {
  const logs: string[][] = IDS.map(() => []);
  for (let [term, size] = [1, 0]; size < megabytes * 1e6; term++) {
    const [winner = "", ...voters] = [0, 1, 2].map((i) => IDS[(term + i) % 3] as string);
    const write = (id: string, ms: number, words: string) => {
      const clock = new Date(Date.UTC(2026, 2, 4) + term * 1_500 + ms)
        .toISOString()
        .replace("T", " ")
        .replace("Z", "000");
      const line = `${clock} I | raft: ${id} ${words} at term ${term}\n`;
      logs[IDS.indexOf(id)]?.push(line);
      size += line.length;
    };
    write(winner, 0, "became candidate");
    for (const voter of voters) write(winner, 1, `[logterm: 1, index: 3] sent MsgVote request to ${voter}`);
    for (const voter of voters) write(voter, 3, "became follower");
    for (const voter of voters)
      write(voter, 4, `[logterm: 1, index: 3, vote: 0] cast MsgVote for ${winner} [logterm: 1, index: 3]`);
    write(winner, 7, `received MsgVoteResp from ${voters[0]}`);
    write(winner, 8, "became leader");
  }
  return logs.map((lines, server) => {
    const path = join(folder, `${megabytes}-s${server + 1}.log`);
    writeFileSync(path, lines.join(""));
    return path;
  });
}

/** Runs `work`. Returns how long it took, and the longest time in which the page could not answer, in milliseconds. */
async function timed(page: Page, work: () => Promise<unknown>) {
  const watch = await page.evaluateHandle(() => {
    const seen = { last: performance.now(), longest: 0, timer: 0 };
    seen.timer = window.setInterval(() => {
      seen.longest = Math.max(seen.longest, performance.now() - seen.last);
      seen.last = performance.now();
    }, 5);
    return seen;
  });
  const began = performance.now();
  await work();
  const took = Math.round(performance.now() - began);
  await page.evaluate(() => new Promise((done) => setTimeout(done, 20)));
  return {
    took,
    stall: await watch.evaluate(({ timer, longest }) => (clearInterval(timer) ?? Math.round(longest)) as number),
  };
}

const load = () => `load ${loadavg()[0]?.toFixed(1)}`;

test("the time to draw logs grows at most in proportion to their size", async ({ arrive }) => {
  const { page } = await Lab.at(await arrive({ hash: "" }));
  const logs = new LogsView(page);
  const timeToDraw = async (megabytes: number) => {
    const files = elections(megabytes);
    const { took } = await timed(page, async () => {
      await logs.drop(...files);
      await logs.says(logs.lines, "became");
    });
    await logs.show("Files");
    await logs.button("Forget all files").click();
    await logs.button("Choose files").waitFor();
    return took;
  };

  const first = await timeToDraw(2);
  const small = await timeToDraw(2);
  const large = await timeToDraw(20);
  console.log(`2 MB: drawn ${first} ms after the drop, with fetching the view and its engine. The aim is 2,000 ms.`);
  console.log(`Without fetching: ${small} ms for 2 MB, and ${large} ms for 20 MB (${load()})`);
  // The factor of two allows for the test that runs beside this one.
  expect(large).toBeLessThan(2 * 10 * small);
});

test("50 MB of logs can be cancelled, are read while the page answers, and can be zoomed", async ({ arrive }) => {
  const files = elections(50);
  const { page } = await Lab.at(await arrive({ hash: "" }));
  const logs = new LogsView(page);
  await logs.drop(...files);
  await page.getByText(/^Reading 50 MB/).waitFor();
  await page.keyboard.press("Escape");
  const reading = await timed(page, async () => {
    await logs.button("Read them").click();
    await logs.says(logs.lines, "became");
  });
  const facts = await page.getByText(/lines are understood/).innerText();
  console.log(
    `50 MB: drawn after ${reading.took} ms; the page stood still for at most ${reading.stall} ms. ${facts} (${load()})`,
  );
  expect(Number(/([\d,]+) of/.exec(facts)?.[1]?.replaceAll(",", ""))).toBeGreaterThan(400_000);
  expect(reading.stall).toBeLessThan(1_000);

  await logs.picture.focus();
  const keys = ["0", ..."+".repeat(14), "End", "Home"];
  const zooming = await timed(page, async () => {
    for (const key of keys) {
      await page.keyboard.press(key);
      await page.evaluate(() => new Promise(requestAnimationFrame));
    }
  });
  console.log(
    `From all facts to one election: ${Math.round(zooming.took / keys.length)} ms a step, the slowest ${zooming.stall} ms (${load()})`,
  );
  expect(zooming.stall).toBeLessThan(300);
  await logs.lines.press("End");
  await logs.says(logs.chosenLine, /at term \d{5}/);
  expect(await logs.lines.getByRole("option").count()).toBeLessThan(30);
});

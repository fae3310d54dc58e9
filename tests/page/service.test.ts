import type { Locator } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { Lab, until } from "./support/lab.js";
import { misplaced } from "./support/misplaced.js";
import { ServiceRun } from "./support/service-run.js";
import { DESKTOP_IN_PROOFS, EVERY_SIZE, test } from "./support/visit.js";

const rowOf = (lab: Lab, server: number) => lab.stage.getByRole("group", { name: `Server S${server + 1}` });

/** Checks that a text is inside the picture's box, and that no ellipsis hides a part of it. */
async function expectReadable(text: Locator) {
  const isReadable = await text.evaluate((element) => {
    const box = (element.getRootNode() as ShadowRoot).host.getBoundingClientRect();
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const isInside = left >= box.left && right <= box.right && top >= box.top && bottom <= box.bottom;
    return isInside && right > left && element.scrollWidth <= element.clientWidth + 1;
  });
  expect(isReadable, `${text} is readable`).toBe(true);
}

for (const size of EVERY_SIZE) {
  test(`a retried append is in the log twice, and the picture shows why it takes effect once (${size})`, async ({
    arrive,
  }) => {
    const run = new ServiceRun().put("x", "a");
    const old = run.leader;
    run.loseReply().answered().wait(100);
    const lab = await Lab.paused(await arrive({ size, hash: await run.link() }));
    const row = rowOf(lab, run.leader);
    await expectReadable(row.getByText("duplicate: skipped"));
    await expectReadable(row.getByText("C1 #2 → ok"));
    await expectReadable(row.getByText("x: ab", { exact: true }));
    await row.getByRole("button", { name: /^Last request of C1: #2.*recognised a duplicate/ }).waitFor();
    expect(await row.getByRole("button", { name: /^Entry \d.*append x b/, pressed: true }).count()).toBe(2);
    expect(
      await rowOf(lab, old)
        .getByRole("button", { name: /duplicate/ })
        .count(),
    ).toBe(0);
    await expectReadable(rowOf(lab, old).getByText("deposed"));
    await expectReadable(rowOf(lab, old).getByText("cut off"));
    const stops = await lab.page
      .getByRole("list", { name: "Path of append x b" })
      .getByRole("button")
      .allTextContents();
    expect(stops.join(" → ")).toMatch(
      /^sent to S\d → committed at 2 → reply lost → S\d: not the leader → sent again, to S\d → committed at 3 → duplicate: skipped → ok$/,
    );
    expect(await misplaced(lab.page)).toEqual([]);
    expect(await barriers(lab.page)).toEqual([]);
  });
}

for (const size of DESKTOP_IN_PROOFS) {
  test(`a snapshot folds the log, and a server that fell behind says where it got it (${size})`, async ({ arrive }) => {
    const run = new ServiceRun();
    const { leader, follower } = run;
    run.act({ do: "crash", node: follower }).put("x", "1").put("y", "2");
    const lab = await Lab.paused(await arrive({ size, hash: await run.link() }));
    const entries = rowOf(lab, leader).getByRole("button", { name: /^Entry/ });
    await expect.poll(() => entries.count()).toBe(2);
    await rowOf(lab, leader)
      .getByRole("button", { name: /snapshot: none yet/ })
      .click();
    await lab.button(`Snapshot S${leader + 1} now`).click();
    await rowOf(lab, leader)
      .getByRole("button", { name: /^S\d's snapshot: up to entry 2/ })
      .waitFor();
    expect(await entries.count()).toBe(0);

    await lab.server(`S${follower + 1}`).click();
    await lab.page.keyboard.press("c");
    await lab.play();
    const installed = rowOf(lab, follower).getByText(`installed from S${leader + 1}`);
    await installed.waitFor();
    await lab.pause();
    await expectReadable(installed);
    await rowOf(lab, follower)
      .getByRole("button", { name: /store, 2 keys, .*y = 2/ })
      .waitFor();

    const snapshot = rowOf(lab, leader).getByRole("button", { name: /snapshot: up to entry 2/ });
    await snapshot.press("Enter");
    const limit = lab.page.getByRole("dialog", { name: "Snapshots" }).getByLabel("maxraftstate");
    // The first limit is too low, so the dialog stays open.
    for (const bytes of ["5", "1200"]) {
      await limit.fill(bytes);
      await limit.press("Enter");
    }
    await rowOf(lab, follower)
      .getByRole("button", { name: /Its log has \d+ of 1,200 B/ })
      .waitFor();
    await expectReadable(snapshot.getByText(/^log \d+ /));
    await expectReadable(lab.stage.getByText("maxraftstate"));
  });
}

test("nine servers under load fit the box; the log is paged, and a store is searched, also by keys", async ({
  arrive,
}) => {
  const run = new ServiceRun({ servers: 9, clients: 32 }, "raft");
  run.put("needle", "found");
  for (const client of run.clients) run.act({ do: "load", client, every: 5_000, keys: 1000, writes: 1000 });
  const lab = await Lab.paused(await arrive({ hash: await run.wait(1500).link() }));
  const { page } = lab;
  const { commitIndex = 0, lastIndex = 0 } = run.frame.nodes[run.leader]?.server ?? {};
  const name = `S${run.leader + 1}`;
  const row = rowOf(lab, run.leader);
  const entry = (index: number) => row.getByRole("button", { name: new RegExp(`^Entry ${index} of`) });
  await entry(commitIndex).waitFor();
  expect(await entry(lastIndex).count()).toBe(0);
  const overflow = await page
    .locator("sb-service .box")
    .evaluate((box) => box.scrollHeight - box.clientHeight + box.scrollWidth - box.clientWidth);
  expect(overflow).toBe(0);
  expect(await misplaced(page)).toEqual([]);

  const shown = await row.getByRole("button", { name: /^Entry/ }).count();
  const log = commitIndex + Math.floor(shown / 2);
  await lab.button("Earlier entries").click();
  await entry(log - shown).waitFor();
  expect(await entry(log).count()).toBe(0);
  await lab.button("Latest entries").click();
  await entry(log).focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");

  const dialog = page.getByRole("dialog", { name: `${name}'s store` });
  await dialog.getByText("The first 200 are listed").waitFor();
  await dialog.getByRole("searchbox").fill("need");
  await until(
    () => dialog.getByRole("cell").allTextContents(),
    (cells) => cells.join() === "needle,found",
    "the key is found",
  );
  await dialog.getByRole("searchbox").fill("absent");
  await dialog.getByText("Found: 0.").waitFor();
  // The search does not filter the picture, which shows the key of the followed operation.
  await dialog.getByRole("button", { name: "Close" }).click();
  await dialog.waitFor({ state: "hidden" });
  await lab.rests();
  expect(await row.getByRole("button", { name: /store, \d+ keys, (k.*, )?needle = found/ }).count()).toBe(1);
});

test("operations, a crash and its repair work by keyboard, and the focus stays on a control", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ hash: "#kv" }));
  const { page } = lab;
  const hasFocus = (control: Locator) => control.evaluate((element) => element.matches(":focus"));
  const prompt = page.getByRole("textbox", { name: "Operation" });
  await lab.send("C1", 'Put("x", "a"); Append("x", "y"); Get("x")');
  expect(await hasFocus(prompt)).toBe(true);
  await lab.button(/Run to the answer/).press("Enter");
  expect(await lab.replied("C1", "get x")).toBe('"ay"');
  expect(await hasFocus(prompt)).toBe(true);
  await lab.rests();

  const crash = lab.button("Crash the leader");
  await crash.press("Enter");
  await lab.button(/^Restart S/).waitFor();
  expect([await crash.isDisabled(), await hasFocus(crash)]).toEqual([true, true]);
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  expect(await hasFocus(lab.button("Restart"))).toBe(true);
  await page.keyboard.press("Tab");
  expect(await hasFocus(crash)).toBe(true);
  expect(await lab.button("Restart").isVisible()).toBe(false);
});

test("both pictures show on which side of a partition each client is", async ({ arrive }) => {
  const run = new ServiceRun({ servers: 5 }, "raft").put("x", "1");
  run.act({
    do: "partition",
    groups: [
      [1, 2, 5],
      [0, 3, 4, 6],
    ],
  });
  const lab = await Lab.paused(await arrive({ hash: await run.link() }));
  await expectReadable(lab.server("C1").getByText("reaches only S2 and S3"));
  await expectReadable(lab.server("C2").getByText("cut off from S2 and S3"));

  await lab.view("Ring");
  const leftOf = async (name: string) => (await lab.server(name).boundingBox())?.x ?? Number.NaN;
  expect(await leftOf("C1")).toBeGreaterThan(await leftOf("S3"));
  expect(await leftOf("C2")).toBeLessThan(await leftOf("S1"));
  expect(await misplaced(lab.page)).toEqual([]);
});

test("both pictures say why a server ignores a stale snapshot", async ({ arrive }) => {
  const run = new ServiceRun();
  const { leader, follower } = run;
  const lastSnapshot = () => run.frame.flights.findLast(({ kind }) => kind === "snapshot")?.id;
  run.act({ do: "crash", node: follower }).put("x", "1");
  run.act({ do: "take-snapshot", node: leader }).wait(50);
  run.act({ do: "restart", node: follower }).until(() => lastSnapshot() !== undefined);
  const flight = lastSnapshot() as number;
  run.act({ do: "flight", flight, fate: "duplicate" }, { do: "flight", flight, fate: "hold" });
  run.put("x", "2").wait(300).act({ do: "flight", flight, fate: "deliver" }).wait(5);

  const lab = await Lab.paused(await arrive({ hash: await run.link() }));
  const reason = `S${follower + 1} has applied 2`;
  await expectReadable(rowOf(lab, follower).getByText(`Snapshot ignored: it ends at 1, and ${reason}`));
  await lab.view("Ring");
  await lab.stage.getByText(reason, { exact: true }).waitFor();
  expect(await misplaced(lab.page)).toEqual([]);
});

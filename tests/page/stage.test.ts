// The Raft place: the logs beside the ring, snapshots, and the fault bar.

import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { letTimePass } from "./support/held-clock.js";
import { Lab, until } from "./support/lab.js";
import { misplaced } from "./support/misplaced.js";
import { comesIntoSight } from "./support/visibility.js";
import { cases, test } from "./support/visit.js";

for (const size of cases(["laptop"], ["phone"])) {
  test(`a crashed server gets a snapshot, and neither the ring nor a button moves (${size})`, async ({ arrive }) => {
    const lab = await Lab.at(await arrive({ size }));
    const { page } = lab;
    const bar = page.getByRole("group", { name: "Break and repair" });
    const places = async () => [
      await lab.server("S1").locator("circle.track").boundingBox(),
      ...(await bar.locator("button").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().x))),
    ];
    const before = await places();
    await lab.fast();
    const old = await lab.leader();
    await lab.button("Crash the leader").click();
    const { name } = await lab.leader(({ term }) => term > old.term);
    await lab.button("Send a command").click();
    await lab.leader(({ committed }) => committed > 0);
    await lab.pause();

    await lab.server(name).click();
    await lab.button("Snapshot now").click();
    await lab.stage.getByRole("button", { name: new RegExp(`^${name}, .*snapshot up to 1$`) }).waitFor();
    expect(await lab.button("Snapshot now").isDisabled()).toBe(true);
    // On a phone, the inspector takes its room from the picture.
    if (size === "phone") await lab.button("Close the inspector").click();
    await expect.poll(places).toEqual(before);
    // A request that was sent before the snapshot would still bring the restarted server the entry itself.
    const snapshotAt = await lab.now();
    await lab.play();
    await until(
      () => lab.now(),
      (now) => now > snapshotAt + 1_000_000,
      "the earlier requests have arrived",
    );
    await lab.pause();
    await lab.button(`Restart ${old.name}`).click();
    await lab.play();
    await until(
      () => lab.logs(),
      (logs) => logs.includes(`${old.name}, a snapshot to 1`),
      "the restarted server has the snapshot",
    );
    await lab.pause();
    const stage = await page.locator("sb-stage").boundingBox();
    const lastRow = await page.locator("sb-log-grid .log").last().boundingBox();
    expect((lastRow?.y ?? Infinity) + (lastRow?.height ?? 0)).toBeLessThanOrEqual(
      (stage?.y ?? 0) + (stage?.height ?? 0),
    );
    expect(await misplaced(page)).toEqual([]);

    // The menu leaves the whole picture in sight.
    await lab.button("More faults").click();
    const menu = page.getByRole("menu", { name: "More faults" });
    expect((await menu.boundingBox())?.y).toBeGreaterThanOrEqual((stage?.y ?? 0) + (stage?.height ?? 0));
    expect(await barriers(page)).toEqual([]);
    expect(await menu.getByRole("menuitem", { name: "Build a bridge" }).count()).toBe(0);
    await menu.getByRole("menuitem", { name: /^All \d+ faults/ }).click();
    await menu.getByRole("menuitem", { name: "Build a bridge" }).waitFor();
    expect((await menu.boundingBox())?.y).toBeGreaterThanOrEqual((stage?.y ?? 0) + (stage?.height ?? 0));
  });
}

/** Plays very slowly, until the canvas and the playhead have moved while the SVG has stayed the same. */
async function seeOnlyCanvasMove(lab: Lab): Promise<void> {
  const sample = async () => ({
    svg: await lab.stage.innerHTML(),
    canvas: await lab.page.locator("sb-stage canvas").evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL()),
    now: await lab.now(),
  });
  const hasOnlyCanvasMoved = async () => {
    const before = await sample();
    await letTimePass(300);
    const after = await sample();
    return after.svg === before.svg && after.canvas !== before.canvas && after.now > before.now;
  };
  await lab.page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "1/200" });
  await lab.play();
  await until(hasOnlyCanvasMoved, Boolean, "only the canvas moves between two steps");
  await lab.pause();
}

test("only the canvas moves between steps, and a dropped reply makes the client ask again", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive());
  await seeOnlyCanvasMove(lab);
  await lab.doBreak("Drop the next reply");
  await lab.page.getByText("The next reply will be dropped").waitFor();
  await lab.realTime();
  await lab.button("Send a command").click();
  await lab.page.getByText("The next reply will be dropped").waitFor({ state: "detached" });
  await lab.show("Steps");
  await lab
    .section("Steps")
    .getByText(/to C1 was dropped/)
    .waitFor();
});

for (const size of cases(["phone"], ["laptop"])) {
  test(`three keys overwrite an entry, which then stays in sight (${size})`, async ({ arrive }) => {
    const lab = await Lab.paused(await arrive({ size }));
    const send = lab.button(/^Send a command/);
    const before = await send.boundingBox();
    await lab.button("Cut off the leader").press("Enter");
    await lab.button("Send a command to each side").waitFor();
    expect(await send.boundingBox()).toEqual(before);
    await send.press("Enter");
    await lab.button("Heal").press("Enter");

    await lab.fast();
    const lost = lab.page.locator("sb-log-grid .lost", { hasText: /a1 t\d lost/ });
    await lost.waitFor();
    const healedAt = await lab.now();
    await until(
      () => lab.now(),
      (now) => now > healedAt + 4_000_000,
      "the visitor has looked away",
    );
    await comesIntoSight(lost, "the lost entry");
    expect([...(await barriers(lab.page)), ...(await misplaced(lab.page))]).toEqual([]);
  });
}

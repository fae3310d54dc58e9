// The main things are two clicks away from a first load, and are in view when they happen.

import type { Locator, Page } from "playwright-core";
import { describe, expect } from "vitest";
import { JobPanel } from "./support/job.js";
import { Lab } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { cases, test } from "./support/visit.js";

/** Returns the middle of an element. Fails unless all of it is in the viewport, and nothing covers or clips it. */
async function seen(locator: Locator): Promise<{ x: number; y: number }> {
  await locator.waitFor();
  const { obstacles, x, y } = await locator.evaluate((element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    const obstacleAt = (x: number, y: number) => {
      let hit = document.elementFromPoint(x, y);
      if (!hit) return ["the edge of the window"];
      for (let inner = hit.shadowRoot?.elementFromPoint(x, y); inner && inner !== hit; ) {
        hit = inner;
        inner = hit.shadowRoot?.elementFromPoint(x, y);
      }
      return element.contains(hit) ? [] : [hit.outerHTML.slice(0, 120)];
    };
    // The middle and the four edges. Corners may be round.
    const [x, y] = [left + width / 2, top + height / 2];
    const points = [
      [x, y],
      [left + 3, y],
      [left + width - 3, y],
      [x, top + 3],
      [x, top + height - 3],
    ] as const;
    return { obstacles: points.flatMap(([x, y]) => obstacleAt(x, y)), x, y };
  });
  expect(obstacles, `${locator} is in full view`).toEqual([]);
  return { x, y };
}

/** Clicks with the mouse alone, because `Locator.click` would scroll. */
async function click(locator: Locator) {
  await locator.and(locator.page().locator(":not(:disabled, [aria-disabled=true])")).waitFor();
  const { x, y } = await seen(locator);
  await locator.page().mouse.click(x, y);
}

describe.each(cases(["laptop"], ["phone"]))("two clicks from the home page (%s)", (size) => {
  const home = { size, hash: "", first: true };
  async function enter(page: Page, system: string): Promise<Lab> {
    await click(page.getByRole("main").getByRole("link", { name: new RegExp(`^${system}`) }));
    return new Lab(page);
  }
  const conclusion = (lab: Lab, text: RegExp) => lab.page.getByRole("group", { name: "Demonstration" }).getByText(text);

  test("a put is answered, a duplicate is recognised, a snapshot is installed, and a leader is replaced", async ({
    arrive,
  }) => {
    const lab = await enter(await arrive(home), "Key/value");
    // On a phone, the picture has half of the screen, and the tools are below it.
    const reached = async (tool: Locator) => {
      if (size === "phone") await tool.evaluate((one) => one.scrollIntoView({ block: "center" }));
      return tool;
    };
    await click(size === "phone" ? lab.button(/^Try put x 1/) : lab.button("Example: put x 1"));
    await seen(await reached(lab.transcript.getByRole("button", { name: "C1> put x 1 ok" })));
    // It is the last of the tools, and a laptop has room for all of them.
    if (size === "laptop") await seen(lab.page.getByText("Beyond the labs"));

    await click(await reached(lab.button("Duplicate detection")));
    await lab.conclude();
    await seen(conclusion(lab, /exactly once/));
    await lab.rests();
    await seen(lab.stage.getByRole("button", { name: /recognised a duplicate/ }).first());
    await click(lab.button("End the demonstration"));

    await click(await reached(lab.button("InstallSnapshot")));
    await lab.conclude();
    await seen(conclusion(lab, /installs the snapshot/));
    await lab.rests();
    await seen(lab.button(/snapshot: .*installed from S\d/));
    await seen(lab.next);

    await click(lab.page.getByRole("link", { name: /^s(plit)?\/b/ }));
    await enter(lab.page, "Raft");
    await lab.button("Crash the leader").waitFor();
    const old = await lab.leader();
    await click(lab.button("Crash the leader"));
    const next = await lab.leader(({ term }) => term > old.term);
    expect(next.name).not.toBe(old.name);
    await seen(lab.server(next.name).locator(".body"));
  });

  test("a job runs, and a third click follows a key", async ({ arrive }) => {
    const lab = await enter(await arrive(home), "MapReduce");
    const jobs = new JobPanel(lab.page);
    const stage = (name: string) =>
      lab.page.getByRole("group", { name: "Data flow" }).getByRole("group", { name, exact: true });
    await seen(stage("split 0").getByRole("button", { name: "whale" }));
    await click(lab.page.getByRole("button", { name: "Run", exact: true }));
    await comesIntoSight(jobs.phase("map"), "the progress");
    await lab.stage
      .getByRole("button", { name: /^W\d, worker, map/ })
      .first()
      .waitFor();
    await click(stage("split 0").getByRole("button", { name: "whale" }));
    await seen(stage("split 2").getByRole("button", { name: "whale", pressed: true }));
    await stage("Intermediate files").getByRole("button", { name: "whale 1", pressed: true }).first().waitFor();

    await jobs.reach("map", 1);
    await lab.page.locator("sb-mapreduce summary").first().press("Enter");
    await comesIntoSight(jobs.run, "Run, while the cluster's settings are unfolded");
  });
});

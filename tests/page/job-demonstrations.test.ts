// The demonstrations, the fault bar and the timeline of a job. www/test/demonstrations.test.ts plays every
// demonstration.

import { expect } from "vitest";
import { atJobs } from "./support/job.js";
import { Lab } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { test } from "./support/visit.js";

test("a demonstration has a job of its own, and leads to its counterpart and back to the form", async ({ arrive }) => {
  const { lab } = await atJobs(arrive, { size: "laptop", withoutExtras: true });
  await lab.showMe("With a combiner");
  await lab.conclude();
  await comesIntoSight(lab.demonstration.getByText("9 pairs in place of 12"), "the conclusion");
  await lab.button("Without a combiner").click();
  await lab.demonstration.getByText("writes every pair").waitFor();
  await lab.button("End the demonstration").click();
  await lab.button("Run").waitFor();
  expect(await lab.page.getByRole("switch", { name: "Combiner" }).isChecked()).toBe(false);
});

test("on a phone, each stop brings its subject into sight, and Next keeps the focus", async ({ arrive }) => {
  const lab = new Lab(await arrive({ size: "phone", hash: "#mapreduce/show/atomic-rename" }));
  const picture = lab.page.locator("sb-data-flow");
  const subjects = [
    picture.getByRole("button", { name: /^tmp-map-\d-1-1, temporary/ }).first(),
    picture.getByRole("row", { name: /will rename it to mr-\d-0/ }).first(),
    picture.getByRole("button", { name: /^mr-\d-1, renamed from tmp-map-\d-1-1/ }).first(),
    picture.getByRole("button", { name: /^mr-out-\d/ }).first(),
  ];
  const { next } = lab;
  for (const [stop, subject] of subjects.entries()) {
    await lab.rests();
    await comesIntoSight(subject, `the subject of stop ${stop}`);
    await comesIntoSight(next, "Next");
    await lab.page.keyboard.press("Enter");
  }
  await lab.demonstration.locator(".title").getByText("Worker crash").waitFor();
});

test("“Crash a worker” starts a job if none runs, and the timeline opens the crashed attempt's task", async ({
  arrive,
}) => {
  const { lab } = await atJobs(arrive, { withoutExtras: true });
  const { page } = lab;
  await lab.button("Crash a worker").click();
  await page.getByText("No job was running, so a new one was started.", { exact: true }).waitFor();
  const hint = await page.getByText(/^The coordinator cannot see a crash, so it keeps waiting for map/).textContent();
  // The maps run side by side, and the first to write is hit.
  const map = /map \d/.exec(hint ?? "")?.[0];
  await lab.pause();
  const attempts = page.getByRole("listbox", { name: "Attempts of the workers" });
  const crashed = attempts.getByRole("option", { name: new RegExp(`^W\\d: ${map}, from .* to .*, ended by a crash`) });
  await expect
    .poll(async () => {
      await attempts.press("ArrowRight");
      return crashed.count();
    })
    .toBe(1);
  const box = await crashed.boundingBox();
  if (!box) throw new Error("the attempt is not drawn");
  expect(box.width, "a task of a tenth of a second is no sliver").toBeGreaterThan(30);

  const details = page.locator("sb-job-details").getByRole("heading", { name: map }).first();
  const now = await lab.now();
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await details.waitFor();
  expect(await lab.now(), "opening a task does not move the run").toBe(now);
  await page.keyboard.press("Escape");
  await details.waitFor({ state: "detached" });
  await attempts.press("Enter");
  await details.waitFor();
});

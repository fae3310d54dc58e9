// Programs that mean no good, run one after the other in one visit. Each begins where the last one left the page.

import type { Page } from "playwright-core";
import { expect, inject } from "vitest";
import { atJobs, type JobPanel, WORD_COUNT } from "./job.js";
import { until } from "./lab.js";
import type { Arrive, Hostile } from "./visit.js";

/** All of them. */
export const hostile = inject("hostile").map((one) => ({ ...one, ends: one.module ?? one.ends }));

/** Browsers report tasks of the page's thread from this length on, in milliseconds. */
const A_LONG_TASK = 50;

/**
 * Runs these programs. Each must end with a clear error, the page must answer meanwhile, and a good job must run after
 * it.
 */
export async function runHostile(arrive: Arrive, these: readonly Hostile[]) {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await lab.fast();
  await jobs.text("one two", "two three");
  await jobs.program(WORD_COUNT);
  // A program's `combine` is called only with this option, which the first edit of an example switches off.
  await jobs.set({ "Reduce tasks": 1, Records: "whole files", Combiner: true });
  // The first job also fetches and compiles the interpreter and the editor, which is not measured below.
  await goodJob(jobs, "a good job is done");
  await watchTasks(page);
  const empty = page.getByText("The output is empty, as is the sequential run's.").filter({ visible: true }).first();
  let usual = A_LONG_TASK;
  let worst = { name: "", ms: 0 };
  for (const { name, code, ends } of these) {
    await jobs.program(code);
    await longestTask(page);
    await jobs.run.click();
    await toggleMenu(page);
    const over = ends === "fine" ? jobs.equal.or(empty) : jobs.problemPanel;
    const message = await until(
      async () => ((await over.isVisible()) ? over.textContent() : null),
      (text) => text !== null,
      `“${name}” ends with ${ends}`,
    );
    expect((message ?? "").length, name).toBeGreaterThan(20);
    const ms = await longestTask(page);
    if (ms > worst.ms) worst = { name, ms };

    await goodJob(jobs, `a good job is done after “${name}”`);
    usual = Math.max(usual, await longestTask(page));
  }
  // Programs run outside the page's thread, so that is never busy for much longer than during good jobs on the same
  // machine.
  expect(worst.ms, `the longest task during “${worst.name}”`).toBeLessThan(5 * usual);
}

async function goodJob(jobs: JobPanel, description: string) {
  await jobs.program(WORD_COUNT);
  await jobs.run.click();
  await jobs.editor.waitFor({ state: "hidden" });
  await jobs.problemPanel.waitFor({ state: "hidden" });
  await until(
    async () => ((await jobs.equal.isVisible()) ? jobs.lines("two") : []),
    (lines) => lines[0] === "two 2",
    description,
  );
}

/** Opens and closes a menu, which shows that the page handles clicks. */
async function toggleMenu(page: Page) {
  for (const expanded of [false, true]) await page.getByRole("button", { name: "Settings", expanded }).click();
}

/** Begins to measure the tasks of the page's thread. */
const watchTasks = (page: Page) =>
  page.evaluate(() => {
    const longest = { ms: 0 };
    Object.assign(globalThis, { longest });
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) longest.ms = Math.max(longest.ms, duration);
    }).observe({ type: "longtask" });
  });

/** The longest task since this was last asked, in milliseconds; 0 if none was long. */
const longestTask = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const { longest } = globalThis as unknown as { longest: { ms: number } };
    const { ms } = longest;
    longest.ms = 0;
    return ms;
  });

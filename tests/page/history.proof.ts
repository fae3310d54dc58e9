// Whether a long history stays quick to use. It measures times, so it needs a quiet machine.

import { expect } from "vitest";
import { chosen, drop, register, verdict } from "./support/history.js";
import { test } from "./support/visit.js";

test("a history of twenty thousand operations is dragged, zoomed and walked through without delay", async ({
  arrive,
}) => {
  const page = await arrive({ hash: "#histories" });
  const chart = page.getByRole("application", { name: "Operations over time" });
  const slowest = async (act: () => Promise<void>) => {
    await page.evaluate(() => {
      const seen = { longest: 0, last: performance.now(), on: true };
      Object.assign(window, { seen });
      const sample = () => {
        const now = performance.now();
        seen.longest = Math.max(seen.longest, now - seen.last);
        seen.last = now;
        if (seen.on) requestAnimationFrame(sample);
      };
      requestAnimationFrame(sample);
    });
    await act();
    return page.evaluate(() => {
      const { seen } = window as unknown as { seen: { longest: number; on: boolean } };
      seen.on = false;
      return seen.longest;
    });
  };
  /** The longest time between two pictures while a history of this length is walked through. */
  const walk = async (length: number) => {
    await drop(page, `${length}.edn`, register(length, `${length - 1}`));
    await verdict(page)
      .getByText(`${length.toLocaleString("en")} operations`)
      .waitFor();
    await chart.scrollIntoViewIfNeeded();
    const box = await chart.boundingBox();
    if (!box) throw new Error("the chart is not there");
    const middle = { x: box.x + box.width / 2, y: box.y + 40 };
    return slowest(async () => {
      await page.mouse.move(middle.x, middle.y);
      await page.keyboard.down("Control");
      for (let i = 0; i < 12; i++) await page.mouse.wheel(0, -300);
      await page.keyboard.up("Control");
      await page.mouse.down();
      for (let i = 0; i < 12; i++) await page.mouse.move(middle.x - i * 12, middle.y);
      await page.mouse.up();
      for (let i = 0; i < 12; i++) await page.mouse.wheel(60, 0);
    });
  };
  // Only what is in sight is drawn, so that the length of a history does not matter. What is below 50 milliseconds
  // feels immediate.
  const usual = await walk(200);
  expect(await walk(20_000)).toBeLessThan(5 * Math.max(usual, 50));
  await chart.press("End");
  await chosen(page).getByText("read → 19999", { exact: true }).waitFor();
});

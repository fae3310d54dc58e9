import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

test("a reload keeps what follows the cursor, and all branches", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ hash: "#kv" }));
  const { page } = lab;
  const start = await lab.now();
  const state = () =>
    page.locator("sb-workspace").evaluate((workspace) => {
      const { view } = Reflect.get(workspace, "connection");
      return JSON.stringify([view?.frame.moment, view?.frame.mismatch, view?.branches, view?.marks]);
    });
  await lab.fast();
  for (const [i, line] of ["put a 1", "put b 2", "put c 3"].entries()) {
    await lab.send("C1", line);
    await page.getByRole("button", { name: "Run to the answer" }).click();
    await lab.replied("C1", line);
    await lab.rests();
    await lab.goTo(start + 1_000 * (i + 1));
    if (i === 2) await page.getByRole("combobox", { name: "Branch" }).selectOption({ index: 1 });
    await lab.settled();
    const before = await state();
    expect(JSON.parse(before)[2]).toHaveLength(i + 1);
    await page.reload();
    await expect.poll(state).toBe(before);
    await lab.fast();
  }
});

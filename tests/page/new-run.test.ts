import { expect } from "vitest";
import { decoded } from "./support/code.js";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

test("a new run shows the settings of its place first, and can mix the systems", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ hash: "#kv" }));
  const { page } = lab;
  const dialog = page.getByRole("dialog", { name: "New run" });
  const field = (label: string) => dialog.getByLabel(label, { exact: true });
  await lab.button("New run").click();
  expect(await field("Servers").inputValue()).toBe("3");
  expect([await field("maxraftstate, bytes").isVisible(), await field("Reads").isVisible()]).toEqual([true, false]);
  expect(await field("MapReduce workers").isVisible()).toBe(false);
  await dialog.getByText("More settings").click();
  await field("MapReduce workers").fill("2");
  await dialog.getByRole("button", { name: "Start" }).click();
  await lab.show("Job");

  await lab.unfold("Beyond the labs");
  await page.getByRole("link", { name: "Shards", exact: true }).click();
  await lab.button("New run").click();
  await field("Groups").fill("2");
  await dialog.getByRole("button", { name: "Start" }).click();
  const groupsOfLastRun = async () => {
    await dialog.getByRole("button", { name: "Like the last run" }).click();
    return field("Groups").inputValue();
  };
  await lab.button("New run").click();
  await expect.poll(() => field("Groups").inputValue()).toBe("3");
  await expect.poll(groupsOfLastRun).toBe("2");
});

test("a new run can have no-op entries", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive());
  await lab.newRun({ "New leader adds a no-op": "on", "MapReduce workers": "1" });
  await until(
    () => lab.logs(),
    (logs) => logs.includes("no-op"),
    "the leader adds a no-op entry",
  );
  const { config } = JSON.parse(await decoded(new URL(await lab.link()).hash));
  expect(config).toMatchObject({ noOp: true });
});

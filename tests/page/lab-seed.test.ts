import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

test("the results of the course's tests always stand under the seed that they ran on", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ hash: "#your-raft" }));
  const { page } = lab;
  const seed = page.getByRole("spinbutton", { name: "Seed of the tests" });
  await seed.fill("7");
  await lab.button("Run all").click();
  const running = page.getByRole("group", { name: "Running the tests" });
  await running.waitFor();
  expect(await seed.isDisabled()).toBe(true);

  await lab.go("Histories");
  await page.goBack();
  expect(await seed.inputValue()).toBe("7");
  await running.getByRole("button", { name: "Cancel" }).click();
  await seed.fill("8");
});

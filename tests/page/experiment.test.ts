import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

test("a slow trial of the experiment opens at its crash, and Back returns to the results", async ({ arrive }) => {
  const page = await arrive({ hash: "#experiment/election-timeouts" });
  await page.getByRole("button", { name: "150–200 ms", exact: true }).click();
  const row = page.getByRole("row", { name: /^150–200 ms 1,000 / });
  const slowest = page.getByRole("group", { name: "The slowest trials" }).getByRole("button").first();
  const [, worst = "", terms] = /(\S+ m?s), (\d+) terms/.exec((await slowest.textContent()) ?? "") ?? [];
  expect(await row.getByRole("cell").allTextContents()).toEqual(expect.arrayContaining([worst, "worst 513 ms"]));

  await slowest.click();
  const lab = new Lab(page);
  await lab.stage.getByRole("button", { name: /^S1, crashed/ }).waitFor();
  await lab.pause();
  await lab.fast();
  await lab.play();
  expect((await lab.leader()).term).toBe(1 + Number(terms));

  await page.goBack();
  await row.waitFor();
});

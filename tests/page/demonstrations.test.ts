// The card of a demonstration, and its address. www/test/demonstration-stops.test.ts has the moves between stops.

import { expect } from "vitest";
import { letTimePass } from "./support/holding.js";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

test("an item of the labs waits for the keyboard at every stop, and leads to the next item", async ({ arrive }) => {
  const page = await arrive({ hash: "#raft/show/two-leaders", size: "laptop", withoutExtras: true });
  const lab = new Lab(page);
  const headline = page.getByRole("heading", { level: 1 });
  const first = headline.getByText("A partition leaves the leader");
  await first.waitFor();
  await letTimePass(5_000);
  expect(await first.isVisible()).toBe(true);

  await page.keyboard.press("Enter");
  await headline.getByText("cannot reach a majority").waitFor();
  await lab.button("Back").press("Enter");
  await first.waitFor();
  await lab.conclude();
  await lab.demonstration.getByRole("link", { name: "Persistence" }).click();
  await headline.getByText("saves to disk").waitFor();
  await lab.demonstration.getByText("commitIndex 2, 2 keys in the store").waitFor();
  expect(await lab.button(/my run/).count(), "a demonstration's run is not the visitor's").toBe(0);

  await lab.button("End the demonstration").press("Enter");
  expect(await lab.button("Reboot a server").evaluate((button) => button.matches(":focus"))).toBe(true);
  expect(new URL(page.url()).hash, "a reload keeps the run").toBe("#raft");

  // A job's demonstration chooses its view, which must add nothing to the browser's history.
  await lab.go("Learn");
  await page.getByRole("link", { name: /Atomic rename/ }).click();
  await lab.conclude();
  await page.goBack();
  expect(new URL(page.url()).hash).toBe("#learn");
});

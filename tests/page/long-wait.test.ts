// “A long wait” in the panel Checks.

import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

test("a client of five servers waits for 20 seconds only if three fail, and that run opens", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive());
  const search = lab.page.getByRole("region", { name: "A long wait" });
  await lab.show("Checks");
  await lab.button("Searches").click();
  await search.getByRole("spinbutton").fill("20");
  await lab.page.keyboard.press("Enter");
  await search.getByText("C1 waits longer than 20 s after 3 faults").waitFor();
  expect(await search.getByRole("listitem").count()).toBe(3);
  const before = await lab.now();
  await lab.button("See the client wait").click();
  await until(
    () => lab.now(),
    (now) => now > before + 19e6,
    "the run is at the end of the wait",
  );
});

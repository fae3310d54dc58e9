// “Model checking” in the panel Checks: a search through everything that can happen next.

import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

test("every order of a few events is safe, and with a rule off the shortest way to two leaders opens as a branch", async ({
  arrive,
}) => {
  const lab = await Lab.paused(await arrive());
  const { page } = lab;
  const checker = page.getByRole("region", { name: "Model checking" });
  await lab.show("Checks");
  await lab.button("Searches").click();
  await checker.getByRole("spinbutton", { name: "Events in a row" }).fill("6");
  await checker.getByRole("button", { name: "Check the model" }).click();
  await checker.getByText(/All safe: [\d,]+ states from [\d.]+ s, every order of 6 events/).waitFor();

  await lab.show("Rules");
  await page.getByRole("switch", { name: "One vote per term" }).click();
  await lab.show("Checks");
  await lab.button("Searches").click();
  await checker.getByRole("spinbutton", { name: "Events in a row" }).fill("12");
  await checker.getByRole("button", { name: "Check the model" }).click();
  await checker.getByText(/S\d became leader of term \d+, which S\d had already led/).waitFor();
  await checker.getByRole("button", { name: "Open the counterexample" }).click();
  await lab.button(/propert(y|ies) violated/).waitFor();
  expect((await lab.servers()).filter((server) => server.role === "leader").length).toBeGreaterThan(1);
});

// A search that finds nothing, which takes long. tests/systems/guided-search.proof.ts has what it finds without each rule.

import { expect } from "vitest";
import { searchWithout } from "./support/guided-search.js";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

// As in Figure 2, each request has all entries up to the end of the leader's log, and so verifies all that is committed.
test("a search for a rule that the settings do not use points to the settings", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const region = await searchWithout(lab, "Commit only verified");
  await region.getByText(/^Some rules matter only with a setting/).waitFor({ timeout: 240_000 });
  await region.getByRole("button", { name: "Cancel" }).click();
  expect(await region.getByText(/^No violation in/).textContent()).toMatch(/not proof\. Some rules matter only/);
});

// The guided search, as a person begins it.

import type { Locator } from "playwright-core";
import type { Lab } from "./lab.js";

/** Switches a rule off, and begins the search beside it. Returns its region. */
export async function searchWithout(lab: Lab, rule: string): Promise<Locator> {
  await lab.show("Rules");
  await lab.page.getByRole("switch", { name: rule, exact: true }).click();
  await lab.button("Find a counterexample without it").click();
  return lab.page.getByRole("region", { name: "Guided search" });
}

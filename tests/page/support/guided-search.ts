// The search for a run that breaks a property, as a person begins it.

import type { Locator } from "playwright-core";
import type { Lab } from "./lab.js";

/** Switches a rule off, and begins the search beside it. Returns its region. */
export async function hunt(lab: Lab, rule: string): Promise<Locator> {
  await lab.show("Rules");
  await lab.page.getByRole("switch", { name: rule, exact: true }).click();
  await lab.button("Find a run that breaks without it").click();
  return lab.page.getByRole("region", { name: "Break it" });
}

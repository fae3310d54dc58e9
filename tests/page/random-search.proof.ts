// The random search, in the panel Checks.

import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { Lab, until } from "./support/lab.js";
import { withSlowEngine } from "./support/slow-engine.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

for (const size of PHONE_IN_PROOFS) {
  test(`a random search shows what is violated without a rule, opens such a run, and finds the step that decided it (${size})`, async ({
    arrive,
  }) => {
    const lab = await Lab.at(await arrive({ size }));
    const { page } = lab;
    await lab.show("Rules");
    await page.getByRole("switch", { name: "Majority to win" }).click();
    await lab.show("Checks");
    await lab.button("Searches").click();
    const search = page.getByRole("region", { name: "Random search" });
    await search.getByRole("combobox", { name: "runs" }).selectOption("200");
    await withSlowEngine(page, async () => {
      await search.getByRole("button", { name: "Search" }).click();
      await search.getByRole("button", { name: "Cancel" }).waitFor();
    });
    // The search runs beside the page, which goes on as before.
    const before = await lab.now();
    await lab.button("Step").click();
    expect(await lab.now()).toBeGreaterThanOrEqual(before);
    await search.getByRole("list", { name: "Leaders" }).waitFor();
    const broken = search.getByRole("list", { name: "Violated properties" }).getByRole("listitem").first();
    await broken.waitFor();
    await search.getByRole("button", { name: "Cancel" }).waitFor({ state: "detached" });
    expect(await barriers(page)).toEqual([]);

    await broken.getByRole("button", { name: "Open one" }).click();
    await lab.button(/1 property violated|\d+ properties violated/).waitFor();
    expect(await page.getByRole("combobox", { name: "Branch" }).locator("option").count()).toBe(2);

    const likely = page.getByRole("region", { name: "When did it become likely?" });
    await likely.getByRole("button", { name: "Find the step" }).click();
    await likely.getByRole("status").waitFor();
    expect(await likely.getByRole("listitem").count()).toBeGreaterThan(5);
    // Both the run and its clock go to the moment, and the table stays for the next one.
    for (const place of [1, 0]) {
      const from = await lab.now();
      await likely.getByRole("listitem").nth(place).getByRole("button", { name: "Go there" }).click();
      await until(
        () => lab.now(),
        (now) => now < from,
        "it goes to an earlier moment",
      );
    }
  });
}

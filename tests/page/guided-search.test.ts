// The guided search, in the panel Checks.

import { expect } from "vitest";
import { barriers } from "./support/barriers.js";
import { searchWithout } from "./support/guided-search.js";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

for (const size of PHONE_IN_PROOFS) {
  test(`a counterexample is found, shrunk and opened (${size})`, async ({ arrive }) => {
    const lab = await Lab.at(await arrive({ size }));
    const region = await searchWithout(lab, "Log consistency check");
    await region.getByText(/ can be violated[:.] /).waitFor();
    await region.getByRole("button", { name: "Copy as a test" }).waitFor({ timeout: 120_000 });
    expect(await region.getByRole("listitem").count()).toBeGreaterThan(3);
    expect(await barriers(lab.page)).toEqual([]);
    // A browser may refuse to copy. Then the link stands there.
    await lab.page.evaluate(() => {
      navigator.clipboard.writeText = () => Promise.reject(new DOMException("No.", "NotAllowedError"));
    });
    await region.getByRole("button", { name: "Copy the link" }).click();
    const link = region.getByRole("textbox", { name: "Link to copy" });
    await link.waitFor();
    expect(await link.inputValue()).toMatch(/^http.*#run=/);
    await region.getByRole("button", { name: "Open it" }).click();
    await lab.button(/\d+ propert(y|ies) violated/).waitFor();
  });
}

test("nothing breaks in the real protocol, the page answers meanwhile, and the search can be cancelled", async ({
  arrive,
}) => {
  const lab = await Lab.paused(await arrive());
  await lab.leader();
  await lab.show("Checks");
  await lab.button("Searches").click();
  const region = lab.page.getByRole("region", { name: "Guided search" });
  await region.getByRole("button", { name: "Find a counterexample" }).click();
  const progress = region.getByRole("progressbar", { name: "Runs tried" });
  await until(
    () => progress.evaluate((bar: HTMLProgressElement) => bar.value),
    (tried) => tried > 200,
    "runs are tried",
  );
  const before = await lab.now();
  await lab.button("Step").click();
  await until(
    () => lab.now(),
    (now) => now > before,
    "the run goes on",
  );
  await region.getByRole("button", { name: "Cancel" }).click();
  await region.getByText(/^No violation in [\d,]+ runs/).waitFor();
});

// The guided search, in the panel Checks.

import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { searchWithout } from "./support/guided-search.js";
import { JobPanel } from "./support/job.js";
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
      navigator.clipboard.write = () => Promise.reject(new DOMException("No.", "NotAllowedError"));
    });
    await region.getByRole("button", { name: "Copy the link" }).click();
    const link = region.getByRole("textbox", { name: "Link to copy" });
    await link.waitFor();
    expect(await link.inputValue()).toMatch(/^http.*#run=/);
    await region.getByRole("button", { name: "Open it" }).click();
    await lab.button(/\d+ propert(y|ies) violated/).waitFor();

    // An idle cluster of MapReduce gets its job from the search.
    await lab.go("MapReduce");
    const jobs = new JobPanel(lab.page);
    await jobs.run.waitFor();
    await jobs.showForm();
    await searchWithout(lab, "First completion wins");
    await region.getByText(/ can be violated[:.] /).waitFor({ timeout: 120_000 });
  });
}

test("nothing breaks in the real protocol, the page answers meanwhile, the search can be cancelled, and a rule has its story", async ({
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

  const ownMoment = await lab.now();
  await lab.show("Rules");
  await lab.page.getByRole("link", { name: "Show me: One vote per term" }).click();
  await lab.story.getByRole("heading", { name: "Without the rule", level: 2 }).waitFor();
  const again = lab.story.getByRole("button", { name: "Now with the rule" });
  while (!(await again.isVisible())) {
    await lab.story.getByRole("button", { name: "Next", exact: true }).click();
    await lab.rests();
  }
  expect(await barriers(lab.page)).toEqual([]);
  await again.click();
  await lab.story.getByRole("heading", { name: "With the rule", level: 2 }).waitFor();
  expect(new URL(lab.page.url()).hash).toBe("#story=with/one-vote-a-term");
  expect(await lab.page.evaluate(() => localStorage.getItem("splitbrain.course") ?? "")).not.toContain("one-vote");
  await lab.story.getByRole("link", { name: "Back to Raft" }).click();
  await lab.section("Rules").waitFor();
  expect(await lab.now()).toBe(ownMoment);
});

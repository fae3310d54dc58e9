import type { Page } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { Lab, until } from "./support/lab.js";
import { DESKTOP_IN_PROOFS, proof, test } from "./support/visit.js";

/** The clocks of both stages, read at the same instant. */
const clocks = (page: Page) =>
  page.locator("sb-comparison h2 time").evaluateAll((drawn) => drawn.map((one) => one.textContent));

const haveBoth = ([here, there]: unknown[]) => here !== undefined && there !== undefined;

for (const size of DESKTOP_IN_PROOFS) {
  test(`another branch is shown beside the run, with what differs (${size})`, async ({ arrive }) => {
    const lab = await Lab.at(await arrive({ size }));
    const { page } = lab;
    await lab.fast();
    await lab.button("Send a command").click();
    await lab.leader(({ committed }) => committed > 0);
    await lab.pause();
    const { name } = await lab.leader();
    const forkedAt = await lab.now();

    expect(await page.locator("sb-headline").getByText("Compare", { exact: true }).count()).toBe(0);
    await lab.compare();
    await page.getByText("There is only one run so far.").waitFor();
    await page.getByRole("button", { name: `What if ${name} crashed now?` }).click();
    const [ours, theirs] = [
      page.getByRole("group", { name: "This run" }),
      page.getByRole("group", { name: "The other branch" }),
    ];
    await ours.getByRole("button", { name: `${name}, crashed` }).waitFor();
    await theirs.getByRole("button", { name: `${name}, leader` }).waitFor();
    await ours.getByText(`${name}, the leader of term 1, crashed.`).waitFor();

    // The clocks agree at every instant, whatever moves them.
    await lab.play();
    const seen = new Set<string>();
    const sample = async () => {
      const [here, there] = await clocks(page);
      expect(here).toBe(there);
      seen.add(here ?? "");
      return seen.size;
    };
    for (let i = 0; i < 40; i++) await sample();
    await until(sample, (moments) => moments > 5, "the clocks go on");
    await lab.button("Send a command").click();
    await ours.getByRole("button", { name: /leader, .* committed 2/ }).waitFor();
    await lab.pause();
    const time = page.getByRole("slider", { name: "Time" });
    await time.press("PageDown");
    await lab.rests();
    const rest = `${(Number(await lab.now()) / 1e6).toFixed(3)} s`;
    await until(
      () => clocks(page),
      (both) => haveBoth(both) && both.every((clock) => clock === rest),
      "both clocks show the moment that was sought",
    );
    await time.press("End");

    // Only this run has the second entry.
    const logs = page.getByRole("table", { name: "Logs of both runs" });
    await logs
      .getByRole("cell", { name: /x=2 t\d differs/ })
      .first()
      .waitFor();
    await logs.getByRole("cell", { name: "missing" }).first().waitFor();
    expect(await barriers(page)).toEqual([]);

    await page
      .locator("sb-comparison")
      .getByRole("button", { name: /^≠? ?\d+\.\d{3} s$/ })
      .click();
    await until(
      () => lab.now(),
      (now) => Math.abs(now - forkedAt) < 1_000,
      "the page goes to the first difference",
    );
    await ours.getByRole("button", { name: `${name}, crashed` }).waitFor();

    await page.getByRole("button", { name: "Swap" }).click();
    await ours.getByRole("button", { name: `${name}, leader` }).waitFor();
    const crashed = theirs.getByRole("button", { name: `${name}, crashed` });
    await crashed.press("Enter");
    await page.getByText("The other branch is read-only.").waitFor();

    // With a branch, Compare is among the views.
    await lab.view("Ring");
    await lab.view("Compare");
    await theirs.waitFor();
  });
}

proof("two-phase commit and Raft go on beside each other by one clock", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.openStory("Participants that must wait for the manager");
  await lab.compare();
  // Raft stands there where its leader has just crashed. A majority elects another one, and the participants still
  // wait.
  const raft = page.getByRole("group", { name: "A crashed leader is replaced" });
  await raft.getByRole("button", { name: "S3, crashed" }).waitFor();
  const [blocked = "", crashed = ""] = await clocks(page);
  await lab.play();
  await raft.getByRole("button", { name: "S5, leader" }).waitFor();
  await lab.pause();
  const ours = page.getByRole("group", { name: "This run" });
  expect(await ours.getByRole("button", { name: /^P\d, prepared/ }).count()).toBe(3);
  await until(
    () => clocks(page),
    ([here = "", there = ""]) =>
      Math.abs(
        Number.parseFloat(here ?? "") -
          Number.parseFloat(blocked ?? "") -
          Number.parseFloat(there ?? "") +
          Number.parseFloat(crashed ?? ""),
      ) < 0.002,
    "as much time has passed on both sides",
  );
  await raft.getByRole("button", { name: "S5, leader" }).press("Enter");
  await page.getByText("This story is read-only here.").waitFor();
});

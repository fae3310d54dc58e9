import { expect } from "vitest";
import { letTimePass } from "./support/held-clock.js";
import { Lab } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

for (const size of PHONE_IN_PROOFS) {
  test(`an achievement in free play is marked on the timeline, and remembered (${size})`, async ({ arrive }) => {
    const lab = await Lab.at(await arrive({ size }));
    const { page } = lab;
    await lab.fast();
    const old = await lab.leader();
    await lab.doBreak("Cut off the leader");
    await lab.leader(({ term }) => term > old.term);
    await letTimePass(300);
    await lab.pause();

    const end = await lab.now();
    await lab.back("Previous achievement");
    expect(await lab.now()).toBeLessThan(end);

    await page.reload();
    await lab.go("Learn");
    await page.locator("summary", { hasText: "Free play" }).click();
    const ideas = page.locator("sb-free-play");
    // The election after the cut can earn another one, such as a split vote.
    await ideas.getByText(/^Achievements: [1-9] earned/).click();
    await ideas.getByRole("listitem").first().waitFor();
    expect(await ideas.getByText("Two leaders").count()).toBe(0);
  });
}

test("a notice neither moves nor covers the picture", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ size: "laptop" }));
  const stage = await lab.stage.boundingBox();
  if (!stage) throw new Error("The cluster is not drawn");
  await lab.page.keyboard.press("c");
  const notice = await lab.page.getByText("Select a node first").boundingBox();
  expect(notice && (notice.x + notice.width <= stage.x || notice.y >= stage.y + stage.height)).toBe(true);
  expect(await lab.stage.boundingBox()).toEqual(stage);
});

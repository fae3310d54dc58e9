import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

for (const size of PHONE_IN_PROOFS) {
  test(`an achievement in free play is shown once, and remembered (${size})`, async ({ arrive }) => {
    const lab = await Lab.at(await arrive({ size }));
    const { page } = lab;
    await lab.fast();
    const card = page.getByRole("region", { name: "Achievement" });
    expect(await card.count()).toBe(0);
    await lab.doBreak("Isolate the leader");
    await card.getByText("You made two servers lead at the same time.").waitFor();
    await page
      .getByRole("status", { name: "Announcements" })
      .getByText("You made two servers lead")
      .waitFor({ state: "attached" });
    await lab.pause();
    await card.getByRole("button", { name: "Why?" }).click();
    await page.getByRole("region", { name: "Why" }).waitFor();
    await card.getByRole("button", { name: "More ideas" }).click();
    const ideas = page.getByRole("region", { name: "Free play" });
    await ideas.getByText("1 of 12 achievements").click();
    await ideas.getByText("Split vote").waitFor();
    expect(await ideas.getByText("Two leaders").count()).toBe(0);
    await card.getByRole("button", { name: "Dismiss the achievement" }).click();
    await card.waitFor({ state: "detached" });

    // The mark stays on the timeline.
    const end = await lab.now();
    await page.getByRole("combobox", { name: "Jump to" }).selectOption("achievement");
    await page.getByRole("button", { name: "Previous achievement" }).click();
    await lab.settled();
    expect(await lab.now()).toBeLessThan(end);
    expect(await card.count()).toBe(0);

    await page.reload();
    await lab.leader();
    await lab.show("Stories");
    await ideas.getByText("1 of 12 achievements").waitFor();
  });
}

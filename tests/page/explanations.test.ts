// The page says what matters: the most serious violation, and the fault behind an election.

import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { test } from "./support/visit.js";

test("several leaders in a term pause the run once, and stay the red message", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive());
  const { page } = lab;
  await lab.show("Rules");
  await page.locator("sb-rules").getByRole("switch", { name: "One vote per term" }).click();
  for (const { name } of (await lab.servers()).filter(({ role }) => role === "follower")) {
    await lab.stage.getByRole("button", { name: new RegExp(`^${name},`) }).press("Enter");
    await page.keyboard.press("t");
    await lab.rests();
  }
  await lab.play();
  await lab.rests();
  const headline = page.locator("sb-headline");
  await headline.getByRole("heading", { name: /^\w+ leaders in term \d/ }).waitFor();
  await headline.getByRole("button", { name: "Checks" }).click();
  const first = page.getByRole("list", { name: "Properties" }).getByRole("listitem").first();
  await first.getByText("leaders in term").waitFor();
  await lab.play();
  await headline.getByText(/^Violation at .* leaders in term \d/).waitFor();
});

test("the causes of an election begin with the user's fault, and Why? and Step explain a step", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive());
  const { name } = await lab.leader();
  await lab.doBreak("Cut off the leader");
  await lab.play();
  await lab.page.getByRole("heading", { name: `Its heartbeats do not reach ${name}` }).waitFor();
  await lab.pause();
  await lab.page.locator("sb-headline").getByRole("button", { name: "Why?" }).click();
  const causes = lab.page.getByRole("list", { name: "Causes" }).getByRole("listitem");
  expect(await causes.first().textContent()).toContain(`cut off from all others, so ${name}'s heartbeats stopped`);
  expect(await causes.count()).toBeLessThanOrEqual(4);
  const explanation = lab.page.getByRole("group", { name: "Explanation" });
  await comesIntoSight(explanation.getByText("Has a majority voted for it?"), "the check");

  await lab.button("Send a command to each side").click();
  // The run plays only once the engine has taken the command.
  await lab.button("Pause").waitFor();
  await lab.pause();
  const check = lab.page.getByRole("group", { name: "Reason" }).getByRole("list", { name: "Checks and result" });
  const stepAndLook = async (): Promise<boolean> => {
    await lab.page.getByRole("button", { name: "Step", exact: true }).click();
    await lab.rests();
    return check.isVisible();
  };
  await until(stepAndLook, Boolean, "a step is explained");
});

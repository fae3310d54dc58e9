// Questions about a user's own logs, and the generated exercises.

import type { Page } from "playwright-core";
import { expect } from "vitest";
import { test } from "./support/visit.js";

const go = (page: Page, address: string) => page.goto(page.url().split("#")[0] + address);
const heading = (page: Page, name: string) => page.getByRole("heading", { name }).waitFor();
const rows = (page: Page) => page.getByRole("textbox", { name: "Rows" });

async function paste(page: Page, text: string): Promise<void> {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press("ControlOrMeta+v");
}

test("pasted logs are answered, edited, played and kept", async ({ arrive }) => {
  const page = await arrive();
  await go(page, "#logs");
  await page.getByLabel("Log files").waitFor({ state: "attached" });
  await paste(page, "S1: [1][2]\nS2: [1]\nS3: [1]");
  await page.getByRole("link", { name: "Open it in Ask about logs" }).click();
  await heading(page, "Who can win? S1, S2 and S3");

  await paste(page, "S1: 1 4 leader\nS2: 1\nS3: 1 4\nS4: 1 2 4\nS5: 1");
  await page.getByText("S2, S3 and S5: Yes").waitFor();
  expect(await page.locator(".followers li > b:visible").allInnerTexts()).toEqual(["S4: No"]);
  await page.getByLabel("Figure of the paper").selectOption({ label: "Figure 7" });
  const restore = page.getByRole("button", { name: "Restore" });
  expect(await restore.count()).toBe(0);
  await page.getByText("2 earlier texts").click();
  expect(await restore.count()).toBe(2);

  await page.getByLabel("Role of L").selectOption("crashed");
  await heading(page, "Who can win? (a), (c) and (d)");
  await rows(page).fill("1 1 2 2 2 2 4 (leader)\n1 1 1 3\n1 1 2 2 2\n1\n1 1 2 2 2 2");
  await heading(page, "Up to index 2 of term 1");
  await page.getByText("Term 3: S2 is elected by S3 and S4").waitFor();
  await page.getByRole("button", { name: /^Play the loss of index 3.* of term 2/ }).click();
  await heading(page, "How entry 3 of term 2 can be lost");
  await page.getByRole("link", { name: "Back to the logs" }).click();
  await page.getByLabel("S2, index 5").fill("2");
  await page.getByText("Terms never decrease (§5.1).", { exact: true }).waitFor();
  await page.reload();
  await heading(page, "Can this state arise? No");
  expect(await page.locator("td input[aria-invalid=true]").count()).toBe(2);
  await rows(page).fill("S1: 1 x");
  await page.getByText("Line 1: “x” is not a term").waitFor();

  // Keys may come faster than the answers.
  await rows(page).fill("S1: 1\nS2: 1\nS3: 1");
  await heading(page, "Who can win? S1, S2 and S3");
  await page.getByLabel("S1, index 1").click();
  await page.keyboard.type("1 1, 2");
  for (const key of ["ArrowRight", "2", "ArrowRight", "3"]) await page.keyboard.press(key);
  await expect.poll(() => rows(page).inputValue(), { timeout: 30_000 }).toMatch(/^S1: 1 1 2 2 3\b/);
  await page.getByRole("heading", { name: "Can this state arise?" }).waitFor();

  await rows(page).fill("S1: 112\nS2: 13\nS3: 112");
  await heading(page, "Who can win? S1 and S3");
  await page.getByRole("group", { name: "Readings" }).getByRole("button", { pressed: false }).click();
  await heading(page, "Who can win? S1, S2 and S3");

  await rows(page).fill("S1: 4 5 5 <-- lags\nS2: 4 6 6 6");
  await heading(page, "Yes, with a third server");
  await page.getByText(/How it was read:.*lags/).waitFor();
  await page.getByLabel("Leader that repairs").selectOption("S1");
  await page.getByText("S2 deletes entries 2–4 and appends entries 2–3.").waitFor();
  await page.getByLabel("Servers in the cluster").selectOption("5");
  await heading(page, "Yes, with 5 servers");
  expect(await rows(page).inputValue()).toContain("servers: 5");
  await page.getByRole("button", { name: "Play the repair of S2 with the fast back-up" }).click();
  await page.getByText("Its nextIndex starts at 4").first().waitFor();
});

test("a run starts from the logs of a link, and its moment can be asked about", async ({ arrive }) => {
  const page = await arrive();
  await go(page, `#raft/logs/${encodeURIComponent("1 3 leader\n1 2 crashed\n1 3")}`);
  await page.getByRole("button", { name: "Start from these logs" }).click();
  await page.getByRole("switch", { name: "By hand", checked: true }).waitFor();
  await page.getByRole("button", { name: "S1: Heartbeat" }).waitFor();
  await page.getByRole("button", { name: "Analyze" }).click();
  await page.getByRole("banner").getByRole("link", { name: "Ask about logs" }).click();
  await page.getByRole("button", { name: "Use the open run" }).click();
  await expect
    .poll(() => rows(page).inputValue(), { timeout: 30_000 })
    .toMatch(/^S1: 1 3 leader term 3.*\nS2: 1 2 term 3 crashed/);
});

test("an exercise accepts only its right answer", async ({ arrive }) => {
  const page = await arrive();
  await go(page, "#raft/practice");
  const check = page.getByRole("button", { name: "Check" });
  await check.click();
  await page.getByText("Not quite.").waitFor();
  const winners = await page.getByRole("heading", { name: "Who can win?" }).innerText();
  for (const name of winners.match(/S\d/g) ?? [])
    await page.getByRole("checkbox", { name: `${name} ← missed` }).check();
  await check.click();
  await page.getByText("Correct.").waitFor();
  await page.getByRole("checkbox", { checked: false }).first().click();
  await check.click();
  await page.getByText("Not quite.").waitFor();
  await page.getByRole("checkbox", { name: "✗ wrong" }).waitFor();
  await page.getByRole("link", { name: "Next exercise" }).click();
  await page.getByRole("radio", { name: "None" }).waitFor();
});

import { expect } from "vitest";
import { test } from "./support/visit.js";

test("the three sorts give a verdict, and each can be watched", async ({ arrive }) => {
  const page = await arrive({ hash: "#experiment/sort" });
  await page.getByRole("button", { name: /^Killing 2 workers/ }).click();
  await page.getByText(/^Not so\. Without backup tasks the time changed by \+\d\d/).waitFor({ timeout: 120_000 });
  const killed = page.getByRole("group", { name: "2 workers killed" });
  expect(await killed.innerText()).toMatch(/Paper: 933 s, \+5\s%.*completed maps lost their output.*output equals/s);
  await killed.getByRole("link", { name: "Watch this run" }).click();
  await page.locator("sb-flow-summary").waitFor();
  await page.goBack();
  await killed.getByRole("link", { name: "Watch this run" }).waitFor();
});

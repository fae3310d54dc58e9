// A challenge in the workshop: judging, a failed run on the stage, and the progress. www/test/challenges.test.ts tests
// the exams.

import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { test } from "./support/visit.js";

test("a starter fails with a reason and a run to look at, a solution passes, and that is remembered", async ({
  arrive,
}) => {
  const page = await arrive({ hash: "#protocol=challenge/unique-ids" });
  const button = (name: string | RegExp) => page.getByRole("button", { name });
  const levels = page.getByRole("region", { name: "Levels" });
  const first = levels.getByRole("listitem", { name: "Three nodes" });
  const editor = page.getByRole("textbox", { name: "Program: Unique ids" });

  await levels.getByRole("button", { name: "Run the tests" }).click();
  await levels.getByText("0 of 3 levels passed.").waitFor();
  expect(await first.innerText()).toMatch(/no id is given twice[\s\S]*N\d gave \d+ to r\d+, and N\d gave it to/);
  await first.getByRole("button", { name: "Open this run" }).click();
  await page.getByRole("heading", { level: 1, name: "This violates “no id is given twice”." }).waitFor();
  await page.getByText(/At \d+ ms: N\d gave \d+ to r\d+, and N\d gave it to/).waitFor();
  expect(await editor.innerText()).not.toContain("always = client");
  expect(await barriers(page)).toEqual([]);

  await button("Show a solution").click();
  await levels.getByText("The code has changed since.").waitFor();
  await editor.press("Control+Enter");
  await levels.getByText("All 3 levels passed.").waitFor();
  expect(await levels.getByRole("img", { name: "met", exact: true }).count()).toBe(4);

  await page.reload();
  await levels.getByText("3 of 3 levels passed so far.").waitFor();
});

import { text } from "node:stream/consumers";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { atJobs, WORD_COUNT } from "./support/job.js";
import { Lab } from "./support/lab.js";
import { proof, test } from "./support/visit.js";

test("a slow run of the experiment opens at its crash, and Back returns to the results", async ({ arrive }) => {
  const page = await arrive({ hash: "#experiment/election-timeouts" });
  await page.getByRole("textbox", { name: "Values" }).fill("150-200");
  await page.keyboard.press("Enter");
  await page.getByText("Finished 2,000 runs").waitFor();
  const row = page.getByRole("row", { name: /^150–200 .* worst 513 ms/ });
  // docs/reference/raft-reference.md has these figures.
  expect(await row.innerText()).toMatch(/162 ms\s+186 ms\s+719 ms/);
  await page.getByRole("button", { name: "Number of terms" }).click();
  const worst = page.getByRole("table", { name: "Number of terms" }).locator(row).getByRole("button").last();
  const terms = Number(await worst.textContent());

  await worst.click();
  const lab = new Lab(page);
  await lab.stage.getByRole("button", { name: /^S1, crashed/ }).waitFor();
  await lab.pause();
  await lab.fast();
  await lab.play();
  expect((await lab.leader()).term).toBe(1 + terms);

  await page.goBack();
  await worst.waitFor();
  await page.reload();
  await worst.waitFor();
  expect(await page.getByRole("textbox", { name: "Values" }).inputValue()).toBe("150–200");
});

proof("a user's own job gives a curve and a CSV file, and a key opens the run of a point", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  await jobs.text("ebb flow", "ebb");
  await jobs.program(WORD_COUNT.replace("values.length", "7 * values.length"));
  await lab.openMenu("Analyze");
  await page
    .getByRole("banner")
    .getByRole("link", { name: /^Experiments/ })
    .click();
  await page.getByRole("link", { name: /^Your MapReduce job/ }).click();
  await page.getByText("Finished 18 runs").waitFor();
  expect(await barriers(page)).toEqual([]);
  const [file] = await Promise.all([page.waitForEvent("download"), lab.button("Download CSV").click()]);
  expect((await text(await file.createReadStream())).match(/^\d+,.*,\d+,\r$/gm)).toHaveLength(18);

  await page.getByRole("button", { name: /Workers: 2\. Open seed/ }).press("Enter");
  await jobs.equal.waitFor();
  expect((await jobs.lines()).join()).toMatch(/^ebb\s14,flow\s7$/);
  await page.goBack();
  await page.getByRole("combobox", { name: "Vary" }).selectOption("Split size, bytes");
  expect(await page.getByRole("combobox", { name: /^Workers/ }).inputValue()).toBe("4");
  await page.getByRole("combobox", { name: /^Workers/ }).selectOption("2");
  await page.getByText("In these runs “Split size, bytes” varies and “Workers” is 2.").waitFor();
});

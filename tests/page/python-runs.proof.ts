// A job in Python in the parts of the page that have workers of their own. Each has to start Python, which takes
// seconds.

import { expect } from "vitest";
import { atJobs } from "./support/job.js";
import { type Arrive, test, type Visitor } from "./support/visit.js";

async function afterJob(arrive: Arrive, visitor?: Visitor) {
  const { lab, jobs } = await atJobs(arrive, visitor);
  const { page } = lab;
  if (visitor?.serviceWorkers) {
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    await page.reload();
  }
  await page.goto(`${page.url()}/example/word-count-python`);
  await page.getByText("mapper.py").first().waitFor();
  await jobs.run.click();
  await jobs.toTheEnd();
  await jobs.equal.waitFor();
  return { page, lab, jobs };
}

test("a run comes back after a trap, and after a reload without a network", async ({ arrive }) => {
  const { page, jobs } = await afterJob(arrive, { serviceWorkers: "allow", expectedError: /a test asked for it/ });
  await page.locator("sb-page").evaluate((one) => (one as unknown as { provokeTrap(): Promise<void> }).provokeTrap());
  await page.getByRole("alert").getByText("your run restored").waitFor();
  await jobs.equal.waitFor();
  await page.context().setOffline(true);
  await page.reload();
  await jobs.equal.waitFor();
});

test("a run becomes a story, but no HTML file", async ({ arrive }) => {
  const { page, lab } = await afterJob(arrive);
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("tab", { name: "Figure" }).click();
  await page.getByRole("button", { name: "HTML" }).click();
  await page.getByText("An HTML file cannot hold Python.").waitFor();
  await page.keyboard.press("Escape");

  await lab.go("Learn");
  await page.getByRole("link", { name: "Write a story" }).click();
  await lab.button("Make my last run a story").click();
  await page.getByRole("textbox", { name: "Story" }).getByText("mapper.py").first().waitFor();
  await lab.button("Run the story").click();
  await lab.story.getByText("Say here what your readers see.").waitFor();
});

test("branches are compared, and an experiment varies the job", async ({ arrive }) => {
  const { page, lab, jobs } = await afterJob(arrive);
  // The reduce tasks run at this time. The run may have stopped long after the job, where a crash starts no branch.
  await lab.goTo(350_000);
  await jobs.toNode("W1", "Crash");
  await lab.view("Compare");
  await page.getByText(/^≠ \d/).waitFor();
  await jobs.toTheEnd();
  await expect.poll(() => page.getByText("job done").count()).toBeGreaterThan(2);
  await page.goto(page.url().replace(/#.*/, "#experiment/job"));
  await page.getByText(/^Finished 18 runs. Job time is \d/).waitFor();
});

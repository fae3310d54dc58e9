// To agree to a run's code is to agree to that run's. www/test/opening-runs.test.ts has more ways in which another run
// does not open.

import { expect, inject } from "vitest";
import { encoded } from "./support/code.js";
import { JobPanel } from "./support/job.js";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

/** The run with a program, changed. */
function run(change: (savedRun: SavedRun) => void = () => {}): Promise<string> {
  const json: SavedRun = JSON.parse(inject("ownProgram"));
  change(json);
  return encoded(JSON.stringify(json)).then((code) => `#run=${code}`);
}

interface SavedRun {
  config: { seed: number };
  acts: { act: { job?: { app: unknown } } }[];
}

const notices = ({ page }: Lab) => page.getByRole("alert").filter({ hasText: /\w/ });

async function expectNotice(lab: Lab, what: RegExp) {
  await notices(lab).filter({ hasText: what }).first().waitFor();
  await lab.button("Dismiss").click();
}

test("a run opened without its code still runs none after another, agreed to, was cancelled", async ({ arrive }) => {
  const page = await arrive({ hash: await run(), realTime: true });
  const lab = new Lab(page);
  const jobs = new JobPanel(page);
  await lab.button("Open without running").click();
  // The run has a server, unlike the cluster that the page shows until it is open.
  await page.getByRole("navigation", { name: "Views" }).getByRole("link", { name: "Ring" }).waitFor();

  // The interpreter is long in coming.
  await page.context().route(/script_bg/, () => {});
  const other = await run((savedRun) => {
    savedRun.config.seed++;
  });
  await page.goto(page.url().replace(/#.*/, "") + other);
  await page.getByRole("button", { name: "Run this code" }).click();
  await page.getByRole("group", { name: "Opening a run" }).getByRole("button", { name: "Cancel" }).click();
  await expectNotice(lab, /Cancelled/);

  await lab.fast();
  await lab.play();
  await jobs.problemPanel.waitFor();
  await lab.pause();
  expect(await jobs.problemPanel.textContent()).toMatch(/opened without running its code/);
  await jobs.program("function map(key, value, emit) { emit(key, 1) }\nfunction reduce() { return 1 }");
  await jobs.run.click();
  await expectNotice(lab, /chose not to run/);
});

test("a run agreed to before the engine has started is not replaced by the first one", async ({ arrive }) => {
  const page = await arrive({ realTime: true });
  let sendEngine = () => {};
  const agreed = new Promise<void>((done) => {
    sendEngine = done;
  });
  await page.context().route(/splitbrain_bg/, async (route) => {
    await agreed;
    await route.continue();
  });
  await page.goto(`about:blank`);
  await page.goto(inject("address") + (await run()));
  await page.getByRole("button", { name: "Run this code" }).click();
  sendEngine();
  const lab = new Lab(page);
  await new JobPanel(page).equal.waitFor();
  await lab.view("Ring");
  await lab.leader();
  await lab.rests();
  expect(await lab.servers()).toHaveLength(1);
});

test("another link while one is read is another dialog, which cannot be agreed to at once", async ({ arrive }) => {
  const page = await arrive({ hash: await run() });
  const agree = page.getByRole("button", { name: "Run this code" });
  await until(
    () => agree.isEnabled(),
    (is) => is,
    "the first can be agreed to",
  );
  const other = await run((savedRun) => {
    for (const { job } of savedRun.acts.map(({ act }) => act))
      if (job) job.app = { script: { code: "function map() { /* another */ }\nfunction reduce() {}" } };
  });
  const trusted = await page.evaluate(async (hash) => {
    const frame = document.querySelector("split-brain")?.shadowRoot?.querySelector("sb-page")?.shadowRoot;
    const dialog = () => frame?.querySelector("sb-workspace")?.shadowRoot?.querySelector("sb-consent")?.shadowRoot;
    const first = dialog();
    location.hash = hash;
    const shown = () => dialog() !== first && dialog()?.textContent?.includes("Read it first");
    for (const end = performance.now() + 20_000; !shown() && performance.now() < end; )
      await new Promise(requestAnimationFrame);
    return !shown() || dialog()?.querySelector("button.primary:enabled") !== null;
  }, other);
  expect(trusted).toBe(false);
  await page.getByRole("dialog").getByText("another").waitFor();
  await agree.click();
  await page.getByRole("dialog").waitFor({ state: "hidden" });
});

test("what is not seen in code is marked, with and without the editor", async ({ arrive }) => {
  const hash = await run((savedRun) => {
    for (const { job } of savedRun.acts.map(({ act }) => act))
      if (job) job.app = { script: { code: "/* \u202e */ function map() {}\nfunction reduce() {}" } };
  });
  const page = await arrive({ hash });
  await page.locator("sb-consent .cm-specialChar").waitFor();

  const without = await arrive({ expectedError: /ERR_FAILED/ });
  await without.context().route(/assets\/code-/, (route) => route.abort());
  await without.goto(new URL(hash, without.url()).href);
  await without.locator("sb-consent pre").getByText("/* • */ function map").waitFor();
});

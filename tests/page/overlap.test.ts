// Opens every pair of panels in each of the three places. Each pair is seen in one of two small windows, in turn. The
// proofs look at it in both, and on a desktop.

import type { Locator } from "playwright-core";
import { expect } from "vitest";
import { idle } from "./support/held-clock.js";
import { atJobs, JobPanel } from "./support/job.js";
import { Lab, until } from "./support/lab.js";
import { unreachableControls } from "./support/unreachable.js";
import { cases, SIZES, test } from "./support/visit.js";

const LAPTOP = { width: 1366, height: 680 };
const PHONE = { width: 390, height: 750 };

interface Panel {
  readonly name: string;
  /** What the page has while the panel is open. */
  readonly content: Locator;
  open(): Promise<unknown>;
  close(): Promise<unknown>;
}

async function resize({ page }: Lab, size: typeof PHONE) {
  await page.setViewportSize(size);
  await idle(page);
}

/** Looks for unreachable controls at these sizes, and leaves the window at the size of a desktop. */
async function faultsAt(lab: Lab, sizes: readonly (typeof PHONE)[], state: string): Promise<string[]> {
  const faults: string[] = [];
  for (const size of sizes) {
    await resize(lab, size);
    const where = `${state} at ${size.width}×${size.height}`;
    const found = await unreachableControls(lab.page);
    faults.push(...found.map((fault) => `${where}: ${fault}`));
  }
  await resize(lab, SIZES.desk);
  return faults;
}

/** Keeps each panel open while it opens the later ones, last to first. So the first panel is opened only once. */
async function faultsOfPairs(lab: Lab, panels: readonly Panel[]): Promise<string[]> {
  const faults: string[] = [];
  let pairs = 0;
  for (const [i, first] of panels.slice(0, -1).entries()) {
    await first.open();
    for (const second of panels.slice(i + 1).reverse()) {
      await first.content.waitFor();
      await second.open();
      await second.content.waitFor();
      const [always, other] = pairs++ % 2 === 0 ? [PHONE, LAPTOP] : [LAPTOP, PHONE];
      const sizes = cases([always], [other, SIZES.desk]);
      faults.push(...(await faultsAt(lab, sizes, `${first.name} and ${second.name}`)));
      await second.close();
    }
    await first.close();
  }
  return faults;
}

function commonPanels(lab: Lab, node: Locator): Panel[] {
  const { page } = lab;
  const toggleTimeline = () => lab.button(/^Larger timeline/).click();
  const unfoldAll = (open: boolean) =>
    lab.column.locator("details").evaluateAll((all, open) => {
      for (const one of all) one.toggleAttribute("open", open);
    }, open);
  return [
    {
      name: "a notice",
      content: page.getByText("Select a node first"),
      open: () => lab.shortcut("c"),
      close: () => lab.button("Dismiss").click(),
    },
    {
      name: "the inspector",
      content: lab.button("Close the inspector"),
      open: () => node.press("Enter"),
      close: () => lab.button("Close the inspector").click(),
    },
    {
      name: "Details",
      content: lab.section("Checks"),
      open: () => lab.show("Checks"),
      close: () => lab.button("Details").click(),
    },
    { name: "unfolded sections", content: lab.column, open: () => unfoldAll(true), close: () => unfoldAll(false) },
    {
      name: "the larger timeline",
      content: page.getByRole("button", { name: /^Larger timeline/, expanded: true }),
      open: toggleTimeline,
      close: toggleTimeline,
    },
  ];
}

for (const hash of ["#raft", "#kv"]) {
  test(`no pair of panels hides a control in ${hash}`, async ({ arrive }) => {
    const lab = new Lab(await arrive({ hash }));
    const server = lab.page.locator(".picture").getByRole("button", { name: /^S1\b/ }).first();
    await lab.fast();
    await lab.page
      .locator(".picture")
      .getByRole("button", { name: /^S\d.*leader/ })
      .first()
      .waitFor();
    await lab.pause();
    const panels = commonPanels(lab, server);
    expect(await faultsOfPairs(lab, panels)).toEqual([]);
  });
}

async function finishWithCrash(lab: Lab) {
  const jobs = new JobPanel(lab.page);
  await jobs.run.click();
  await lab.button("Crash a worker").click();
  await jobs.toTheEnd();
  await lab.pause();
}

test("no pair of panels hides a control in #mapreduce", async ({ arrive }) => {
  const { lab } = await atJobs(arrive);
  const flow = lab.page.locator("sb-data-flow");
  const closeFile = lab.page.locator("sb-job-details").getByRole("button", { name: "Close", exact: true });
  const file: Panel = {
    name: "a file",
    content: closeFile,
    open: () =>
      flow
        .getByRole("button", { name: /^split 0/i })
        .first()
        .press("Enter"),
    close: () => closeFile.click(),
  };
  await finishWithCrash(lab);
  const panels = [...commonPanels(lab, flow.getByRole("button", { name: /^W1\b/ })), file];
  expect(await faultsOfPairs(lab, panels)).toEqual([]);
});

test("after a crash, a phone shows mostly the data flow, Storage hides nothing, and pasting does not move Run", async ({
  arrive,
}) => {
  const { lab, jobs } = await atJobs(arrive);
  const flow = lab.page.locator("sb-data-flow");
  await resize(lab, LAPTOP);
  await finishWithCrash(lab);
  await flow.getByRole("button", { name: /^stor/i }).click();
  expect(await faultsAt(lab, [PHONE, LAPTOP, SIZES.desk], "Storage")).toEqual([]);

  await lab.page.locator("sb-page").press("Escape");
  await resize(lab, PHONE);
  expect((await flow.boundingBox())?.height).toBeGreaterThan(PHONE.height / 2);

  for (const size of [PHONE, LAPTOP]) {
    await resize(lab, size);
    const before = await jobs.run.boundingBox();
    await jobs.text("shop,amount\nkiosk,2\nmill,5");
    expect((await jobs.run.boundingBox())?.y).toBeCloseTo(before?.y ?? 0, 0);
    await jobs.input("Three short texts");
  }

  // The form disappears, with the button that had the focus.
  await resize(lab, PHONE);
  await lab.showMe("Worker crash");
  await until(() => lab.button("Next").evaluate((next) => next.matches(":focus")), Boolean, "Next has the focus");
});

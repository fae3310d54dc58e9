// What you see is what you share: as a link, a story, a snippet and a file.

import type { FrameLocator, Locator, Page } from "playwright-core";
import { expect, inject } from "vitest";
import { barriers } from "./support/accessibility.js";
import { decoded, encoded } from "./support/code.js";
import { recordDialogs } from "./support/dialogs.js";
import { atJobs } from "./support/job.js";
import { JobRun } from "./support/job-run.js";
import { Lab } from "./support/lab.js";
import { ServiceRun } from "./support/service-run.js";
import { cases, test } from "./support/visit.js";

type Scope = Page | FrameLocator;

const MARKUP = '</script><b>"&amp;';

const button = (scope: Scope, name: string | RegExp) => scope.getByRole("button", { name, exact: true });
const pressed = (scope: Scope, picture: string) => scope.locator(`${picture} [aria-pressed="true"]`);

interface Moment {
  link(): Promise<string>;
  choose(lab: Lab): Promise<void>;
  /** What the picture shows only if it has the view and the choice. */
  chosen(scope: Scope): Locator;
}

const MOMENTS = {
  Raft: {
    link: async () => (await new ServiceRun({ servers: 5 }, "raft").put("x", "1").link()).replace("&view=service", ""),
    choose: (lab) => lab.server("S2").click(),
    chosen: (scope) => pressed(scope, "sb-stage").filter({ hasText: "S2" }),
  },
  "Key/value": {
    link: () => new ServiceRun().put("x", "1").put("y", "2").link(),
    choose: (lab) => lab.transcript.getByRole("button", { name: /put x 1/ }).click(),
    chosen: (scope) => scope.locator("sb-service .path").filter({ hasText: "put x 1" }),
  },
  MapReduce: {
    link: () => new JobRun().toTheEnd().link(),
    choose: (lab) => button(lab.page, "whale 4").first().click(),
    chosen: (scope) => pressed(scope, "sb-data-flow").filter({ hasText: /whale\s*4/ }),
  },
} satisfies Record<string, Moment>;

async function openFigureTab(page: Page) {
  await button(page, "Share").click();
  await page.getByRole("tab", { name: "Figure" }).click();
}

/** The real clipboard is shared with the tests that run at the same time. */
async function copySnippet(page: Page, name = "Copy snippet"): Promise<string> {
  await page.evaluate(() => {
    navigator.clipboard.write = async ([item]) => {
      const blob = await item?.getType("text/plain");
      sessionStorage.setItem("copied", (await blob?.text()) ?? "");
    };
  });
  await button(page, name).click();
  await page
    .getByText(/copied\./i)
    .first()
    .waitFor();
  return page.evaluate(() => sessionStorage.getItem("copied") ?? "");
}

/** Copies the snippet again, with the folder in which the tests' site has the element. */
async function copyForOurSite(page: Page): Promise<string> {
  await page.getByLabel("Folder on your site").fill(new URL(inject("address")).pathname);
  return copySnippet(page);
}

/** Shows a post on the same site. */
async function publish(page: Page, body: string) {
  const address = new URL("posts/raft/post.html", inject("address")).href;
  const post = `<!doctype html><link rel="icon" href="data:,"><body style="max-width: 680px; margin: auto">${body}`;
  await page.route(address, (route) => route.fulfill({ contentType: "text/html; charset=utf-8", body: post }));
  await page.goto(address);
  return page.frameLocator("iframe");
}

async function openFile(page: Page, file: string) {
  await page.route("**/saved.html", (route) => route.fulfill({ contentType: "text/html", body: file }));
  await page.goto(new URL("saved.html", inject("address")).href);
}

async function save(page: Page, format: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, format).click()]);
  return (await (await download.createReadStream()).setEncoding("utf8").toArray()).join("");
}

// The next test makes a figure of Key/value.
for (const place of cases(["MapReduce"], ["Raft", "Key/value"]))
  test(`three clicks and a paste give a figure with the same view, moment and selection (${place})`, async ({
    arrive,
  }) => {
    const { link, choose, chosen }: Moment = MOMENTS[place];
    const page = await arrive({ hash: await link() });
    const lab = new Lab(page);
    await choose(lab);
    await chosen(page).waitFor();
    await lab.rests();
    const now = await lab.now();

    await openFigureTab(page);
    await page.getByText("Install it first, then run npx splitbrain copy splitbrain").waitFor();
    expect(await copySnippet(page)).toContain(' src="/splitbrain/splitbrain.js"');
    const snippet = await copyForOurSite(page);
    const frame = await publish(page, await copySnippet(page, "Copy as a frame"));

    await frame.locator("sb-figure[ready]").waitFor();
    if (place === "MapReduce") await frame.locator("figcaption").getByText("All 4 “whale” pairs meet").waitFor();
    for (const width of [680, 390]) {
      await page.setViewportSize({ width, height: 750 });
      await chosen(frame).waitFor();
      expect(await frame.getByTitle("Simulated time").innerText()).toBe(`${(now / 1e6).toFixed(3)} s`);
      // The frame is as high as the figure, and the picture has the height that it wants.
      const misfit = (figure: HTMLElement) => [
        Math.abs(figure.offsetHeight - innerHeight) > 1,
        document.documentElement.scrollWidth > innerWidth,
        (figure.shadowRoot?.querySelector(".picture")?.clientHeight ?? 0) + 1 <
          Number.parseFloat(figure.style.getPropertyValue("--wanted")),
      ];
      await expect.poll(() => frame.locator("sb-figure").evaluate(misfit)).toEqual([false, false, false]);
    }

    await publish(page, snippet);
    await page.locator("sb-figure[ready]").waitFor();
    await chosen(page).waitFor();
    expect(await page.getByTitle("Simulated time").innerText()).toBe(`${(now / 1e6).toFixed(3)} s`);
  });

test("a link, a story and the story's snippet keep the view, the selected node and the followed operation", async ({
  arrive,
}) => {
  const { link, chosen } = MOMENTS["Key/value"];
  const options = "&select=S2&follow=C1+1";
  const page = await arrive({ hash: (await link()) + options });
  const isRestored = async () => {
    await chosen(page).waitFor();
    await page.locator("sb-inspector").getByRole("heading", { name: /^S2/ }).waitFor();
  };
  await isRestored();
  expect(await new Lab(page).link()).toContain(`&view=service${options}`);

  await button(page, "Share").click();
  await button(page, "Make this a story").click();
  await page.getByRole("textbox", { name: "Story" }).getByText("My story").waitFor();
  await copySnippet(page);
  const snippet = await copyForOurSite(page);
  await button(page, "Run the story").click();
  await new Lab(page).skip();
  await isRestored();

  await publish(page, snippet + snippet);
  await page.locator("sb-figure[ready]").nth(1).waitFor();
  // The story opens at its first stop, and the operation is sent later.
  const second = page.locator("sb-figure").nth(1);
  await second.getByRole("group", { name: /^Stop 1 of/ }).waitFor();
  await second.getByRole("slider").press("End");
  await second.locator("sb-service .path").filter({ hasText: "put x 1" }).waitFor();
});

test("a card's figure is the card, from its first stop, and the bare run is a second choice", async ({ arrive }) => {
  const page = await arrive({ hash: "#raft/show/election/5" });
  const opensAtFirstStop = async (scope: Scope) => {
    const figure = scope.locator("sb-figure[ready]");
    await figure.getByRole("group", { name: /^Stop 1 of/ }).waitFor();
    await figure.locator("figcaption").getByText("The problem: one server can crash").waitFor();
    await figure.locator(".featured").first().waitFor({ state: "attached" });
  };
  await page.getByText(/^5 of/).waitFor();
  await openFigureTab(page);
  await opensAtFirstStop(page);
  expect(await page.getByLabel("Caption").count()).toBe(0);
  expect(await save(page, "SVG")).toContain("The problem: one server can crash");
  expect(await barriers(page)).toEqual([]);
  const file = await save(page, "HTML");
  await copySnippet(page);
  const snippet = await copyForOurSite(page);
  const frame = await copySnippet(page, "Copy as a frame");
  await opensAtFirstStop(page);

  await page.getByLabel("Content").selectOption("Only the run so far");
  await page.getByLabel("Caption").waitFor();
  expect(await copyForOurSite(page)).toContain('story="#run=');

  await opensAtFirstStop(await publish(page, frame));
  await publish(page, snippet);
  await opensAtFirstStop(page);
  await openFile(page, file);
  await opensAtFirstStop(page);
});

test("a lesson keeps its questions and its task, and has images only without them", async ({ arrive }) => {
  const page = await arrive({ hash: "#story=raft/election" });
  const preview = page.getByRole("group", { name: "Preview" });
  await page.getByText("Which server will lead?").first().waitFor();
  await openFigureTab(page);
  await preview.getByText("Which server will lead?").first().waitFor();
  await page.getByText("The snippet holds the task's solution.").waitFor();
  await page.getByText("An image cannot hold this story's questions or task.").waitFor();
  expect(await button(page, "SVG").count()).toBe(0);
  const file = await save(page, "HTML");

  await page.getByLabel("Content").selectOption("Without its questions or task");
  expect(await save(page, "SVG")).toContain("Five Raft servers need a leader.");

  await openFile(page, file);
  await page.getByText("Which server will lead?").first().waitFor();
});

test("the editor's snippet of a card opens at the first stop", async ({ arrive }) => {
  const page = await arrive({ hash: "#kv/show/retry/4" });
  await button(page, "Edit").click();
  await page.getByRole("textbox", { name: "Story" }).waitFor();
  await copySnippet(page);
  await publish(page, await copyForOurSite(page));
  await page.locator("sb-figure[ready]").getByRole("group", { name: "Stop 1 of 4" }).waitFor();
});

test("a link's selection waits for consent, and its HTML file asks again and keeps markup as text", async ({
  arrive,
}) => {
  const hash = `#run=${await encoded(inject("ownProgram"))}&select=W1&follow=${encodeURIComponent(MARKUP)}`;
  const page = await arrive({ hash, expectedError: /Blocked autofocusing .* in a cross-origin subframe/ });
  await button(page, "Do not open it").click();
  expect(await new Lab(page).link()).not.toMatch(/select=|follow=/);

  await page.goto(`${page.url()}&view=flow`);
  await button(page, "Run this code").click();
  await page.locator("sb-inspector").waitFor();
  const opened = await recordDialogs(page);
  await openFigureTab(page);
  await page.locator("sb-figure[ready]").waitFor();
  expect(await opened(), "the preview does not ask again, not even for a moment").toEqual(["Share this run"]);
  await page.getByLabel("Caption").fill(MARKUP);
  // On a phone this job is far higher than the usual one, and so is its frame.
  await copySnippet(page);
  const height = / height="(\d+)"/.exec(await copySnippet(page, "Copy as a frame"))?.[1];
  expect(Number(height)).toBeGreaterThan(1_000);
  const file = await save(page, "HTML");

  await page.route("**/figure.html", (route) => route.fulfill({ contentType: "text/html", body: file }));
  const frame = await publish(
    page,
    '<iframe sandbox="allow-scripts" src="figure.html" width="680" height="800"></iframe>',
  );
  await button(frame, "Review the code").click();
  await button(frame, "Run this code").click();
  await frame.locator("figcaption").getByText(MARKUP, { exact: true }).waitFor();
  expect(await frame.locator("split-brain").getAttribute("follow")).toBe(MARKUP);
});

test("the settings reach the preview and the saved files, and a GIF can be cancelled", async ({ arrive }) => {
  const page = await arrive({ hash: await MOMENTS.Raft.link() });
  await new Lab(page).leader();
  await openFigureTab(page);
  await page.getByLabel("Picture").selectOption("Service");
  await page.getByLabel("End (s)").fill("0.1");
  await page.getByLabel("Start (s)").fill("7");
  await page.getByLabel("Caption").fill("No leader yet");
  await page.getByText("Start must be between 0 and 0.1 s.").waitFor();
  await page.getByLabel("Start (s)").fill("0.05");
  await page.getByRole("group", { name: "Preview" }).getByText("0.100 s").waitFor();
  expect(await save(page, "SVG")).toContain("No leader yet");
  expect(await barriers(page)).toEqual([]);

  const file = await save(page, "HTML");
  expect(/<split-brain .*>/.exec(file)?.[0]).toContain('picture="service" from="50ms" to="100ms"');
  expect(file.match(/(?<=id=")\w+(?=" data-type)/g)).toEqual(["code", "worker", "splitbrain"]);
  expect(/<pre>.*comlink.*<\/pre>/s.test(file)).toBe(true);

  await page.getByRole("group", { name: "Preview" }).getByRole("slider").press("Home");
  await page.getByRole("group", { name: "Preview" }).getByText("0.050 s").waitFor();
  await page.getByLabel("Caption").fill("Still waiting");
  expect(await save(page, "SVG")).toContain("Still waiting");
  expect(await page.locator("sb-figure").getByTitle("Simulated time").innerText()).toBe("0.050 s");

  // Both clicks are in one task, so that the GIF cannot be finished between them.
  await button(page, "GIF").evaluate(async (gif: HTMLElement) => {
    const root = gif.getRootNode() as ShadowRoot & { host: { updateComplete: Promise<unknown> } };
    gif.click();
    await root.host.updateComplete;
    root.querySelector<HTMLElement>("progress + button")?.click();
  });
  await page.getByText("Cancelled.").waitFor();
});

test("a figure, and the browser's storage, hold nothing of a file that was removed before the last job", async ({
  arrive,
}) => {
  const { lab, jobs } = await atJobs(arrive);
  const { page } = lab;
  const stored = () =>
    page.evaluate(async () => {
      const result = <T>(request: IDBRequest<T>) =>
        new Promise<T>((resolve) => request.addEventListener("success", () => resolve(request.result)));
      const database = await result(indexedDB.open("keyval-store"));
      const entries = await result(database.transaction("keyval").objectStore("keyval").getAll());
      return JSON.stringify([entries, { ...sessionStorage }, { ...localStorage }]);
    });
  const buffer = Buffer.from("payroll\n");
  await page.getByLabel("Input files").setInputFiles({ name: "private.txt", mimeType: "text/plain", buffer });
  await jobs.run.click();
  await jobs.toTheEnd();
  await page.reload();
  await jobs.equal.waitFor();
  expect(await stored()).toContain("payroll");

  await lab.button("Remove private.txt").click();
  await jobs.choice("Input").selectOption("short-texts");
  await jobs.run.click();
  await jobs.toTheEnd();
  await openFigureTab(page);
  await page.getByText("its input: a.txt, b.txt and c.txt.").waitFor();
  const run = await decoded(/#run=[\w-]+/.exec(await copySnippet(page))?.[0] ?? "");
  expect([run.includes("whale"), run.includes("payroll")]).toEqual([true, false]);
  await expect.poll(stored).not.toContain("payroll");
});

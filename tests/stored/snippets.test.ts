// The pages that authors wrote against a release, with today's element.

import type { Locator } from "playwright-core";
import type { Cluster } from "splitbrain/element";
import { expect } from "vitest";
import { having, keepsWorking, some } from "./promise.js";
import { field, outputOf, programIn, site, visit } from "./site.js";

const EVENTS = {
  beat: ["beat", "of"],
  leader: ["name", "term"],
  commit: ["index"],
  violation: ["property", "means"],
  solved: ["acts"],
};

keepsWorking(
  "an author's page has its attributes, styles, commands and events",
  (release) =>
    visit(release, {}, async (page) => {
      await page.goto(`${site.address}page.html`);
      const [element, framed] = [page.locator("#told"), page.frameLocator("iframe").locator("split-brain")];
      for (const cluster of [element, framed]) {
        await cluster.getByText("In term 1 all of them received").waitFor();
        await cluster.getByRole("button", { name: "Step back" }).waitFor();
        await cluster.locator("sb-logs").waitFor();
        expect(await cluster.locator("sb-stage").evaluate((one) => getComputedStyle(one).colorScheme), "theme").toBe(
          "dark",
        );
      }
      expect((await framed.boundingBox())?.height, "height").toBe(420);
      expect(await element.getByRole("tab").count(), "panels").toBe(7);
      for (const name of [/^Crash/, /^More faults/, /hold$/])
        await element.getByRole("button", { name }).first().waitFor();
      await element.getByRole("combobox", { name: "Speed", exact: true }).waitFor();
      await element.getByRole("slider", { name: "Time", exact: true }).waitFor();

      const styles = await element.locator("*").evaluateAll((all) =>
        all.flatMap((one) => {
          const { color, backgroundColor, borderTopColor, outlineColor, borderTopLeftRadius } = getComputedStyle(one);
          return [color, backgroundColor, borderTopColor, outlineColor, borderTopLeftRadius];
        }),
      );
      const wanted = (await page.locator("head style").textContent())?.match(/rgb\(.*?\)|17px/g);
      expect(
        wanted?.filter((value) => !styles.includes(value)),
        "styles without an effect",
      ).toEqual([]);

      await page.getByRole("link", { name: "its fourth beat" }).click();
      await element.locator('progress[title^="Beat 4 of"]').waitFor({ state: "attached" });
      await page.getByRole("button", { name: "crash it" }).click();
      await element.getByRole("button", { name: /^S1, crashed/ }).waitFor();
      for (const which of ["element", "frame"]) {
        await page.evaluate(`tour("${which}")`);
        await page.waitForFunction("heard.solved");
        for (const [name, fields] of Object.entries(EVENTS))
          expect(await page.evaluate(`heard.${name}`), name).toEqual(expect.arrayContaining(fields));
      }
    }),
  having("programs/page.html"),
);

keepsWorking(
  "an author's page has its protocols and stories, with their commands",
  (release) =>
    visit(release, {}, async (page) => {
      await page.goto(`${site.address}protocols.html`);
      const reached = async (selector: string) => {
        await page.locator(selector).scrollIntoViewIfNeeded();
        return page.locator(selector);
      };
      const file = await reached("#file");
      await file.getByRole("button", { name: /^N4/ }).waitFor();
      for (const [part, colour] of [
        ["editor", "rgb(0, 5, 0)"],
        ["claims", "rgb(0, 6, 0)"],
      ])
        expect(await file.locator(`[part~=${part}]`).evaluate((one) => getComputedStyle(one).outlineColor)).toBe(
          colour,
        );
      expect(await page.evaluate("tour()")).toBe("no confirmed addition is lost");

      await programIn(await reached("#inline"))
        .getByText("heard.from.push")
        .waitFor();
      await (await reached("#written")).locator("[part~=story]").getByText("Three servers begin.").waitFor();
      await (await reached("iframe")).contentFrame().getByRole("button", { name: /^N5/ }).waitFor();
      const told = await reached("#told");
      await told.getByRole("button", { name: "Run this code" }).click();
      await told.getByText("A sum survives a crash").first().waitFor();
    }),
  having("programs/protocols.html"),
);

keepsWorking(
  "an author's page has its job and its diagram, with their commands",
  (release) =>
    visit(release, {}, async (page) => {
      await page.goto(`${site.address}job.html`);
      const [job, diagram] = [page.locator("#job"), page.locator("#diagram")];
      await diagram.locator("sb-diagram").waitFor();
      await page.evaluate("tour()");
      await job.getByText("The output equals the sequential run").filter({ visible: true }).first().waitFor();
      expect(await job.getByRole("combobox", { name: "Program", exact: true }).inputValue()).toBe("inverted-index");
      await job
        .locator("sb-follow-key")
        .getByText(/whale \d/)
        .first()
        .waitFor();
      await diagram.locator("sb-diagram").waitFor({ state: "hidden" });
    }),
  having("programs/job.html"),
);

keepsWorking(
  "an author's page has its snippet and its figures, with their attributes",
  (release) =>
    visit(release, {}, async (page) => {
      await page.goto(`${site.address}figures.html`);
      const snippet = page.frameLocator("iframe");
      await snippet.locator("figcaption").getByText("The put is answered").waitFor();
      await snippet.locator("sb-service .path").filter({ hasText: "put ship Rachel" }).waitFor();
      await snippet.getByTitle("Simulated time").getByText("3.106 s").waitFor();

      const election = page.locator("#election");
      await election.locator("figcaption").getByText("Who leads?").waitFor();
      await election.locator('sb-stage [aria-pressed="true"]').filter({ hasText: "S2" }).waitFor();
      expect(await election.getByRole("button", { name: "Open in the playground" }).count()).toBe(0);
      const picture = 'document.querySelector("#election").toBlob("svg").then((blob) => blob.text())';
      expect(await page.evaluate(picture)).toContain("Who leads?");
      await election.getByRole("slider").press("Home");
      await election.getByTitle("Simulated time").getByText("0.200 s").waitFor();
      await election.getByRole("slider").press("End");
      await election.getByRole("button", { name: "Stop it" }).click();
      await election.locator(".server.down").waitFor();

      const logs = page.locator("#logs");
      await logs.scrollIntoViewIfNeeded();
      await logs.locator("sb-log-grid").first().waitFor();
      await logs.getByRole("button", { name: /^Pause/ }).waitFor();
      await page
        .locator('#job sb-data-flow [aria-pressed="true"]')
        .filter({ hasText: /rain\s*3/ })
        .waitFor();
    }),
  having("programs/figures.html"),
);

keepsWorking(
  "an author's page has the snippets of Share, and figures of a saved run, a run's story and a rule's story",
  (release) =>
    visit(release, {}, async (page) => {
      await page.goto(`${site.address}snippets.html`);
      const framed = page.frameLocator("iframe").locator("split-brain");
      for (const figure of [framed, page.locator("#snippet split-brain")]) {
        await figure.scrollIntoViewIfNeeded();
        await figure.locator(".server.down").waitFor();
      }
      for (const [id, caption] of [
        ["saved", /leads term 2/],
        ["told", /still a majority/],
        ["rule", /stayed whole/],
      ] as const) {
        const figure = page.locator(`#${id}`);
        await figure.scrollIntoViewIfNeeded();
        await figure.getByRole("slider").press("End");
        await figure.locator("figcaption").getByText(caption).waitFor();
      }
    }),
  having("programs/snippets.html"),
);

keepsWorking(
  "an author's page has a figure's stepper, a job that the reader edits, and moves by hand",
  (release) =>
    visit(release, {}, async (page) => {
      await page.goto(`${site.address}tutorial.html`);
      const figure = page.locator("#stepped");
      const caption = (text: string) =>
        figure.locator("figcaption").getByText(text).filter({ visible: true }).waitFor();
      await caption("Another server has taken over.");
      await figure.getByRole("button", { name: "Back" }).click();
      await caption("S1 has won.");
      await page.getByRole("link", { name: "One back" }).click();
      await caption("Nobody leads.");
      await page.getByRole("link", { name: "one on" }).click();
      await caption("S1 has won.");

      const job = page.locator("#coldest");
      await outputOf(job, /oslo\s+-9/);
      await field(job, "january").fill("oslo,-20");
      await job.evaluate((element) => (element as unknown as Cluster).do("run"));
      await outputOf(job, /oslo\s+-20/);

      const moves = page.locator("#moves");
      await moves.scrollIntoViewIfNeeded();
      await moves.getByRole("button", { name: "Deliver all" }).click();
      await moves.getByRole("button", { name: /^S1, leader/ }).waitFor();
    }),
  having("programs/tutorial.html"),
);

/** What an element of lessons.html has told and offered its author. */
interface Narrated {
  /** The parts that the author's style sheet reaches. */
  readonly parts: string[];
  /** For each stop, the details of the latest events, by their types. */
  readonly stops: object[];
}

/** The outline that lessons.html gives to each part. */
const OUTLINES: Record<string, string> = {
  stage: "rgb(0, 1, 0)",
  story: "rgb(0, 2, 0)",
  controls: "rgb(0, 3, 0)",
  panel: "rgb(0, 4, 0)",
};

async function expectParts(element: Locator, parts: readonly string[]): Promise<void> {
  for (const part of parts) {
    const styled = element.locator(`[part~=${part}]`).first();
    expect(await styled.evaluate((one) => getComputedStyle(one).outlineColor), part).toBe(OUTLINES[part]);
  }
}

// The narration and the layout of our stories may change, so neither is compared.
keepsWorking(
  "an author's page has a lesson, a card of the tour and stepped figures, with their stops, events and parts",
  (release) =>
    visit(release, {}, async (page) => {
      await page.goto(`${site.address}lessons.html`);
      const elements = some(Object.entries(release.json<Record<string, Narrated>>("programs/lessons.json")));
      for (const [id, { parts, stops }] of elements) {
        const element = page.locator(`#${id}`);
        const expectStop = (stop: number) =>
          expect
            .poll(() => page.evaluate(`heard["${id}"]`), { timeout: 60_000, message: `stop ${stop} of ${id}` })
            .toMatchObject(stops[stop - 1] ?? expect.unreachable());
        const send = (command: string) =>
          element.evaluate((one, text) => (one as unknown as Cluster).do(text), command);

        await element.scrollIntoViewIfNeeded();
        await expectStop(1);
        await expectParts(element, parts);
        for (let stop = 2; stop <= stops.length; stop++) {
          await send(`beat ${stop}`);
          await expectStop(stop);
        }
      }
    }),
  having("programs/lessons.html"),
);

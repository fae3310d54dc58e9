// The snippets and figures that authors pasted into their pages with a release, with today's element.

import { expect } from "vitest";
import { having, stillOpens } from "./releases.js";
import { site, visit } from "./site.js";

stillOpens(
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
  having("pages/figures.html"),
);

stillOpens(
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
  having("pages/snippets.html"),
);

// The entries of the logs, in fonts of other widths. www/test/entry-label.test.ts has what they say in each room.

import type { Page } from "playwright-core";
import { expect } from "vitest";
import { ServiceRun } from "./support/service-run.js";
import { cases, test } from "./support/visit.js";

const WIDTHS = cases([360, 1024, 1366], [390, 620, 821, 1100, 1240, 1440, 1920]);
/** The width of the monospace font, in percent of the usual one. */
const FONTS = cases([120], [80]);

/** Returns a run whose logs have an entry with a long key, and a retry that is logged twice. */
const retried = (): ServiceRun => new ServiceRun().put("a b", "1").put("x", "2").loseReply().answered().wait(100);
const inRaft = async (run: ServiceRun) => (await run.link()).replace("view=service", "place=raft&view=ring");

const LINKS: Record<string, () => Promise<string>> = {
  Raft: () => inRaft(retried()),
  "Raft by hand": () => inRaft(retried().act({ do: "by-hand", on: true })),
  "Key/value": () => retried().link(),
  "Figure 7": async () => "#story=raft/figure-7&stop=5",
};

/** Runs in the page. It gives the first named font of `--mono` another width. */
function replaceFont(percent: number): void {
  const installed = ["DejaVu Sans Mono", "Liberation Mono", "Menlo", "Consolas"].map((name) => `local("${name}")`);
  const descriptors = { sizeAdjust: `${percent}%` } as FontFaceDescriptors;
  const font = new FontFace("SF Mono", installed.join(", "), descriptors);
  document.fonts.add(font);
  void font.load();
}

/** Returns the texts of the cells that lack their term, or have a text that is cut off or sticks out. */
const faultyCells = (page: Page): Promise<string[]> =>
  page.locator(":is(.entry, foreignObject) > .log-cell").evaluateAll((cells) => {
    const isWhole = (text: Element, cell: DOMRect): boolean => {
      const { left, right } = text.getBoundingClientRect();
      return left >= cell.left && right <= cell.right && text.scrollWidth <= text.clientWidth + 1;
    };
    const isSound = (cell: Element): boolean => {
      const hasTerm = /^(term |t)?\d/.test(cell.querySelector("b")?.textContent ?? "");
      return hasTerm && [...cell.children].every((text) => isWhole(text, cell.getBoundingClientRect()));
    };
    return cells.length === 0
      ? ["no entries"]
      : cells.filter((cell) => !isSound(cell)).map((cell) => `${cell.textContent}`);
  });

for (const percent of FONTS) {
  for (const [name, link] of Object.entries(LINKS)) {
    test(`${name}: with a font of ${percent} %, every entry has its term`, async ({ arrive }) => {
      const page = await arrive({ hash: await link(), size: "laptop" });
      await page.locator(".entry").first().waitFor();
      await page.addInitScript(replaceFont, percent);
      await page.reload();
      await page.locator(".entry").first().waitFor();
      expect(await page.evaluate(() => [...document.fonts].map(({ status }) => status))).toEqual(["loaded"]);

      for (const width of WIDTHS) {
        await page.setViewportSize({ width, height: 700 });
        await expect.poll(() => faultyCells(page), { message: `at ${width} px` }).toEqual([]);
      }
    });
  }
}

test("the commands of a tester are not drawn as a repeated request", async ({ arrive }) => {
  const page = await arrive({ hash: "#story=raft/figure-8-d&view=ring" });
  const logs = page.locator("sb-log-grid");
  await logs.getByText("term 2").filter({ visible: true }).first().waitFor();
  expect(await logs.getByText(/#0|operation 0/).count()).toBe(0);
});

// What must hold however the page looks: one walk through every panel, menu, dialog and state at each size, whose
// findings the tests below read. everywhere.test.ts checks how each address opens, and that these checks can fail.

import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { encoded } from "./support/code.js";
import { inventory } from "./support/inventory.js";
import { Lab, until } from "./support/lab.js";
import { misplaced } from "./support/misplaced.js";
import { everyState } from "./support/states.js";
import { cases, EVERY_SIZE, SIZES, test, visits } from "./support/visit.js";

/** The smallest button, list, text area or tab: WCAG 2.2's 24 pixels with a mouse, the page's own 44 with a finger. */
const SMALLEST = { desk: 24, phone: 44 } as const;

test("the navigation and the details are in sight on a small laptop, and the inspector on a phone", async ({
  arrive,
}) => {
  const page = await arrive({ size: "laptop" });
  await Lab.at(page);
  const links = page.getByRole("banner").getByRole("link");
  const details = page.getByRole("group", { name: "Details" }).getByRole("button");
  await details.first().waitFor();
  for (const one of await links.or(details).all()) await inSight(page, one);
  // The header is one row, here and on a larger screen.
  for (const size of [SIZES.laptop, SIZES.desk]) {
    await page.setViewportSize(size);
    expect((await page.getByRole("banner").boundingBox())?.height).toBeLessThan(60);
  }
  const phone = await Lab.at(await arrive({ size: "phone" }));
  await phone.server("S1").click();
  await inSight(phone.page, phone.page.getByRole("region", { name: "Inspector" }).getByRole("heading"));
  await inSight(phone.page, phone.server("S1"));
});

test("logs of thousands of entries have room on the stage", async ({ arrive }) => {
  const load = { do: "load", client: 5, every: 5_000, keys: 5, writes: 1000 };
  const acts = [{ at: 700_000, after: 1_000_000, act: load }];
  const run = { splitbrain: 2, config: { clients: 2 }, acts, saved: { at: 58_000_000, step: 1_000_000 } };
  const hash = `#run=${await encoded(JSON.stringify(run))}`;
  const page = await arrive({ hash });
  const lab = await Lab.at(page);
  await lab.leader((leader) => leader.log >= 1000);
  await until(
    () => page.getByRole("progressbar").count(),
    (n) => n === 0,
    "the run is at its moment",
  );
  for (const size of [SIZES.desk, SIZES.laptop]) {
    await page.setViewportSize(size);
    await lab.rests();
    expect(await misplaced(page)).toEqual([]);
    // What a server shows on its body stays within it.
    for (const server of await lab.stage.locator("g.server").all()) {
      const body = await server.locator("circle.body").boundingBox();
      const widths = await server
        .locator("text")
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().width));
      expect(widths).not.toEqual([]);
      expect(Math.max(...widths)).toBeLessThan(body?.width ?? 0);
    }
  }
});

test("a story about a job shows its workers, and its records, and no idle server", async ({ arrive }) => {
  const page = await arrive({ hash: "#learn" });
  const lab = new Lab(page);
  await lab.openStory("A job survives a crashed worker");
  for (const size of Object.values(SIZES)) {
    await page.setViewportSize(size);
    await lab.stage.getByRole("button", { name: /^W1, worker/ }).waitFor();
    await lab.rests();
    await page.getByRole("group", { name: "Data flow" }).getByRole("group", { name: "split 2" }).waitFor();
    expect(await lab.stage.getByRole("button", { name: /^S1/ }).count()).toBe(0);
    expect(await misplaced(page)).toEqual([]);
  }
});

async function inSight(page: Page, what: Locator) {
  const box = await what.boundingBox();
  const { width, height } = page.viewportSize() ?? { width: 0, height: 0 };
  const isInside = box && box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height;
  expect(isInside, `${await what.textContent()} is at ${JSON.stringify(box)}`).toBe(true);
}

for (const size of EVERY_SIZE) {
  describe(size, () => {
    const found = {
      barriers: new Set<string>(),
      misplaced: new Set<string>(),
      moving: new Set<string>(),
      nameless: new Set<string>(),
      small: new Set<string>(),
    };
    // A theme changes only colours, and both sizes have the same ones. So each size has one theme. The proofs do not
    // rely on that.
    const themes = size === "desk" ? cases(["light"], ["dark"]) : cases(["dark"], ["light"]);
    const states: string[] = [];
    const { arrive, leave } = visits();

    beforeAll(async () => {
      const page = await arrive({ size, colorScheme: themes[0], reducedMotion: "reduce" });
      await everyState(await Lab.paused(page), async (state) => {
        states.push(state);
        const moving = await page.evaluate(() => document.getAnimations().map((one) => one.constructor.name));
        for (const one of moving) found.moving.add(`${state}: ${one}`);
        for (const colorScheme of themes) {
          await page.emulateMedia({ colorScheme });
          const where = `${state}, ${colorScheme}`;
          for (const one of await misplaced(page)) found.misplaced.add(`${where}: ${one}`);
          for (const one of await barriers(page)) found.barriers.add(`${where}: ${one}`);
        }
        for (const one of await inventory(page)) {
          const where = `${state}: ${one.name} ${one.width}×${one.height} ${one.markup}`;
          if (one.name === "" || !one.explained) found.nameless.add(where);
          if (one.target && Math.min(one.height, size === "phone" ? one.height : one.width) < SMALLEST[size])
            found.small.add(where);
        }
      });
    }, 900_000);

    afterAll(() => leave());

    test("every state was looked at", () => {
      expect(states).toContain("a job's output");
    });

    test("with reduced motion nothing of the page's own moves", () => {
      expect([...found.moving]).toEqual([]);
    });

    test("axe finds nothing serious or critical", () => {
      expect([...found.barriers]).toEqual([]);
    });

    test("no text is cut off, no labels and no controls overlap, nothing is wider than the window", () => {
      expect([...found.misplaced]).toEqual([]);
    });

    test("every control has a name and says more when asked", () => {
      expect([...found.nameless]).toEqual([]);
    });

    test("every control is large enough to hit", () => {
      expect([...found.small]).toEqual([]);
    });
  });
}

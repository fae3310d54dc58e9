// Present and the lessons enlarge their screen with CSS `zoom`, under which browsers measure boxes in different ways.
// Clicks must land where they are made in Chromium, Firefox and WebKit. The Copy buttons must copy there too.
// Screenshots go to target/browsers.

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { serve } from "../../tools/serve.mjs";
import { BROWSERS } from "./drivers.mjs";
import { Visitor } from "./visitor.mjs";

const PICTURES = new URL("../../target/browsers/", import.meta.url);
/** The greatest distance between a server and its menu, in pixels. */
const MAX_GAP = 30;

/** @type {Record<string, (visitor: Visitor) => Promise<void>>} */
const VISITS = {
  async "a line through the presented ring cuts links"(visitor) {
    await visitor.open("#raft");
    await present(visitor);
    await assertSharp(visitor);

    // The line begins above S5, and ends between S4 and S3.
    const [top, bottom, left] = [await server(visitor, 1), await server(visitor, 4), await server(visitor, 5)];
    await visitor.driver.drag({ x: left.x, y: top.y }, { x: top.x, y: bottom.y + 30 });
    await visitor.find("button", /^Heal/);
  },
  async "a presented server has its moves beside it"(visitor) {
    await visitor.open("#raft");
    await visitor.click(".by-hand-switch");
    await visitor.find("sb-server-rows");
    await present(visitor);
    const clicked = await server(visitor, 3);
    await visitor.driver.click(clicked.x, clicked.y);

    const gap = gapBetween(clicked, await visitor.find('[aria-label="Moves of S3"]'));
    assert.ok(gap > -MAX_GAP && gap < MAX_GAP, `The menu is ${gap} pixels from S3.`);
    await visitor.click(".menu button", /^Time/);
    await visitor.find("g:has(> title)", /^S3, .*candidate/);
  },
  async "a lesson takes the answer to its question"(visitor) {
    await visitor.open("#learn/write");
    await visitor.click("button", /^Begin with an example$/);
    await visitor.click("button", /^Run the story$/);
    await visitor.click("label", /Yes, because four of five/);
    await assertSharp(visitor);
    await visitor.click("button.primary", /^See what happens/);
    await visitor.find("*", /A candidate needs three votes/);
  },
  async "the story editor copies its link and its snippet"(visitor) {
    await visitor.open("#learn/write");
    await visitor.click("button", /^Begin with an example$/);
    await visitor.find(".cm-line", /^title Who/);
    await visitor.click("button", /^Copy link$/);
    await visitor.find("[role=status]", /^The link to your story is copied/);
    await visitor.click("button", /^Copy snippet$/);
    await visitor.find("[role=status]", /^Copied\./);
  },
  async "Share copies a card as a link, a snippet and a frame"(visitor) {
    await visitor.open("#raft/show/election/5");
    await visitor.find("sb-stepper");
    await visitor.click("button", /^Share$/);
    await visitor.click("button", /^Copy link$/);
    await visitor.find("[role=status]", /^Copied\./);
    await visitor.click("[role=tab]", /^Figure$/);
    await visitor.find("figcaption", /^The problem/);
    await visitor.click("button", /^Copy snippet$/);
    await visitor.find("[role=status]", /^Copied\./);
    await visitor.click("button", /^Copy as a frame$/);
    await visitor.find("[role=status]", /^Frame copied\./);
  },
};

/** @param {Visitor} visitor */
async function present(visitor) {
  await server(visitor, 1);
  await visitor.click("button", /^Present$/);
  await visitor.find("button", /^Esc leaves$/);
}

/** Finds a server in the ring once it has stopped moving, because a browser takes its time to fill the screen. */
async function server(/** @type {Visitor} */ visitor, /** @type {number} */ number) {
  return visitor.findAtRest("[data-node]:has(> title)", new RegExp(`^S${number},`));
}

/** Returns the distance between the edges of two boxes, which is negative if they overlap. */
function gapBetween(one, other) {
  const across = Math.abs(one.x - other.x) - (one.width + other.width) / 2;
  const down = Math.abs(one.y - other.y) - (one.height + other.height) / 2;
  return Math.round(Math.max(across, down));
}

/** Asserts that the ring's canvas has a pixel for each pixel that it covers. */
async function assertSharp(/** @type {Visitor} */ visitor) {
  const { width, columns } = await visitor.findAtRest("svg + canvas");
  assert.ok(Math.abs(columns - width) < 3, `The canvas has ${columns} pixels for a width of ${width}.`);
}

const site = await serve(fileURLToPath(new URL("../../www/dist", import.meta.url)), 0);
after(() => site.close());
mkdirSync(PICTURES, { recursive: true });

for (const [browser, start] of Object.entries(BROWSERS))
  test(browser, async (t) => {
    const driver = await start();
    t.after(() => driver.close());
    for (const [title, visit] of Object.entries(VISITS))
      await t.test(title, async () => {
        const picture = new URL(`${browser}-${title.replaceAll(" ", "-")}.png`, PICTURES);
        await visit(new Visitor(driver, site.address)).finally(async () =>
          writeFileSync(picture, await driver.screenshot()),
        );
      });
  });

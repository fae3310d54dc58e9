// Visits every place, view, lesson and challenge by its address, at several sizes. The addresses come from the page's
// own tables.

import type { Locator, Page } from "playwright-core";
import { expect, inject } from "vitest";
import challenges from "../../core/example-protocols/challenges/challenges.json";
import examples from "../../core/example-protocols/index.json";
import { addressOf, hasRun, PICTURE_IDS, PLACES, type PlaceId, routeOf } from "../../www/src/model/places.js";
import { barriers } from "./support/accessibility.js";
import { coveredNodes } from "./support/covered.js";
import { Lab, type Listing, until } from "./support/lab.js";
import { misplaced } from "./support/misplaced.js";
import { cases, test } from "./support/visit.js";

/** What this test reads of the element `sb-page`. */
interface Frame {
  route: object | null;
  connection: { notice: { kind: string } | null };
  workspace: {
    opener: { isOpening: boolean };
    pictures: { shown: string };
    connection: { view: object | null; playing: boolean; pause(): void };
  } | null;
}

const PLACE_IDS = Object.keys(PLACES) as PlaceId[];
const PLACES_AND_VIEWS = PLACE_IDS.flatMap((place) => [
  addressOf({ place }),
  ...(hasRun(place) && place !== "lesson" ? PICTURE_IDS.map((picture) => addressOf({ place, picture })) : []),
]);

/** An address, and what decides its layout. */
type Stop = readonly [address: string, layout: string];

const PROTOCOLS: Stop[] = [
  ...examples.map(({ name, nodes }): Stop => [`#protocol=${name}`, `an example of ${nodes} nodes`]),
  ["#protocol=new", "a new protocol"],
  ...challenges.map(({ name }): Stop => [`#protocol=challenge/${name}`, "a challenge"]),
];

/** The lines of a story that choose its kinds of node and its panel. */
const LAYOUT = /^(workers|protocol|replicas|participants|spares|panel \S+)/gm;
const storyStop = ({ name, text }: Listing["stories"][number]): Stop => [
  `#story=${name}`,
  [name.split("/")[0], ...(text.match(LAYOUT) ?? []).slice(0, 1)].join(),
];

/** Returns one address of each layout. The proofs visit them all. */
const toVisit = (stops: Stop[]): string[] =>
  inject("proofs")
    ? stops.map(([address]) => address)
    : [...new Map(stops.map(([address, layout]) => [layout, address])).values()];

/** Changes the address, and waits until its place is drawn whole and paused. Returns its view; null for a full page. */
async function open(page: Page, address: string): Promise<string | null> {
  await page.evaluate((hash) => {
    location.hash = hash;
  }, address);
  const missing = async (frame: Element, wanted: object) => {
    const { route, workspace } = frame as unknown as Frame;
    const sorted = (value: object | null) => JSON.stringify(Object.entries(value ?? {}).sort());
    if (sorted(route) !== sorted(wanted)) return "the place";
    if (workspace && (workspace.opener.isOpening || !workspace.connection.view)) return "the run";
    if (workspace?.connection.playing) workspace.connection.pause();
    const within = (root: ParentNode): Element[] =>
      [...root.querySelectorAll("*")].flatMap((one) => [one, ...(one.shadowRoot ? within(one.shadowRoot) : [])]);
    await globalThis.splitbrainClock?.idle();
    const all = within(document);
    const content = all.find((one) => one.matches(workspace ? ".main .picture" : "main"));
    if (!content?.firstElementChild?.shadowRoot) return "the content";
    return all.find((one) => one.matches(".layout :not(:defined)"))?.localName ?? null;
  };
  const frame = page.locator("sb-page");
  await until(
    () => frame.evaluate(missing, routeOf(address) ?? {}),
    (part) => part === null,
    `“${address}” is drawn`,
  );
  return frame.evaluate((one) => (one as unknown as Frame).workspace?.pictures.shown ?? null);
}

async function faultsOf(page: Page, withAxe: boolean): Promise<string[]> {
  const { faults } = await coveredNodes(page);
  return [...faults, ...(await misplaced(page)), ...(withAxe ? await barriers(page) : [])];
}

/** Visits each address, and lists what is wrong there. */
async function walk(page: Page, addresses: readonly string[], withAxe: boolean): Promise<string[]> {
  const found: string[] = [];
  const seen = new Set<string>();
  for (const address of addresses) {
    const picture = await open(page, address);
    // Several addresses lead to the usual view of a place: its own, that view's, and that of a view which the place
    // lacks.
    const route = routeOf(address);
    const shown = [route?.place, route?.link, picture].join();
    if (seen.has(shown)) continue;
    seen.add(shown);
    if (picture === "ring" || picture === "service") await page.locator("[data-node]").first().waitFor();
    if (address.startsWith("#story=")) await new Lab(page).story.waitFor();
    const hasFailed = await page
      .locator("sb-page")
      .evaluate((one) => (one as unknown as Frame).connection.notice?.kind === "error");
    const faults = [...(hasFailed ? ["it opens with an error"] : []), ...(await faultsOf(page, withAxe))];
    found.push(...faults.map((fault) => `${address || "home"}: ${fault}`));
  }
  return found;
}

const sizes = cases(["laptop", "phone"], ["desk"]);
for (const [turn, size] of sizes.entries()) {
  // `make test-all` opens a story or a protocol at one size only. The proofs use all three.
  const inTurn = (_: string, index: number) => inject("proofs") || index % sizes.length === turn;

  test(`every place, view, story and protocol fits the window, shows its nodes and has no barriers (${size})`, {
    timeout: 900_000,
  }, async ({ arrive }) => {
    const page = await arrive({ size, hash: "", reducedMotion: "reduce" });
    const lab = await Lab.paused(page);
    const stories = (await lab.listing()).stories.map(storyStop);
    expect(stories.length).toBeGreaterThan(50);
    // axe is the slowest check. Outside the proofs it runs on the laptop, and appearance.test.ts runs it on a phone.
    const withAxe = size !== "phone" || inject("proofs");
    const found = [
      ...(await walk(page, PLACES_AND_VIEWS, withAxe)),
      ...(await walk(page, toVisit([...PROTOCOLS, ...stories]).filter(inTurn), withAxe)),
    ];
    expect(found.join("\n")).toBe("");
  });
}

test("each kind of fault is found when it is planted", async ({ arrive }) => {
  const page = await arrive({ size: "laptop", reducedMotion: "reduce" });
  const lab = await Lab.paused(page);
  const inject = async (locator: Locator, css: string, expected: RegExp, withAxe = false) => {
    const setStyle = (one: HTMLElement, text: string) => {
      const before = one.style.cssText;
      one.style.cssText = text;
      return before;
    };
    const before = await locator.evaluate(setStyle, css);
    expect((await faultsOf(page, withAxe)).join("\n")).toMatch(expected);
    await locator.evaluate(setStyle, before);
  };
  const heading = page.getByRole("heading", { level: 1 });
  const cover = "position:fixed;inset:0;z-index:9;background:white;pointer-events:none";
  expect((await coveredNodes(page)).count).toBeGreaterThanOrEqual(5);
  await inject(page.locator("sb-page"), "width:1600px", /the page is 1600 wide/);
  await inject(lab.button("New run"), "width:30px;overflow:hidden;white-space:nowrap", /is cut off by button/);
  await inject(lab.button("Share"), "transform:translateX(40px)", /Share.* overlap/);
  await inject(lab.button("New run"), cover, /“S1, .*” is under button/);
  await inject(page.locator("sb-fault-bar"), cover, /“S1, .*” is under sb-fault-bar/);
  await inject(lab.server("S1"), "transform:translateY(-120px)", /“S1, .*” is outside the picture/);
  await inject(heading, "color:#ddd", /color-contrast/, true);
  expect(await faultsOf(page, false)).toEqual([]);

  await open(page, "#kv");
  await inject(lab.button("New run"), cover, /“S1, .*” is under button/);
});

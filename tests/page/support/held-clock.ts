// Holds the clock of the pages under test. Their time passes only while a test waits for something, and a test acts and
// reads only when nothing is pending. Playwright has no hook for that, so this file wraps its methods.

import type { BrowserContext, Locator, Page } from "playwright-core";
import { FRAME_MS, installClock } from "./test-clock.js";

/** How long the page may take to show something on a busy machine, in milliseconds. */
const TIMEOUT = 60_000;
/** How long pending work may take on a busy machine, in milliseconds. */
const MAX_WORK_MS = 120_000;
/**
 * A wait looks after every frame at first. After each `POLLS_PER_STRIDE` looks it skips one frame more, up to
 * `MAX_STRIDE`.
 */
const POLLS_PER_STRIDE = 2;
const MAX_STRIDE = 8;
/**
 * The pause between two looks at a page that runs in real time, in milliseconds. A search by role costs the page
 * about 5.
 */
const REAL_PAUSE = 50;

const held = new Set<BrowserContext>();
/** The pages that were idle when they were last asked. Any action empties this set. */
const knownIdle = new Set<Page>();

const isHeld = (page: Page) => held.has(page.context());
const heldPages = () => [...held].flatMap((context) => context.pages());
const realSleep = (ms: number) => new Promise((done) => setTimeout(done, ms));

/** Gives the pages of a browser profile the test's clock. With `realTime` it is not held, and only `idle` uses it. */
export async function useTestClock(context: BrowserContext, { realTime = false } = {}): Promise<void> {
  await context.addInitScript(installClock, { isHeld: !realTime, frameMs: FRAME_MS });
  if (realTime) return;
  held.add(context);
  context.on("close", () => held.delete(context));
  context.once("page", wrapPlaywright);
}

/**
 * Waits until what `read` returns satisfies `wanted`, and returns it. Meanwhile the held pages advance in fixed frames.
 * Long work, such as a search, postpones the timeout by up to `MAX_WORK_MS`.
 */
export async function until<T>(
  read: () => Promise<T>,
  wanted: (value: T) => boolean,
  description: string,
  timeout = TIMEOUT,
): Promise<T> {
  const began = Date.now();
  let end = began + timeout;
  await Promise.all(heldPages().map(ready));
  let framesLeft = timeout / FRAME_MS;
  for (let polls = 0; ; polls++) {
    const value = await read();
    if (wanted(value)) return value;
    // A busy machine needs more real time for the same frames.
    if (Date.now() > end && framesLeft <= 0)
      throw new Error(`It did not happen that ${description}; last seen: ${JSON.stringify(value)}`);
    const stride = Math.min(MAX_STRIDE, 1 + Math.floor(polls / POLLS_PER_STRIDE));
    framesLeft -= stride;
    await (heldPages().length > 0 ? advance(stride) : realSleep(REAL_PAUSE));
    const hasLongWork = heldPages().some((page) => !knownIdle.has(page));
    if (hasLongWork) end = Math.min(Date.now(), began + MAX_WORK_MS) + timeout;
  }
}

/** Lets at least `ms` of the page's time pass, for a claim that something does not happen. */
export async function letTimePass(ms: number): Promise<void> {
  if (heldPages().length === 0) await realSleep(ms);
  else for (let passed = 0; passed < ms; passed += FRAME_MS) await advance(1);
}

/** Waits until the page has nothing pending, not even long work such as a search. No time passes on a held clock. */
export async function idle(page: Page): Promise<void> {
  if (!knownIdle.has(page)) await askClock(page, "idle");
}

/** Waits until the page has nothing pending, except long work that shows its progress. */
async function ready(page: Page): Promise<void> {
  if (!knownIdle.has(page)) await askClock(page, "ready");
}

const advance = (frames: number) => Promise.all(heldPages().map((page) => askClock(page, "advance", frames)));

async function askClock(page: Page, method: "idle" | "ready" | "advance", frames = 0): Promise<void> {
  knownIdle.delete(page);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error("The page's pending work does not end")), MAX_WORK_MS);
  });
  try {
    // The methods of a frame are not wrapped.
    const answer = page
      .mainFrame()
      .evaluate(async ([method, frames]) => globalThis.splitbrainClock?.[method](frames), [method, frames] as const);
    const hasLongWork = (await Promise.race([answer, late])) === false;
    if (isHeld(page) && !hasLongWork) knownIdle.add(page);
  } catch (error) {
    if (page.isClosed()) return;
    if (!String(error).includes("Execution context was destroyed")) throw error;
    await page.waitForLoadState();
    await askClock(page, "ready");
  } finally {
    clearTimeout(timer);
  }
}

// ── Playwright's methods ───────────────────────────────────────────────────────────────────────────────────────

type Need = "nothing" | "attached" | "visible" | "enabled";
interface Options {
  force?: boolean;
  timeout?: number;
}

/** The methods of a locator, by what Playwright waits for before it goes on. */
const READS: Partial<Record<Need, (keyof Locator)[]>> = {
  nothing: ["count", "isVisible", "isHidden", "allTextContents", "allInnerTexts"],
  attached: [
    "textContent",
    "innerText",
    "innerHTML",
    "inputValue",
    "getAttribute",
    "isChecked",
    "isDisabled",
    "isEnabled",
    "boundingBox",
    "ariaSnapshot",
  ],
};
const ACTIONS: Record<Need, (keyof Locator)[]> = {
  nothing: ["evaluateAll"],
  attached: [
    "evaluate",
    "evaluateHandle",
    "press",
    "pressSequentially",
    "focus",
    "blur",
    "dispatchEvent",
    "setInputFiles",
  ],
  visible: ["hover", "dragTo", "scrollIntoViewIfNeeded", "screenshot"],
  enabled: ["click", "dblclick", "tap", "fill", "check", "uncheck", "selectOption"],
};
const PAGE_ACTIONS: (keyof Page)[] = [
  "goto",
  "reload",
  "goBack",
  "goForward",
  "evaluate",
  "evaluateHandle",
  "setViewportSize",
  "emulateMedia",
  "screenshot",
  "title",
];

const ENABLED = ":scope:visible:not(:disabled, [aria-disabled=true])";
const STATE_CHECKS = {
  attached: async (locator: Locator) => (await locator.count()) > 0,
  detached: async (locator: Locator) => (await locator.count()) === 0,
  visible: (locator: Locator) => locator.isVisible(),
  hidden: (locator: Locator) => locator.isHidden(),
  enabled: async (locator: Locator) => (await locator.locator(ENABLED).count()) > 0,
};

async function waitFor(locator: Locator, state: keyof typeof STATE_CHECKS, timeout?: number): Promise<void> {
  await until(() => STATE_CHECKS[state](locator), Boolean, `${locator} is ${state}`, timeout);
}

/** Replaces a method, for held pages only. `replacement` gets the call of the original. */
function wrap<T extends object>(
  sample: T,
  name: keyof T,
  pageOf: (target: T) => Page | undefined,
  replacement: (target: T, original: () => Promise<unknown>, options: Options) => Promise<unknown>,
) {
  const prototype = Object.getPrototypeOf(sample);
  const method = prototype[name];
  prototype[name] = function (this: T, ...args: unknown[]) {
    const original = () => Reflect.apply(method, this, args) as Promise<unknown>;
    const page = pageOf(this);
    return page && isHeld(page) ? replacement(this, original, Object(args.at(-1))) : original();
  };
}

let isWrapped = false;

function wrapPlaywright(sample: Page): void {
  if (isWrapped) return;
  isWrapped = true;

  const locator = sample.locator("html");
  const pageOfLocator = (target: Locator) => target.page();
  for (const table of [READS, ACTIONS])
    for (const [need, names] of Object.entries(table) as [Need, (keyof Locator)[]][])
      for (const name of names)
        wrap(locator, name, pageOfLocator, async (target, original, { force, timeout }) => {
          if (need === "nothing") await ready(target.page());
          else await waitFor(target, force ? "attached" : need, timeout);
          return table === READS ? original() : act(original);
        });
  wrap(locator, "waitFor", pageOfLocator, (target, _, options) => {
    const { state = "visible", timeout } = options as NonNullable<Parameters<Locator["waitFor"]>[0]>;
    return waitFor(target, state, timeout);
  });

  const actWhenReady = async (_: unknown, original: () => Promise<unknown>) => {
    await Promise.all(heldPages().map(ready));
    return act(original);
  };
  for (const name of PAGE_ACTIONS) wrap(sample, name, (page) => page, actWhenReady);
  const pageOfDevice = (device: object) =>
    heldPages().find((page) => [page.keyboard, page.mouse, page.touchscreen].some((one) => one === device));
  for (const name of ["press", "type", "insertText", "down", "up"] as const)
    wrap(sample.keyboard, name, pageOfDevice, actWhenReady);
  for (const name of ["click", "dblclick", "move", "down", "up", "wheel"] as const)
    wrap(sample.mouse, name, pageOfDevice, actWhenReady);
  wrap(sample.touchscreen, "tap", pageOfDevice, actWhenReady);
}

/** Runs an action, after which any page may have work: an action in one tab can reach another through the storage. */
const act = (original: () => Promise<unknown>) => original().finally(() => knownIdle.clear());

// A visitor with a browser of their own. Whatever a test is about, it fails as well if the page logs an error, breaks
// its content security policy or asks another origin for anything.

import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { test as base, inject } from "vitest";
import { launchChromium } from "../../support/browser.mjs";
import { count } from "../../support/count.mjs";
import { useTestClock } from "./held-clock.js";
import { delayCalls } from "./slow-engine.js";

declare module "vitest" {
  export interface ProvidedContext {
    address: string;
    /** Whether this is `make proofs`, which runs in real time and adds cases. */
    proofs: boolean;
    /** The side that is delayed to find races: `page`, `test` or neither. */
    slow: string;
    /** Programs that mean no good, as web/modules/script/hostile.json lists them. */
    hostile: readonly Hostile[];
    /** A run with a program, recorded natively: tests/jobs/own-program.json. */
    ownProgram: string;
  }
}

export interface Hostile {
  name: string;
  code: string;
  /** `fine` if the job is done after all, else how it fails. */
  ends: string;
  /** The same for a module, which is what the page runs, if that differs. */
  module?: string;
}

export const SIZES = {
  desk: { width: 1440, height: 900 },
  laptop: { width: 1280, height: 720 },
  phone: { width: 390, height: 844 },
} as const;
export type Size = keyof typeof SIZES;
/**
 * Returns the cases of a test that repeats one mechanism: `make test-all` runs `always`, and the proofs add `inProofs`.
 */
export const cases = <const T>(always: readonly T[], inProofs: readonly T[]): T[] => [
  ...always,
  ...(inject("proofs") ? inProofs : []),
];
/** The sizes for a test that makes other claims on a phone than on a desktop. */
export const EVERY_SIZE: ("desk" | "phone")[] = ["desk", "phone"];
/** The sizes for a test of something that works the same on a phone: only `make proofs` repeats it there. */
export const PHONE_IN_PROOFS = cases(["desk"], ["phone"]);
/** The sizes for a test of something that is hardest on a phone: only `make proofs` repeats it on a desktop. */
export const DESKTOP_IN_PROOFS = cases(["phone"], ["desk"]);

export interface Visitor extends Omit<BrowserContextOptions, "viewport"> {
  size?: Size;
  /** What follows the page's address: `#kv`, `#run=…`, or nothing for the first screen. The default is `#raft`. */
  hash?: string;
  /** An error in the console that belongs to what is tested. */
  expectedError?: RegExp;
  /**
   * Whether the page runs on the browser's clock: for a test of motion, or of what happens while a download is stalled.
   */
  realTime?: boolean;
  /** Whether the page must not ask for the extras. */
  withoutExtras?: boolean;
}

const SLOW_MS = 250;

let shared: Promise<Browser> | undefined;

/**
 * Returns the browser of this worker. A browser server for all workers would pass each call and
 * each request of a page through one more process.
 */
export function browser(): Promise<Browser> {
  shared ??= launchChromium({ gpu: false, slowMo: inject("slow") === "test" ? SLOW_MS : 0 });
  return shared;
}

/** Opens the page in a fresh profile, and waits for nothing. */
export type Arrive = (visitor?: Visitor) => Promise<Page>;

export interface Visits {
  arrive: Arrive;
  /**
   * Closes everything; throws if a page complained of something. With a name, keeps pictures of how the pages looked.
   */
  leave: (failed?: string) => Promise<void>;
}

export function visits(): Visits {
  const errors: string[] = [];
  const pages: Page[] = [];
  const home = new URL(inject("address"));
  const arrive: Arrive = async ({
    size = "desk",
    hash = "#raft",
    expectedError,
    realTime,
    withoutExtras,
    ...options
  } = {}) => {
    count("visit");
    const context = await (await browser()).newContext({
      viewport: SIZES[size],
      // The service worker would copy the whole page into each new profile. The tests of use without a network allow
      // it.
      serviceWorkers: "block",
      // The server would compress megabytes of WebAssembly anew for each visit.
      extraHTTPHeaders: { "accept-encoding": "identity" },
      ...options,
    });
    context.setDefaultTimeout(45_000);
    // Without scripts there is no clock to hold.
    const isReal = realTime || inject("proofs") || inject("slow") !== "" || options.javaScriptEnabled === false;
    await useTestClock(context, { realTime: isReal });
    if (inject("slow") === "page") {
      await context.addInitScript(delayCalls, SLOW_MS);
      await context.route("**/assets/*.js", async (route) => {
        await new Promise((done) => setTimeout(done, SLOW_MS));
        await route.fallback();
      });
    }
    await context.addInitScript(() => {
      document.addEventListener("securitypolicyviolation", (event) => {
        console.error(`content security policy: ${event.violatedDirective} refused ${event.blockedURI}`);
      });
    });
    context.on("request", (request) => {
      const url = new URL(request.url());
      const own = url.origin === home.origin || url.protocol === "data:" || url.protocol === "blob:";
      if (!own) errors.push(`left its origin: ${url}`);
      if (withoutExtras && url.pathname.includes("/labs_bg")) errors.push(`asked for ${url}`);
    });
    const page = await context.newPage();
    pages.push(page);
    page.on("pageerror", (error) => errors.push(`error: ${error.stack ?? error.message}`));
    page.on("console", (message) => {
      if (message.type() === "error" && !expectedError?.test(message.text())) errors.push(`console: ${message.text()}`);
    });
    await page.goto(home.href + hash);
    return page;
  };
  const leave = async (failed?: string) => {
    if (failed !== undefined) await keepPictures(pages, failed);
    for (const page of pages) await page.context().close();
    if (errors.length > 0) throw new Error(`The page complained:\n${[...new Set(errors)].slice(0, 3).join("\n")}`);
  };
  return { arrive, leave };
}

export const test = base.extend<{ arrive: Arrive; closeBrowser: undefined }>({
  // Otherwise the browser is killed with its worker, and leaves its profile behind.
  closeBrowser: [
    // biome-ignore lint/correctness/noEmptyPattern: Vitest reads a fixture's dependencies from this pattern.
    async ({}, use) => {
      await use(undefined);
      await (await shared)?.close();
    },
    { scope: "worker", auto: true },
  ],
  arrive: async ({ task }, use) => {
    const { arrive, leave } = visits();
    await use(arrive);
    await leave(task.result?.state === "fail" ? task.name : undefined);
  },
});

/** A test that only `make proofs` runs. It is for a slow variation of a path that another test takes. */
export const proof = test.runIf(inject("proofs"));

/** How the pages looked when a test failed: target/page/*.png. */
async function keepPictures(pages: readonly Page[], name: string) {
  for (const [i, page] of pages.entries()) {
    const file = `${name.replace(/\W+/g, "-")}${i === 0 ? "" : `-${i + 1}`}.png`;
    const path = decodeURIComponent(new URL(`../../../target/page/${file}`, import.meta.url).pathname);
    await page.screenshot({ path, timeout: 5_000 }).catch(() => {});
  }
}

// The laboratory as a page of its own: it gives the element the keys and dropped files, and follows its theme.

import "./embed/split-brain.js";
import type { SplitBrain } from "./embed/split-brain.js";
import "./page.js";
import { clock } from "../engine/clock.js";
import { preloadEngine } from "../engine/preload.js";
import { askToKeepDrafts } from "../ui/drafts/persistence.js";
import { takeDrops } from "./navigation/drops.js";
import { cacheRemainingFiles, registerWorker } from "./offline.js";
import type { Page } from "./page.js";

const CACHE_REST_AFTER_MS = 60_000;

void preloadEngine();
const page = (await (document.querySelector("split-brain") as SplitBrain).start()) as Page;
takeDrops(page);
page.focus({ preventScroll: true });
/** Copies the element's theme to the whole document. */
const copyTheme = () => {
  document.documentElement.dataset.theme = page.theme;
};
new MutationObserver(copyTheme).observe(page, { attributeFilter: ["theme"] });
copyTheme();
// When a button with the focus disappears, the browser gives the focus to the body. The page still gets the keys.
document.body.addEventListener("keydown", (event) => {
  if (event.target !== document.body) return;
  if (!page.dispatchEvent(new KeyboardEvent(event.type, event))) event.preventDefault();
});

askToKeepDrafts();

// The service worker fetches files too, so it starts only once the first cluster is shown.
const hasWorker = page.started.then(() => registerWorker(new URL(".", location.href))).catch(() => false);
// A visit without a click or key caches only the first load.
for (const touch of ["pointerdown", "keydown"])
  window.addEventListener(touch, () => void cacheRemainingFilesLater(), { once: true });

/**
 * Has the service worker cache the files that the first load did not need, such as the editor, for use offline. They are
 * as large as the engine, so they wait until the visitor's first job or demonstration has had the line to itself, or
 * until the visitor leaves the tab.
 */
async function cacheRemainingFilesLater(): Promise<void> {
  await new Promise<void>((resolve) => {
    clock.after(CACHE_REST_AFTER_MS, resolve);
    document.addEventListener("visibilitychange", () => resolve(), { once: true });
  });
  if (await hasWorker) await cacheRemainingFiles();
}

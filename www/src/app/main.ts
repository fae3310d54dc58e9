// The laboratory as a page of its own: it gives the element the keys and dropped files, and follows its theme.

import "./embed/split-brain.js";
import type { SplitBrain } from "./embed/split-brain.js";
import "./page.js";
import { useFirstModule } from "../engine/modules.js";
import { takeDrops } from "./navigation/drops.js";
import type { Page } from "./page.js";

useFirstModule();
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

// After the first visit the page needs no network. The service worker fetches files too, so it starts only once the
// first cluster is shown. While developing, a kept file would only mislead.
if (import.meta.env.PROD && "serviceWorker" in navigator) {
  void page.started.then(() => navigator.serviceWorker.register("./offline.js")).catch(() => {});
  /**
   * Tells the service worker to cache the files that the first load did not need, such as the editor, for use offline.
   */
  const cacheRemainingFiles = async () => (await navigator.serviceWorker.ready).active?.postMessage("keep the rest");
  // The editor is cached at the first click or key, so that a visit without any costs less.
  for (const touch of ["pointerdown", "keydown"])
    window.addEventListener(touch, () => void cacheRemainingFiles(), { once: true });
}

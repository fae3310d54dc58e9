// The laboratory as a page of its own: it opens the link in the address, gives the element the keys and follows its theme.

import "./embed/split-brain.js";
import type { SplitBrain } from "./embed/split-brain.js";
import "./page.js";
import { isLogs } from "../model/fragments.js";
import { isLink } from "./shell/address.js";
import { takeDrops } from "./shell/page-drops.js";

const cluster = document.querySelector("split-brain") as SplitBrain;
/** Opens the run, the story or the protocol in the URL fragment, if there is one. */
const openFragment = () => {
  // The page changes the address too, so this one may be the same as the last that was opened.
  cluster.removeAttribute("story");
  if (isLink(location.hash)) cluster.setAttribute("story", location.hash);
};
openFragment();
window.addEventListener("hashchange", openFragment);

const page = await cluster.start();
takeDrops(page);
/** Shows the logs of the user's servers while the address names them. */
const followLogs = () => (isLogs(location.hash) ? void page.logs.open() : page.logs.close());
followLogs();
window.addEventListener("hashchange", followLogs);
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

// After the first visit the page needs no network. The service worker fetches files too, so it starts only once the first cluster is
// shown. While developing, a kept file would only mislead.
if (import.meta.env.PROD && "serviceWorker" in navigator) {
  void page.started.then(() => navigator.serviceWorker.register("./offline.js")).catch(() => {});
  /** Tells the service worker to cache the files that the first load did not need, such as the editor, for use offline. */
  const cacheRemainingFiles = async () => (await navigator.serviceWorker.ready).active?.postMessage("keep the rest");
  // The editor is cached at the first click or key, so that a visit without any costs less.
  for (const touch of ["pointerdown", "keydown"])
    window.addEventListener(touch, () => void cacheRemainingFiles(), { once: true });
}

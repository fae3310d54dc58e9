// The tutorials: pages of ours that use the element as the pages of others do. After the first visit they need no
// network either.

import "./splitbrain.js";
import "./navigation/tutorial-bar.js";
import { preloadEngine } from "../engine/preload.js";

const preloaded = preloadEngine();

if (import.meta.env.PROD && "serviceWorker" in navigator) {
  // The service worker starts after that download, so that it finds the engine in the browser's cache. The message makes
  // it cache the scripts, and the stories of this tutorial.
  void preloaded
    .then(() => navigator.serviceWorker.register("../offline.js"))
    .then(() => navigator.serviceWorker.ready)
    .then(({ active }) => active?.postMessage("keep the rest"))
    .catch(() => {});
}

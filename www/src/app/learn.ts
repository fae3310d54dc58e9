// The tutorials: pages of ours that use the element as the pages of others do. After the first visit they need no
// network either.

import "./splitbrain.js";
import "./navigation/tutorial-bar.js";

if (import.meta.env.PROD && "serviceWorker" in navigator) {
  // The message makes the service worker cache the scripts, and the stories of this tutorial.
  void navigator.serviceWorker
    .register("../offline.js")
    .then(() => navigator.serviceWorker.ready)
    .then(({ active }) => active?.postMessage("keep the rest"))
    .catch(() => {});
}

// What an author's page loads: it registers <split-brain> and lets the text steer. The engine comes when a cluster is
// near the window.

import { SplitBrain } from "./embed/split-brain.js";
import { listen, steer } from "./embed/steer.js";

export { connect } from "./embed/connect.js";
export { SplitBrain, steer };

// If the page loads this module twice, only the copy whose class is registered acts.
if (customElements.get("split-brain") === SplitBrain) {
  /**
   * Makes the `data-splitbrain` commands in the author's text run on scrolling (`steer`), now and whenever a cluster
   * joins the page.
   */
  const bindScrollCommands = () => {
    steer(document);
    // A host that changes its page without loading another one brings its text with its clusters.
    SplitBrain.joined = () => queueMicrotask(() => steer(document));
  };
  listen();
  if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", bindScrollCommands);
  else bindScrollCommands();
}

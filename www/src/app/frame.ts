// The page in a frame: `embed.html#story=raft/election&buttons=step,crash&panel=logs` shows one cluster. The page
// around it can steer it.

import type { ClusterEvents } from "splitbrain/element";
import { OPTION } from "../model/places.js";
import { ATTRIBUTES, FIGURE_ATTRIBUTES, RUN_ATTRIBUTES } from "./embed/attributes.js";
import { type FromFrame, messageOf, type ToFrame } from "./embed/messages.js";
import type { SplitBrain } from "./embed/split-brain.js";
import "./embed/split-brain.js";

const cluster = document.querySelector("split-brain") as SplitBrain;
// A stranger may have made this page's URL and chosen the code in it, so that code runs only after the reader's click.
cluster.toggleAttribute("confirm", true);

/** Copies the options in the URL fragment to the element. */
function applyFragment() {
  const options = new URLSearchParams(location.hash.slice(1));
  const link = ["story", "run"].find((name) => options.has(name));
  if (link) {
    const buttons = options.get("buttons") ?? options.get("controls");
    // The whole playground reads no attribute but its link.
    const inLink = ["place", "view", ...(buttons === "all" ? ["select", "follow"] : [])];
    const rest = String(
      new URLSearchParams(
        [...options].filter(
          ([name, value]) => inLink.includes(name) && OPTION.test(`${name}=${encodeURIComponent(value)}`),
        ),
      ),
    );
    options.set("story", `#${link}=${options.get(link)}${rest && `&${rest}`}`);
  }
  for (const name of ATTRIBUTES) {
    const value = options.get(name);
    if (value !== null) cluster.setAttribute(name, value);
    else if (link && [...RUN_ATTRIBUTES, ...FIGURE_ATTRIBUTES].includes(name)) cluster.removeAttribute(name);
  }
  const height = Number(options.get("height"));
  if (height > 0) document.documentElement.style.setProperty("--height", `${height}px`);
}
applyFragment();
// A figure may be printed before it is seen. After a failed download, the element tries again when it comes into view.
if (cluster.hasAttribute("figure")) cluster.start().catch(() => {});
window.addEventListener("hashchange", applyFragment);

const EVENTS: readonly (keyof ClusterEvents)[] = ["beat", "leader", "commit", "violation", "solved"];

const postToParent = (message: FromFrame) => window.parent.postMessage(message, "*");

function startReporting() {
  // Without a fixed height in the URL, the parent page sizes the iframe to fit the cluster.
  document.documentElement.classList.toggle("follows", !document.documentElement.style.getPropertyValue("--height"));
  new ResizeObserver(() =>
    postToParent({ splitbrain: "height", height: Math.ceil(cluster.getBoundingClientRect().height) }),
  ).observe(cluster);
  for (const name of EVENTS)
    cluster.addEventListener(name, (event) =>
      postToParent({ splitbrain: "event", name, detail: (event as CustomEvent).detail }),
    );
}

let isReporting = false;
// Handles the parent page's messages: "hello" starts the reports, and "do" runs a command.
window.addEventListener("message", async (event) => {
  const message = event.source === window.parent ? messageOf<ToFrame>(event) : null;
  if (message?.splitbrain === "hello") {
    if (!isReporting) startReporting();
    isReporting = true;
    postToParent({ splitbrain: "ready" });
  } else if (message?.splitbrain === "do") {
    const error = await cluster.do(String(message.command)).then(
      () => null,
      (reason: unknown) => (reason instanceof Error ? reason.message : String(reason)),
    );
    postToParent({ splitbrain: "done", id: message.id, error });
  }
});
if (window.parent !== window) postToParent({ splitbrain: "loaded" });

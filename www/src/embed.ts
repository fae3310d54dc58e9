// The page in a frame: `embed.html#story=raft/election&controls=step,crash&panel=logs` shows one cluster. The page around it can steer it.

import type { ClusterEvents } from "splitbrain/element";
import { type Asked, messageOf, type Told } from "./embed/messages.js";
import type { SplitBrain } from "./embed/split-brain.js";
import "./embed/split-brain.js";

const cluster = document.querySelector("split-brain") as SplitBrain;
// A stranger may have made this page's URL and chosen the code in it, so that code runs only after the reader's click.
cluster.toggleAttribute("confirm", true);

/** Copies the options in the URL fragment to the element: story or run, protocol, nodes, controls, panel, theme and height. */
function read() {
  const given = new URLSearchParams(location.hash.slice(1));
  const link = ["story", "run"].find((name) => given.has(name));
  if (link) cluster.setAttribute("story", `#${link}=${given.get(link)}`);
  for (const name of ["protocol", "nodes", "controls", "panel", "theme"]) {
    const value = given.get(name);
    if (value !== null) cluster.setAttribute(name, value);
    else if (link && (name === "protocol" || name === "nodes")) cluster.removeAttribute(name);
  }
  const height = Number(given.get("height"));
  if (height > 0) document.documentElement.style.setProperty("--height", `${height}px`);
}
read();
window.addEventListener("hashchange", read);

const EVENTS: readonly (keyof ClusterEvents)[] = ["beat", "leader", "commit", "violation", "solved"];

/** Posts a message to the page that contains this iframe. */
const tell = (message: Told) => window.parent.postMessage(message, "*");

/** Starts to report the cluster's height and its events to the page that contains this iframe. */
function follow() {
  document.documentElement.classList.toggle("follows", !document.documentElement.style.getPropertyValue("--height"));
  new ResizeObserver(() =>
    tell({ splitbrain: "height", height: Math.ceil(cluster.getBoundingClientRect().height) }),
  ).observe(cluster);
  for (const name of EVENTS)
    cluster.addEventListener(name, (event) =>
      tell({ splitbrain: "event", name, detail: (event as CustomEvent).detail }),
    );
}

let isFollowed = false;
window.addEventListener("message", async (event) => {
  const message = event.source === window.parent ? messageOf<Asked>(event) : null;
  if (message?.splitbrain === "hello") {
    if (!isFollowed) follow();
    isFollowed = true;
    tell({ splitbrain: "ready" });
  } else if (message?.splitbrain === "do") {
    const error = await cluster.do(String(message.command)).then(
      () => null,
      (reason: unknown) => (reason instanceof Error ? reason.message : String(reason)),
    );
    tell({ splitbrain: "done", id: message.id, error });
  }
});
if (window.parent !== window) tell({ splitbrain: "loaded" });

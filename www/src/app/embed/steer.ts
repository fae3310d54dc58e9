// Binds the commands in an author's text. One runs when the reader reaches its text; links and buttons wait for a
// click.

import { connect } from "./connect.js";
import { clusterById, FRAMES, nearest } from "./element-lookup.js";
import { type BoundCommand, CLICKED, ScrollCommands, TEXT } from "./scroll-commands.js";
import type { SplitBrain } from "./split-brain.js";

const LINK = "#splitbrain:";

/**
 * Parses a command and finds its cluster: the one named by id, as in `#east crash leader`, or the one nearest to
 * `from`.
 */
function parseOrder(text: string, from: Element): BoundCommand {
  const [, id, command = text] = /^#(\S+)\s+(.*)$/.exec(text) ?? [];
  return { command, cluster: id ? clusterById(id) : nearest(from) };
}

/** Runs a command on its cluster, which is an element or an iframe. A failure is logged to the console. */
async function runCommand({ command, cluster }: BoundCommand): Promise<void> {
  try {
    if (cluster instanceof HTMLIFrameElement) await connect(cluster).do(command);
    else if (cluster && "do" in cluster) await (cluster as SplitBrain).do(command);
    else throw new Error("there is no cluster for it on this page");
  } catch (error) {
    console.warn(`splitbrain: “${command}” was not done: ${error instanceof Error ? error.message : error}`);
  }
}

const reading = new ScrollCommands((text) => parseOrder(text.getAttribute("data-splitbrain") ?? "", text), runCommand);

/**
 * Makes the `data-splitbrain` commands under `root` run when the reader scrolls to them, and connects the cluster
 * iframes there.
 */
export function steer(root: ParentNode): void {
  for (const text of root.querySelectorAll(TEXT)) reading.follow(text);
  // A connected frame is as high as what it shows. That must not change first when the reader clicks.
  for (const frame of root.querySelectorAll<HTMLIFrameElement>(FRAMES)) connect(frame);
}

/**
 * Returns an address without the endings that name the same page: `/raft/index.html`, `/raft.html` and `/raft/` all
 * give `/raft`.
 */
const pageOf = ({ origin, pathname }: URL | Location): string =>
  origin + pathname.replace(/(\/index)?(\.html)?\/?$/, "");

/**
 * Returns the fragment of a steering link that the host has made absolute; null for any other link, and for one to
 * another page.
 */
function absoluteCommandLink(href: string): string | null {
  if (href.startsWith("#") || !href.includes(LINK) || !URL.canParse(href, document.baseURI)) return null;
  const url = new URL(href, document.baseURI);
  // A link that was made when the site was built lacks the query with which the reader has come.
  const isHere = pageOf(url) === pageOf(location) && (url.search === "" || url.search === location.search);
  return isHere && url.hash.startsWith(LINK) ? url.hash : null;
}

const clickedIn = (event: Event): Element | undefined =>
  event.composedPath().find((one): one is Element => one instanceof Element && one.matches(CLICKED));

/** Runs the command of a clicked element: its `data-splitbrain`, or else that of its steering link's fragment. */
function runClicked(clicked: Element, fragment: string | null): void {
  // A hyphen stands for a space, and %2D for a hyphen.
  const linkCommand = fragment && decodeURIComponent(fragment.slice(LINK.length).replaceAll("-", " "));
  const command = clicked.getAttribute("data-splitbrain") ?? linkCommand;
  if (command) void runCommand(parseOrder(command, clicked));
}

export function listen(): void {
  reading.followSlides();
  document.addEventListener("click", (event) => {
    const clicked = clickedIn(event);
    const href = clicked?.getAttribute("href");
    const fragment = href?.startsWith(LINK) ? href : null;
    if (fragment) event.preventDefault();
    if (clicked) runClicked(clicked, fragment);
  });
  // A host that makes links absolute has a router. That must not see the click, or it changes the address and scrolls.
  const onCapture = (event: Event) => {
    const clicked = clickedIn(event);
    const fragment = absoluteCommandLink(clicked?.getAttribute("href") ?? "");
    if (!clicked || !fragment) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    runClicked(clicked, fragment);
  };
  window.addEventListener("click", onCapture, { capture: true });
}

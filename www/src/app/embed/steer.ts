// Binds the commands in an author's text. One runs when the reader reaches its text; links and buttons wait for a click.

import { connect } from "./connect.js";
import { clusterById, FRAMES, nearest } from "./element-lookup.js";
import { type BoundCommand, CLICKED, Reading, TEXT } from "./reading.js";
import type { SplitBrain } from "./split-brain.js";

const LINK = "#splitbrain:";

/** Parses a command and finds its cluster: the one named by id, as in `#east crash leader`, or the one nearest to `from`. */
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

const reading = new Reading((text) => parseOrder(text.getAttribute("data-splitbrain") ?? "", text), runCommand);

/** Makes the `data-splitbrain` commands under `root` run when the reader scrolls to them, and connects the cluster iframes there. */
export function steer(root: ParentNode): void {
  for (const text of root.querySelectorAll(TEXT)) reading.follow(text);
  // A connected frame is as high as what it shows. That must not change first when the reader clicks.
  for (const frame of root.querySelectorAll<HTMLIFrameElement>(FRAMES)) connect(frame);
}

export function listen(): void {
  reading.followSlides();
  document.addEventListener("click", (event) => {
    const path = event.composedPath().filter((one) => one instanceof Element);
    const clicked = path.find((one) => one.matches(CLICKED));
    if (!clicked) return;
    const link = clicked.getAttribute("href")?.startsWith(LINK) ? (clicked.getAttribute("href") ?? "") : null;
    if (link !== null) event.preventDefault();
    // A hyphen stands for a space, and %2D for a hyphen.
    const linkCommand = link && decodeURIComponent(link.slice(LINK.length).replaceAll("-", " "));
    const command = clicked.getAttribute("data-splitbrain") ?? linkCommand;
    if (command) void runCommand(parseOrder(command, clicked));
  });
}

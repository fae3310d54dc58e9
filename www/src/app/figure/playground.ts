// "Open in the playground": the figure's run, at the moment shown, with all tools.

import { address } from "virtual:files";
import { encode } from "@splitbrain/shared/link.js";
import { html, render } from "lit";
import { sharedAddress } from "../../model/places.js";
import { emphasisOf } from "../shell/emphasis.js";
import type { Workspace } from "../workspace.js";

/** Opens a new tab at `site`, or where the element came from. A bundle and a notebook have no page for that, so there the playground covers the window. */
export async function openPlayground(workspace: Workspace, site: string | null): Promise<void> {
  if (site && !/^https?:$/.test(new URL(site, document.baseURI).protocol))
    throw new Error("The attribute “playground” must be an HTTP or HTTPS address.");
  const { connection, scenes } = workspace;
  connection.pause();
  const script = await connection.script();
  const system = scenes.shown === "service" ? "kv" : scenes.shown === "flow" ? "mapreduce" : "raft";
  const link = sharedAddress(script, await encode(script), system, scenes.shown, await emphasisOf(workspace));
  const url = site ? site + link : await urlOf(link);
  const tab = url && window.open(url);
  if (tab) tab.opener = null;
  else if (site)
    throw new Error("The browser blocked the new tab. Allow pop-ups, or open this figure outside its frame.");
  else cover(workspace, link);
}

async function urlOf(link: string): Promise<string | null> {
  // Only the site and its copies have the manuals, one folder below their root.
  const manuals = await address("manuals");
  if (!manuals) return null;
  const root = new URL("..", new URL(manuals, location.href));
  // `splitbrain copy` leaves out the front page and its service worker, but a frame can show the whole playground too.
  const response = await fetch(`${root}offline.js`, { method: "HEAD" }).catch(() => null);
  const isCopy = response && !(response.ok && response.headers.get("content-type")?.includes("javascript"));
  return isCopy ? `${root}embed.html${link}&controls=all` : root + link;
}

function cover({ renderRoot, shownTheme }: Workspace, link: string): void {
  const dialog = document.createElement("dialog");
  dialog.ariaLabel = "Playground";
  dialog.addEventListener("close", () => dialog.remove());
  render(
    html`<button @click=${() => dialog.close()}>← Back to the figure</button>
      <split-brain controls="all" story=${link} theme=${shownTheme}></split-brain>`,
    dialog,
  );
  renderRoot.append(dialog);
  dialog.showModal();
}

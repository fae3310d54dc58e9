// "Open in the playground": the figure's run, at the moment shown, with all tools.

import { address } from "virtual:files";
import { encode } from "@splitbrain/shared/link.js";
import { html, render } from "lit";
import { type PictureId, sharedAddress, withPlace } from "../../model/places.js";
import { unlessDismissed } from "../../ui/dom/late-opening.js";
import { emphasisOf } from "../shell/emphasis.js";
import type { Workspace } from "../workspace.js";

/**
 * Opens a new tab at `site`, or where the element came from. A bundle and a notebook have no page for that, so there
 * the playground covers the window.
 */
export async function openPlayground(workspace: Workspace, site: string | null): Promise<void> {
  if (site && !/^https?:$/.test(new URL(site, document.baseURI).protocol))
    throw new Error("The attribute “playground” must be an HTTP or HTTPS address.");

  workspace.connection.pause();
  const addresses = await unlessDismissed(addressesOf(workspace, site));
  if (!addresses) return;

  const { link, url } = addresses;
  const tab = url && window.open(url);
  if (tab) tab.opener = null;
  else if (site)
    throw new Error("The browser blocked the new tab. Allow pop-ups, or open this figure outside its frame.");
  else cover(workspace, link);
}

/** Returns the fragment that holds the figure's run, and the address that opens it in a tab, if there is one. */
async function addressesOf(workspace: Workspace, site: string | null): Promise<{ link: string; url: string | null }> {
  const { connection, pictures } = workspace;
  const savedRun = withPlace(await connection.savedRun(), placeShowing(pictures.shown));
  const link = sharedAddress(await encode(savedRun), pictures.shown, await emphasisOf(workspace));
  return { link, url: site ? site + link : await urlOf(link) };
}

function placeShowing(picture: PictureId): "kv" | "mapreduce" | "raft" {
  if (picture === "service") return "kv";
  return picture === "flow" ? "mapreduce" : "raft";
}

/** Returns the address that opens `link` on the site that the element came from; null if it came from no site. */
async function urlOf(link: string): Promise<string | null> {
  // Only the site and its copies have the manuals, one folder below their root.
  const manuals = await address("manuals");
  if (!manuals) return null;
  const root = new URL("..", new URL(manuals, location.href));

  // A frame with all controls shows the whole playground too.
  return (await lacksFrontPage(root)) ? `${root}embed.html${link}&buttons=all` : root + link;
}

/**
 * Returns true if `root` is a folder that `splitbrain copy` wrote. Such a folder has the site's scripts byte for byte,
 * so the code cannot know which of the two it runs in, and must ask the server.
 *
 * The copy leaves out the front page together with its service worker, `offline.js`. The front page itself is no
 * evidence, because a server may answer with a listing or a page of its own. For the same reason the service worker
 * counts only if it is served as JavaScript. If the request fails, as it may across origins, the whole site is assumed.
 */
async function lacksFrontPage(root: URL): Promise<boolean> {
  const response = await fetch(`${root}offline.js`, { method: "HEAD" }).catch(() => null);
  if (!response) return false;
  const isScript = response.headers.get("content-type")?.includes("javascript");
  return !(response.ok && isScript);
}

/** Shows the playground in a dialog that covers the window. */
function cover({ renderRoot, shownTheme }: Workspace, link: string): void {
  const dialog = document.createElement("dialog");
  dialog.ariaLabel = "Playground";
  // The event `close` comes a task later, and the playground must be gone with the click.
  const leave = (): void => {
    dialog.close();
    dialog.remove();
  };
  dialog.addEventListener("close", leave);
  render(
    html`<button @click=${leave}>← Back to the figure</button>
      <split-brain buttons="all" story=${link} theme=${shownTheme}></split-brain>`,
    dialog,
  );
  renderRoot.append(dialog);
  dialog.showModal();
}

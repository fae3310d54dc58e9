// Where the clusters of a page are, and which of them a text means. Hosts put either into shadow roots, which `querySelectorAll` does not enter.

import type { SplitBrain } from "./split-brain.js";

export const FRAMES = "iframe[src*='embed.html']";

/** Returns a node's ancestors and then the node, the outermost first. The parent of a shadow root is its host. */
function pathFromRoot(node: Node): Node[] {
  const place: Node[] = [];
  for (let at: Node | null = node; at; at = at.parentNode ?? (at instanceof ShadowRoot ? at.host : null))
    place.push(at);
  return place.reverse();
}

/** Whether `b` comes after `a` in the page. */
export function follows(a: Node, b: Node): boolean {
  const [one, other] = [pathFromRoot(a), pathFromRoot(b)];
  const parted = one.findIndex((node, i) => node !== other[i]);
  const [left, right] = [one[parted], other[parted]];
  return !!left && !!right && (left.compareDocumentPosition(right) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
}

/** Returns all `<split-brain>` elements in the page. They may come from another copy of this module. */
const elements = () => [...((customElements.get("split-brain") as typeof SplitBrain | undefined)?.connected ?? [])];

/** The cluster with this id. */
export const clusterById = (id: string): Element | null =>
  elements().find((cluster) => cluster.id === id) ?? document.getElementById(id);

/** Returns the cluster in the closest ancestor of `from` that has one. Of several, the last before `from` wins, else the first. */
export function nearest(from: Element): Element | null {
  const around = pathFromRoot(from).slice(0, -1).reverse() as (Element | Document | ShadowRoot)[];
  for (const part of around) {
    const inside = elements().filter((cluster) => pathFromRoot(cluster).includes(part));
    const found = [...inside, ...part.querySelectorAll(FRAMES)].sort((a, b) => (follows(a, b) ? -1 : 1));
    if (found.length > 0) return found.findLast((cluster) => follows(cluster, from)) ?? found[0] ?? null;
  }
  return null;
}

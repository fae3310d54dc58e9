// Where the clusters of a page are, and which of them a text means. Hosts put either into shadow roots, which
// `querySelectorAll` does not enter.

import type { SplitBrain } from "./split-brain.js";

export const FRAMES = "iframe[src*='embed.html']";

/** Returns a node's ancestors and then the node, the outermost first. The parent of a shadow root is its host. */
function pathFromRoot(node: Node): Node[] {
  const path: Node[] = [];
  for (let at: Node | null = node; at; at = at.parentNode ?? (at instanceof ShadowRoot ? at.host : null)) path.push(at);
  return path.reverse();
}

/** Whether `b` comes after `a` in the page. */
export function follows(a: Node, b: Node): boolean {
  const one = pathFromRoot(a);
  const other = pathFromRoot(b);
  const firstDifference = one.findIndex((node, i) => node !== other[i]);
  const left = one[firstDifference];
  const right = other[firstDifference];
  return !!left && !!right && (left.compareDocumentPosition(right) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
}

/** Returns all `<split-brain>` elements in the page. They may come from another copy of this module. */
const allClusters = () => [...((customElements.get("split-brain") as typeof SplitBrain | undefined)?.connected ?? [])];

/** The cluster with this id. */
export const clusterById = (id: string): Element | null =>
  allClusters().find((cluster) => cluster.id === id) ?? document.getElementById(id);

/**
 * Returns the cluster in the closest ancestor of `from` that has one. Of several, the last before `from` wins, else the
 * first.
 */
export function nearest(from: Element): Element | null {
  const ancestors = pathFromRoot(from).slice(0, -1).reverse() as (Element | Document | ShadowRoot)[];
  for (const ancestor of ancestors) {
    const inside = allClusters().filter((cluster) => pathFromRoot(cluster).includes(ancestor));
    const found = [...inside, ...ancestor.querySelectorAll(FRAMES)].sort((a, b) => (follows(a, b) ? -1 : 1));
    if (found.length > 0) return found.findLast((cluster) => follows(cluster, from)) ?? found[0] ?? null;
  }
  return null;
}

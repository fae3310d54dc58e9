// Puts all that the laboratory shows first into one file. Otherwise the code that later files share with it would be
// split into small files, which compress worse and cost a request each.

import { join } from "node:path";

interface Graph {
  getModuleInfo(id: string): { readonly importedIds: readonly string[] } | null;
}

const from = (path: string) => join(import.meta.dirname, "../src", path);

/** A module with all that it imports at once. */
function needed(id: string, graph: Graph, found = new Set<string>()): Set<string> {
  if (!found.has(id)) {
    found.add(id);
    for (const next of graph.getModuleInfo(id)?.importedIds ?? []) needed(next, graph, found);
  }
  return found;
}

/** The tutorials share the last two with the laboratory, which would otherwise make each a file of its own. */
const ROOTS = ["app/page.ts", "app/offline.ts", "ui/drafts/persistence.ts"];

let first: Set<string> | undefined;
let light: Set<string> | undefined;

export const firstFile = {
  name(id: string, graph: Graph): string | null {
    first ??= ROOTS.reduce((found, root) => needed(from(root), graph, found), new Set<string>());
    // The element before it has started stays small.
    light ??= needed(from("app/embed/split-brain.ts"), graph);
    return first.has(id) && !light.has(id) ? "page" : null;
  },
};

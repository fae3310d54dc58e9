// The document downloads the engine once, for all its workers and for an author's own drawing. A worker could ask for it
// only after its own script has arrived, and each worker would ask again if the server allows no caching.

import { download } from "./download.js";

/** Only with these options does the request take over the download that `<link rel="preload">` has started. */
const LIKE_THE_LINK = { credentials: "include", mode: "no-cors" } as const;

let engine: Promise<ArrayBuffer | undefined> | undefined;

/** Resolves to the engine's file. If the download fails, it resolves to undefined, and each caller tries by itself. */
export function engineFile(options?: RequestInit): Promise<ArrayBuffer | undefined> {
  engine ??= download("splitbrain", "the engine", options)
    // Not a blob: in WebKit, the worker of a page from disk cannot read one. And in Chromium, `blob()` may never settle
    // for a download that was taken over before its end.
    .then((response) => response.arrayBuffer())
    .catch(() => undefined);
  return engine;
}

/** Downloads the engine before anything needs it, as our own pages do. */
export async function preloadEngine(): Promise<void> {
  await engineFile(LIKE_THE_LINK);
}

// On our own pages, the page downloads the engine and gives it to its workers. A worker could ask for it only after its
// own script has arrived, and each worker would ask again if the server allows no caching.

import { download } from "./download.js";

/** Only with these options does the request take over the download that `<link rel="preload">` has started. */
const LIKE_THE_LINK = { credentials: "include", mode: "no-cors" } as const;

let engine: Promise<Blob | undefined> | undefined;

/** Downloads the engine. If that fails, each worker tries it again by itself, and reports the error. */
export async function preloadEngine(): Promise<void> {
  engine = download("splitbrain", "the engine", LIKE_THE_LINK)
    // In Chromium, `blob()` may never settle for a download that was taken over before its end.
    .then(async (response) => new Blob([await response.arrayBuffer()]))
    .catch(() => undefined);
  await engine;
}

/** Resolves to the engine's file; undefined if the page did not download it. */
export const preloadedEngine = async (): Promise<Blob | undefined> => engine;

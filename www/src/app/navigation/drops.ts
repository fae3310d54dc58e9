// Makes the whole page a drop zone.

import { tracked } from "../../engine/clock.js";
import { DROP_EVENTS, dropZone, lastDropOf } from "../../ui/files/drops.js";
import type { Page } from "../page.js";

/** Loads the code that opens files, and calls `use` with it. A notice shows any error. */
export function withOpener(
  page: Page,
  use: (opener: typeof import("./open-files.js")) => Promise<void>,
): Promise<void> {
  return tracked(import("./open-files.js"))
    .then(use)
    .catch((error: unknown) => page.connection.showError(error));
}

export function takeDrops(page: Page): void {
  const zone = dropZone((...drop) => {
    lastDropOf(page.connection).delivered = withOpener(page, ({ openFiles }) => openFiles(page, ...drop));
  });
  for (const name of DROP_EVENTS) document.addEventListener(name, zone);
  // The reader of logs starts while files are still held over the page.
  document.addEventListener("dragenter", ({ dataTransfer }) => {
    if (dataTransfer?.types.includes("Files"))
      void withOpener(page, async ({ loadLogs }) => (await loadLogs()).warmUp());
  });
}

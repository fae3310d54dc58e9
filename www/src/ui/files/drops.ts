// Files that the user drops or chooses.

import { perConnection } from "../../engine/per-connection.js";

/** The last drop on a place. `delivered` resolves when its files have reached the part of the page that reads them. */
export const lastDropOf = perConnection(() => ({ delivered: Promise.resolve() }));

export const DROP_EVENTS = ["dragover", "dragleave", "drop"] as const;

/**
 * Returns a listener for all `DROP_EVENTS`, which gives dropped files to `take`. Of nested zones, the innermost takes
 * them. The element that `box` returns has the class `over` while files are dragged over the zone.
 */
export function dropZone(
  take: (files: File[], entries: (FileSystemEntry | null)[]) => void,
  box?: (event: Event) => Element | null,
) {
  return (event: DragEvent): void => {
    if (event.defaultPrevented || !event.dataTransfer?.types.includes("Files")) return;
    // Else the browser would leave the page and open the file.
    event.preventDefault();
    box?.(event)?.classList.toggle("over", event.type === "dragover");
    if (event.type !== "drop") return;
    // Only its entry leads into a dropped folder, and the browser gives that only during the event.
    const items = [...event.dataTransfer.items].filter(({ kind }) => kind === "file");
    take(
      [...event.dataTransfer.files],
      items.map((item) => item.webkitGetAsEntry()),
    );
  };
}

/** The files of a file input. The input is emptied, so that choosing the same file again is an event too. */
export function chosenFiles(event: Event): File[] {
  const input = event.target as HTMLInputElement;
  const files = [...(input.files ?? [])];
  input.value = "";
  return files;
}

/** Dropped files that wait for their panel, and the callback that notifies that panel. */
export interface Inbox {
  files: readonly File[];
  arrived: () => void;
}

/** The programs and saved runs for the panel Labs. */
export const droppedPrograms: Inbox = { files: [], arrived: () => {} };
export const droppedHistories: Inbox = { files: [], arrived: () => {} };

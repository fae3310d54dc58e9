// Files that the user drops or chooses.

import { send } from "../dom/dom.js";
import { kindOf } from "../files/kind.js";
import type { Page } from "../page.js";

export const DROP_EVENTS = ["dragover", "dragleave", "drop"] as const;

/**
 * Returns a listener for all `DROP_EVENTS`, which gives dropped files to `take`. Of nested zones, the innermost takes them. The element
 * that `box` returns has the class `over` while files are dragged over the zone.
 */
export function dropZone(take: (files: File[]) => void, box?: (event: Event) => Element | null) {
  return (event: DragEvent): void => {
    if (event.defaultPrevented || !event.dataTransfer?.types.includes("Files")) return;
    // Else the browser would leave the page and open the file.
    event.preventDefault();
    box?.(event)?.classList.toggle("over", event.type === "dragover");
    if (event.type === "drop") take([...event.dataTransfer.files]);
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
interface Inbox {
  files: readonly File[];
  arrived: () => void;
}

/** The programs and saved runs for the panel Labs. */
export const dropped: Inbox = { files: [], arrived: () => {} };
export const droppedHistories: Inbox = { files: [], arrived: () => {} };

/**
 * Makes the whole page a drop zone. The panel Labs opens programs and saved runs, the panel History opens histories, and all other files
 * are read as logs of servers.
 */
export function takeDrops(page: Page): void {
  const deliver = (files: readonly File[], inbox: Inbox, tab: "labs" | "history") => {
    page.logs.close();
    inbox.files = files;
    inbox.arrived();
    send(page.shadowRoot?.querySelector<HTMLElement>(".layout") ?? page, "sb-tab", tab);
  };
  const zone = dropZone(async (files) => {
    const kinds = await Promise.all(files.map(kindOf));
    const forLabs = files.filter((_, i) => kinds[i] === "lab");
    if (forLabs.length > 0) {
      deliver(forLabs, dropped, "labs");
      if (forLabs.length < files.length)
        page.logs.connection.say("Only programs and saved runs were opened. To open the other files, drop them alone.");
    } else if (kinds.includes("history") && !kinds.includes("log")) deliver(files, droppedHistories, "history");
    else await page.logs.open(files);
  });
  for (const name of DROP_EVENTS) document.addEventListener(name, zone);
  // The reader of logs starts while files are still held over the page.
  document.addEventListener(
    "dragenter",
    ({ dataTransfer }) => dataTransfer?.types.includes("Files") && void page.logs.prepare(),
  );
}

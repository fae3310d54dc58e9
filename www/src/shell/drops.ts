// Files that the user drops or chooses.

import { send } from "../dom/dom.js";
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

/** The dropped files that wait for the panel of the user's own Raft, and the callback that notifies that panel. */
export const dropped: { files: readonly File[]; arrived: () => void } = { files: [], arrived: () => {} };

/** Whether a file is for the panel Labs: a program in Go, compiled or not, or a saved run. A log in JSON has a record in each line. */
async function isForLabs(file: File): Promise<boolean> {
  const start = await file
    .slice(0, 1 << 16)
    .text()
    .catch(() => "");
  if (/\.json$/i.test(file.name)) return !/\}\r?\n\{/.test(start);
  return /\.(wasm|go)$/i.test(file.name) || start.startsWith("\0asm");
}

/** Makes the whole page a drop zone. The panel Labs opens programs and saved runs, and all other files are read as logs of servers. */
export function takeDrops(page: Page): void {
  const zone = dropZone(async (files) => {
    const forLabs = await Promise.all(files.map(isForLabs));
    if (!forLabs.includes(true)) return page.logs.open(files);
    page.logs.close();
    dropped.files = files.filter((_, i) => forLabs[i]);
    dropped.arrived();
    send(page.shadowRoot?.querySelector<HTMLElement>(".layout") ?? page, "sb-tab", "labs");
    if (forLabs.includes(false))
      page.logs.connection.say(
        "Only programs and saved runs were opened. To read the other files as logs, drop them alone.",
      );
  });
  for (const name of DROP_EVENTS) document.addEventListener(name, zone);
  // The reader of logs starts while files are still held over the page.
  document.addEventListener(
    "dragenter",
    ({ dataTransfer }) => dataTransfer?.types.includes("Files") && void page.logs.prepare(),
  );
}

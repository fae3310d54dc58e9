import { send } from "../../ui/dom/dom.js";
import { DROP_EVENTS, dropped, droppedHistories, dropZone, type Inbox } from "../../ui/files/drops.js";
import { kindOf } from "../../ui/files/kind.js";
import type { Page } from "../page.js";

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
        page.connection.say("Only programs and saved runs were opened. To open the other files, drop them alone.");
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

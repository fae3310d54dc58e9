import { PLACES } from "../../model/places.js";
import { DROP_EVENTS, dropped, droppedHistories, dropZone, type Inbox } from "../../ui/files/drops.js";
import { kindOf } from "../../ui/files/kind.js";
import type { Page } from "../page.js";

const loadLogs = () => import("../../features/server-logs/view.js").catch(() => null);

/** Makes the whole page a drop zone. Programs and saved runs go to the Go labs, histories to Histories, and all other files to Server logs. */
export function takeDrops(page: Page): void {
  const deliver = async (files: readonly File[], inbox: Inbox, place: "labs" | "histories") => {
    await page.router.go(PLACES[place].address);
    inbox.files = files;
    inbox.arrived();
  };
  const zone = dropZone(async (files) => {
    const kinds = await Promise.all(files.map(kindOf));
    const forLabs = files.filter((_, i) => kinds[i] === "lab");
    if (forLabs.length > 0) {
      await deliver(forLabs, dropped, "labs");
      if (forLabs.length < files.length)
        page.connection.say("Only programs and saved runs were opened. To open the other files, drop them alone.");
    } else if (kinds.includes("history") && !kinds.includes("log")) await deliver(files, droppedHistories, "histories");
    else {
      await page.router.go(PLACES.logs.address);
      await (await loadLogs())?.receive(files, "");
    }
  });
  for (const name of DROP_EVENTS) document.addEventListener(name, zone);
  // The reader of logs starts while files are still held over the page.
  document.addEventListener(
    "dragenter",
    async ({ dataTransfer }) => dataTransfer?.types.includes("Files") && (await loadLogs())?.warmUp(),
  );
}

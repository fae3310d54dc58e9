// Files that are dropped anywhere on the laboratory: programs, failures and saved runs. A panel with a box of its own takes its files first.

import { send } from "../dom/dom.js";

/** The files that wait for the panel of the visitor's own Raft, and what tells that panel. */
export const dropped: { files: readonly File[]; arrived: () => void } = { files: [], arrived: () => {} };

export function takeDrops(page: HTMLElement): void {
  for (const name of ["dragover", "drop"] as const)
    document.addEventListener(name, (event) => {
      if (event.defaultPrevented || !event.dataTransfer?.types.includes("Files")) return;
      // Else the browser would leave the page and open the file.
      event.preventDefault();
      if (name === "dragover") return;
      dropped.files = [...event.dataTransfer.files];
      dropped.arrived();
      send(page.shadowRoot?.querySelector<HTMLElement>(".layout") ?? page, "sb-tab", "labs");
    });
}

// Loads the panels, dialogs and menus that the first picture does not need. They work as soon as their code is there.

import type { View } from "../../model/view.js";
import { DOWNLOAD_FAILED } from "../../ui/panel.js";
import type { Page } from "../page.js";

/** Imports the panels, dialogs and menus. Resolves to null if they cannot be fetched. */
export const loadLater = () => import("./later.js").catch(() => null);

/** Imports the workshop. Rejects with a message for the user if it cannot be downloaded. */
export const loadWorkshop = () =>
  import("../../features/workshop/layout.js").catch(() => Promise.reject(new Error(DOWNLOAD_FAILED)));

/** Milliseconds after the first picture until the remaining panels are loaded, so that they are there without a network. */
const LOAD_REST_AFTER_MS = 4_000;

/** After a while, loads the remaining code, enables the quiz, and offers a returning visitor the next lesson. */
export function loadRestSoon({ connection, welcome }: Page): void {
  setTimeout(async () => {
    const later = await loadLater();
    later?.watch(connection);
    if (later && !welcome.isShown && !connection.story)
      welcome.offeredLesson = await later.nextLesson().catch(() => null);
  }, LOAD_REST_AFTER_MS);
}

/** Returns a function to call before each drawing, which loads the remaining code when something opens that needs it. */
export function panelsLoader({ connection, panels, selection }: Page) {
  let shownBefore = 0;
  return () => {
    // The logs panel is not part of that code: `logsLoader` imports it.
    const hasLazyPanel = panels.tab !== null && panels.tab !== "logs";
    const shown = [hasLazyPanel, selection.selected, connection.awaitingConsent, connection.story].filter(
      Boolean,
    ).length;
    // Once for each thing that opens: without a network every attempt is an error in the console.
    if (shown > shownBefore) void loadLater();
    shownBefore = shown;
  };
}

/**
 * Returns a function to call with each view, which imports the logs panel once. In the full application (`isFullApp`) it waits for
 * the first log entry, or until a second after the first leader, so that the cluster is drawn first.
 */
export function logsLoader() {
  let hasStarted = false;
  return ({ frame, logs }: View, isFullApp: boolean) => {
    const isNeeded = logs.longest > 0 || !isFullApp;
    if (hasStarted || (!isNeeded && frame.leader === null)) return;
    hasStarted = true;
    setTimeout(() => void import("../../features/raft/logs-panel.js").catch(() => null), isNeeded ? 0 : 1_000);
  };
}

// Loads the panels, dialogs and menus that the first picture does not need. They work as soon as their code is there.

import type { View } from "../../model/view.js";
import { NOT_FETCHED } from "../../ui/panel.js";

/** Imports the panels, dialogs and menus. Resolves to null if they cannot be fetched. */
export const loadLater = () => import("./later.js").catch(() => null);

/** Imports the page around the protocol editor (the “bench”). Rejects with a message for the user if it cannot be fetched. */
export const loadBench = () =>
  import("../../features/workshop/layout.js").catch(() => Promise.reject(new Error(NOT_FETCHED)));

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

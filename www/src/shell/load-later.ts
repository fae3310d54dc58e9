// Loads the panels, dialogs and menus that the first picture does not need. They work as soon as their code is there.

import type { View } from "../model/view.js";

export const loadLater = () => import("./later.js").catch(() => null);

/**
 * Loads the logs, which are in view from the beginning. As long as they are empty, the picture of the first leader comes first. The function
 * is to be called for each view.
 */
export function logsLoader() {
  let begun = false;
  return ({ frame, logs }: View, all: boolean) => {
    const isNeeded = logs.longest > 0 || !all;
    if (begun || (!isNeeded && frame.leader === null)) return;
    begun = true;
    setTimeout(() => void import("../panels/logs.js").catch(() => null), isNeeded ? 0 : 1_000);
  };
}

export const NOT_FETCHED = "This part of the page could not be fetched. Check the connection, or reload the page.";

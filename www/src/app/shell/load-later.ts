// Loads the panels, dialogs and menus that the first picture does not need. They work as soon as their code is there.

import { clock, tracked } from "../../engine/clock.js";
import { DOWNLOAD_FAILED } from "../../ui/panel.js";
import type { Workspace } from "../workspace.js";

/** Imports the panels, dialogs and menus. Resolves to null if they cannot be fetched. */
export const loadLater = () => tracked(import("./later.js")).catch(() => null);

/** Imports the workshop. Rejects with a message for the user if it cannot be downloaded. */
export const loadWorkshop = () =>
  tracked(import("../../features/addons/workshop/layout.js")).catch(() => Promise.reject(new Error(DOWNLOAD_FAILED)));

/**
 * Milliseconds after the first picture until the remaining panels are loaded, so that they are there without a network.
 */
const LOAD_REST_AFTER_MS = 4_000;

/** After a while, loads the remaining code, enables the quiz and cleans up the storage. */
export function loadRestSoon({ connection }: Workspace): void {
  clock.after(LOAD_REST_AFTER_MS, async () => {
    const later = await loadLater();
    later?.watch(connection);
    await later?.removeOldRuns();
  });
}

/**
 * Returns a function to call before each drawing, which loads the remaining code when something opens that needs it.
 */
export function panelsLoader(workspace: Workspace) {
  const { connection, panels } = workspace;
  let shownBefore = 0;
  let wasHome = true;
  return () => {
    if (wasHome && !workspace.isHome)
      tracked(import("./beside-ring.js")).catch(() => connection.say(DOWNLOAD_FAILED, "error"));
    wasHome = workspace.isHome;
    const section = workspace.place ? panels.tools : panels.tab;
    // Raft's tools come with the ring's surroundings.
    const shown = [section && section !== "raft", connection.awaitingConsent, connection.story].filter(Boolean).length;
    // Once for each thing that opens: without a network every attempt is an error in the console.
    if (shown > shownBefore) void loadLater();
    shownBefore = shown;
  };
}

// Loads the panels, dialogs and menus that the first picture does not need. They work as soon as their code is there.

import { errorText } from "@splitbrain/shared/format.js";
import { clock, tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import type { Section } from "../../model/sections.js";
import type { Workspace } from "../workspace.js";

/** Imports the panels, dialogs and menus. */
export const loadLater = () => tracked(import("./later.js"));

/** Like `loadLater`, but after a failure it shows the cause in a notice, and resolves to null. */
export const loadLaterOrReport = (connection: Connection) =>
  loadLater().catch((error: unknown) => {
    connection.showError(error);
    return null;
  });

export const loadWorkshop = () => tracked(import("../../features/addons/workshop/layout.js"));

/**
 * Milliseconds after the first picture until the remaining panels are loaded, so that they are there without a network.
 */
const LOAD_REST_AFTER_MS = 4_000;

/** After a while, loads the remaining code, enables the quiz and cleans up the storage. */
export function loadRestSoon({ connection }: Workspace): void {
  clock.after(LOAD_REST_AFTER_MS, async () => {
    // Nothing waits for this code yet. Whatever needs it later reports the failure.
    const later = await loadLater().catch(() => null);
    later?.watch(connection);
    await later?.removeOldRuns();
  });
}

/** Raft's tools come with the ring's surroundings, and all other sections with the remaining code. */
const IMPORTS = { besideRing: () => tracked(import("./beside-ring.js")), later: loadLater };
type Bundle = keyof typeof IMPORTS;

/** Loads the code of a workspace's panels when something opens that needs it. */
export class PanelsLoader {
  #shownBefore = 0;
  #wasHome = true;
  readonly #failures = new Map<Bundle, string>();

  constructor(private readonly workspace: Workspace) {}

  /** Call this before each drawing. */
  load(): void {
    const { connection, panels, place, isHome } = this.workspace;
    if (this.#wasHome && !isHome) void this.#loadBundle("besideRing");
    this.#wasHome = isHome;

    const section = place ? panels.tools : panels.tab;
    const needs = [section && section !== "raft", panels.detail, connection.awaitingConsent, connection.story];
    const shown = needs.filter(Boolean).length;
    // Once for each thing that opens: without a network every attempt is an error in the console.
    if (shown > this.#shownBefore) void this.#loadBundle("later");
    this.#shownBefore = shown;
  }

  /** Returns why the code of a section could not be loaded, if that has failed. */
  failureOf(section: Section): string | undefined {
    return this.#failures.get(section === "raft" ? "besideRing" : "later");
  }

  async #loadBundle(bundle: Bundle): Promise<void> {
    try {
      await IMPORTS[bundle]();
      if (this.#failures.delete(bundle)) this.workspace.requestUpdate();
    } catch (error) {
      this.#failures.set(bundle, errorText(error));
      this.workspace.connection.showError(error);
    }
  }
}

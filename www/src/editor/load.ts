// Loads the editor when a program is first shown: it is larger than the rest of the page.

import type { Connection } from "../engine/connection.js";

/** Whether the editor is there already. */
export const hasEditor = (): boolean => customElements.get("sb-code") !== undefined;

/** Loads the editor. If it cannot be fetched, a notice says so and the result is false. */
export async function loadEditor(connection: Connection): Promise<boolean> {
  try {
    await import("./code.js");
    return true;
  } catch {
    connection.say("The editor could not be fetched. Check the connection and try again.", "error");
    return false;
  }
}

// What the button Run does.

import type { Connection } from "../../engine/connection.js";
import { jobStateOf } from "./state.js";

/** Submits the draft and plays. Returns false if it was refused; the user has then been told why. */
export async function runDraft(connection: Connection, _how: { readonly toEnd?: boolean } = {}): Promise<boolean> {
  try {
    await connection.submit(await jobStateOf(connection).job());
    connection.play();
    return true;
  } catch (error) {
    connection.showError(error);
    return false;
  }
}

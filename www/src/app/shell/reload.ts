// What a reload of the page brings back: the run with its moment, the story that was open, and the runs that the visitor can go back to.

import type { Connection } from "../../engine/connection.js";
import { savedSession, saveSession } from "../../engine/session-run.js";
import { DOWNLOAD_FAILED } from "../../ui/panel.js";
import { loadLater } from "./load-later.js";

/** Saves the run in this tab's session storage, so that a reload restores it. `hash` is the URL fragment that was last opened. */
export function saveRun(connection: Connection, hash: string): void {
  const { view, recorded: script, programs, replacedRuns: left, story } = connection;
  if (!view || script === null) return;
  const { at, step } = view.frame.moment;
  saveSession({
    run: { script, programs, at, step },
    left,
    story: story?.context.listed?.text ?? null,
    hash,
  });
}

/**
 * Reopens the run that `saveRun` saved for this URL. Returns false if there is none, or if it was too large or cannot be opened; a notice
 * then says why.
 */
export async function restoreRun(connection: Connection): Promise<boolean> {
  const saved = savedSession(location.hash);
  if (saved === "too large")
    connection.say("Your last run was too large for the browser to keep. Share can save such a run as a file.");
  if (saved === null || saved === "too large") return false;
  try {
    // A story and a user's own Raft (`program`) need code that is imported on demand.
    const isPlainRun = saved.story === null && !saved.run.script.includes('"program":{');
    if (isPlainRun) await connection.restore(saved.run);
    else {
      const later = await loadLater();
      if (!later) throw new Error(DOWNLOAD_FAILED);
      await later.reopen(connection, saved);
    }
    connection.restoreLeft(saved.left);
    return true;
  } catch (error) {
    connection.showError(error);
    return false;
  }
}

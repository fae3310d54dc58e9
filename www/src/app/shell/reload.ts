// What a reload of the page brings back in a place: the run with its branches and its moment, the open story, and the
// runs that the visitor can go back to.

import type { Connection } from "../../engine/connection.js";
import { type SavedSession, saveSession } from "../../engine/session-run.js";
import type { RunPlace } from "../../model/places.js";
import { DOWNLOAD_FAILED } from "../../ui/panel.js";
import { loadLater } from "./load-later.js";

/** Saves the run in this tab's session storage. `link` is what it was opened from. */
export function saveRun(place: RunPlace, connection: Connection, link: string): void {
  const { replacedRuns: left, story } = connection;
  const run = connection.suspend();
  if (run) saveSession(place, { run, left, story: story?.context.listed?.text ?? null, hash: link });
}

/** Reopens a run that `saveRun` saved. Throws if that fails. */
export async function restoreRun(connection: Connection, saved: SavedSession): Promise<void> {
  // A story and a user's own Raft (`program`) need code that is imported on demand.
  const isPlainRun = saved.story === null && !saved.run.script.includes('"program":{');
  if (isPlainRun) await connection.restore(saved.run);
  else {
    const later = await loadLater();
    if (!later) throw new Error(DOWNLOAD_FAILED);
    await later.reopen(connection, saved);
  }
  connection.restoreLeft(saved.left);
  if (saved.isPruned) connection.say("The browser had room for only the current branch of your run.");
}

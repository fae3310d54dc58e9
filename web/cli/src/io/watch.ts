// Waits for files to be saved, for `--watch`. It looks at paths, because many editors save by putting a new file in the
// place of the old one.

import { statSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { UsageError } from "../command.js";
import { STANDARD_INPUT } from "./input.js";

/**
 * The milliseconds between two looks at the files. Events of the file system are not used: shared and network folders
 * send none.
 */
const PAUSE = 150;

/** Throws `UsageError` if `--watch` is combined with `--json` or with the standard input, or has no file. */
export function refuseUnwatchable(files: readonly string[], isJson: boolean): void {
  if (isJson) throw new UsageError("--watch prints for people. Leave out --json, or --watch.");
  if (files.length === 0) throw new UsageError("--watch needs a file of yours, because an example never changes.");
  if (files.includes(STANDARD_INPUT)) throw new UsageError("--watch needs files, not the standard input.");
}

/**
 * Waits until one of the files that `paths` lists has changed and the editor has stopped writing, or until
 * `interrupted` aborts.
 */
export async function nextSave(paths: () => readonly string[], interrupted: AbortSignal): Promise<void> {
  const first = stateOf(paths());
  let before = first;
  while (!interrupted.aborted) {
    await sleep(PAUSE);
    const now = stateOf(paths());
    if (now !== first && now === before) return;
    before = now;
  }
}

/** Returns a text that changes whenever one of these files is written, added or removed. */
const stateOf = (paths: readonly string[]): string =>
  paths
    .map((path) => {
      const found = statSync(path, { throwIfNoEntry: false });
      return `${path} ${found?.ino} ${found?.size} ${found?.mtimeMs}`;
    })
    .join("\n");

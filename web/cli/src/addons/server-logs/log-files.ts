// Finds the logs that the operands name, in folders too, and gives them to the engine one at a time.

import { readdirSync, realpathSync, statSync } from "node:fs";
import { join } from "node:path";
import { MessageChannel } from "node:worker_threads";
import { isDocument, isPatternFile } from "@splitbrain/shared/addons/server-logs/file-names.js";
import { errorText } from "@splitbrain/shared/format.js";
import { beginsHistory } from "@splitbrain/shared/history-start.js";
import { type ServerLogs, sizeLimits } from "@splitbrain/shared/internal/extras.js";
import { beginsSavedRun } from "@splitbrain/shared/saved-run.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import { reasonOf, UsageError } from "../../command.js";
import { isFolder, type Limit, nameOf, refuseOversized, STANDARD_INPUT, sizeOf } from "../../io/input.js";
import { readUnpacked } from "../gzip.js";

export interface LogFile {
  readonly path: string;
  /** Set if the file has been read already. `addLogs` empties them. */
  bytes?: Uint8Array<ArrayBuffer>;
  /** A file that the user has not named is left out with a remark if it is no log. */
  readonly isInFolder?: boolean;
  /** Why the file is not even opened. */
  readonly obstacle?: string;
}

export const maxLog = (): Limit => ({ of: "a log", bytes: sizeLimits().log });

/** Returns the first bytes as text, good enough to find ASCII in UTF-8 and UTF-16. */
export const startOf = (bytes: Uint8Array, length = 1 << 16): string =>
  new TextDecoder().decode(bytes.subarray(0, length)).replaceAll(/[\0\ufffd]/g, "");

/** Replaces each folder by its files at any depth. Throws `UsageError` if a file is missing or too large. */
export function listLogs(operands: readonly string[]): LogFile[] {
  const files = operands.flatMap<LogFile>((path) =>
    path !== STANDARD_INPUT && isFolder(path) ? filesIn(path, []) : { path },
  );
  for (const { path, obstacle } of files) if (!obstacle) refuseOversized(nameOf(path), sizeOf(path), maxLog());
  return files;
}

function filesIn(folder: string, ancestors: readonly string[]): LogFile[] {
  const real = realpathSync(folder);
  if (ancestors.includes(real)) return [];
  return namesIn(folder).flatMap((name) => {
    const path = join(folder, name);
    const leftOut = (obstacle: string) => ({ path, isInFolder: true, obstacle });
    if (name.startsWith(".")) return leftOut("is hidden");
    if (isFolder(path)) return filesIn(path, [...ancestors, real]);
    if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return leftOut("is not a regular file");
    if (isPatternFile(name)) return leftOut("is a pattern file, which only --patterns reads");
    return isDocument(name) ? leftOut("is a document") : { path, isInFolder: true };
  });
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch (error) {
    throw new UsageError(`${folder} cannot be read: ${reasonOf(error)}.`);
  }
}

/** Throws `UsageError` for a saved run, which would otherwise be read as a log in an unknown format. */
function refuseSavedRun(path: string, bytes: Uint8Array): void {
  if (!beginsSavedRun(startOf(bytes))) return;
  throw new UsageError(
    `${nameOf(path)} is a saved run, not a history or a log. To watch it, drop it on the page. ` +
      "To check it as the solution of a task, use “splitbrain story TASK --solution FILE”.",
  );
}

/**
 * Adds the files, and returns a remark on each that is left out. `noText` replaces the error for a named file that is
 * no text.
 */
export function addLogs(logs: ServerLogs, files: readonly LogFile[], noText?: string): string[] {
  return files.flatMap(({ path, isInFolder, obstacle, bytes: read }) => {
    if (obstacle) return `Left out: ${path} ${obstacle}.`;
    const bytes = read ?? readUnpacked(path, maxLog());
    if (!isInFolder) refuseSavedRun(path, bytes);
    try {
      if (isInFolder && beginsSavedRun(startOf(bytes))) return `Left out: ${path} is a saved run.`;
      if (isInFolder && beginsHistory(startOf(bytes))) return `Left out: ${path} is a history. Check it alone.`;
      logs.add(nameOf(path), bytes);
      return [];
    } catch (error) {
      if (isTrap(error)) throw error;
      if (isInFolder) return `Left out: ${errorText(error)}`;
      throw new UsageError(noText ?? errorText(error));
    } finally {
      release(bytes.buffer);
    }
  });
}

/**
 * Frees a buffer now, by moving it into a message that is dropped. The garbage collector would come after the engine's
 * peak of memory.
 */
function release(buffer: ArrayBuffer): void {
  const { port1 } = new MessageChannel();
  port1.close();
  port1.postMessage(null, [buffer]);
}

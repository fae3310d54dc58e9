// Tells from a file's name and beginning which part of the page opens it.

import { beginsHistory, hasLogField } from "@splitbrain/shared/history-start.js";
import { beginsSavedRun, hasActionsField } from "@splitbrain/shared/saved-run.js";
import { beginsStory } from "../../model/story-start.js";

/** `lab` is a program in Go, compiled or not, and `run` a saved run. Any file that is not recognised is a `log`. */
export type FileKind = "lab" | "run" | "protocol" | "story" | "history" | "log";

/** Looks only at the first 64 KB, and never rejects: the part that opens the file says what is wrong with it. */
export async function kindOf(file: File): Promise<FileKind> {
  const head = await file
    .slice(0, 1 << 16)
    .text()
    .catch(() => "");
  if (/\.(wasm|go)$/i.test(file.name) || head.startsWith("\0asm")) return "lab";
  // All that is looked for is ASCII. In UTF-16 it stands between zero bytes, after a mark that is not UTF-8.
  const start = head.replace(/[\0\ufffd]/g, "");
  // A saved run may quote a history, in the input of a job.
  if (beginsSavedRun(start)) return "run";
  if (/\.m?js$/i.test(file.name)) return "protocol";
  if (/\.txt$/i.test(file.name) && beginsStory(start)) return "story";
  if (/\.edn$/i.test(file.name) || beginsHistory(start)) return "history";
  // A log in JSON has a record in each line.
  if (!/\.json$/i.test(file.name) || /\}\r?\n\{/.test(start)) return "log";
  if (hasLogField(start) && !hasActionsField(start)) return "log";
  if (/^\s*\[\s*"/.test(start)) return "log";
  return /^\s*\[/.test(start) ? "history" : "run";
}

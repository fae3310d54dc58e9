// Keeps the runs that failed, as files.

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { failureIn } from "../view-model/saved.js";
import type { Failure } from "./perform.js";
import type { Run } from "./tests.js";

/**
 * Writes a failed run's file (`failure.kept`: a run for the page, or the program's output) into `folder`, and any trace into a .log file
 * beside it. Returns the first file's path; null if there is nothing to save.
 */
export function keep({ test, seed }: Run, failure: Failure | null, folder: string): string | null {
  if (failure?.kept == null) return null;
  const { ending, text } = failure.kept;
  const path = join(folder, `${plain(test.title)}-${seed}.${ending}`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(path, text);
  const trace = ending === "json" ? (failureIn(text)?.trace ?? []) : [];
  // For an editor, or for grep.
  if (trace.length > 0) writeFileSync(path.replace(/json$/, "log"), `${trace.join("\n")}\n`);
  return path;
}

/** Turns a test's title into a file name: `Test (3B): RPC byte count` becomes `3B-RPC-byte-count`. */
export const plain = (title: string): string =>
  title
    .replace(/^Test /, "")
    .replaceAll(/['()]/g, "")
    .replaceAll(/\W+/g, "-");

// Starts Python in Node. The package has Python's files once, in the page.

import { readFileSync } from "node:fs";
import { type Python, startPython } from "@splitbrain/python/interpreter.js";
import { PYTHON_FILES } from "@splitbrain/shared/optional-parts.js";

let started: Promise<Python> | undefined;

const read = (file: string) => readFileSync(new URL(`../page/${file}`, import.meta.url));

/** Starts Python in this thread, unless that is done. */
export function loadPython(): Promise<Python> {
  started ??= startPython(read(PYTHON_FILES.wasm), read(PYTHON_FILES.stdlib));
  return started;
}

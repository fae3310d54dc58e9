// Starts Python in this worker, from the files that the page has downloaded.

import { type Python, startPython, withPython } from "@splitbrain/python/interpreter.js";
import { errorText } from "@splitbrain/shared/format.js";
import type { PythonFiles } from "./contract.js";

export interface Started {
  readonly python: Python;
  /** Runs a program in JavaScript or in Python. */
  readonly runEither: Python["run"];
}

let starting: Promise<Python> | undefined;

async function startFrom({ wasm, stdlib }: PythonFiles): Promise<Python> {
  const [module, archive] = await Promise.all([wasm.arrayBuffer(), stdlib.arrayBuffer()]);
  return startPython(module, new Uint8Array(archive));
}

/** Starts Python, unless that is done. After a failure, the next call tries again. */
export async function start(files: PythonFiles, runJavaScript: Python["run"]): Promise<Started> {
  starting ??= startFrom(files);
  try {
    const python = await starting;
    return { python, runEither: withPython(runJavaScript, python) };
  } catch (error) {
    starting = undefined;
    throw new Error(`Python could not start (${errorText(error)}). Close other tabs, or use a newer browser.`);
  }
}

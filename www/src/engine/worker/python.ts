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

export async function start({ wasm, stdlib }: PythonFiles, runJavaScript: Python["run"]): Promise<Started> {
  starting ??= Promise.all([wasm.arrayBuffer(), stdlib.arrayBuffer()]).then(([module, archive]) =>
    startPython(module, new Uint8Array(archive)),
  );
  try {
    const python = await starting;
    return { python, runEither: withPython(runJavaScript, python) };
  } catch (error) {
    starting = undefined;
    throw new Error(`Python could not start (${errorText(error)}). Close other tabs, or use a newer browser.`);
  }
}

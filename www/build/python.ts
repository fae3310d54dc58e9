// Python's files in the site. No other build has them, or the code that uses them.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { PYTHON_BYTES, PYTHON_FILES } from "../../web/shared/src/optional-parts.js";

/** The `define` of a build without Python. */
export const WITHOUT_PYTHON = { "import.meta.env.WITHOUT_PYTHON": "true" };

const require = createRequire(new URL("../../web/addons/python/", import.meta.url));
const read = (name: string) => readFileSync(require.resolve(`pyodide/${name}`));

/** Returns Pyodide's files. Throws if they are not the ones that the page expects. */
export function pyodide(): Record<keyof typeof PYTHON_FILES, Buffer> {
  const { version } = require("pyodide/package.json");
  const files = { wasm: read("pyodide.asm.wasm"), stdlib: read("python_stdlib.zip") };
  const bytes = files.wasm.length + files.stdlib.length;
  const areNamedForVersion = Object.values(PYTHON_FILES).every((name) => name.includes(`-${version}.`));
  if (bytes !== PYTHON_BYTES || !areNamedForVersion)
    throw new Error(
      `Pyodide is ${version}, with ${bytes} bytes. Update web/shared/src/optional-parts.ts and tools/notices/python.txt.`,
    );
  return files;
}

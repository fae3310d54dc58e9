// Python's files in the site. No other build has them, or the code that uses them.

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { runnerImport } from "vite";
import { PYTHON_BYTES, PYTHON_FILES } from "../../web/shared/src/optional-parts.js";

/** The `define` of a build without Python. */
export const WITHOUT_PYTHON = { "import.meta.env.WITHOUT_PYTHON": "true" };

const require = createRequire(new URL("../../web/addons/python/", import.meta.url));
const read = (name: string) => readFileSync(require.resolve(`pyodide/${name}`));

const ARCHIVE_MAKER = join(import.meta.dirname, "../../web/addons/python/src/bytecode/archive.ts");

export const pythonModule = () => read("pyodide.asm.wasm");

/** Returns the standard library with its bytecode. Throws if Python's files are not the ones that the page expects. */
export async function pythonLibrary(): Promise<Uint8Array> {
  // The interpreter imports its Python modules as text, which only Vite can do.
  const { module } = await runnerImport<typeof import("@splitbrain/python/bytecode/archive.js")>(ARCHIVE_MAKER);
  const wasm = pythonModule();
  const library = await module.withBytecode(wasm, read("python_stdlib.zip"));

  const { version } = require("pyodide/package.json");
  const bytes = wasm.length + library.length;
  const hash = createHash("sha256").update(library).digest("hex").slice(0, 12);
  const isNamedForContents =
    PYTHON_FILES.wasm.endsWith(`-${version}.wasm`) && PYTHON_FILES.stdlib.endsWith(`-${version}-${hash}.zip`);
  if (bytes !== PYTHON_BYTES || !isNamedForContents)
    throw new Error(
      `Pyodide is ${version}, with ${bytes} bytes, and the hash of the library is ${hash}. ` +
        "Update web/shared/src/optional-parts.ts, and for a new version tools/notices/python.txt.",
    );
  return library;
}

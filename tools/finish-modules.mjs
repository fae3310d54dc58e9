// Adapts the JavaScript that wasm-bindgen wrote for each module, and adds the entry points for Node.
//
//   node tools/finish-modules.mjs FOLDER

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { withExplainedFailures } from "./load-failure.mjs";
import { patched } from "./patch.mjs";

const MODULES = ["splitbrain", "labs", "script"];

/**
 * The glue copies an ASCII string one character at a time. Its other path is quicker for the pairs of a task, but needs
 * thrice the memory.
 * @type {(glue: string) => string}
 */
function withQuickStrings(glue) {
  const loop = "for (; offset < len; offset++) {";
  return patched(glue, loop, `if (len < 256 || len > 8e6) ${loop}`);
}

/**
 * Until the module is loaded, each call fails with the remedy and not with a bare TypeError.
 * @type {(glue: string) => string}
 */
function withErrorBeforeInit(glue) {
  const error = 'new Error("the module is not loaded: call `await init()`, its default export, first")';
  const declaration = "let wasmModule, wasmInstance, wasm";
  const guarded = patched(glue, `${declaration};`, `${declaration} = new Proxy({}, { get() { throw ${error}; } });`);
  return patched(guarded, "if (wasm !== undefined)", "if (wasmInstance !== undefined)");
}

/**
 * Node cannot fetch a file, so there each module reads its engine from the disk.
 * @type {(name: string) => string}
 */
const entryForNode = (name) => `import { readFile } from "node:fs/promises";
import init from "./${name}.js";

export * from "./${name}.js";
export default (options = { module_or_path: readFile(new URL("./${name}_bg.wasm", import.meta.url)) }) => init(options);
`;

const [folder] = process.argv.slice(2);

/**
 * The glue imports the binding's own JavaScript from `snippets`. People copy a module as two files, so it goes inline.
 * @type {(glue: string) => string}
 */
function withSnippetsInline(glue) {
  return glue.replaceAll(/^import \{.*\} from '(\.\/snippets\/.*)';$/gm, (_, path) =>
    patched(readFileSync(join(folder, path), "utf8"), /^export /gm, ""),
  );
}

/** @type {(file: string, edit: (text: string) => string) => void} */
function rewrite(file, edit) {
  const path = join(folder, file);
  writeFileSync(path, edit(readFileSync(path, "utf8")));
}

for (const name of MODULES) {
  rewrite(`${name}.js`, (glue) =>
    withExplainedFailures(withErrorBeforeInit(withQuickStrings(withSnippetsInline(glue)))),
  );
  writeFileSync(join(folder, `${name}.node.js`), entryForNode(name));
}

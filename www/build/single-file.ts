// What Share puts into a figure's HTML file: the element and its worker, each as one classic script, and our licence. A
// file from disk cannot import modules.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build, type Plugin, type Rolldown } from "vite";
import { notices } from "../../tools/notices/plugin.js";
import { prefixes } from "./prefixes.js";
import { WITHOUT_PYTHON } from "./python.js";

const from = (path: string) => join(import.meta.dirname, "..", path);

/**
 * The dynamic imports that no figure reaches: the laboratory, Share's own tab, the exports and the host of Go programs.
 */
const UNUSED = /^\.\.\/page\.js$|\/figure-maker\.js$|\/export\.js$|^@splitbrain\/go-host\//;

const prune: Plugin = {
  name: "prune",
  enforce: "pre",
  resolveId: (id, _importer, { kind }) =>
    kind === "dynamic-import" && UNUSED.test(id) ? { id, external: true } : null,
};

/** Returns the parts as JSON. `files` provides `virtual:files`. */
export async function singleFileParts(files: Plugin): Promise<string> {
  const bundle = async (entry: string) => {
    const [built] = (await build({
      configFile: false,
      root: from("."),
      logLevel: "warn",
      define: { "process.env.NODE_ENV": '"production"', ...WITHOUT_PYTHON },
      plugins: [prune, files, prefixes, notices()],
      build: { target: "es2022", write: false, lib: { entry: from(entry), formats: ["iife"], name: "splitbrain" } },
    })) as [Rolldown.RolldownOutput];
    return built.output[0].code;
  };
  return JSON.stringify({
    code: await bundle("src/app/embed/split-brain.ts"),
    worker: await bundle("src/engine/worker/worker.ts"),
    licence: readFileSync(from("../LICENSE-MIT"), "utf8"),
  });
}

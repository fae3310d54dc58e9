// `library.js`: the npm package's main module, for a page without a bundler. It shares the engine's download with the
// elements on that page.

import load from "splitbrain";
import { download } from "../engine/download.js";
import { engineFile } from "../engine/preload.js";

export * from "splitbrain";

/** Loads the engine. Without options, it is the one in this folder. */
export default async function init(options?: Parameters<typeof load>[0]): ReturnType<typeof load> {
  if (options) return load(options);

  // A second download that fails says why.
  const source = (await engineFile()) ?? (await download("splitbrain", "the engine"));
  return load({ module_or_path: source });
}

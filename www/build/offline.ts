// The service worker, with the names of all files of the site.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { minifySync, type Plugin, type Rolldown } from "vite";
import { patched } from "../../tools/patch.mjs";
import { STORIES } from "./stories.js";

/** Whether a file is a part of the interpreter, or the editor's grammar. The chunks of the worker count as assets. */
const isOfPython = (file?: Rolldown.OutputAsset | Rolldown.OutputChunk): boolean =>
  file?.type === "chunk"
    ? file.moduleIds.some((id) => id.includes("@lezer/python"))
    : /^(python\/|assets\/python-)/.test(file?.fileName ?? "");

/**
 * The service worker, with the names of all that the build made (but for the texts and the parts of a figure's file,
 * which are kept when first used).
 */
export function offline(): Plugin {
  return {
    name: "offline",
    enforce: "post",
    generateBundle(_options, bundle) {
      // Only the tutorials cache single stories. The worker's own list, which is a part of the first load, does without
      // their names.
      const stories = Object.values(bundle).flatMap((file) =>
        file.type === "chunk" && file.facadeModuleId?.includes(`${STORIES}/`) ? file.fileName : [],
      );
      const files = Object.keys(bundle).filter(
        (file) => !stories.includes(file) && !/^(texts\/|single-file\.json|index\.html)/.test(file),
      );
      const page = String((bundle["index.html"] as { source?: unknown } | undefined)?.source);
      const first = new Set(
        files.filter(
          (file) =>
            page.includes(file) ||
            /(worker|later|logs|qr|replay|missing-file)-.*\.js$|splitbrain_bg.*\.wasm$/.test(file),
        ),
      );
      // A set also goes through what is added meanwhile.
      for (const file of first) {
        const chunk = bundle[file];
        if (chunk?.type === "chunk") for (const needed of chunk.imports) first.add(needed);
      }
      // The extras, the interpreter, the manuals and the example in Go are large, and few need them: each
      // is kept when it was used.
      const used = files.filter((file) => /(labs|script)_bg.*\.wasm$|^docs\/|^go\/.*\.wasm$/.test(file));
      // Not even the tutorials fetch Python ahead of its use.
      const python = files.filter((file) => isOfPython(bundle[file]));
      const later = files.filter((file) => !first.has(file) && !used.includes(file) && !python.includes(file));
      const source = patched(
        readFileSync(join(import.meta.dirname, "../offline.js"), "utf8"),
        "FILES",
        JSON.stringify({ first: ["./", ...first], rest: [...later, ...used, ...python] }),
      );
      this.emitFile({
        type: "asset",
        fileName: "offline.json",
        source: JSON.stringify({ later, used: [...used, ...stories] }),
      });
      this.emitFile({ type: "asset", fileName: "offline.js", source: minifySync("offline.js", source).code });
    },
  };
}

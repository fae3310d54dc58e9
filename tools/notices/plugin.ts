// The Vite plugins for the third-party notices. Vite's own `build.license` sees neither workers nor crates, and writes
// a file for each bundle. So one list is made from the lock files, and every bundle is checked against it.

import { realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { normalizePath, type Plugin } from "vite";
import { checkReplaced } from "../patch.mjs";
import { crates, npmPackages } from "./dependencies.js";
import { noticesOf } from "./text.js";

const FILE = "THIRD-PARTY-NOTICES.txt";
const ID = "virtual:notices";
/** Stands for the file's address until all else is built, so that Vite does not copy the file. */
const PLACEHOLDER = "shared-notices";

/** Fails the build if the bundle has code of a package that the notices lack. */
export function checkNotices(): Plugin {
  return {
    name: "check-notices",
    generateBundle(_options, bundle) {
      const listed = new Set(npmPackages().map(({ folder }) => normalizePath(realpathSync(folder))));
      const bundled = Object.values(bundle).flatMap((file) => (file.type === "chunk" ? file.moduleIds : []));
      for (const id of bundled) {
        const [folder, name] = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(normalizePath(id)) ?? [];
        if (folder && !listed.has(folder))
          this.error(`${name} is bundled, but has no notice. List it under "dependencies" in package.json.`);
      }
    },
  };
}

/**
 * Provides `virtual:notices`, the address of the file. It is written into `folder`, which is relative to the build's
 * output and must be one level above the scripts. Without `folder`, and in the development server, the module holds the
 * text itself.
 */
export function notices(folder?: string): Plugin {
  const text = () => noticesOf([...npmPackages(), ...crates()]);
  return {
    name: "notices",
    resolveId: (source) => (source === ID ? `\0${ID}` : undefined),
    load(id) {
      if (id !== `\0${ID}`) return;
      if (folder && this.environment.mode === "build") return `export default () => "${PLACEHOLDER}";`;
      return `let url;
        export default () => (url ??= URL.createObjectURL(new Blob([${JSON.stringify(text())}], { type: "text/plain" })));`;
    },
    renderChunk: (code) => code.replace(`"${PLACEHOLDER}"`, `new URL("../${FILE}", import.meta.url).href`),
    generateBundle: (_options, bundle) => checkReplaced(bundle, PLACEHOLDER),
    writeBundle({ dir = "" }) {
      if (folder) writeFileSync(join(dir, folder, FILE), text());
    },
  };
}

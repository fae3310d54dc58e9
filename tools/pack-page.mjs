// Copies the built site into the npm package, without the WebAssembly modules that the package has at its root.
// `page-modules.json` says which module belongs at which path of the site, for `splitbrain play` and `splitbrain copy`.
//
//   node tools/pack-page.mjs www/dist web/pkg

import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const [site, root] = process.argv.slice(2);
const page = join(root, "page");

/** @type {(folder: string) => string[]} */
const modulesIn = (folder) => readdirSync(folder).filter((name) => /_bg\b.*\.wasm$/.test(name));

/** Returns the name under which the package has the site's file at `path`. @type {(path: string) => string} */
function inPackage(path) {
  const contents = readFileSync(join(site, path));
  const name = modulesIn(root).find((name) => contents.equals(readFileSync(join(root, name))));
  if (!name) throw new Error(`${path} of the site is not a module of ${root}. Build the site again.`);
  return name;
}

const paths = modulesIn(join(site, "assets")).map((name) => `assets/${name}`);
const modules = Object.fromEntries(paths.map((path) => [path, inPackage(path)]));

rmSync(page, { recursive: true, force: true });
cpSync(site, page, { recursive: true, filter: (file) => !paths.some((path) => join(site, path) === file) });
writeFileSync(join(root, "page-modules.json"), `${JSON.stringify(modules, null, 2)}\n`);

// The npm package as a stranger gets it: packed, and installed in a folder outside the repository.

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const PACKAGE = fileURLToPath(new URL("../../../web/pkg", import.meta.url));
/** Has one installation of the package, in a folder that is named by `packageState`. */
const CACHE = fileURLToPath(new URL("../../../target/installed", import.meta.url));

/** Returns a new, empty folder. It goes when the tests end. */
export function scratch() {
  const folder = mkdtempSync(join(tmpdir(), "splitbrain-"));
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/**
 * Returns a new folder in which `npm install` has installed the package.
 * @param {string[]} words the arguments of `npm`
 */
export function installed(words) {
  const folder = scratch();
  install(words, folder);
  return withHome(folder);
}

/**
 * Returns a new folder with the package, packed as `make package` does and then installed. All tests of one build share
 * that work.
 */
export function packed() {
  const state = packageState();
  if (!existsSync(join(CACHE, state))) fillCache(state);
  const folder = scratch();
  cpSync(join(CACHE, state), folder, { recursive: true, verbatimSymlinks: true });
  return withHome(folder);
}

/**
 * Types `splitbrain copy TARGET` in a folder that has the package.
 * @type {(folder: string, target: string) => void}
 */
export function copyInto(folder, target) {
  execFileSync(join(folder, "node_modules/.bin/splitbrain"), ["copy", target], { cwd: folder });
}

/** @param {string} folder */
const withHome = (folder) => ({ folder, home: join(folder, "node_modules/splitbrain") });

/** @type {(words: string[], folder: string) => void} */
function install(words, folder) {
  writeFileSync(join(folder, "package.json"), "{}");
  execFileSync("npm", [...words, "--no-audit", "--no-fund"], { cwd: folder });
}

/** Returns a hash that changes whenever a file of the package is written, added or removed. */
function packageState() {
  const hash = createHash("sha256");
  for (const name of readdirSync(PACKAGE, { recursive: true, encoding: "utf8" }).sort())
    hash.update(`${name} ${statSync(join(PACKAGE, name)).ctimeMs}\n`);
  return hash.digest("hex").slice(0, 16);
}

/** @param {string} state */
function fillCache(state) {
  mkdirSync(CACHE, { recursive: true });
  for (const stale of readdirSync(CACHE).filter((name) => !name.startsWith(state)))
    rmSync(join(CACHE, stale), { recursive: true, force: true });

  const unfinished = mkdtempSync(join(CACHE, `${state}-`));
  const tarballs = scratch();
  const name = execFileSync("npm", ["pack", "--silent", "--ignore-scripts", "--pack-destination", tarballs], {
    cwd: PACKAGE,
    encoding: "utf8",
  });
  install(["install", join(tarballs, name.trim())], unfinished);
  try {
    renameSync(unfinished, join(CACHE, state));
  } catch (error) {
    // A test that runs at the same time may have been quicker.
    if (!existsSync(join(CACHE, state))) throw error;
    rmSync(unfinished, { recursive: true });
  }
}

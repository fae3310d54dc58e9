// The npm package as a stranger gets it: packed, and installed in a folder outside the repository.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const PACKAGE = fileURLToPath(new URL("../../../web/pkg", import.meta.url));

/** Returns a new, empty folder. It goes when the tests end. */
export function scratch() {
  const folder = mkdtempSync(join(tmpdir(), "splitbrain-"));
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/**
 * Returns a new folder in which `npm install` has installed the package.
 * @param {string} source a tarball, or the address of a repository
 */
export function installed(source) {
  const folder = scratch();
  writeFileSync(join(folder, "package.json"), "{}");
  execFileSync("npm", ["install", "--no-audit", "--no-fund", source], { cwd: folder });
  return { folder, home: join(folder, "node_modules/splitbrain") };
}

/** Packs the package as `make package` does, and installs that tarball. */
export function packed() {
  const folder = scratch();
  const name = execFileSync("npm", ["pack", "--silent", "--ignore-scripts", "--pack-destination", folder], {
    cwd: PACKAGE,
    encoding: "utf8",
  });
  return installed(join(folder, name.trim()));
}

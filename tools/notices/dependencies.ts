// Lists the npm packages and the Rust crates that Splitbrain ships.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";

export interface Dependency {
  readonly name: string;
  readonly version: string;
  /** An SPDX expression, such as `MIT OR Apache-2.0`. */
  readonly license: string;
  readonly authors?: readonly string[];
  readonly folder: string;
}

const ROOT = join(import.meta.dirname, "../..");
/** Lit depends on these, but no bundle has code of them. */
const NOT_BUNDLED = /node_modules\/(@types\/|@lit-labs\/ssr-dom-shim$)/;
/** The crates of the WebAssembly modules. */
const MODULES = ["splitbrain-web", "splitbrain-extras", "splitbrain-script"];
const TARGET = "wasm32-unknown-unknown";

/** Returns the `dependencies` of all workspaces, with their own dependencies. */
export function npmPackages(): Dependency[] {
  const locked: Record<string, { version: string; license: string; dev?: true; link?: true }> = JSON.parse(
    readFileSync(join(ROOT, "package-lock.json"), "utf8"),
  ).packages;
  return Object.entries(locked)
    .filter(([path, { dev, link }]) => path.includes("node_modules/") && !dev && !link && !NOT_BUNDLED.test(path))
    .map(([path, { version, license }]) => ({
      name: path.replace(/.*node_modules\//, ""),
      version,
      license,
      folder: join(ROOT, path),
    }));
}

/** Returns the crates of others that are linked into the modules. Macros and build scripts are not. */
export function crates(): Dependency[] {
  const cargo = (command: string) =>
    execFileSync("cargo", [...command.split(" "), "--locked", "--quiet"], {
      cwd: ROOT,
      encoding: "utf8",
      maxBuffer: Number.POSITIVE_INFINITY,
    });
  // Only `tree` resolves the features as the build does, and only `metadata` says where a crate's files are.
  const linked = cargo(`tree -p ${MODULES.join(" -p ")} --target ${TARGET} -e normal,no-proc-macro --prefix none`);
  const all: (Omit<Dependency, "folder"> & { source: string | null; manifest_path: string })[] = JSON.parse(
    cargo(`metadata --format-version 1 --filter-platform ${TARGET}`),
  ).packages;
  const names = new Set(linked.split("\n").map((line) => line.split(" ", 2).join(" ")));
  return all
    .filter(({ name, version, source }) => source !== null && names.has(`${name} v${version}`))
    .map((crate) => ({ ...crate, folder: dirname(crate.manifest_path) }));
}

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

/** An entry of package-lock.json. A link is one of our own workspaces. */
interface LockedPackage extends Pick<Dependency, "version" | "license"> {
  readonly dev?: true;
  readonly link?: true;
}

/** A package as `cargo metadata` lists it. Our own crates have no source. */
interface Crate extends Omit<Dependency, "folder"> {
  readonly source: string | null;
  readonly manifest_path: string;
}

const ROOT = join(import.meta.dirname, "../..");
/** Lit depends on these, but no bundle has code of them. */
const NOT_BUNDLED = /node_modules\/(@types\/|@lit-labs\/ssr-dom-shim$)/;
/** The crates of the WebAssembly modules. */
const MODULES = ["splitbrain-web", "splitbrain-extras", "splitbrain-script"];
const TARGET = "wasm32-unknown-unknown";

/** Returns the `dependencies` of all workspaces, with their own dependencies. */
export function npmPackages(): Dependency[] {
  const lockFile = readFileSync(join(ROOT, "package-lock.json"), "utf8");
  const locked: Record<string, LockedPackage> = JSON.parse(lockFile).packages;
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
  // Only `tree` resolves the features as the build does, and only `metadata` says where a crate's files are.
  const linked = cargo(`tree -p ${MODULES.join(" -p ")} --target ${TARGET} -e normal,no-proc-macro --prefix none`);
  const metadata = cargo(`metadata --format-version 1 --filter-platform ${TARGET}`);

  // A line of the tree begins like `serde v1.0.0`.
  const names = new Set(linked.split("\n").map((line) => line.split(" ", 2).join(" ")));
  const all: Crate[] = JSON.parse(metadata).packages;
  return all
    .filter(({ name, version, source }) => source !== null && names.has(`${name} v${version}`))
    .map((crate) => ({ ...crate, folder: dirname(crate.manifest_path) }));
}

function cargo(command: string): string {
  return execFileSync("cargo", [...command.split(" "), "--locked", "--quiet"], {
    cwd: ROOT,
    encoding: "utf8",
    maxBuffer: Number.POSITIVE_INFINITY,
  });
}

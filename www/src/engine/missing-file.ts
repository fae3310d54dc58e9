// Explains why a file of ours could not be downloaded, if the site lacks it. This code is itself downloaded only then.

import { address, type Name } from "virtual:files";
import type { OPTIONAL_PARTS } from "@splitbrain/shared/optional-parts.js";

/** The path of the folder into which Vite's development server bundles dependencies. */
const VITE_CACHE = /(vite|cache).*\/(deps\/[\w.]+|\w+_bg\.wasm)$/;
const HASHED = /\/assets\/[^/]+-[\w-]{8}\.\w+$/;
/** Some hosts of static files answer 403 for a missing file, so as not to reveal which files exist. */
const MISSING = [403, 404, 410];

const FLAGS: Partial<Record<Name, keyof typeof OPTIONAL_PARTS>> = {
  "moby-dick": "texts",
  addresses: "texts",
  example: "go",
  python: "python",
  stdlib: "python",
};

/** Returns an error that names the missing file and the fix; null if the site has the file, or does not answer. */
export async function missingFileError(name: Name): Promise<Error | null> {
  const url = await address(name);
  const flag = FLAGS[name];
  const copy = `“splitbrain copy FOLDER${flag ? ` --${flag}` : ""}”`;
  if (!url)
    return new Error(
      `The file “${name}” is not part of the bundled element. The site's author gets it with ${copy}, and then loads splitbrain.js from that folder.`,
    );
  if (!(await isMissing(url))) return null;
  const { pathname } = new URL(url, location.href);
  const fix = VITE_CACHE.test(pathname)
    ? `must add optimizeDeps: { exclude: ["splitbrain"] } to the configuration of Vite`
    : `can add it with ${copy}${flag ? "" : ", or import “splitbrain/widget” if the bundler copies no files"}`;
  // A deployment removes the files of the earlier build that have a hash in their names.
  const advice = HASHED.test(pathname)
    ? "The site was probably updated: reload the page. If that does not help, the site's author"
    : "The site's author";
  return new Error(`The file ${pathname} is missing from this site. ${advice} ${fix}.`);
}

async function isMissing(url: string): Promise<boolean> {
  const response = await fetch(url, { method: "HEAD" }).catch(() => null);
  if (!response?.ok) return MISSING.includes(response?.status ?? 0);
  // A server for a single-page application answers every unknown address with its page.
  return response.headers.get("content-type")?.startsWith("text/html") ?? false;
}

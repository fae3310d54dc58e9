// Puts files into a zip archive.

import type { OutputFile } from "@splitbrain/shared/internal/engine.js";
import { tracked } from "../../../engine/clock.js";

type File = Pick<OutputFile, "name" | "text">;

/** Every text is in the archive, and is unpacked inside the archive's folder. */
export async function zipped(files: readonly File[]): Promise<BlobPart> {
  const { zipSync } = await tracked(import("./zip.js"));
  const entries = withOwnPaths(files).map(({ name, text }) => [name, new TextEncoder().encode(text)]);
  // Compressing many megabytes would stop the page for seconds.
  return zipSync(Object.fromEntries(entries), { level: 0 }) as Uint8Array<ArrayBuffer>;
}

/** Gives each file a path that no other has, by a number if need be. A file that is listed twice is kept once. */
function withOwnPaths(files: readonly File[]): File[] {
  // Windows and macOS take two paths for one if they differ only in case.
  const byPath = new Map<string, File>();
  for (const { name, text } of files) {
    const wanted = relativePath(name);
    const isTaken = (path: string) => {
      const other = byPath.get(path.toLowerCase());
      return other !== undefined && (other.name !== path || other.text !== text);
    };
    let path = wanted;
    for (let copy = 2; isTaken(path); copy++) path = wanted.replace(/(\.\w+)?$/, `-${copy}$1`);
    byPath.set(path.toLowerCase(), { name: path, text });
  }
  return [...byPath.values()];
}

/** Leaves out the parts of a path that lead out of a folder on some system: the root, a drive and `..`. */
function relativePath(name: string): string {
  const parts = name.split(/[/\\]/).filter((part) => !/^[. ]*$|^[a-z]:$/i.test(part));
  return parts.join("/").replaceAll(":", "_");
}

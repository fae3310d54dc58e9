// What releases 1.2 to 1.5 did not store about a lesson: a session has no name, and a bookmark has no places. Both have
// a checksum in their stead, which this table resolves. Later releases store both, so it never needs another row.

import { checksumOf, type Places } from "../../model/bookmark.js";
import table from "./released-lessons.json";

interface ReleasedVersion {
  /** The checksums of its whole texts, and those that bookmarks had for these texts without their words. */
  readonly checksums: readonly number[];
  readonly places: Places;
}

// TypeScript reads the tuples in a JSON file as arrays.
const VERSIONS = new Map(Object.entries(table as unknown as Record<string, readonly ReleasedVersion[]>));

export const releasedPlaces = (name: string, checksum: number): Places | undefined =>
  VERSIONS.get(name)?.find(({ checksums }) => checksums.includes(checksum))?.places;

/** Returns the name of the lesson that has had this text. */
export function releasedName(text: string): string | undefined {
  const checksum = checksumOf(text);
  return [...VERSIONS.keys()].find((name) => releasedPlaces(name, checksum));
}

// Keeps the reader's place in each unfinished story of the catalogue, so that it opens there again.

import type { Listed } from "../../engine/stories.js";
import { type Bookmark, checksumWithoutWords, movedBookmark } from "../../model/bookmark.js";
import type { RunPosition } from "../../model/narration.js";
import type { View } from "../../model/view.js";
import { finish, progress, saveBookmark } from "../../ui/progress.js";
import { markWatched } from "../../ui/watched.js";
import type { OpenStory } from "./open-story.js";

/** The place that was last saved for each open story, as JSON. */
const savedPlaces = new WeakMap<OpenStory, string>();

/**
 * Returns the bookmark of a story whose places are now `places`. Returns undefined if it was made in a text that is
 * neither today's nor one that `listed` knows, apart from the words.
 */
export function bookmarkOf(listed: Listed, places: readonly RunPosition[]): Bookmark | undefined {
  const { name, text, bookmarkedChecksums = [], bookmarkedPlaces } = listed;
  const bookmark = progress().bookmarks.get(name);
  if (!bookmark) return undefined;
  if (bookmarkedPlaces?.checksums.includes(bookmark.checksum)) return movedBookmark(bookmark, bookmarkedPlaces, places);
  return [checksumWithoutWords(text), ...bookmarkedChecksums].includes(bookmark.checksum) ? bookmark : undefined;
}

/** Ticks a story that the reader has followed to its end. A story with a task gets its tick from the task. */
export function tick({ context, demonstration, goal }: OpenStory): void {
  const { listed } = context;
  if (demonstration) markWatched(demonstration.name);
  else if (listed && !listed.shownRule && !goal && !progress().done.has(listed.name)) finish(listed.name, null);
}

/** Saves the reader's place if it has changed. */
export function updateBookmark(story: OpenStory, view: View): void {
  const { listed, isInCatalogue } = story.context;
  if (!listed || !isInCatalogue) return;

  const place = story.isUntouched(view) ? null : { ...story.reading, ...story.lastStop(view) };
  const json = JSON.stringify(place);
  if (json === savedPlaces.get(story)) return;
  savedPlaces.set(story, json);
  saveBookmark(listed.name, place && { ...place, checksum: checksumWithoutWords(listed.text) });
}

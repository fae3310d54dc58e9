// Keeps the reader's place in each unfinished story of the catalogue, so that it opens there again.

import { tracked } from "../../engine/clock.js";
import { type Bookmark, movedBookmark, placesOf } from "../../model/bookmark.js";
import type { View } from "../../model/view.js";
import { finish, progress, saveBookmark } from "../../ui/progress.js";
import { markWatched } from "../../ui/watched.js";
import type { OpenStory } from "./open-story.js";

/** The place that was last saved for each open story, as JSON. */
const savedPlaces = new WeakMap<OpenStory, string>();

/** Returns the bookmark of the lesson `name`, moved to its place in the lesson as it is today. */
export async function bookmarkOf(name: string, story: OpenStory): Promise<Bookmark | undefined> {
  const stored = progress().bookmarks.get(name);
  if (!stored) return undefined;
  if ("places" in stored) return movedBookmark(stored, placesOf(story));

  const { checksum, ...reading } = stored;
  const { releasedPlaces } = await tracked(import("./released-lessons.js"));
  const places = releasedPlaces(name, checksum);
  return places && movedBookmark({ ...reading, places }, placesOf(story));
}

/** Ticks a story that the reader has followed to its end. A story with a task gets its tick from the task. */
export function markFinished({ context, demonstration, goal }: OpenStory): void {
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
  saveBookmark(listed.name, place && { ...place, places: placesOf(story) });
}

// Reads the URL fragment: a saved run, a story, the name of a protocol, or a failure that `splitbrain test --watch`
// serves.

import { FAILURE } from "@splitbrain/shared/failure-link.js";
import { decode, PREFIX, STORY } from "@splitbrain/shared/link.js";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { PROTOCOL } from "../../model/fragments.js";
import { isJson, isLink, routeOf } from "../../model/places.js";
import { loadLater, loadWorkshop } from "./load-later.js";
import { sourceIn } from "./source.js";

/**
 * Converts the attribute `story` to a URL fragment. The attribute is a name (`raft/election`), a file
 * (`lost-leader.txt`), a link with or without its `#`, a story's own text of several lines, or a saved run's JSON.
 */
export function linkOf(story: string): string {
  // The line break marks a text, in which a dot, `#` and `&` mean nothing.
  if (isJson(story)) return `${STORY}${story}\n`;
  const fragment = `#${story.slice(story.indexOf("#") + 1)}`;
  return isLink(fragment) && !story.includes("\n") ? fragment : STORY + story;
}

/**
 * Returns the URL fragment for an element's attribute `story`, or for the story in its `<script>` child; empty if it
 * has neither.
 */
export function linkIn(element: Element): string {
  const story = sourceIn(element, "story");
  return story ? linkOf(story) : "";
}

/**
 * Opens the run or the story in the URL fragment `address`, for which `isLink` must hold. Throws if it cannot be
 * opened.
 */
export async function openLink(connection: Connection, address: string): Promise<void> {
  // An author may have copied the address of a picture.
  const hash = routeOf(address)?.link ?? address;
  if (hash.startsWith(PREFIX)) return connection.openSavedRun(await decode(hash.slice(PREFIX.length)));
  if (hash.startsWith(PROTOCOL)) return (await loadWorkshop()).openNamed(connection, hash.slice(PROTOCOL.length));
  if (hash.startsWith(FAILURE)) return (await tracked(import("./served-failure.js"))).openServedFailure(hash);
  // The code for stories is in the part of the page that is imported on demand.
  const later = await loadLater();
  await later.openLinked(connection, hash);
}

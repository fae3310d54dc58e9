// `virtual:stories`: each of our stories as a module of its own, so that a figure need not download the list of all
// stories.

import { courseIndex, listed } from "./course.js";

export const STORIES = "virtual:stories";

/** Returns the id of a story's module. Its last part becomes the name of the built file. */
export const idOf = (name: string): string => `${STORIES}/story-${name.replace("/", "-")}`;

/** Returns the code of the index or of one story. A build into one file has nothing to save, so its index is empty. */
export function storyModule(id: string, isOneFile: boolean): string {
  const names = isOneFile ? [] : courseIndex().names;
  const name = names.find((one) => idOf(one) === id);
  if (name !== undefined) return `export default ${JSON.stringify(listed(name))};`;

  const entries = names.map((one) => `["${one}", () => import("${idOf(one)}")]`);
  return `export default new Map([${entries.join(",")}]);`;
}

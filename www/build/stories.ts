// `virtual:stories`: each of our stories as a module of its own, so that a figure need not download the list of all
// stories.

import { course } from "./course.js";

export const STORIES = "virtual:stories";

/** Returns the id of a story's module. Its last part becomes the name of the built file. */
export const idOf = (name: string): string => `${STORIES}/story-${name.replace("/", "-")}`;

/** Returns the code of the index or of one story. A build into one file has nothing to save, so its index is empty. */
export function storyModule(id: string, isOneFile: boolean): string {
  const stories = isOneFile ? [] : course().stories;
  if (id !== STORIES) {
    const story = stories.find(({ name }) => idOf(name) === id);
    return `export default ${JSON.stringify(story)};`;
  }

  const entries = stories.map(({ name }) => `["${name}", () => import("${idOf(name)}")]`);
  return `export default new Map([${entries.join(",")}]);`;
}

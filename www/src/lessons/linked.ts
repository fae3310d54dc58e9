// Stories that come with an address or an element: `#story=raft/election` opens one of the page's, `#story=lost-leader.txt` a file beside the
// page, and a code holds the text of another.

import { storyFile } from "../embed/story-file.js";
import type { Connection } from "../engine/connection.js";
import { type Listed, listing } from "../engine/stories.js";
import { errorText, sentence } from "../model/format.js";
import { decode, STORY } from "../model/share.js";
import { openStory } from "./contents.js";

/** What the list of stories would say of a text that is not in it. */
export function listedAs(text: string): Listed {
  const field = (word: string) => new RegExp(`^\\s*${word} (.+)$`, "m").exec(text)?.[1] ?? "";
  const questions = text.match(/^\s*question /gm)?.length ?? 0;
  // No story of the page has this name.
  return {
    name: "own/story",
    title: field("title"),
    paper: field("paper"),
    claim: "",
    questions,
    goal: field("goal"),
    text,
  };
}

/** Opens the story of an address. Throws if there is none, or if it cannot be told. */
export async function openLinked(connection: Connection, hash: string): Promise<void> {
  const named = hash.slice(STORY.length);
  const text = await textOf(named);
  if (text === null) return openStory(connection, await listedOf(named));
  await openStory(connection, listedAs(text)).catch((error: unknown) => {
    throw new Error(isFile(named) ? `${named}, ${errorText(error)}` : sentence(errorText(error)));
  });
}

/** Only the address of a file has a dot. */
const isFile = (named: string) => named.includes(".") && !named.includes("\n");

/** The text of a story that is none of the page's: an author's own text has several lines, and the code of a link has no slash. */
async function textOf(named: string): Promise<string | null> {
  if (named.includes("\n")) return named;
  if (isFile(named)) return storyFile(named);
  return named.includes("/") ? null : decode(named);
}

async function listedOf(named: string): Promise<Listed> {
  const listed = (await listing()).stories.find(({ name }) => name === named);
  if (!listed) throw new Error(`There is no story “${named.slice(0, 80)}” here. The tab Stories lists all of them.`);
  return listed;
}

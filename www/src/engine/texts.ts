// The texts for MapReduce jobs that come with the page. They are fetched when they are first needed.

import { address } from "virtual:files";
import type { Collection } from "../model/saved.js";
import type { Text } from "../worker/host.js";

/** The number of files if Moby Dick is wanted in few large ones. */
const EIGHTHS = 8;

const FILES = {
  "moby-dick": "The chapters of Moby Dick",
  addresses: "The addresses",
} as const;

const fetched = new Map<string, Promise<Text[]>>();

/** Returns the texts in order. If they cannot be fetched, the error's message is shown to the user, and the next call tries again. */
export async function bundledTexts(collection: Collection): Promise<Text[]> {
  if (collection === "addresses") return once("addresses");
  const chapters = await once("moby-dick");
  return collection === "chapters" ? chapters : joined(chapters);
}

/** Returns the texts of several collections. */
export async function textsOf(collections: readonly Collection[]): Promise<Text[]> {
  return (await Promise.all(collections.map(bundledTexts))).flat();
}

/** Joins the chapters to eight files with about the same number of chapters. */
function joined(chapters: readonly Text[]): Text[] {
  const number = (text: Text | undefined) => text?.name.replace(/^\D+/, "") ?? "";
  return Array.from({ length: EIGHTHS }, (_, i) => {
    const part = chapters.slice((chapters.length * i) / EIGHTHS, (chapters.length * (i + 1)) / EIGHTHS);
    return {
      name: `chapters-${number(part[0])}-${number(part.at(-1))}`,
      text: part.map((chapter) => chapter.text).join("\n"),
    };
  });
}

function once(file: keyof typeof FILES): Promise<Text[]> {
  const text =
    fetched.get(file) ??
    load(file).catch((error: unknown) => {
      fetched.delete(file);
      throw error;
    });
  fetched.set(file, text);
  return text;
}

async function load(file: keyof typeof FILES): Promise<Text[]> {
  const from = await address(file);
  const response = from ? await fetch(from).catch(() => null) : undefined;
  if (response === null)
    throw new Error(`${FILES[file]} could not be fetched. Check the connection, or paste a text of your own.`);
  if (!response?.ok) throw new Error(`${FILES[file]} are missing from this site. Paste a text of your own.`);
  return (await response.json()) as Text[];
}

// Stories that come with an address or an element: `#story=raft/election` opens one of the page's,
// `#story=lost-leader.txt` a file beside the page, and a code holds the text of another.

import singleStories from "virtual:stories";
import { bytes, errorText, sentence } from "@splitbrain/shared/format.js";
import { decode, readLimited, STORY } from "@splitbrain/shared/link.js";
import { taskIn } from "@splitbrain/shared/saved-run.js";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { downloadFrom } from "../../engine/download.js";
import { hashedFiles } from "../../engine/hashed-files.js";
import { loadError } from "../../engine/load-error.js";
import { ruleStories, withRun } from "../../engine/rule-stories.js";
import type { SavedSession } from "../../engine/session-run.js";
import { type ListedStory, listedAs, listing, OWN_STORY } from "../../engine/stories.js";
import { unknownWord } from "../../engine/unknown-word.js";
import { demonstrationOf, storyOf } from "../../model/demonstrations.js";
import { demonstrationIn, isJson } from "../../model/places.js";
import { LIMITS } from "../../ui/files/limits.js";
import { checkSize, type EncodingQuestion, readText } from "../../ui/files/read.js";
import { isLaboratory } from "../../ui/progress.js";
import { openStory } from "./contents.js";

/**
 * Opens the story that a URL fragment `#story=…` names or contains. Throws if it is missing or has an error. `program`
 * can replace the code and the node count of the story's protocol; if it is given, the code runs without a question to
 * the user. A saved run can take the place of the story. If it has a task, it opens under that task.
 */
export async function openLinked(
  connection: Connection,
  hash: string,
  program?: ListedStory["program"],
): Promise<void> {
  const reference = hash.slice(STORY.length);
  const custom = await customStory(reference);
  const open = (listed: ListedStory) => openStory(connection, program ? { ...listed, program } : listed);
  if (custom === null) return open(await findBuiltIn(reference));
  const task = connection.isInLaboratory ? taskIn(custom) : undefined;
  if (task !== undefined) await open({ ...listedAs(task), sharedRun: custom }).catch(blameTask);
  else if (isJson(custom)) await connection.openSavedRun(custom);
  else
    await open(listedAs(custom)).catch((error: unknown) => {
      throw new Error(isFile(reference) ? `${reference}, ${errorText(error)}` : sentence(errorText(error)));
    });
}

function blameTask(error: unknown): never {
  const isOfTask = Object(error).code === "invalid-story";
  throw isOfTask ? new Error(`The task that came with this run is damaged, at ${errorText(error)}`) : error;
}

/** Returns the text of the story that a URL fragment `#story=…` names or contains. Throws if there is none. */
export async function linkedText(hash: string): Promise<string> {
  const reference = hash.slice(STORY.length);
  return (await customStory(reference)) ?? (await findBuiltIn(reference)).text;
}

/** Returns true if the value after `#story=` is a file's address: a single line that contains a dot. */
const isFile = (reference: string) => reference.includes(".") && !reference.includes("\n");

/**
 * Returns the story text for the value after `#story=`: inline, from a file, or decoded. Returns null for a built-in
 * story's name.
 */
async function customStory(reference: string): Promise<string | null> {
  if (reference.includes("\n")) return reference;
  if (isFile(reference)) return authorsFile(reference, "story");
  if (reference.includes("/")) return null;
  // Anything else is a story's text, encoded for a link, or a name whose folder was forgotten.
  try {
    return await decode(reference);
  } catch (error) {
    // An encoded text has capitals throughout.
    const looksLikeName = /^[A-Z]?[a-z\d -]+$/.test(reference);
    if (looksLikeName) return null;
    throw error;
  }
}

/** Finds a built-in story by its name, such as `raft/election`. Throws if there is none. */
async function findBuiltIn(reference: string): Promise<ListedStory> {
  const [, run, rule] = /^(with|without)\/(.+)$/.exec(reference) ?? [];
  if (rule) return withRun(await findRuleStory(rule), run === "with");

  if (reference.startsWith("demonstrations/")) return findDemonstration(reference);

  // The laboratory needs the whole list anyway. If a story's own file cannot be downloaded, the list has the story or
  // the error.
  const importSingle = isLaboratory() ? undefined : singleStories.get(reference);
  const single = importSingle && (await tracked(importSingle()).catch(() => null));
  if (single) return single.default;

  const { stories } = await listing();
  const listed = stories.find(({ name }) => name === reference);
  if (listed) return listed;
  const names = stories.map(({ name }) => name);
  throw await unknownWord("a story", reference, names);
}

async function findDemonstration(name: string): Promise<ListedStory> {
  const { DEMONSTRATION_STORIES } = await tracked(import("@splitbrain/shared/examples/demonstrations.js"));
  const text = DEMONSTRATION_STORIES.get(name);
  if (text === undefined) throw await unknownWord("a demonstration", name, [...DEMONSTRATION_STORIES.keys()]);
  return { name, text };
}

/** Finds the story of a rule. Throws if there is none. */
async function findRuleStory(rule: string): Promise<ListedStory> {
  const stories = await ruleStories();
  const story = stories.find((one) => one.rule === rule);
  const rules = stories.map((one) => one.rule);
  if (!story) throw await unknownWord("a rule with a story", rule, rules);
  // The story comes with the page, so its programs need no consent.
  return { ...listedAs(story.text), shownRule: rule, program: {} };
}

/** Reopens a run after a reload of the page, together with its story, if it had one. */
export async function reopen(
  connection: Connection,
  session: Pick<SavedSession, "run" | "story" | "reading"> & { readonly hash?: string },
): Promise<void> {
  const { run, story: text } = session;
  if (text === null) return connection.restore(run);
  const name = session.reading?.name ?? (await nameInOldSession(text, session.hash));
  const lesson = demonstrationOf(name) ? undefined : (await listing()).stories.find((story) => story.name === name);
  // The run and the answers belong to the stored text, so a lesson that has changed since goes on with that. The story
  // was open before the reload, so its code was allowed to run.
  const listed = lesson?.text === text ? lesson : { ...lesson, name, text, program: {} };
  const { shownRule, isSecondRun = false, sharedRun } = session.reading ?? {};
  await openStory(connection, withRun({ ...listed, shownRule, sharedRun }, isSecondRun), session);
}

/** Returns the name of the story in a session of release 1.5 or earlier, which stored only its text. */
async function nameInOldSession(text: string, hash?: string): Promise<string> {
  const demonstration = demonstrationIn(hash);
  if (demonstration) return storyOf(demonstration);
  const { releasedName } = await tracked(import("./released-lessons.js"));
  return releasedName(text) ?? OWN_STORY;
}

/** A reader is not asked for the encoding of an author's file. */
const ONLY_THE_AUTHOR_KNOWS: EncodingQuestion = {
  ask: async () => undefined,
  advice: "Its author must save it as UTF-8.",
};

/**
 * Returns the text of an author's file. Its address is relative to the page. Throws an error that says what is wrong
 * with it.
 */
export async function authorsFile(address: string, what: "story" | "protocol"): Promise<string> {
  const name = address.slice(0, 80);
  const url = URL.canParse(address, document.baseURI) ? new URL(address, document.baseURI) : null;
  if (url?.origin !== location.origin)
    throw new Error(`The ${what} “${name}” is not on the site of this page. Put its file beside the page.`);
  const title = `the ${what} “${name}”`;
  const ours = hashedFiles.get(url.href);
  if (ours) return (await downloadFrom({ title, url: ours })).text();

  // A file that its author has changed is fetched anew when the page is loaded again.
  const response = await fetch(url, { mode: "same-origin", cache: "no-cache" }).catch(async (error: unknown) => {
    throw await loadError({ title, url: url.href }, error);
  });
  if (!response.ok)
    throw new Error(`There is no file “${name}” here: the site answered ${response.status} for ${url.pathname}.`);
  const limit = what === "story" && url.pathname.endsWith(".json") ? LIMITS.run : LIMITS[what];
  checkSize({ name, size: Number(response.headers.get("content-length")) }, limit);
  // A site need not say how large a file is.
  const tooLarge = `${name} is too large: ${limit.of} has at most ${bytes(limit.bytes)}.`;
  const content = response.body ? [await readLimited(response.body, limit.bytes, tooLarge)] : [];
  const text = await readText(new File(content, name), limit, ONLY_THE_AUTHOR_KNOWS);
  // Some sites answer with a page of theirs if a file is missing.
  if (/^\s*</.test(text))
    throw new Error(`There is a web page and no ${what} at ${url.pathname}. Check the address “${name}”.`);
  return text;
}

// What the palette lists for a text: suggestions, commands that were typed, and the entries that match.

import type { Page } from "../page.js";
import { consoleEntries, nodeEntries } from "./commands.js";
import type { Entry } from "./entries.js";
import { grouped } from "./groups.js";
import { type Ranking, rank } from "./ranking.js";

const WORDS_OF_A_PUT = 3;

export function resultsFor(page: Page, entries: readonly Entry[], text: string): Ranking<Entry> {
  if (text.trim() === "")
    return { groups: grouped(entries.filter(({ isSuggested }) => isSuggested)), isPartial: false };

  // The first screen shows Raft, but is about all systems.
  const here = page.route?.place === "home" ? undefined : page.workspace?.system;
  const ranking = rank(entries, text, here);
  const onNode = nodeEntries(page, text);
  const commands = grouped([...onNode, ...consoleEntries(page, text)]);
  if (commands.length === 0) return ranking;

  const { groups, isPartial } = ranking;
  if (onNode.length > 0 || !isLikelySearch(text, ranking))
    return { groups: [...commands, ...groups], isPartial: false };
  return { groups: [...groups.slice(0, 1), ...commands, ...groups.slice(1)], isPartial };
}

/** Whether a valid line of the console is more likely a search, as “append entries RPC” is. */
function isLikelySearch(text: string, { groups, isPartial }: Ranking<Entry>): boolean {
  // A single letter is a key, as in “get x”.
  if (/["=;]|(?:^|[ (])[b-z]\b/i.test(text) || groups.length === 0) return false;

  const isSentence = text.trim().split(/\s+/).length > WORDS_OF_A_PUT;
  return isSentence || (!isPartial && !/\d/.test(text));
}

// Orders the palette's entries by how well they match what the user has typed.

import { type Findable, GROUPS, type Group, grouped } from "./groups.js";
import { type Match, matchOf } from "./match.js";
import { parseQuery } from "./query.js";
import { namesOf, termsOf } from "./terms.js";
import { stemsOf } from "./words.js";

export interface Ranking<T> {
  /** The best entry comes first. */
  readonly groups: [Group, T[]][];
  /** Whether the best entry lacks some of the typed words. */
  readonly isPartial: boolean;
}

/** A group shows this many entries, unless no other group matches or the query names it. */
const MAX_PER_GROUP = 5;
const MAX_PARTIAL_MATCHES = 12;
/** A partial or incidental match is listed only if it has this share of the best score. */
const MIN_WEAK_SCORE = 0.6;
/** A query is nonsense if its words that occur anywhere have less than this share. */
const MIN_KNOWN_SHARE = 0.34;
const QUOTE_BONUS = 8;

/** Returns the entries that match `query`. Those of the system `here` are preferred. An empty query matches nothing. */
export function rank<T extends Findable>(entries: readonly T[], query: string, here?: string): Ranking<T> {
  const words = parseQuery(query, entries.map(termsOf));
  const knownShare = words.filter(({ isFound }) => isFound).reduce((sum, { share }) => sum + share, 0);
  if (knownShare < MIN_KNOWN_SHARE) return { groups: [], isPartial: false };

  const order = Object.keys(GROUPS);
  const matches = entries
    .flatMap((entry) => matchOf(entry, words, here) ?? [])
    .map((match) => (isQuoted(match.entry.title, query) ? { ...match, score: match.score + QUOTE_BONUS } : match))
    .sort((one, other) => other.score - one.score || order.indexOf(one.entry.group) - order.indexOf(other.entry.group));
  const [best] = matches;
  if (!best) return { groups: [], isPartial: false };

  const isPartial = !best.hasAllWords;
  const isNearBest = ({ score }: Match<T>) => score >= MIN_WEAK_SCORE * best.score;
  const kept = isPartial
    ? matches.filter(isNearBest).slice(0, MAX_PARTIAL_MATCHES)
    : matches.filter((match) => match.hasAllWords && (!match.isIncidental || isNearBest(match)));
  const found = kept.map(({ entry }) => entry);

  const isNamed = (group: Group) => words.some(({ stem }) => stemsOf(namesOf(group)).includes(stem));
  const groups = grouped(isNamed("Rules") ? found : explanationFirst(found));
  const limitOf = (group: Group) => (groups.length === 1 || isNamed(group) ? Infinity : MAX_PER_GROUP);
  return { groups: groups.map(([group, list]) => [group, list.slice(0, limitOf(group))]), isPartial };
}

/** Whether a question was typed word for word. Without its filler, “Where should the leader be?” is only “leader”. */
function isQuoted(title: string, query: string): boolean {
  const lettersOf = (text: string) => text.toLowerCase().replace(/\W/g, "");
  return title.endsWith("?") && lettersOf(title) === lettersOf(query);
}

/** If a rule's switch leads the list, puts the best explanation before it, so that Enter does not break the protocol. */
function explanationFirst<T extends Findable>(found: T[]): T[] {
  const explanation = found.find(({ group }) => GROUPS[group].explains);
  if (found[0]?.group !== "Rules" || !explanation) return found;
  return [explanation, ...found.filter((entry) => entry !== explanation)];
}

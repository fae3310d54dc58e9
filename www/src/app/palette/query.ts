// Reads what the user has typed: which terms each word may stand for, and how much it tells the entries apart.

import SearchableMap from "minisearch/SearchableMap";
import { type Terms, WEIGHTS } from "./terms.js";
import { SYNONYMS } from "./vocabulary.js";
import { partsOf, stemOf, stemsOf, wordsOf } from "./words.js";

export interface TypedWord {
  readonly stem: string;
  /** The terms that match the word, each with its similarity, up to 1. */
  readonly matches: ReadonlyMap<string, number>;
  /** The word's share of the query. A rare word has more, and all shares add up to 1. */
  readonly share: number;
  /** Whether any entry has one of its matches. */
  readonly isFound: boolean;
}

/** `longerWord` is for a beginning that is a word itself: “commit” is more likely complete than “commi”. */
const SIMILARITY = { synonym: 0.8, completion: 0.85, longerWord: 0.4, typo: 0.7 };
/** A shorter word is one edit away from too many others. */
const MIN_TYPO_LENGTH = 7;
/** The search for typos takes memory in the square of a word's length, and a pasted word can be very long. */
const MAX_TYPO_LENGTH = 64;
/** A rarer word counts as if this many entries had it, so that one odd word cannot outweigh a whole phrase. */
const MIN_FREQUENCY = 20;
/** These words tell “no majority” from “majority”, but name no subject. They count less, by `VAGUE_FACTOR`. */
const VAGUE = new Set(
  stemsOf(`after again all already always another back basic before between call case code correct different during
    enough even every first function give go handle handler know last long make many method more most need never new no not
    off one only other out over own part per return same send sometimes still struct take time too two until up within without`),
);
const VAGUE_FACTOR = 0.4;

const SYNONYM_TERMS = SYNONYMS.map((row) => row.map((phrase) => stemsOf(phrase).join("")));

export function parseQuery(query: string, entries: readonly Terms[]): TypedWord[] {
  const allStems = new SearchableMap<true>();
  for (const stem of new Set(entries.flatMap(({ stems }) => [...stems]))) allStems.set(stem, true);
  const frequencyOf = (term: string) => entries.filter(({ weights }) => (weights.get(term) ?? 0) > WEIGHTS.text).length;

  // An identifier that no entry has, such as `sendRequestVote`, is searched by its parts.
  const words = wordsOf(query).flatMap((word) => (allStems.has(stemOf(word)) ? word : partsOf(word)));
  const rated = words.map((word) => {
    const stem = stemOf(word);
    const rarity = Math.log(1 + entries.length / Math.max(MIN_FREQUENCY, frequencyOf(stem)));
    const matches = matchesOf(word.toLowerCase(), allStems);
    const isFound = matches.size > 1 || entries.some(({ weights }) => weights.has(stem));
    return { stem, matches, isFound, importance: VAGUE.has(stem) ? rarity * VAGUE_FACTOR : rarity };
  });

  const total = rated.reduce((sum, { importance }) => sum + importance, 0);
  return rated.map(({ importance, ...word }) => ({ ...word, share: importance / total }));
}

function matchesOf(word: string, allStems: SearchableMap<true>): Map<string, number> {
  const stem = stemOf(word);
  const synonyms = SYNONYM_TERMS.filter((row) => row.includes(stem)).flat();
  const isKnown = allStems.has(stem) || synonyms.length > 0;

  const matches = new Map<string, number>();
  if (!isKnown) for (const other of correctionsOf(stem, allStems)) matches.set(other, SIMILARITY.typo);
  for (const other of allStems.atPrefix(word).keys())
    matches.set(other, isKnown ? SIMILARITY.longerWord : SIMILARITY.completion);
  for (const synonym of synonyms) matches.set(synonym, SIMILARITY.synonym);
  return matches.set(stem, 1);
}

/** Returns the known stems that an unknown one may be, with a typo or with an unfinished ending as in “electio”. */
function correctionsOf(typed: string, allStems: SearchableMap<true>): string[] {
  if (typed.length < MIN_TYPO_LENGTH || typed.length > MAX_TYPO_LENGTH) return [];

  // Two letters that are swapped count as two edits.
  const lettersOf = (stem: string) => [...stem].sort().join("");
  const mistyped = [...allStems.fuzzyGet(typed, 2)]
    .filter(([known, [, edits]]) => known[0] === typed[0] && (edits === 1 || lettersOf(known) === lettersOf(typed)))
    .map(([known]) => known);
  const beginnings = Array.from(typed, (_, length) => typed.slice(0, length)).slice(MIN_TYPO_LENGTH - 2);
  return [...mistyped, ...beginnings.filter((stem) => allStems.has(stem))];
}

// Scores one entry of the palette against the typed words.

import { type Findable, GROUPS, type Group } from "./groups.js";
import type { TypedWord } from "./query.js";
import { namesOf, type Terms, termsOf, WEIGHTS } from "./terms.js";
import { pairsOf, stemsOf } from "./words.js";

export interface Match<T> {
  readonly entry: T;
  readonly score: number;
  readonly hasAllWords: boolean;
  /** Whether most of the words are only scattered over its long text. */
  readonly isIncidental: boolean;
}

/** An entry that lacks some words must have this share of the query, outside its long text. */
const MIN_PARTIAL_SHARE = 0.25;
/** A match is incidental if it has less than this share of the query outside its long text. */
const MIN_DIRECT_SHARE = 0.6;
/** What is added to a score for a title or alias that was typed, for having all words, and for the present system. */
const BONUS = { title: 8, alias: 7, allWords: 2, here: 1.5 };
/** Typed words that are adjacent in an entry too count again, by this factor. */
const PAIR_FACTOR = 0.3;
const ADD_ON_FACTOR = 0.8;
/** These change the run at once, so a guess must not offer them. */
const NEVER_PARTIAL: readonly Group[] = ["Faults and repairs", "Rules"];

/** Returns null if the entry has too few of the words. */
export function matchOf<T extends Findable>(entry: T, words: readonly TypedWord[], here?: string): Match<T> | null {
  const terms = termsOf(entry);
  const weighted = words.map((word) => ({ share: word.share, weight: weightOf(word, terms) }));
  const hasAllWords = weighted.every(({ weight }) => weight > 0);
  const foundShare = sum(weighted.map(({ share, weight }) => (weight > WEIGHTS.text ? share : 0)));
  if (!hasAllWords && (foundShare < MIN_PARTIAL_SHARE || NEVER_PARTIAL.includes(entry.group))) return null;

  const forWords = sum(weighted.map(({ share, weight }) => share * weight));
  const pairs = pairsOf(words.map(({ stem }) => stem));
  const forPairs = PAIR_FACTOR * sum(pairs.map((pair) => (terms.weights.get(pair) ?? 0) / pairs.length));
  const groupStems = stemsOf(namesOf(entry.group));
  const overlaps = terms.names.map((name) => overlap(name, groupStems, words));
  const forName = Math.max(...overlaps.map((share, i) => share * (i === 0 ? BONUS.title : BONUS.alias)));
  const forPlace = here !== undefined && entry.system === here ? BONUS.here : 0;
  // The bonuses of a group and a place must not lift a weak match above a good one.
  const forKind = (GROUPS[entry.group].bonus + forPlace) * (forWords / WEIGHTS.title);

  const total = forWords + forPairs + forName + forKind + (hasAllWords ? BONUS.allWords * foundShare : 0);
  const score = entry.isAddOn ? total * ADD_ON_FACTOR : total;
  const hasPhrase = pairs.length > 0 && pairs.every((pair) => terms.weights.has(pair));
  return { entry, score, hasAllWords, isIncidental: !hasPhrase && foundShare < MIN_DIRECT_SHARE };
}

function weightOf({ matches }: TypedWord, { weights }: Terms): number {
  let best = 0;
  for (const [term, similarity] of matches) best = Math.max(best, similarity * (weights.get(term) ?? 0));
  return best;
}

/**
 * Returns 1 if the typed words are a name, in any order, and less for each word that only one of the two has. The words
 * of the entry's group may be typed too, as in “lesson snapshot”.
 */
function overlap(name: readonly string[], groupStems: readonly string[], words: readonly TypedWord[]): number {
  const joined = name.join("");
  const asOneWord = words.length === 1 ? words[0]?.matches.get(joined) : undefined;
  if (asOneWord) return asOneWord;
  if (joined === words.map(({ stem }) => stem).join("")) return 1;

  const typedStems = name.filter((stem) => words.some(({ matches }) => matches.has(stem)));
  if (typedStems.length === 0) return 0;

  const similarityOf = ({ stem, matches }: TypedWord) =>
    groupStems.includes(stem) ? 1 : Math.max(...name.map((one) => matches.get(one) ?? 0));
  const shareOfQuery = sum(words.map((word) => word.share * similarityOf(word)));
  return shareOfQuery * (typedStems.length / name.length) ** 2;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

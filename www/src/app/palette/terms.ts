// The terms under which an entry is found. A term is the stem of a word, or the stems of two adjacent words joined.

import { type Findable, GROUPS, type Group } from "./groups.js";
import { pairsOf, partsOf, stemOf, stemsOf, wordsOf } from "./words.js";

export interface Terms {
  /** For each term, the weight of the best field that has it. */
  readonly weights: ReadonlyMap<string, number>;
  /** The stems of all single words. */
  readonly stems: ReadonlySet<string>;
  /** The stems of the title, and then those of each alias. */
  readonly names: readonly (readonly string[])[];
}

export const WEIGHTS = { title: 10, alias: 8, keywords: 7, group: 6, about: 5, system: 5, text: 2 };
/** A part of an identifier counts less than a word: `AppendEntries` says little about Append. */
const PART_FACTOR = 0.7;

const cache = new WeakMap<Findable, Terms>();

export function termsOf(entry: Findable): Terms {
  const terms = cache.get(entry) ?? readTerms(entry);
  cache.set(entry, terms);
  return terms;
}

export const namesOf = (group: Group): string => `${group} ${GROUPS[group].words}`;

function readTerms(entry: Findable): Terms {
  const weights = new Map<string, number>();
  const stems = new Set<string>();
  const addWords = (words: readonly string[], weight: number) => {
    const added = words.map(stemOf);
    for (const stem of added) stems.add(stem);
    for (const term of [...added, ...pairsOf(added)]) weights.set(term, Math.max(weight, weights.get(term) ?? 0));
  };
  const addField = (text: string | undefined, weight: number) => {
    const words = wordsOf(text ?? "");
    addWords(words, weight);
    addWords(words.flatMap(partsOf), weight * PART_FACTOR);
  };

  const aliases = entry.aliases?.split(",") ?? [];
  for (const alias of aliases) addField(alias, WEIGHTS.alias);
  for (const field of ["title", "keywords", "about", "system"] as const) addField(entry[field], WEIGHTS[field]);
  addField(namesOf(entry.group), WEIGHTS.group);
  addWords(wordsOf(entry.text ?? ""), WEIGHTS.text);

  return { weights, stems, names: [entry.title, ...aliases].map(stemsOf) };
}

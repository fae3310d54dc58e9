// Orders the palette's entries by how well they match what the user has typed.

/** The groups in the order that decides between equal matches, each with its bonus and the other words that name it. */
export const GROUPS = {
  Commands: { bonus: 0, words: "" },
  Places: { bonus: 3, words: "" },
  Actions: { bonus: 2, words: "command" },
  Views: { bonus: 2, words: "" },
  "Faults and repairs": { bonus: 2, words: "break" },
  Lessons: { bonus: 2, words: "course" },
  Challenges: { bonus: 0, words: "exercise" },
  Protocols: { bonus: 2.5, words: "example" },
  Tutorials: { bonus: 0, words: "essay" },
  Museum: { bonus: 0, words: "bug" },
  Rules: { bonus: -1, words: "switch" },
  Stories: { bonus: 0, words: "story" },
} as const;
export type Group = keyof typeof GROUPS;

export interface Findable {
  readonly group: Group;
  readonly title: string;
  readonly about?: string;
  /** Further words that find the entry. They are not shown. */
  readonly keywords?: string;
}

/** A word of a row also finds the other words of that row. */
const SYNONYMS: readonly (readonly string[])[] = [
  ["kv", "kvraft", "key value"],
  ["mr", "mapreduce", "hadoop", "wordcount"],
  ["histories", "history", "linearizable", "linearizability", "jepsen", "knossos", "porcupine"],
  ["shards", "shardkv", "sharding"],
  ["snapshot", "compaction"],
  ["go labs", "golang", "mit", "6.824", "6.5840"],
  ["javascript", "js", "workshop", "editor"],
  ["crash", "kill"],
  ["restart", "reboot", "revive"],
  ["partition", "netsplit", "isolate", "disconnect", "cut off"],
  ["splitbrain", "partition", "two leaders"],
  ["latency", "lag", "delay", "slow network"],
  ["packet", "rpc", "message"],
  ["loss", "lossy", "lose", "drop"],
  ["docs", "documentation", "manual"],
  ["quorum", "majority"],
  ["rewind", "undo", "step back"],
  ["heal", "repair"],
  ["duplicate", "twice", "retry"],
  ["members", "reconfiguration", "membership"],
  ["2pc", "two phase"],
];

const FILLER = new Set(["a", "an", "the", "to", "of", "my"]);
/** A question is searched without these words. */
const QUESTION_WORD = /^(?:why|what|how|do|does|is|are|can|i|than|\d+)$/;
/** Words that begin with the same so many letters count as forms of one word: `replicated` and `replication`. */
const STEM_LENGTH = 7;
/** A group shows this many entries, unless no other group matches or the query names it. */
const MAX_PER_GROUP = 5;
const WEIGHTS = { title: 10, keywords: 7, group: 6, about: 3, synonym: 0.85, wholeTitle: 6 };

const wordsOf = (text: string): string[] =>
  text
    .toLowerCase()
    .replace(/time-out/g, "timeout")
    .replace(/split[ -]brain/g, "splitbrain")
    .match(/[\p{L}\p{N}]+(?:\.\p{N}+)*/gu) ?? [];

/** Returns 1 if `typed` is one of the words, less if it begins one or is a form of one, and 0 otherwise. */
function match(typed: string, words: readonly string[]): number {
  if (words.some((word) => word === typed || `${word}s` === typed || word === `${typed}s`)) return 1;
  const stem = typed.slice(0, STEM_LENGTH);
  if (words.some((word) => word.startsWith(typed))) return 0.8;
  return words.some((word) => word.startsWith(stem)) ? 0.5 : 0;
}

/** Returns the phrases that mean the same as a typed word. The beginning of a word is enough from four letters on. */
const synonymsOf = (typed: string): string[][] =>
  SYNONYMS.filter((row) => row.some((word) => word === typed || (typed.length >= 4 && word.startsWith(typed))))
    .flat()
    .map(wordsOf);

const namesOf = (group: Group) => wordsOf(`${group} ${GROUPS[group].words}`);

/** Returns 0 unless each typed word is found in the entry. */
function score(entry: Findable, typed: readonly { word: string; synonyms: string[][] }[]): number {
  const title = wordsOf(entry.title).filter((word) => !FILLER.has(word));
  const fields = [
    [title, WEIGHTS.title],
    [wordsOf(entry.keywords ?? ""), WEIGHTS.keywords],
    [namesOf(entry.group), WEIGHTS.group],
    [wordsOf(entry.about ?? ""), WEIGHTS.about],
  ] as const;
  const ofWord = (word: string) => Math.max(...fields.map(([words, weight]) => weight * match(word, words)));
  // A synonym must match whole words, or “mit” would find “mitigate”.
  const ofPhrase = (phrase: readonly string[]) =>
    Math.max(...fields.map(([words, weight]) => (phrase.every((word) => match(word, words) === 1) ? weight : 0)));
  const scores = typed.map(({ word, synonyms }) =>
    Math.max(ofWord(word), ...synonyms.map((phrase) => WEIGHTS.synonym * ofPhrase(phrase))),
  );
  if (scores.includes(0)) return 0;
  const isTyped = (word: string) =>
    typed.some((one) => match(one.word, [word]) > 0 || one.synonyms.some((phrase) => phrase.includes(word)));
  const covered = title.filter(isTyped).length / Math.max(1, title.length);
  const mean = scores.reduce((sum, one) => sum + one, 0) / scores.length;
  return mean + WEIGHTS.wholeTitle * covered + GROUPS[entry.group].bonus;
}

/** Returns the entries that match `query`, in groups. The best entry comes first. An empty query matches nothing. */
export function rank<T extends Findable>(entries: readonly T[], query: string): [Group, T[]][] {
  const all = wordsOf(query);
  const isQuestion = /^\s*(?:why|what|how) /i.test(query);
  const meaningful = all.filter((word) => !FILLER.has(word) && !(isQuestion && QUESTION_WORD.test(word)));
  const words = meaningful.length > 0 ? meaningful : all;
  if (words.length === 0) return [];
  const typed = words.map((word) => ({ word, synonyms: synonymsOf(word) }));
  const order = Object.keys(GROUPS);
  const found = entries
    .map((entry) => ({ entry, score: score(entry, typed) }))
    .filter((one) => one.score > 0)
    .sort((one, other) => other.score - one.score || order.indexOf(one.entry.group) - order.indexOf(other.entry.group));
  const groups = grouped(found.map(({ entry }) => entry));
  const isNamed = (group: Group) => words.some((word) => match(word, namesOf(group)) === 1);
  return groups.map(([group, list]) => [
    group,
    groups.length === 1 || isNamed(group) ? list : list.slice(0, MAX_PER_GROUP),
  ]);
}

/** Groups entries, and keeps their order. */
export const grouped = <T extends Findable>(entries: readonly T[]): [Group, T[]][] =>
  [...new Set(entries.map(({ group }) => group))].map((group) => [group, entries.filter((one) => one.group === group)]);

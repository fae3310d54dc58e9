// Turns English text and identifiers into the stems that the search compares.

/** Words that say nothing about the subject of a phrase. */
const FILLER = new Set(
  `a about also am an and any are as at be because been being but by can could did do does doing each explain for from
  had happen happens has have how i if implement implementation in into is it its just may me mean means might must my
  of on or our please s shall should so some than that the their them then there these they this those to use used
  using versus vs was we were what when where whether which while who why will with would you your`.split(/\s+/),
);

/** Terms with several spellings, names whose capitals do not separate words, and Go's variables before a field. */
const SPELLINGS: readonly [RegExp, string][] = [
  [/\btim(?:e[sd]?|ing)[ -]out/gi, "timeout"],
  [/\bsplit[ -]?brain/gi, "splitbrain"],
  [/\bmap-?reduce/gi, "mapreduce"],
  [/\bjavascript/gi, "javascript"],
  [/\bvoted for\b/gi, "votedFor"],
  [/\b(?:rf|kv|ck|args|reply)\.(?=\w)/g, ""],
  [/\bk\/v\b/gi, "kv"],
  [/\b(?:cannot|\w+n['’]t)\b/gi, "not"],
  [/\bfig(?:ure|\.)? ?(?=\d)/gi, "figure "],
  [/\blab-?(?=\d)/gi, "lab "],
  [/\b(?:lab|part) (?=\d[a-d]\b)/gi, ""],
  [/§/g, "section "],
  [/\bre-(?=\w)/gi, "re"],
  [/(?<=\b(?:RPC|ID|URL))s\b/g, ""],
];

const IRREGULAR: ReadonlyMap<string, string> = new Map(
  Object.entries({
    began: "begin",
    broken: "break",
    caught: "catch",
    chosen: "choose",
    died: "die",
    dies: "die",
    failure: "fail",
    failures: "fail",
    fell: "fall",
    forgotten: "forget",
    found: "find",
    heard: "hear",
    indices: "index",
    kept: "keep",
    lost: "lose",
    overwritten: "overwrite",
    recovery: "recover",
    resent: "resend",
    sent: "send",
    won: "win",
    written: "write",
  }),
);

/** The steps from a word to its stem, in order. “er” stays, because a follower or a worker is not its verb. */
const ENDINGS: readonly [RegExp, string][] = [
  [/(?<=..)ie[sd]$/, "y"],
  [/(?<=.[^su])s$/, ""],
  [/(?<=.{5})ly$/, ""],
  [/(?<=.{4})(?:ability|able|ment|ence|ency|ent|ance|ant|ism)$/, ""],
  [/(?<=.{3}[ts])ion$/, ""],
  [/(?<=[aeiouy].*)(?<=...)(?:ing|(?<!e)ed)$/, ""],
  [/(?<=...)e$/, ""],
  [/(?<=.{5})i[sz](?:at)?$/, ""],
  [/(?<=..)([a-rt-z])\1$/, "$1"],
];

/** Returns what the forms of a word have in common: `elect` for “Elections” and for “elected”. */
export function stemOf(word: string): string {
  const lowerCase = word.toLowerCase();
  const regular = IRREGULAR.get(lowerCase) ?? lowerCase;
  return ENDINGS.reduce((stem, [ending, replacement]) => stem.replace(ending, replacement), regular);
}

/** Returns the words of a text without its filler, unless it has nothing else. A number such as 5.4.2 is one word. */
export function wordsOf(text: string): string[] {
  const uniform = SPELLINGS.reduce((result, [spelling, usual]) => result.replace(spelling, usual), text);
  const all = uniform.match(/[\p{L}\p{N}]+(?:\.\p{N}+)*/gu) ?? [];
  const meaningful = all.filter((word) => !FILLER.has(word.toLowerCase()));
  return meaningful.length > 0 ? meaningful : all;
}

export const stemsOf = (text: string): string[] => wordsOf(text).map(stemOf);

/** Splits an identifier: `TestRPCBytes2B` has the parts Test, RPC, Bytes and 2B. A plain word has one part. */
export function partsOf(word: string): string[] {
  const spaced = word.replace(/\d[A-D]$|[A-Z]+(?![a-z])|[A-Z][a-z]+/g, " $& ");
  return spaced.trim() === word ? [word] : wordsOf(spaced);
}

/** Joins each stem with the next. So “install snapshot” and `InstallSnapshot` have a term in common. */
export const pairsOf = (stems: readonly string[]): string[] => stems.slice(1).map((stem, i) => stems[i] + stem);

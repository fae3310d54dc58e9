// What the catalogue lists: every lesson, challenge, story and tutorial as a link.

import { inWords, sentencesOf } from "@splitbrain/shared/format.js";
import { EXERCISES } from "@splitbrain/shared/jobs/exercises.js";
import type { CatalogueStory, Listing } from "../../engine/stories.js";
import { addressOf, EXPERIMENTS, isChallenge, lessons } from "./contents.js";

export type Kind = "Lesson" | "Challenge" | "Practice" | "Tutorial" | "Real bug" | "Story";

export interface Entry {
  readonly kind: Kind;
  /** The name under which its progress is stored. */
  readonly name: string;
  readonly address: string;
  readonly title: string;
  /** The chapter of a lesson or a challenge, or the system of another story. */
  readonly chapter?: string;
  /** Its source, such as a section of a paper. */
  readonly label: string;
  readonly about: string;
  /** About how long it takes; null if that is not known. */
  readonly minutes: number | null;
  /** Further text that the palette searches. */
  readonly text: string;
}

const PRACTICE: Entry = {
  kind: "Practice",
  name: "practice/logs",
  address: "#raft/practice",
  title: "Practice: read the logs",
  label: "Exercises, §5.3 and §5.4",
  about: "Given some logs: who can win an election, which entries are safe, and can this state arise?",
  minutes: null,
  text: "Raft quiz exam",
};

export const HISTORY_PRACTICE: Entry = {
  kind: "Practice",
  name: "practice/history",
  address: "#histories/practice",
  title: "Practice: read a history",
  label: "Exercises",
  about: "Given some operations as bars: is the history linearizable, and what can a read return?",
  minutes: null,
  text: "Key/value quiz exam",
};

const PROGRAMS_TO_WRITE = Object.entries(EXERCISES).flatMap(([name, { title, about, challenge }]): Entry[] =>
  challenge
    ? [
        {
          kind: "Challenge",
          name: `exercise/${name}`,
          address: `#mapreduce/example/${name}`,
          title,
          label: "Write a MapReduce program",
          about,
          minutes: 5,
          text: "",
        },
      ]
    : [],
);

/** The headings of the folders of stories. Another folder's heading is its own name. */
const HEADINGS = new Map([
  ["kv", "Key/value"],
  ["mapreduce", "MapReduce"],
  ["two-phase-commit", "Two-phase commit"],
]);

const folderOf = ({ name }: CatalogueStory) => name.slice(0, name.indexOf("/"));

/** A shorter description, such as “S1 has two entries.”, says too little about its story. */
const MIN_ABOUT_LENGTH = 60;

/** Returns as few of the first sentences as make a description. */
const firstSentences = (text: string) =>
  sentencesOf(text).reduce((about, next) => (about.length < MIN_ABOUT_LENGTH ? `${about} ${next}` : about));

function entryOf(story: CatalogueStory, kind: Kind, chapter: string): Entry {
  const { name, title, paper, firstParagraph, goal, minutes, text } = story;
  const label = kind === "Challenge" ? chapter : paper;
  const about = kind === "Challenge" ? goal : firstSentences(firstParagraph);
  return {
    kind,
    name,
    address: addressOf(story),
    title,
    chapter,
    label,
    about,
    minutes,
    text: `${name} ${text}`,
  };
}

/** Returns every entry. The lessons are in the order of the course. */
export function catalogueOf(listing: Listing): Entry[] {
  const all = lessons(listing);
  const course = all.flatMap(({ story, chapter }) => {
    const entry = entryOf(story, isChallenge(story) ? "Challenge" : "Lesson", chapter.title);
    const experiment = EXPERIMENTS[story.name];
    return experiment ? [entry, { ...experiment, chapter: chapter.title }] : [entry];
  });
  const tutorials = listing.tutorials.map(
    (one): Entry => ({ ...one, kind: "Tutorial", name: one.address, label: "", minutes: null, text: "" }),
  );
  const others = listing.stories
    .filter((story) => !all.some((lesson) => lesson.story === story))
    .map((story) => {
      const folder = folderOf(story);
      return entryOf(story, folder === "museum" ? "Real bug" : "Story", HEADINGS.get(folder) ?? inWords(folder));
    });
  return [...course, ...PROGRAMS_TO_WRITE, PRACTICE, HISTORY_PRACTICE, ...tutorials, ...others];
}

export const ofKind = (entries: readonly Entry[], ...kinds: readonly Kind[]): Entry[] =>
  entries.filter(({ kind }) => kinds.includes(kind));

// The palette's entries that lead to an address: places, demonstrations, lessons, questions, experiments and examples.

import { inWords } from "@splitbrain/shared/format.js";
import { tracked } from "../../engine/clock.js";
import { ruleAddress, ruleStories } from "../../engine/rule-stories.js";
import { listing } from "../../engine/stories.js";
import { ANSWERS } from "../../features/lessons/answers.js";
import { EXPERIMENTS as COURSE_EXPERIMENTS } from "../../features/lessons/contents.js";
import { catalogueOf, HISTORY_PRACTICE, type Kind, ofKind } from "../../features/lessons/entries.js";
import {
  DEMONSTRATIONS,
  type DemonstrationName,
  type DemonstrationPlace,
  demonstrationAddress,
} from "../../model/demonstrations.js";
import { LABS } from "../../model/labs.js";
import { addressOf, PLACES, type PlaceId } from "../../model/places.js";
import type { Page } from "../page.js";
import type { Entry } from "./entries.js";
import type { Group } from "./groups.js";
import { HOMES, usualRuns } from "./run-entries.js";
import { ALIASES } from "./vocabulary.js";

const SUGGESTED_PLACES: readonly PlaceId[] = ["raft", "kv", "shards", "mapreduce", "learn"];
/** The lessons have entries of their own, and so have the papers' experiments. */
const UNLISTED_PLACES: readonly PlaceId[] = ["lesson", "elections", "sort"];

/** Makes an entry that goes to an address. A fragment stays within this page, and any other address loads a new one. */
export function linkTo(page: Page, address: string, entry: Omit<Entry, "run">): Entry {
  const aliases = [entry.aliases, ALIASES[address]].filter(Boolean).join(",");
  const run = () => (address === "" || address.startsWith("#") ? page.router.go(address) : location.assign(address));
  return { ...entry, address, aliases, run };
}

const inLearn = (section: string): string => addressOf({ place: "learn", section });

export function placeEntries(page: Page): Entry[] {
  const ids = (Object.keys(PLACES) as PlaceId[]).filter((id) => !UNLISTED_PLACES.includes(id));
  const places = ids.map((id) =>
    linkTo(page, PLACES[id].address, {
      group: "Places",
      title: PLACES[id].name,
      about: PLACES[id].about,
      isSuggested: SUGGESTED_PLACES.includes(id) && id !== page.route?.place,
    }),
  );
  const labs = LABS.map(({ title, number, numberToday, items }) =>
    linkTo(page, inLearn(`lab-${number}`), {
      group: "Places",
      title: `Lab ${number}: ${title}`,
      about: `${items.length} demonstrations, step by step`,
      aliases: `${title}, lab ${number}, lab ${numberToday}`,
      keywords: "MIT 6.824 6.5840",
      note: number === numberToday ? "" : `today Lab ${numberToday}`,
    }),
  );
  const section = (name: string, title: string, about: string) =>
    linkTo(page, inLearn(name), { group: "Places", title, about });
  return [
    ...places,
    ...labs,
    linkTo(page, "#histories/bars", {
      group: "Places",
      title: "Draw a history",
      about: "Paste or draw bars, and get a valid order or the conflict",
    }),
    linkTo(page, HISTORY_PRACTICE.address, {
      group: "Places",
      title: HISTORY_PRACTICE.title,
      about: HISTORY_PRACTICE.about,
    }),
    linkTo(page, "#learn/write", {
      group: "Places",
      title: "Write a story",
      about: "With questions, and a task that you can set as homework",
      keywords: "own lesson quiz editor exercise teach",
    }),
    section("labs", "Labs 1 to 3", "Each part of MIT's labs, step by step"),
    section("museum", "Museum of real bugs", "Bugs of systems in production, replayed"),
  ];
}

/** A demonstration that plays an item of a lab is listed once, as that item. Its own title still finds it. */
export function demonstrationEntries(page: Page): Entry[] {
  const group = "Demonstrations";
  const all = (Object.keys(DEMONSTRATIONS) as DemonstrationPlace[]).flatMap(demonstrationsOf);

  const items = LABS.flatMap((lab) => lab.items).map(({ title, about, part, partToday, address }) => {
    const played = all.find((one) => one.address === address);
    const note = part === partToday ? `Lab ${part}` : `Lab ${part} · today ${partToday}`;
    const aliases = `${played?.title}, ${part}, ${partToday}`;
    return linkTo(page, address, { group, title, about, note, aliases, keywords: "lab", system: played?.system });
  });
  const others = all
    .filter(({ address }) => !items.some((item) => item.address === address))
    .map(({ address, title, system }) =>
      linkTo(page, address, { group, title, system, note: `in ${PLACES[system].name}` }),
    );
  return [...items, ...others];
}

function demonstrationsOf<Place extends DemonstrationPlace>(system: Place) {
  const titles = Object.entries(DEMONSTRATIONS[system]) as [DemonstrationName<Place>, string][];
  return titles.map(([name, title]) => ({ system, title, address: demonstrationAddress(system, name) }));
}

export const questionEntries = (page: Page): Entry[] =>
  ANSWERS.map(({ question, answer, story }) =>
    linkTo(page, inLearn(`questions/${story}`), {
      group: "Common questions",
      title: question,
      about: answer,
      system: folderOf(story),
    }),
  );

/** The stories of a system are in the folder that has the name of its place. */
const folderOf = (story: string): string | undefined => story.split("/")[0];

export async function lessonEntries(page: Page): Promise<Entry[]> {
  const catalogue = catalogueOf(await listing());
  // The experiments have entries of their own.
  const listed = catalogue.filter(({ name }) => folderOf(name) !== "experiment");
  const lists: [Group, Kind][] = [
    ["Lessons", "Lesson"],
    ["Challenges", "Challenge"],
    ["Tutorials", "Tutorial"],
    ["Museum", "Real bug"],
    ["Stories", "Story"],
  ];
  return lists.flatMap(([group, kind]) =>
    ofKind(listed, kind).map(({ name, title, label, about, text, minutes, address }) =>
      linkTo(page, address, {
        group,
        title,
        about,
        text,
        // The folder of a story would make all of Raft's stories match “raft” as well as the place does.
        keywords: `${name.slice(name.indexOf("/") + 1)} ${label}`,
        system: folderOf(name),
        isAddOn: folderOf(name) === "protocols",
        note: minutes === null ? "" : `${minutes} min`,
      }),
    ),
  );
}

/** Returns the story of each rule. Its description is the conclusion of the run without the rule. */
export async function ruleStoryEntries(page: Page): Promise<Entry[]> {
  const stories = await ruleStories();
  const rules = page.workspace?.connection.view?.rules ?? (await usualRuns())[0]?.rules ?? [];
  return stories.map(({ rule, title, takeaways, text }) => {
    const { sentence = "", protocol = "" } = rules.find(({ name }) => name === rule) ?? {};
    return linkTo(page, ruleAddress(rule), {
      group: "Rule stories",
      title: `Without the rule “${inWords(rule)}”`,
      about: takeaways[0],
      keywords: `${rule} ${title} ${sentence}`,
      text,
      system: HOMES[protocol]?.place,
    });
  });
}

export async function experimentEntries(page: Page): Promise<Entry[]> {
  const { EXPERIMENTS } = await tracked(import("../../features/analysis/experiment/presets/all.js"));
  return [...EXPERIMENTS].map(([name, { title, about, notes = {} }]) => {
    const address = addressOf({ place: "experiments", section: name });
    // The course names the section and the figure of the paper.
    const inCourse = Object.values(COURSE_EXPERIMENTS).find((one) => one.address === address);
    const keywords = [name, inCourse?.label, inCourse?.text].join(" ");
    const text = [inCourse?.about, ...Object.values(notes)].join(" ");
    return linkTo(page, address, { group: "Experiments", title, about, keywords, text });
  });
}

export async function programEntries(page: Page): Promise<Entry[]> {
  const { EXAMPLES } = await tracked(import("@splitbrain/shared/jobs/programs.js"));
  // The challenges come with the lessons.
  return EXAMPLES.filter(({ group }) => group !== "challenges").map(({ name, title, about, group }) =>
    linkTo(page, addressOf({ place: "mapreduce", section: `example/${name}` }), {
      group: "Example programs",
      // “Crash” alone would look like a fault.
      title: group === "course" ? `${title} (a test program)` : title,
      about,
      keywords: name,
      system: "mapreduce",
      note: "in MapReduce",
    }),
  );
}
